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
import itertools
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
    return with_lost_pings(replies, count, INTERVAL) if replies else []


def with_lost_pings(replies, count, interval):
    """Adds the pings between 1 and `count` that were not answered, sent `interval` seconds after others."""
    first, (sent, _) = min(replies.items())
    pings = [(sent - (first - n) * interval, None) for n in range(1, first)]
    for number in range(first, count + 1):
        pings.append(replies.get(number) or (pings[-1][0] + interval, None))
    return pings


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
    """Returns for each ping of a host when it was sent and when its answer came, None if lost. Lost pings
    were sent evenly between others."""
    sent = [at for at, _ in pings]
    arrived = [None if rtt is None else at + rtt / 1e3 for at, rtt in pings]
    answered = [place for place, answer in enumerate(arrived) if answer is not None]
    for before, after in zip(answered, answered[1:]):
        step = (sent[after] - sent[before]) / (after - before)
        for place in range(before + 1, after):
            sent[place] = sent[before] + (place - before) * step
    # An answer that was printed late seems to be of a later ping.
    return list(zip(itertools.accumulate(sent, max), arrived))


def write_recording(observer, targets, out):
    """Prints the heartbeats of each target, which its number tells, in order of time."""
    rows = [(sent, target, number, arrived) for target, beats in targets.items()
            for number, (sent, arrived) in enumerate(beats, 1)]
    print("observer,target,seq,sent_s,arrived_s", file=out)
    for sent, target, number, arrived in sorted(rows):
        print(f"{observer},{target},{number},{sent:.6f},", "" if arrived is None else f"{arrived:.6f}",
              sep="", file=out)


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
