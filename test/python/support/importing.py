"""Runs a program that imports files, on a text instead of a file."""

import contextlib
import importlib
import io
import tempfile
import unittest
from typing import NamedTuple
from unittest import mock

from neural_consensus import messages


class Run(NamedTuple):
    status: int
    lines: list  # of the output
    said: str  # on stderr, with FILE for the name of the file


def run(name, text, *options, with_kind=False):
    """Runs a tool on a text, or on bytes. The column kind of a recording is left out unless asked for."""
    module = importlib.import_module("neural_consensus." + name.replace("-", "_"))
    messages.forget_notes()
    out, said, status = io.StringIO(), io.StringIO(), 0
    with tempfile.NamedTemporaryFile() as file:
        file.write(text if isinstance(text, bytes) else text.encode())
        file.flush()
        with (mock.patch("sys.argv", [name, *options, file.name]), contextlib.redirect_stdout(out),
              contextlib.redirect_stderr(said)):
            try:
                module.main()
            except SystemExit as ended:
                status = ended.code
        lines = out.getvalue().splitlines()
        if lines and lines[0].endswith(",arrived_s,kind") and not with_kind:
            lines = [line.rpartition(",")[0] for line in lines]
        return Run(status, lines, said.getvalue().replace(file.name, "FILE"))


class Importing(unittest.TestCase):
    """Tests of one program."""

    program = ""

    def check(self, text, options, expected, notes=()):
        """The output, and that everything on stderr is one of these notes."""
        done = run(self.program, text, *options.split())
        self.assertEqual((done.status, done.lines), (0, expected), done.said)
        said = done.said.splitlines()
        self.assertEqual(len(said), len(notes), done.said)
        for line, note in zip(said, notes):
            self.assertIn(note, line)
