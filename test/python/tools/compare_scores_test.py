# SPDX-License-Identifier: MIT
"""The scores of compare, on files whose truth is known."""

import contextlib
import json
import tempfile
import unittest
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.compare.scoring import (faults, foresight, incidents, operator_rule, outages, replay,
                                              waits)
from neural_consensus.compare.scoring.score import squares_of
from neural_consensus.compare.scoring.truth import Truth

OUT_OF_MEMORY = [(0, 20, "healthy", 0), (20, 35, "slow", 0), (35, 40, "pre-failure", 0),
                 (40, 41, "crashed", 1), (41, 60, "crashed", 0)]
INCIDENTS = "start_s,end_s,detector,target,outcome,baseless,faults"
SPELLS = f"{INCIDENTS},opened_s,closed_s,class,congested,false_s"
SUSPICIONS = "time_s,observer,target,detector,suspected"


@contextlib.contextmanager
def run_with(summary=None, **files):
    """A folder with CSV files, each given as its header and rows."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "summary.json").write_text(json.dumps(summary))
        for name, (header, rows) in files.items():
            path = Path(folder, name.replace("_", "-") + ".csv")
            pd.DataFrame(rows, columns=header.split(",")).to_csv(path, index=False)
        yield Path(folder)


def ticks(*spans, observers=(1,)):
    """Rows about server 2 every 100 ms, from spans (first second, end, further cells)."""
    return [(tick / 10, observer, 2, *cells) for start, end, *cells in spans
            for tick in range(10 * start, 10 * end) for observer in observers]


class Faults(unittest.TestCase):
    """Server 2 is slow from 20 s on, and its memory falls evenly until it runs out at 40 s."""

    def scores(self, *reports, suspicions=(), mistakes=(), observers=(1,), reporters=(1,), rows=(), step=1,
               marks={}):
        labels = ticks(*OUT_OF_MEMORY, observers=observers)[::step]
        verdicts = ticks(*((*span, "neural") for span in reports), observers=reporters)
        readings = [(tick / 10, 2, min(1, (399.5 - tick) / 200), 1, 1, 1, 0) for tick in range(600)]
        judged = [(*row, f"{row[4]}: 2 slow{marks.get(row[6], '')}") for row in rows]
        with run_with(labels=("time_s,observer,target,label,grace", labels),
                      oracle=("time_s,observer,target,class,p_crash", labels),
                      verdicts=("time_s,observer,target,class,detector", verdicts),
                      observations=(",".join(["time_s,target", *operator_rule.READINGS]), readings),
                      suspicions=(SUSPICIONS, suspicions), incidents=(f"{INCIDENTS},truth", judged),
                      incident_spells=(INCIDENTS, [row for row in rows if row[4] != "missed"]),
                      mistakes=("start_s,observer,target,detector", mistakes),
                      faults=("start_s,end_s,kind,target,class",
                              [(20, 40, "degrade", 2, "pre-failure"),
                               (40, None, "host-crash", 2, "crashed")])) as run:
            found = [*faults.scores_of(run, "neural", with_references=True),
                     *faults.scores_of(run, "timeout", with_references=False)]
            return {(score.detector, score.figure): (score.part, score.whole) for score in found}

    def test_f1_counts_moments_but_not_grace_or_the_rest_of_an_outage(self):
        found = self.scores((0, 30, "healthy"), (30, 40, "slow"), (40, 50, "crashed"),
                            (50, 60, "partitioned"))
        self.assertEqual(found["neural", "f1_healthy"], (2 * 200, 200 + 300))
        self.assertEqual(found["neural", "f1_slow"], (2 * 50, 150 + 100))
        self.assertEqual(found["neural", "f1_crashed"], (2 * 41, 41 + 41))
        self.assertEqual(found["neural", "f1_partitioned"], (0, 0))
        self.assertEqual(found["oracle", "f1_slow"], (300, 300))

    def test_a_warning_is_true_from_5_to_half_a_second_before_the_crash(self):
        for first, warned, lead, false in [(37, 1, 3, 0), (26, 1, 4, 1), (32, 0, 0, 1), (40, 0, 0, 0)]:
            with self.subTest(first=first):
                found = self.scores((0, first, "healthy"), (first, 60, "pre-failure"))
                self.assertEqual(found["neural", "warned"], (warned, 1))
                self.assertEqual(found["neural", "precision"], (warned, warned + false))
                self.assertEqual(found["neural", "lead_s"], (lead, warned))
                np.testing.assert_allclose(found["neural", "false_warnings"], (false, 40 / 3600))

    def test_the_operators_rule_warns_when_both_the_line_and_the_level_say_so(self):
        found = self.scores((0, 60, "healthy"))
        for keys, lead in [("ahead=4,below=1", (4, 1)), ("ahead=60,below=0.1", (2, 1)),
                           ("ahead=8,below=1", (0, 0))]:
            self.assertEqual(found[f"predict-linear:window=5,{keys},queue=4", "lead_s"], lead, keys)

    def test_a_timeout_reports_crashes_and_warns_by_suspecting_too_early(self):
        found = self.scores((0, 60, "healthy"), mistakes=[(38.01, 1, 2, "timeout")], suspicions=[
            (38.01, 1, 2, "timeout", 1), (38.05, 1, 2, "timeout", 0), (40.5, 1, 2, "timeout", 1)])
        self.assertEqual(found["timeout", "f1_crashed"], (2 * 41, 41 + 41))
        self.assertEqual(found["timeout", "f1_slow"], (0, 150))
        self.assertEqual(found["timeout", "warned"], (1, 1))

    def test_each_observer_has_its_wrong_reports(self):
        reports = [(0, 5, "healthy"), (5, 7, "slow"), (7, 8, "byzantine"), (8, 30, "healthy"),
                   (30, 40, "pre-failure"), (40, 60, "partitioned")]
        for reporters in [(1,), (1, 3)]:
            with self.subTest(reporters=reporters):
                found = self.scores(*reports, observers=(1, 3, 4, 5), reporters=reporters)
                np.testing.assert_allclose(found["neural", "wrong_reports"], (len(reporters), 4 * 20 / 3600))

    def test_hours_do_not_depend_on_the_tick(self):
        found = self.scores((0, 60, "healthy"), step=5)
        self.assertAlmostEqual(found["neural", "wrong_reports"][1], 20 / 3600)
        self.assertAlmostEqual(found["neural", "false_warnings"][1], 40 / 3600)

    def test_the_runs_own_incidents_say_which_faults_are_named(self):
        found = self.scores((0, 60, "healthy"), rows=[
            (5, 8, "neural", "2", "wrong", 1, ""), (30, 35, "neural", "2", "right", 0, "1"),
            (35, 40, "neural", "2", "right", 0, "1"), (41, 60, "neural", "1-2", "wrong", 0, "2"),
            (20, 60, "oracle", "2", "right", 0, "1/2"), (20, 60, "timeout", "2", "missed", 0, "1/2")])
        self.assertEqual([found[name, "faults_named"] for name in ("neural", "oracle", "timeout")],
                         [(1, 2), (2, 2), (0, 2)])
        self.assertEqual(found["neural", "incidents_right"], (2, 4))
        self.assertEqual(found["neural", "healthy_called_faulty"], (30, 200))

    def test_a_faint_fault_counts_as_such_only_if_it_is_not_named(self):
        rows = [(30, 35, "neural", "2", "right", 0, "1"), (40, 60, "neural", "2", "missed", 0, "2"),
                (20, 40, "timeout", "2", "missed", 0, "1"), (40, 60, "timeout", "2", "missed", 0, "2")]
        found = self.scores((0, 60, "healthy"), rows=rows,
                            marks={"1": " (too faint)", "2": " (looks like another fault)"})
        self.assertEqual([found[name, "faults_faint"] for name in ("neural", "timeout")], [(0, 2), (1, 2)])
        self.assertEqual(found["neural", "faults_look_alike"], (1, 2))

    def test_a_healthy_run_counts_each_opening_and_the_seconds_of_the_false_ones(self):
        spells = [(5, 8, "a", "2", "wrong", 1, "", 6, 10, "pre-failure", 0, 4),
                  (12, 13, "a", "2", "wrong", 1, "", 13, 15, "crashed", 0, 2),
                  (20, 22, "a", "1-2", "right", 0, "", 21, 22, "slow", 0, 0),
                  (30, 32, "b", "2", "wrong", 1, "", 31, 34, "slow", 0, 3)]
        with run_with(labels=("time_s,observer,target,label,grace", ticks((0, 36, "healthy", 0))),
                      faults=("start_s,end_s,kind,target,class", []),
                      incident_spells=(SPELLS, spells)) as run:
            found = incidents.of_healthy_run("a", Truth(run), run, "a")
            self.assertEqual({score.figure: round(score.part / score.whole) for score in found},
                             {"healthy_incidents": 300, "healthy_baseless": 200, "healthy_baseless_s": 600,
                              "healthy_congested": 0, "healthy_slow": 200})

    def test_incidents_that_congestion_explains_are_counted_apart(self):
        spells = [(5, 8, "a", "2", "wrong", 1, "", 6, 10, "slow", 0, 4),
                  (12, 13, "a", "2", "right", 0, "", 13, 15, "slow", 1, 0),
                  (20, 22, "a", "1-2", "right", 0, "", 21, 22, "slow", 1, 0)]
        with run_with(labels=("time_s,observer,target,label,grace", ticks((0, 36, "healthy", 0))),
                      faults=("start_s,end_s,kind,target,class", []),
                      incident_spells=(SPELLS, spells)) as run:
            found = incidents.of_healthy_run("a", Truth(run), run, "a")
            self.assertEqual({score.figure: round(score.part / score.whole) for score in found},
                             {"healthy_incidents": 300, "healthy_baseless": 100, "healthy_baseless_s": 400,
                              "healthy_congested": 200, "healthy_slow": 300})


class Foresight(unittest.TestCase):
    def test_each_turn_tells_whether_its_leader_left_in_time_and_what_clients_lost(self):
        failing = [(10, 15, "degrade", 1, "pre-failure"), (20, 25, "degrade", 2, "pre-failure"),
                   (30, 35, "degrade", 3, "slow"), (40, 45, "degrade", 1, "pre-failure")]
        leaders = [(0, 1, "leader"), (16, 2, "leader"), (23, 3, "leader")]
        calls = [tick / 10 for tick in range(500)]
        with run_with({"clients": {"latency_limit_s": 0.05}}, roles=("time_s,server,role", leaders),
                      faults=("start_s,end_s,kind,target,class", failing)) as run:
            (run / "history.ndjson").write_text("\n".join(
                json.dumps({"client": 6, "call": call, "ret": 16 if 15 <= call < 16 else call + 0.01})
                for call in calls))
            found = foresight.scores_of(run, "a", turn_s=10, end_s=50)
            self.assertEqual([(score.figure, score.part) for score in found if score.figure != "lost_s"],
                             [("left_in_time", 0), ("crash_lost_s", 1), ("left_in_time", 1),
                              ("crash_lost_s", 0), ("recovery_lost_s", 0)])


class Outages(unittest.TestCase):
    def test_a_crash_that_observers_miss_gives_lower_bounds(self):
        for noticed, median in [(4, (0.25, False)), (2, (0.25, False)), (1, (10, True))]:
            crash = {"kind": "host-crash", "target": "5", "start_s": 1, "end_s": 11, "trusted_again": None,
                     "suspected": {"a": {"observers": 4, "noticed": noticed, "median_s": 0.25}}}
            rows = [(1.25, observer, 5, "a", 1) for observer in range(noticed)]
            with self.subTest(noticed), run_with({"faults": [crash]}, suspicions=(SUSPICIONS, rows)) as run:
                found = {}
                for score in outages.scores_of(run, "a"):
                    found.setdefault(score.figure, []).append((score.part, score.is_capped))
                self.assertEqual(found["detection_s"], [median])
                self.assertEqual(found[outages.SAMPLE],
                                 [(0.25, False)] * noticed + [(10, True)] * (4 - noticed))

    def test_a_cut_off_server_need_not_detect_its_peers_and_flapping_has_no_bound(self):
        for kind, noticed, times in [("partition", 3, [0.25]), ("partition", 1, [10]), ("flapping", 1, [])]:
            fault = {"kind": kind, "start_s": 1, "end_s": 11, "trusted_again": None,
                     "suspected": {"a": {"observers": 8, "noticed": noticed, "median_s": 0.25}}}
            found = outages.median_scores(fault, "a", "a")
            self.assertEqual([score.part for score in found if score.figure == f"detection_s:{kind}"], times)


class Waits(unittest.TestCase):
    """A request every 10 ms takes 1 ms. Leaders crash at 10 s and at 40 s, and the second resigns at 33 s."""

    def waits(self, *outages, lost=(), **arguments):
        lines = []
        for call in (tick / 100 for tick in range(6000)):
            end = next((end for start, end in outages if start <= call < end), call + 0.001) + (call in lost)
            lines.append(json.dumps({"client": 6, "call": call, "ret": end if end < 60 else -1}))
        summary = {"faults": [{"start_s": 10, "end_s": 20}, {"start_s": 30, "end_s": 40}]}
        with run_with(summary, roles=("time_s,role", [(33, "leader")])) as run:
            (run / "history.ndjson").write_text("\n".join(lines))
            found = waits.scores_of(run, "a", down_s=10, end_s=60, **arguments)
            return [(round(score.part, 3), score.is_capped) for score in found]

    def test_each_incident_has_the_wait_of_the_first_request_of_its_outage(self):
        self.assertEqual(self.waits((0, 7), (9.5, 11.5), (20, 23), (40, 40.3)), [(2, False), (0.3, False)])

    def test_clients_in_a_closed_loop_also_get_the_number_of_their_answers(self):
        self.assertEqual(self.waits((40, 99), closed_loop_s=60)[0], (4000, False))

    def test_a_lost_packet_is_no_outage(self):
        self.assertEqual(self.waits((10, 10.2), lost=(9, 10, 41)), [(0.2, False), (0.011, False)])

    def test_a_transfer_long_before_the_crash_counts(self):
        self.assertEqual(self.waits((32.6, 33))[1], (0.4, False))

    def test_a_wait_that_outlasts_the_crash_or_the_run_is_a_lower_bound(self):
        self.assertEqual(self.waits((10, 21), (40, 99)), [(11, True), (20, True)])


class FalsePositives(unittest.TestCase):
    def test_errors_at_one_time_are_one_event(self):
        self.assertEqual(squares_of([50, 7.0, 7.1, 7.1, 7.3, 20]), 4 ** 2 + 1 + 1)

    def test_neither_a_missing_path_nor_a_stalled_observer_is_one(self):
        beats = [(1, 2, seq, seq / 10, 7.005 if 50 <= seq < 70 else seq / 10 + 0.01) for seq in range(100)]
        for label, stalled, expected in [("healthy", 2, 1), ("partitioned", 2, 0), ("healthy", 1, 0)]:
            labels = ticks((2, 5, "healthy"), (5, 7, label), (7, 10, "healthy"))
            with self.subTest(label=label, stalled=stalled), run_with(
                    heartbeats=("observer,target,seq,sent_s,arrived_s", beats),
                    labels=("time_s,observer,target,label", labels),
                    pauses=("server,start_s,pause_s", [(stalled, 5, 2.005)])) as run:
                found = self.replayed(run)["fixed-timeout:timeout=0.5", "replayed_false_positives"]
                self.assertEqual((found.part, found.squares), (expected, expected))

    def test_a_bad_spell_drops_no_setting_and_a_sample_of_crashes_gives_the_mean_time(self):
        beats = [(1, 2, seq, seq / 10, None if seq < 100 and seq % 5 == 1 else seq / 10 + 0.01)
                 for seq in range(3000)]
        with run_with(heartbeats=("observer,target,seq,sent_s,arrived_s", beats),
                      labels=("time_s,observer,target,label", ticks((0, 300, "healthy")))) as run:
            found = self.replayed(run)
        self.assertEqual(found["fixed-timeout:timeout=0.101", "replayed_false_positives"].part, 20)
        time = found["fixed-timeout:timeout=0.5", "replayed_s"]
        self.assertEqual(time.whole, 200)
        self.assertAlmostEqual(time.part / time.whole, 0.5 + 0.01 - 0.05, delta=0.001)

    def test_a_host_that_stalls_at_the_start_misleads_both_observers_in_one_event(self):
        pairs = [(observer, target) for observer in (1, 2, 3) for target in (1, 2, 3) if observer != target]
        beats = []
        for observer, target in pairs:
            times = [tick / 10 for tick in range(200) if target != 2 or not 5 < tick < 15]
            beats += [(observer, target, seq, time, time + 0.01) for seq, time in enumerate(times)]
        labels = [(0.0, *pair, "healthy") for pair in pairs]
        with run_with(heartbeats=("observer,target,seq,sent_s,arrived_s", beats),
                      labels=("time_s,observer,target,label", labels)) as run:
            found = self.replayed(run)["fixed-timeout:gossip=2,timeout=0.5", "replayed_false_positives"]
        self.assertEqual((found.part, found.squares), (2, 4))

    def replayed(self, run):
        found = replay.scores_of(replay.recording_of(run), hours=1, timeout_s=0.5)
        return {(score.detector, score.figure): score for score in found}


if __name__ == "__main__":
    unittest.main()
