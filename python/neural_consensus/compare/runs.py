# SPDX-License-Identifier: MIT
"""The runs that a comparison makes for each case and seed."""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any

from neural_consensus.compare.comparison import WITH_FEATURES, Case, Comparison
from neural_consensus.compare.scoring.outages import CRASH, RECOVERY_S
from neural_consensus.compare.scoring.score import label_of
from neural_consensus.compare.settings import TIMEOUT, without_classifier

DOWN_S = 10  # how long a crashed server stays down
MOST_OUTAGES = 10  # of a run
CYCLE_S = 15  # Starlink changes satellites so often, and faults have to meet all phases of this
OUTAGE_GAP_S = CYCLE_S + 3
GOLDEN_RATIO = 0.618
CLIENT = "ns3::RaftClientApplication"
# No figure reads them, and they take a third of the LSTM's time.
NO_ANOMALY_SCORES = "--ns3::NeuralFailureDetector::AnomalyScores=false"
# The leader crashes, and later its successor's heap fills.
INCIDENTS = (f"--fault=host-crash@3s+{DOWN_S}s:node=leader",
             f"--fault=degrade@20s+30s:node=leader,resource=heap,outcome=crash,down={DOWN_S}s")
INCIDENTS_S = 61
RESOURCES = ("heap", "cpu", "nic", "disk", "queue")
OUTCOMES = ("crash", "recover")
TURN_S = 50  # for a resource to run out in 30 s, and for the crash or the recovery


@dataclass(frozen=True)
class Run:
    case: Case
    seed: int
    options: list[str]  # of the simulator
    scorer: str  # a module of scoring/
    arguments: dict[str, Any]  # of its function scores_of()


def observing(detectors: Iterable[str]) -> list[str]:
    return [f"--detector={text}" for text in detectors]


@dataclass(frozen=True)
class Sample:
    """One seed of one case. Its methods describe the runs.

    Each run has one detector. Detectors send doubts, probes and gossip, so in a shared run they would change
    each other's network."""

    comparison: Comparison
    case: Case
    seed: int

    @property
    def phase(self) -> float:
        """From 0 to 1, evenly spread over any number of seeds in a row."""
        return self.seed * GOLDEN_RATIO % 1

    @property
    def warm_up_s(self) -> float:
        least = self.comparison.warm_up_s
        return round(least + self.phase * CYCLE_S, 1) if least > 0 else 0

    @property
    def detectors(self) -> list[str]:
        """The comparison's own, without those that are still to be tuned."""
        lists = [each.text for each in self.comparison.lists]
        return [text for text in dict.fromkeys(self.comparison.detectors.values()) if text not in lists]

    @property
    def profile(self) -> list[str]:
        """The option that gives the oracle all features, unless the user has chosen."""
        return ["--profile=vitals"] if self.case.value_of("profile") is None else []

    @property
    def observations(self) -> list[str]:
        """The options that write the features, and the oracle's output for them."""
        return ["--oracle", "--observations", *self.profile]

    @property
    def beside_oracle(self) -> list[str]:
        """The first detector that has features, if there is one."""
        return [text for text in self.detectors if label_of(text) in WITH_FEATURES][:1]

    def tuning(self) -> Run:
        """A healthy run with the plain heartbeats of a classical detector, for the replay of all settings."""
        lists = [asdict(each) for each in self.comparison.lists if each.replayer]
        return self.observed_by(TIMEOUT, ["--heartbeat-trace"], self.comparison.duration_s, "tuning",
                                timeout_s=self.comparison.timeout_s, lists=lists)

    def healthy(self, tunes: bool = True) -> list[Run]:
        """Of the comparison's own detectors, and the run that `tunes`."""
        return self.healthy_of(self.detectors) + ([self.tuning()] if tunes else [])

    def healthy_of(self, detectors: Iterable[str]) -> list[Run]:
        """Counts false positives and traffic."""
        return [self.observed_by(text, [], self.comparison.duration_s, "healthy") for text in detectors]

    def trials_of(self, texts: Iterable[str], servers: int) -> list[Run]:
        """The false positives and detection times of settings that cannot be replayed."""
        others = replace(self, comparison=replace(self.comparison, detectors={text: text for text in texts}))
        return others.healthy(tunes=False) + others.outages_in_turn(CRASH, servers, [])

    def outages_in_turn(self, kind: str, servers: int, baselines: Sequence[str],
                        after_s: float = 0) -> list[Run]:
        starts = [after_s + 1 + OUTAGE_GAP_S * turn for turn in range(min(servers, MOST_OUTAGES))]
        return self.outages(kind, dict(enumerate(starts, 1)), baselines)

    def outages(self, kind: str, starts: dict[int, float], baselines: Sequence[str] = ()) -> list[Run]:
        """All detectors meet the same outages. `starts` has their times by server."""
        faults = [f"--fault={kind}@{start:g}s+{DOWN_S}s:node={server}" for server, start in starts.items()]
        duration_s = max(starts.values()) + DOWN_S + RECOVERY_S + 1  # a fault starts up to a period late
        return [self.observed_by(text, faults, duration_s, "outages")
                for text in dict.fromkeys([*self.detectors, *baselines])]

    def faults(self) -> list[Run]:
        """The run of the first detector that has features also scores the oracle, and the operator's rule on
        the same host metrics. They would add to the traffic of a classical detector."""
        first = self.beside_oracle
        options = [*self.comparison.faults, "--incidents", *self.observations]
        runs = [self.observed_by(text, options, self.comparison.duration_s, "faults", with_references=True)
                for text in first]
        return runs + self.faults_of([text for text in self.detectors if text not in first])

    def faults_of(self, detectors: Sequence[str], *more: str) -> list[Run]:
        """The same faults, without the oracle and the operator's rule."""
        options = [*self.comparison.faults, "--incidents", *more]
        return [self.observed_by(text, options, self.comparison.duration_s, "faults", with_references=False)
                for text in detectors]

    def controls_of(self, detector: str) -> list[Run]:
        """Its runs in the question of classes, without its classifier. The profile has to be the same, since
        it decides on the fixed rules."""
        control, profile = without_classifier(detector), self.profile * (detector in self.beside_oracle)
        if control in self.detectors:
            return []
        return self.healthy_of([control]) + self.faults_of([control], *profile)

    def waits(self, detector: str, acting: Sequence[str]) -> Run:
        """Clients ask often, and at the moment of each crash. They never give up, which would cap a wait."""
        options = [*acting, *INCIDENTS, f"--{CLIENT}::Timeout=1h"]
        if detector in self.detectors:
            options.append(NO_ANOMALY_SCORES)
        if self.case.value_of("request-at-faults") is None:
            options.append("--request-at-faults")
        if self.case.value_of("request-rate") is None and self.case.value_of(f"{CLIENT}::Rate") is None:
            options.append("--request-rate=100")
        is_closed_loop = self.case.value_of(f"{CLIENT}::ClosedLoop") in ("true", "t", "1")  # as ns-3 reads it
        return self._run(options, INCIDENTS_S, "waits", detector=detector, down_s=DOWN_S,
                         end_s=self.warm_up_s + INCIDENTS_S, closed_loop_s=INCIDENTS_S * is_closed_loop)

    def foresight(self, detector: str, acting: Sequence[str]) -> Run:
        """One leader after the other runs out of a resource. Ten turns in a row have each resource with each
        outcome, and the next seed goes on where this one ends."""
        turns = max(int(self.comparison.duration_s // TURN_S), 1)
        options = [*acting, f"--{CLIENT}::Timeout=1h"]
        for turn in range(turns):
            number = self.seed * turns + turn
            resource, outcome = RESOURCES[number % len(RESOURCES)], OUTCOMES[number % len(OUTCOMES)]
            options.append(f"--fault=degrade@{1 + turn * TURN_S}s+30s:node=leader,resource={resource},"
                           f"outcome={outcome},down={DOWN_S}s")
        if detector in self.detectors:
            options.append(NO_ANOMALY_SCORES)
        duration_s = 1 + turns * TURN_S
        return self._run(options, duration_s, "foresight", detector=detector, turn_s=TURN_S,
                         end_s=self.warm_up_s + duration_s)

    def observed_by(self, detector: str, options: Sequence[str], duration_s: float, scorer: str,
                    **arguments: Any) -> Run:
        return self._run([f"--detector={detector}", NO_ANOMALY_SCORES, *options], duration_s, scorer,
                         detector=detector, **arguments)

    def options_of(self, options: Sequence[str], duration_s: float) -> list[str]:
        """These options after those of the case and the seed."""
        common = [f"--warm-up={self.warm_up_s:.1f}s", f"--duration={float(duration_s)}s",
                  f"--RngRun={self.case.rng_run(self.seed)}"]
        return [*self.case.options, *common, *options]

    def _run(self, options: list[str], duration_s: float, scorer: str, **arguments: Any) -> Run:
        return Run(self.case, self.seed, self.options_of(options, duration_s), scorer, arguments)


def samples_of(comparison: Comparison) -> list[Sample]:
    return [Sample(comparison, case, seed) for seed in comparison.seeds for case in comparison.cases]
