"""How much of the truth can be told from what a detector may see: a gradient-boosted tree for each
profile, with each group of features taken away, on families that it never saw, while somebody lies,
and for crashes to come; beside it the oracle.

python3 -m workflow.observation.judge OUT SPLIT CORES SETTINGS SHARD...

Learns from the runs of the split `train` and is asked on those of SPLIT. SETTINGS are as in
settings.yaml, in JSON.
"""

import json
import sys
from pathlib import Path

import numpy as np
from joblib import Parallel, delayed, parallel_backend
from xgboost import XGBClassifier, XGBRegressor

from workflow.shared.shard import CLASSES
from workflow.observation.scores import FIVE, foreseen, scores
from workflow.observation.windows import GROUPS, Windows
from workflow.shared.windows import PROFILES

FLAGS = dict(zip(PROFILES, ("identifiable_core", "identifiable", "identifiable_vitals")))


class Judge:
    """Answers questions, each by a tree of its own: of what may be seen (columns), from what is learnt
    and on what it is asked (rows), and what the truth is."""

    def __init__(self, windows, settings):
        self.windows, self.settings = windows, settings

    def answers(self, questions):
        """By the name of the question: an array with an entry for each window that was asked for."""
        found = Parallel()(delayed(self.answer)(*question) for question in questions.values())
        return dict(zip(questions, found))

    def answer(self, columns, taught, asked, truth):
        """The class, or of what is a chance that chance."""
        result = np.zeros(len(truth))
        classes, codes = (None, truth) if truth.dtype == float else np.unique(truth, return_inverse=True)
        if not asked.any() or len(np.unique(codes[taught])) < 2:
            return result
        settings = dict(
            n_estimators=self.settings["trees"], max_leaves=self.settings["leaves"], grow_policy="lossguide", max_depth=0,
            learning_rate=0.1, subsample=0.7, colsample_bynode=0.3, tree_method="hist", n_jobs=1, random_state=1,
        )
        weight = self.windows.weight[taught]
        if classes is None:
            # What tells of crashes is rare and far out, where few of the bins are.
            tree, weight = XGBRegressor(objective="reg:logistic", max_bin=256, **settings), weight / weight.mean()
        else:
            kept, codes[taught] = np.unique(codes[taught], return_inverse=True)
            classes, tree = classes[kept], XGBClassifier(reg_lambda=5, min_child_weight=20, max_bin=63, **settings)
        tree.fit(self.windows.x[taught][:, columns], codes[taught], sample_weight=weight)
        answer = tree.predict(self.windows.x[asked][:, columns])
        result[asked] = answer if classes is None else classes[answer]
        return result


def report_on(windows, asked_split, settings):
    """Everything that the study says."""
    learn, ask = windows.split == "train", windows.split == asked_split
    held_out = {held: np.isin(windows.family, held.split("+")) for held in settings["held_out"]}
    can = {profile: getattr(windows, flag) for profile, flag in FLAGS.items()}

    questions = {}
    for profile in PROFILES:
        columns = windows.columns(profile)
        questions[profile] = columns, learn & can[profile], ask, windows.label
        # The chance that a host crashes is less noisy than whether it did, and has the same optimum.
        questions[profile, "crash"] = columns, learn & windows.alive, ask & windows.foreseeable, windows.p_crash
        for held, own in held_out.items():
            questions[profile, held] = columns, learn & can[profile] & ~own, ask & own, windows.label
    for group in GROUPS:
        questions["without", group] = windows.columns("vitals", group), learn & can["vitals"], ask, windows.label
    answers = Judge(windows, settings).answers(questions)

    def judged(name, rows, of=FIVE):
        guess = answers[name][rows].astype(int)
        return scores(windows.label[rows], guess, windows.weight[rows], windows.run[rows], of)

    def on_profile(profile):
        rows = ask & can[profile]
        unseen = sum(answers[profile, held] for held in held_out)
        answers[profile, "unseen"] = unseen
        return {
            "identifiable": judged(profile, rows),
            "identifiable for witness": judged(profile, ask & windows.identifiable),
            "rules of version 2": judged(profile, ask & windows.identifiable_v2),
            "all": judged(profile, ask),
            "without the first second": judged(profile, rows & (windows.age_s >= 1)),
            "families never seen": judged((profile, "unseen"), rows & np.any(list(held_out.values()), axis=0)),
            "families": {name: judged(profile, rows & (windows.family == name)) for name in np.unique(windows.family[ask])}
            | {f"{held}, never seen": judged((profile, held), rows & own) for held, own in held_out.items()},
            "prediction": foreseen(windows, ask & windows.foreseeable, answers[profile, "crash"]),
        }

    def while_somebody_lies(name):
        rows = ask & can["vitals"] & windows.lies
        others = [each for each in FIVE if each != "byzantine"]
        return {"byzantine": judged(name, rows, ["byzantine"]), "others": judged(name, rows, others)}

    answers["oracle"] = windows.oracle
    return {
        "runs": {split: len(np.unique(windows.run[rows])) for split, rows in (("train", learn), (asked_split, ask))},
        "identifiable": {
            flag: {name: float(np.average(getattr(windows, flag)[of], weights=windows.weight[of]))
                   for place, name in enumerate(CLASSES) if (of := ask & (windows.label == place)).any()}
            for flag in (*FLAGS.values(), "identifiable_v2")
        },
        "profiles": {profile: on_profile(profile) for profile in PROFILES},
        # It goes by what a witness could see, and by the rules of version 2 for what is slow.
        "oracle": judged("oracle", ask & windows.identifiable & windows.identifiable_v2),
        "without": {group: judged(("without", group), ask & can["vitals"]) for group in GROUPS},
        "while somebody lies": {"with all": while_somebody_lies("vitals")}
        | {f"without {group}": while_somebody_lies(("without", group)) for group in GROUPS},
    }


if __name__ == "__main__":
    out, split, cores, given, *shards = sys.argv[1:]
    settings = json.loads(given)
    with parallel_backend("loky", n_jobs=int(cores), inner_max_num_threads=1):
        found = report_on(Windows(shards, settings["windows"]), split, settings)
    Path(out).write_text(json.dumps(found, indent=1) + "\n")
