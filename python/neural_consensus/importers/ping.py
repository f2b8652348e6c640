"""The trace that logs of ping become."""

from argparse import Namespace
from decimal import Decimal
from statistics import median

from .. import measure_network
from .names import Spellings, source_in
from .ping_fping import is_fping, read_fping
from .ping_run import Ping, Run
from .ping_unix import is_unix, read_unix
from .ping_windows import is_windows, read_windows
from .program import Refusal, note
from .trace import Sample, Trace

MOST_BACK = 0.1  # seconds by which a clock may be put back


def is_ping(text: str) -> bool:
    return is_unix(text) or is_windows(text) or is_fping(text)


def read_runs(text: str) -> list[Run]:
    read = read_unix if is_unix(text) else read_windows if is_windows(text) else read_fping
    return read(text)


def read_ping(text: str, options: Namespace) -> Trace:
    runs = read_runs(text)
    source = source_in(options)
    spellings = Spellings()
    for run in runs:
        run.host = spellings.first(run.host)
    paths: dict[tuple[str, str], list[Sample]] = {(source, run.host): [] for run in runs}
    for run in _answered(runs):
        check_stamps(run)
        samples = paths[source, run.host]
        pings = pings_of(run, samples[-1].time + 1 if samples else Decimal(0))
        period = (pings[-1][0] - pings[0][0]) / (len(pings) - 1) if len(pings) > 1 else 1.0
        pings = _without_break(pings, samples, period)
        for sent, rtt in measure_network.in_milliseconds(pings):
            latency = None if rtt is None else Decimal(str(rtt))
            samples.append(Sample(Decimal(sent) / 1000, latency, Decimal(rtt is None)))
    _begin_together(paths)
    return Trace("rtt", paths)


def _answered(runs: list[Run]) -> list[Run]:
    """Returns runs with answers. One without has no times, so its pings join those of a run beside it."""
    joined: dict[str, list[Run]] = {}
    for run in runs:
        run.count_from_1()
        earlier = joined.setdefault(run.host, [])
        if earlier and not run.answers():
            earlier[-1].sent += run.sent
        elif earlier and not earlier[-1].answers():
            run.begin_with(earlier.pop())
            earlier.append(run)
        else:
            earlier.append(run)
    return [run for of_host in joined.values() for run in of_host if run.answers()]


def check_stamps(run: Run) -> None:
    """Refuses times that cannot be those at which answers came."""
    answers = run.answers()
    for before, after in zip(answers, answers[1:]):
        if (before.at is None) != (after.at is None):
            raise Refusal("times for some answers only, expected them for all or none", after.line)
        if before.at and after.at and float(before.at - after.at) > MOST_BACK:
            raise Refusal(f"printed at {after.at} after {before.at}, expected rising times: where the clock "
                          "was put back, begin another log", after.line)


def _without_break(pings: list[tuple[float, float | None]], samples: list[Sample],
                   period: float) -> list[tuple[float, float | None]]:
    """Lets a run begin one period after the one before. A sample counts until the next one, so the last ping
    of a run would otherwise count for the whole time until the next run. The clock may have been put back
    between them."""
    if not samples or 0 < pings[0][0] - float(samples[-1].time) <= 2 * period + 1:
        return pings
    note("the time between the runs of ping is left out")
    shift = float(samples[-1].time) + period - pings[0][0]
    return [(sent + shift, rtt) for sent, rtt in pings]


def _begin_together(paths: dict[tuple[str, str], list[Sample]]) -> None:
    """A trace needs a time in which all paths were measured. Hosts may have been pinged one after the other,
    and one that never answered is unreachable at all times."""
    answered = [samples for samples in paths.values() if samples]
    silent = [host for (_, host), samples in paths.items() if not samples]
    if not answered:
        raise Refusal(f"no answer from {', '.join(silent)}, expected at least one")
    series = [samples for samples in answered if len(samples) > 1]  # a single ping stands for all times
    if series and max(samples[0].time for samples in series) > min(samples[-1].time for samples in series):
        note("the hosts were not pinged at the same time, so the times of each begin at 0 s")
        for samples in series:
            begin = samples[0].time
            for sample in samples:
                sample.time -= begin
    if silent:
        note(f"no answer from {', '.join(silent)}: all packets to and from there are lost")
    for samples in paths.values():
        samples[:] = samples or [Sample(min(others[0].time for others in answered), None, Decimal(1))]


def pings_of(run: Run, begin: Decimal) -> list[tuple[float, float | None]]:
    """Returns when each ping was sent, in seconds, and its round trip in ms."""
    answers = run.answers()
    replies: dict[int, tuple[float, float]] = {}
    interval, times = _times(run, answers, begin)
    for answer, at in zip(answers, times):
        replies.setdefault(answer.number, (at, answer.rtt or 0))  # a repeated answer is no second one
    return measure_network.with_lost_pings(replies, run.sent, interval)  # type: ignore[no-any-return]


def _times(run: Run, answers: list[Ping], begin: Decimal) -> tuple[float, list[float]]:
    """Returns the seconds between pings, and when those with an answer were sent. Times in whole seconds are
    too coarse for each ping, so they tell only when the first was sent."""
    stamps = [float(answer.at) for answer in answers if answer.at is not None]
    if any(stamp % 1 for stamp in stamps):
        sent = [stamp - (answer.rtt or 0) / 1000 for stamp, answer in zip(stamps, answers)]
        gaps = [(after - before) / (later.number - answer.number) for before, after, answer, later
                in zip(sent, sent[1:], answers, answers[1:]) if later.number > answer.number]
        return median(gaps) if gaps else run.interval or 1.0, sent
    first, last = answers[0].number, answers[-1].number
    interval = run.interval or (stamps and last > first and (stamps[-1] - stamps[0]) / (last - first)) or 1.0
    if not stamps:
        note("the log has no times, as ping -D writes them: a ping every {:g} s, the first at 0 s", interval)
    start = stamps[0] - (first - 1) * interval if stamps else float(begin)
    return interval, [start + (answer.number - 1) * interval for answer in answers]
