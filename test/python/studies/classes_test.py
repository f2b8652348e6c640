"""How named classes and warnings of crashes are counted."""

import unittest
from types import SimpleNamespace

import h5py
import numpy as np
import pandas as pd

from workflow.classes.anomaly import strange
from workflow.classes.classification import times_to_class
from workflow.classes.prediction import warnings_of, without_a_sign
from workflow.classes.scored import by_episode, episodes_of, names_of

HEALTHY, SOON, CRASHED, SLOW = 0, 1, 2, 5


def stretch(label, seconds, named, start=0.0, observer=1):
    """Windows of a pair, one a tick, with the class that each is given."""
    age = np.arange(round(seconds * 10)) / 10
    columns = {"label": label, "run": 0, "observer": observer, "target": 2, "grace": 0, "weight": 1.0}
    return pd.DataFrame({"age_s": age, "time_s": start + age, "class": named(age)} | columns)


def windows(*parts):
    table = pd.concat(parts, ignore_index=True)
    return SimpleNamespace(**{name: table[name].to_numpy() for name in table})


class Scores(unittest.TestCase):
    def test_runs_have_their_names_as_an_enumeration_or_as_a_list(self):
        names = ["lan-7", "wan-12"]
        with h5py.File("scores", "w", driver="core", backing_store=False) as file:
            file.create_dataset("rows/family", data=[1, 0], dtype=h5py.enum_dtype({"wan-12": 1, "lan-7": 0}, basetype="i2"))
            file.create_dataset("rows/run", data=[1, 0], dtype="i4")
            file["names/run"] = np.array(names, dtype="S6")
            self.assertEqual([names_of(file, "family"), names_of(file, "run")], [names, names])


class Classes(unittest.TestCase):
    def test_a_class_counts_from_when_it_begins_to_stand(self):
        flickers = lambda age: np.where((age >= 1.2) | ((age > 0.3) & (age < 0.7)), CRASHED, HEALTHY)
        late = lambda age: np.where(age >= 2.8, CRASHED, HEALTHY)
        seen = windows(stretch(CRASHED, 3, flickers), stretch(CRASHED, 3, late, observer=3))
        named = times_to_class(seen, np.ones(60, dtype=bool)).named
        self.assertAlmostEqual(named.iloc[0], 1.2)
        self.assertEqual(named.iloc[1], np.inf)

    def test_observers_of_a_fault_share_its_episode_and_healthy_ones_go_by_the_minute(self):
        healthy, slow = lambda age: age * 0, lambda age: age * 0 + SLOW
        seen = windows(stretch(HEALTHY, 90, healthy), stretch(SLOW, 2, slow, 90), stretch(SLOW, 1, healthy, 91, observer=3))
        episode = episodes_of(seen)
        self.assertEqual(len(np.unique(episode)), 3)
        truth, guess, *_ = by_episode(episode, seen.label, getattr(seen, "class").astype(int), seen.weight, seen.run)
        self.assertEqual(sorted(truth), [HEALTHY, HEALTHY, SLOW])
        self.assertEqual(sorted(guess), [HEALTHY, HEALTHY, SLOW])


class Anomaly(unittest.TestCase):
    def test_a_failure_is_as_strange_as_the_share_of_healthy_peers_that_look_less_so(self):
        scored = SimpleNamespace(
            anomaly=np.concatenate([np.arange(100.0), [50, 200], [99.5, 10]]), weight=np.ones(104),
            label=np.array([HEALTHY] * 100 + [CRASHED] * 2 + [SLOW] * 2), subtype=np.array([0] * 100 + [1, 2, 3, 3]),
            subtypes=["none", "host", "process", "link"],
        )
        found = {(row["class"], row["kind"]): (row["area"], row["found"]) for row in strange(scored, scored.weight > 0)}
        self.assertEqual(list(found), [("crashed", "all"), ("crashed", "host"), ("crashed", "process"), ("slow", "all"), ("slow", "link")])
        np.testing.assert_allclose(found["crashed", "host"], (0.51, 0))
        np.testing.assert_allclose(found["crashed", "process"], (1, 1))
        np.testing.assert_allclose(found["slow", "all"], (0.555, 0.5))


class Warnings(unittest.TestCase):
    def ticks(self, early):
        """Two runs with a crash each at 60 s, whose chance is high from `early` seconds before it on."""
        time = np.arange(600) / 10
        run = pd.DataFrame({"time_ns": (time * 1e9).astype(int), "ahead_s": 60 - time, "target": 1})
        run["soon"], run["settled"] = run.ahead_s <= 5, run.ahead_s > 30
        run["predictable"], run["chance"] = 1, np.where(run.ahead_s <= early + 0.01, 0.9, 0.0)
        return pd.concat([run.assign(run=0), run.assign(run=1)], ignore_index=True)

    def test_a_warning_is_true_half_a_second_to_five_before_the_crash(self):
        for early, lead, true in ((3, 3, 2), (0.3, 0, 0), (8, 0, 0)):
            found = warnings_of(self.ticks(early), "chance", 0)
            self.assertEqual((found.alarms, found.true, found.false), (2, true, 0), early)
            np.testing.assert_allclose(found.lead, lead)

    def test_who_warns_without_reason_may_not_warn(self):
        found = warnings_of(self.ticks(50), "chance", 0)
        self.assertEqual((found.alarms, list(found.lead)), (0, [0, 0]))

    def test_a_crash_without_a_sign_is_told_by_chance_alone(self):
        ticks = self.ticks(0).assign(settled=True)
        self.assertEqual(without_a_sign(ticks, "chance")["sudden"], 0.5)
        ticks["chance"] = 1 / (1 + ticks.ahead_s)  # who knows the future
        self.assertEqual(without_a_sign(ticks, "chance")["sudden"], 1)


if __name__ == "__main__":
    unittest.main()
