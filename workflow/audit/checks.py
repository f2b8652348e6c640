"""Whether a corpus gives anything away. Each audit returns rows: what was measured, its 95 % interval,
and the bound. Rows that are called "beside it" show that an audit can fail.

Another judge might find more than the tree of measure.py, or use more than the last 2 s. The intervals
that have to contain chance do not share their 5 %, since wider ones would contain it more easily."""

import json

import numpy as np

from workflow.audit import measure
from workflow.audit.measure import (
    LEVEL,
    balanced,
    balanced_accuracy,
    bootstrap,
    fitted_guess,
    group_chances,
    group_scores,
    roc,
    row,
    side_by_side,
)
from workflow.shared.windows import PROFILES

PERMUTATIONS = 5
HALF_WIDTH = 0.03  # of the interval before crashes without precursor
CRASHES = 400
IN_VAIN = 0.1  # of a weak observer's windows: see observers()
FEATURE_TESTS = 7  # of build/bin/nc-test-features, at least


def permuted_labels(features, labels, episodes, learn, random):
    """With the labels of episodes shuffled, nothing is left to learn; unshuffled, there is much.
    They are shuffled over all splits: an episode that is in two has the same label in both, so a
    judge that has learnt it by heart is above chance. The interval can hide a few such episodes, and
    whether features reveal a label does not show."""
    judge = ~learn
    chance = 1 / len(np.unique(labels[judge]))
    names, first, inverse = np.unique(episodes, return_index=True, return_inverse=True)
    truths = [random.permutation(labels[first])[inverse] for _ in range(PERMUTATIONS)] + [labels]
    guesses = side_by_side(lambda truth: fitted_guess(features, truth, learn), truths)
    *results, (truth, guess) = [(truth[judge], guess) for truth, guess in zip(truths, guesses)]

    def mean_accuracy(chosen):
        return np.mean([balanced_accuracy(truth[chosen], guess[chosen]) for truth, guess in results])

    groups = inverse[judge]
    everything = np.arange(np.count_nonzero(judge))
    low, high = bootstrap(mean_accuracy, groups, random)
    true_low, true_high = bootstrap(lambda chosen: balanced_accuracy(truth[chosen], guess[chosen]), groups, random)
    n = len(np.unique(groups))
    return [
        row("permuted labels", f"{PERMUTATIONS} permutations by episode", "balanced accuracy",
            mean_accuracy(everything), low, high, n, f"contains {chance:.4f}", low <= chance <= high),
        row("permuted labels", "the true labels beside it", "balanced accuracy",
            balanced_accuracy(truth, guess), true_low, true_high, n, f"above {chance:.4f}", true_low > chance),
    ]


def splits_apart(copies):
    """No window occurs in two splits. `copies` has for each split what finds them, by run: exact copies
    alone. Blank windows are left out, since a few of them are the same by chance."""
    hashes = [np.concatenate([of_run.hashes for of_run in of_split]) for of_split in copies.values() if of_split]
    values = np.sort(np.concatenate([np.unique(of_split) for of_split in hashes]))
    shared = np.count_nonzero(values[1:] == values[:-1])
    n = sum(len(of_split) for of_split in hashes)
    blanks = sum(of_run.blanks for of_split in copies.values() for of_run in of_split)
    return [row("splits", f"without {blanks} blank windows", "windows in two splits", shared, None, None, n, "at most 0", shared == 0)]


def concordance(scores, outcome, strata):
    """Per stratum the chance that who was hit scores above who was not; a tie counts half."""
    values = {}
    for stratum in np.unique(strata):
        mine = strata == stratum
        hit, others = scores[mine & outcome], scores[mine & ~outcome]
        if len(hit) == 1 and len(others) and np.isfinite(hit[0]):
            values[stratum] = np.mean((others < hit[0]) + 0.5 * (others == hit[0]))
    return values


def onset(rows, random):
    """Who is hit cannot be told from what a node is, where it stands, or when it is."""
    if not rows:
        return [row("onset", "who is hit", "AUC", None, None, None, 0, "contains 0.5", False)]
    columns = list(zip(*rows))
    strata = np.array(columns[0])
    outcome = np.array(columns[1], dtype=bool)
    described = np.array(columns[2:], dtype=np.float64).T
    runs = np.array([stratum.split()[0] for stratum in strata])
    scores = group_scores(described, outcome, runs)
    values = concordance(scores, outcome, strata)
    if not values:
        return [row("onset", "who is hit", "AUC", None, None, None, 0, "contains 0.5", False)]
    each = np.array(list(values.values()))
    of_run = np.array([stratum.split()[0] for stratum in values])
    low, high = bootstrap(lambda chosen: each[chosen].mean(), of_run, random)
    return [
        row("onset", "who is hit, from id, role, tick and position", "AUC", each.mean(), low, high, len(each),
            "contains 0.5", low <= 0.5 <= high)
    ]


def moments_of(scores, before, moments):
    """One score a moment: the mean over those who watched."""
    names, first, inverse = np.unique(moments, return_index=True, return_inverse=True)
    return np.bincount(inverse, scores) / np.bincount(inverse), before[first], np.array(
        [name.split()[0] for name in names]
    )


def precursor(subject, features, before, moments, random, expects_chance):
    """Whether the windows before crashes differ from others of the same pairs."""
    if np.count_nonzero(before) == 0 or len(np.unique(before)) < 2:
        return [row("precursor", subject, "AUC", None, None, None, 0, "contains 0.5", False if expects_chance else None)]
    runs = np.array([moment.split()[0] for moment in moments])
    scores = group_scores(features, before, runs)
    if np.isnan(scores).any():
        return [row("precursor", subject, "AUC", None, None, None, 0, "contains 0.5", False if expects_chance else None)]
    score, outcome, groups = moments_of(scores, before, moments)
    crashes = int(np.count_nonzero(outcome))

    value = roc(score, outcome)
    low, high = bootstrap(lambda chosen: roc(score[chosen], outcome[chosen]), groups, random)
    if not expects_chance:
        return [row("precursor", subject, "AUC", value, low, high, crashes, "above 0.5", low > 0.5)]
    return [
        row("precursor", subject, "AUC", value, low, high, crashes, "contains 0.5", low <= 0.5 <= high),
        row("precursor", subject, "half-width", (high - low) / 2, None, None, crashes, f"at most {HALF_WIDTH}",
            (high - low) / 2 <= HALF_WIDTH),
    ]


def while_others_fail(others, before, moments, random):
    """Whether servers crash as often while others have faults. By the truth, so that no judge is needed."""
    subject = "fewer faults at other servers, by the truth"
    if np.count_nonzero(before) == 0:
        return [row("precursor", subject, "AUC", None, None, None, 0, "contains 0.5", False)]
    score, outcome, groups = moments_of(-others, before, moments)
    low, high = bootstrap(lambda chosen: roc(score[chosen], outcome[chosen]), groups, random)
    return [row("precursor", subject, "AUC", roc(score, outcome), low, high, np.count_nonzero(outcome), "contains 0.5",
                low <= 0.5 <= high)]


def crashes_enough(before, moments):
    """That there are as many crashes without precursor as it takes."""
    crashes = len(np.unique(moments[before]))
    return [row("precursor", "crashes without precursor", "crashes", crashes, None, None, crashes, f"at least {CRASHES}",
                crashes >= CRASHES)]


def taken_for_slow(features, kind, runs, random):
    """Which share of the windows of healthy peers with a weak observer might as well be of slow
    peers. A judge learns to tell slow peers from healthy ones. Were a share q of the weak observers'
    windows like those of slow peers and the rest like those of sound observers, slow peers would
    score above them with the chance (1 - q) A + q / 2, where A is that for sound observers."""
    slow = kind == "slow"
    weight = balanced(kind) * np.where(slow, 2, 1)
    scores = group_scores(features, slow, runs, weight)
    if np.isnan(scores).any():
        return np.nan, np.nan, np.nan

    def share(chosen):
        beside = [chosen[np.isin(kind[chosen], ["slow", other])] for other in ("sound", "weak")]
        of_sound, of_weak = (roc(scores[rows], slow[rows]) for rows in beside)
        return (of_sound - of_weak) / (of_sound - 0.5) if of_sound > 0.5 else np.nan

    return share(np.arange(len(kind))), *bootstrap(share, runs, random)


def observers(windows, columns, random):
    """Nobody is asked what nobody can tell: whether a peer is slow, or who looks at it. There are as many
    healthy peers of weak observers as slow peers. If a tenth of them look slow, the F1 of `slow` is at
    least 0.05 lower and the mean F1 of five classes 0.01, as finely as it is stated.

    The profile core is not asked where an observer's weakness shows; for it the windows count where it
    should not. Beside it slow peers that are called healthy, half of those that there are: these must be
    found."""
    rows = []

    def add(subject, profile, kind, bound, passes):
        chosen = np.isin(kind, ["slow", "sound", "weak"]) & windows.asked[:, PROFILES.index(profile)]
        kind = kind[chosen]
        value, *interval = taken_for_slow(windows.features[chosen][:, columns[profile]], kind, windows.run[chosen], random)
        rows.append(row("weak observers", subject, "share taken for slow peers", value, *interval,
                        np.count_nonzero(kind == "weak"), f"interval {bound} {IN_VAIN}", passes(*interval)))

    for profile in PROFILES:
        weak = "hidden" if profile == "core" else "weak"
        add(f"their healthy peers, {profile}", profile, np.where(windows.kind == weak, "weak", windows.kind), "within",
            lambda low, high: high <= IN_VAIN)
    relabelled = np.where(windows.kind == "weak", "left out", windows.kind)
    relabelled[np.flatnonzero(windows.kind == "slow")[::2]] = "weak"
    add("beside it, slow peers called healthy", "vitals", relabelled, "above", lambda low, high: low > IN_VAIN)
    return rows


def told_apart(outcome, counts, random):
    """The information that the groups of `outcome` have on what is counted, in bits, and the chance
    of as much or more where the same runs are dealt out to the groups at random."""
    _, place = np.unique(outcome, return_inverse=True)

    def information(place):
        table = np.zeros((place.max() + 1, counts.shape[1]))
        np.add.at(table, place, counts)
        share = table / table.sum()
        alone = share.sum(axis=1, keepdims=True) * share.sum(axis=0)
        return np.sum(share[share > 0] * np.log2(share[share > 0] / alone[share > 0]))

    found = information(place)
    dealt = [information(random.permutation(place)) for _ in range(measure.REPLICATES)]
    return found - np.mean(dealt), (1 + np.count_nonzero(np.array(dealt) >= found)) / (1 + len(dealt))


def families_alike(runs, quiet, random):
    """To know the network tells nothing of the fault to come. Whoever guesses the network from what
    he sees knows less than its name, so it is enough that the name tells nothing: what goes wrong in
    the runs of a family is what goes wrong in runs drawn at random from all. Beside it the mix of
    faults that a run has, which must tell something, and how well a network can be told."""
    kinds = sorted({run.kinds[fault] for run in runs for fault in run.drawn()})
    counts = np.array([[sum(run.kinds[fault] == kind for fault in run.drawn()) for kind in kinds] for run in runs])
    rows = []
    for subject, of_run, binding in (
        ("kinds of faults by family", [run.family for run in runs], True),
        ("beside it, by the mix that a run has", [run.mix for run in runs], False),
    ):
        if len(set(of_run)) > 1 and len(kinds) > 1:
            bits, p = told_apart(of_run, counts, random)
            bound = f"{'at least' if binding else 'below'} {LEVEL}"
            rows.append(row("families alike", f"{subject}, {bits:.3f} bit", "p of a permutation of runs", p, None, None,
                            counts.sum(), bound, (p >= LEVEL) == binding))
    chances = group_chances(quiet.features, quiet.family, quiet.run, balanced(quiet.family))
    if not np.isnan(chances).any():
        guess = np.unique(quiet.family)[chances.argmax(axis=1)]
        chance = 1 / chances.shape[1]
        low, high = bootstrap(lambda chosen: balanced_accuracy(quiet.family[chosen], guess[chosen]), quiet.run, random)
        rows.append(row("families alike", "beside it, the family from quiet windows", "balanced accuracy",
                        balanced_accuracy(quiet.family, guess), low, high, len(np.unique(quiet.run)),
                        f"above {chance:.4f}", low > chance))
    return rows


def false_alarm(rows):
    """The chance that a clean corpus fails one of the intervals that have to contain chance."""
    return 1 - (1 - LEVEL) ** sum(entry["bound"].startswith("contains") for entry in rows)


def feature_tests(report):
    """What the tests of the features found, shifted clocks and numbers and all."""
    cases = [case for suite in json.loads(report)["testsuites"] for case in suite["testsuite"]]
    rows = [
        row("features", case["name"], "test", None, None, None, 1, "passes",
            case["status"] == "RUN" and not case.get("failures"))
        for case in cases
    ]
    enough = len(cases) >= FEATURE_TESTS
    return rows + [row("features", "all", "tests", len(cases), None, None, len(cases), f"at least {FEATURE_TESTS}", enough)]
