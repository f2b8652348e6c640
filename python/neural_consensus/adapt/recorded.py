# SPDX-License-Identifier: MIT
"""Trains and scores the forecast on a recording of heartbeats, which is split by time."""

import math
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import numpy as np
import pandas as pd

from neural_consensus.adapt import decisions, lone_observer
from neural_consensus.adapt.decisions import Decision
from neural_consensus.adapt.parts import Forecast, Models
from neural_consensus.adapt.workshop import CHOICE, TRAINING, Stage, Training
from neural_consensus.compare.scoring.forecasts import replayed
from neural_consensus.compare.scoring.score import Score
from neural_consensus.messages import refusing
from neural_consensus.progress import say
from neural_consensus.recording import PAIR, read_recording

BLOCKS = 8  # of a held-out stretch, which stand for runs in the intervals
WARM_UP = 6000  # heartbeats before a block, which only tell the detectors the path
LEAST_WARM_UP = 100  # a pair with fewer is not scored
LEAST_SAMPLES = 1000  # that adapt-detector trains on


def read_recordings(files: Sequence[str]) -> pd.DataFrame:
    """Each file has observers of its own, since its numbers and its clock need not be those of the others."""
    tables: list[pd.DataFrame] = []
    for file in {Path(file).resolve(): file for file in files}.values():
        with refusing(file):
            tables.append(read_recording(file))
    unused = max(table[PAIR].to_numpy().max() for table in tables) + 1
    for table in tables[1:]:
        table["observer"] = unused + table.groupby("observer").ngroup()
        unused = table.observer.max() + 1
    return pd.concat(tables, ignore_index=True)


@dataclass(frozen=True)
class RecordedForecast(Forecast):
    recording: pd.DataFrame
    minutes: float = math.inf  # of each pair, that it is trained on at most
    blocks: range = range(BLOCKS)  # those that are scored, of as many as its end says

    @cached_property
    def beats(self) -> pd.DataFrame:
        """A file without the columns of the pair has the server 0, which the programs refuse."""
        unused = self.recording[PAIR].to_numpy().max() + 1
        return self.recording.replace({"observer": {0: unused}, "target": {0: unused + 1}})

    @cached_property
    def share(self) -> pd.Series:
        """For each heartbeat, the share of its pair's heartbeats that came before it."""
        pairs = self.beats.groupby(PAIR)
        return pairs.cumcount() / pairs.sent_s.transform("size")

    @cached_property
    def hours(self) -> float:
        pairs = self.beats.groupby(PAIR)
        periods_s = pairs.sent_s.diff().groupby([self.beats.observer, self.beats.target]).median()
        return max((periods_s * pairs.size()).sum(), 1) / 3600

    @cached_property
    def first_half(self) -> pd.DataFrame:
        return self.beats[self.share < TRAINING.stretch[1]]

    @cached_property
    def minutes_before(self) -> pd.Series:
        """For each heartbeat of the first half, the time since the first one of its pair."""
        return (self.first_half.sent_s - self.first_half.groupby(PAIR).sent_s.transform("first")) / 60

    def lack(self) -> Decision | None:
        """Known before any training."""
        begin, end = CHOICE.stretch
        lacks = [decisions.lack_of_hours((end - begin) * self.hours, self.workshop.target)]
        arrivals = self.first_half.groupby(PAIR).arrived_s.count()
        samples = (arrivals - 1).clip(lower=0).sum()  # each is the time from one arrival to the next
        times = max(LEAST_SAMPLES / max(samples, 1), LEAST_WARM_UP / max(arrivals.max(), 1))
        if times > 1:
            lacks.append(Decision(f"{self.beats.arrived_s.count()} heartbeats are too few", more_data=times))
        return max(lacks, key=lambda lack: lack.more_data if lack else 0)

    def train(self, *starts: Path | None) -> list[Path]:
        path = self.workshop.runner.folder / "training.csv"
        self.first_half[self.minutes_before < self.minutes].to_csv(path, index=False, float_format="%.9f")
        trainings = [Training(self.recipe_of(start), [f"--recording={path}"]) for start in starts]
        models = self.workshop.trained(self.name, trainings)
        path.unlink()
        return models

    def scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        say(f"{self.workshop.label_of(self.name)}, {stage.name}: replaying {len(self.blocks)} blocks")
        files = {name: str(file) for name, file in models.items()}
        edges = np.linspace(*stage.stretch, self.blocks.stop + 1)

        def of_block(block: int) -> pd.DataFrame:
            earlier = self.beats[self.share < edges[block]].groupby(PAIR).tail(WARM_UP)
            scored = self.beats[(self.share >= edges[block]) & (self.share < edges[block + 1])]
            beats = pd.concat([earlier, scored]).sort_values("sent_s", kind="stable")
            # A replay has one warm-up for all its pairs, so short pairs get replays of their own.
            warm_ups = beats.join(earlier.groupby(PAIR).size().rename("warm_up"), on=PAIR).warm_up
            scores = [score for warm_up, own in beats.groupby(warm_ups.where(warm_ups >= LEAST_WARM_UP))
                      for score in replayed(own, int(warm_up), files, self.workshop.target)]
            return pd.DataFrame(scores, columns=Score._fields).assign(network="the recording", seed=block)

        observers = self.beats.groupby("target").observer.nunique().max()
        with ThreadPoolExecutor(self.workshop.runner.threads) as pool:
            return pd.concat(pool.map(of_block, self.blocks), ignore_index=True).assign(observers=observers)

    def lone_scores(self, stage: Stage, models: Models) -> pd.DataFrame:
        return self.scores(stage, models)

    def decide(self, scores: pd.DataFrame) -> Decision:
        return lone_observer.on_forecast(scores, self.workshop.target)

    def more_data(self, times: float) -> str:
        return f"a recording of {math.ceil(times * self.hours)} pair-hours"
