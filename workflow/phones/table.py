"""The default detector on recordings of phones, beside the best constant timeout with the same false-positive
rate: for each recording and pooled, with intervals."""

from dataclasses import dataclass
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.texts import markdown
from workflow.phones.stretches import KEY, drawn_rates, drawn_times, with_interval
from workflow.shared.deciders import note_of_models

LEARNED, CONSTANT = "neural", "fixed-timeout"
RAREST = 0.05  # false positives an hour that the baseline is tuned to, where the neural detector made fewer


@dataclass
class Compared:
    """Arrays have the measured value, and then one for each draw."""

    hours: float
    rate: np.ndarray  # wrong suspicions an hour
    neural_s: float
    constant_s: np.ndarray


def curves_in(qos: str) -> pd.DataFrame:
    """The hours and the mean detection time of each setting, from a file of replay-detectors --qos."""
    rows = pd.read_csv(qos)
    rows["detection"] = rows.t_d_mean_s * rows.heartbeats
    sums = rows.groupby(KEY, sort=False)[["hours", "heartbeats", "detection"]].sum().reset_index()
    return sums.assign(detection_s=sums.detection / sums.heartbeats)


def compared(curves: pd.DataFrame, suspicions: pd.DataFrame, stretch_s: float, seed: int) -> Compared:
    """Of a recording of one pair that begins at 0 s, cut into equal stretches of about `stretch_s`."""
    neural = int(np.argmax(curves.detector == LEARNED))
    hours = curves.hours[neural]
    count = max(round(3600 * hours / stretch_s), 1)
    wrong = suspicions[suspicions.suspected == 1]
    wrong = wrong.assign(stretch=(wrong.time_s * count / (3600 * hours)).astype(int).clip(0, count - 1))
    rates = drawn_rates(curves, wrong, pd.Series([hours / count] * count), seed)
    constant = drawn_times(curves, rates, curves.detector == CONSTANT, np.maximum(rates[:, neural], RAREST))
    return Compared(hours, rates[:, neural], curves.detection_s[neural], constant)


def pooled(parts: list[Compared]) -> Compared:
    """Each hour counts alike, and each recording keeps its own best timeout."""
    hours = np.array([part.hours for part in parts])
    share = hours / hours.sum()
    return Compared(
        hours.sum(), share @ [part.rate for part in parts], float(share @ [part.neural_s for part in parts]),
        share @ [part.constant_s for part in parts],
    )


def table(held_out: dict[str, Compared], trained_on: dict[str, Compared]) -> list[list[str]]:
    rows = {
        **held_out,
        "**not in training, pooled**": pooled(list(held_out.values())),
        **{f"{name}, in training": each for name, each in trained_on.items()},
        "all, pooled": pooled([*held_out.values(), *trained_on.values()]),
    }
    head = ["recording", "hours", "false positives an hour", "detection time, s", "baseline, s", "ratio"]
    return [head] + [
        [name, f"{each.hours:.1f}", f"{each.rate[0]:.1f}", f"{each.neural_s:.2f}",
         f"{each.constant_s[0]:.2f}", with_interval(each.neural_s / each.constant_s)]
        for name, each in rows.items()
    ]


def main(recordings: list[dict], replays: list[str], stretch_s: float, model: str, out: str) -> None:
    held_out: dict[str, Compared] = {}
    trained_on: dict[str, Compared] = {}
    for seed, (recording, replay) in enumerate(zip(recordings, replays)):
        found = compared(curves_in(f"{replay}/qos.csv"), pd.read_csv(f"{replay}/suspicions.csv"), stretch_s,
                         seed)
        (trained_on if recording.get("taught") else held_out)[recording["name"]] = found
    lines = markdown(table(held_out, trained_on))
    Path(out).write_text("\n".join(["<!-- phones -->", *lines, "", note_of_models([model]), ""]))


if __name__ == "__main__":
    main(**snakemake.params, replays=list(snakemake.input), out=snakemake.output.tables)
