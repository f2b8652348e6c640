# SPDX-License-Identifier: MIT
"""The runs of one seed: the faults that a classifier is trained on, and the runs that judge each part."""

from collections.abc import Sequence
from dataclasses import replace

from neural_consensus.adapt import probe
from neural_consensus.compare.runs import NO_ANOMALY_SCORES, Run, Sample, observing
from neural_consensus.compare.scoring.diagnoses import FAULTS, HEALTHY, PROBE
from neural_consensus.compare.scoring.outages import CRASH
from neural_consensus.training_faults import dense_faults

ALERT_RULES = "alert-rules"  # a baseline for classifiers
FEATURE_MEMORY_S = 310  # no classifier needs a longer warm-up
RUNS_OF_A_ROUND = 3  # that a classifier is trained on; the last one is healthy
# Times the duration, for which a classifier is judged. A gain of five points takes some 300 faults to show.
HEALTHY_LENGTH, FAULTS_LENGTH = 2, 3


def faults_to_train_on(sample: Sample) -> list[str]:
    """The dense faults of the pretraining, beside the user's own faults and with the user's weights."""
    if (sample.seed - sample.comparison.seeds.start + 1) % RUNS_OF_A_ROUND == 0:
        return []
    own = [option for option in sample.comparison.faults if option.startswith(("--fault=", "--fault-file="))]
    has_weights = sample.case.value_of("fault-weights")
    return own + [option for option in dense_faults() if not (has_weights and "--fault-weights=" in option)]


def of_forecasts(sample: Sample, servers: int) -> list[Run]:
    """Each forecast has its own run. After its healthy time, the servers crash in turn."""
    healthy_s = sample.comparison.duration_s
    times = {"start_s": sample.warm_up_s, "healthy_s": healthy_s}
    return [replace(run, scorer="suspicions", arguments=run.arguments | times)
            for run in sample.outages_in_turn(CRASH, servers, [], after_s=healthy_s)]


def diagnosed(sample: Sample, kind: str, faults: Sequence[str], duration_s: float) -> list[Run]:
    """Classifiers with one forecast share a run, since they send nothing of their own. They would only
    disturb each other if the user gives their inference a cost. The alert rules have suspicions of their
    own, and so a run of their own."""
    warm_up_s = min(sample.comparison.warm_up_s, FEATURE_MEMORY_S)
    sample = replace(sample, comparison=replace(sample.comparison, warm_up_s=warm_up_s))
    has_cost = sample.case.value_of("ns3::NeuralFailureDetector::InferenceCost")
    apart = [text for text in sample.detectors if has_cost or text == ALERT_RULES]
    together = [text for text in sample.detectors if text not in apart]
    runs = []
    for detectors in filter(None, [together, *([text] for text in apart)]):
        options = sample.options_of([*observing(detectors), NO_ANOMALY_SCORES, *faults], duration_s)
        arguments = dict(detectors=detectors, kind=kind, start_s=sample.warm_up_s, duration_s=duration_s)
        runs.append(Run(sample.case, sample.seed, options, "diagnoses", arguments))
    return runs


def of_classifiers(sample: Sample) -> list[Run]:
    faults, duration_s = sample.comparison.faults, sample.comparison.duration_s
    return (diagnosed(sample, HEALTHY, (), HEALTHY_LENGTH * duration_s)
            + diagnosed(sample, FAULTS, faults, FAULTS_LENGTH * duration_s))


def of_probe(sample: Sample, faults: Sequence[str], servers: int) -> list[Run]:
    if not faults:
        return []
    stretch = probe.stretch_of(sample.case)
    options = probe.options_of(faults, servers, sample.seed, stretch)
    return diagnosed(sample, PROBE, options, stretch * probe.start_of(len(faults)))
