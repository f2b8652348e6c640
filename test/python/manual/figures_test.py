# SPDX-License-Identifier: MIT
"""Tables of the manual that no study writes have the figures that their commands give today."""

import csv
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

import pandas as pd

from neural_consensus.compare.engine import ALL_CASES, OPERATOR
from neural_consensus.compare.figures import Figures as ComparedFigures
from neural_consensus.compare.report.answers import pooled_of
from neural_consensus.compare.report.files import marked_table, page_of
from neural_consensus.compare.report.tables import of_all_cases
from workflow.shared.page import rows_of, tables_in

ROOT = Path(__file__).parents[3]
PROGRAMS = ROOT / os.environ.get("NC_PROGRAMS", "build/bin")


def block_of(page, words):
    """The one paragraph, table or example of a page that has these words."""
    (block,) = [block for block in (ROOT / "doc" / page).read_text().split("\n\n") if words in block]
    return block


def table_of(page, words):
    """Its rows without the head. An empty first cell is that of the row above."""
    rows = rows_of(block_of(page, words))[1:]
    for above, row in zip(rows, rows[1:]):
        row[0] = row[0] or above[0]
    return rows


def agrees(cell, value):
    """Whether the cell is the value, rounded to its decimals."""
    return abs(float(cell) - float(value)) <= 0.5001 * 10 ** -len(cell.partition(".")[2])


def published(name):
    return ComparedFigures.from_table(pd.read_csv(ROOT / f"doc/tables/{name}.csv"))


def span(figures, detector, figure, digits):
    values = [estimate.value for estimate in figures.by_case(detector, figure).values()]
    return f"{min(values):.{digits if min(values) else 0}f} to {max(values):.{digits}f}"


def diagnosed(detector):
    return f"{100 * pooled_of(published('diagnosis'), detector, 'faults_named'):.0f} %"


def on_recordings(file):
    """By source, minutes, figure and target."""
    table = pd.read_csv(ROOT / f"doc/tables/{file}.csv")
    return table.set_index(["source", "minutes", "figure", "target"]).value.sort_index()


def shares_on_recordings(figure):
    shares = 100 * on_recordings("transfer")["pretrained", 0, figure]
    return f"{shares.min():.0f} to {shares.max():.0f} %"


@unittest.skipUnless((PROGRAMS / "consensus-scenario").exists(), "the programs are not built")
class Figures(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        (self.folder / "build").mkdir()
        (self.folder / "build/bin").symlink_to(PROGRAMS)
        for name in ("configs", "examples", "test", "wireshark"):
            (self.folder / name).symlink_to(ROOT / name)

    def shell(self, commands):
        done = subprocess.run(["bash", "-ec", commands], cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, f"{commands}\n{done.stderr}")
        return done.stdout

    def assert_figures(self, stated, measured):
        self.assertTrue(all(map(agrees, stated, measured)), f"the page has {stated}, the command {measured}")

    def test_of_the_comparison_are_those_of_its_file(self):
        for question, page, file in [("speed", "doc/results/speed.md", "compare"),
                                     ("waits", "doc/results/clients-wait.md", "standard-waits")]:
            figures = ComparedFigures.from_table(pd.read_csv(ROOT / f"doc/tables/{file}.csv"))
            own = ["neural", "lstm", "alert-rules"]
            tables = tables_in(page_of(figures, own, notes=[]))
            self.assertIn(tables[f"compare-{question}"], (ROOT / page).read_text())

    def test_of_the_warnings_are_those_of_their_file(self):
        figures = ComparedFigures.from_table(pd.read_csv(ROOT / "doc/tables/warnings.csv"))
        section = of_all_cases(figures, "neural")
        self.assertIn(marked_table("compare-all-warnings", section.rows),
                      (ROOT / "doc/results/classes.md").read_text())
        ours = figures.get(ALL_CASES, "neural", "warned")
        difference = figures.get(ALL_CASES, OPERATOR, "neural_minus_this")
        verdict = re.match(r"neural ([\w ]+):", section.answer)[1]
        for words in (f"`neural` {verdict}", f"{100 * ours.value:.0f} % of {ours.out_of:.0f} crashes",
                      *(f"{100 * share:+.1f}" for share in difference[:3])):
            self.assertIn(words, block_of("results/classes.md", "minus that of the rule"))

    def test_of_the_readme_are_those_of_their_files(self):
        speed, classes = published("compare"), published("diagnosis")
        ours, theirs = (speed.by_case(detector, "bytes_per_s") for detector in ("neural", "best timeout"))
        more = [100 * (ours[case].value / theirs[case].value - 1) for case in ours]
        for words in (f"takes {span(speed, 'neural', 'detection_s', 2)} s",
                      f"500 ms takes {span(speed, 'timeout 500 ms', 'detection_s', 2)} s",
                      f"{min(more):.0f} to {max(more):.0f} % more traffic",
                      f"diagnoses {diagnosed('neural')}", f"rules get {diagnosed('alert-rules')}",
                      f"{pooled_of(classes, 'neural', 'healthy_incidents'):.0f} incidents in a healthy hour",
                      f"rules have {pooled_of(classes, 'alert-rules', 'healthy_incidents'):.0f}.",
                      f"diagnoses {shares_on_recordings('faults_named')}",
                      f"alert rules get {shares_on_recordings('alert_rules_faults_named')}"):
            self.assertIn(words, (ROOT / "README.md").read_text())

    def test_of_the_diagnoses_on_recordings(self):
        values = on_recordings("transfer")
        columns = [("pretrained", 0, ""), ("pretrained", 0, "alert_rules_"), ("scratch", 5, ""),
                   ("scratch", 60, "")]
        for target, *stated in table_of("results/transfer.md", "from scratch, 5 minutes"):
            self.assertEqual(stated, [f"{100 * values[source, minutes, f'{of}faults_named', target]:.0f} "
                                      f"({values[source, minutes, f'{of}healthy_incidents', target]:.0f})"
                                      for source, minutes, of in columns])

    def test_of_the_detection_times_on_recordings(self):
        values = on_recordings("transfer-forecast")["pretrained"]
        columns = [(0, "detection_s"), (0, "best_timeout_s"), (10, "detection_s")]
        for target, *stated in table_of("results/transfer.md", "| pretrained forecast |"):
            self.assert_figures(stated, [values[minutes, figure, target] for minutes, figure in columns])

    def test_of_the_summary_of_the_diagnosis(self):
        figures = published("diagnosis")
        for detector, *stated in table_of("results/classes.md", "| on 20 simulated networks"):
            measured = [factor * pooled_of(figures, detector, figure) for figure, factor in
                        [("faults_named", 100), ("healthy_incidents", 1), ("healthy_baseless", 1)]]
            self.assert_figures([cell for cell in stated if cell != "-"], measured)

    def test_of_the_traffic(self):
        figures = published("compare")
        rows = [("neural", "bytes_per_s"), ("best timeout", "bytes_per_s"),
                ("neural", "protocol_bytes_per_s")]
        spans = re.findall(r"([\d.]+) to ([\d.]+) kB/s", block_of("results/speed.md", "kB/s"))
        for stated, row in zip(spans, rows, strict=True):
            rates = [each.value / 1000 for each in figures.by_case(*row).values()]
            self.assert_figures(stated, [min(rates), max(rates)])

    def test_of_random_reports_that_natural_slowness_excuses(self):
        command = block_of("results/method.md", "random_links.py").rstrip()
        sentence = block_of("results/method.md", "of its incidents")
        (share,) = re.findall(r"about (\d+) % of its incidents on `internet`", sentence)
        self.shell(f"{command} --out=run")
        excused = pd.read_csv(self.folder / "run/incident-spells.csv").congested.mean()
        self.assertEqual(int(share), round(100 * excused, -1))

    def test_of_the_named_scenarios(self):
        for name, *_, stated in table_of("reference/scenarios.md", "| file | what fails"):
            if stated:
                self.shell(f"build/bin/consensus-scenario --config=configs/scenarios/{name}.ini --out=run")
                history = map(json.loads, (self.folder / "run/history.ndjson").read_text().splitlines())
                writes = sorted(line["ret"] for line in history if line["op"] == "put" and line["ret"] >= 0)
                with self.subTest(name):
                    self.assert_figures([stated], [max(b - a for a, b in zip(writes, writes[1:]))])

    @unittest.skipUnless(shutil.which("tshark"), "tshark is not installed")
    def test_of_a_capture(self):
        self.shell(block_of("guide/captures.md", "--pcap --out"))
        printed = self.shell(block_of("guide/captures.md", "tshark -X"))
        if "asks" not in printed and os.getuid() == 0:
            self.skipTest("this Wireshark runs no plugins for root")
        self.assertEqual(printed.split(), block_of("guide/captures.md", "asks 1 for").split())

    def test_of_lost_packets(self):
        lines, lost = self.shell(block_of("how-to/captures.md", "lostPackets=")).split()
        self.assertEqual(lines, lost)
        self.assertGreater(int(lost), 100)


class Excerpts(unittest.TestCase):
    """Of the CSV files that studies have written."""

    def test_of_random_scenarios(self):
        scenarios = pd.read_csv(ROOT / "doc/tables/safety-scenarios.csv")
        self.assertIn(f"[all {len(scenarios)}]", block_of("design/verification.md", "safety-scenarios.csv"))

    def test_of_elections_on_a_lan(self):
        with open(ROOT / "doc/tables/thesis-lan.csv") as file:
            rows = {(row["reading"], row["range_ms"]): row for row in csv.DictReader(file)}
        columns = {"median": "median_ms", "mean": "mean_ms", "longest of 1000": "max_ms"}
        for timeout, figure, _, *cells in table_of("design/verification.md", "| simulated: network 15 ms"):
            for reading, cell in zip(("network", "disk", "fast-disk"), cells):
                row = rows[reading, timeout.split()[0].replace("–", "-")]
                if figure:
                    self.assertTrue(agrees(cell.split()[0], row[columns[figure]]), f"{cell}: {row}")
                else:
                    self.assertEqual(row["without_leader"], row["trials"])

    def test_of_elections_on_a_wan(self):
        equal = pd.read_csv(ROOT / "doc/tables/thesis-wan.csv").query("logs == 'equal'")
        shorter = [1 - equal[column] / equal[f"published_{column}"] for column in ("mean_ms", "p99_9_ms")]
        self.assertIn(f"up to {100 * pd.concat(shorter).max():.0f} % shorter",
                      block_of("design/verification.md", "thesis-wan.csv"))

    def test_of_tendermint(self):
        figures = pd.read_csv(ROOT / "doc/tables/tendermint.csv")
        calculated = figures[~figures.what.str.contains("undisturbed|silent")]
        self.assertIn("within 0.01 %", block_of("real-systems/tendermint.md", "tendermint.csv"))
        self.assertLessEqual(calculated.difference_percent.abs().max(), 0.01)


if __name__ == "__main__":
    unittest.main()
