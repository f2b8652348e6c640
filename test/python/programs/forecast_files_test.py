# SPDX-License-Identifier: MIT
"""replay-detectors writes what a forecast knows, judges deadlines from a file, and compares at equal
rates."""

import math
import unittest

import pandas as pd
from replaying import Replaying, table_in, write_hour

# 4 is lost, 7 overtakes 6, and then the sender restarts.
BY_HAND = """seq,sent_s,arrived_s
1,0,0.01
2,1,1.01
3,2,2.01
4,3,
5,4,4.01
6,5,6.5
7,6,6.01
1,9,9.01
2,10,10.26
"""


class Inputs(Replaying):
    def inputs_of(self, recording):
        self.trace.write_text(recording)
        self.assertEqual(self.replay(f"--inputs={self.place}/inputs.csv"), "")
        return pd.read_csv(self.place / "inputs.csv")

    def test_each_new_heartbeat_has_a_row_with_what_followed(self):
        rows = self.inputs_of(BY_HAND).fillna(-1)
        self.assertEqual(list(rows.seq), [1, 2, 3, 5, 7, 1, 2])
        self.assertEqual(list(rows.next_silence_s), [1, 1, 2, 2, -1, 1.25, -1])
        self.assertEqual(list(rows.next_lateness), [0, 0, 1, 1, -1, 0.25, -1])
        self.assertEqual(list(rows.due_s), [1, 1, 1, 1, 1, 1, 0.75])

    def test_every_input_has_its_own_name(self):
        rows = self.inputs_of(BY_HAND)
        self.assertEqual(list(rows.index), list(range(7)), "no cell is left over to become an index")
        self.assertEqual(len(rows.loc[:, "last_delay":"lateness_step_32_64"].columns), 104)
        self.assertFalse([name for name in rows if "." in name], "as pandas marks a name that comes twice")
        self.assertAlmostEqual(rows.log_period[0], math.log(1), delta=0.05)
        self.assertEqual(set(rows.heap_known), {0})
        self.assertEqual(rows.last_lateness.idxmax(), 3)

    def test_inputs_know_nothing_of_the_future(self):
        other = self.inputs_of(BY_HAND.replace("10.26", "10.91"))
        known = self.inputs_of(BY_HAND).loc[:5, :"lateness_step_32_64"]
        pd.testing.assert_frame_equal(other.loc[:5, :"lateness_step_32_64"], known, check_dtype=False)


class Deadlines(Replaying):
    def write(self, text):
        (self.place / "waits.csv").write_text(text)
        return f"--deadlines={self.place}/waits.csv"

    def test_a_constant_wait_is_a_fixed_timeout(self):
        write_hour(self.trace)
        rows = pd.read_csv(self.trace).assign(wait_short_s=0.3, wait_long_s=0.7)  # with rows of lost ones
        table = table_in(self.replay(self.write(rows.to_csv()), "--detector=fixed-timeout:timeout=0.3/0.7"))
        self.assertEqual(list(table.parameters[2:]), ["column=wait_short_s", "column=wait_long_s"])
        self.assertEqual(list(table["false positives"]), [66, 6, 66, 6])
        self.assertEqual(table.iloc[:2, 2:].values.tolist(), table.iloc[2:, 2:].values.tolist())

    def test_each_heartbeat_gets_its_own_wait_also_after_a_restart(self):
        self.trace.write_text(BY_HAND)
        clean = "seq,wait_s\n1,1.5\n2,1.5\n3,2.5\n5,1.5\n7,4\n1,1.1\n2,9\n"
        for text in (clean, clean.upper().replace(",", ";").replace(".", ",").replace("\n", "\r\n\r\n")):
            self.replay(self.write(text), f"--suspicions={self.place}/suspicions.csv")
            changes = pd.read_csv(self.place / "suspicions.csv")
            self.assertEqual(list(changes.time_s[changes.suspected == 1]), [5.51, 10.11])

    def test_a_setting_that_was_found_can_be_passed_back(self):
        write_hour(self.trace)
        waits = self.write(pd.read_csv(self.trace).assign(wait_short_s=0.3).to_csv())
        found = table_in(self.replay(waits, "--equal-rates=10"))
        again = table_in(self.replay(waits, f"--detector=deadlines:{found['quickest setting'][0]}"))
        self.assertEqual(list(again["false positives"]), list(found["false positives"]))

    def test_what_does_not_fit_the_recording_is_refused(self):
        self.trace.write_text(BY_HAND)
        for text, cause in {
            "seq,wait_s\n1,1\n2,1\n5,1\n": "no wait_s after heartbeat 3",
            "seq,wait_s\n1,1\n2,\n": "no wait_s after heartbeat 2",
            "seq,deadline\n1,1\n": "wait_s or several wait_NAME_s",
            "seq,wait_ms\n1,1\n": "wait_s or several wait_NAME_s",
            "seq,wait_s\n1,-1\n": 'waits.csv:2: wait_s is "-1"',
            "seq,wait_s\n1,1700000000\n": "up to a day",
            "seq,wait_s\none,1\n": 'seq is "one"',
            "": "no header",
        }.items():
            self.assertIn(cause, self.refusal(self.write(text)), text)


class EqualRates(Replaying):
    def test_a_timeout_is_tuned_to_just_above_the_silences_that_it_may_not_suspect(self):
        write_hour(self.trace)
        table = table_in(self.replay("--detector=fixed-timeout", "--equal-rates=1/10/100"))
        self.assertEqual(list(table["false positives"]), [0, 6, 66])
        for setting, silence in zip(table["quickest setting"], (1.0, 0.5, 0.1)):
            self.assertTrue(silence < float(setting.removeprefix("timeout=")) < 1.015 * silence, setting)

    def test_files_have_the_settings_that_were_found(self):
        write_hour(self.trace)
        printed = self.replay("--detector=fixed-timeout,phi-gaussian,neural", "--equal-rates=10",
                              f"--qos={self.place}/qos.csv")
        table, written = table_in(printed), pd.read_csv(self.place / "qos.csv")
        self.assertEqual(list(written.parameters), list(table["quickest setting"]))
        self.assertEqual(list(written.t_d_p99_s.round(4)), list(table.p99))
        self.assertLessEqual(written.mistakes_per_hour.max(), 10)
        self.assertIn("fewer than 20 false positives decide", printed)
        self.assertIn("decided by the pretrained forecast", printed)

    def test_a_given_cost_is_not_tuned(self):
        write_hour(self.trace)
        table = table_in(self.replay("--detector=neural:cost=1000", "--equal-rates=1000"))
        self.assertEqual(table["quickest setting"][0], "cost=1000")

    def test_values_that_are_given_compete_as_they_are(self):
        write_hour(self.trace)
        table = table_in(self.replay("--detector=fixed-timeout:timeout=0.3/0.7/0.8", "--equal-rates=1/10"))
        self.assertEqual(list(table["quickest setting"]),
                         ["(all that were tried are wrong more often)", "timeout=0.7"])


if __name__ == "__main__":
    unittest.main()
