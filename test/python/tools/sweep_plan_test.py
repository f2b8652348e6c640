# SPDX-License-Identifier: MIT
"""From the file of a sweep to its runs."""

import gzip
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import yaml

from neural_consensus.sweep import inputs, main, plan
from neural_consensus.sweep.trials import Trials
from sweeping import InFolder

ROOT = Path(__file__).parents[3]
FILE = """\
options:
  loss: [0, 0.10]
  fault:
    none: []
    two: [host-crash@1s, host-crash@2s]
  random-faults: true
  duration: 6s
seeds: 2
"""


def nested_merges(levels, uses=8):
    anchors = [f"&a{level + 1} {{<<: [{', '.join([f'*a{level}'] * uses)}]}}" for level in range(levels)]
    return f"options: {{<<: [&a0 {{nodes: 3}}, {', '.join(anchors)}]}}"


class File(unittest.TestCase):
    def test_all_values_are_combined_with_each_other_and_the_seeds(self):
        runs = list(plan.read(FILE).runs())
        self.assertEqual(len(runs), 8)
        self.assertEqual(runs[0].options, ["--loss=0", "--random-faults=true", "--duration=6s", "--RngRun=1"])
        self.assertEqual(runs[-1].labels, {"loss": "0.10", "fault": "two"})
        self.assertEqual(runs[-1].options[1:3], ["--fault=host-crash@1s", "--fault=host-crash@2s"])

    def test_options_may_change_together(self):
        text = ("options:\n  timeouts:\n    short: {a::Min: 1s, a::Max: 2s, report: yes}\n"
                "    long: {a::Min: 2s, a::Max: 4s}\n")
        runs = list(plan.read(text).runs())
        self.assertEqual([run.labels for run in runs], [{"timeouts": "short"}, {"timeouts": "long"}])
        self.assertEqual(runs[0].options, ["--a::Min=1s", "--a::Max=2s", "--report=true", "--RngRun=1"])
        self.assertEqual(runs[1].options, ["--a::Min=2s", "--a::Max=4s", "--RngRun=1"])

    def test_a_list_in_a_group_gives_the_option_several_times(self) -> None:
        runs = plan.read("options: {case: {two: {fault: [a@1s:node=2, b@2s], nodes: 5}}}").runs()
        self.assertEqual(next(runs).options[:-1], ["--fault=a@1s:node=2", "--fault=b@2s", "--nodes=5"])

    def test_a_group_may_have_the_name_of_an_option(self) -> None:
        runs = plan.read("options: {election-timeout: {1s: {a::Min: 1s}, long: 2s..3s}}").runs()
        self.assertEqual([run.options[:-1] for run in runs], [["--a::Min=1s"], ["--election-timeout=2s..3s"]])

    def test_switches_are_on_or_off_however_yaml_writes_them(self):
        for text in ("yes", "True", "on", "'true'"):
            with self.subTest(text):
                runs = plan.read(f"options: {{oracle: {text}}}").runs()
                self.assertEqual(next(runs).options, ["--oracle=true", "--RngRun=1"])
        both = plan.read("options: {oracle: [on, off]}").runs()
        self.assertEqual([run.options[:-1] for run in both], [["--oracle=true"], ["--oracle=false"]])

    def test_the_file_may_have_a_byte_order_mark(self):
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(plan, "check"):
            path = Path(folder) / "sweep.yaml"
            for encoding in ("utf-8", "utf-8-sig"):
                with self.subTest(encoding):
                    path.write_bytes(FILE.replace("two", "zwölf").replace("\n", "\r\n").encode(encoding))
                    runs = list(main.read(path, path).runs())
                    self.assertEqual((len(runs), runs[-1].labels["fault"]), (8, "zwölf"))

    def test_seeds_are_a_number_or_a_list(self):
        for text, seeds in (("3", [1, 2, 3]), ("[7, 2]", [7, 2])):
            self.assertEqual(plan.read(f"options: {{nodes: 3}}\nseeds: {text}").seeds, seeds)

    def test_the_picture_shows_what_varies_unless_the_file_says_otherwise(self):
        options = "options: {loss: [0, 1], nodes: [3, 5], clients: [1, 2]}\n"
        self.assertEqual(plan.read(options).plot, plan.Plot("loss", [], "clients"))
        self.assertEqual(plan.read(options + "plot: {x: nodes, y: detection_s}").plot.y, ["detection_s"])
        self.assertEqual(plan.read(options + "plot: {y: false_positives_per_hour}").plot.y,
                         ["mistakes_per_hour"])

    def test_merges_may_be_nested(self):
        self.assertEqual([run.options for run in plan.read(nested_merges(30)).runs()],
                         [["--nodes=3", "--RngRun=1"]])

    def test_a_mistake_is_told_with_its_line(self):
        for text, said in (
            (nested_merges(1100, uses=1), "1: options: too many levels of <<"),
            ("options: " + "[" * 1100, "1: too many levels"),
            ("", "1: the file is empty"),
            ("options: [1", "1: expected"),
            ("options:\n  loss: 0\n\tnodes: 3", "3: found character"),
            ("options: &a {<<: *a}", "1: <<: expected an anchor outside"),
            (f"options: {{nodes: {list(range(101))}}}\nseeds: 10000", "1: options and seeds make 1010000"),
            ("seeds: 3", "1: expected 'options'"),
            ("options: {nodes: 3}\nseed: 3", "2: sweep: unknown key 'seed', expected options, seeds, plot"),
            ("options: {nodes: 3}\nseeds: many", "2: seeds: 'many'"),
            ("options: {nodes: 3}\nseeds: [1, 1]", "2: seeds: expected how many"),
            ("options:\n  nodes: [3,\n    3]", "3: nodes: '3' is there twice"),
            ("options:\n  nodes: 3\n  nodes: 5", "3: options: 'nodes' is there twice"),
            ("options:\n  RngRun: 3", "2: options: the sweep sets --RngRun itself: give 'seeds'"),
            ("options:\n  seed: 3", "2: options: the sweep sets --seed itself: give 'seeds'"),
            ("options:\n  case:\n    a: {seed: 3}", "3: case: the sweep sets --seed itself: give 'seeds'"),
            ("options: {nodes: [3, 5]}\nplot:\n  x: loss", "3: plot: 'loss' does not vary, expected nodes"),
            ("options: {nodes: [3, 5]}\nplot:\n  y: speed", "3: plot: unknown figure 'speed', expected"),
        ):
            with self.subTest(text), self.assertRaises(plan.Mistake) as caught:
                plan.read(text)
            self.assertTrue(str(caught.exception).startswith(said), str(caught.exception))
            self.assertNotIn("\n", str(caught.exception))

    def test_what_the_program_says_gets_the_line_of_the_value(self):
        def complaint(options):
            return "option --loss: no share" if "--loss=2" in options else ""

        for text, line in (("[0,\n 2]", 3), ("2", 2)):
            with self.assertRaisesRegex(plan.Mistake, f"^{line}: option --loss: no share"):
                plan.check(plan.read(f"options:\n  loss: {text}"), complaint)
        with self.assertRaisesRegex(plan.Mistake, "^2: duration: 'soon' is not a time"):
            plan.check(plan.read("options:\n  duration: soon"), complaint)

    def test_a_run_has_another_folder_if_anything_differs_that_matters(self):
        with tempfile.NamedTemporaryFile("w") as network:
            run, other = [f"--topology={network.name}"], []
            folders = {plan.folder_of(run, "a"), plan.folder_of(run, "b"), plan.folder_of(other, "a")}
            network.write("other")
            network.flush()
            self.assertEqual(len(folders | {plan.folder_of(run, "a")}), 4)

    def test_the_examples_are_right(self):
        for path in (ROOT / "configs/sweeps").glob("*.yaml"):
            self.assertTrue(list(plan.read(path.read_text()).runs()), path)

    def test_the_command_names_file_and_line(self):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "a.yaml"
            path.write_text(yaml.dump({"options": {"nodes": 3}, "sedes": 1}))
            command = [ROOT / "scripts/neural-consensus", "sweep", path]
            run = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual(run.returncode, 2)
        said = f"{path}:3: sweep: unknown key 'sedes', expected options, seeds, plot, program\n"
        self.assertEqual(run.stderr, f"neural-consensus sweep: {said}")

    def test_a_program_of_the_user_makes_the_runs_or_is_called_missing(self):
        swarm = ROOT / os.environ.get("NC_PROGRAMS", "build/bin") / "a-swarm"
        if not swarm.exists():
            self.skipTest("the example is not built here")
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / "own.yaml"

            def sweep(program):
                path.write_text(f"options: {{nodes: [1, 3], duration: 6s}}\nprogram: {program}\n")
                command = [ROOT / "scripts/neural-consensus", "sweep", "own.yaml"]
                return subprocess.run(command, cwd=folder, capture_output=True, text=True)

            missing = sweep("my-swarm")
            self.assertEqual(missing.returncode, 2)
            self.assertIn("own.yaml:2: program: expected 'my-swarm' to be a program", missing.stderr)
            self.assertEqual(sweep(swarm).returncode, 0)
            summaries = Path(folder).glob("results/own/runs/*/summary.json")
            self.assertEqual([json.loads(each.read_text())["options"]["topology"] for each in summaries],
                             ["swarm", "swarm"])


class IniFiles(InFolder):
    def values_behind(self, name: str, value: str) -> list[str]:
        return [text for _, text in inputs.options_behind((name, value), [Path("shipped")])]

    def test_they_are_read_as_the_program_reads_them(self) -> None:
        line = "host-stalls = p.csv\r\n"
        for content, values in (
            (line, ["p.csv"]),
            (line.encode("utf-8-sig"), ["p.csv"]),
            (gzip.compress(line.encode()), ["p.csv"]),
            ("# für alle\r" + line, ["p.csv"]),
            ("[run]\n--host-stalls=2=p.csv ; of server 2", ["2=p.csv"]),
            ('host-stalls = "day #1, a;b.csv" # quoted', ["day #1, a;b.csv"]),
            ('default ns3::Some::File "p.csv"', ["p.csv"]),
            ('{\n"options": {"host-stalls": ["1=a.csv", "2=p.csv"]}, "seed": {}}', ["1=a.csv", "2=p.csv"]),
        ):
            with self.subTest(content):
                self.write("s.ini", content)
                self.assertEqual(self.values_behind("config", "s.ini"), values)

    def test_a_shipped_one_counts_unless_the_user_has_one_of_that_name(self) -> None:
        for name, option in (("shipped/configs/presets/hub.ini", ("preset", "hub")),
                             ("shipped/s.ini", ("config", "s.ini")), ("s.ini", ("config", "s.ini"))):
            self.write(name, f"out = {name}")
            self.assertEqual(self.values_behind(*option), [name])

    def test_stored_ones_may_name_retired_options(self) -> None:
        options = {"nodes": "4", "duration": "2s", "silence-trace": "false", "label-strategy": "plan",
                   "ns3::NeuralObserver::WindowLength": "20",
                   "ns3::NeuralFailureDetector::SlownessAlarm": "false"}
        self.write("summary.json", json.dumps({"seed": {}, "clients": {}, "options": options}))
        self.write("s.ini", "".join(f"{name} = {value}\n" for name, value in options.items()))
        self.write("a.yaml", "options: {config: [summary.json, s.ini]}\n")
        done = subprocess.run([ROOT / "scripts/neural-consensus", "sweep", "--jobs=1", "a.yaml"],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, done.stderr)
        summaries = Path().glob("results/a/runs/*/summary.json")
        self.assertEqual([json.loads(each.read_text())["options"]["nodes"] for each in summaries], ["4", "4"])

    def test_a_long_value_or_a_damaged_file_is_left_to_the_program(self) -> None:
        self.assertTrue(plan.folder_of(["--a=" + "x" * 5000, "--b=\0"], "a"))
        for content in (b"", b"{", b'{"options": 1}'):
            with self.subTest(content):
                self.write("s.ini", content)
                self.assertEqual(self.values_behind("config", "s.ini"), [])


class LoadStart(InFolder):
    def setUp(self) -> None:
        super().setUp()
        self.write("s.ini", "Load-Start = '30s' # late\nduration = 40s\n")

    def test_a_time_before_the_end_is_accepted(self) -> None:
        simulator = ROOT / os.environ.get("NC_PROGRAMS", "build/bin") / "consensus-scenario"
        if not simulator.exists():
            self.skipTest("the programs are not built here")
        for options in (
            "{load-start: [0, 5s, 59s, warm-up]}",
            "{load-start: 1min, duration: [61s, 1h]}",
            "{case: {short: {load-start: 5s, duration: 6s}, long: {load-start: 1h, duration: 2h}}}",
            "{config: s.ini}",
            "{config: s.ini, load-start: 1s, duration: 2s}",
        ):
            with self.subTest(options):
                plan.check(plan.read(f"options: {options}"), Trials(str(simulator)).complaint)

    def test_any_other_is_refused_with_its_line(self) -> None:
        for options, said in (
            ("load-start: soon", "2: load-start: 'soon' is not a time"),
            ("load-start: -1s", "2: load-start: '-1s' is not a time"),
            ("load-start: 60s", "2: load-start: expected a time before the end of the run at 60s, not '60s'"),
            ("duration: [9s, 5s]\n  load-start: [1s,\n    5s]", "4: load-start: .* at 5s, not '5s'"),
            ("case:\n    a: {nodes: 3}\n    b: {load-start: 2min}", "4: load-start: .* not '2min'"),
            ("config: s.ini\n  duration: 20s", "2: load-start: .* at 20s, not '30s'"),
            ("config: s.ini\n  load-start: 50s", "3: load-start: .* at 40s, not '50s'"),
            ("duration: 0s", "2: duration: expected a time above 0"),
        ):
            with self.subTest(options), self.assertRaisesRegex(plan.Mistake, f"^{said}"):
                plan.check(plan.read(f"options:\n  {options}"), lambda _: "")


if __name__ == "__main__":
    unittest.main()
