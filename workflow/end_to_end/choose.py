# SPDX-License-Identifier: MIT
"""The settings that policies name as `chosen`. The classical ones are compare's."""

import dataclasses
from pathlib import Path

import pandas as pd

from neural_consensus.compare.baselines import BEST_SINGLE, BEST_TIMEOUT, FAMILIES, Tuning
from neural_consensus.compare.comparison import Comparison
from neural_consensus.compare.engine import baselines_of
from neural_consensus.compare.report.files import tried_settings
from neural_consensus.compare.settings import ALONE
from workflow.end_to_end.plan import candidates_of
from workflow.shared import presets
from workflow.shared.programs import SUSPICIONS_ALONE
from workflow.shared.settings import network_of


def without_gossip(tuning: Tuning) -> Tuning:
    """A quorum would not fit the named scenarios, which have other sizes and partial partitions."""
    alone = [trial for trial in tuning.trials if trial.setting.quorum == ALONE]
    return dataclasses.replace(tuning, trials=alone)


def main(settings: presets.Settings, folder: Path, cores: int) -> None:
    run = settings["choice"]
    cases = [presets.case_of(name, network_of(settings, name), settings["options"], SUSPICIONS_ALONE)
             for name in settings["families"]]
    comparison = Comparison(tuple(cases), {"neural": "neural"}, presets.seeds_of(settings, run["runs"]),
                            warm_up_s=run["from_s"], duration_s=run["healthy_s"])
    tunings = presets.tunings_of(comparison, folder / "choice", cores)
    tunings = {family: without_gossip(tuning) for family, tuning in tunings.items()}
    rows = []
    for family, baselines in baselines_of(comparison, tunings).items():
        chosen = candidates_of(settings)
        chosen["classical"] = baselines.get(BEST_SINGLE, baselines[BEST_TIMEOUT])
        chosen |= {detector: baselines[name] for name, detector in FAMILIES.items()}
        rows += [(family, name, text) for name, text in chosen.items()]
    presets.write_tables(folder, {"tried.csv": tried_settings(tunings).rename(columns=presets.STUDY_COLUMNS),
                                  "chosen.csv": pd.DataFrame(rows, columns=["family", "detector", "text"])})


if __name__ == "__main__":
    main(snakemake.params.settings, Path(snakemake.output[0]).parent, snakemake.threads)
