"""Tables of latencies: a row for each pair of places, or a matrix."""

import re
from argparse import Namespace

from .columns import (DELAY, FROM, HOST, HOST_NAME, LATENCY, LOSS, RATE, SUMMARIES, TIME, TO, chosen_columns,
                      column_of, first_latency, is_other_measure, listed, names_latency, unit_of_host)
from .dates import is_date
from .graph import Graph
from .latencies import Latencies
from .losses import counts_packets
from .matrix import read_matrix
from .names import source_in
from .pair_list import PairList
from ..messages import Refusal, note
from .statuses import is_failure, is_status, names_truth
from .table import HEAD, Row
from .times import refuse_times_in_header
from .trace import Trace
from .values import LIKE_A_LATENCY, TIME_UNITS, Numbers, is_missing, unit_in, words_of

OF_A_PING = {"seq", "sequence", "ttl", "bytes"}
POSITION = {"latitude", "longitude", "altitude", "lat", "lon", "lng"}
DIRECTIONS = {"directed", "undirected"}


def read_latencies(rows: list[Row], separator: str, options: Namespace) -> Graph | Latencies | Trace:
    """Rows may be longer or shorter than the header by empty cells, as spreadsheets save them."""
    header = rows[0][1]
    while not header[-1]:
        header.pop()
    if len(rows) == 1:
        raise Refusal("a header without rows, expected latencies between places", rows[0][0])
    for line, cells in rows[1:]:
        if len(cells) != len(header):
            if any(cells[len(header):]):
                raise Refusal(f"{len(cells)} cells, expected {len(header)} as in the header", line)
            cells[len(header):] = [""] * (len(header) - len(cells))
    refuse_times_in_header(rows[0])
    _refuse_no_header(rows, separator)
    _refuse_mixtures(rows)
    if separator in (";", "\t"):  # as spreadsheets write them where the comma is the decimal mark
        _refuse_thousands(rows)
    if (time := _time_of_one_path(rows, options)) is not None:
        chosen = Namespace(**vars(options) | {"time": time})
        return PairList(_pairs_of_path(rows, options), Numbers(separator), chosen, 0, 1).read()
    taken = chosen_columns(options)
    start = column_of(header, FROM, options.start, "--from", taken)
    end = column_of(header, TO, options.end, "--to", taken)
    if start is None and options.source:
        end = column_of(header, HOST, options.end, "--to", taken)
    if start is None and end is not None and options.source:
        start = len(header)
        for _, cells in rows:
            cells.append(options.source)
    if start is None or end is None or start == end:
        if _is_series(rows):
            rows, start, end = _pairs_of_series(rows, options), 1, 2
            options = Namespace(**vars(options) | {"time": options.time or rows[0][1][0]})
        else:
            return read_matrix(_without_summaries(rows), Numbers(separator), options)
    return PairList(rows, Numbers(separator), options, start, end).read()


def _refuse_no_header(rows: list[Row], separator: str) -> None:
    """A list of pairs begins with a latency where a matrix has the name of its last place."""
    (line, (*places, last)), *rest = rows
    starts = [cells[0] for _, cells in rest]
    if len(places) == 2 and LIKE_A_LATENCY.fullmatch(last) and last not in starts and (
            places[0] in starts or not last.isdecimal()
            or not LIKE_A_LATENCY.fullmatch(first_latency(rest, slice(1, 2))[0])):
        header = (separator or ",").join(["from", "to", "latency"])
        raise Refusal(f"the latency {last!r} in the first row, expected names of columns: add the header "
                      f"{header!r}", line)


def _refuse_mixtures(rows: list[Row]) -> None:
    """InfluxDB exports all that it measured in one column, and Gephi links of one and of both directions."""
    (_, header), *rest = rows
    for column, name in enumerate(header):
        if name.lower() not in ("_field", "type"):
            continue
        values = {cells[column].lower(): (line, cells[column]) for line, cells in reversed(rest)
                  if cells[column]}
        (_, first), *others = sorted(values.values()) or [(0, "")]
        if others and name.lower() == "_field":
            raise Refusal(f"{name} {others[0][1]!r} after {first!r}, expected the rows of one", others[0][0])
        if others and name.lower() == "type" and values.keys() == DIRECTIONS:
            raise Refusal(f"{name} {others[0][1]!r} after {first!r}, expected links of one type: each serves "
                          "both directions, unless there is one for the way back", others[0][0])


def _refuse_thousands(rows: list[Row]) -> None:
    """No program writes 1.3 as 1.300 and 50 without decimals. Where there are decimal commas, it is clear."""
    if any(re.fullmatch(r"\d+,\d+", cell) for _, cells in rows for cell in cells):
        return
    for column in range(len(rows[0][1])):
        cells = [(line, cells[column]) for line, cells in rows[1:]]
        whole = next((cell for _, cell in cells if re.fullmatch("[1-9][0-9]*", cell)), None)
        for line, cell in cells:
            if whole and re.fullmatch(r"[1-9]\d{0,2}\.\d\d0", cell):
                raise Refusal(f"{cell!r} in a column with {whole!r} may be {cell.rstrip('0')} or "
                              f"{cell.replace('.', '')}, expected no marks between thousands", line)


def _is_series(rows: list[Row]) -> bool:
    """Whether rows are about times instead of places."""
    (_, header), *rest = rows
    words = set(words_of(header[0]))
    units = TIME_UNITS if LIKE_A_LATENCY.fullmatch(rest[0][1][0]) else {}  # or else the corner of a matrix
    is_time = "timestamp" in words or (words & {*TIME, "utc"} and words <= {*TIME, "utc", *units})
    has_times = is_time and set(header).isdisjoint(cells[0] for _, cells in rest)
    return bool(has_times) or any(is_date(cells[0]) for _, cells in rest[:HEAD])


def _time_of_one_path(rows: list[Row], options: Namespace) -> str | None:
    """The column of times, if the others are measures of one path instead of hosts."""
    (_, header), *rest = rows
    times = [name for name in header if set(words_of(name)) & set(TIME) and name != options.latency]
    time = options.time or (header[0] if _is_series(rows) else times[0] if times else None)
    numbers = [name for column, name in enumerate(header)
               if LIKE_A_LATENCY.fullmatch(first_latency(rest, slice(column, column + 1))[0])]
    latencies = {name for name in numbers if names_latency(name)
                 and not (HOST_NAME.fullmatch(name) or names_truth(name))}
    words = {word for name in header if name not in latencies for word in words_of(name)}
    if time is None or words & {*FROM, *HOST} or options.start or options.end in header:
        return None
    has_loss = words & set(LOSS) or sum(map(counts_packets, header)) > 1
    is_told = options.latency or (has_loss and (latencies or words & set(LATENCY)))
    if is_told and (options.time or _is_series(rows)):
        return time
    # Columns such as rtt_paris and rtt_oslo are hosts.
    are_plain = all(set(words_of(name)) <= {*LATENCY, *SUMMARIES} for name in latencies)
    is_single = len(latencies) == 1 and len(header) > 2
    has_measures = is_told or (latencies and (are_plain or options.end or is_single))
    paths = _column_of_paths(rows, time) if has_measures else None
    if paths and options.end and options.end.lower() not in map(str.lower, header):
        raise Refusal(f"no column {options.end!r}, and {paths!r} may tell several paths apart, expected "
                      f"--to={paths} if it does, or --time=COLUMN --latency=COLUMN for one path", rows[0][0])
    return time if has_measures and paths is None else None


def _column_of_paths(rows: list[Row], time: str) -> str | None:
    """A column that may tell paths apart: it has several texts, or differs between rows of one time."""
    (_, header), *rest = rows
    at = column_of(header, TIME, time, "--time") or 0
    for column, name in enumerate(header):
        if column == at or is_status(name):
            continue
        found = {(cells[at], cells[column]) for _, cells in rest}
        is_measure = is_other_measure(name) or set(words_of(name)) & {*LATENCY, *SUMMARIES, *OF_A_PING}
        differs = not is_measure and len(found) > len(dict(found))
        if differs or sum(map(_is_text, {cell for _, cell in found})) > 1:
            return name
    return None


def _is_text(cell: str) -> bool:
    return not (is_missing(cell) or LIKE_A_LATENCY.fullmatch(cell.strip("+-%")))


def _pairs_of_path(rows: list[Row], options: Namespace) -> list[Row]:
    """With both places in front, and without the columns that a trace has no use for."""
    if not options.end:
        note("the table does not name the other end of the path, so it is called 'there'; --to=NAME names it")
    header = rows[0][1]
    unknown = [name for column, name in enumerate(header)
               if LIKE_A_LATENCY.fullmatch(first_latency(rows[1:], slice(column, column + 1))[0])
               and not ({*TIME, *DELAY, *SUMMARIES, *OF_A_PING, *POSITION} & set(words_of(name))
                        or is_other_measure(name) or counts_packets(name) or is_status(name))]
    is_told = options.latency or options.end or any(
        unit_in(name) and set(words_of(name)) <= {*LATENCY, *SUMMARIES} for name in header)
    if unknown and not is_told:
        raise Refusal(f"{listed(unknown[:5])} may be hosts or measures of one path, expected "
                      "--latency=COLUMN for one path, or no host that is named like a latency", rows[0][0])
    is_rate = [bool(set(words_of(name)) & set(RATE) and not set(words_of(name)) & set(LOSS))
               for name in header]
    kept = [column for column, name in enumerate(header)
            if not is_rate[column] or name in (options.loss, options.latency)]
    if rates := [name for column, name in enumerate(header) if column not in kept]:
        note(f"a trace has no rates, so it leaves out {listed(rates)}")
    ends = [source_in(options), options.end or "there"]
    for _, cells in rows:
        cells[:] = (["from", "to"] if cells is header else ends) + [cells[column] for column in kept]
    return rows


def _pairs_of_series(rows: list[Row], options: Namespace) -> list[Row]:
    """Monitoring systems export a row for each time, with a column for each host."""
    (first, header), *rows = rows
    kept = [column for column, name in enumerate(header) if not column or name.lower() not in POSITION]
    name, *hosts = (header[column] for column in kept)
    named = [set(words_of(host)) - {*LATENCY, *SUMMARIES} for host in hosts if names_latency(host)]
    name_hosts = all(named) and (len(named) > 1 or len(hosts) == 1)  # as rtt_paris and rtt_oslo do
    for host in hosts:
        is_measure = is_other_measure(host) or (names_latency(host) and not name_hosts)
        if host == options.latency or (is_measure and not HOST_NAME.fullmatch(host)):
            raise Refusal(f"the column {host!r} is no host, expected --latency=COLUMN for one path, "
                          "--source for pings of one host, --from and --to for pairs, or only hosts", first)
    source = source_in(options)
    units = [unit_of_host(host, options) for host in hosts]
    pairs = [(line, [cells[0], source, host, f"{cell}{unit}" if cell[-1].isdigit() else cell])
             for line, cells in rows for host, unit, column in zip(hosts, units, kept[1:])
             if not is_missing(cell := cells[column]) or is_failure(cell)]
    bare = {cells[2] for _, cells in pairs if cells[-1][-1].isdigit()}
    unclear = [host for host in hosts if host in bare
               and not (HOST_NAME.fullmatch(host) or names_latency(host))]
    if unclear and not options.host_columns:
        raise Refusal(f"{listed(unclear[:5])} may be hosts or measures of one path, expected --host-columns "
                      "for hosts, or --latency=COLUMN for one path", first)
    return [(first, [name or "time", "from", "to", "latency"]), *pairs]


def _without_summaries(rows: list[Row]) -> list[Row]:
    """Leaves out rows and columns in which spreadsheets sum up the places."""
    header, *rest = rows
    columns = [column for column, name in enumerate(header[1]) if not column or name.lower() not in SUMMARIES]
    places = [header, *(row for row in rest if row[1][0].lower() not in SUMMARIES)]
    if len(columns) < len(header[1]) or len(places) < len(rows):
        note("rows and columns with sums or averages are left out, as they are no places")
    return [(line, [cells[column] for column in columns]) for line, cells in places]
