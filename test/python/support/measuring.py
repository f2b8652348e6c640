# SPDX-License-Identifier: MIT
"""Invents measurements whose truth is known, and asks for the advice on them without simulating."""

import contextlib
import gzip
import io
import os
import re
import tempfile
import unittest
from pathlib import Path
from typing import NamedTuple
from unittest import mock

import numpy as np

from neural_consensus.messages import forget_notes
from neural_consensus.timeouts import answer
from neural_consensus.timeouts.files import read
from neural_consensus.timeouts.measurement import Measurement
from neural_consensus.timeouts.periods import NONE
from neural_consensus.timeouts.systems import SYSTEMS
from neural_consensus.timeouts.today import settings_today
from neural_consensus.timeouts.words import text_of

HEAD = "observer,target,seq,sent_s,arrived_s\n"
BEGIN = 1_800_000_000  # 2027-01-15T08:00:00Z
PERIOD = 0.2


class Advice(NamedTuple):
    """The shortest timeout of a follower in seconds, infinite without any, and all that is said."""

    timeout: float
    text: str

    @property
    def warns(self) -> bool:
        return "\nWarning: " in self.text

    def elections(self, row: str) -> float:
        """Those during the recording, as the table has them."""
        return float(re.search(rf"(?m)^{row} .* (\S+) +\S+ s \(95", self.text)[1])


def advice_on(measured: Measurement, system: str = "etcd", today: str = "", most: float = 1) -> Advice:
    """Without simulated crashes, which don't affect it."""
    found = answer.Answer(SYSTEMS[system], settings_today(today, SYSTEMS[system]), measured, most)
    rows = found.rows([found.tried(values) for values in found.settings([], found.best)])
    return Advice(found.advised.shortest if found.best else np.inf, text_of(found, rows))


def within(times, periods):
    """Which of the times lie in one of the periods (from, to)."""
    return np.any([(times >= begin) & (times < end) for begin, end in [(0, 0), *periods]], axis=0)


class Measuring(unittest.TestCase):
    """Times are seconds since the begin of the measurement."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def write(self, name, text):
        (self.folder / name).write_bytes(text if isinstance(text, bytes) else text.encode())
        return str(self.folder / name)

    def recording(self, host, name=None, time=(0, 1200), lost=None, down=None, skew=0, hosts=3, disk=None):
        """What a host hears. `lost` and `down` have periods by host; a host that was down counts anew.
        `disk` has the length of stalls by their second, and adds the file .host."""
        lost, down, rows = lost or {}, down or {}, []
        for peer in sorted({*range(1, hosts + 1)} - {host}):
            numbers = np.arange(round(time[0] / PERIOD), round(time[1] / PERIOD))
            sent = numbers * PERIOD
            for _, back in down.get(peer, []):
                numbers = np.where(sent >= back, np.round((sent - back) / PERIOD).astype(int), numbers)
            kept = ~within(sent, [*down.get(peer, []), *down.get(host, [])])
            cells = zip(numbers[kept].tolist(), (BEGIN + skew + sent[kept]).tolist(),
                        within(sent[kept], lost.get(peer, [])).tolist())
            rows += [f"{host},{peer},{number},{at:.3f},{'' if is_lost else f'{at + 0.001:.3f}'}\n"
                     for number, at, is_lost in cells]
        file = self.write(name or f"s{host}.rec", gzip.compress((HEAD + "".join(rows)).encode(), 1))
        if disk is not None:
            seconds = [f"{BEGIN + second},0.0001,{disk.get(second, 0.001)}\n" for second in range(*time)]
            self.write(f"{file}.host", "time_s,timer_late_s,disk_write_s\n" + "".join(seconds))
        return file

    def recordings(self, **how):
        return [self.recording(host, **how) for host in (1, 2, 3)]

    def metrics(self, name, slow, labels=""):
        """A page of etcd after a day, with so many writes in the bucket that ends at each length."""
        count, lines = 0, [f"process_start_time_seconds{labels and '{' + labels + '}'} 1.8e+09"]
        for most in [0.001 * 2**power for power in range(14)] + ["+Inf"]:
            count += slow.get(most, 10**6 if most == 0.002 else 0)
            inside = f'{labels},le="{most}"'.lstrip(",")
            lines.append(f"etcd_disk_wal_fsync_duration_seconds_bucket{{{inside}}} {count:e}")
        file = self.write(name, "\n".join(lines) + "\n")
        os.utime(file, (BEGIN + 86400,) * 2)
        return file

    def advice(self, files, system="etcd", left_out=NONE, is_day=False, **how):
        """With `is_day`, some minutes count as the day from which on a timeout may be lowered."""
        forget_notes()
        with contextlib.redirect_stderr(io.StringIO()) as said:
            measured = read(files, left_out)
        with mock.patch.object(answer, "DAY", 200 if is_day else answer.DAY):
            found = advice_on(measured, system, **how)
        return found._replace(text=said.getvalue() + found.text)

    def assert_advice(self, found, least, most, *said):
        self.assertTrue(least <= found.timeout <= most, found)
        for text in said:
            self.assertIn(text, found.text)

    def refusal(self, files):
        said = io.StringIO()
        with contextlib.redirect_stderr(said), self.assertRaises(SystemExit) as ended:
            read(files, NONE)
        self.assertEqual((ended.exception.code, said.getvalue().count("\n")), (2, 1), said.getvalue())
        return said.getvalue()
