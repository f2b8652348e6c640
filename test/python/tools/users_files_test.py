# SPDX-License-Identifier: MIT
"""No tool replaces one of its inputs, or passes over one in silence."""

import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
ROWS = [f"{seq},{seq},{seq}.01" for seq in range(1200)]
BEATS = "\n".join(["seq,sent_s,arrived_s", *ROWS, ""]).encode()
MODEL = (ROOT / "models/core.ncm").read_bytes()
REPLAY = "replay-detectors --detector=fixed-timeout:timeout=1.5s --warmup=10 --recording=a.csv"


def call(line, name, content):
    """Returns the exit status, all that the tool said, and whether the file is unchanged."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, name).write_bytes(content)
        done = subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", *line.split()],
                              cwd=folder, capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr, Path(folder, name).read_bytes() == content


def taken(path):
    content = path.read_bytes()
    path.unlink()
    return content


class UsersFiles(unittest.TestCase):
    def test_an_output_replaces_no_input_and_no_other_output(self):
        for line, name, content in [
                (f"{REPLAY} --qos=b.csv --suspicions=./b.csv", "a.csv", BEATS),
                ("adapt-detector --model=neural --epochs=1 --recording=a.csv --out=a.csv", "a.csv", BEATS),
                ("adapt-detector --model=a.ncm --forecast=neural --out=b.ncm --card=a.ncm", "a.ncm", MODEL),
                ("election-trials --config=a.ini --out=a.ini", "a.ini", b"trials = 1"),
                ("recommend-timeouts network.csv --out=.", "network.csv", BEATS),
                ("compare-silences silences.csv --out=.", "silences.csv", BEATS)]:
            with self.subTest(line):
                status, said, is_unchanged = call(line, name, content)
                self.assertEqual((status, is_unchanged), (2, True), said)
                self.assertRegex(said, r"^.* another file.*\n$")

    def test_a_file_that_has_the_name_of_a_result_is_set_aside(self):
        for line, names in [("timeline run", ["run/timeline.png"]),
                            ("compare-silences a.csv --with=b.csv --out=.", ["silences.csv", "silences.png"]),
                            ("adapt --recording=a.csv --out=m.ncm", ["m.ncm.md", "m.ncm.png"])]:
            with self.subTest(line), tempfile.TemporaryDirectory() as folder:
                def run(words):
                    subprocess.run([sys.executable, ROOT / "scripts/neural-consensus", *words.split()],
                                   cwd=folder, capture_output=True, check=True)

                for name in ("a.csv", "b.csv"):
                    Path(folder, name).write_bytes(BEATS)
                run("consensus-scenario --duration=2s --out=run")
                notes = b"| made by | neural-consensus adapt |\nMy notes"
                Path(folder, "m.ncm").write_bytes((ROOT / "models/vitals.ncm").read_bytes())
                for name in names:
                    Path(folder, name).write_bytes(notes)
                run(line)
                files = [path.read_bytes() for path in Path(folder).rglob("*") if path.is_file()]
                self.assertEqual(files.count(notes), len(names))

    def test_a_table_is_replaced_only_as_the_tool_has_left_it(self):
        for line, tables in [
                ("compare-silences a.csv --with=b.csv", {"silences.csv": b"measure,value\nloss,0.1\n"}),
                ("recommend-timeouts three.csv --system=cometbft",
                 {"network.csv": b"time,from,to,delay,loss\n0,a,b,10ms,0\n",
                  "settings.csv": b"timeout,needless_in_recording,remark\n1,0,mine\n"})]:
            with self.subTest(line), tempfile.TemporaryDirectory() as folder:
                def set_aside_by_a_call():
                    command = [sys.executable, ROOT / "scripts/neural-consensus", *line.split(), "--out=."]
                    subprocess.run(command, cwd=folder, capture_output=True, check=True)
                    paths = Path(folder).glob("*-1.*")
                    return {path.name.replace("-1", ""): taken(path) for path in paths}

                pairs = [f"{pair},{row}\n" for pair in ("1,2", "1,3", "2,3") for row in ROWS]
                three = "".join(["observer,target,seq,sent_s,arrived_s\n", *pairs]).encode()
                for name, content in {"a.csv": BEATS, "b.csv": BEATS, "three.csv": three, **tables}.items():
                    Path(folder, name).write_bytes(content)
                self.assertEqual(set_aside_by_a_call(), tables)
                self.assertEqual(set_aside_by_a_call(), {})
                edited = {name: Path(folder, name).read_bytes() + b"my row\n" for name in tables}
                for name, content in edited.items():
                    Path(folder, name).write_bytes(content)
                self.assertEqual(set_aside_by_a_call(), edited)

    def test_a_lock_alone_does_not_make_a_folder_one_of_results(self):
        status, said, _ = call("compare --out=.", ".lock", b"")
        self.assertEqual(status, 2, said)
        self.assertIn("has other", said)

    def test_a_model_may_be_changed_in_place(self):
        status, said, _ = call("adapt-detector --model=a.ncm --forecast=neural --out=a.ncm", "a.ncm", MODEL)
        self.assertEqual(status, 0, said)

    def test_an_input_that_is_overridden_is_named(self):
        _, said, _ = call("import-pauses --readings=monday --readings=tuesday gc.log", "gc.log", b"")
        self.assertIn("--readings takes one value, so monday is left out", said)


if __name__ == "__main__":
    unittest.main()
