# SPDX-License-Identifier: MIT
"""A model in Python can say and see all that ours can, and more as a central monitor."""

import sys
from pathlib import Path

from simulating import Runs

from neural_consensus import data

HEAD = """
HEALTHY, CRASHED, SLOW = ([float(i == each) for i in range(6)] for each in (0, 2, 5))
class Mine:
    features = ["time_since_last_message", "write_time"]
"""
CENTRAL = """
    def score(self, rows, observers, peers):
        assert sorted(zip(observers, peers)) == [(a, b) for a in (1, 2, 3) for b in (1, 2, 3) if a != b]
        return {"classes": [SLOW if peer == 2 else HEALTHY for peer in peers],
                "causes": [[-2.3, -0.5, -1.6, -2.3]] * len(rows), "anomaly": 10 * observers + peers}
"""
COUNTING = """
    state_size, window = 1, 3
    def score(self, rows, state):
        assert rows.shape == (len(state), 2)
        return {"classes": [HEALTHY] * len(rows), "anomaly": state[:, 0] + 1, "state": state + 1}
"""
MINE = "neural:model=mine.py"


class EqualTerms(Runs):
    def call(self, *options):
        return super().call("--nodes=3", "--duration=6s", *options,
                            env={"PATH": str(Path(sys.executable).parent)})

    def write(self, members):
        (self.place / "mine.py").write_text(HEAD + members)

    def test_a_central_monitor_gives_causes_and_anomalies(self):
        self.write(CENTRAL)
        self.simulate(f"--detector={MINE}")
        self.assertEqual([row["diagnosis"] for row in self.rows("run/incidents.csv")], ["2 slow: memory"])
        for row in self.rows("run/verdicts.csv"):
            self.assertEqual(float(row["anomaly"]), int(row["observer"] + row["target"]))

    def test_a_central_monitor_drives_no_elections(self):
        self.write(CENTRAL)
        refused = self.call(f"--act-on={MINE}")
        self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1))
        self.assertIn("central monitor", refused.stderr)
        self.write(COUNTING)
        self.assertEqual(self.call(f"--act-on={MINE}").returncode, 0)

    def test_a_state_belongs_to_a_pair_and_begins_anew_with_its_observer(self):
        self.write(COUNTING)
        self.simulate(f"--detector={MINE}", "--fault=host-crash@2s+1s:node=1")
        for observer, starts in (("1", 2), ("3", 1)):
            counts = [float(row["anomaly"]) for row in self.rows("run/verdicts.csv")
                      if (row["observer"], row["target"]) == (observer, "2")]
            self.assertEqual((counts[:3], counts.count(3)), ([3, 4, 5], starts))

    def test_it_has_our_rules_so_that_weak_signs_open_no_incident(self):
        for slow, incidents in ((0.7, 0), (0.9, 1)):
            self.write(f"    def score(self, rows, peers): return [[{1 - slow}, 0, 0, 0, 0, {slow}] "
                       "if peer == 2 else HEALTHY for peer in peers]")
            self.simulate(f"--detector={MINE}")
            self.assertEqual(len(self.rows("run/incidents.csv")), incidents)

    def test_the_rows_may_have_any_name(self):
        self.write("    def score(self, peers): return [HEALTHY for _ in peers]")
        self.assertEqual(self.call(f"--act-on={MINE}").returncode, 0)

    def test_a_file_of_torch_export_is_told_the_way(self):
        (self.place / "mine.pt2").write_bytes(b"PK\x03\x04")
        refused = self.call("--detector=neural:model=mine.pt2")
        self.assertEqual(refused.returncode, 2)
        self.assertIn("torch.export: expected a model in Python", refused.stderr)

    def test_wrong_outputs_are_refused_in_one_line(self):
        for further, cause in (("'cause': 1", "the key cause: expected classes, causes"),
                               ("'causes': [[1]] * 6", "expected [6, 4]"), ("'anomaly': 1", "expected [6]")):
            self.write(f"    def score(self, rows): return {{'classes': [HEALTHY] * len(rows), {further}}}")
            refused = self.call(f"--detector={MINE}")
            self.assertEqual((refused.returncode, refused.stderr.count("\n")), (2, 1))
            self.assertIn(cause, refused.stderr)

    def test_a_cluster_has_all_rows_and_the_servers_and_causes_of_its_faults(self):
        self.simulate("--profile=vitals", "--observations", "--fault=slow-disk@1s+2s:node=2,exact=1",
                      "--fault=degrade@2s+3s:node=2,resource=heap,outcome=recover,exact=1",
                      "--fault=slow-link@1s+1s:cut=1-3", "--fault=host-crash@4s:node=3,exact=1")
        (cluster,) = data.load(self.place / "run", features=["write_time", "drop_rate"], clusters=True,
                               all_windows=True)
        seen = self.rows("run/observations.csv")
        self.assertEqual(cluster.is_seen.sum(), len(seen))
        for row in seen[::17]:
            place = round(10 * float(row["time_s"])) - 1, int(row["observer"]) - 1, int(row["target"]) - 1
            self.assertAlmostEqual(cluster.rows[place][0], float(row["write_time"]), places=5)
        self.assertEqual(data.CLASSES[cluster.labels[-1, 0, 2]], "crashed")
        self.assertEqual(cluster.labels[cluster.time_s == 4.1, 0, 2], -1, "in the grace period")
        self.assertEqual(cluster.faults[-1][2:4], ("host-crash", "3"))
        self.assertEqual(cluster.causes.sum(axis=0).tolist(), [[0] * 4, [0, 30, 20, 0], [0] * 4])
