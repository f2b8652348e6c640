"""Which column of a table is which: by its name, or as the user says."""

import re
from argparse import Namespace
from collections.abc import Iterable

from ..messages import Refusal, note
from .table import Row
from .values import UNITS, is_no_latency, kind_in, rate_unit_in, unit_in, words_of

FROM = ["from", "source", "src", "sending", "sender", "origin"]
TO = ["to", "destination", "dest", "dst", "target", "receiving", "receiver"]
# The mean or the median stands for a path; the least and the greatest latency do not.
DELAY = ["rtt", "latency", "delay", "ping"]
LATENCY = ["median", "mean", "average", "avg", *DELAY, *UNITS]
OF_LATENCY = {"response", "time", "round", "trip", "roundtrip", "owd", "one", "way", "oneway", "in"}
TIME = ["time", "timestamp", "date", "datetime"]
LOSS = ["loss", "lost", "plr", "drop"]
RATE = ["rate", "datarate", "bandwidth", "bw", "capacity", "speed", "throughput"]
TRAFFIC = {"throughput", "goodput", "tx", "rx", "send", "sending", "receive", "receiving", "offered"}
# The other end, where the user names the host that sent everything.
# InfluxDB has the pinging one as host, and the other one as url.
HOST = [*TO, "url", "host", "hostname", "server", "peer", "address", "ip"]
SUMMARIES = {"average", "avg", "mean", "median", "min", "minimum", "max", "maximum", "sum", "total", "stdev",
             "mittelwert", "durchschnitt", "summe", "gesamt", "moyenne", "somme", "promedio", "suma", "media"}
HOST_NAME = re.compile(r"\w+([.-]\w+)+")  # such as ping-1 or speed.example.com
HOST_UNIT = re.compile(r"(?:[(\[]|_(?!us))([mun]?s)[)\]]?$")  # as in "Oslo (ms)" or oslo_ms, but not east_us


def listed(names: list[str]) -> str:
    return ", ".join(filter(None, names))


def names_latency(name: str) -> bool:
    return bool(set(DELAY) & set(words_of(name))) and not is_other_measure(name)


def is_other_measure(name: str) -> bool:
    """Whether a column is named after something else that is measured on a path than its latency."""
    unit = (rate_unit_in(name) or "").lower()
    return bool({*LOSS, *RATE, "jitter"} & set(words_of(name)) or "ps" in unit)


def without_traffic(names: list[str], options: Namespace) -> list[str]:
    """Measured traffic need not have filled a link, so it is a rate only if the user says so."""
    return ["" if TRAFFIC & set(words_of(name)) and not options.rate else name for name in names]


def check_latency(name: str) -> None:
    """For a column that only a unit or a word such as avg has made the latency."""
    if not (names_latency(name) or set(words_of(name)) <= {*LATENCY, *OF_LATENCY}):
        raise Refusal(f"{name!r} may be no latency, expected --latency=COLUMN")


def unit_of_host(name: str, options: Namespace) -> str:
    """The unit in the name of a column that has the latencies to one host."""
    found = HOST_UNIT.search(name)
    if found and found[1] == "us" and not options.unit:
        raise Refusal(f"{name!r} may end in a unit or in a country, expected --unit=us or --unit=ms")
    return (found and chosen_unit(name, found[1], options.unit)) or ""


def chosen_columns(options: Namespace) -> list[str | None]:
    """The columns of a table of latencies that the user named."""
    return [options.start, options.end, options.latency, options.time, options.loss, options.rate]


def known_names(options: Namespace) -> list[str]:
    """What the columns of a table of latencies may be called."""
    counts = ["tx", "rx", "sent", "received", "packets", "bytes", "seq", "flow", "id", "node", "link"]
    units = ["bps", "kbps", "mbps", "gbps", "percent", "pct"]
    return [*FROM, *HOST, *LATENCY, *TIME, *LOSS, *RATE, "jitter", "min", "max", *counts, *units,
            *filter(None, chosen_columns(options))]


def chosen_unit(name: str, own: str | None, chosen: str | None) -> str | None:
    """The user's unit counts before that in the name of a column."""
    if chosen and own and chosen != own:
        note("the unit is {} as the option says, although {!r} says {}", chosen, name, own)
    return chosen or own


def column_of(header: list[str], words: list[str], chosen: str | None, option: str,
              taken: Iterable[str | None] = ()) -> int | None:
    """Returns the column that the user chose, or the one whose name has the first of these words, unless
    other options have `taken` it."""
    if chosen:
        found = [column for column, name in enumerate(header) if name.lower() == chosen.lower()]
        if not found:
            raise Refusal(f"no column {chosen!r}, expected {option} to name one of {listed(header)}")
        return found[0]
    others = {name.lower() for name in taken if name}
    ranks = {column: min(words.index(word) for word in words_of(name) if word in words)
             for column, name in enumerate(header) if set(words) & set(words_of(name))
             and name.lower() not in others}
    first = min(ranks.values(), default=0)
    best = [column for column, rank in ranks.items() if rank == first]
    if len(best) > 1:
        names = " and ".join(header[column] for column in best)
        raise Refusal(f"{names} may both be meant, expected {option}=COLUMN")
    return best[0] if best else None


def first_latency(rows: list[Row], columns: slice) -> tuple[str, int]:
    """Returns the first cell of these columns that has a value, and its line."""
    cells = ((cell, line) for line, row in rows for cell in row[columns])
    return next((found for found in cells if not is_no_latency(found[0])), ("", 0))


def unit_and_kind(name: str, example: str, line: int, options: Namespace,
                  usual: str = "ms") -> tuple[str | None, str]:
    """Returns the unit and the kind of latencies, as the options or the column's name say."""
    unit, kind = chosen_unit(name, unit_in(name), options.unit), options.kind or kind_in(name)
    unknown = {}
    if not unit and example[-1:].isdigit():  # otherwise the cells have units
        unknown[f"--unit={usual}"] = f"the unit of latency {example!r}"
    if not kind:
        unknown["--kind=rtt"] = "whether latencies are round trips or one-way"
    if unknown:
        raise Refusal(f"the file does not say {' nor '.join(unknown.values())}, "
                      f"expected options such as {' '.join(unknown)}", line)
    return unit, kind or ""
