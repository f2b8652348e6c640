"""What compare-silences says of a recording in which everything is known."""

import subprocess
import tempfile
import unittest
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.silences.measures import silences_of_pair, table_of

ROOT = Path(__file__).parents[3]

PERIOD = 0.2
DELAY = 0.05


def recording(stalls=(), lost=(), slow=(), seconds=3600):
    """Heartbeats of an hour. Those that are due in a stall arrive at its end; those in `slow` take thrice as
    long."""
    sent = np.arange(0, seconds, PERIOD)
    arrived = sent + DELAY
    for begin, end in slow:
        arrived[(sent >= begin) & (sent < end)] += 2 * DELAY
    for begin, end in stalls:
        arrived[(arrived >= begin) & (arrived < end)] = end
    for begin, end in lost:
        arrived[(sent >= begin) & (sent < end)] = np.nan
    return pd.DataFrame({"seq": range(len(sent)), "sent_s": sent, "arrived_s": arrived})


class Measures(unittest.TestCase):
    def table(self, **events):
        return table_of(silences_of_pair(recording(**events)))

    def test_a_steady_hour_has_no_silence(self):
        table = self.table()
        self.assertEqual(table["silences over 0.3 s an hour"], 0)
        self.assertAlmostEqual(table["longest silence, s"], PERIOD)
        self.assertEqual(table["the same at other times, %"], 0)

    def test_stalls_are_counted_by_length_and_followed_by_others(self):
        table = self.table(stalls=[(100, 101.5), (105, 106.4), (500, 502.5), (900, 900.6)])
        self.assertAlmostEqual(table["silences over 0.5 s an hour"], 4, delta=0.01)
        self.assertAlmostEqual(table["silences over 1 s an hour"], 3, delta=0.01)
        self.assertAlmostEqual(table["silences over 2 s an hour"], 1, delta=0.01)
        self.assertAlmostEqual(table["silences over 1 s followed by another within 10 s, %"], 100 / 3)
        self.assertAlmostEqual(table["heartbeats due in silences over 0.5 s that arrived, %"], 100)
        timeouts = [table[f"timeout for {rate} false positives an hour, s"] for rate in (3, 1)]
        self.assertLess(*timeouts)

    def test_a_loss_or_slow_heartbeats_ahead_are_a_warning(self):
        table = self.table(
            stalls=[(100, 101.5), (500, 502.5), (900, 902)], slow=[(99.5, 100)], lost=[(499.5, 499.7)]
        )
        self.assertAlmostEqual(table["silences over 1 s after a loss or a doubled delay, %"], 200 / 3)

    def test_rows_of_losses_have_their_duration(self):
        table = self.table(lost=[(100, 100.2), (200, 200.2), (300, 302)])
        self.assertAlmostEqual(table["50 % of rows of losses last at most, s"], PERIOD)
        self.assertGreater(table["99 % of rows of losses last at most, s"], 1.9)
        self.assertEqual(table["heartbeats due in silences over 0.5 s that arrived, %"], 0)


class Command(unittest.TestCase):
    def test_compares_two_recordings_in_a_table_and_a_picture(self):
        with tempfile.TemporaryDirectory() as folder:
            for name, stalls in {"calm": [], "rough": [(100, 102), (700, 703)]}.items():
                recording(stalls=stalls).to_csv(f"{folder}/{name}.csv.gz", index=False)
            command = ["scripts/neural-consensus", "compare-silences", f"{folder}/calm.csv.gz"]
            command += [f"--with={folder}/rough.csv.gz", f"--out={folder}/out"]
            subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
            table = pd.read_csv(f"{folder}/out/silences.csv", index_col="measure")
            self.assertEqual(list(table), ["recorded calm.csv.gz", "recorded rough.csv.gz", "ratio"])
            self.assertGreater(table.loc["fixed-timeout at 1 an hour, s", "ratio"], 5)
            self.assertTrue(Path(f"{folder}/out/silences.png").exists())

    def test_reads_short_recordings_of_one_name_in_any_form(self):
        rows = recording(stalls=[(100, 102)], seconds=300)
        with tempfile.TemporaryDirectory() as folder:
            for name in "monday", "tuesday":
                Path(folder, name).mkdir()
            rows.to_csv(f"{folder}/monday/log.csv", index=False)
            milliseconds = rows.assign(sent_s=1000 * rows.sent_s, arrived_s=1000 * rows.arrived_s)
            milliseconds.columns = ["seq", "sent (ms)", "arrived (ms)"]
            milliseconds.to_csv(f"{folder}/tuesday/log.csv", index=False, sep=";", decimal=",")
            command = ["scripts/neural-consensus", "compare-silences", f"{folder}/monday/log.csv"]
            command += [f"--with={folder}/tuesday/log.csv", f"--out={folder}/out"]
            subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
            table = pd.read_csv(f"{folder}/out/silences.csv", index_col="measure")
            self.assertEqual(list(table)[0], f"recorded {folder}/monday/log.csv")
            self.assertAlmostEqual(table.loc["longest silence, s", "ratio"], 1)
            Path(folder, "bad.csv").write_text("seq,sent_s,arrived_s\n1,0,0.1\nTotal,,\n")
            command[2:] = [f"{folder}/bad.csv"]
            done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
            self.assertEqual(done.returncode, 2)
            self.assertRegex(done.stderr, r"^[^\n]*bad.csv:3: [^\n]*expected[^\n]*\n$")


if __name__ == "__main__":
    unittest.main()
