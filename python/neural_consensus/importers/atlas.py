"""Results of ping measurements by RIPE Atlas, as one JSON list or an object a line."""

import re
from argparse import Namespace
from decimal import Decimal
from typing import Any

from .names import Spellings
from ..messages import Refusal
from .records import parsed
from .trace import Sample, Trace
from .values import MS_PER, unit_of_epoch


def is_atlas(text: str) -> bool:
    return text.lstrip()[:1] in ("[", "{") and re.search(r'"prb_id"', text) is not None


def read_atlas(text: str, options: Namespace) -> Trace:
    """Makes a path of each probe and its target. A target that is a probe itself is one place with it."""
    del options
    results = _results(text)
    probes = {result["from"]: _probe(result) for result in results if result.get("from")}
    trace = Trace("rtt", {})
    spellings = Spellings()
    for result in results:
        address = result.get("dst_addr")
        target = probes.get(address) or spellings.first(result.get("dst_name") or address or "")
        packets = [packet for packet in result["result"] if "dup" not in packet]
        rtts = [_number(packet["rtt"]) for packet in packets if "rtt" in packet]
        if target and packets and target != _probe(result):  # a probe may know no address of the target
            mean = round(sum(rtts, Decimal(0)) / len(rtts), 3) if rtts else None
            loss = round(1 - Decimal(len(rtts)) / len(packets), 6)
            trace.paths.setdefault((_probe(result), target), []).append(Sample(_time(result), mean, loss))
    if not trace.paths:
        raise Refusal("no ping with a target, expected results of ping measurements")
    return trace


def _probe(result: dict[str, Any]) -> str:
    return f"probe-{result['prb_id']}"


def _number(value: object) -> Decimal:
    try:
        return Decimal(str(value))
    except ArithmeticError:
        raise Refusal(f"{value!r} among the results, expected a number") from None


def _time(result: dict[str, Any]) -> Decimal:
    time = _number(result["timestamp"])
    return time * MS_PER[unit_of_epoch(time) or "s"] / 1000


def _results(text: str) -> list[dict[str, Any]]:
    """Reads a list of results, or one a line."""
    expected = "results of RIPE Atlas in JSON"
    if re.match(r"\s*\{.*\}[ \t]*\n\s*\{", text):
        results = [parsed(line, expected, number) for number, line in enumerate(text.split("\n"), 1)
                   if line.strip()]
    else:
        results = parsed(text, expected)
    results = results if isinstance(results, list) else [results]
    for number, result in enumerate(results, 1):
        if not _is_ping(result):
            raise Refusal(f"result {number} is no ping, expected ping measurements of RIPE Atlas")
    return results


def _is_ping(result: object) -> bool:
    if not isinstance(result, dict) or result.get("type") != "ping":
        return False
    packets = result.get("result")
    return ({"prb_id", "timestamp"} <= result.keys() and isinstance(packets, list)
            and all(isinstance(packet, dict) for packet in packets))
