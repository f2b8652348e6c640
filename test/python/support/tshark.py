# SPDX-License-Identifier: MIT
"""What tshark says of a capture, with the project's dissector."""

import os
import shutil
import subprocess
import unittest
from pathlib import Path

WIRESHARK = Path(__file__).parents[3] / "wireshark"

TSHARK_IS_THERE = shutil.which("tshark") and shutil.which("editcap")
needs_tshark = unittest.skipUnless(TSHARK_IS_THERE, "tshark is not installed")


def tshark(capture, *options, **environment):
    run = subprocess.run(
        ["tshark", "-X", f"lua_script:{WIRESHARK}/neural-consensus.lua", "-r", str(capture), *options],
        env=os.environ | {"LC_ALL": "C.UTF-8"} | environment,
        capture_output=True, text=True, errors="replace", check=True)
    if "Lua" in run.stderr:
        raise AssertionError(run.stderr)
    return run.stdout


def columns(capture, *names, only="frame", options=(), **environment):
    """The fields of each packet that the filter `only` lets through, as texts."""
    chosen = [option for name in names for option in ("-e", name)]
    text = tshark(capture, *options, "-Y", only, "-T", "fields", *chosen, **environment)
    return [tuple(line.split("\t")) for line in text.splitlines()]


def lines_of(capture, **options):
    """The packet list's column Info."""
    return [line for line, in columns(capture, "_ws.col.Info", **options)]
