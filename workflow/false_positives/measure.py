# SPDX-License-Identifier: MIT
"""Compare's healthy runs in several conditions, with baselines that were tuned in only one of them."""

import dataclasses
from collections.abc import Sequence
from pathlib import Path

from neural_consensus.compare.baselines import SLOW_SIDE
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.engine import Result, baselines_of
from neural_consensus.compare.runs import Sample
from neural_consensus.compare.scoring.outages import of_kind
from workflow.shared import presets

BLACKOUT = "blackout"
TRUSTED_AGAIN = of_kind("trusted_again_s", BLACKOUT)


def measure(comparison: Comparison, with_blackouts: Sequence[Case], folder: Path, cores: int) -> Result:
    """The first case tunes the baselines. `with_blackouts` are further cases, which get no healthy runs."""
    first = comparison.cases[0]
    reference = {comparison.reference: comparison.detectors[comparison.reference]}
    at_home = dataclasses.replace(comparison, cases=(first,), detectors=reference)
    tunings = presets.tunings_of(at_home, folder / "tuning", cores)
    chosen = baselines_of(at_home, tunings)[first.name]
    baselines = {name: text for name, text in chosen.items() if not name.endswith(SLOW_SIDE)}

    whole = dataclasses.replace(comparison, cases=(*comparison.cases, *with_blackouts),
                                detectors={**comparison.detectors, **baselines},
                                questions=("speed", "classes"))
    servers = tunings[first.name].cluster.servers
    runs = []
    for seed in comparison.seeds:
        for case in comparison.cases:
            runs += Sample(whole, case, seed).healthy(tunes=False)
        for case in with_blackouts:
            runs += Sample(whole, case, seed).outages_in_turn(BLACKOUT, servers, [])
    engine = presets.engine_of(whole, folder, cores)
    engine.simulate("All conditions", runs)
    return Result(comparison, tunings, {first.name: baselines}, engine.pool({}))
