# SPDX-License-Identifier: MIT
"""What holds for the advice on timeouts on any day, and with any further trouble."""

import unittest

import numpy as np
from measuring import HEAD, Measuring, advice_on

from neural_consensus.timeouts.files import read
from neural_consensus.timeouts.periods import NONE
from workflow.timeouts.days import DAY, DELAY, FREEZES, measurement_of, sendings
from workflow.timeouts.judge_days import judged, printed

LOG = "".join(f"[{at}.000s][info][gc] GC({at}) Pause Full (G1 Evacuation) 90M->20M(99M) {{}}ms\n"
              for at in range(100, 6000, 1000))


class Days(Measuring):
    """The study timeouts_days measures the same on more days."""

    def test_with_light_tails_the_advice_is_long_enough_and_not_much_longer_and_has_no_warning(self):
        for name in ("uniform, 0.2 to 0.6 s", "uniform, 1.9 to 2.1 s", "exponential"):
            with self.subTest(name):
                days = judged(FREEZES[name], range(3))
                self.assertGreaterEqual(days.ratios.min(), 1)
                self.assertLessEqual(np.median(days.ratios), 1.7)
                self.assertFalse(days.is_warned.any())

    def test_a_heavy_tail_has_a_warning_on_most_days(self):
        days = judged(FREEZES["Pareto, shape 1.5"], range(5))
        self.assertGreaterEqual(days.is_warned.sum(), 4)  # one day in 25 looks like a light tail

    def test_nothing_is_lowered_from_less_than_a_day_and_nothing_raised_without_a_reason(self):
        self.assert_advice(advice_on(measurement_of([NONE] * 3, DAY)), 0.5, 0.5)
        shorter = measurement_of([NONE] * 3, DAY - 3600)
        self.assert_advice(advice_on(shorter), 1, 1, "nothing is lowered from less than 24 hours")
        self.assert_advice(advice_on(shorter, today="election-timeout=300,heartbeat-interval=50"), 0.3, 0.3)

    def test_a_synthetic_day_gives_the_answer_of_its_recordings(self):
        random, seconds = np.random.default_rng(1), 1800
        freezes = [FREEZES["uniform, 1.9 to 2.1 s"].draw(random, seconds) for _ in range(3)]
        files = [self.write(f"s{host}.rec", HEAD + "".join(
            f"{host},{peer},{seq},{sent},{sent + DELAY}\n" for peer in {1, 2, 3} - {host}
            for seq, sent in enumerate(sendings(freezes[peer - 1], seconds).tolist()))) for host in (1, 2, 3)]
        self.assertEqual(printed(read(files, NONE)), printed(measurement_of(freezes, seconds)))


class Trouble(Measuring):
    def test_more_evidence_of_trouble_never_gives_a_shorter_timeout(self):
        longer = 0
        for seed in range(7):
            random = np.random.default_rng(seed)
            system = ["etcd", "etcd-3.4", "consul", "zookeeper", "cometbft"][seed % 5]
            asked = {"most": random.choice([1, 100, 10000]), "is_day": True,
                     "today": {"zookeeper": "tickTime=200", "consul": "raft_multiplier=1"}.get(system, "")}

            def outages(slot, longest=3):
                """Regular or of any length, each slot at its own times."""
                starts = 60 * random.permutation(4)[:random.integers(1, 5)] + 30 * slot + 2
                least = random.uniform(0.2, longest)
                lengths = least * (1 + random.pareto(3, len(starts)) * random.integers(2))
                return list(zip(starts, starts + np.minimum(lengths, 12)))

            lost, disk = {int(random.integers(1, 4)): outages(0, 0.6)}, {100: random.uniform(0, 1)}
            how = {"time": (0, 240), "lost": lost, "disk": disk}
            files = [*self.recordings(**how), self.write("gc.log", LOG.replace("{}", "5.0"))]
            before = self.advice(files, system, **asked).timeout
            for trouble in random.permutation(["outage", "disk", "metrics", "pings", "log"]):
                if trouble == "outage":
                    lost.setdefault(int(random.integers(1, 4)), []).extend(outages(1))
                    self.recordings(**how)
                elif trouble == "disk":
                    disk.update(dict.fromkeys(range(20, 240, 50), random.uniform(0.1, 5)))
                    self.recordings(**how)
                elif trouble == "metrics":
                    files.append(self.metrics("metrics", {0.001 * 2**int(random.integers(7, 13)): 20}))
                elif trouble == "pings":
                    files.append("round-trips:" + self.recording(1, "pings", (0, 240), {2: outages(0)}))
                else:
                    self.write("gc.log", LOG.replace("{}", f"{random.uniform(10, 4000):.1f}"))
                after = self.advice(files, system, **asked).timeout
                self.assertGreaterEqual(after, before, f"seed {seed}, {trouble}")
                longer, before = longer + (after > before), after
        self.assertGreater(longer, 5)

    def test_a_freeze_that_joins_two_others_shortens_the_timeout_only_if_one_silence_is_accepted(self):
        """Each freeze of one host in this hour stands for 240 silences of a leader in a month."""
        apart, joined = np.array([[100, 3], [105, 3]]), np.array([[100, 8]])
        hours = [measurement_of([own, NONE, NONE], 3600) for own in (apart, joined)]
        self.assertEqual([advice_on(hour, most=200).timeout for hour in hours], [5, 13])
        self.assertEqual([advice_on(hour, most=300).timeout for hour in hours], [5, 1])


if __name__ == "__main__":
    unittest.main()
