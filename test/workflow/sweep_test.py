"""From the file of a sweep to its runs, and from runs to rows and means."""

import argparse
import contextlib
import gzip
import io
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from importlib.metadata import version
from pathlib import Path
from unittest import mock

import pandas as pd
import yaml
from matplotlib.cbook import is_math_text
from matplotlib.text import Text

from neural_consensus.importers.cells import without_mark
from neural_consensus.sweep import inputs, main, plan, runner
from neural_consensus.sweep.figures import notes_of, tidy
from neural_consensus.sweep.means import means_of, page_of, save
from neural_consensus.sweep.plot import draw, places_of

ROOT = Path(__file__).parents[2]
FILE = """\
options:
  loss: [0, 0.10]
  fault:
    none: []
    two: [host-crash@1s, host-crash@2s]
  random-faults: true
  duration: 5s
seeds: 2
"""


def summary(throughput, detectors):
    clients = {"throughput_per_s": throughput}
    return {"raft": {"leaderless_s": 0.5}, "clients": clients, "detectors": detectors}


def written(folder, name, throughput, pairs=""):
    """A run with two pairs for each detector."""
    place = Path(folder) / name
    place.mkdir()
    names = {":".join(line.split(",")[:2]).rstrip(":"): {} for line in pairs.splitlines()}
    (place / "summary.json").write_text(json.dumps(summary(throughput, names)))
    head = "detector,parameters,hours,mistakes,crashes,detected,t_d_mean_s,t_d_max_s\n"
    (place / "qos.csv").write_text(head + pairs)
    return place


def nested_merges(levels, uses=8):
    anchors = [f"&a{level + 1} {{<<: [{', '.join([f'*a{level}'] * uses)}]}}" for level in range(levels)]
    return f"options: {{<<: [&a0 {{nodes: 3}}, {', '.join(anchors)}]}}"


class File(unittest.TestCase):
    def test_all_values_are_combined_with_each_other_and_the_seeds(self):
        runs = list(plan.read(FILE).runs())
        self.assertEqual(len(runs), 8)
        self.assertEqual(runs[0].options, ["--loss=0", "--random-faults", "--duration=5s", "--RngRun=1"])
        self.assertEqual(runs[-1].labels, {"loss": "0.10", "fault": "two"})
        self.assertEqual(runs[-1].options[1:3], ["--fault=host-crash@1s", "--fault=host-crash@2s"])

    def test_options_may_change_together(self):
        text = ("options:\n  timeouts:\n    short: {a::Min: 1s, a::Max: 2s, report: yes}\n"
                "    long: {a::Min: 2s, a::Max: 4s}\n")
        runs = list(plan.read(text).runs())
        self.assertEqual([run.labels for run in runs], [{"timeouts": "short"}, {"timeouts": "long"}])
        self.assertEqual(runs[0].options, ["--a::Min=1s", "--a::Max=2s", "--report", "--RngRun=1"])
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
                self.assertEqual(next(runs).options, ["--oracle", "--RngRun=1"])
        both = plan.read("options: {oracle: [on, off]}").runs()
        self.assertEqual([run.options[:-1] for run in both], [["--oracle"], []])

    def test_the_file_may_be_in_any_encoding_of_unicode(self):
        with tempfile.TemporaryDirectory() as folder, mock.patch.object(plan, "check"):
            path = Path(folder) / "sweep.yaml"
            for encoding in ("utf-8", "utf-8-sig", "utf-16"):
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
            if not (ROOT / "build/bin/consensus-scenario").exists():
                self.skipTest("the programs are not built here")
            run = subprocess.run([ROOT / "scripts/sweep.sh", path], capture_output=True, text=True)
        self.assertEqual(run.returncode, 2)
        said = f"sweep.sh: {path}:3: sweep: unknown key 'sedes', expected options, seeds, plot, program\n"
        self.assertEqual(run.stderr, said)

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


class InFolder(unittest.TestCase):
    """Works in an empty folder."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)

    def write(self, name: str, content: str | bytes) -> None:
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(content.encode() if isinstance(content, str) else content)
        inputs.options_in.cache_clear()


class IniFiles(InFolder):
    def values_behind(self, name: str, value: str) -> list[str]:
        return [text for _, text in inputs.options_behind((name, value), [Path("shipped")])]

    def test_they_are_read_as_the_program_reads_them(self) -> None:
        line = "host-stalls = p.csv\r\n"
        for content, values in (
            (line, ["p.csv"]),
            (line.encode("utf-8-sig"), ["p.csv"]),
            (line.encode("utf-16"), ["p.csv"]),
            (gzip.compress(line.encode()), ["p.csv"]),
            (b"# f\xfcr alle\r" + line.encode(), ["p.csv"]),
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

    def test_a_long_value_or_a_damaged_file_is_left_to_the_program(self) -> None:
        self.assertTrue(plan.folder_of(["--a=" + "x" * 5000, "--b=\0"], "a"))
        for content in (b"", b"\x1f\x8bcut", b"{", b'{"options": 1}'):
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
            "{load-start: [0, 5s, 59s]}",
            "{load-start: 1min, duration: [61s, 1h]}",
            "{case: {short: {load-start: 5s, duration: 6s}, long: {load-start: 1h, duration: 2h}}}",
            "{config: s.ini}",
            "{config: s.ini, load-start: 1s, duration: 2s}",
        ):
            with self.subTest(options):
                plan.check(plan.read(f"options: {options}"), plan.complaint_of(str(simulator)))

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


# Slurm's programs, as Snakemake uses them: a job that its user cancelled. A Snakemake that takes it for a
# running one hears at last that it failed, so that the test ends.
SBATCH = """\
#!/bin/sh
printf '%s\\n' "$@" >submitted
echo Submitted batch job 7
"""
SACCT = """\
#!/bin/sh
case "$*" in *State*) echo asked >>asked ;; *) exit ;; esac
if [ $(wc -l <asked) -lt 3 ]; then echo "7|CANCELLED by 1000"; else echo "7|FAILED"; fi
"""
# Gives Snakemake the property without a setter that it has from 7.30.2 on, and runs the module.
WITHOUT_SETTER = """\
import runpy
from snakemake.workflow import Workflow

def init(self, *arguments, original=Workflow.__init__, **named):
    original(self, *arguments, **named)
    folder = self.workdir_init
    Workflow.workdir_init = property(lambda _: folder)

Workflow.__init__ = init
runpy.run_module("neural_consensus.slurm", run_name="__main__")
"""


LONG_JOB = [*[["true", "x" * 200]] * 999, ["touch", "last"]]  # Linux takes arguments of 128 KiB


@unittest.skipUnless(version("snakemake").startswith("7."), "sweeps on Slurm need Snakemake 7")
class Slurm(unittest.TestCase):
    def test_a_cancelled_job_ends_and_the_checkout_may_have_any_name(self):
        self.check_cancelled_job(["-m", "neural_consensus.slurm"])

    def test_the_same_where_the_folder_of_snakemake_has_no_setter(self):
        self.check_cancelled_job(["-c", WITHOUT_SETTER])

    def check_cancelled_job(self, start: list[str]) -> None:
        with tempfile.TemporaryDirectory() as folder:
            checkout = Path(folder) / "it's a checkout"
            programs = Path(folder) / "programs"
            for place in (checkout / "study", programs):
                place.mkdir(parents=True)
            runner.write_jobs(checkout / "study", [[["true"]]])
            for name, text in (("sbatch", SBATCH), ("sacct", SACCT), ("sinfo", "#!/bin/sh\necho 'all*'\n")):
                (programs / name).write_text(text)
                (programs / name).chmod(0o755)
            command = runner.command_for(Path("study"), argparse.Namespace(slurm=True, jobs=1, resource=[]))
            command[1:3] = start
            environment = {"PATH": f"{programs}:{os.environ['PATH']}", "USER": "me"}
            run = subprocess.run(
                command, cwd=checkout, env={**os.environ, **environment}, capture_output=True, text=True
            )
            self.assertEqual(run.returncode, 1, run.stderr)
            self.assertIn("SLURM status is: 'CANCELLED'", run.stderr)
            submitted = (checkout / "submitted").read_text().splitlines()
            self.assertEqual(submitted[submitted.index("-D") + 1], str(checkout))

    def test_a_job_may_be_longer_than_an_argument(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            runner.write_jobs(Path(folder) / "study", [LONG_JOB])
            command = [sys.executable, "-m", "snakemake", "--snakefile", str(runner.HERE / "Snakefile")]
            command += ["--cores", "1", "--config", "folder=study"]
            run = subprocess.run(command, cwd=folder, capture_output=True, text=True)
            self.assertEqual(run.returncode, 0, run.stderr[-500:])
            self.assertTrue((Path(folder) / "last").exists())


PROGRAM = """\
#!/bin/sh
for option; do
  case "$option" in --out=*) folder=${option#--out=} ;; esac
done
echo '{"clients": {"throughput_per_s": 5}}' >"$folder/summary.json"
"""
PRIVATE = ["unshare", "--user", "--map-root-user", "--mount"]


@unittest.skipIf(subprocess.run([*PRIVATE, "true"], capture_output=True).returncode, "unshare is not allowed")
class Checkout(unittest.TestCase):
    def test_without_room_for_results_a_sweep_ends_with_one_line(self):
        cases = {
            "true": (0, ""),
            "mount --bind . . && mount -o remount,ro,bind . && cd .": (2, "results/a: Read-only file system"),
            "mount -t tmpfs -o size=4k x results && date >results/b": (2, "results: No space left on device"),
        }
        for preparation, (status, said) in cases.items():
            with self.subTest(preparation), tempfile.TemporaryDirectory() as folder:
                checkout = Path(folder) / "it's a checkout"
                for name in ("scripts", "python"):
                    shutil.copytree(ROOT / name, checkout / name)
                shutil.copy(ROOT / "pyproject.toml", checkout)
                for name in ("build/bin", "results"):
                    (checkout / name).mkdir(parents=True)
                (checkout / "a.yaml").write_text("options: {nodes: 3}")
                (checkout / "build/bin/consensus-scenario").write_text(PROGRAM)
                (checkout / "build/bin/consensus-scenario").chmod(0o755)
                command = [*PRIVATE, "sh", "-c", f'{preparation} && exec "$PWD/scripts/sweep.sh" a.yaml']
                environment = os.environ | {"NC_PROGRAMS": str(checkout / "build/bin")}
                run = subprocess.run(command, cwd=checkout, env=environment, capture_output=True, text=True)
                self.assertEqual(run.returncode, status)
                self.assertEqual(run.stderr, f"sweep.sh: {said}\n" if said else "")


class Jobs(InFolder):
    def test_a_job_may_be_longer_than_an_argument(self) -> None:
        runner.write_jobs(Path("study"), [LONG_JOB])
        command = runner.command_for(Path("study"), argparse.Namespace(slurm=False, jobs=1))
        run = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual((run.stdout, run.stderr), ("done\n", ""))
        self.assertTrue(Path("last").exists())

    def test_a_hangup_ends_a_sweep_unless_it_is_ignored(self) -> None:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            self.addCleanup(signal.signal, number, signal.getsignal(number))
        command = ["sh", "-c", f"sleep 0.1; kill -HUP {os.getpid()}; sleep 0.2"]
        for before, goes_on in ((signal.SIG_IGN, True), (signal.SIG_DFL, False)):
            with self.subTest(before):
                signal.signal(signal.SIGHUP, before)
                self.assertEqual(runner.simulate("a", command, io.StringIO(), 1), goes_on)


def failover(detection: float, election: float, is_done: bool = True) -> dict[str, float | bool]:
    return {"failover_s": detection + election, "detection_s": detection, "election_s": election,
            "failover_done": is_done}


class Failover(InFolder):
    NO_LEADER_LOST = dict.fromkeys(failover(0, 0))
    CLUSTER = {"startup_s": 1.5, "downtime_s": 4, "uptime": 0.9}

    def runs(self, *summaries: dict) -> list[tuple[dict[str, str], int, Path]]:
        for seed, each in enumerate(summaries):
            self.write(f"{seed}/summary.json", json.dumps(each))
        return [({}, seed, Path(str(seed))) for seed in range(len(summaries))]

    def axes(self, table: pd.DataFrame, x: str = "") -> list:
        with mock.patch("neural_consensus.sweep.plot.save") as save:
            draw(table, means_of(table), plan.Plot(x, [], ""), "title", Path())
        return save.call_args.args[0].axes

    def test_only_faults_that_removed_a_leader_count(self) -> None:
        faults = [failover(0.75, 0.25), self.NO_LEADER_LOST, failover(2.25, 0.75)]
        row = tidy(self.runs({"faults": faults, "clients": {"lost_s_per_hour": 7}})).iloc[0]
        self.assertEqual(row.to_dict(), {"seed": 0, "failover_s": 2, "failover_max_s": 3,
                                         "failover_detection_s": 1.5, "failover_election_s": 0.5,
                                         "lost_s_per_hour": 7})

    def test_simulated_and_real_servers_have_the_same_columns(self) -> None:
        table = tidy(self.runs({"raft": self.CLUSTER}, {"cluster": self.CLUSTER},
                               {"tendermint": {"startup_s": 2}}, {"faults": [{"no_writes_s": 1}]}))
        self.assertEqual(table[list(self.CLUSTER)].fillna(-1).values.tolist(),
                         [[1.5, 4, 0.9], [1.5, 4, 0.9], [2, -1, -1], [-1, -1, -1]])

    def test_notes_and_unfinished_failovers_are_told_once(self) -> None:
        done = {"faults": [failover(1, 1), self.NO_LEADER_LOST], "notes": ["One.", "Two."]}
        cut_off = {"faults": [failover(1, 1, False)], "notes": ["Two."]}
        for summaries, lines in (((done, done), 0), ((done, cut_off, cut_off, {}), 1)):
            with contextlib.redirect_stdout(io.StringIO()) as printed:
                main.write(self.runs(*summaries), plan.Plot("", [], ""), Path())
            for text in (printed.getvalue(), Path("means.md").read_text()):
                counts = [text.count(part) for part in ("One.", "Two.", "had not ended", "2 of 3 failovers")]
                self.assertEqual(counts, [1, 1, lines, lines])

    def test_a_note_is_told_without_the_details_of_each_run(self) -> None:
        runs = [{"notes": [f"Servers were silent. In this run: at {second} s"]} for second in (3, 4)]
        self.assertEqual(notes_of(runs), ["Servers were silent"])

    def test_messages_and_bytes_per_commit_are_columns_for_both_protocols(self) -> None:
        costs = {"messages_per_commit": 4, "bytes_per_commit": 300}
        table = tidy(self.runs({"raft": costs}, {"tendermint": costs}))
        self.assertEqual(table[list(costs)].values.tolist(), [[4, 300], [4, 300]])

    def test_without_a_detector_the_picture_begins_with_failover_and_uptime(self) -> None:
        table = tidy(self.runs({"raft": self.CLUSTER, "faults": [failover(1, 1)]}))
        watched = table.assign(mistakes_per_hour=1)
        for shown, labels in ((table, ["failover", "uptime"]), (watched, ["false"])):
            self.assertEqual([axis.get_ylabel().split()[0] for axis in self.axes(shown)], labels)

    def test_equal_means_have_the_same_line(self) -> None:
        table = pd.DataFrame({"timeout": ["1s", "2s"] * 2, "loss": ["0", "0", "0.1", "0.1"], "seed": 1,
                              "failover_s": [1, 2] * 2})
        axis = self.axes(table, "timeout")[0]
        one, other = (bars.lines[0].get_xydata().tolist() for bars in axis.containers)
        self.assertEqual(one, other)

    def test_a_share_ends_at_one(self) -> None:
        table = tidy(self.runs(*({"raft": {"uptime": share}, "clients": {"availability": share}}
                                 for share in (0.98, 1, 1))))
        self.assertEqual(list(means_of(table).high), [1, 1])
        for shown in (table, table.assign(uptime=1.0)):
            axis = self.axes(shown)[0]
            low, high = axis.get_ylim()
            self.assertTrue(0.9 < low < 1 < high < 1.01, (low, high))
            self.assertAlmostEqual(max(tick for tick in axis.get_yticks() if tick <= high), 1)


class Rows(unittest.TestCase):
    def test_figures_are_those_of_all_pairs(self):
        with tempfile.TemporaryDirectory() as folder:
            place = written(folder, "a", 20.0, "phi,,1,2,1,1,0.1,0.1\nphi,,3,0,4,3,0.3,0.5\n")
            row = tidy([({"loss": "0"}, 1, place)]).iloc[0]
        self.assertEqual(list(row.index[:3]), ["loss", "seed", "detection_s"])
        self.assertAlmostEqual(row.detection_s, 0.25)
        self.assertEqual((row.detection_max_s, row.mistakes_per_hour, row.throughput_per_s), (0.5, 0.5, 20))
        self.assertAlmostEqual(row.undetected, 0.2)
        self.assertNotIn("longest_pause_s", row)

    def test_each_detector_of_a_run_has_a_row(self):
        with tempfile.TemporaryDirectory() as folder:
            both = written(folder, "a", 20.0, "phi,,1,2,0,0,,\nphi,threshold=9,1,0,0,0,,\n")
            one = written(folder, "b", 20.0, "phi,threshold=9,1,0,0,0,,\n")
            self.assertEqual(list(tidy([({}, 1, both)]).detector), ["phi", "phi:threshold=9"])
            self.assertEqual(list(tidy([({"detector": "late"}, 1, one)]).detector), ["late"])

    def test_means_have_intervals_and_runs_without_a_figure_do_not_count(self):
        with tempfile.TemporaryDirectory() as folder:
            speeds = {1: 9, 2: 11, 3: None}
            runs = [({"loss": "0"}, seed, written(folder, str(seed), speeds[seed])) for seed in speeds]
            means = means_of(tidy(runs)).set_index("figure").loc["throughput_per_s"]
            page = page_of(means_of(tidy(runs)))
        self.assertEqual((means.runs, means["mean"], means.low), (2, 10, 0))  # 10 - 12.7 is below 0
        self.assertAlmostEqual(means.high, 22.706, places=3)
        self.assertEqual(page[0], "| loss | leaderless_s | throughput_per_s |")
        self.assertIn("| 10 (0 to 22.7) |", page[2])


class Axis(unittest.TestCase):
    def assert_places(self, values, expected, remark=""):
        places, said = places_of(values)
        self.assertEqual(([round(places[value], 6) for value in values], said), (expected, remark))

    def test_numbers_and_times_are_to_scale(self):
        self.assert_places(["0", "0.02", "0.1"], [0, 0.4, 2])
        self.assert_places(["2s", "500ms", "0.875"], [2, 0, 0.5])
        self.assert_places(["10Mbps", "20Mbps", "50Mbps"], [0, 0.5, 2])

    def test_a_wide_range_is_logarithmic_and_says_so(self):
        self.assert_places(["1", "10", "10000"], [0, 0.5, 2], " (logarithmic)")
        self.assert_places(["0", "1e-3", "0.1"], [0, 0.666667, 2], " (logarithmic, apart from 0)")

    def test_anything_else_stands_side_by_side(self):
        for values in (["wan", "lan", "3"], ["1Gbps", "10Mbps", "5Mbps"], ["1s", "1000ms", "0"], ["0"], [""]):
            self.assert_places(values, list(range(len(values))))


class Names(unittest.TestCase):
    NAMES = ["$10 or $20", "_own", "=1+1", "a|b"]

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        places = [written(folder.name, str(number), 9) for number in range(len(self.NAMES))]
        labels = [{"loss": "0", "fault": name} for name in self.NAMES]
        self.table = tidy([(of_run, 1, place) for of_run, place in zip(labels, places)])

    def test_stay_text_in_tables(self):
        for table in (self.table, means_of(self.table)):
            save(table, self.folder / "table.csv")
            cells = pd.read_csv(self.folder / "table.csv").fault.unique()
            self.assertEqual(list(cells), ["$10 or $20", "_own", "'=1+1", "a|b"])
            self.assertEqual(list(map(without_mark, cells)), self.NAMES)

    def test_stay_text_in_the_picture(self):
        for x in ("fault", "loss"):
            with self.subTest(x), mock.patch("neural_consensus.sweep.plot.save") as save:
                draw(self.table, means_of(self.table), plan.Plot(x, [], ""), "title", Path())
                figure = save.call_args.args[0]
                shown = [text.get_text() for text in figure.findobj(Text)]
                self.assertFalse(any(map(is_math_text, shown)))
                for name in self.NAMES:
                    self.assertIn(name, [text.replace("\\$", "$").lstrip("\u200b") for text in shown])


if __name__ == "__main__":
    unittest.main()
