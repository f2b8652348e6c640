# SPDX-License-Identifier: MIT
"""Scores the pretrained classifiers beside several protocols. All protocols meet the same faults, so these
have no lies."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.adapt.runs import diagnosed
from neural_consensus.compare import cases
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import Engine
from neural_consensus.compare.scoring.diagnoses import HEALTHY, OF_KIND, PROBE
from workflow.protocols.report import INCIDENTS, draw, kinds_of, rows_of
from workflow.shared.presets import Settings, runner_of, seeds_of, write_page, write_tables

LIES = ("lying", "selective", "equivocating", "twin", "term-inflation", "stale-replay", "vote-withholding")
FAULTS = ("--random-faults", "--fault-gap=5s",
          "--fault-weights=" + ",".join(f"byzantine-{lie}:0" for lie in LIES))


def comparison_of(settings: Settings, protocol: str) -> Comparison:
    networks = tuple(replace(case, options=(*case.options, f"--protocol={protocol}"))
                     for case in cases.of_file("standard") if case.name in settings["cases"])
    detectors = {name: name for name in settings["detectors"]}
    return Comparison(networks, detectors, seeds_of(settings, settings["runs"]),
                      warm_up_s=settings["warm_up_s"], duration_s=settings["duration_s"])


def scores_beside(protocol: str, engine: Engine) -> pd.DataFrame:
    """The `kind` of a diagnosis is that of its fault. Each `seed` names one run of one case."""
    duration_s = engine.comparison.duration_s
    engine.simulate(f"Beside {protocol}", [run for sample in engine.samples
                                           for run in (*diagnosed(sample, PROBE, FAULTS, duration_s),
                                                       *diagnosed(sample, HEALTHY, (), 2 * duration_s))])
    scores = engine.scores
    scores = scores[scores.figure.str.startswith(OF_KIND) | scores.figure.isin(INCIDENTS)]
    parts = scores.figure.str.partition(":")
    return scores.assign(protocol=protocol, figure=parts[0], kind=parts[2],
                         seed=scores.network + " " + scores.seed.astype(str))


def main(snakemake: Any) -> None:
    settings, picture = snakemake.params.settings, Path(snakemake.output.picture)
    runner = runner_of(picture.parent, snakemake.threads, snakemake.input.program)
    scores = pd.concat([scores_beside(protocol, Engine(comparison_of(settings, protocol), runner))
                        for protocol in settings["protocols"]])
    write_page(picture.parent, {"protocols": rows_of(scores)})
    write_tables(picture.parent, {"kinds.csv": kinds_of(scores)})
    draw(kinds_of(scores), picture)


if __name__ == "__main__":
    main(snakemake)
