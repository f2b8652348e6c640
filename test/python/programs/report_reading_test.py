# SPDX-License-Identifier: MIT
"""A reader finds the way through a report, and is not misled by its words."""

import collections
import itertools
import json
import re

from browsing import Browsing, rows, simulate

CHAIN = ["--stack=direct", "--protocol=tendermint", "--nodes=4", "--duration=30s", "--detector=neural",
         "--fault=byzantine-equivocating@5s+10s:node=3", "--fault=host-crash@20s+5s:node=1"]
# Server 2 comes back behind a lossy link, so it is suspected for a while after its restart.
RAFT = ["--stack=direct", "--duration=200s", "--detector=neural,fixed-timeout:timeout=3s", "--seed=3",
        "--fault=host-crash@10s+40s:node=leader", "--fault=host-crash@70s+8s:node=2,exact=1",
        "--fault=omission@77s+4s:node=2,loss=0.9,exact=1",
        "--fault=omission@100s+5s:cut=3>4,loss=0.001", "--fault=host-crash@120s+5s:node=5",
        "--fault=slow-cpu@122s+15s:node=5,delay=100ms", "--fault=slow-cpu@196s:node=4,delay=200ms"]
NOISY = ["--stack=direct", "--nodes=3", "--duration=40s", "--incidents", "--loss=0.4",
         "--detector=fixed-timeout:timeout=120ms"]
BOXES = """return [...document.querySelectorAll(arguments[0])].map((each) => each.getBoundingClientRect())
               .filter(({ width }) => width > 0)
               .map(({ left, top, right, bottom }) => [left, top, right, bottom])"""


class Reading(Browsing):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.chain, cls.raft = simulate(cls.place / "chain", *CHAIN), simulate(cls.place / "raft", *RAFT)

    def choose_row(self, words):
        self.browser.find_element("xpath", f"//*[@id='faults']//button[starts-with(., '{words}')]").click()

    def index_of(self, kind, condition):
        return self.script(f"return course.runs[0].things.{kind}.findIndex((each) => {condition})")

    def assert_apart(self, selector):
        boxes = self.script(BOXES, selector)
        self.assertGreater(len(boxes), 2)
        for a, b in itertools.combinations(boxes, 2):
            overlap = [min(a[2 + axis], b[2 + axis]) - max(a[axis], b[axis]) for axis in (0, 1)]
            self.assertLess(min(overlap), 3, (a, b))  # lines of one label touch

    def test_a_proven_lie_shows_its_proof(self):
        self.open(self.chain / "report.html")
        proven = self.index_of("incident", "each.proven")
        self.open(self.chain / "report.html", f"#choice=0.incident.{proven}")
        proof = rows(self.chain / "proofs.csv")[0]
        self.assertRegex(self.text("#details"),
                         f"from {float(proof['time_s']):.3f} s on, server {proof['observer']} can show that "
                         rf"server 3 has signed two different \w+ at height {proof['term']}, in round")

    def test_a_zoom_keeps_the_crash_and_its_failover_in_view(self):
        self.open(self.raft / "report.html")
        self.choose_row("host-crash")
        self.press("+++++")
        start, end = (time / 1e6 for time in self.script("return course.window"))
        crash = json.loads((self.raft / "summary.json").read_text())["faults"][0]
        self.assertTrue(start < crash["leader_lost_s"] < crash["leader_lost_s"] + crash["failover_s"] < end)

    def test_a_zoom_at_the_end_of_a_fault_keeps_its_recovery_in_view(self):
        self.open(self.raft / "report.html", "#at=50&choice=0.fault.0")
        self.press("+++++")
        self.assertEqual(self.script("return [course.moment, course.shows(course.moment)]"), [50e6, True])

    def test_a_fault_shows_no_proof_of_another_one(self):
        folder = simulate(self.place / "twice", *CHAIN[:-1], "--fault=byzantine-selective@24s+4s:node=3")
        for fault, has_proof in ((0, True), (1, False)):
            self.open(folder / "report.html", f"#choice=0.fault.{fault}")
            self.assertEqual("Proof" in self.text("#details"), has_proof)

    def test_back_and_escape_close_the_details(self):
        self.open(self.raft / "report.html")
        for close in (self.browser.back, lambda: self.press("\ue00c")):
            self.choose_row("host-crash")
            self.choose_row("omission")
            close()
            self.wait_for(lambda: self.text("#details").startswith("Click on"))

    def test_the_caption_names_servers_and_the_detector(self):
        self.open(self.chain / "report.html", "#at=23")
        self.assertRegex(self.text("#networks"),
                         r"neural suspects server 1\..* Proven to have lied: server 3\.")

    def test_the_network_and_the_events_have_the_suspicions_of_one_detector(self):
        self.open(self.raft / "report.html", "#at=69.9")
        stops = []
        while not stops or stops[-1][0] < 77e6:
            self.press("n")
            stops.append(self.script("return [course.moment, course.choice.detector]"))
        self.assertEqual({detector for _, detector in stops}, {None, "neural"})
        other = self.index_of("suspicion", "each.detector === 'fixed-timeout' && each.target === 2 "
                                           "&& each.start > 70e6")
        self.open(self.raft / "report.html", f"#at=75&choice=0.suspicion.{other}")
        self.assertIn("fixed-timeout suspects server 2.", self.text("#networks"))

    def test_a_server_that_restarts_commits_no_request_again(self):
        copies = collections.Counter((row["call_s"], row["client"], row["server"], row["index"])
                                     for row in rows(self.chain / "replication.csv"))
        self.assertEqual(set(copies.values()), {1})

    def test_a_fault_says_why_it_is_not_scored_and_from_when_it_is_timed(self):
        self.open(self.raft / "report.html")
        *_, hidden, last = (row for row in self.faults() if row["No."])
        self.assertRegex(hidden["Diagnosis"], r"server 5 slow: processor after [\d.]+ s, from 125\.\d s on")
        unscored = [row["Diagnosis"] for row in self.faults() if row["Right?"] == "not scored"]
        self.assertIn(last["Diagnosis"], unscored)
        self.assertRegex(last["Diagnosis"], "^server 4 slow")
        for words in unscored:
            self.assertRegex(words, "– (It |A fault)")

    def test_a_false_positive_after_a_restart_says_so_and_has_the_heartbeats_of_that_time(self):
        self.open(self.raft / "report.html")
        late = self.index_of("mistake", "each.target === 2 && each.start > 78e6 && each.start < 80e6")
        self.open(self.raft / "report.html", f"#choice=0.mistake.{late}")
        self.assertRegex(self.text("#details"), r"Server 2 had restarted [\d.]+ m?s before")
        beats = self.script(
            "return d3.selectAll('#details line title').nodes().map((each) => each.textContent)")
        self.assertGreater(len(beats), 2)
        self.assertLess(max(int(beat.split(":")[0]) for beat in beats), 20, "numbers begin anew at a restart")

    def test_the_rows_of_false_incidents_add_up(self):
        folder = simulate(self.place / "noisy", *NOISY)
        self.open(folder / "report.html")
        lengths = [float(row["For"].split()[0]) for row in self.faults() if row["Right?"] == "false"]
        counts = json.loads((folder / "summary.json").read_text())["detectors"]["fixed-timeout"]["diagnosis"]
        self.assertAlmostEqual(sum(lengths), counts["false_s"], delta=0.05 * len(lengths))
        spells, incidents = (len(rows(folder / name)) for name in ("incident-spells.csv", "incidents.csv"))
        self.assertIn(f"incidents.csv merges these {spells} into {incidents}.", self.text("#faults"))

    def test_the_latency_is_beside_the_faults_and_natural_slowness_takes_one_row(self):
        folder = simulate(self.place / "lte", "--stack=direct", "--topology=lte-driving", "--duration=100s",
                          "--detector=neural", "--fault=host-crash@20s+5s")
        self.assertGreater(len({row["place"] for row in rows(folder / "congestion.csv")}), 1)
        self.open(folder / "report.html")
        tops = dict(self.script("return course.timelines[0].rows.map((row) => [row.title, row.top])"))
        self.assertEqual(len([title for title in tops if re.match("Natural|Congestion", title or "")]), 1)
        self.assertLess(tops["Latency"] - tops["Faults"], 300)
        self.click("Natural", float(rows(folder / "congestion.csv")[0]["start_s"]), 3)
        self.assertIn("Natural slowness of the path", self.text("#details"))

    def test_labels_do_not_collide_and_the_dots_of_a_request_have_a_legend(self):
        folder = simulate(self.place / "split", "--stack=direct", "--nodes=7", "--duration=6s",
                          "--topology=wan", "--detector=fixed-timeout",
                          "--fault=partition@4s:groups=1.2.3|4.5.6.7")
        self.open(folder / "report.html", "#at=5.9")
        self.assert_apart("#networks .note, #networks circle")
        self.open(folder / "report.html",
                  f"#choice=0.operation.{self.index_of('operation', 'each.copies.length > 3')}")
        self.assert_apart("#details .tick text")
        self.assertIn("knows it committed", self.text("#details .legend"))

    def test_keys_work_after_a_menu_and_a_missed_fault_of_a_link_shows_its_servers(self):
        self.open(self.raft / "report.html")
        self.element("#server").send_keys("2")
        self.press("+")
        self.assertEqual(self.script("return course.window[1] - course.window[0]"), 100e6)
        self.choose_row("omission 3>4")
        self.assertEqual([self.element(menu).get_attribute("value") for menu in ("#server", "#observer")],
                         ["3", "4"])

    def test_a_held_key_changes_the_address_less_often_than_safari_allows(self):
        self.open(self.chain / "report.html")
        changes = self.script("""
            let changes = 0;
            history.replaceState = history.pushState = () => ++changes;
            for (let i = 0; i < 110; ++i) {
              document.dispatchEvent(new KeyboardEvent("keydown", { key: "." }));
            }
            return changes;""")
        self.assertIn(changes, range(1, 100))

    def test_a_tall_picture_stays_within_the_canvas_of_ios(self):
        folder = simulate(self.place / "tall", "--stack=direct", "--nodes=30", "--duration=2s",
                          "--detector=fixed-timeout,phi-gaussian,bertier")
        self.open(folder / "report.html")
        height = self.script("""
            let height;
            HTMLCanvasElement.prototype.toBlob = function () { height = this.height; };
            save.click();
            return height;""")
        self.assertIn(height, range(3000, 4097))
