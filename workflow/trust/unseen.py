# SPDX-License-Identifier: MIT
"""How often the anomaly score, and how often any incident, notices a kind of fault that a model never saw."""

import shutil
import subprocess
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import product
from pathlib import Path
from typing import Any

import pandas as pd

from neural_consensus.model_file import header_of
from neural_consensus.sweep.runner import Runner
from neural_consensus.training_faults import dense_faults
from workflow.acceptance.trials import Trial
from workflow.shared import presets
from workflow.shared.presets import Settings, case_of, seeds_of
from workflow.shared.programs import PROGRAMS
from workflow.trust.runs import places_of

NETWORK = ("--type=lstm-autoencoder --profile=vitals --causes=1 --all-windows=1 --window=10 "
           "--max-class-weight=3 --least-scale=0.2 --input-noise=0.05 --observers=1 "
           "--forecast-decides=1").split()
TURNS = 3  # times a fault's length until the next one, so that a calm stretch comes before each
LASTING_TICKS = 10  # for which most observers have to see an anomaly


def trials_of(settings: Settings, seeds: Iterable[int]) -> list[Trial]:
    return [Trial("", case_of(topology, f"--topology={topology}", settings["cluster"]), seed)
            for topology, seed in product(settings["topologies"], seeds)]


def trained_without(kind: str, settings: Settings, runner: Runner, forecast: str) -> list[str]:
    """The command that makes the model. A resource that runs out would show it the symptoms of each kind."""
    *faults, weights = dense_faults()
    kept = [each for each in weights.partition("=")[2].split(",") if not each.startswith((kind, "degrade"))]
    trials = trials_of(settings, seeds_of(settings, settings["training_runs"]))
    places = places_of(f"Runs without {kind}", runner, trials,
                       [*faults, f"--fault-weights={','.join(kept)},{kind}:0,degrade:0", "--observations",
                        "--profile=vitals", f"--duration={settings['training_s']}s"],
                       ("observations.csv", "labels.csv"))
    return [f"{PROGRAMS}/train-detector", "--quiet", *NETWORK, *settings["training"].split(),
            f"--forecast={forecast}", *(f"--data={place}" for place in places),
            f"--out={runner.folder / kind}.ncm"]


def notices_in(place: Path, threshold: float, calm_s: float) -> Iterator[tuple[bool, ...]]:
    """For each fault, and then for the calm before it: whether the score exceeds the model's threshold,
    whether it doubles against the run's first seconds, and whether an incident opens."""
    spells = pd.read_csv(place / "incident-spells.csv", dtype=str)
    scores = pd.read_csv(place / "verdicts.csv").groupby(["target", "time_s"]).anomaly.median()

    def notices(server: str, start_s: float, end_s: float) -> list[bool]:
        own = scores[int(server)]
        usual = own.truncate(after=own.index[0] + calm_s).median()
        is_new = spells.opened_s.astype(float).between(start_s, end_s)
        return [*((own.truncate(start_s, end_s) > limit).sum() >= LASTING_TICKS
                  for limit in (threshold, 2 * usual)),
                (is_new & spells.target.str.contains(rf"\b{server}\b")).any()]

    for fault in pd.read_csv(place / "faults.csv", dtype={"target": str}).itertuples():
        yield (*notices(fault.target, fault.start_s, fault.end_s),
               *notices(fault.target, 2 * fault.start_s - fault.end_s, fault.start_s))


def row_of(kind: str, settings: Settings, runner: Runner) -> list[str]:
    model, length_s = runner.folder / f"{kind}.ncm", settings["fault_s"]
    faults = [f"--fault={kind}@{(TURNS * turn + 2) * length_s}s+{length_s}s:node={turn % 3 + 1}"
              for turn in range(settings["faults"])]
    places = places_of(f"Runs with {kind}", runner, trials_of(settings, [settings["first_seed"]]),
                       [*faults, f"--detector=lstm:model={model}",
                        f"--duration={TURNS * len(faults) * length_s}s"],
                       ("verdicts.csv", "incident-spells.csv", "faults.csv"))
    threshold = header_of(model.read_bytes())["anomaly_threshold"]
    notices = pd.DataFrame(each for place in places for each in notices_in(place, threshold, length_s))
    of_faults, of_calm = notices.sum().to_numpy().reshape(2, -1)
    return [f"`{kind}`", str(len(notices)), *(f"{a} ({b})" for a, b in zip(of_faults, of_calm))]


def main(snakemake: Any) -> None:
    settings, folder = snakemake.params.settings["unseen"], Path(snakemake.output.tables).parent
    runner = presets.runner_of(folder, snakemake.threads)
    commands = [trained_without(kind, settings, runner, snakemake.input.model) for kind in settings["kinds"]]
    with ThreadPoolExecutor(snakemake.threads) as pool:
        list(pool.map(lambda command: subprocess.run(command, check=True), commands))
    rows = [row_of(kind, settings, runner) for kind in settings["kinds"]]
    heads = ["kind left out", "faults", "score over the threshold", "score doubled", "any incident"]
    presets.write_page(folder, {"unseen": [heads, *rows]})
    shutil.rmtree(folder / "runs")  # their features are large


if __name__ == "__main__":
    main(snakemake)
