# SPDX-License-Identifier: MIT
"""recommend-timeouts answers or refuses an odd file within seconds, and names the cause."""

import signal
import unittest

from measuring import BEGIN, HEAD, Measuring

GO = "".join(f"gc {at} @{at}0.500s 1%: 0.05+12+0.05 ms clock, 0.3+1/20/4+0.2 ms cpu, 80->84->41 MB, 4 P\n"
             for at in range(1, 5))


def trace(times: list[float]) -> str:
    return "time,from,to,rtt,loss\n" + "".join(f"{at},a,{host},50ms,\n" for at in times for host in "bc")


class Inputs(Measuring):
    def setUp(self):
        super().setUp()
        signal.signal(signal.SIGVTALRM, lambda *_: self.fail("takes too long"))
        signal.setitimer(signal.ITIMER_VIRTUAL, 15)
        self.addCleanup(signal.setitimer, signal.ITIMER_VIRTUAL, 0)

    def test_a_stray_time_is_named(self):
        regular = [step / 2 for step in range(20)]
        for times, gap in [([*regular, 8e9], "9.5 and 8000000000"),
                           ([0, *(BEGIN + at for at in regular)], "0 and 1800000000 (2027-01-15T08:00:00Z)"),
                           ([0, 1, 7, 2e7], "7 and 20000000,")]:
            self.assertIn(f"between the times {gap}", self.refusal([self.write("a.csv", trace(times))]))

    def test_times_in_too_small_a_unit_are_refused(self):
        text = trace([200_000 * step for step in range(2000)])
        self.assertIn("a trace of 4630 days", self.refusal([self.write("a.csv", text)]))

    def test_months_between_two_measurements_are_left_out(self):
        times = [begin + step / 5 for begin in (0, 3e7, 6e7, 9e7) for step in range(300)]
        self.assert_advice(self.advice([self.write("a.csv", trace(times))]), 1, 1, "Left out: 347 days")

    def test_a_stray_time_in_a_recording(self):
        rows = [f"1,{peer},{seq},{at},{at + 0.001}\n" for peer in (2, 3)
                for seq, at in enumerate([*(step / 5 for step in range(300)), 2e9])]
        self.advice([self.write("a.csv", HEAD + "".join(rows))])

    def test_many_places_are_refused(self):
        text = trace([0, 1]) + "".join(f"0,a,r{at},1ms,\n" for at in range(20_000))
        self.assertIn("at most 1000", self.refusal([self.write("a.csv", text)]))

    def test_an_unknown_log_is_told_the_known_forms(self):
        for text in (GO, f"# started\n{GO}", "some words\nand some more words\n"):
            self.assertIn("no known form, expected a recording", self.refusal([self.write("a.log", text)]))

    def test_an_option_of_an_importer_is_named_as_such(self):
        for text, tool in [("time,from,to,latency\n0,a,b,5\n", "import-network"),
                           ("sent,arrived\n1,2\n", "import-recording")]:
            self.assertIn(f"options of {tool}", self.refusal([self.write("a.csv", text)]))

    def test_shenandoah_on_java_8_is_told_a_remedy_that_works(self):
        log = "".join(f"{at}.000: [Pause Init Mark, 3000.000 ms]\n" for at in (10, 90))
        self.assertIn("-XX:+PrintGCApplicationStoppedTime", self.refusal([self.write("gc.log", log)]))
        log += "93.000: Total time for which application threads were stopped: 3.0000000 seconds\n"
        self.assertIn("paused for 3 s", self.advice([*self.recordings(), self.write("gc.log", log)]).text)


if __name__ == "__main__":
    unittest.main()
