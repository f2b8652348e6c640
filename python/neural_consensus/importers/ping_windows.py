"""Output of ping on Windows, in any language."""

import re
from collections.abc import Collection, Iterable

from .dates import Dates
from .ping_run import LONGEST_LINE, Run, split_stamp
from ..messages import Refusal, at_line, note
from .spool import Spool

ADDRESS = r"(?<![\w:.])(?:\d+(?:\.\d+){3}|(?:[\da-fA-F]*::|(?:[\da-fA-F]+:){7})[\da-fA-F:.]*\w(?:%\d+)?)"
# The first line names the host, maybe the sender, and the size of a ping. It ends in a colon.
BEGIN = re.compile(rf"(?:(?<!\S)(?P<host>\S+) \[{ADDRESS}\]|(?P<address>{ADDRESS})(?=\s)).*\s\d+ .*:$")
ANSWER = re.compile(rf"(?P<address>{ADDRESS}).*(?P<sign>[=<]) ?(?P<rtt>\d+) ?[^\s\d=<]+(?: TTL=\d+)?$")
SUMMARY = re.compile(r"= ?(\d+) ?[,，、\ufffd].*= ?\d+ ?[,，、\ufffd].*= ?\d+")
# Each message on a lost ping is a sentence, unlike prompts, comments and the frame of a transcript.
SENTENCE = re.compile(r"(?!.*(#|>|\bREM\b)).*\w.*[.。\ufffd]")
LOST = re.compile("Request timed out|Destination .*unreachable|General failure|expired in transit|"
                  "berschreitung der Anforderung|attente de la demande|Tiempo de espera agotado|请求超时")


def is_windows(start: str) -> bool:
    """A log without its first line shows by its answers, unless they are cells of a table."""
    return any(BEGIN.search(line) if line.endswith(":") else re.search(r"^[^,;\t]* TTL=\d+$", line)
               for line in map(str.strip, start.split("\n")) if len(line) <= LONGEST_LINE)


def read_windows(lines: Iterable[str], spool: Spool, dates: Dates, lost: Collection[str]) -> list[Run]:
    """Each ping has a line, answered or not. `lost` has further texts that tell of a lost one."""
    runs = [run := Run("", spool, is_of_windows=True, is_cut=True)]
    doubtful: Refusal | None = None  # a sentence that is a lost ping if the summary counts it
    for place, line in enumerate(map(str.strip, lines), 1):
        if len(line) > LONGEST_LINE:
            continue
        if line.endswith(":") and (begin := BEGIN.search(line)):
            if doubtful:
                raise doubtful
            runs.append(run := Run(begin["host"] or begin["address"], spool, is_of_windows=True))
        elif answer := ANSWER.search(line):
            if run.sent or (run.is_cut and run.host not in ("", answer["address"])):
                runs.append(run := Run("", spool, is_of_windows=True, is_cut=True))
            run.host = run.host or answer["address"]
            with at_line(place):
                at, _ = split_stamp(line[:answer.start()], dates)
            run.add(run.highest + 1, _milliseconds(answer), at, place)
        elif run.sent:
            continue
        elif summary := SUMMARY.search(line):
            if doubtful and int(summary[1]) != run.highest:
                raise doubtful
            run.sent, doubtful = run.highest if run.is_cut else int(summary[1]), None
        elif any(text in line for text in lost) or (SENTENCE.fullmatch(line) and LOST.search(line)):
            run.add(run.highest + 1, None, None, place)
        elif run.host and SENTENCE.fullmatch(line):
            run.add(run.highest + 1, None, None, place)
            doubtful = doubtful or Refusal(f"{line!r} may be a lost ping or a remark, expected a # before "
                                           "a remark, or --lost-status=TEXT for a lost ping", place)
    if doubtful:
        raise doubtful
    return [run for run in runs if run.host]


def _milliseconds(answer: re.Match[str]) -> float:
    if answer["sign"] == "=":
        return float(answer["rtt"])
    note("round trips of less than 1 ms count as 0.5 ms")
    return 0.5
