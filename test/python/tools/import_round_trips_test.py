# SPDX-License-Identifier: MIT
"""Tables of times and round trips as recordings."""

import csv
import tempfile
import unittest
from pathlib import Path

from importing import Importing, run

from neural_consensus.messages import Refusal
from neural_consensus.recording import read_recording

HEAD = "seq,sent_s,arrived_s"
EXPECTED = [HEAD, "0,1750000000,1750000000.0125", "1,1750000001,", "2,1750000002,1750000002.02"]


def table(header: str, first: str = "12.5", lost: str = "", last: str = "20") -> str:
    return f"{header}\n1750000000,{first}\n1750000001,{lost}\n1750000002,{last}\n"


def long_table(header: str) -> str:
    return header + "\n" + "".join(f"{1750000000 + row},{12 + row % 7}\n" for row in range(30))


class RoundTrips(Importing):
    program = "import-recording"

    def gives(self, text: str, expected: list[str], options: str = "") -> None:
        with self.subTest(text):
            done = run(self.program, text, *options.split())
            self.assertEqual((done.status, done.lines), (0, expected), done.said)

    def read(self, text: str) -> list[float]:
        """The delays as compare reads them."""
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "pings.csv"
            path.write_text(text)
            return list(read_recording(path).eval("arrived_s - sent_s").round(4).fillna(-1))

    def test_need_no_options(self) -> None:
        for header in ("timestamp,rtt_ms", "TIME,LATENCY (MS)", "sent,pingMs", "date,avg_ms", "time,ms",
                       "timestamp,response_time_ms"):
            self.gives(table(header), EXPECTED)
            self.assertEqual(self.read(table(header)), [0.0125, -1, 0.02])
        self.gives(table("time,rtt", "12.5 ms", "", "0.02s"), EXPECTED)
        self.gives(table("time,rtt_ms").replace(",", ";").replace(".", ","), EXPECTED)
        self.gives("date,rtt_ms\n2025-06-15 15:06:40,12.5\n", EXPECTED[:2])

    def test_the_output_says_whether_it_has_round_trips(self) -> None:
        for text, kind in [(table("time,rtt_ms"), "rtt"), (table("time,latency_ms"), "rtt"),
                           (table("time,delay_ms"), "one-way"), ("sent_s,arrived_s\n1,1.5\n", ""),
                           ("sent_s,arrived_s,kind\n1,1.5,rtt\n", "rtt"),
                           ("[1750000000.1] 64 bytes from 192.0.2.7: icmp_seq=1 ttl=64 time=3 ms\n", "rtt")]:
            rows = csv.DictReader(run(self.program, text, with_kind=True).lines)
            self.assertEqual({row.get("kind", "") for row in rows}, {kind}, text)

    def test_options_name_columns_and_units(self) -> None:
        self.gives(table("a,b"), EXPECTED, "--sent=a --latency=b --unit=ms")
        self.gives("time,rtt\n500,12\n", [HEAD, "0,500,500.012"], "--unit=ms")
        self.gives("time,rtt\n500,12\n", [HEAD, "0,0.5,0.512"], "--unit=ms --time-unit=ms")

    def test_each_mark_of_a_loss_counts(self) -> None:
        for lost in ("timeout", "-1", "-1.0", "0", "NaN"):
            self.gives(table("time,rtt_ms", lost=lost), EXPECTED)
        for names, answered, lost in [("status", "ok", "Timeout"), ("lost", "0", "1"), ("loss %", "1", "100"),
                                      ("lost", "FALSE", "TRUE"), ("sent,rcvd", "3,2", "3,0"),
                                      ("sent,rcvd", "3.0,2.0", "3.0,0.0"), ("tx,rx", "2.5,2", "2.5,0"),
                                      ("sent,lost", "3,1", "3,3"), ("received", "1", "0"),
                                      ("status", "up", "down"), ("success", "True", "False"),
                                      ("probe_success", "1", "0"),
                                      ("tx_bytes,rx_bytes,state", "64,84,ok", "64,0,lost")]:
            self.gives(table(f"time,rtt_ms,{names}", f"12.5,{answered}", f"999,{lost}", f"20,{answered}"),
                       EXPECTED)
        self.gives("time,rtt_ms\n0,0\n1,1\n", [HEAD, "0,0,0", "1,1,1.001"])  # rounded

    def test_a_loss_of_1_is_one_percent_beside_greater_ones(self) -> None:
        self.gives(table("time,rtt_ms,packet_loss", "12.5,1", "999,100", "20,2"), EXPECTED)

    def test_hosts_become_pairs(self) -> None:
        for names, one, other in [("from,to", "a,b", "a,c"), ("host", "b", "c"), ("target", "1", "2")]:
            self.gives(f"time,{names},rtt_ms\n5,{one},4\n5,{other},8\n",
                       [f"observer,target,{HEAD}", "1,2,0,5,5.004", "1,3,0,5,5.008"])

    def test_times_of_arrival_count_before_a_round_trip(self) -> None:
        self.gives("time,tx,rx,rtt\n9,1000,1004,8\n", [HEAD, "0,1.000,1.004"], "--unit=ms")

    def test_what_would_be_misread_is_refused(self) -> None:
        for text, options, message in [
                (table("timestamp,rtt_ms"), "--sent=timestamp --arrived=rtt_ms", "expected --latency=rtt_ms"),
                (long_table("a,b"), "--sent=a", "or --latency=COLUMN"),
                (long_table("a,b_ms"), "--sent=a --arrived=b_ms", "arrivals span 0.006 s and their sendings"),
                (table("a,b", "12", "60", "15"), "--sent=a --arrived=b", "or --latency=COLUMN"),
                (table("timestamp,time_ms"), "", "expected --latency=COLUMN"),
                (table("timestamp,a,b"), "", "names such as rtt_paris and rtt_oslo"),
                (table("time,rtt"), "", "has no unit, expected --unit=ms, or another of s, ms, us, ns"),
                ("time;rtt_ms\n0.000;12,436\n0.500;12,674\n", "", "expected one mark"),
                ("time,site,rtt_ms\n0,a,2\n0,b,9\n1,a,2\n1,b,9\n", "", "or --target=COLUMN"),
                ("time,rtt_ms\n" + "2025-06-15 12:00,5\n" * 3, "", "expected finer times"),
                (table("time,rtt_ms"), "--arrived=time --latency=rtt_ms", "expected one of them"),
                ("rtt_ms,sent,received\n4,9,8\n5,9,9\n", "--unit=ms", "counts of packets and no times"),
                ("time,rtt_min,rtt_max\n1,2,3\n", "", "expected --latency=COLUMN"),
                ("date,rtt_ms\n45000.1,2\n45000.2,3\n", "", "days of a spreadsheet"),
                ("time,host,url,rtt_ms\n1,a,c,2\n2,b,c,3\n", "", "expected --observer=host")]:
            with self.subTest(text=text, options=options):
                done = run(self.program, text, *options.split())
                self.assertEqual(done.status, 2)
                self.assertIn(message, done.said.splitlines()[-1])

    def test_other_tools_refuse_them_too(self) -> None:
        rows = "".join(f"1,2,{row},{100 + row},0.0{12 + row % 7}\n" for row in range(30))
        with self.assertRaisesRegex(Refusal, "arrivals span 0.006 s"):
            self.read(f"observer,target,{HEAD}\n{rows}")
        with self.assertRaisesRegex(Refusal, "import-recording, which expects --unit=ms"):
            self.read(table("time,rtt"))


if __name__ == "__main__":
    unittest.main()
