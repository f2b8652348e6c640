# SPDX-License-Identifier: MIT
"""The rows that the study watched_hosts makes of a run."""

import json
import tempfile
import unittest
from pathlib import Path

from workflow.watched_hosts.judge import crash_row


def row_of_a_crash_at_10_s(valid):
    """watch-hosts suspects the host 0.3 s later, and a simulated observer 0.2 s later."""
    summary = {"real_time": {"began": "2026-01-01T00:00:00Z", "valid": valid}, "options": {"duration": "20s"},
               "faults": [{"target": "3", "start_s": 10, "end_s": 16}]}
    said = {"time": "2026-01-01T00:00:10.300Z", "peer": "10.0.0.3", "event": "suspected"}
    with tempfile.TemporaryDirectory() as folder:
        run = Path(folder) / "run"
        (run / "servers").mkdir(parents=True)
        (run / "summary.json").write_text(json.dumps(summary))
        (run / "servers/1.log").write_text(json.dumps(said))
        (run / "suspicions.csv").write_text("time_s,observer,target,suspected\n10.2,1,3,1\n")
        return crash_row("lan", Path(folder))


class WatchedTables(unittest.TestCase):
    def test_compare_both_kinds_of_observers(self):
        self.assertEqual(row_of_a_crash_at_10_s(True), ["`lan`", "0.300", "0.200", "1.50", "1, 1", "yes"])

    def test_mark_a_run_in_which_the_machine_did_not_keep_up(self):
        self.assertEqual(row_of_a_crash_at_10_s(False)[-1], "no")


if __name__ == "__main__":
    unittest.main()
