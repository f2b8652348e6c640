# SPDX-License-Identifier: MIT
"""Wireshark's dissector reads captures that are written by hand, also malformed ones."""

import random
import re
import struct
import subprocess
import tempfile
import unittest
from pathlib import Path

from tshark import columns, lines_of, needs_tshark, tshark


def raft(kind, sender, receiver, term, body, flags=0, version=3):
    return struct.pack(">cBBBIIQ", b"R", version, kind, flags, sender, receiver, term) + body


def ask(sender, receiver, term, **options):
    return raft(0, sender, receiver, term, struct.pack(">QQB", 16, 1, 2), **options)


def grant(sender, receiver, term):
    return raft(1, sender, receiver, term, b"\3")


def append(sender, receiver, term, before, *keys):
    commands = [command(request, key) for request, key in enumerate(keys, 1)]
    entries = [struct.pack(">QBI", term, 1, len(content)) + content for content in commands]
    head = struct.pack(">QQQQI", before, term, before, 9, len(entries))
    return raft(2, sender, receiver, term, head + b"".join(entries))


def agree(sender, receiver, term, before, last):
    return raft(3, sender, receiver, term, struct.pack(">BQQQQQ", 1, before, last, 0, 0, 9))


def command(number_of_request, key):
    return struct.pack(">IQQQBHI", 6, 2, number_of_request, 1, 1, len(key), 0) + key.encode()


def request(number_of_request, key):
    content = command(number_of_request, key)
    return struct.pack(">cBI", b"Q", 2, len(content)) + content


def reply(number_of_request, text, status=0, leader=0):
    return struct.pack(">cBBQII", b"A", 2, status, number_of_request, leader, len(text)) + text.encode()


def heartbeat(sender, sequence, kind=1, sections=b"", clock=0, commit=15):
    return struct.pack(">cBBBIQqqQQQ", b"N", 4, kind, 0, sender, sequence, clock, 0, 2, 16, commit) + sections


def swim(kind, sender, sequence, subject, *statements):
    return struct.pack(">cBBBIII", b"S", 1, kind, len(statements), sender, sequence, subject) + b"".join(
        struct.pack(">BIII", *statement) for statement in statements)


def datagram(port, payload):
    return 17, struct.pack(">HHHH", port, port, 8 + len(payload), 0) + payload


def segment(position, payload):
    return 6, struct.pack(">HHIIBBHHH", 50000, 9000, 1 + position, 1, 5 << 4, 0x10, 65535, 0, 0) + payload


def write_capture(file, packets):
    """Packets are rows of milliseconds, sender, receiver, and a datagram or segment."""
    records = [struct.pack("<IHHiIII", 0xa1b2c3d4, 2, 4, 0, 0, 65535, 101)]
    for at, sender, receiver, (protocol, content) in packets:
        size = 20 + len(content)
        records.append(struct.pack("<IIII", 0, at * 1000, size, size))
        records.append(struct.pack(">BBHHHBBH", 0x45, 0, size, 0, 0, 64, protocol, 0))
        records.append(bytes([10, 0, 0, sender, 10, 0, 0, receiver]) + content)
    file.write_bytes(b"".join(records))


@needs_tshark
class Captures(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = Path(folder.name) / "capture.pcap"

    def write_datagrams(self, payloads):
        write_capture(self.file, [(at, 5, 1, datagram(9000, payload)) for at, payload in enumerate(payloads)])

    def test_read_like_a_log(self):
        timeline = [
            (0, 5, 1, 9001, heartbeat(5, 1), "5 → 10.0.0.1 heartbeat 1, term 2, log 16, commit 15"),
            (1, 1, 5, 9001, heartbeat(1, 1, kind=2), "1 → 5 reply 1, term 2, log 16, commit 15"),
            (2, 5, 1, 9000, ask(5, 1, 3), "5 asks 1 for a pre-vote, term 3, log up to 16 of term 1"),
            (3, 1, 5, 9000, grant(1, 5, 3), "1 grants 5 a pre-vote, term 3"),
            (4, 5, 1, 9000, append(5, 1, 3, 16),
             "5 → 1 AppendEntries term 3, no entries after 16, commit 16"),
            (5, 5, 1, 9000, append(5, 1, 3, 16, "k1", "k2"),
             "5 → 1 AppendEntries term 3, entries 17-18 after 16, commit 16"),
            (6, 1, 5, 9000, agree(1, 5, 3, 16, 18), "1 → 5 AppendEntriesReply term 3, agrees up to 18"),
            (7, 6, 1, 9000, request(7, "k2"), "6 → 1 request 7: get k2"),
            (8, 1, 6, 9000, reply(7, "", 1, 5), "1 → 6 reply 7: not the leader, ask 5"),
            (9, 5, 1, 9002, swim(1, 5, 17, 1, (1, 3, 0, 2)), "5 → 1 ping 17, 3 is suspect"),
            (10, 1, 5, 9002, swim(4, 1, 17, 3), "1 → 5 nack 17 for 3"),
            (11, 5, 6, 9000, struct.pack(">cBBQ", b"L", 1, 0, 3), "5 → 6 announces that it leads term 3"),
            (12, 6, 5, 9000, struct.pack(">cBBIII", b"L", 1, 1, 4, 250, 20),
             "6 → 5 probe 4, round trip 250 us"),
            (13, 5, 6, 9000, struct.pack(">cBBI", b"L", 1, 2, 4), "5 → 6 echo 4"),
            (14, 2, 5, 9000, raft(3, 2, 5, 3, struct.pack(">BQQQQQI", 1, 16, 18, 0, 0, 9, 500000), flags=4),
             "2 → 5 AppendEntriesReply term 3, agrees up to 18"),
        ]
        write_capture(self.file, [(at, sender, receiver, datagram(port, payload))
                                  for at, sender, receiver, port, payload, _ in timeline])
        self.assertEqual(lines_of(self.file), [line for *_, line in timeline])

    def test_join_the_parts_of_a_message(self):
        whole = append(5, 1, 3, 16, "k1", "k2")
        first, second = (struct.pack(">cBBBIB", b"F", 1, 2, 0, 77, index) + content
                         for index, content in enumerate((whole[:50], whole[50:])))
        self.write_datagrams([second, second, struct.pack(">cBBBIQ", b"F", 1, 0, 1, 77, 1), first, first[:6]])
        self.assertEqual(lines_of(self.file), [
            "Part 2 of 2 of message 77", "Part 2 of 2 of message 77", "Asks for missing parts of message 77",
            "5 → 1 AppendEntries term 3, entries 17-18 after 16, commit 16",
            "[Malformed: no part of a message]"])
        self.assertEqual(columns(self.file, "frame.number", only="raft.entry.index == 17"), [("4",)])

    def test_mark_malformed_messages(self):
        vote = ask(5, 1, 3)
        table = [
            (vote, "5 asks 1 for a pre-vote, term 3, log up to 16 of term 1"),
            (b"X" + vote[1:], "[Malformed: unknown magic number]"),
            (ask(5, 1, 3, version=4), "5 → 1 [Malformed: unknown version]"),
            (ask(5, 1, 3, flags=4), "5 → 1 RequestVote [Malformed: promise outside an answer]"),
            (ask(5, 1, 3, flags=8), "5 → 1 RequestVote [Malformed: undefined flags in 0x08]"),
            (raft(7, 5, 1, 3, b""), "5 → 1 [Malformed: Type is 7]"),
            (vote[:-1], "5 → 1 RequestVote [Malformed: ends within: flags]"),
            (vote[:10], "5 → 1 RequestVote [Malformed: ends within: Receiver]"),
            (vote + b"!", "5 → 1 RequestVote [Malformed: 1 surplus bytes]"),
            (ask(4, 1, 3),
             "4 asks 1 for a pre-vote, term 3, log up to 16 of term 1 [Malformed: host 5 sends as 4]"),
            (append(5, 1, 3, 16, "k1")[:-1], "5 → 1 AppendEntries [Malformed: ends within: content]"),
            (request(7, "k2")[:3], "5 → 1 [Malformed: ends within: Length of the command]"),
            (reply(7, "", status=3), "5 → 1 [Malformed: Status is 3]"),
            (heartbeat(5, 0), "5 → 1 heartbeat [Malformed: Number is 0]"),
            # The receiver drops only the section.
            (heartbeat(5, 1, sections=b"\2\0\1\0"),
             "5 → 1 heartbeat 1, term 2, log 16, commit 15 [Malformed: Number of gossiping detectors is 0]"),
            (swim(5, 5, 17, 1), "5 → 1 [Malformed: Type is 5]"),
            (b"T\1\0" + bytes(33), "5 → 1 votes [Malformed: Type of vote is 0]"),
        ]
        self.write_datagrams(payload for payload, _ in table)
        self.assertEqual(lines_of(self.file), [line for _, line in table])
        self.assertEqual(len(lines_of(self.file, only="consensus.malformed")), len(table) - 1)

    def test_find_messages_in_tcp_segments(self):
        def framed(*payloads):
            return b"".join(struct.pack(">I", len(payload)) + payload for payload in payloads)

        vote, entries = ask(5, 1, 3), append(5, 1, 3, 16, "k1")
        stream = framed(vote, entries, append(5, 1, 3, 17), vote)
        second = len(framed(vote)) + 30
        third = len(framed(vote, entries)) + 2  # in the middle of a length
        vote_line = "5 asks 1 for a pre-vote, term 3, log up to 16 of term 1"
        timeline = [
            (0, 0, stream[:second], vote_line),
            (1, second, stream[second:third], "5 → 1 AppendEntries term 3, entry 17 after 16, commit 16"),
            (2, third, stream[third:],
             "5 → 1 AppendEntries term 3, no entries after 17, commit 17; " + vote_line),
            (3, len(stream), framed(b"R\4" + vote[2:], vote),
             "5 → 1 [Malformed: unknown version]; " + vote_line),
            (4, len(stream) + 2 * 41, b"\0\x10\0\1" + vote, "[Malformed: no message begins here]"),
            (5, len(stream) + 3 * 41, framed(vote), vote_line),
        ]
        write_capture(self.file, [(at, 5, 1, segment(position, payload))
                                  for at, position, payload, _ in timeline])
        self.assertEqual(lines_of(self.file), [line for *_, line in timeline])

    def test_link_requests_and_answers(self):
        # Two hosts captured, so each packet is there as it was sent and as it arrived.
        question, answer = ask(5, 1, 3), grant(1, 5, 3)
        entries, agreed = append(5, 1, 3, 16, "k1"), agree(1, 5, 3, 16, 17)
        timeline = [
            # ms  from to  payload        answer in, answer to, seconds
            (0, 5, 1, question, "8", "", "0.070000000"),
            (10, 5, 1, question, "7", "", "0.050000000"),
            (20, 5, 1, entries, "", "", ""),  # lost, so sent again
            (30, 5, 1, entries, "10", "", "0.070000000"),
            (40, 5, 1, entries, "9", "", "0.050000000"),
            (50, 6, 5, request(7, "k1"), "11", "", "0.060000000"),
            (60, 1, 5, answer, "", "2", "0.050000000"),
            (70, 1, 5, answer, "", "1", "0.070000000"),
            (90, 1, 5, agreed, "", "5", "0.050000000"),
            (100, 1, 5, agreed, "", "4", "0.070000000"),
            (110, 5, 6, reply(7, "v"), "", "6", "0.060000000"),
            (120, 5, 6, reply(7, "v"), "", "", ""),  # a duplicate
        ]
        write_capture(self.file, [(at, sender, receiver, datagram(9000, payload))
                                  for at, sender, receiver, payload, *_ in timeline])
        links = columns(self.file, "consensus.response_in", "consensus.response_to",
                        "consensus.response_time", options=["-2"])
        self.assertEqual(links, [tuple(row[4:]) for row in timeline])

    def test_show_who_restarted_or_lies(self):
        timeline = [
            (0, 5, heartbeat(5, 1, clock=100, commit=12), "5 → 1 heartbeat 1, term 2, log 16, commit 12"),
            (1, 3, heartbeat(3, 1, clock=70, commit=11), "3 → 1 heartbeat 1, term 2, log 16, commit 11"),
            (2, 5, heartbeat(5, 2, clock=300, commit=9),
             "5 → 1 heartbeat 2, term 2, log 16, commit 9 [Fell from 12]"),
            # This one was sent before the last one.
            (3, 5, heartbeat(5, 3, clock=200, commit=8), "5 → 1 heartbeat 3, term 2, log 16, commit 8"),
            (4, 5, heartbeat(5, 4, clock=400, commit=9), "5 → 1 heartbeat 4, term 2, log 16, commit 9"),
        ]
        packets = [(0, 1, 5, datagram(9001, heartbeat(1, 1)))]
        packets += [(at, sender, 1, datagram(9001, payload)) for at, sender, payload, _ in timeline]
        write_capture(self.file, packets)
        self.assertEqual(lines_of(self.file)[1:], [line for *_, line in timeline])
        self.assertEqual(len(lines_of(self.file, only="heartbeat.fell")), 1)

    def test_show_measurements_in_their_units(self):
        vitals = bytes([16, 80, 255, 254, 50, 60, 70, 80])
        heap = struct.pack(">BHHH", 6, 4, 9500, 4000)
        fitness = struct.pack(">BHIIB", 7, 9, 200, 1200, 0x35)
        self.write_datagrams([heartbeat(5, 1, sections=b"\4\0\x08" + vitals + heap + fitness)])
        text = tshark(self.file, "-V")
        for line in ("Time of a disk write: 0.01 ms", "Lateness of timers: 3.1 ms",
                     "Queue of the processor: at least 601 tasks", "Remaining disk (%): 80",
                     "Young heap in use (of 10,000): 9500", "Time of a commit as the leader (us): 1200",
                     "Class of the receiver: slow", "Cause of that class: disk"):
            self.assertIn(line, text)
        self.assertNotIn("Frames with errors", text)  # 255 means that the sender does not know

    def test_show_doubts_and_probes_and_the_votes_of_older_captures(self):
        def news(content):
            return heartbeat(5, 7, kind=3, sections=struct.pack(">BH", 5, len(content)) + content)

        timeline = [
            (news(struct.pack(">BBHBq", 0, 0, 2, 9, 100)), "news, doubts 2 by 9 nats"),
            (news(struct.pack(">BBHBq", 0, 0, 2, 0, 200)), "news, hears 2 again"),
            (news(bytes([1, 1, 2])), "news, doubts 2"),
            (heartbeat(5, 7, kind=4), "probe 7"),
            (heartbeat(5, 7, kind=5), "reply to probe 7"),
        ]
        self.write_datagrams([payload for payload, _ in timeline])
        for line, (_, end) in zip(lines_of(self.file), timeline, strict=True):
            self.assertTrue(line.endswith(end), line)

    def test_survive_any_bytes(self):
        block = struct.pack(">QIIIB", 7, 0, 5, 0, 1)
        part = struct.pack(">QII", 1, len(block), 0) + block
        sections = [
            struct.pack(">BHQHQ", 1, 5, 3, 5, 0) + struct.pack(">BHQQQBBQQ", 3, 5, 3, 1, 1, 0, 1, 0, 0),
            b"\2\1\4\0", bytes(3) + b"\0\1" + bytes(9), bytes(8),
        ]
        messages_of_all_types = [
            ask(5, 1, 3), grant(5, 1, 3), append(5, 1, 3, 16, "k1", "k2"), agree(5, 1, 3, 16, 18),
            raft(4, 5, 1, 3, struct.pack(">QQQQBIHHIII", 9, 1, 0, 1, 1, 12, 2, 0, 1, 2, 3) + b"abc"),
            raft(5, 5, 1, 3, struct.pack(">BQQQ", 0, 9, 3, 1)), raft(6, 5, 1, 3, b""),
            request(7, "k1"), reply(7, "v"), swim(1, 5, 17, 1, (1, 3, 0, 2)),
            *(heartbeat(5, 1, sections=struct.pack(">BH", section, len(content)) + content)
              for section, content in enumerate(sections, 1)),
            b"T\1\0" + struct.pack(">IBQIQQ", 5, 1, 7, 0, 1, 1), b"T\1\1" + part,
            b"T\1\2" + struct.pack(">IQIQiQ", 5, 7, 0, 1, -1, 1) + part,
            b"T\1\3" + struct.pack(">QIQIIQ", 7, 0, 1, 1, 5, 1) + part,
            b"T\1\4" + struct.pack(">QBIQ", 7, 1, 0, 1) + bytes(32),
        ]
        self.write_datagrams(messages_of_all_types)
        self.assertEqual(lines_of(self.file, only="consensus.malformed"), [])

        chance = random.Random(1)
        damaged = []
        for _ in range(60):
            for message in messages_of_all_types:
                payload = bytearray(message)
                for _ in range(chance.randrange(4)):
                    payload[chance.randrange(2, len(payload))] = chance.choice([0, 1, 2, 255])
                size = chance.choice([len(payload), chance.randrange(1, len(payload))])
                damaged.append(bytes(payload[:size]))
        self.write_datagrams(damaged)
        text = tshark(self.file, "-V")
        self.assertEqual(re.findall("Lua Error.*", text)[:3], [])
        lines = re.findall("^(?:Raft|Client of neural-consensus|Heartbeat|SWIM|Tendermint): ", text, re.M)
        self.assertEqual(len(lines), len(damaged))

    def test_leave_other_programs_alone(self):
        http = b"GET / HTTP/1.1\r\n\r\n"
        write_capture(self.file, [(0, 5, 1, segment(0, http)), (1, 5, 1, datagram(9000, b"SUBSCRIBE")),
                                  (2, 5, 1, datagram(9000, ask(5, 1, 3)))])
        self.assertEqual(columns(self.file, "_ws.col.Protocol"), [("HTTP",), ("UDP",), ("Raft",)])

    def test_tell_cut_packets_from_malformed_ones(self):
        write_capture(self.file, [(0, 5, 1, datagram(9000, append(5, 1, 3, 16, "k1"))),
                                  (1, 5, 1, segment(0, struct.pack(">I", 20) + raft(6, 5, 1, 3, b"")))])
        cut = self.file.with_name("cut.pcap")
        subprocess.run(["editcap", "-s", "60", self.file, cut], check=True)
        self.assertEqual(lines_of(cut), ["5 → 1 AppendEntries [Cut by the capture]",
                                         "5 → 1 TimeoutNow [Cut by the capture]"])
        self.assertEqual(lines_of(cut, only="consensus.malformed"), [])


if __name__ == "__main__":
    unittest.main()
