# SPDX-License-Identifier: MIT
"""Raft on random busy links. NC_SEEDS sets how many are drawn."""

import math
import os
import random

from busy_link import BusyLink, rate_that_fills, star

WARM_UP, FAULT, SPAN = 10, 2, 6  # seconds; the fault begins after the warm-up
SEEDS = range(int(os.environ.get("NC_SEEDS", 4)))


def draw_cluster(dice):
    def between(low, high):
        return round(math.exp(dice.uniform(math.log(low), math.log(high))))

    nodes, size, rate = dice.choice([3, 5, 7]), between(200, 60000), between(60, 400)
    mbps = round(1000 * rate / rate_that_fills(dice.uniform(0.3, 2 / 3), 1000, nodes, size), 2)
    return (*star(mbps, nodes, rate, size, dice.choice(["500us", "2ms", "10ms", "30ms"])),
            f"--warm-up={WARM_UP}s", f"--seed={dice.randrange(1, 10000)}", "--check-invariants")


class RandomLinks(BusyLink):
    def each_cluster(self, name, check):
        for seed in SEEDS:
            dice = random.Random(f"{name} {seed}")
            cluster = draw_cluster(dice)
            with self.subTest(seed=seed, cluster=" ".join(cluster)):
                check(dice, cluster)

    def test_loss_and_reordering_cost_at_most_three_times_the_wait(self):
        def check(dice, cluster):
            self.simulate(*cluster, "--duration=12s")
            clean = self.median()
            self.simulate(*cluster, "--duration=12s", f"--loss={dice.choice([0.01, 0.03, 0.05])}")
            self.assert_all_answered()
            self.assertLess(self.median(), 3 * clean)
            self.simulate(*cluster, "--duration=12s", f"--reorder={dice.choice([0.05, 0.15])}",
                          "--raft-trace")
            self.assert_all_answered()
            self.assertLess(self.median(), 3 * clean)
            self.assertLess(self.resent_share(), 0.02)

        self.each_cluster("loss", check)

    def test_a_faulty_follower_costs_at_most_a_fifth_more_than_a_dead_one_and_catches_up(self):
        def check(dice, cluster):
            cluster += (f"--transport={dice.choice(['udp', 'tcp'])}",)
            fault = dice.choice(["host-crash@{}", "blackout@{}", "pause@{}", "partition@{},direction=out",
                                 f"omission@{{}},loss={dice.uniform(0.05, 0.5):.2f}"])
            # The follower is faulty for the first half of this time, and behind in the second one.
            begin, end = WARM_UP + FAULT, WARM_UP + FAULT + 2 * SPAN
            self.simulate(*cluster, "--duration=20s", f"--fault=host-crash@{FAULT}s:node=3")
            dead = self.median(begin, end)
            self.simulate(*cluster, "--duration=50s", "--raft-trace",
                          "--fault=" + fault.format(f"{FAULT}s+{SPAN}s:node=3"))
            self.assert_all_answered()
            self.assertLess(self.median(begin, end), 1.2 * dead)
            self.assert_caught_up(3)

        self.each_cluster("follower", check)

    def test_a_jam_ends_after_its_cause(self):
        def check(dice, cluster):
            self.simulate(*cluster, "--duration=35s")
            clean = self.median(since=35)
            cause = dice.choice(["omission@{},loss=0.4", "slow-link@{},delay=400ms", "pause@{}"])
            self.simulate(*cluster, "--duration=35s", "--fault=" + cause.format(f"{FAULT}s+{SPAN}s:node=1"))
            self.assertNotIn(math.inf, self.waits(35, 42))
            self.assertLess(self.median(since=35), 1.5 * clean)

        self.each_cluster("jam", check)
