# SPDX-License-Identifier: MIT
"""From the runs of a sweep to rows, means and their picture."""

import contextlib
import io
import json
import tempfile
import unittest
from pathlib import Path
from unittest import mock

import pandas as pd
from matplotlib.cbook import is_math_text
from matplotlib.text import Text

from neural_consensus.importers.cells import without_mark
from neural_consensus.sweep import main, plan
from neural_consensus.sweep.figures import notes_of, tidy
from neural_consensus.sweep.means import means_of, page_of, save
from neural_consensus.sweep.plot import draw, places_of
from sweeping import InFolder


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

    def test_a_protocol_has_one_colour_although_its_detector_follows_from_the_panel_or_from_x(self) -> None:
        table = pd.DataFrame([{"protocol": protocol, "act-on": acting, "detector": detector, "seed": 1,
                               "failover_s": 1} for protocol in ("paxos", "raft")
                              for acting, detector in (("timeouts", "none"), ("neural", "neural:model=a"))])
        for x, panels in (("", "act-on"), ("act-on", "")):
            with self.subTest(x=x), mock.patch("neural_consensus.sweep.plot.save") as save:
                draw(table, means_of(table), plan.Plot(x, [], panels), "title", Path())
                (legend,) = save.call_args.args[0].legends
                self.assertEqual([text.get_text() for text in legend.texts], ["paxos", "raft"])

    def test_only_faults_that_removed_a_leader_count(self) -> None:
        faults = [failover(0.75, 0.25), self.NO_LEADER_LOST, failover(2.25, 0.75)]
        row = tidy(self.runs({"faults": faults, "clients": {"lost_s_per_hour": 7}})).iloc[0]
        self.assertEqual(row.to_dict(), {"seed": 0, "safety": "not checked", "failover_s": 2,
                                         "failover_max_s": 3, "failover_detection_s": 1.5,
                                         "failover_election_s": 0.5, "lost_s_per_hour": 7})

    def test_a_failover_that_has_not_ended_has_no_time(self) -> None:
        stored, cut_off = failover(0.5, 0, False), {**self.NO_LEADER_LOST, "failover_done": False}
        runs = self.runs({"faults": [failover(1, 1), stored]}, {"faults": [stored]}, {"faults": [cut_off]})
        times = tidy(runs).filter(like="failover").fillna(-1)
        self.assertEqual(times.values.tolist(), [[2, 2, 1, 1], [-1] * 4, [-1] * 4])

    def test_simulated_and_real_servers_have_the_same_columns(self) -> None:
        table = tidy(self.runs({"raft": self.CLUSTER}, {"cluster": self.CLUSTER},
                               {"tendermint": {"startup_s": 2}}, {"faults": [{"no_writes_s": 1}]}))
        self.assertEqual(table[list(self.CLUSTER)].fillna(-1).values.tolist(),
                         [[1.5, 4, 0.9], [1.5, 4, 0.9], [2, -1, -1], [-1, -1, -1]])

    def test_notes_and_unfinished_failovers_are_told_once(self) -> None:
        done = {"faults": [failover(1, 1), self.NO_LEADER_LOST], "notes": ["One.", "Two."]}
        cut_off = {"faults": [{**self.NO_LEADER_LOST, "failover_done": False}], "notes": ["Two."]}
        for summaries, lines in (((done, done), 0), ((done, cut_off, cut_off, {}), 1)):
            with contextlib.redirect_stdout(io.StringIO()) as printed:
                main.write(self.runs(*summaries), plan.Plot("", [], ""), Path())
            for text in (printed.getvalue(), Path("means.md").read_text()):
                counts = [text.count(part) for part in ("One.", "Two.", "had not ended", "2 of 3 failovers")]
                self.assertEqual(counts, [1, 1, lines, lines])

    def test_each_run_has_its_verdict_on_safety_and_a_stored_one_was_not_checked(self) -> None:
        checked = [{"safety": {"verdict": verdict}} for verdict in ("safe", "unsafe", "not checked")]
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            main.write(self.runs(*checked, {}), plan.Plot("", [], ""), Path())
        self.assertEqual(list(pd.read_csv("runs.csv").safety), ["safe", "UNSAFE", *["not checked"] * 2])
        means = pd.read_csv("means.csv")
        self.assertEqual(means[["figure", "runs", "mean"]].values.tolist(), [["safe", 2, 0.5]])
        for text in (printed.getvalue(), Path("means.md").read_text()):
            self.assertIn("UNSAFE in 1, safe in 1, not checked in 2 of 4 runs", text)

    def test_the_picture_is_also_written_in_the_wanted_format(self) -> None:
        with contextlib.redirect_stdout(io.StringIO()) as printed:
            main.write(self.runs({"raft": self.CLUSTER}), plan.Plot("", [], ""), Path(), "svg")
        self.assertEqual(sorted(path.name for path in Path().glob("means.??g")), ["means.png", "means.svg"])
        self.assertIn("Picture: ./means.svg", printed.getvalue())

    def test_a_note_is_told_without_the_details_of_each_run(self) -> None:
        runs = [{"notes": [f"Servers were silent. In this run: at {second} s"]} for second in (3, 4)]
        self.assertEqual(notes_of(runs), ["Servers were silent"])

    def test_messages_and_bytes_per_commit_are_columns_for_both_protocols(self) -> None:
        costs = {"messages_per_commit": 4, "bytes_per_commit": 300}
        table = tidy(self.runs({"raft": costs}, {"tendermint": costs}))
        self.assertEqual(table[list(costs)].values.tolist(), [[4, 300], [4, 300]])

    def test_the_traffic_of_a_detector_stands_beside_that_of_the_protocol(self) -> None:
        alone = {"options": {"nodes": "5", "duration": "2min"},
                 "raft": {"commits": 600, "bytes_per_commit": 300}}
        self.write("1/qos.csv", "detector,parameters,hours,mistakes,crashes,detected\nswim,,1,0,0,0\n")
        runs = self.runs(alone, {**alone, "detectors": {"swim": {"bytes_per_s": 90}}})
        self.assertEqual(tidy(runs).filter(like="bytes_per_s").to_dict("list"),
                         {"protocol_bytes_per_s": [300, 300], "detector_bytes_per_s": [0, 90]})
        self.assertNotIn("detector_bytes_per_s", tidy(runs[:1]))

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
        self.assertEqual(list(row.index[:4]), ["loss", "seed", "safety", "detection_s"])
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

    def test_stay_text_in_headers_and_on_the_page(self):
        means = means_of(self.table.replace({"_own": "<script>"}).rename(columns={"fault": "=[a](b)"}))
        save(means, self.folder / "table.csv")
        self.assertIn("'=[a](b)", pd.read_csv(self.folder / "table.csv").columns)
        for text in (r"| =\[a\](b) |", r"| \<script> |", r"| a\|b |", "| throughput_per_s |"):
            self.assertIn(text, "\n".join(page_of(means)))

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
