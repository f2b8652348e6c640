# SPDX-License-Identifier: MIT
"""Scores the classes that a detector reports: for each observer and moment, and for whole faults."""

import math
from collections.abc import Iterator

import numpy as np

from neural_consensus.compare.scoring.score import Score, squares_of
from neural_consensus.compare.scoring.truth import (CLASSES, HEALTHY, PARTITIONED, PRE_FAILURE, SETTLING_S,
                                                    SLOW, TICK_HOURS, Truth)

LAG_S = 0.3  # after the end of a fault, in which its diagnosis still counts


def f1_scores(detector: str, truth: Truth, reported: np.ndarray) -> Iterator[Score]:
    for number, name in enumerate(CLASSES):
        is_true = truth.labels[truth.is_scored] == number
        is_reported = reported[truth.is_scored] == number
        hits = (is_true & is_reported).sum()
        yield Score(detector, f"f1_{name}", 2 * hits, is_true.sum() + is_reported.sum())
        yield Score(detector, f"moments_{name}", is_true.sum())


def wrong_reports(detector: str, figure: str, truth: Truth, reported: np.ndarray) -> Score:
    """Reports that begin about a calm peer, for each hour in which all peers of an observer are calm."""
    is_faulty = reported > HEALTHY
    begins = np.diff(is_faulty.astype(int), axis=0, prepend=0) > 0
    ticks, _ = np.nonzero(begins & truth.is_calm)
    peers_of_an_observer = len(truth.pairs) / len(truth.pairs.unique("observer"))
    hours = truth.is_calm.sum() * TICK_HOURS / peers_of_an_observer
    return Score(detector, figure, len(ticks), hours, squares_of(truth.times[ticks]))


def diagnosis_of(reports: np.ndarray) -> np.ndarray:
    """The class of one server at each tick, by a vote of its observers. It needs half of them and at least
    two, but a cut link has only one. A resource that runs out may be called slow or pre-failure."""
    merged = np.where(reports == PRE_FAILURE, SLOW, reports)
    votes = np.stack([(merged == number).sum(axis=1) for number in range(len(CLASSES))], axis=1)
    observers = reports.shape[1]
    needed = np.full(len(CLASSES), max(math.ceil(observers / 2), min(observers, 2)))
    needed[PARTITIONED] = 1
    votes[votes < needed] = 0
    votes[:, HEALTHY] = 0  # it comes first, and so wins if no fault has enough votes
    return votes.argmax(axis=1)


def faults_named(detector: str, truth: Truth, diagnoses: dict[int, np.ndarray]) -> Score:
    """A fault is named rightly if its class is the longest diagnosis of its server while it lasts."""
    right = []
    for fault in truth.faults:
        is_cut_short = math.isinf(fault.end_s) and fault.start_s > truth.times[-1] - SETTLING_S
        if fault.failure_class == HEALTHY or is_cut_short or fault.end_s < truth.times[0]:
            continue
        diagnosis = diagnoses[fault.server][truth.during(fault.start_s, fault.end_s + LAG_S)]
        longest = np.bincount(diagnosis[diagnosis != HEALTHY], minlength=1).argmax()
        right.append(longest == fault.failure_class)
    return Score(detector, "faults_named", sum(right), len(right))


def healthy_called_faulty(detector: str, truth: Truth, diagnoses: dict[int, np.ndarray]) -> Score:
    """The share of the time without a fault of a server in which it has a diagnosis."""
    is_healthy = {server: np.ones(len(truth.times), bool) for server in truth.servers}
    for fault in truth.faults:
        if fault.failure_class == HEALTHY:
            continue
        cuts_all_links = fault.failure_class == PARTITIONED and len(fault.servers) == 1
        for server in truth.servers:
            if cuts_all_links or server in fault.servers:
                is_healthy[server] &= ~truth.during(fault.start_s, fault.end_s + LAG_S + SETTLING_S)
    of_healthy = np.concatenate([diagnoses[server][is_healthy[server]] for server in truth.servers])
    return Score(detector, "healthy_called_faulty", (of_healthy != HEALTHY).sum(), len(of_healthy))


def scores_of(detector: str, truth: Truth, reported: np.ndarray) -> Iterator[Score]:
    yield from f1_scores(detector, truth, reported)
    yield wrong_reports(detector, "wrong_reports", truth, reported)
    diagnoses = {server: diagnosis_of(reported[:, truth.targets == server]) for server in truth.servers}
    yield faults_named(detector, truth, diagnoses)
    yield healthy_called_faulty(detector, truth, diagnoses)
