# SPDX-License-Identifier: MIT
"""With the defaults, the forecast decides from the first heartbeat on."""

import subprocess
import unittest

from simulating import PROGRAMS, Runs


class FirstMinute(Runs):
    def tool(self, name, *options):
        subprocess.run([PROGRAMS / name, "--quiet", *options], cwd=self.place, check=True,
                       capture_output=True)

    def judge(self, recording, model):
        """The mean detection time and the false positives."""
        self.tool("replay-detectors", f"--recording={recording}", f"--detector=neural:model={model}",
                  "--qos=qos.csv")
        pairs = self.rows("qos.csv")
        return (sum(float(pair["t_d_mean_s"]) for pair in pairs) / len(pairs),
                sum(int(pair["mistakes"]) for pair in pairs))

    def replay(self, topology, *models):
        self.simulate(f"--topology={topology}", "--clients=0", "--heartbeat-trace", "--seed=2")
        return [self.judge("run/heartbeats.csv", model) for model in models]

    def record_outages(self, name, beats):
        """A path without jitter that is down for 0.6 s every 49 s."""
        with (self.place / name).open("w") as file:
            file.write("seq,sent_s,arrived_s\n")
            for beat in range(1, beats):
                sent = beat / 10 + (beat * 7919 % 200 - 100) / 1e5
                is_lost = (beat * 31 // 97) % 157 == 150 or (beat - 3) * 31 // 97 % 157 == 150
                file.write(f"{beat},{sent:.6f},{'' if is_lost else f'{sent + 1e-4:.6f}'}\n")

    def test_the_forecast_sets_the_deadlines(self):
        for topology in ("lan", "internet", "lte-driving"):
            summary = self.simulate(f"--topology={topology}", "--clients=0", "--detector=neural")
            deadlines = summary["detectors"]["neural"]["deadlines_by"]
            self.assertGreater(deadlines["forecast"] / sum(deadlines.values()), 0.9, topology)

    def test_the_network_decides(self):
        for control in ("zero", "constant"):
            self.tool("train-forecast", f"--{control}", "--model=models/core.ncm", f"--out={control}.ncm")
        shipped, zero = self.replay("lan", "models/core.ncm", "zero.ncm")
        self.assertGreater(zero[0], 4 * shipped[0])
        shipped, constant = self.replay("lte", "models/core.ncm", "constant.ncm")
        self.assertGreater(constant[1], 100 + 10 * shipped[1])

    def test_an_adapted_model_starts_with_what_it_knows(self):
        self.record_outages("hour.csv", 36000)
        self.record_outages("before-the-first.csv", 300)
        self.tool("adapt-detector", "--model=models/core.ncm", "--recording=hour.csv", "--out=adapted.ncm")
        shipped, adapted = (self.judge("before-the-first.csv", model)
                            for model in ("models/core.ncm", "adapted.ncm"))
        self.assertLess(shipped[0], 0.3)
        self.assertGreater(adapted[0], 0.6, "the outages last 0.6 s")


if __name__ == "__main__":
    unittest.main()
