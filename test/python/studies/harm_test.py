# SPDX-License-Identifier: MIT
"""How the search for harm draws its clusters and judges their runs."""

import re
import tempfile
import unittest
from pathlib import Path

import pandas as pd
import yaml

from workflow.generator.faults import KINDS
from workflow.harm.clusters import draw_cluster
from workflow.harm.compare import harms, mean_latency_ms
from workflow.harm.report import elects_in_vain
from workflow.shared.settings import overlaid

ROOT = Path(__file__).parents[3]
SETTINGS = {}
for study in ("generator", "harm"):
    own = yaml.safe_load((ROOT / f"workflow/{study}/settings.yaml").read_text())[study]
    SETTINGS = overlaid(SETTINGS, own)


class Harm(unittest.TestCase):
    def test_a_cluster_depends_on_its_number_alone_and_all_kinds_of_trouble_occur(self):
        with tempfile.TemporaryDirectory() as folder:
            clusters = [draw_cluster(SETTINGS, number, Path(folder)) for number in range(300)]
            self.assertEqual(clusters[7], draw_cluster(SETTINGS, 7, Path(folder)))
            networks = "".join(file.read_text() for file in Path(folder).iterdir())
        self.assertEqual(len(set(map(tuple, clusters))), 300)
        for part in [*(f"--fault={kind}@" for kind in KINDS), "bout=", "--loss=", "--operation=remove"]:
            self.assertTrue(any(part in option for options in clusters for option in options), part)
        for link in (r",\d+bps,", r",0.02\n", r"client-\d+,\d,.*,1\n"):
            self.assertRegex(networks, link)

    def test_leaders_and_followers_lie_from_early_on_until_the_end(self):
        settings = {**SETTINGS, "early_lies": 1}
        with tempfile.TemporaryDirectory() as folder:
            lies = [draw_cluster(settings, number, Path(folder))[-1] for number in range(100)]
        drawn = [re.match(r"--fault=(.*)@([\d.]+)s:node=(\w+)", lie).groups() for lie in lies]
        self.assertEqual({(kind, node) for kind, _, node in drawn},
                         {(kind, node) for kind in KINDS if kind.startswith("byzantine-")
                          for node in ("leader", "follower")})
        self.assertLessEqual(max(float(start) for _, start, _ in drawn), 15)

    def test_a_request_without_an_answer_counts_with_its_wait(self):
        requests = [{"call": 10, "ret": 10.5}, {"call": 20, "ret": -1}, {"call": 59.5, "ret": -1}]
        self.assertEqual(mean_latency_ms(requests, run_s=60), 2000)

    def test_many_further_elections_are_flagged_unless_clients_gain(self):
        clusters = pd.DataFrame([(1, 75, 1.0, 0.95), (1, 75, 1.0, 0.5), (70, 75, 1.0, 1.0)], columns=[
            "default_elections", "acting_elections", "latency_ms_ratio", "lost_s_per_hour_ratio"])
        self.assertEqual(list(elects_in_vain(clusters, 1.1)), [True, False, False])

    def test_harm_is_a_rise_that_is_large_and_beyond_chance(self):
        for acting, harmed, why in [([13, 26, 39, 52], True, "each seed is 30 % worse"),
                                    ([10.5, 21, 31.5, 42], False, "each seed is 5 % worse"),
                                    ([5, 10, 20, 100], False, "one seed is far worse, three are better")]:
            pairs = pd.DataFrame({"default_latency_ms": [10, 20, 30, 40], "acting_latency_ms": acting})
            self.assertEqual(harms(pairs, "latency_ms", tolerated=1.1), harmed, why)


if __name__ == "__main__":
    unittest.main()
