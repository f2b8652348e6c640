# SPDX-License-Identifier: MIT
"""The key classifier=0 leaves a detector its forecast and its fixed rules."""

from simulating import Runs

FAULTS = ("--warm-up=1min", "--duration=50s", "--fault=host-crash@2s+5s:node=1", "--brief",
          "--fault=slow-cpu@15s+8s:node=2", "--fault=disk-stall@30s+8s:node=3")


class NoClassifier(Runs):
    def diagnose(self, detector):
        figures = self.simulate(*FAULTS, f"--detector={detector}")["detectors"]["neural"]
        outcomes = [row["outcome"] for row in self.rows("run/incidents.csv")]
        return outcomes, (figures["bytes_per_s"], self.rows("run/suspicions.csv"))

    def test_misses_only_what_needs_the_classifier(self):
        for model in "", "model=models/witness.ncm,":
            with self.subTest(model):
                outcomes, traffic_and_suspicions = self.diagnose(f"neural:{model}classifier=1")
                self.assertEqual(outcomes[:2], ["right", "right"])
                has_disk_rule = not model
                self.assertEqual(self.diagnose(f"neural:{model}classifier=0"),
                                 (["right", "missed", "right" if has_disk_rule else "missed"],
                                  traffic_and_suspicions))
                self.assertIn("neural: only fixed rules classify, and the pretrained forecast", self.printed)

    def test_alert_rules_have_no_training_to_be_unlike(self):
        said = self.call("--detector=alert-rules:link=0.01,link-hold=0s,link-keep-firing=1.2s",
                         "--jitter=2ms").stderr
        self.assertIn("its thresholds do not fit this cluster", said)
