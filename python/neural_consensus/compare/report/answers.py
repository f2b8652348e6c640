# SPDX-License-Identifier: MIT
"""Answers each question in words, for the reference detector. Without the figures, the answer is empty."""

import math
from collections.abc import Iterable, Mapping

from neural_consensus.compare.baselines import BEST_SINGLE, BEST_TIMEOUT
from neural_consensus.compare.comparison import WITH_FEATURES
from neural_consensus.compare.engine import ALL_CASES, OPERATOR, WITHOUT_CLASSES, alone_in
from neural_consensus.compare.figures import Estimate, Figures
from neural_consensus.compare.report.fairness import (is_clearly_more, unequal_diagnoses, unequal_speeds,
                                                      verdict_on_diagnoses, verdict_on_speed)
from neural_consensus.compare.report.verdicts import NO_VERDICT, outcome_of, verdict_on_shares
from neural_consensus.compare.report.words import in_sentence, listed, number, short_names, span
from neural_consensus.compare.scoring.score import ORACLE
from neural_consensus.compare.settings import NO_CLASSIFIER


def span_of(figures: Figures, detector: str, figure: str) -> str:
    estimates = list(figures.by_case(detector, figure).values())
    return span(estimates) if estimates else ""


def pooled_of(figures: Figures, detector: str, figure: str) -> float:
    """Over all cases together."""
    estimates = figures.by_case(detector, figure).values()
    whole = sum(estimate.out_of for estimate in estimates)
    return sum(estimate.value * estimate.out_of for estimate in estimates) / whole if whole else math.nan


def percent_of(figures: Figures, detector: str, figure: str) -> str:
    share = pooled_of(figures, detector, figure)
    decimals = 2 if 0 < share < 0.01 else 0
    return "none" if math.isnan(share) else f"{100 * share:.{decimals}f}\N{NO-BREAK SPACE}%"


def cases_by_words(figures: Figures, words: Mapping[str, str]) -> dict[str, str]:
    """From the words of each case to a form such as {"faster": "lan and lte", "slower": "wan"}."""
    names = short_names(figures.cases)
    return {said: listed([names[case] for case in words if words[case] == said])
            for said in sorted(set(words.values()) - {""})}


def cases_by_verdict(figures: Figures, reference: str, baseline: str = BEST_TIMEOUT) -> dict[str, str]:
    """On the speed of the reference."""
    return cases_by_words(figures, {case: verdict_on_speed(figures, case, reference, baseline)
                                    for case in figures.by_case(baseline, "neural_over_this")})


def outcomes_of(cases: Mapping[str, str]) -> str:
    """From the cases of each verdict."""
    return ", and ".join(f"{outcome_of(verdict)} on {names}" for verdict, names in cases.items())


def sentences_of(figures: Figures, reasons: Mapping[str, str]) -> str:
    """To append, from the reason of each case."""
    return "".join(f". On {cases}, {reason}" for reason, cases in cases_by_words(figures, reasons).items())


def why_no_verdict(figures: Figures, reference: str, baseline: str = BEST_TIMEOUT) -> str:
    return sentences_of(figures, {case: unequal_speeds(figures, case, reference, baseline)
                                  for case in figures.by_case(baseline, "neural_over_this")})


def speed(figures: Figures, reference: str) -> str:
    ratios = figures.by_case(BEST_TIMEOUT, "neural_over_this")
    if not ratios:
        return ""
    verdicts = (f"{verdict} on {cases}" for verdict, cases in cases_by_verdict(figures, reference).items())
    answer = (f"{reference} needs {span(list(ratios.values()))} times as long as the best timeout: "
              f"{'; '.join(verdicts)}{why_no_verdict(figures, reference)}.")
    if single := span_of(figures, BEST_SINGLE, "neural_over_this"):
        answer += f" It needs {single} times as long as the best single setting for all cases."
    return answer


def classes(figures: Figures, reference: str) -> str:
    if not figures.by_case(reference, "mean_f1"):
        return "No fault was scored, so there was nothing to classify."
    return (f"{reference} has a macro-F1 of {span_of(figures, reference, 'mean_f1')}. It calls healthy "
            f"servers faulty for {percent_of(figures, reference, 'healthy_called_faulty')} of the time.")


def in_points(difference: Estimate) -> str:
    """Of two shares. A single run gives no interval."""
    value, low, high = (f"{100 * share:+.1f}" for share in difference[:3])
    return f"{value} percentage points" + f" ({low} to {high})" * math.isfinite(difference.high)


def against_classifier(figures: Figures, reference: str, baseline: str) -> str:
    """On the diagnoses, without the last full stop. A detector without healthy incidents has no
    classifier."""
    differences = {case: each for case, each in figures.by_case(baseline, "named_minus_this").items()
                   if all(figures.get(case, name, "healthy_slow") for name in (reference, baseline))}
    if not differences:
        return ""
    verdicts = {case: verdict_on_diagnoses(figures, case, reference, baseline) for case in differences}
    answer = f"Against {in_sentence(baseline)}, {reference} {outcomes_of(cases_by_words(figures, verdicts))}"
    names = short_names(figures.cases)
    sizes = [f"{in_points(difference)} on {names[case]}" for case, difference in differences.items()
             if verdicts[case] != NO_VERDICT]
    if sizes and baseline != NO_CLASSIFIER:
        answer += f". Its share minus that of {baseline} is {listed(sizes)}"
    return answer + sentences_of(figures, {case: unequal_diagnoses(figures, case, reference, baseline)
                                           for case in differences})


def against_classifiers(figures: Figures, reference: str) -> str:
    """What the classifier adds to the diagnoses, and how a user's model compares with neural."""
    own = [name for name in figures.detectors_with("named_minus_this")
           if name not in (*WITH_FEATURES, NO_CLASSIFIER)]
    baselines = [NO_CLASSIFIER, *(own if reference == "neural" else ["neural"])]
    return ". ".join(filter(None, (against_classifier(figures, reference, name) for name in baselines)))


def right_incidents(figures: Figures, detectors: Iterable[str]) -> str:
    """A sentence, if any of these has opened an incident among faults."""
    names = [name for name in detectors if figures.by_case(name, "incidents_right")]
    shares = [f"{percent_of(figures, name, 'incidents_right')} for {in_sentence(name)}" for name in names]
    return f"Among faults, the share of incidents that are right is {listed(shares)}" if names else ""


def incidents(figures: Figures, reference: str) -> str:
    """For each detector that has watched the healthy runs."""
    sentences = []
    for name in figures.detectors_with("healthy_incidents"):
        every, false = (number(pooled_of(figures, name, figure))
                        for figure in ("healthy_incidents", "healthy_baseless"))
        sentences.append(f"{in_sentence(name)} diagnoses {percent_of(figures, name, 'faults_named')} of the "
                         f"faults correctly; in a healthy hour it has {every} incidents, {false} of them "
                         "false.")
    if right := right_incidents(figures, figures.detectors_with("healthy_incidents")):
        sentences.append(f"{right}.")
    if figures.by_case(reference, "faults_faint"):
        sentences.append(f"Of all faults, {percent_of(figures, reference, 'faults_faint')} are missed by "
                         f"{reference} and too faint to be identified, and "
                         f"{percent_of(figures, reference, 'faults_look_alike')} look like another fault.")
    if figures.by_case(ORACLE, "faults_named"):
        sentences.append(f"The oracle diagnoses {percent_of(figures, ORACLE, 'faults_named')}. It knows the "
                         "injected faults, and reports those that fixed rules call identifiable, so it is no "
                         "upper bound.")
    if verdict := against_classifiers(figures, reference):
        sentences.append(f"{verdict}.")
    return " ".join(sentences)


def warnings(figures: Figures, reference: str) -> str:
    crashes = sum(estimate.out_of for estimate in figures.by_case(reference, "warned").values())
    if not crashes:
        return "No resource ran out, so there was no crash to warn of."
    answer = (f"{reference} warns of {percent_of(figures, reference, 'warned')} of the resource crashes "
              f"({crashes:.0f} in all), and {percent_of(figures, reference, 'precision')} of its warnings "
              "are true.")
    if figures.by_case(OPERATOR, "warned"):
        answer += (f" The {OPERATOR} warns of {percent_of(figures, OPERATOR, 'warned')}, and "
                   f"{percent_of(figures, OPERATOR, 'precision')} of its warnings are true.")
    return answer


def unequal_warnings(warnings: Figures, reference: str) -> str:
    """Why the warnings get no verdict, or nothing. No setting of the rule may have such a precision."""
    ours, theirs = (warnings.get(ALL_CASES, name, "precision") for name in (reference, OPERATOR))
    if ours and theirs and (is_clearly_more(ours, theirs) or is_clearly_more(theirs, ours)):
        return f"its warnings are clearly {'more' if ours.value > theirs.value else 'less'} precise"
    return ""


def against_rule(warnings: Figures, reference: str) -> str:
    """From the warnings of all cases together."""
    difference = warnings.get(ALL_CASES, OPERATOR, "neural_minus_this")
    rule = warnings.get(ALL_CASES, OPERATOR, "warned")
    if not difference or not rule:
        return ""
    if math.isnan(difference.high):
        return "Too few runs had such a crash to say which warns of more."
    if reason := unequal_warnings(warnings, reference):
        return f"{reference} has {NO_VERDICT}: {reason} than the rule's."
    verdict = outcome_of(verdict_on_shares(difference, rule.value))
    return f"{reference} {verdict}: its share minus the rule's is {in_points(difference)}."


def waits(figures: Figures, reference: str) -> str:
    parts, alone = [], alone_in(figures)
    for detector, name in ((reference, reference), (BEST_TIMEOUT, f"the {BEST_TIMEOUT}"), (alone, alone)):
        if wait := span_of(figures, detector, "crash_wait_s"):
            parts.append(f"{wait} s with {name}")
    return f"A request at the worst moment waits {listed(parts)}." if parts else ""


def foresight(figures: Figures, reference: str) -> str:
    if not figures.by_case(reference, "left_in_time"):
        return ""
    own, without_classes, timeout = (percent_of(figures, detector, "left_in_time")
                                     for detector in (reference, WITHOUT_CLASSES, BEST_TIMEOUT))
    control = f", and without its classes {without_classes}" if reference == "neural" else ""
    return (f"With {reference}, {own} of the leaders leave before their crash{control}. With the "
            f"{BEST_TIMEOUT}, {timeout} do.")
