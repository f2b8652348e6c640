"""What clients notice of crashed leaders: where the time went, and which settings are chosen."""

import json
import tempfile
import unittest
from pathlib import Path

import pandas as pd

from workflow.end_to_end.crashes import parts_of
from workflow.end_to_end.incidents import led_at
from workflow.end_to_end.measure import elections_in, longest_pause, measure
from workflow.end_to_end.named import wait_for_writes
from workflow.end_to_end.plan import candidates_of, options_of, policy_options
from workflow.end_to_end.table import courses_in, incidents_page, named_page, slow_page
from workflow.end_to_end.timeline import draw, named_in, reigns
from workflow.end_to_end.tune import tune


def roles(*rows):
    return [dict(zip(("time_s", "server", "role", "term"), map(str, row))) for row in rows]


class Measure(unittest.TestCase):
    def test_an_election_counts_once(self):
        elections = elections_in(roles((1, 2, "leader", 1), (1.5, 2, "leader", 1), (10.3, 4, "leader", 2), (20, 1, "leader", 3)))
        self.assertEqual(elections, [(1, 2, 1), (10.3, 4, 2), (20, 1, 3)])

    def test_a_pause_begins_with_the_last_answer_before_it_and_may_have_no_end(self):
        self.assertEqual(longest_pause([9.9, 10.01, 10.5, 10.6], 10, 11), (10.01, 10.5))
        self.assertEqual(longest_pause([9.9], 10, 11), (9.9, 11))

    def test_the_parts_of_a_recovery_follow_each_other(self):
        crash = {"detection_s": 0.25, "failover_s": 0.4, "suspected": {"phi": {"noticed": 4, "median_s": 0.1}}}
        self.assertEqual(list(parts_of(crash, 0.5).values()), [0.1, 0.25, 0.4, 0.5])
        self.assertEqual(parts_of(crash | {"suspected": {}}, 0.5)["suspected_s"], 0.25)


def write_run(folder, duration):
    """A run whose only fault begins at 10 s, and whose last write is answered at 12 s."""
    summary = {"options": {"duration": duration, "nodes": "3", "request-rate": "20"}}
    (folder / "summary.json").write_text(json.dumps(summary))
    (folder / "faults.csv").write_text("start_s,end_s,kind,target,detail\n10,15,partition,1-2,\n")
    (folder / "roles.csv").write_text("time_s,server,role,term\n1,2,leader,1\n")
    (folder / "suspicions.csv").write_text("time_s,observer,target,detector,suspected,level\n")
    puts = [{"op": "put", "call": at - 0.1, "ret": at} for at in (9, 11, 12)]
    (folder / "history.ndjson").write_text("".join(json.dumps(put) + "\n" for put in puts))


class Durations(unittest.TestCase):
    def test_a_run_ends_when_it_was_asked_to_whatever_the_unit(self):
        for duration, end in (("30s", 30), ("30", 30), ("15500ms", 15.5), ("2min", 120), ("0.01h", 36)):
            with self.subTest(duration), tempfile.TemporaryDirectory() as name:
                folder = Path(name)
                write_run(folder, duration)
                self.assertEqual(measure(folder, 5)["seconds"], end - 5)
                self.assertEqual(wait_for_writes(folder)["pause_s"], end - 12)
                draw([folder], ["etcd"], f"{name}/timeline.png")
                self.assertTrue((folder / "timeline.png").exists())


class Incidents(unittest.TestCase):
    def test_a_leader_that_handed_over_does_not_lead_when_it_crashes(self):
        elections = [(1, 3, 1), (15, 4, 2)]
        self.assertEqual([led_at(elections, time) for time in (0.5, 14.9, 18)], [None, 3, 4])

    def test_a_page_shows_pauses_and_who_had_handed_over(self):
        runs = pd.DataFrame({
            "family": "lan", "policy": ["etcd"] * 4, "fault": ["crash"] * 2 + ["cut"] * 2, "run": [0, 1, 0, 1],
            "pause_s": [0.1, 0.3, 1, 2], "led": [True, False, True, True],
        })
        self.assertEqual(
            incidents_page(runs, {"etcd": "timeout"})[2:],
            ["| crash | `lan` | 200 (300), 1 |", "| cut | `lan` | 1500 (2000), 0 |"],
        )


class Timeline(unittest.TestCase):
    def test_a_leader_leads_until_the_next_one_does(self):
        self.assertEqual(reigns(roles((1, 2, "leader", 1), (5, 3, "leader", 2)), 9), [(2, 1, 5), (3, 5, 9)])

    def test_a_peer_is_called_something_while_any_observer_says_so(self):
        said = [(1.0, 1, 3, "healthy"), (1.1, 1, 3, "slow"), (1.2, 2, 3, "slow"), (1.2, 1, 3, "slow"), (2.0, 1, 3, "slow")]
        with tempfile.TemporaryDirectory() as folder:
            pd.DataFrame(said, columns=["time_s", "observer", "target", "class"]).to_csv(f"{folder}/verdicts.csv", index=False)
            found = [(target, name, round(start, 3), round(end, 3)) for target, name, start, end in named_in(Path(folder))]
        self.assertEqual(found, [(3, "slow", 1.1, 1.3), (3, "slow", 2.0, 2.1)])


class Pages(unittest.TestCase):
    names = {"etcd": "timeout", "oracle": "oracle"}

    def test_who_moves_from_a_good_place_to_a_bad_one_and_back_gains_nothing(self):
        runs = [{"normal": 10, "answers": [40]}, {"normal": 40, "answers": [10]}]
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "runs.json"
            path.write_text(json.dumps({"slow": runs}))
            self.assertEqual(list(courses_in({"wan": {"etcd": path}}).share), [1])

    def test_a_throughput_is_that_of_the_time_after_a_policy_had_its_time(self):
        courses = pd.DataFrame(
            [("lan", policy, "disk", start, share)
             for policy, late in (("etcd", 0.5), ("oracle", 1.0)) for start, share in ((0, 0.1), (5, late), (5.5, late))],
            columns=["family", "policy", "fault", "from_s", "share"],
        )
        self.assertEqual(slow_page(courses, self.names, 5)[2:], ["| disk | `lan` | 50 % | 100 % |"])

    def test_a_scenario_has_the_median_pause_and_the_mean_number_of_changes(self):
        named = pd.DataFrame({
            "story": "cloudflare", "policy": ["etcd"] * 3 + ["oracle"], "run": [0, 1, 2, 0],
            "pause_s": [1, 2, 9, 0.1], "changes": [0, 1, 2, 0],
        })
        self.assertEqual(named_page(named, self.names)[2:], ["| `cloudflare` | 2.00 (1.0) | 0.10 (0.0) |"])


class Plan(unittest.TestCase):
    settings = {
        "delay_s": 0.1,
        "policies": {
            "etcd": {"delay_s": 1}, "tuned": {"timeout": "tuned"}, "ranked": {"act_on": "none:delay=rank"}, "swim": {"act_on": "swim"}, "oracle": {"act_on": "oracle"},
            "core": {"chosen": "neural core", "keys": "avoid="},
            "first": {"timeout_s": 0.3, "options": "--more=1"},
        },
    }
    chosen = {"neural core": "neural:threshold=0.9,model=m"}

    def test_a_policy_is_a_timeout_and_perhaps_a_detector(self):
        options = {name: policy_options(self.settings, policy, self.chosen) for name, policy in self.settings["policies"].items()}
        self.assertIn("--ns3::RaftApplication::ElectionTimeoutMax=2s", options["etcd"])
        tuned = policy_options(self.settings, self.settings["policies"]["tuned"], {}, timeout_s=0.25)
        self.assertIn("--ns3::RaftApplication::ElectionTimeoutMin=0.25s", tuned)
        self.assertIn("--ns3::RaftApplication::ElectionTimeoutMax=0.35s", tuned)
        self.assertIn("--ns3::RaftApplication::ElectionTimeoutMin=0.3s", options["first"])
        self.assertEqual(options["first"][-1], "--more=1")
        self.assertEqual(options["swim"][-1], "--act-on=swim")
        self.assertEqual(options["core"][-1], "--act-on=neural:threshold=0.9,model=m,avoid=")

    def test_runs_of_a_policy_that_learns_first_begin_later_and_are_as_long(self):
        settings = {
            "catalogue": {"lan": {"network": "--topology=lan"}}, "options": "--nodes=5", "patience_s": {"lan": 0.1},
            "policies": {"etcd": {}, "silence": {"from_s": 620}},
            "quiet": {"from_s": 12, "healthy_s": 20, "options": ""},
        }
        for policy, end in (("etcd", 32), ("silence", 640)):
            options = options_of(settings, "lan", "quiet", policy)
            self.assertIn(f"--duration={end}s", options)

    def test_settings_are_spelled_as_options(self):
        candidates = {"neural core": {"key": "threshold", "values": [0.5, 0.9], "more": "model=m"}}
        self.assertEqual(candidates_of({"candidates": candidates}), {"neural core": "neural:threshold=0.5,model=m"})


class Choice(unittest.TestCase):
    def test_the_shortest_timeout_without_an_election_is_tuned(self):
        self.assertEqual(tune([0.3, 0.1, 0.2], {0.1: 4, 0.2: 0, 0.3: 0}.get), {"timeout_s": 0.2, "elections": {0.1: 4, 0.2: 0}})
        self.assertEqual(tune([0.1, 0.2], {0.1: 4, 0.2: 1}.get)["timeout_s"], 0.2)


if __name__ == "__main__":
    unittest.main()
