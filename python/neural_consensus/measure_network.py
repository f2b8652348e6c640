#!/usr/bin/env python3
"""Pings hosts and prints a trace of the network for consensus-scenario --topology=FILE.

Usage: neural-consensus measure-network [--minutes=N] [--recording] HOST...   > FILE
       neural-consensus measure-network --help | --version

With --recording, it prints a recording for replay-detectors --recording=FILE instead: each ping is a
heartbeat, which arrives when its answer does. Server 1 is this host; the first HOST is server 2.

A ping every 0.2 s to each host, for 10 minutes by default. With more than one other host, run it on
each of them at the same time with the same names, which must be those that `hostname` prints; the
files one behind the other are one trace (doc/reference/topologies.md). Needs ping of iputils (package
iputils-ping). The file of this tool, measure_network.py, also runs alone on such a host.
"""
import contextlib
import heapq
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time

INTERVAL = 0.2  # seconds; the least that ping grants to everybody
REPLY = re.compile(r"\[(?P<at>[\d.]+)\] .*icmp_seq=(?P<number>\d+) .*time=(?P<rtt>[\d.]+) ms")


def say(text):
    print(f"{os.path.basename(sys.argv[0])}: {text}", file=sys.stderr)


def fail(text):
    say(text)
    sys.exit(2)


@contextlib.contextmanager
def checked_output():
    """Ends the program if what it prints is lost."""
    try:
        yield
        sys.stdout.flush()
    except OSError as error:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # or else Python tries once more
        fail(f"standard output: {error.strerror}, expected a place for the output")


def read_replies(lines, count):
    """Returns for each of `count` pings when it was sent and its round trip in ms, None if lost."""
    replies = {}
    for line in lines:
        reply = REPLY.match(line)
        if reply:
            rtt = float(reply["rtt"])
            # ping counts in 16 bits; a repeated answer is no second one.
            replies.setdefault(int(reply["number"]), (float(reply["at"]) - rtt / 1e3, rtt))
        elif " time=" in line:  # -D means something else to ping of macOS
            fail("ping prints answers without their times, expected that of iputils (package iputils-ping)")
    answers = [(number, *reply) for number, reply in sorted(replies.items())]
    return list(with_lost_pings(answers, count, INTERVAL)) if replies else []


def with_lost_pings(answers, count, interval):
    """Takes number, time of sending and round trip of each answered ping, in the order of the numbers. Yields
    the last two for all pings from 1 to `count`. A lost one was sent `interval` seconds after another."""
    before, last = 0, None
    for number, sent, rtt in answers:
        if last is None:
            last = sent - number * interval
        for lost in range(1, number - before):
            yield last + lost * interval, None
        yield sent, rtt
        before, last = number, sent
    for lost in range(1, count - before + 1):
        yield last + lost * interval, None


def in_milliseconds(pings):
    """Yields the pings of a host at whole milliseconds, each later than the one before, as a trace needs
    it: a ping that was held up is followed by the next one at once."""
    last = -1
    for sent, rtt in pings:
        last = max(round(1e3 * sent), last + 1)
        yield last, rtt


def keep_silent_hosts(measured):
    """Gives hosts that never answered one lost ping, which stands for the whole time in a trace."""
    silent = [host for host, pings in measured.items() if not pings]
    if len(silent) == len(measured):
        fail(f"no answer from {', '.join(silent)}")
    if silent:
        say(f"note: no answer from {', '.join(silent)}: all packets to and from there are lost")
    begin = min(pings[0][0] for pings in measured.values() if pings)
    for host in silent:
        measured[host] = [(begin, None)]


def write_trace(here, measured, out):
    """Prints the pings of each host, in order of time."""
    rows = [(sent, host, rtt) for host, pings in measured.items() for sent, rtt in in_milliseconds(pings)]
    print("time,from,to,rtt,loss", file=out)
    for sent, host, rtt in sorted(rows):
        print(f"{sent / 1e3:.3f},{here},{host}," + (",1" if rtt is None else f"{rtt:g}ms,"), file=out)


def heartbeats(pings):
    """Yields for each ping of a host when it was sent and when its answer came, None if lost."""
    latest = float("-inf")
    for sent, rtt in evenly_lost(pings):
        latest = max(latest, sent)  # an answer that was printed late seems to be of a later ping
        yield latest, None if rtt is None else sent + rtt / 1e3


def evenly_lost(pings):
    """Spreads lost pings evenly between the answered ones around them."""
    before, lost, last = None, 0, None
    for last, rtt in pings:
        if rtt is None and before is not None:
            lost += 1
            continue
        for place in range(1, lost + 1):
            yield before + place * (last - before) / (lost + 1), None
        yield last, rtt
        before, lost = None if rtt is None else last, 0
    for place in range(1, lost + 1):
        yield before + place * (last - before) / lost, None


def write_recording(observer, targets, out):
    """Prints the heartbeats of each target, which its number tells, in order of time."""
    def rows_of(target):
        return ((sent, target, number, arrived) for number, (sent, arrived) in enumerate(targets[target], 1))

    print("observer,target,seq,sent_s,arrived_s,kind", file=out)
    for sent, target, number, arrived in heapq.merge(*map(rows_of, targets)):
        answer = "" if arrived is None else f"{arrived:.6f}"
        out.write(f"{observer},{target},{number},{sent:.6f},{answer},rtt\n")


def write_measured_recording(measured, out):
    """Leaves out hosts that never answered, as detectors cannot be judged on them."""
    numbers = {host: number for number, host in enumerate(measured, 2)}
    silent = [host for host, pings in measured.items() if not pings]
    if len(silent) == len(measured):
        fail(f"no answer from {', '.join(silent)}")
    if silent:
        say(f"note: no answer from {', '.join(silent)}: left out")
    names = ", ".join(f"{number} is {host}" for host, number in numbers.items() if host not in silent)
    say(f"note: servers have numbers: 1 is this host, {names}")
    write_recording(1, {numbers[host]: heartbeats(pings) for host, pings in measured.items() if pings}, out)


def main():
    if not sys.stdout:
        fail("standard output: closed, expected a place for the output")
    minutes = 10.0
    hosts = []
    is_recording = False
    for argument in sys.argv[1:]:
        if argument in ("-h", "--help"):
            with checked_output():
                print(__doc__)
            return
        if re.fullmatch(r"--minutes=\d+(\.\d+)?", argument):
            minutes = float(argument[10:])
        elif argument == "--recording":
            is_recording = True
        elif argument.startswith("-"):
            fail(f"unknown option {argument!r}, expected --minutes=N or --recording")
        elif not re.fullmatch(r"[\w:][\w.:%-]*", argument):  # the name becomes a cell of a table
            fail(f"{argument!r}, expected the name or the address of a host")
        else:
            hosts.append(argument)
    hosts = [host for host in hosts if host != socket.gethostname()]
    count = round(minutes * 60 / INTERVAL)
    if not hosts or not 1 <= count < 65536:
        fail("expected the names of other hosts, and at most 218 minutes")
    print(f"until {time.strftime('%T', time.localtime(time.time() + minutes * 60))}", file=sys.stderr)
    measured = {}
    with contextlib.ExitStack() as files:
        outputs = {host: files.enter_context(tempfile.TemporaryFile("w+")) for host in hosts}
        try:
            pings = [subprocess.Popen(["ping", "-n", "-D", "-i", str(INTERVAL), "-c", str(count), host],
                                      stdout=output, env={**os.environ, "LC_ALL": "C"})
                     for host, output in outputs.items()]
        except FileNotFoundError:
            fail("no program ping, expected that of iputils (package iputils-ping)")
        for ping in pings:
            ping.wait()
        for host, output in outputs.items():
            output.seek(0)
            measured[host] = read_replies(output, count)
    if is_recording:
        with checked_output():
            write_measured_recording(measured, sys.stdout)
        return
    keep_silent_hosts(measured)
    with checked_output():
        write_trace(socket.gethostname(), measured, sys.stdout)


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    main()
