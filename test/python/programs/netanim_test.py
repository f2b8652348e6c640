# SPDX-License-Identifier: MIT
"""netanim.xml follows the rules of NetAnim 3.110, and shows the network."""

import math
import subprocess
import unittest
from xml.etree import ElementTree

from simulating import PROGRAMS, Runs


class Animation(Runs):
    stack = "ip"

    def read(self):
        """The elements of the file, which NetAnim would load."""
        root = ElementTree.parse(self.place / "run/netanim.xml").getroot()
        self.assertEqual((root.tag, root.get("filetype")), ("anim", "animation"))
        self.assertGreaterEqual(float(root.get("ver").removeprefix("netanim-")), 3.108)
        declared = 0  # NetAnim reads node 0, and any node that a line names, without a check
        for element in root:
            if element.tag == "node":
                self.assertEqual(int(element.get("id")), declared)
                declared += 1
            for name in {"id", "fId", "tId", "fromId", "toId"} & set(element.attrib):
                self.assertIn(int(element.get(name)), range(declared))
            if element.tag == "p":
                self.assertLess(float(element.get("fbTx")), float(element.get("fbRx")))
        self.places = [(float(node.get("locX")), float(node.get("locY"))) for node in root.iter("node")]
        self.labels = [root.find(f"nu[@p='d'][@id='{id}']").get("descr") for id in range(declared)]
        return root

    def test_has_the_links_and_what_joins_the_hosts(self):
        for topology, others, links in [("lan", ["switch-4"], 4), ("csma", ["bus"], 4), ("mesh", [], 6),
                                        ("star", ["router-4"], 4), ("dumbbell", ["router-4", "router-5"], 5)]:
            with self.subTest(topology):
                self.simulate(f"--topology={topology}", "--nodes=3", "--duration=3s", "--netanim")
                root = self.read()
                self.assertEqual(self.labels,
                                 ["server-1", "server-2", "server-3", "client-4", *others])
                self.assertEqual(len(root.findall("link")), links)
                self.assertGreater(len(root.findall("p")), 10)

    def test_no_node_hides_another(self):
        for topology in ("lan", "dumbbell", "leaf-spine", "internet", "multi-az", "lte"):
            with self.subTest(topology):
                self.simulate(f"--topology={topology}", "--duration=10ms", "--netanim")
                self.read()
                gaps = [math.dist(a, b) for i, a in enumerate(self.places) for b in self.places[:i]]
                self.assertGreater(min(gaps), max(gaps) / 30)

    def test_stations_stand_at_their_distance(self):
        for option, metres in [([], 5), (["--distance=30"], 30)]:
            self.simulate("--topology=wifi", "--nodes=3", "--duration=2s", "--netanim", *option)
            root = self.read()
            self.assertEqual((self.labels[4], len(root.findall("link"))), ("access-point-4", 4))
            for station in self.places[:4]:
                self.assertAlmostEqual(math.dist(station, self.places[4]), metres, places=3)

    @unittest.skipUnless((PROGRAMS / "a-swarm").exists(), "the example a-swarm is not built")
    def test_drones_move_and_the_run_stays_the_same(self):
        histories = []
        for more in ([], ["--netanim"]):
            subprocess.run([PROGRAMS / "a-swarm", "--quiet", "--duration=6s", "--out=run", *more],
                           cwd=self.place, check=True, capture_output=True)
            histories.append((self.place / "run/history.ndjson").read_text())
        self.assertEqual(histories[0], histories[1])
        path = [(float(step.get("x")), float(step.get("y")))
                for step in self.read().findall("nu[@p='p'][@id='0']")]
        self.assertGreater(math.dist(path[0], path[-1]), 1)
        self.assertLess(max(map(math.dist, path, path[1:])), math.dist(path[0], path[-1]) / 2)
