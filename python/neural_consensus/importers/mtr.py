"""Reports of mtr, as text, CSV or JSON. Of the hops to a host, only the last one tells its latency."""

import ipaddress
import re
from argparse import Namespace
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal

from .dates import Dates
from .names import Spellings, source_in
from ..messages import Refusal, at_line, note
from .records import parsed
from .table import read_rows
from .trace import Sample, Trace
from .values import Numbers, latency, loss, moment_of

SILENT = "???"  # a hop that never answered
NEEDED = ("Start_Time", "Host", "Loss%", "Avg")  # columns
NO_HOST = re.compile(r"\d+\.(\|--)?|\|--|AS\S+")  # what may stand before the host of a hop


@dataclass
class Hop:
    """The last one on the path to a host."""

    source: str  # nothing if the report does not say it
    target: str
    average: str  # ms
    lost: str  # percent
    line: int | None = None
    time: Decimal = Decimal(0)  # s
    address: str = ""  # of the hop, where the report names the target, too


def _is_elsewhere(hop: Hop) -> bool:
    """Whether the path ends before its target, as far as addresses tell."""
    try:
        return ipaddress.ip_address(hop.address) != ipaddress.ip_address(hop.target)
    except ValueError:
        return False


def is_mtr(text: str) -> bool:
    return (re.search(r"^(Mtr_Version,|HOST: .*\bLoss%)", text, re.MULTILINE) is not None
            or re.match(r'\s*\{\s*"report"\s*:\s*\{\s*"mtr"', text) is not None)


def read_mtr(text: str, options: Namespace) -> Trace:
    spellings = Spellings()
    trace = Trace("rtt", {})
    for hop in _of_json(text) if text.lstrip().startswith("{") else _last_hops(text, options):
        source = options.source or hop.source or source_in(options)
        with at_line(hop.line or 1):
            share = loss(hop.lost.rstrip("%") + "%")
            if _is_elsewhere(hop):
                note("the path to {} ends at {}: all packets count as lost", hop.target, hop.address)
                share = Decimal(1)
            average = None if share == 1 else latency(hop.average, "ms", Numbers())
        path = spellings.first(source), spellings.first(hop.target)
        trace.paths.setdefault(path, []).append(Sample(hop.time, average, share))
    return trace


def _last_hops(text: str, options: Namespace) -> Iterator[Hop]:
    is_csv = re.search(r"^Mtr_Version,", text, re.MULTILINE)
    return _of_csv(text) if is_csv else _of_text(text, options.last_hop_is_target)


def _of_csv(text: str) -> Iterator[Hop]:
    """Each run begins with the header again, unless somebody took it out."""
    _, rows = read_rows(text.splitlines(keepends=True))
    _, header = next(rows)
    columns = {name: place for place, name in enumerate(header)}
    missing = [name for name in NEEDED if name not in columns]
    if missing:
        raise Refusal(f"no column {missing[0]}, expected those of mtr --csv")
    hops: dict[tuple[str, str], Hop] = {}
    for line, cells in rows:
        if cells[0] == header[0]:
            continue
        if len(cells) <= columns["Avg"]:
            raise Refusal(f"{len(cells)} cells, expected {len(header)} as in the header", line)
        time, target, lost, average = (cells[columns[name]] for name in NEEDED)
        with at_line(line):
            address = cells[columns["Ip"]] if "Ip" in columns else ""
            hops[time, target] = Hop("", target, average, lost, line, moment_of(time, None, Numbers()),
                                     address)
    yield from hops.values()


def _of_text(text: str, ends_at_target: bool) -> Iterator[Hop]:
    """A report has its time, a header that names the source, and a line for each hop."""
    time, source, names = Decimal(0), "", [""]
    last: Hop | None = None
    for number, line in enumerate([*text.split("\n"), "HOST: end"], 1):
        fields = line.split()
        if line.startswith("Start: "):
            time = Dates().read(line.removeprefix("Start: ").strip()) or Decimal(0)
        elif line.startswith("HOST: "):
            if last and last.target == SILENT:
                note("left out reports whose last hop never answered, as they do not name their target")
            elif last and not ends_at_target:
                raise Refusal(f"the last hop {last.target} may be the target or a router before it, expected "
                              "--last-hop-is-target, or a report of mtr --csv or --json", last.line)
            elif last:
                yield last
            source, names, last = fields[1], fields[2:], None
        elif re.match(r"\s*\d+\.", line) and len(fields) > len(names):
            values = dict(zip(names, fields[-len(names):]))
            host = [field for field in fields[:-len(names)] if not NO_HOST.fullmatch(field)]
            if not host or not {"Loss%", "Avg"} <= values.keys():
                raise Refusal(f"{line.strip()!r}, expected a hop with Loss% and Avg", number)
            last = Hop(source, host[0], values["Avg"], values["Loss%"], number, time)


def _of_json(text: str) -> Iterator[Hop]:
    try:
        report = parsed(text, "one report of mtr --json")["report"]
        hop = report["hubs"][-1]
        yield Hop(report["mtr"].get("src", ""), report["mtr"]["dst"], str(hop["Avg"]), str(hop["Loss%"]),
                  address=hop.get("host", ""))
    except (LookupError, TypeError, AttributeError):
        raise Refusal("a report without hops, expected one of mtr --json") from None
