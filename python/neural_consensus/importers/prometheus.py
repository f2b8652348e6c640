# SPDX-License-Identifier: MIT
"""Answers of Prometheus to a query for the durations of pings, as its API gives them."""

import json
import re
from argparse import Namespace
from typing import Any

from .graph import Graph
from .latencies import Latencies
from .names import source_in
from .pair_list import PairList
from ..messages import Refusal
from .records import DECODER
from .trace import Trace
from .values import Numbers


def is_prometheus(text: str) -> bool:
    return text.lstrip().startswith("{") and re.search(r'"resultType"\s*:', text[:1000]) is not None


def read_prometheus(text: str, options: Namespace) -> Graph | Latencies | Trace:
    """Each series is the path to its `target` or `instance`. Of the blackbox exporter's phases, `rtt`
    counts."""
    try:
        series: list[dict[str, Any]] = [each for each in DECODER.decode(text)["data"]["result"]
                                        if each["metric"].get("phase", "rtt") == "rtt"]
        hosts = [each["metric"].get("target") or each["metric"]["instance"] for each in series]
        samples = [each.get("values") or [each["value"]] for each in series]
    except (json.JSONDecodeError, LookupError, TypeError, AttributeError):
        raise Refusal("no series of Prometheus, expected a whole answer with the label instance or "
                      "target") from None
    names = {each["metric"].get("__name__", "latency") for each in series}
    if len(names) != 1 or len(set(hosts)) < len(hosts):
        raise Refusal(f"{len(series)} series for {len(set(hosts))} hosts, expected one of round trips for "
                      "each")
    name, source = names.pop(), source_in(options)
    is_ping = name.startswith(("probe_icmp_duration", "ping_rtt"))
    rows = [(1, [str(time), source, host, str(value)]) for host, own in zip(hosts, samples)
            for time, value in own]
    chosen = Namespace(**vars(options) | {
        "time": "time_s", "latency": "latency", "kind": options.kind or ("rtt" if is_ping else None),
        "unit": options.unit or ("s" if name.endswith("_seconds") else None)})
    return PairList([(1, ["time_s", "from", "to", "latency"]), *rows], Numbers(), chosen, 1, 2).read()
