# SPDX-License-Identifier: MIT
"""What the user or a header says holds, nothing is guessed, and a refusal names a remedy that works."""

import time
import tracemalloc
import unittest

from importing import Importing, run

TRACE = "time,from,to,rtt,loss"
EDGES = "from,to,delay,rate,loss"
DISH = "timestamp,{}\n2025-05-06 08:00:00,{}\n2025-05-06 08:00:05,{}\n"


class Network(Importing):
    program = "import-network"

    def column(self, text: str, options: str, column: int, *notes: str) -> list[str]:
        done = run(self.program, text, *options.split())
        self.assertEqual((done.status, done.said.count("\n")), (0, len(notes)), done.said)
        for note in notes:
            self.assertIn(note, done.said)
        return [line.split(",")[column] for line in done.lines[1:]]

    def refuses(self, text: str, options: str, expected: str) -> None:
        done = run(self.program, text, *options.split())
        self.assertEqual((done.status, done.lines), (2, []), done.said)
        self.assertIn(expected, done.said.splitlines()[-1])


def timed(name: str, *times: object) -> str:
    return f"{name},from,to,rtt_ms\n" + "".join(f"{at},a,b,9\n" for at in times)


class Times(Network):
    def test_the_unit_of_the_header_holds_for_all_rows(self):
        text = "time_ns,rtt_ns\n" + "".join(f"{step * 500_000_000},52000000\n" for step in range(25))
        for options in ("--latency=rtt_ns --time=time_ns", ""):
            self.assertEqual(self.column(text, f"--source=ground --to=relay {options}", 0),
                             [f"{step / 2:g}" for step in range(25)])
        self.assertEqual(self.column(timed("time (min)", 0, 1.5), "", 0), ["0", "90"])
        self.assertEqual(self.column(timed("time_h", 0, 2), "", 0), ["0", "7200"])

    def test_also_with_a_column_for_each_host(self):
        self.assertEqual(self.column("time_ms,hill\n0,9ms\n500,8ms\n", "--source=a --kind=rtt", 0),
                         ["0", "0.5"])

    def test_a_header_that_may_be_wrong_is_refused(self):
        self.refuses(timed("time_ms", 1717156800, 1717156801), "", "but dates in s, expected --time-unit")
        self.assertEqual(self.column(timed("time_ms", 1717156800, 1717156801), "--time-unit=ms", 0),
                         ["1717156.8", "1717156.801"])
        wrong = timed("time_s", 1717156800000, 1717156801000)
        self.refuses(wrong, "", "FILE:2: time '1717156800000' in s")
        self.assertEqual(self.column(wrong, "--time-unit=ms", 0, "although 'time_s' says s"),
                         ["1717156800", "1717156801"])

    def test_one_unit_holds_for_all_rows(self):
        self.assertEqual(self.column(timed("time", 1717156800000, 1717156800500), "", 0),
                         ["1717156800", "1717156800.5"])
        text = timed("time", 0, 500_000_000, 1_500_000_000)
        self.refuses(text, "", "times from 0 to 1500000000 would span 48 years as seconds")
        self.assertEqual(self.column(text, "--time-unit=ns", 0), ["0", "0.5", "1.5"])

    def test_a_row_without_a_time_is_refused(self):
        self.refuses(timed("time_s", 5, "", 7), "", "FILE:3: time '', expected seconds")

    def test_a_stray_time_is_refused(self):
        self.refuses(f"{TRACE}\n0,a,b,9ms,\n1,a,b,9ms,\n8000000000,a,b,9ms,\n", "",
                     "no row between the times 1 and 8000000000")


class Losses(Network):
    TEXT = "time_s,from,to,rtt_ms,{}\n0,a,b,55,0\n1,a,b,59,{}\n"

    def test_a_bare_number_needs_its_unit(self):
        text = self.TEXT.format("packet_loss", 0.4)
        self.refuses(text, "", "may be 40 % or 0.4 %, expected --loss-unit")
        self.assertEqual(self.column(text, "--loss-unit=percent", 4), ["", "0.004"])
        self.assertEqual(self.column(text, "--loss-unit=share", 4), ["", "0.4"])
        self.refuses(self.TEXT.format("loss", 4), "", "--loss-unit=percent")

    def test_the_header_may_say_the_unit(self):
        for name, share in [("loss_pct", "0.004"), ("loss (%)", "0.004"), ("lossPercentage", "0.004"),
                            ("loss_ratio", "0.4"), ("loss_fraction", "0.4")]:
            with self.subTest(name):
                self.assertEqual(self.column(self.TEXT.format(name, 0.4), "", 4), ["", share])

    def test_of_links_in_a_graph(self):
        text = ('graph [ node [ id 0 label "a" ] node [ id 1 label "b" ]\n'
                'edge [ source 0 target 1 delay "4ms" loss 0.5 ] ]')
        self.refuses(text, "", "may be 50 % or 0.5 %, expected --loss-unit")
        self.assertEqual(self.column(text, "--loss-unit=percent", 4), ["0.005"])


class Columns(Network):
    def test_other_measures_of_a_path_are_no_hosts(self):
        for header, rest in [("pop_ping_latency_ms,downlinkThroughputBps", ",9000"), ("rtt_ms,snr", ",9"),
                             ("server_latency_ms,cpu", ",9"), ("rtt_avg_ms,rtt_max_ms", ",99")]:
            with self.subTest(header):
                done = run(self.program, DISH.format(header, f"38{rest}", f"45.5{rest}"), "--source=dish",
                           "--to=pop", "--kind=rtt")
                self.assertEqual(done.lines,
                                 [TRACE, "1746518400,dish,pop,38ms,", "1746518405,dish,pop,45.5ms,"])
                self.assertRegex(done.said, f"out:? {header.split(',')[1]}")
        text = DISH.format("pop_ping_latency_ms,downlinkThroughputBps", "38,9000", "45.5,9000")
        self.assertEqual(run(self.program, text, "--unit=ms", "--kind=rtt").lines[1:],
                         ["1746518400,here,there,38ms,", "1746518405,here,there,45.5ms,"])

    def test_a_measure_among_hosts_is_refused(self):
        for name in ("throughput", "down_Mbps", "loss", "jitter"):
            self.refuses(DISH.format(f"hill,{name}", "38,1", "45,1"), "--source=a --unit=ms --kind=rtt",
                         f"the column {name!r} is no host")
        self.refuses(DISH.format("target,rtt_ms", "2,38", "2,45"), "--unit=ms --kind=rtt", "--source")

    def test_the_time_of_one_path_may_be_in_any_column(self):
        self.assertEqual(self.column("rtt_ms,time_ms\n9,0\n8,500\n", "--source=a --to=b", 0), ["0", "0.5"])

    def test_several_paths_are_not_taken_for_one(self):
        for rows in ("0,x,y,9\n1,x,z,8\n", "0,1,2,9\n0,1,3,8\n"):
            self.refuses(f"time,a,b,my_rtt_ms\n{rows}", "", "--from and --to")

    def test_hosts_may_have_names_like_measures(self):
        text = DISH.format("speed.example.com,ping-1,us-east", "1,2,3", "1,2,3")
        found = self.column(text, "--source=a --unit=ms --kind=rtt", 2, "3 of 6 pairs were not measured")
        self.assertEqual(found[:3], ["speed.example.com", "ping-1", "us-east"])

    def test_a_column_of_a_host_may_have_a_unit(self):
        text, options = DISH.format("hill ({})", 500, 700), "--source=a --kind=rtt"
        self.assertEqual(self.column(text.format("ms"), options, 3), ["500ms", "700ms"])
        self.refuses(text.format("us"), options, "a unit or in a country, expected --unit=us")
        self.assertEqual(self.column(text.format("us"), f"{options} --unit=us", 3), ["0.5ms", "0.7ms"])

    def test_several_pings_are_hosts_beside_other_hosts(self):
        text = DISH.format("ping paris,ping oslo,gateway", "1,2,3", "1,2,3")
        self.refuses(text, "--source=a --unit=ms --kind=rtt", "gateway may be hosts or measures")
        found = self.column(text, "--source=a --unit=ms --kind=rtt --host-columns", 2,
                            "3 of 6 pairs were not measured")
        self.assertEqual(found[:3], ["ping paris", "ping oslo", "gateway"])

    def test_columns_that_may_be_hosts_beside_one_path_are_refused(self):
        text, options = DISH.format("Paris,Oslo,ping", "1,2,3", "1,2,3"), "--source=a --unit=ms --kind=rtt"
        self.refuses(text, options, "Paris, Oslo may be hosts or measures of one path, expected --latency")
        self.assertEqual(self.column(text, f"{options} --latency=ping", 3, "--to", "left out"), 2 * ["3ms"])

    def test_the_average_of_another_measure_is_no_latency(self):
        self.assertEqual(self.column("from,to,avg_jitter,rtt_ms\na,b,1,9\n", "", 2, "left out: avg_jitter"),
                         ["9", ""])
        for name in ("uptime_s", "avg_cpu"):
            self.refuses(f"from,to,{name}\na,b,9\n", "--kind=rtt", f"{name!r} may be no latency")

    def test_a_column_that_the_user_names_has_no_other_role(self):
        for name in ("time", "time_to_reply", "speed"):
            rows = "n1,n2,64,88.0\nn1,n2,64,88.2\nn1,n2,64,88.1\nn1,n3,64,270.1\nn2,n3,64,196.1\n"
            self.check(f"source,dest,size,{name}\n{rows}", f"--latency={name} --unit=ms --kind=rtt",
                       ["ms,rtt,n1,n2,n3", "n1,,88.1,270.1", "n2,,,196.1", "n3,,,"],
                       ["left out: size", "the median counts"])
        done = run("import-recording", "rx_peer,rx_own\n1,2\n", "--sent=rx_peer", "--unit=s")
        self.assertEqual(done.lines, ["seq,sent_s,arrived_s", "0,1,2"], done.said)

    def test_an_option_that_contradicts_the_header_is_named(self):
        self.assertEqual(self.column("from,to,rtt_us\na,b,9\n", "--unit=ms", 2, "although 'rtt_us' says us"),
                         ["9", ""])
        self.assertIn("although 'sent_ms' says ms",
                      run("import-recording", "sent_ms,arrived_ms\n1,2\n", "--unit=s").said)

    def test_round_trips_in_a_list_of_weights(self):
        self.check("a b 64\n", "--unit=ms --kind=rtt", [EDGES, "a,b,32ms,,"])

    def test_a_list_without_a_header_is_told_one_that_works(self):
        for separator, rows in [(" ", "10.1.0.1 10.1.0.1 0ms\n10.1.0.1 10.1.0.2 64ms\n"),
                                (",", "a,b,64\nb,a,64\n"), (";", "1;2;64\n1;3;70\n2;3;80\n")]:
            header = separator.join(["from", "to", "latency"])
            self.refuses(rows, "--kind=rtt --unit=ms", f"add the header {header!r}")
            self.assertEqual(run(self.program, f"{header}\n{rows}", "--kind=rtt", "--unit=ms")
                             .lines[1].split(",")[2], "64")

    def test_json_of_another_form_is_told_the_known_ones(self):
        for text in ('{\n  "version": {\n    "irtt": "0.9.0"\n  }\n}\n', '[\n {"tx": 1, "rx": 2}\n]\n',
                     '[{"tx": 1, "rx": 2}]'):
            done = run("import-recording", text)
            self.assertEqual((done.status, done.said.count("\n")), (2, 1))
            self.assertRegex(done.said, "no known form.* CSV.* JSON object in each line.* ping")


class Places(Network):
    def test_a_name_in_one_row_that_resembles_another_is_refused(self):
        text = "from,to,delay,rate,loss\n{0},b,1ms,,\n{0},c,1ms,,\n{1},c,1ms,,\n"
        for usual, rare in [("Lyon", "Lyon."), ("Lyon", "Lion"), ("Porto", "Proto"), ("Zürich", "Zurich")]:
            self.refuses(text.format(usual, rare), "", f"{rare!r} is named in only one row")
        for names in [("rack-a", "rack-b"), ("r1-core", "r2-core"), ("dc-east", "dc-west"), ("ab", "abc")]:
            self.column(text.format(*names), "", 0)

    def test_memory_grows_with_the_rows(self):
        ring = "source,target,latency\n" + "".join(f"r{at},r{(at + 1) % 2000},1\n" for at in range(2000))
        run(self.program, "")  # loads the libraries
        tracemalloc.start()
        done = run(self.program, ring, "--unit=ms", "--kind=one-way")
        peak = tracemalloc.get_traced_memory()[1]
        tracemalloc.stop()
        self.assertLess(peak, 20e6)
        self.assertEqual((done.status, len(done.lines)), (0, 2001))
        self.assertIn("2000 places, but consensus-scenario takes at most 1000", done.said)

    def test_many_places_take_seconds_in_each_form(self):
        names = [f"r{at}" for at in range(20_000)]
        for text, status in [
                ("from,to,rtt_ms\n" + "".join(f"hub,{name},1\n" for name in names), 0),
                (f"rtt_ms,{','.join(names)}\nhub{',1' * len(names)}\n", 0),
                (timed("time_s", 0, 1) + "".join(f"0,a,{name},1\n" for name in names), 2)]:
            begin = time.process_time()
            done = run(self.program, text)
            self.assertEqual(done.status, status)
            self.assertIn("at most 1000", done.said)
            self.assertLess(time.process_time() - begin, 15)


if __name__ == "__main__":
    unittest.main()
