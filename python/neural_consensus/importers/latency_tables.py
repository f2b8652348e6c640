"""Tables of latencies: a row for each pair of places, or a matrix."""

import re
from argparse import Namespace

from .columns import FROM, HOST, LATENCY, LOSS, RATE, TIME, TO, column_of
from .graph import Graph
from .latencies import Latencies
from .matrix import read_matrix
from .names import source_in
from .pair_list import PairList
from .program import Refusal, note
from .table import Row
from .trace import Trace
from .values import Numbers, date, is_missing, words_of

SUMMARIES = {"average", "avg", "mean", "median", "min", "minimum", "max", "maximum", "sum", "total", "stdev",
             "mittelwert", "durchschnitt", "summe", "gesamt", "moyenne", "somme", "promedio", "suma", "media"}
DIRECTIONS = {"directed", "undirected"}


def read_latencies(rows: list[Row], separator: str, options: Namespace) -> Graph | Latencies | Trace:
    """Rows may be longer or shorter than the header by empty cells, as spreadsheets save them."""
    header = rows[0][1]
    while not header[-1]:
        header.pop()
    if len(rows) == 1:
        raise Refusal("a header without rows, expected latencies between places", rows[0][0])
    for line, cells in rows[1:]:
        if any(cells[len(header):]):
            raise Refusal(f"{len(cells)} cells, expected {len(header)} as in the header", line)
        cells += [""] * (len(header) - len(cells))
        del cells[len(header):]
    _refuse_mixtures(rows)
    if separator in (";", "\t"):  # as spreadsheets write them where the comma is the decimal mark
        _refuse_thousands(rows)
    if _is_one_path(rows, options):
        chosen = Namespace(**vars(options) | {"time": options.time or header[0]})
        return PairList(_pairs_of_path(rows, options), Numbers(separator), chosen, 0, 1).read()
    start, end = column_of(header, FROM, options.start, "--from"), column_of(header, TO, options.end, "--to")
    if start is None and options.source:
        end = column_of(header, HOST, options.end, "--to")
    if start is None and end is not None and options.source:
        start = len(header)
        for _, cells in rows:
            cells.append(options.source)
    if start is None or end is None or start == end:
        if _is_series(rows):
            rows, start, end = _pairs_of_series(rows, options), 1, 2
        else:
            return read_matrix(_without_summaries(rows), Numbers(separator), options)
    return PairList(rows, Numbers(separator), options, start, end).read()


def _refuse_mixtures(rows: list[Row]) -> None:
    """InfluxDB exports all that it measured in one column, and Gephi links of one and of both directions."""
    (_, header), *rest = rows
    for column, name in enumerate(header):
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
    is_time = "timestamp" in words or (words and words <= {*TIME, "utc"})
    has_times = is_time and not any(cells[0] in header for _, cells in rest)
    return bool(has_times) or any(date(cells[0]) for _, cells in rest)


def _is_one_path(rows: list[Row], options: Namespace) -> bool:
    """Whether the columns are measures of one path over time, instead of hosts."""
    header = rows[0][1]
    words = {word for name in header for word in words_of(name)}
    has_places = words & {*FROM, *HOST} or options.start or options.end in header
    has_measures = options.latency or (words & set(LOSS) and words & set(LATENCY))
    return bool(has_measures and not has_places and (options.time or _is_series(rows)))


def _pairs_of_path(rows: list[Row], options: Namespace) -> list[Row]:
    """With both places in front, and without the columns that a trace has no use for."""
    if not options.end:
        note("the table does not name the other end of the path, so it is called 'there'; --to=NAME names it")
    header = rows[0][1]
    is_rate = [bool(set(words_of(name)) & set(RATE) and not set(words_of(name)) & set(LOSS))
               for name in header]
    kept = [column for column, name in enumerate(header) if not is_rate[column] or name == options.loss]
    ends = [source_in(options), options.end or "there"]
    return [(line, [*(ends if cells is not header else ("from", "to")), *(cells[column] for column in kept)])
            for line, cells in rows]


def _pairs_of_series(rows: list[Row], options: Namespace) -> list[Row]:
    """Monitoring systems export a row for each time, with a column for each host."""
    source = source_in(options)
    (first, (time, *hosts)), *rows = rows
    pairs = [(line, [time, source, host, cell]) for line, (time, *cells) in rows
             for host, cell in zip(hosts, cells) if not is_missing(cell)]
    return [(first, ["time", "from", "to", "latency"]), *pairs]


def _without_summaries(rows: list[Row]) -> list[Row]:
    """Leaves out rows and columns in which spreadsheets sum up the places."""
    header, *rest = rows
    columns = [column for column, name in enumerate(header[1]) if not column or name.lower() not in SUMMARIES]
    places = [header, *(row for row in rest if row[1][0].lower() not in SUMMARIES)]
    if len(columns) < len(header[1]) or len(places) < len(rows):
        note("rows and columns with sums or averages are left out, as they are no places")
    return [(line, [cells[column] for column in columns]) for line, cells in places]
