# SPDX-License-Identifier: MIT
"""The settings that a cluster has now, as its operator writes them."""

import re

from neural_consensus.messages import Refusal
from neural_consensus.timeouts.systems import System, Values

COUNT = re.compile(r"multiplier$|Tick$|Limit$")  # settings that are no times
VALUE = re.compile(r"(\d+(?:\.\d+)?) ?(ms|s|m|min|)")
MS_PER = {"": 1, "ms": 1, "s": 1000, "m": 60000, "min": 60000}


def settings_today(text: str, system: System) -> Values:
    """The defaults, with what NAME=VALUE,... says. Times without a unit are milliseconds."""
    values = dict(system.today)
    names = {name.lower(): name for name in values}
    for pair in filter(str.strip, re.split(r",|\s(?=--)", text)):
        given, _, value = pair.strip().removeprefix("--").partition("=")
        name, found = names.get(given.strip().lower(), ""), VALUE.fullmatch(value.strip(" \"'").lower())
        if not name or not found or not float(found[1]) or (found[2] and COUNT.search(name)):
            raise Refusal(f"{pair.strip()}, expected some of " + ", ".join(
                f"{each}={default:g}{'' if COUNT.search(each) else 'ms'}"
                for each, default in system.today.items()))
        values[name] = float(found[1]) * MS_PER[found[2]]
    behaviour = system.behaviour(values)
    if not 1e-3 <= behaviour.heartbeat < behaviour.shortest <= 600:
        raise Refusal(f"heartbeats each {behaviour.heartbeat:g} s and a timeout of {behaviour.shortest:g} s, "
                      "expected a timeout of several heartbeats; a number without a unit means ms")
    return values
