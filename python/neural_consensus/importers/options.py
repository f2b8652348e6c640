"""The options that all tools have, and those of all importers."""

import argparse
import re
import sys
from typing import IO, Any, NoReturn

from .. import __version__
from .output import output
from ..messages import note, stop

LATENCY_UNITS = ("ns", "us", "ms", "s")
TIME_UNITS = (*LATENCY_UNITS, "min", "h", "d")


class LastValue(argparse.Action):
    """A later value overrides an earlier one. For an input, the user may have meant both."""

    def __call__(self, parser: argparse.ArgumentParser, namespace: argparse.Namespace, values: Any,
                 option_string: str | None = None) -> None:
        earlier = getattr(namespace, self.dest)
        is_input = (self.metavar == "FILE" and self.dest != "out") or self.dest in ("model", "topology")
        if option_string and is_input and earlier is not self.default and earlier != values:
            note(f"{option_string} takes one value, so {earlier} is left out")
        setattr(namespace, self.dest, values)


class Options(argparse.ArgumentParser):
    """Takes the text of --help as it is written, and refuses options in one line."""

    def __init__(self, description: str, after: str = "") -> None:
        super().__init__(sys.argv[0], description=description, epilog=after, allow_abbrev=False,
                         formatter_class=argparse.RawDescriptionHelpFormatter)
        self.register("action", None, LastValue)
        self.add_argument("--version", action="version", version=f"%(prog)s {__version__}")

    def add_format(self) -> None:
        """Adds --format, whose value plot_style.save() and set_aside() take as `also`."""
        self.add_argument("--format", choices=("png", "pdf", "svg"), default="png",
                          help="pdf or svg writes a vector picture beside each PNG file (default: png)")

    def error(self, message: str) -> NoReturn:
        stop(f"{message}; --help lists the options")

    def print_help(self, file: IO[str] | None = None) -> None:
        with output() as out:
            super().print_help(file or out)


class Parser(Options):
    """Of an importer."""

    def __init__(self, description: str, examples: str, takes_several: bool = False) -> None:
        super().__init__(description, examples)
        self.add_argument("file", metavar="FILE", help="file to read").nargs = "+" if takes_several else None
        self.add_argument("--out", metavar="FILE",
                          help="file to write when all is converted, instead of standard output")

    def add_options_of_pings(self) -> None:
        """For what a table or a log of pings may leave open."""
        add = self.add_argument
        add("--loss-unit", choices=["percent", "share"], help="whether a loss of 0.4 is 0.4 %% or 40 %%")
        add("--lost-status", action="append", metavar="TEXT",
            help="value of a column such as status or error, or message of Windows' ping, that marks a lost "
                 "ping; COLUMN=TEXT for one of several such columns; any number")
        add("--date-order", choices=["dmy", "mdy", "ymd"],
            help="whether 01/02/25 begins with day, month or year")
        add("--interval", metavar="SECONDS", type=_interval,
            help="time between pings, where a log does not tell it or is of ns-3")


def _interval(text: str) -> float:
    if not re.fullmatch(r"\d+\.?\d*|\.\d+", text) or not 0 < float(text) <= 3600:
        raise argparse.ArgumentTypeError(f"{text}, expected seconds such as 0.2")
    return float(text)
