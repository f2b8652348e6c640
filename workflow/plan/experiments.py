# SPDX-License-Identifier: MIT
"""The plan's experiments 1, 2 and 5, which are presets of compare. Each writes a compare.csv."""

from pathlib import Path

import pandas as pd

from neural_consensus.compare.baselines import FAMILIES
from neural_consensus.compare.comparison import Case, Comparison
from neural_consensus.compare.engine import RAFT, Lineups, Result
from neural_consensus.compare.figures import Figures
from neural_consensus.compare.runs import CLIENT, NO_ANOMALY_SCORES
from neural_consensus.compare.scoring.outages import CRASH, of_kind
from workflow.false_positives.measure import measure
from workflow.shared import presets

ONLY_SILENCES = "replace=crashed+partitioned,avoid="
# Such clients get fewer answers from a cluster that is down or slow.
CLOSED_LOOP = f"--{CLIENT}::ClosedLoop=true --{CLIENT}::Outstanding=4 --{CLIENT}::ThinkTime=50ms"


def latencies_of(result: Result) -> pd.DataFrame:
    """A row for each network, detector and kind of outage. A setting is `tuned` to its network, or `one`
    for all."""
    tables = []
    for kind in result.comparison.outages:
        names = {of_kind("detection_s", kind): "t_d_s_mean", of_kind("detected", kind): "noticed_share"}
        tables.append(presets.columns_of(result.figures, names).assign(kind=kind))
    table = pd.concat(tables)
    is_tuned = table.detector.str.startswith(tuple(FAMILIES))
    return table.assign(tuning=is_tuned.map({True: "tuned", False: "one"}))


class Experiments:
    def __init__(self, plan: presets.Settings, detectors: dict[str, str], folder: Path, cores: int) -> None:
        self.plan, self.detectors, self.folder, self.cores = plan, detectors, folder, cores
        self.networks = tuple(self.case_of(name, name) for name in plan["networks"].values())

    def case_of(self, name: str, topology: str, more: str = "") -> Case:
        return presets.case_of(name, f"--topology={topology}", self.plan["options"], more)

    def detection_speed(self) -> Result:
        own = self.plan["detection_speed"]
        seeds = presets.seeds_of(self.plan, max(own["healthy_runs"], own["fault_runs"]))
        comparison = Comparison(self.networks, self.detectors, seeds, questions=("speed",),
                                warm_up_s=own["warmup_s"], duration_s=own["healthy_s"],
                                outages=(CRASH, "partition"))
        engine = presets.engine_of(comparison, self.folder / "detection_speed", self.cores)
        result = engine.compare()
        presets.write_tables(engine.runner.folder, {"detection_latency.csv": latencies_of(result)})
        return result

    def false_positives(self) -> Figures:
        own = self.plan["false_positives"]
        home, other = self.plan["networks"]["training"], self.plan["networks"]["other"]
        cases = [self.case_of(home, home), self.case_of(other, other)]
        cases += [self.case_of(f"{home}, jitter {time}", home, f"--jitter={time}") for time in own["jitter"]]
        comparison = Comparison(tuple(cases), self.detectors, presets.seeds_of(self.plan, own["runs"]),
                                warm_up_s=own["warmup_s"], duration_s=own["healthy_s"])
        blackouts = self.case_of(f"{home}: trust again after a blackout, s", home)
        return measure(comparison, [blackouts], self.folder / "false_positives", self.cores).figures

    def end_to_end(self, baselines: Lineups) -> Figures:
        """A closed loop sends no request at the moment of a crash, so the waits come from an open one."""
        waits = self.acting(baselines, "", "end_to_end")
        throughput = self.acting(baselines, CLOSED_LOOP, "throughput")
        return Figures([*waits.rows, *(row for row in throughput.rows if row.figure == "answers_per_s")])

    def acting(self, baselines: Lineups, clients: str, folder: str) -> Figures:
        own = self.plan["end_to_end"]
        cases = tuple(self.case_of(case.name, case.name, clients) for case in self.networks)
        comparison = Comparison(cases, self.detectors, presets.seeds_of(self.plan, own["runs"]),
                                questions=("waits",), warm_up_s=own["warmup_s"])
        neural = {name: [f"--act-on={text},{ONLY_SILENCES}", NO_ANOMALY_SCORES]
                  for name, text in self.detectors.items()}
        acting: dict[str, dict[str, list[str]]] = {}
        for case, chosen in baselines.items():
            classical = {name: [f"--act-on={chosen[name]}"] for name in FAMILIES}
            acting[case] = {**neural, **classical, RAFT: []}
        engine = presets.engine_of(comparison, self.folder / folder, self.cores)
        return presets.waits_with(engine, acting)

    def run(self) -> None:
        speed = self.detection_speed()
        found = {"detection_speed": speed.figures, "false_positives": self.false_positives(),
                 "end_to_end": self.end_to_end(speed.baselines)}
        for name, figures in found.items():
            presets.write_tables(self.folder / name, {"compare.csv": figures.to_table()})


if __name__ == "__main__":
    Experiments(snakemake.params.settings, snakemake.params.detectors, Path(snakemake.output[0]).parents[1],
                snakemake.threads).run()
