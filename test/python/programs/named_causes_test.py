# SPDX-License-Identifier: MIT
"""A run names what has spoilt its figures: a full bus, a halt, a short timeout, a long distance."""

from simulating import Runs

CHAIN = ["--protocol=tendermint", "--nodes=4", "--duration=30s"]


class NamedCauses(Runs):
    stack = "auto"

    def notes(self, *options):
        return " ".join(self.simulate(*options)["notes"])

    def test_a_full_bus(self):
        bus = ["--topology=csma", "--duration=8s"]
        notes = self.notes(*bus, "--link-delay=2ms", "--detector=neural")
        for part in ("Likely cause: the full bus", "2 ms (--link-delay)", "about 500 small frames",
                     "Heartbeats and their replies need 400"):
            self.assertEqual(notes.count(part), 1, notes)
        loaded = self.notes(*bus, "--link-delay=1ms", "--request-rate=500")
        self.assertIn("bus was full", loaded)
        self.assertNotIn("Heartbeats", loaded)
        self.assertNotIn("bus", self.notes(*bus, "--detector=phi-gaussian"))

    def test_a_halted_chain_has_no_margin(self):
        for faults, share in [
                ("", 1),
                ("host-crash@8s+12s:node=2", 3 / 4),
                ("partition@8s+12s:groups=1.2.3|4", 3 / 4),
                ("partition@8s+12s:groups=1.2|3.4", 2 / 4),
                ("partition@8s:groups=1|2|3|4", 1 / 4),
                ("host-crash@8s+12s:node=1 pause@9s+12s:node=2", 2 / 4),
                ("byzantine-vote-withholding@8s:node=1,to=2.3.4 host-crash@8s:node=2", 2 / 4),
                (" ".join(f"host-crash@8s+15s:node={node},exact=1" for node in (1, 2, 3, 4)), 0)]:
            with self.subTest(faults):
                summary = self.simulate(*CHAIN, *(f"--fault={fault}" for fault in faults.split()))
                self.assertAlmostEqual(summary["tendermint"]["least_margin"], share - 2 / 3)
                self.assertEqual("halted without a quorum" in self.printed, share < 2 / 3)
                self.assertEqual("more than needed" in self.printed, share > 2 / 3)

    def test_a_slow_chain_has_not_halted(self):
        summary = self.simulate(*CHAIN, "--topology=mesh", "--link-delay=2s")
        self.assertGreater(summary["tendermint"]["least_margin"], 0)

    def test_clients_that_do_not_wait_for_a_block(self):
        timeout = "--ns3::RaftClientApplication::Timeout"
        self.assertIn(timeout, self.notes(*CHAIN, "--commit-delay=6s"))
        summary = self.simulate(*CHAIN, "--commit-delay=6s", f"{timeout}=10s")
        self.assertEqual((summary["notes"], summary["clients"]["availability"]), ([], 1))

    def test_stations_that_are_out_of_range(self):
        notes = self.notes("--topology=wifi", "--nodes=3", "--distance=200", "--duration=6s")
        self.assertIn("--distance", notes)
        refused = self.call("--distance=20")
        self.assertEqual(refused.returncode, 2)
        self.assertIn("only the stations of wifi", refused.stderr)
