# SPDX-License-Identifier: MIT
"""A run in which safety can break checks it without being asked."""

import subprocess

from simulating import PROGRAMS, Runs

EQUIVOCATION = ("--clients=3", "--seed=2", "--duration=20s",
                "--fault=byzantine-equivocating@5s+15s:node=leader", "--fault=host-crash@15s:node=leader")
CLIENT = "--ns3::RaftClientApplication::"
LEASE = "--ns3::RaftApplication::ReadMode=lease"


class Safety(Runs):
    stack = "auto"

    def verdict(self, *options):
        safety = self.simulate(*options)["safety"]
        return safety["verdict"], safety["agreement"], safety["linearizable"]

    def test_a_violation_is_printed_with_its_evidence_also_without_files(self):
        for form in ("--brief", "--verbose"):
            run = self.call(*EQUIVOCATION, form)
            self.assertEqual(run.returncode, 0, run.stderr)
            self.assertRegex(" ".join(run.stdout.split()), "UNSAFE: .* not linearizable. First evidence: .")

    def test_the_verdict_on_the_history_is_that_of_check_history(self):
        for size in (16, 200):
            with self.subTest(size):
                safety = self.simulate(*EQUIVOCATION, f"{CLIENT}ValueSize={size}")["safety"]
                check = subprocess.run([PROGRAMS / "check-history", self.place / "run/history.ndjson"],
                                       capture_output=True)
                self.assertEqual((safety["verdict"], safety["linearizable"], check.returncode),
                                 ("unsafe", False, 1))
                self.assertTrue(5 < safety["violation_s"] < 20, safety)

    def test_a_harmless_lie_is_safe_and_the_check_leaves_the_run_as_it_is(self):
        self.assertEqual(self.verdict("--duration=10s", "--fault=byzantine-vote-withholding@5s:node=2"),
                         ("safe", True, True))
        options = ("--duration=10s", "--fault=host-crash@5s:node=leader")
        self.assertEqual(self.verdict(*options), ("not checked", None, None))
        asked = self.simulate(*options, "--check-invariants", out="asked")
        self.assertEqual(asked["safety"]["verdict"], "safe")
        for name in ("history.ndjson", "roles.csv"):
            plain, checked = ((self.place / run / name).read_bytes() for run in ("run", "asked"))
            self.assertEqual(plain, checked)

    def test_tendermint_forks_only_with_a_third_of_byzantine_validators(self):
        options = ("--protocol=tendermint", "--nodes=4", "--duration=20s",
                   "--fault=byzantine-twin@2s:node=1,to=3")
        self.assertEqual(self.verdict(*options), ("safe", True, True))
        self.assertEqual(self.verdict(*options, "--powers=5,1,1,1", "--fault=partition@2s:groups=2.4|3")[:2],
                         ("unsafe", False))

    def test_a_lease_gives_stale_reads_only_with_a_wrong_clock(self):
        options = (LEASE, "--nodes=3", "--election-timeout=4s..4.2s", "--duration=15s", "--clients=8",
                   "--request-rate=200", f"{CLIENT}WriteRatio=0.02", f"{CLIENT}Keys=1",
                   "--operation=transfer@5s:node=1", "--fault=partition@7s:groups=1|2.3")
        skews = [f"--fault=clock-skew@6s:node={server},drift={drift}"
                 for server, drift in ((1, -100000), (2, 100000), (3, 100000))]
        self.assertEqual(self.verdict(*options), ("safe", True, True))
        self.assertEqual(self.verdict(*options, *skews), ("unsafe", True, False))

    def test_a_run_without_commits_is_not_called_safe(self):
        self.assertEqual(self.verdict("--duration=0.5s", LEASE), ("not checked", None, None))
        self.assertIn("Safety: not checked, since nothing was committed", self.printed)
