# SPDX-License-Identifier: MIT
"""The report of a run, in a browser: what it shows is what the run's files say."""

import io
import json
import os
import shlex
import shutil
import tempfile
import unittest
from pathlib import Path

from browsing import Browsing, rows, run, simulate
from simulating import PROGRAMS, ROOT

CRASH = ["--topology=wan", "--duration=40s", "--fault=host-crash@12s+8s:node=leader",
         "--fault=partition@26s+6s:groups=1.2.3|4.5", "--detector=phi-gaussian,fixed-timeout:timeout=130ms"]


class Report(Browsing):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.crash = simulate(cls.place / "crash", *CRASH)

    def test_names_a_users_protocol_and_leaves_out_what_hosts_without_one_lack(self):
        for protocol, servers, has_leaders in [("paxos", "5 paxos servers", True),
                                               ("none", "5 servers without a protocol", False)]:
            done = run(PROGRAMS / "a-protocol-of-your-own", f"--protocol={protocol}", "--duration=12s",
                       "--fault=host-crash@8s:node=2", "--detector=fixed-timeout", "--report",
                       f"--out={self.place / protocol}")
            self.assertEqual(done.returncode, 0, done.stderr)
            self.open(self.place / protocol / "report.html")
            self.assertIn(servers, self.text("h1"))
            for part, word in [("#faults", "New leader"), ("#verdicts", "Clients"),
                               ("#numbers", "Leaders elected")]:
                self.assertEqual(word in self.text(part), has_leaders, (protocol, word))
            legends = self.script("return course.timelines[0].rows.map(({ legend }) => legend).flat(2)")
            self.assertEqual("candidate" in legends, has_leaders)

    def test_has_the_verdict_on_safety_and_opens_a_summary_without_one(self):
        folder = simulate(self.place / "unsafe", "--seed=2", "--clients=3", "--duration=10s",
                          "--fault=byzantine-equivocating@3s:node=leader",
                          "--fault=host-crash@6s:node=leader")
        self.open(folder / "report.html")
        self.assertRegex(self.text("#safety"), "^UNSAFE: .* First evidence: ")
        self.assertLess(self.element("#safety").rect["y"], self.element("#verdicts").rect["y"])
        summary = json.loads((folder / "summary.json").read_text())
        del summary["safety"]
        (folder / "summary.json").write_text(json.dumps(summary))
        self.assertEqual(run(PROGRAMS / "run-report", folder).returncode, 0)
        self.open(folder / "report.html")
        self.assertEqual(self.text("#safety"), "Safety: not checked.")

    def test_tells_each_fault_as_the_files_do(self):
        self.open(self.crash / "report.html")
        for row, fault in zip(self.faults(), rows(self.crash / "faults.csv"), strict=True):
            self.assertEqual(row["At"], f"{float(fault['start_s']):.1f} s")
            self.assertEqual(row["Fault"].split()[0], fault["kind"])
        self.assertEqual(self.faults()[1]["Fault"], "partition 1.2.3|4.5")
        self.element("#faults tbody button").click()
        crash = json.loads((self.crash / "summary.json").read_text())["faults"][0]
        notice = crash["suspected"]["fixed-timeout"]
        self.assertIn(f"fixed-timeout 4 of 4 {1000 * notice['first_s']:.1f} ms {notice['median_s']:.2f} s",
                      self.table("#details"))
        mistakes = [row["detector"] for row in rows(self.crash / "mistakes.csv")].count("fixed-timeout")
        self.assertIn(f"False positives of fixed-timeout {mistakes}", self.text("#numbers"))

    def test_the_picture_in_the_manual_has_the_figures_of_its_command(self):
        """Browsers draw differently, so the picture carries the text that it shows."""
        from PIL import Image, PngImagePlugin
        blocks = (ROOT / "README.md").read_text().replace("\\\n", " ").split("\n\n")
        _, *options, _ = shlex.split(next(block for block in blocks if "--out=results/faults" in block))
        folder = simulate(self.place / "faults", *(each for each in options if each != "--report"))
        self.resize(1400)
        self.open(folder / "report.html")
        first = rows(folder / "suspicions.csv")[0]
        self.click_suspicion("neural", float(first["time_s"]) + 3, int(first["target"]),
                             int(first["observer"]))
        shown = " ".join(map(self.text, ("header", "#story", "#details")))
        picture = ROOT / "doc/images/report.png"
        if os.environ.get("NC_UPDATE_PICTURES"):
            texts = PngImagePlugin.PngInfo()
            texts.add_text("Description", shown)
            bottom = self.script("return look.getBoundingClientRect().bottom")
            whole = Image.open(io.BytesIO(self.browser.get_screenshot_as_png()))
            whole.crop((0, 0, whole.width, bottom + 10)).save(picture, pnginfo=texts, optimize=True)
        with Image.open(picture) as published:
            self.assertEqual(published.info.get("Description"), shown)

    def test_shows_who_leads_at_the_chosen_moment(self):
        self.open(self.crash / "report.html")
        leader, led = None, []
        for row in rows(self.crash / "roles.csv"):
            if row["role"] == "leader" and row["server"] != leader:
                leader = row["server"]
                led.append((float(row["time_s"]), leader))
        self.assertGreater(len(led), 1)
        for time, leader in led:
            self.move_slider(time + 0.2)
            self.assertIn(f"Server {leader} leads.", self.text("#networks"))

    def test_shows_the_diagnosis_as_it_was_known_at_the_chosen_moment(self):
        folder = self.place / "pause"
        simulate(folder, "--stack=direct", "--detector=neural", "--duration=60s",
                 "--fault=pause@5s+5s:node=2", "--fault=degrade@12s+40s:node=4,resource=heap,outcome=crash")
        self.open(folder / "report.html")
        self.assertIn("2 paused", self.text("#faults"))
        leak = next(row for row in rows(folder / "incident-log.csv") if row["time_left_s"])
        empty = f"4 slow: memory, empty in {float(leak['time_left_s']):.0f} s at this rate"
        step = 0.06  # of the slider, which rounds to a thousandth of the run
        for time, words in [(5.2, "No incident is open."), (9, "Diagnosis by neural: server 2 crashed."),
                            (11, "No incident is open."), (float(leak["time_s"]) + step, empty)]:
            self.move_slider(time)
            self.assertIn(words, self.text("#networks"))

    def test_draws_a_reopened_incident_with_its_breaks(self):
        folder = self.place / "flapping"
        simulate(folder, "--stack=direct", "--nodes=3", "--detector=fixed-timeout", "--incidents",
                 "--duration=20s", "--fault=flapping@3s+15s:cut=1-2,period=5s,duty=0.4")
        self.open(folder / "report.html")
        spells = rows(folder / "incident-spells.csv")
        self.assertEqual(len(spells), 3)
        drawn = self.script("""
            const { lanes } = course.timelines[0].rows.find(({ title }) => title.startsWith("Incidents"));
            return lanes.flatMap(({ things }) => things).map(({ end }) => end);""")
        self.assertEqual(sorted(drawn), [round(1e6 * float(spell["end_s"])) for spell in spells])

    def test_draws_congestion(self):
        folder = self.place / "congested"
        simulate(folder, "--topology=dumbbell", "--nodes=3", "--link-rate=2Mbps", "--tcp-flows=2",
                 "--detector=fixed-timeout", "--incidents", "--duration=10s", "--fault=pause@5s+1s:node=3")
        self.open(folder / "report.html")
        drawn = self.script("return course.timelines[0].rows.map((row) => [row.title, row.spans?.length])")
        spans = rows(folder / "congestion.csv")
        self.assertIn(["Congestion of the link from router 1 to router 2", len(spans)], drawn)

    def test_goes_from_event_to_event_by_keyboard(self):
        self.open(self.crash / "report.html")
        end = next(row["end_s"] for row in rows(self.crash / "faults.csv") if row["kind"] == "host-crash")
        for _ in range(30):
            if self.text("#clock") == f"{float(end):.3f} s":
                break
            self.press("n")
        self.assertEqual(self.text("#clock"), f"{float(end):.3f} s")
        before = self.script("return course.window")
        self.press("+")
        after = self.script("return course.window")
        self.assertAlmostEqual((before[1] - before[0]) / 2, after[1] - after[0])

    def test_a_click_on_a_suspicion_shows_it_with_the_heartbeats_before(self):
        self.open(self.crash / "report.html")
        crash = rows(self.crash / "faults.csv")[0]
        row = next(row for row in rows(self.crash / "suspicions.csv")
                   if row["target"] == crash["target"] and row["detector"] == "phi-gaussian"
                   and row["suspected"] == "1" and float(row["time_s"]) > float(crash["start_s"]))
        target, observer = int(row["target"]), int(row["observer"])
        self.click_suspicion("phi-gaussian", float(row["time_s"]) + 3, target, observer)
        told = self.text("#details")
        self.assertIn(f"Server {row['observer']} suspects server {row['target']}", told)
        self.assertIn(f"{float(row['time_s']):.6f} s", told)
        last = max(float(beat["arrived_s"]) for beat in rows(self.crash / "heartbeats.csv")
                   if (beat["observer"], beat["target"]) == (row["observer"], row["target"])
                   and beat["arrived_s"] and float(beat["arrived_s"]) < float(row["time_s"]))
        silence = float(row["time_s"]) - last
        self.assertIn(f"had arrived {silence:.2f} s before" if silence >= 0.1 else "ms before", told)

    def test_a_key_shows_the_next_operation_on_its_way_through_the_servers(self):
        copies = [row for row in rows(self.crash / "replication.csv") if float(row["call_s"]) > 22][:5]
        self.assertEqual({row["call_s"] for row in copies}, {copies[0]["call_s"]})
        self.open(self.crash / "report.html", f"#at={float(copies[0]['call_s']) - 1e-5}")
        self.press(".")
        told = self.table("#details")[1:]
        expected = [[row["server"], row["index"]] for row in copies]
        self.assertEqual([line.split()[:2] for line in told], expected)

    def test_the_command_in_it_repeats_the_run(self):
        self.open(self.crash / "report.html")
        command = shlex.split(self.text("#commands pre"))
        again = self.place / "again"
        done = run(PROGRAMS / command[0], *command[1:], f"--out={again}", "--quiet", cwd=ROOT)
        self.assertEqual(done.returncode, 0, done.stderr)
        for name in ("faults.csv", "suspicions.csv", "history.ndjson", "replication.csv", "report.html"):
            with self.subTest(file=name):
                same = (again / name).read_bytes().replace(b'"name":"again"', b'"name":"crash"')
                self.assertEqual(same, (self.crash / name).read_bytes())

    def test_puts_two_runs_side_by_side(self):
        acting = simulate(self.place / "acting", *CRASH, "--act-on=phi-gaussian")
        done = run(PROGRAMS / "run-report", self.crash, acting)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.open(Path(done.stdout.strip()))
        self.assertEqual([title.text for title in self.browser.find_elements("css selector", "#verdicts h3")],
                         ["crash: 5 Raft servers in the network wan",
                          "acting: 5 Raft servers in the network wan, acting on phi-gaussian"])
        a, b = (json.loads((folder / "summary.json").read_text())["raft"]["leaderless_s"]
                for folder in (self.crash, acting))
        line = next(line for line in self.table("#numbers") if line.startswith("Time without a leader"))
        sign = "−" if b < a else "+"
        self.assertEqual(line, f"Time without a leader {a:.2f} s {b:.2f} s {sign}{abs(b - a):.2f} s")
        self.assertFalse(self.script("""
            const table = document.querySelector("#numbers .wide");
            return table.scrollHeight > table.clientHeight;"""), "the table does not fit")

    def test_tells_apart_runs_of_one_name_and_finds_a_server_that_only_the_second_has(self):
        other = simulate(self.place / "other/crash", "--nodes=7", "--duration=5s")
        done = run(PROGRAMS / "run-report", self.crash, other)
        self.open(Path(done.stdout.strip()))
        self.assertEqual(self.text("h1"), "crash and crash#2")
        self.select("#server", "7")
        self.assertIn("Server 7 at", self.text("#details"))

    def test_counts_no_observers_that_do_not_watch_a_server(self):
        folder = simulate(self.place / "few", "--nodes=7", "--watch=2", "--duration=8s",
                          "--detector=fixed-timeout", "--fault=host-crash@3s:node=4")
        self.open(folder / "report.html", "#at=7")
        self.assertIn("suspected by 2 peers", self.text("#networks svg"))

    def test_calls_runs_equal_whose_difference_is_too_small_to_read(self):
        other = self.place / "nearly"
        shutil.copytree(self.crash, other)
        summary = json.loads((other / "summary.json").read_text())
        summary["clients"]["latency_s"]["p50"] += 1e-8
        (other / "summary.json").write_text(json.dumps(summary))
        done = run(PROGRAMS / "run-report", self.crash, other)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.open(Path(done.stdout.strip()))
        line = next(line for line in self.table("#numbers") if line.startswith("Median latency"))
        self.assertRegex(line, " 0 (ms|s)$")

    def test_counts_to_the_last_mistake(self):
        folders = []
        for mistakes in (47920, 47921):
            folders.append(self.place / str(mistakes))
            shutil.copytree(self.crash, folders[-1])
            summary = json.loads((self.crash / "summary.json").read_text())
            summary["detectors"]["phi-gaussian"]["mistakes"] = mistakes
            (folders[-1] / "summary.json").write_text(json.dumps(summary))
        done = run(PROGRAMS / "run-report", *folders)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.open(Path(done.stdout.strip()))
        self.assertIn("False positives of phi-gaussian 47920 47921 +1", self.table("#numbers"))

    def test_shows_a_sweep_and_leads_to_its_runs(self):
        sweep = self.place / "tried.yaml"
        sweep.write_text("options: {loss: [0, 0.1], duration: 5s, report: true}\n"
                         "seeds: 1\nplot: {x: loss, y: latency_p99_s}\n")
        out = ROOT / "results" / "tried"
        self.addCleanup(shutil.rmtree, out, ignore_errors=True)
        done = run(ROOT / "scripts/neural-consensus", "sweep", sweep, cwd=ROOT)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(run(PROGRAMS / "run-report", out).returncode, 0)
        self.open(out / "report.html")
        self.assertEqual(self.script("return document.images[0].naturalWidth > 100"), True)
        self.assertIn("loss", self.table("#runs")[0])
        self.browser.find_element("css selector", "#runs a").click()
        self.assertIn("5 Raft servers", self.text("h1"))
        self.assertRegex(self.text("#setting"), "^Run [0-9a-f]{16}:")  # the run's name, as in runs/

    def test_names_from_files_stay_text(self):
        hostile = "<img src=x onerror=document.title='taken'>"
        edges = self.place / "edges.csv"
        edges.write_text(f"from,to,delay\n{hostile},b,5ms\n{hostile},c,5ms\nb,c,5ms\n")
        folder = simulate(self.place / "<b>names", f"--topology={edges}", "--nodes=3", "--duration=10s")
        self.open(folder / "report.html")
        self.assertIn("Run <b>names:", self.text("#setting"))
        self.assertIn(hostile, self.script("return course.runs[0].hosts.join()"))
        self.assertEqual(self.script("return document.images.length"), 0)

    def test_shows_a_server_that_is_alone(self):
        folder = simulate(self.place / "alone", "--nodes=1", "--duration=5s")
        done = run(PROGRAMS / "run-report", f"{folder}/")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.open(folder / "report.html")
        self.assertIn("Run alone:", self.text("#setting"))
        self.assertIn("1 Raft server ", self.text("h1"))

    def test_without_heartbeats_the_network_shows_the_faults(self):
        folder = simulate(self.place / "plain", "--nodes=3", "--duration=15s",
                          "--fault=partition@4s+2s:node=1", "--fault=slow-link@8s+2s:node=2",
                          "--fault=host-crash@12s:node=3")
        self.open(folder / "report.html")
        for time, states in [(2, ["no fault"] * 3), (5, ["partition", "partition", "no fault"]),
                             (9, ["slow-link", "no fault", "slow-link"]),
                             (13, ["no fault", "a server is down", "a server is down"])]:
            self.move_slider(time)
            shown = self.script("""
                const titles = [...document.querySelectorAll("#networks line title")];
                return titles.map((each) => each.textContent);""")
            self.assertEqual([text.split(": ")[1] for text in shown], states, time)
        self.assertIn("--heartbeat-trace", self.text("#networks"))

    def test_shows_tendermint(self):
        folder = simulate(self.place / "blocks", "--protocol=tendermint", "--powers=3,1,1,1,1,1,1",
                          "--duration=20s", "--fault=host-crash@8s+4s:node=2")
        self.open(folder / "report.html")
        self.assertIn("7 Tendermint servers", self.text("h1"))
        margins = [round(1000 * float(row["margin"])) for row in rows(folder / "votes.csv")]
        self.assertEqual(self.script("return course.runs[0].votes.margin"), margins)
        self.assertIn("Longest pause between blocks", self.text("#numbers"))


@unittest.skipIf(not (PROGRAMS / "run-report").exists(), "the programs are not built")
class Refusals(unittest.TestCase):
    def test_name_the_cause_in_a_line(self):
        with tempfile.TemporaryDirectory() as folder:
            for arguments, cause in {
                (): "expected the folder of a run, or of two",
                (folder,): "has no summary.json, tables or pictures: expected a folder",
                (folder, folder, folder): "expected the folder of a run, or of two",
            }.items():
                with self.subTest(arguments=arguments):
                    done = run(PROGRAMS / "run-report", *arguments)
                    self.assertEqual(done.returncode, 2)
                    self.assertIn(cause, done.stderr)
                    self.assertEqual(done.stderr.count("\n"), 1)


if __name__ == "__main__":
    unittest.main()
