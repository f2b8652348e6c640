"""How the study of silences reads public measurements, and how it judges detectors."""

import json
import tempfile
import unittest
from pathlib import Path

import pandas as pd

from workflow.silences.summary import summary
from workflow.silences.judge import CONSTANT, CONTROL, LEARNED, RULES, ratios, time_at
from workflow.silences.restarts import detection_time
from workflow.silences.sources import echoes, logcat, ros


def curve(detector, factor, promised=None):
    """A detector that needs `factor` times 10 s for one wrong suspicion an hour, and a tenth for 100."""
    return pd.DataFrame({
        "detector": detector, "promised": promised, "mistakes_per_hour": [1, 100],
        "detection_s": [10 * factor, factor],
    })


def converted(convert, *texts):
    with tempfile.TemporaryDirectory() as folder:
        files = [Path(folder, str(place)) for place in range(len(texts))]
        for file, text in zip(files, texts):
            file.write_text(text)
        return list(convert(files))


class Judgement(unittest.TestCase):
    def summary_of(self, learned, control):
        curves = pd.concat([
            curve(CONSTANT, 1), curve(RULES[0], 0.8), curve(RULES[1], 1.5), curve(LEARNED, learned),
            curve(CONTROL, control), curve(LEARNED, 0.01, promised=100),
        ])
        found = pd.DataFrame(ratios(curves, [1, 3, 10, 30])).assign(network="road", kind="phones")
        restarts = pd.DataFrame({"old_s": [1, 2], "restarted_s": [1.1, 3]})
        return summary(curves, found, restarts).set_index("measure")

    def test_the_time_between_two_settings_is_that_of_taking_turns(self):
        self.assertAlmostEqual(time_at(50.5, curve(CONSTANT, 1)), 5.5)
        self.assertEqual(time_at(1000, curve(CONSTANT, 1)), 1)
        self.assertTrue(pd.isna(time_at(0.5, curve(CONSTANT, 1))), "no setting is wrong so rarely")

    def test_a_setting_without_mistakes_makes_no_quick_one_look_accurate(self):
        steep = pd.DataFrame({"mistakes_per_hour": [200, 0], "detection_s": [0.1, 0.5]})
        self.assertAlmostEqual(time_at(10, steep), 0.48)

    def test_a_model_without_weights_stands_beside_the_learned_one(self):
        table = self.summary_of(learned=0.6, control=2)
        self.assertEqual(list(table.loc["time over the best constant timeout's: phones, mean"]),
                         ["0.60", "2.00"])
        self.assertEqual(list(table.loc["time over the best rule's: all networks, mean"]),
                         ["0.75", "2.50"])

    def test_a_promise_that_was_not_measured_has_no_figure(self):
        kept = list(self.summary_of(0.6, 2)["neural detector"])[-2:]
        self.assertEqual(kept, ["-", "1.00"], "the default, and any promise")

    def test_the_worst_network_decides_on_restarts(self):
        self.assertIn("1.50", list(self.summary_of(0.6, 2)["neural detector"]))

    def test_a_crash_is_noticed_by_the_suspicion_that_stays(self):
        faults = pd.DataFrame({"start_s": [10, 26, 30], "end_s": [20, 28, 40], "target": [2, 1, 2]})
        suspicions = pd.DataFrame(
            [(9, 1, 1), (9.5, 1, 0), (10.1, 3, 1), (11, 1, 1), (20.2, 1, 0)],
            columns=["time_s", "observer", "suspected"],
        ).assign(target=2)
        self.assertEqual(detection_time(faults, suspicions), (1 + 10) / 2, "the second one was missed")


class Sources(unittest.TestCase):
    def test_logs_of_android_lose_no_ping_between_files_and_repeat_none(self):
        def answer(number):
            return f"08-13 15:29:{number}.4 11 12 D cellinfo: 46 bytes from 192.0.2.7: icmp_seq={number} " \
                "ttl=40 time=9 ms\n"

        lines = converted(logcat, answer(10) + "other\n" + answer(12), answer(12) + answer(50))
        self.assertEqual([line.split()[-4] if "ttl" in line else "run" for line in lines],
                         ["run", "icmp_seq=1", "icmp_seq=3", "run", "icmp_seq=1"])

    def test_runs_of_echoes_follow_each_other_in_the_order_of_time(self):
        self.assertEqual(converted(echoes, "pub sub\n9000 9030\n", "pub sub\n100 120\n155 176\n3000 3022\n"),
                         ["sent_ms,arrived_ms", "0,20", "55,76", "110,132", "165,195"])

    def test_missing_messages_of_ros_are_lost(self):
        text = "".join(
            json.dumps({"timestamp": sent + 10**7, "payload": {"seqnum": number, "src_timestamp_ns": sent}})
            + "\n" for number, sent in ((7, 10**9), (9, 2 * 10**9))
        )
        self.assertEqual(converted(ros, text)[1:], ["0.000000,0.110000", "0.500000,", "1.000000,1.110000"])


if __name__ == "__main__":
    unittest.main()
