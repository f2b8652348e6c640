# SPDX-License-Identifier: MIT
"""The training runs have all that a scenario can express, and nothing that judges the models."""

import os
import random
import re
import subprocess
import unittest
from collections import defaultdict
from pathlib import Path

import yaml

from neural_consensus.training_faults import UNLEARNED, dense_faults
from workflow.corpus.plan import runs_of
from workflow.generator.deployments import Deployment
from workflow.generator.faults import KEYS_LEFT_OUT, KINDS, draw_keys, usable_keys
from workflow.models.recipes import corpora_of
from workflow.shared.settings import overlaid

ROOT = Path(__file__).parents[3]
SIMULATOR = ROOT / os.environ.get("NC_PROGRAMS", "build/bin") / "consensus-scenario"
CONFIG = {}
for study in ("corpus", "generator", "models"):
    CONFIG |= yaml.safe_load((ROOT / f"workflow/{study}/settings.yaml").read_text())
VARIED = overlaid(CONFIG["corpus"], CONFIG["corpus_varied"]) | {"generator": CONFIG["generator"]}
TRAINING = [run["options"] for run in runs_of(VARIED) if run["split"] == "train"]


def listed_for(fault):
    """The simulator lists what it expects when it refuses a fault."""
    refusal = subprocess.run([SIMULATOR, f"--fault={fault}"], capture_output=True, text=True).stderr
    return set(re.search(r"\((?:one of )?([^)]*)\)", refusal)[1].split(", "))


class Generator(unittest.TestCase):
    def test_each_kind_and_key_is_trained_on_or_listed_as_left_out(self):
        trained = defaultdict(set)
        for kind, keys in re.findall(r"--fault=([\w-]+)@(\S*)", " ".join(TRAINING)):
            trained[kind] |= set(re.findall(r"(\w+)=", keys))
        kinds = listed_for("?@1s")
        self.assertEqual(kinds, set(KINDS))
        self.assertEqual(kinds - set(trained), set(UNLEARNED))
        for kind, keys in trained.items():
            self.assertLessEqual(listed_for(f"{kind}@1s:unknown=1") - keys, set(KEYS_LEFT_OUT), kind)

    def test_the_simulator_takes_the_drawn_keys(self):
        draws = random.Random(1)
        for servers in (3, 7):
            cluster = Deployment([], servers, "raft", 2)
            drawn = [(kind, draw_keys(kind, 2, servers, draws)) for kind in [*KINDS] * 30]
            faults = [f"--fault={kind}@5s+1s{usable_keys(kind, keys, 1, cluster)}" for kind, keys in drawn]
            run = subprocess.run([SIMULATOR, f"--nodes={servers}", "--duration=5.21s", *faults],
                                 capture_output=True, text=True)
            self.assertEqual(run.returncode, 0, run.stderr)

    def test_a_processor_gets_a_factor_only_where_messages_have_a_cost(self):
        with_factor = [run for run in TRAINING if re.search(r"slow-cpu@\S*factor=", run)]
        self.assertEqual({"MessageCost=" in run for run in with_factor}, {True})

    def test_troubles_occur_together(self):
        for parts in (["--loss=", "--host-stalls="], ["tendermint", "--burst-loss="], ["--watch=", "--loss="],
                      ["--duration=600s", "slow-disk@", "--fault-splits="],
                      ["--error-model=", "--warm-up=310s"], ["Interval=", "--node-spread=", "--warm-up=0s"]):
            self.assertTrue(any(all(part in run for part in parts) for run in TRAINING), parts)

    def test_the_data_have_unusual_deployments_and_faint_faults(self):
        for pattern in ("--tcp-flows=.*CoDel", r"--link-rate=\d+kbps", "MessageCost=", r"Noise=3\.",
                        "lte-driving.*Interval=1000ms", "--protocol=none", "--nodes=21",
                        r"direction=in,loss=0\.0", r"resource=disk,down=3s,severity=0\.0",
                        r"degrade@[\d.]+s\+2\d\ds", "--nodes=3.*jitter=0ms",
                        r"--nodes=3.*(slow-\w+@\S+:)node=\d\S* --fault=\1"):
            self.assertTrue(any(re.search(pattern, run) for run in TRAINING), pattern)

    def test_radios_and_hosts_that_pause_come_with_dense_faults_and_without_any(self):
        for deployment in ("--topology=radios:", "--host-stalls=", "--topology=starlink"):
            runs = [run for run in TRAINING if deployment in run]
            self.assertTrue(any(" ".join(dense_faults()) in run for run in runs), deployment)
            self.assertTrue(any("fault" not in run for run in runs), deployment)

    def test_hosts_without_a_protocol_have_no_liar_and_no_leader(self):
        refused = "protocol=none.*(--fault=byzantine|node=leader)"
        self.assertEqual([run for run in TRAINING if re.search(refused, run)], [])

    def test_no_model_is_trained_on_a_log_moving_radios_or_a_recording_without_a_licence(self):
        models = CONFIG["models"]
        corpora = {corpus for name in models["shipped"] for corpus in corpora_of(models, name)}
        self.assertEqual(corpora, {"corpus", "corpus_varied"})
        options = " ".join(run["options"] for each in (CONFIG["corpus"], VARIED) for run in runs_of(each))
        self.assertEqual(set(re.findall(r"--host-stalls=(?:\d+=)?(\S+)", options)), {"random"})
        # A file has a dot or a slash. Moving radios need the programs a-swarm and a-cell.
        others = set(re.findall(r"--topology=(?:\S*[./:]|swarm|cell)\S*", options))
        self.assertEqual({each.partition("-times-")[0].rpartition("/")[2] for each in others},
                         {"drives-2023", "test-site"})
        self.assertEqual(re.findall("FqCoDel|RedQueue|--servers=|paxos", options), [])


if __name__ == "__main__":
    unittest.main()
