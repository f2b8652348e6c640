"""Real watch-hosts processes, on one machine in a network of their own."""

import contextlib
import ctypes
import fcntl
import gzip
import hashlib
import hmac
import json
import os
import resource
import signal
import socket
import struct
import subprocess
import tempfile
import threading
import time
import unittest
import urllib.request
from datetime import datetime
from pathlib import Path

from neural_consensus.importers.packed import comment_in
from neural_consensus.importers.text import read_text

PROGRAMS = Path(os.environ.get("NC_PROGRAMS", "build/bin"))
KEY = b"a secret that all hosts share"
HOSTS = ["127.0.0.1", "127.0.0.2", "127.0.0.3"]
HEARTBEAT, QUESTION, ANSWER = 1, 2, 3


def enter_network_of_ones_own():
    """So that nothing outside is reached, and no port is taken."""
    users = os.getuid(), os.getgid()
    if ctypes.CDLL(None).unshare(0x10000000 | 0x40000000 | 0x20000) != 0:  # of users, network and mounts
        raise unittest.SkipTest("this machine lets nobody make namespaces")
    Path("/proc/self/setgroups").write_text("deny")
    for name, user in zip(("uid_map", "gid_map"), users):
        Path(f"/proc/self/{name}").write_text(f"0 {user} 1")
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as any_socket:
        fcntl.ioctl(any_socket, 0x8914, struct.pack("16sh14x", b"lo", 0x1 | 0x40))  # SIOCSIFFLAGS: up


def message(kind, session, number, asker=0, key=KEY):
    signed = struct.pack(">4sB3xQQqQQ", b"NCH1", kind, session, number, time.monotonic_ns(), asker, 0)
    return signed + hmac.digest(key, signed, "sha256")[:16]


def seconds_of(line):
    return datetime.fromisoformat(line["time"]).timestamp()


class Impostor:
    """A host that speaks the protocol in the test's hands."""

    def __init__(self, host, to):
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, 1)
        self.socket.bind((host, 9700))
        self.socket.connect((to, 9700))
        self.socket.settimeout(0.02)
        self.sent = []

    def close(self):
        self.socket.close()

    def send(self, data):
        self.sent.append(data)
        with contextlib.suppress(ConnectionRefusedError):
            self.socket.send(data)

    def live(self, session, seconds):
        """Answers, and sends a heartbeat each 100 ms."""
        end = time.monotonic() + seconds
        number, due = 0, time.monotonic()
        while time.monotonic() < end:
            if time.monotonic() >= due:
                number, due = number + 1, due + 0.1
                self.send(message(HEARTBEAT, session, number))
            with contextlib.suppress(TimeoutError, ConnectionRefusedError):
                _, kind, asker, asked, *_ = struct.unpack(">4sB3xQQqQ24x", self.socket.recv(100))
                if kind == QUESTION:
                    self.send(message(ANSWER, session, asked, asker))


def setUpModule():
    enter_network_of_ones_own()


class Hosts(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.names = Path(folder.name) / "hosts"
        for name, text in (("hosts", ""), ("nsswitch.conf", "hosts: files\n")):
            (Path(folder.name) / name).write_text(text)
            subprocess.run(["mount", "--bind", Path(folder.name) / name, f"/etc/{name}"], check=True)
            cls.addClassCleanup(subprocess.run, ["umount", f"/etc/{name}"], check=True)

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.write_key("key", KEY)

    def write_key(self, name, key, mode=0o600):
        (self.folder / name).write_bytes(key)
        (self.folder / name).chmod(mode)

    def start(self, host, *options, peers=None, name=None, stderr=None, key="key"):
        others = peers or [each for each in HOSTS if each != host]
        process = subprocess.Popen(
            [PROGRAMS / "watch-hosts", f"--key={self.folder / key}", f"--listen={host}:9700",
             f"--name={name or host}", "--json", *options, *others],
            stdout=subprocess.PIPE, stderr=stderr, text=True)
        self.addCleanup(process.stdout.close)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def lines_of(self, process):
        """What it says in the next minute."""
        patience = threading.Timer(60, process.kill)  # which ends its output
        patience.start()
        self.addCleanup(patience.cancel)
        return map(json.loads, process.stdout)

    def until(self, process, event, peer, after=0.0, kind=None):
        """Waits for what it says of an event after a time, of a class if one is given."""
        for line in self.lines_of(process):
            if (line["event"], line["peer"]) == (event, peer) and seconds_of(line) > after:
                if kind in (None, line.get("class")):
                    return line
        self.fail(f"no {event} of {peer}")


class WatchHosts(Hosts):
    def test_count_the_silence_of_a_host_never_heard_from_the_start(self):
        lonely = self.start(HOSTS[0], peers=[HOSTS[1]])
        line = json.loads(lonely.stdout.readline())
        self.assertEqual(line["event"], "suspected")
        self.assertLess(line["silence_s"], 60)

    def test_say_who_is_gone_and_record_what_the_simulator_reads(self):
        recording = self.folder / "first.rec"
        first = self.start(HOSTS[0], f"--record={recording}", "--metrics=127.0.0.1:9800")
        second, third = self.start(HOSTS[1]), self.start(HOSTS[2])
        self.until(first, "found", HOSTS[2])
        time.sleep(3)
        killed = time.time()
        third.kill()
        self.until(first, "suspected", HOSTS[2], killed, "stopped")
        self.until(second, "suspected", HOSTS[2])
        with urllib.request.urlopen("http://127.0.0.1:9800/metrics") as answer:
            self.assertIn('watch_hosts_suspected{peer="127.0.0.3"} 1', answer.read().decode())
        self.start(HOSTS[2])
        self.until(first, "trusted", HOSTS[2])
        stopped = time.time()
        second.send_signal(signal.SIGSTOP)
        self.until(first, "suspected", HOSTS[1], stopped, "silent")
        first.terminate()
        self.assertEqual(first.wait(), 0)
        subprocess.run([PROGRAMS / "replay-detectors", f"--recording={recording}", "--detector=neural",
                        f"--qos={self.folder / 'qos.csv'}"], check=True, stdout=subprocess.DEVNULL)
        subprocess.run([PROGRAMS / "consensus-scenario", "--quiet", f"--topology={recording}",
                        "--duration=1s", f"--out={self.folder / 'run'}"],
                       check=True, stdout=subprocess.DEVNULL)


class UnderTrouble(Hosts):
    def test_believe_no_host_that_passes_on_what_others_signed(self):
        first, second = self.start(HOSTS[0]), self.start(HOSTS[1])
        relays = [Impostor(HOSTS[2], host) for host in HOSTS[:2]]
        end = time.monotonic() + 4
        while time.monotonic() < end:
            for relay, other in (relays, relays[::-1]):
                with contextlib.suppress(TimeoutError, ConnectionRefusedError):
                    data = relay.socket.recv(100)
                    relay.send(data)
                    other.send(data)
        for relay in relays:
            relay.close()
        for process in (first, second):
            process.terminate()
            found = [line["peer"] for line in map(json.loads, process.stdout) if line["event"] == "found"]
            self.assertEqual(len(found), 1)
            self.assertNotIn(HOSTS[2], found)

    def test_warn_once_of_a_name_that_a_peer_does_not_list(self):
        misnamed = self.start(HOSTS[0], peers=[HOSTS[1]], name="server-1", stderr=subprocess.PIPE)
        listed = self.start(HOSTS[1], peers=[HOSTS[0]], stderr=subprocess.PIPE)
        self.until(misnamed, "found", HOSTS[1])
        self.until(listed, "found", HOSTS[0])
        misnamed.terminate()
        listed.terminate()
        self.assertRegex(misnamed.communicate()[1], r"\A.*127.0.0.2 does not list .* server-1.*--name.*\n\Z")
        self.assertEqual(listed.communicate()[1], "")

    def test_say_that_they_may_be_cut_off_once_all_are_silent(self):
        first = self.start(HOSTS[0])
        others = []
        for host in HOSTS[1:]:
            others.append(self.start(host))
            self.until(first, "found", host)
        time.sleep(3)
        for other in others:
            other.send_signal(signal.SIGSTOP)
        classes, expected = {}, dict.fromkeys(HOSTS[1:], "cut off")
        for line in self.lines_of(first):
            classes[line["peer"]] = line.get("class")
            if classes == expected:
                break
        self.assertEqual(classes, expected)

    def test_suspect_nobody_after_a_pause_of_their_own(self):
        first = self.start(HOSTS[0], "--detector=fixed-timeout:timeout=1s")
        for host in HOSTS[1:]:
            self.start(host)
            self.until(first, "found", host)
        first.send_signal(signal.SIGSTOP)
        time.sleep(3)
        first.send_signal(signal.SIGCONT)
        time.sleep(1)
        first.terminate()
        self.assertEqual(first.stdout.read(), "")

    def test_believe_no_recorded_or_forged_heartbeat(self):
        impostor = Impostor(HOSTS[1], HOSTS[0])
        self.addCleanup(impostor.close)
        first = self.start(HOSTS[0], "--detector=fixed-timeout:timeout=1500ms", peers=[HOSTS[1]])
        impostor.live(session=77, seconds=3)
        old, stopped = list(impostor.sent), time.time()
        end = time.monotonic() + 3
        while time.monotonic() < end:
            impostor.send(old[int(time.monotonic() * 1000) % len(old)])
            impostor.send(message(HEARTBEAT, 77, 10**6, key=b"what a stranger guesses"))
            impostor.send(hashlib.sha256(old[-1]).digest())
            time.sleep(0.001)
        first.terminate()
        events = [json.loads(text) for text in first.stdout]
        self.assertEqual(events[0]["event"], "found")
        later = [each["event"] for each in events if seconds_of(each) > stopped]
        self.assertEqual(later, ["suspected"])

    def test_go_on_while_nothing_can_be_written_and_lose_no_row(self):
        recording = self.folder / "first.rec"
        first = self.start(HOSTS[0], f"--record={recording}", peers=[HOSTS[1]], stderr=subprocess.PIPE)
        self.addCleanup(first.stderr.close)
        first.stdout.close()
        second = self.start(HOSTS[1], "--detector=fixed-timeout:timeout=2s", peers=[HOSTS[0]])
        self.until(second, "found", HOSTS[0])
        self.assertIn("cannot write to standard output", first.stderr.readline())
        whole = recording.stat().st_size
        for limit, said in ((whole + 20, "cannot record, and goes on"), (-1, "is written again")):
            resource.prlimit(first.pid, resource.RLIMIT_FSIZE, (limit, -1))
            time.sleep(1)
            first.send_signal(signal.SIGHUP)
            self.assertIn(said, first.stderr.readline())
            self.assertEqual(recording.stat().st_size == whole, limit > 0)
        second.terminate()
        self.assertEqual(second.stdout.read(), "")
        first.terminate()
        self.assertEqual(first.wait(), 0)
        numbers = [int(row.split(b",")[2]) for row in gzip.decompress(recording.read_bytes()).split()[1:]]
        self.assertEqual(numbers, list(range(numbers[0], numbers[-1] + 1)))
        self.assertLess(numbers[0], 10)

    def test_refuse_a_second_process_on_the_port_or_the_recording(self):
        record = f"--record={self.folder / 'first.rec'}"
        self.until(self.start(HOSTS[0], record), "suspected", HOSTS[1])
        for host, options in ((HOSTS[0], []), ("[::]", []), ("127.0.0.9", [record])):
            second = self.start(host, *options, peers=[HOSTS[1]], stderr=subprocess.PIPE)
            self.assertIn("another watch-hosts", second.communicate()[1])
            self.assertEqual(second.returncode, 2)

    def test_probe_the_disk_of_the_folder_that_is_named(self):
        recording, disk = self.folder / "first.rec", self.folder / "server data"
        disk.mkdir()
        for options, folder in (([], self.folder), ([f"--disk={self.folder}"], self.folder),
                                ([f"--disk={disk}"], disk)):
            with self.subTest(options):
                first = self.start(HOSTS[0], f"--record={recording}", *options)
                self.until(first, "suspected", HOSTS[1])
                while not (folder / "first.rec.disk").stat().st_size or not self.has_rows(first, recording):
                    time.sleep(0.1)
                second = self.start("127.0.0.9", f"--record={recording}", stderr=subprocess.PIPE)
                self.assertIn("another watch-hosts", second.communicate()[1])
                first.terminate()
                self.assertEqual(first.wait(), 0)
                self.assertEqual(comment_in(Path(f"{recording}.host"), "disk"), str(folder.resolve()))
                self.assertEqual(list(self.folder.rglob("*.disk")), [])
                Path(f"{recording}.host").unlink()

    def has_rows(self, process, recording):
        """Whether its file .host has one, once SIGHUP had it written."""
        self.assertIsNone(process.poll())
        process.send_signal(signal.SIGHUP)
        return read_text(f"{recording}.host").count("\n") > 1

    def test_find_a_peer_whose_name_resolves_later_and_then_to_another_address(self):
        self.names.write_text("")
        first = self.start(HOSTS[0], peers=["db-2"])
        self.assertIn("does not resolve", self.until(first, "suspected", "db-2", kind="no route")["cause"])
        for host in HOSTS[1:]:
            began = time.time()
            second = self.start(host, peers=[HOSTS[0]], name="db-2")
            self.assertIn(host, self.until(first, "suspected", "db-2", began, "address")["cause"])
            self.names.write_text(f"{host} db-2\n")
            self.until(first, "trusted", "db-2", began)
            second.kill()

    def test_watch_peers_of_ipv6_beside_those_of_ipv4(self):
        try:
            socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        except OSError:
            self.skipTest("this machine has no IPv6")
        self.names.write_text("127.0.0.1 both\n::1 both\n")
        both = self.start("[::]", peers=["[::1]:9701", "127.0.0.2:9702"], name="both")
        for host, port in (("::1", 9701), ("127.0.0.2", 9702)):
            peer = subprocess.Popen([PROGRAMS / "watch-hosts", f"--key={self.folder / 'key'}", "both",
                                     f"--name={host}", f"--listen=[{host}]:{port}"],
                                    stdout=subprocess.DEVNULL)
            self.addCleanup(peer.wait)
            self.addCleanup(peer.kill)
            said = (json.loads(text) for text in both.stdout)
            next(line for line in said if line["peer"] == host and line["event"] in ("found", "trusted"))

    def test_name_another_key_as_such(self):
        first = self.start(HOSTS[0])
        for host, key, cause in zip(HOSTS[1:], (KEY + b"\n", KEY[::-1]), ("by a line end", "another key")):
            self.write_key(host, key)
            self.start(host, key=host)
            self.assertIn(cause, self.until(first, "suspected", host, kind="key")["cause"])

    def test_judge_a_peer_with_another_period_by_that_and_say_so(self):
        self.start(HOSTS[1], "--period=1s", peers=[HOSTS[0]], stderr=subprocess.DEVNULL)
        first = self.start(HOSTS[0], peers=[HOSTS[1]], stderr=subprocess.PIPE)
        self.assertIn("127.0.0.2 has --period=1000ms and this host 100ms", first.stderr.readline())
        named = time.time()
        time.sleep(3)
        first.terminate()
        later = [line for line in map(json.loads, first.communicate()[0].splitlines())
                 if line["event"] == "suspected" and seconds_of(line) > named]
        self.assertEqual(later, [])


class Input(Hosts):
    def test_the_example_takes_no_complaint_of_ping_for_a_heartbeat(self):
        example = subprocess.Popen([PROGRAMS / "suspect-silence", "0.1"], stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, text=True)
        example.stdin.write("64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=0.05 ms\n")
        example.stdin.flush()
        self.assertIn("suspected", example.stdout.readline())
        said = example.communicate("From 10.0.0.1 icmp_seq=2 Destination Host Unreachable\n")[0]
        self.assertEqual(said, "")

    def test_name_what_is_wrong_in_a_line(self):
        self.write_key("of-all", KEY, 0o644)
        self.write_key("of-group", KEY, 0o640)
        for arguments, named in [
            ([f"--key={self.folder / 'of-all'}"], "chmod 600"),
            ([f"--key={self.folder / 'of-group'}"], "chmod 600"),
            ([], "--key"),
            ([f"--key={self.folder / 'key'}"], "hosts to watch"),
            ([f"--key={self.folder / 'none'}", "127.0.0.2"], "cannot read the key"),
            ([f"--key={self.folder}", "127.0.0.2"], "cannot read the key"),
            (["--key=/dev/null", "127.0.0.2"], "16 bytes"),
            ([f"--key={self.folder / 'key'}", "--listen=no.such.host", "127.0.0.2"], "no.such.host"),
            ([f"--key={self.folder / 'key'}", "127.0.0.2,127.0.0.3"], "HOST:PORT"),
            ([f"--key={self.folder / 'key'}", "--max-size=big", "127.0.0.2"], "--max-size"),
            ([f"--key={self.folder / 'key'}", f"--record={self.folder / 'key'}", "127.0.0.2"], "a recording"),
            ([f"--key={self.folder / 'key'}", f"--disk={self.folder}", "127.0.0.2"], "--record"),
            ([f"--key={self.folder / 'key'}", f"--record={self.folder / 'a.rec'}",
              f"--disk={self.folder / 'key'}", "127.0.0.2"], "expected a folder"),
            ([f"--key={self.folder / 'key'}", "--detector=oracle", "127.0.0.2"], "oracle"),
            ([f"--key={self.folder / 'key'}", "--period=0s", "127.0.0.2"], "--period"),
            ([f"--key={self.folder / 'key'}", "127.0.0.2", "127.0.0.2"], "once"),
        ]:
            with self.subTest(named):
                done = subprocess.run([PROGRAMS / "watch-hosts", *arguments], capture_output=True, text=True)
                self.assertEqual((done.returncode, done.stdout), (2, ""))
                self.assertEqual(done.stderr.count("\n"), 1)
                self.assertIn(named, done.stderr)


if __name__ == "__main__":
    unittest.main()
