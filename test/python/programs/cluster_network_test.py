# SPDX-License-Identifier: MIT
"""The cluster network names the right place, is the same in PyTorch, and can be trained."""

import subprocess

import numpy as np
from simulating import PROGRAMS, Runs

from neural_consensus import data, model_file, pytorch

SLOW_DISK = ("--warm-up=20s", "--duration=20s", "--fault=slow-disk@5s+10s:node=2,factor=200")
RECORDED = ("--profile=vitals", "--observations")


class Diagnosing(Runs):
    def diagnoses(self, *options, detector="neural"):
        self.simulate(*options, f"--detector={detector}")
        return [row["diagnosis"] for row in self.rows("run/incidents.csv") if row["outcome"] != "missed"]


class Places(Diagnosing):
    def test_a_lossy_backbone_is_no_servers_link(self):
        for fault in "omission@5s+20s:groups=1.2|3.4.5,loss=0.3", "slow-link@5s+20s:groups=1.2|3.4.5":
            with self.subTest(fault):
                self.assertEqual(self.diagnoses("--warm-up=1min", "--duration=30s", f"--fault={fault}"),
                                 ["paths between 1, 2 and 3, 4, 5 slow"])

    def test_a_link_has_to_stay_slow_for_a_second(self):
        faults = (f"--fault=slow-link@{when}:cut={link},delay=150ms"
                  for when, link in (("5s+1.3s", "1-2"), ("15s+3s", "3-4")))
        self.assertEqual(self.diagnoses("--warm-up=1min", "--duration=20s", *faults), ["link 3-4 slow"])

    def test_a_slow_link_is_found_if_only_one_end_watches_it(self):
        self.assertEqual(self.diagnoses("--watch=1", "--warm-up=1min", "--duration=20s",
                                        "--fault=slow-link@10s+10s:cut=1-2,delay=100ms"), ["link 1-2 slow"])

    def test_a_lossy_follower_is_named_and_not_its_busy_leader(self):
        self.assertEqual(
            self.diagnoses("--topology=star", "--link-rate=20Mbps", "--link-delay=2ms", "--nodes=3",
                           "--request-rate=200", "--ns3::RaftClientApplication::ValueSize=4000",
                           "--warm-up=30s", "--duration=20s", "--operation=transfer@0s:node=1",
                           "--fault=omission@5s:node=3,loss=0.1,direction=in"),
            ["3 slow: link"])

    def test_it_serves_a_cluster_with_few_watchers_and_one_that_is_down(self):
        self.assertEqual(self.diagnoses(*SLOW_DISK, "--nodes=9", "--watch=3", "--fault=host-crash@1s:node=1"),
                         ["1 crashed", "2 slow: disk"])

    def test_a_lying_validator_does_not_get_honest_ones_accused(self):
        found = self.diagnoses("--protocol=tendermint", "--nodes=4", "--duration=60s",
                               "--fault=byzantine-equivocating@10s+15s:node=3",
                               "--fault=host-crash@35s+10s:node=1")
        self.assertEqual({words[0] for words in found if "byzantine" in words}, {"3"})


class Pooled(Diagnosing):
    def test_a_model_that_is_never_sure_keeps_its_incidents_on_links(self):
        self.assertEqual(self.diagnoses("--profile=core", "--duration=30s",
                                        "--fault=slow-link@10s+15s:cut=3-4,delay=300ms"), ["link 3-4 slow"])


class InPyTorch(Diagnosing):
    def test_the_module_is_over_the_threshold_when_the_incident_opens(self):
        self.diagnoses(*SLOW_DISK, *RECORDED)
        (incident,) = self.rows("run/incident-spells.csv")
        network = pytorch.load("neural")
        (run,) = data.load(self.place / "run", features=network.features, clusters=True)
        odds = network.cluster(run.rows[::2], run.is_seen[::2])["servers"].detach().numpy()
        steps, servers, outputs = np.nonzero(odds[5:] > 1.75)
        self.assertEqual((set(servers), set(outputs)), ({1}, {data.CAUSES.index("disk")}))
        self.assertAlmostEqual(run.time_s[::2][5 + steps[0]], float(incident["opened_s"]), delta=0.35)

    def test_the_module_gives_a_link_with_one_watcher_the_score_of_the_run(self):
        self.diagnoses(*RECORDED, "--watch=1", "--warm-up=1min", "--duration=20s",
                       "--fault=slow-link@10s+10s:cut=1-2,delay=100ms")
        network = pytorch.load("neural")
        (run,) = data.load(self.place / "run", features=network.features, clusters=True)
        scores = network.cluster(run.rows[::2], run.is_seen[::2])["links"][:, 0, 1].sigmoid().detach()
        told = [float(row["score"]) for row in self.rows("run/cluster-scores.csv") if row["target"] == "1-2"]
        self.assertAlmostEqual(float(scores.unfold(0, 5, 1).amin(1).max()), max(told), delta=0.01)

    def test_the_saved_weights_decide(self):
        network = pytorch.load("neural")
        network.cluster.outputs.bias.data[data.CAUSES.index("disk")] -= 100
        network.save(self.place / "blind.ncm")
        self.assertEqual(self.diagnoses(*SLOW_DISK, detector="neural:model=blind.ncm"), [])


class Training(Diagnosing):
    def adapt(self, *options, out="mine.ncm", status=0):
        done = subprocess.run([PROGRAMS / "adapt-detector", "--quiet", *options, f"--out={out}"],
                              cwd=self.place, capture_output=True, text=True)
        self.assertEqual(done.returncode, status, done.stderr)
        return done.stderr if status else (self.place / out).read_bytes()

    def test_a_new_network_learns_and_the_same_seed_gives_the_same_bytes(self):
        for server in 1, 3:
            self.simulate(*RECORDED, "--nodes=3", "--warm-up=20s", "--duration=30s", f"--seed={server}",
                          f"--fault=slow-disk@10s+10s:node={server},factor=200", out=f"runs/{server}")
        new = ("--model=neural", "--only=cluster", "--from-scratch", "--data=runs")
        untrained = self.adapt(*new, "--epochs=1")
        self.assertEqual(self.diagnoses(*SLOW_DISK, "--nodes=3", detector="neural:model=mine.ncm"), [])
        self.assertEqual(self.adapt(*new, "--epochs=1"), untrained)
        self.adapt(*new, "--epochs=80")
        self.assertEqual(self.diagnoses(*SLOW_DISK, "--nodes=3", detector="neural:model=mine.ncm"),
                         ["2 slow: disk"])

    def test_rehearsal_keeps_what_healthy_runs_would_make_it_forget(self):
        self.simulate(*RECORDED, *SLOW_DISK, "--nodes=3", out="slow")
        self.simulate(*RECORDED, "--warm-up=20s", "--duration=20s", "--nodes=3", out="healthy")
        network = pytorch.load("neural")
        (run,) = data.load(self.place / "slow", features=network.features, clusters=True)

        def change_by(*options):
            self.adapt("--model=neural", "--only=cluster", "--data=healthy", "--epochs=40",
                       "--learning-rate=0.01", *options)
            odds = [each.cluster(run.rows[::2], run.is_seen[::2])["servers"].sigmoid()
                    for each in (network, pytorch.load(self.place / "mine.ncm"))]
            return float((odds[0] - odds[1]).abs().mean())

        self.assertLess(3 * change_by("--rehearse=slow"), change_by("--rehearse=none"))
        self.assertIn("--rehearse", self.adapt("--model=neural", "--only=cluster", "--data=healthy",
                                               "--known=healthy", "--rehearse=none", status=2))

    def test_a_model_without_the_network_gets_pooled_odds_and_can_get_it_back(self):
        bare = self.adapt("--model=neural", "--cluster=none", out="bare.ncm")
        self.assertFalse([each for each in model_file.header_of(bare)["tensors"]
                          if each["name"].startswith("cluster.")])
        self.assertEqual(self.diagnoses(*SLOW_DISK, detector="neural:model=bare.ncm"), ["2 slow: disk"])
        self.assertEqual(self.adapt("--model=bare.ncm", "--cluster=neural"),
                         pytorch.file_of("neural").read_bytes())
        self.assertIn("expected a file with a cluster network",
                      self.adapt("--model=neural", "--cluster=bare.ncm", status=2))

    def test_runs_of_earlier_versions_tune_only_the_classifier(self):
        self.simulate(*RECORDED, *SLOW_DISK, "--nodes=3")

        def changed_parts():
            self.adapt("--model=neural", "--data=run", "--epochs=1", "--rehearse=none")
            before, after = (pytorch.load(each).state_dict() for each in ("neural", self.place / "mine.ncm"))
            return {name.startswith("cluster.") for name in before if not before[name].equal(after[name])}

        self.assertEqual(changed_parts(), {False, True})
        (self.place / "run/states.csv").unlink()
        self.assertEqual(changed_parts(), {False})
