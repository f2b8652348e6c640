# SPDX-License-Identifier: MIT
"""Invents measurements whose truth is known, and asks for the advice on them without simulating."""

import contextlib
import gzip
import io
import os
import tempfile
import unittest
from pathlib import Path

import numpy as np

from neural_consensus.importers.program import forget_notes
from neural_consensus.timeouts import answer
from neural_consensus.timeouts.files import read
from neural_consensus.timeouts.limits import limits
from neural_consensus.timeouts.periods import NONE
from neural_consensus.timeouts.systems import SYSTEMS

HEAD = "observer,target,seq,sent_s,arrived_s\n"
BEGIN = 1_800_000_000  # 2027-01-15T08:00:00Z
PERIOD = 0.2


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

    def advice(self, files, system="etcd", left_out=NONE, floor=None, most=1):
        """The shortest timeout of a follower in seconds, infinite without any, and all that is said."""
        chosen, said = SYSTEMS[system], io.StringIO()
        forget_notes()
        with contextlib.redirect_stderr(said):
            measured = read(files, left_out)
        tried = answer.settings_tried(chosen, chosen.today, measured)
        least, reason = answer.floor_of(chosen, chosen.today, measured)
        best = answer.recommended(tried, least if floor is None else floor, most)
        behaviour = chosen.behaviour(chosen.today | (best or tried[-1]).values)
        lines = limits(measured, behaviour, reason if best and best.timeout == least else "")
        return best.timeout if best else np.inf, said.getvalue() + "\n".join(lines)

    def refusal(self, files):
        said = io.StringIO()
        with contextlib.redirect_stderr(said), self.assertRaises(SystemExit) as ended:
            read(files, NONE)
        self.assertEqual((ended.exception.code, said.getvalue().count("\n")), (2, 1), said.getvalue())
        return said.getvalue()
