"""How public measurements are converted to recordings."""

import json
import tempfile
import unittest
from pathlib import Path

import yaml

from workflow.recordings.sources import answers, chosen, echoes, logcat, requests, ros, waiting


def converted(convert, *texts):
    with tempfile.TemporaryDirectory() as folder:
        files = [Path(folder, str(place)) for place in range(len(texts))]
        for file, text in zip(files, texts):
            file.write_text(text)
        return list(convert(files))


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

    def test_the_wait_of_a_logger_after_a_loss_is_cut_out(self):
        text = "10.05 1 50\n15.15 2 -1\n15.3 3 40\n15.4 4 -1\n"
        self.assertEqual(converted(waiting, text)[1:],
                         ["10.0000,10.0500", "10.1500,", "10.2600,10.3000", "10.4000,"])

    def test_a_period_without_a_ping_at_its_beginning_is_lost(self):
        sent_and_round_trips = ((0, 90), (15, 70), (160, 80), (210, 60), (225, 99))
        text = "".join(f"{(sent + delay) * 10**6},{delay}\n" for sent, delay in sent_and_round_trips)
        self.assertEqual(converted(answers, text)[1:], ["0,90.0", "100,", "200,260.0"])

    def test_requests_follow_each_other_in_every_fifth_hour(self):
        half_hours = "1800000\n" * 10
        self.assertEqual(converted(requests, half_hours + "70\n")[1:],
                         ["0,1800000", "1800000,3600000", "3600000,3600070"])

    def test_the_round_trips_of_the_robot_are_chosen_without_their_description(self):
        root = Path(__file__).parents[3]
        settings = yaml.safe_load((root / "workflow/recordings/settings.yaml").read_text())
        with tempfile.TemporaryDirectory() as folder:
            for name in ("tyrell_roundtrip011.csv", "tyrell_roundtrip011_metadata.txt"):
                Path(folder, name).touch()
            files = chosen(Path(folder), settings["recordings"]["public"]["Robot"]["files"])
        self.assertEqual([file.name for file in files], ["tyrell_roundtrip011.csv"])


if __name__ == "__main__":
    unittest.main()
