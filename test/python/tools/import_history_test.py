"""Histories of Jepsen become a history.ndjson."""

import json
import unittest

from importing import run

REGISTER = """{:process 0, :type :invoke, :f :write, :value 3, :time 1000000001, :index 0}
{:process :nemesis, :type :info, :f :start, :value nil, :time 1100000000, :index 1}
{:process 1, :type :invoke, :f :read, :value nil, :time 1200000000, :index 2}
{:process 0, :type :ok, :f :write, :value 3, :time 1300000000, :index 3}
{:process 1, :type :ok, :f :read, :value 3, :time 1400000000, :index 4}
"""
OPERATIONS = [(1, "put", "register", "3", 1.000000001, 1.3), (2, "get", "register", "3", 1.2, 1.4)]
FIELDS = ("client", "op", "key", "value", "call", "ret")
LOG = """INFO [2020-01-01 10:00:00,000] jepsen test runner - jepsen.core Relative time begins now
INFO [2020-01-01 10:00:00,100] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t3
WARN [2020-01-01 10:00:00,101] jepsen worker 1 - jepsen.core Process 7 crashed
java.lang.RuntimeException: timed out
INFO  jepsen.util - :nemesis\t:info\t:start\tnil
INFO  jepsen.util - 1\t:invoke\t:read\tnil
0  :ok     :write  3
1\t:ok\t:read\t3
"""


def event(process, kind, function, value, **others):
    fields = {"process": process, "type": f":{kind}", "f": f":{function}", "value": value, **others}
    return "{" + ", ".join(f":{name} {text}" for name, text in fields.items()) + "}\n"


class Histories(unittest.TestCase):
    def check(self, text, expected):
        done = run("import-history", text)
        self.assertEqual(done.status, 0, done.said)
        found = [json.loads(line) for line in done.lines]
        self.assertEqual([tuple(operation.values()) for operation in found], expected)
        self.assertEqual({tuple(operation) for operation in found}, {FIELDS})

    def refuses(self, text, expected):
        done = run("import-history", text)
        self.assertEqual((done.status, done.lines), (2, []), done.said)
        self.assertRegex(done.said, rf"^import-history: FILE{expected}.*\n$")

    def test_edn_of_all_kinds(self):
        tagged = REGISTER.replace("{:process", "#jepsen.history.Op{:process")
        error = ':error #error {:via [{:type #object[A "}"]}]} #_{:a 1} :index 0'
        for text in (REGISTER, f"[{REGISTER}]", f"; a comment\n({tagged})",
                     REGISTER.replace(":index 0", error),
                     REGISTER.replace(",", "").replace("}\n", "}"),
                     REGISTER.replace("\n", "\r").encode("utf-8-sig")):
            with self.subTest(text):
                self.check(text, OPERATIONS)

    def test_without_times_the_order_of_lines_counts(self):
        expected = [(1, "put", "register", "3", 0, 0.002), (2, "get", "register", "3", 0.001, 0.003)]
        self.check(LOG, expected)
        without = "\n".join(line.split(", :time")[0] + "}" for line in REGISTER.splitlines())
        self.check(without, expected)

    def test_events_of_one_time_keep_their_order(self):
        text = (event(0, "invoke", "write", 1, time=5) + event(0, "ok", "write", 1, time=7)
                + event(1, "invoke", "read", "nil", time=7) + event(1, "ok", "read", "nil", time=6))
        self.check(text, [(1, "put", "register", "1", 5e-9, 7e-9), (2, "get", "register", "", 8e-9, 9e-9)])

    def test_keys_are_a_field_or_the_first_of_two_values(self):
        expected = [(1, "put", "k", "a b", 0, 0.001), (1, "get", "k", "a b", 0.002, 0.003)]
        key = {"key": '"k"'}
        self.check(event(0, "invoke", "put", '"a b"', **key) + event(0, "ok", "put", '"a b"', **key)
                   + event(0, "invoke", "get", "nil", **key) + event(0, "ok", "get", '"a b"', **key),
                   expected)
        pair = '["k" "a b"]'
        self.check(event(0, "invoke", "write", pair) + event(0, "ok", "write", pair)
                   + event(0, "invoke", "read", '["k" nil]') + event(0, "ok", "read", pair), expected)

    def test_outcomes(self):
        text = (event(0, "invoke", "write", 1) + event(0, "info", "write", ":timed-out")  # unknown
                + event(1, "invoke", "write", 2) + event(1, "fail", "write", 2)  # never happened
                + event(2, "invoke", "read", "nil") + event(2, "fail", "read", "nil")  # tells nothing
                + event(3, "invoke", "write", 3))  # the history ends
        self.check(text, [(1, "put", "register", "1", 0, -1), (4, "put", "register", "3", 0.006, -1)])

    def test_what_cannot_be_checked_is_refused_with_its_line(self):
        known = event(0, "invoke", "read", "nil") + event(0, "ok", "read", "nil")
        for text, expected in [
                (known + event(1, "invoke", "cas", "[1 2]"), ":3: operation :cas, expected only reads"),
                (event(1, "invoke", "read", 1) + event(1, "fail", "read", 1), ": all operations failed"),
                (known + event(1, "invoke", "txn", "[[:r 1 nil]]"), ":3: operation :txn"),
                ("1\t:invoke\t:append\t5\n", ":1: operation :append"),
                ('\n1\t:invoke\t:write\t"a\n', ":2: a text in quotes does not end"),
                (event(1, "invoke", "write", "nil"), ":1: a write of nil"),
                (event(1, "invoke", "write", 1) + event(1, "invoke", "read", "nil"),
                 ":2: :invoke of process 1, whose operation in line 1 has not ended"),
                (REGISTER.replace("14", "94") + REGISTER, ":6: time 1000000001 after 9400000000"),
                (event(1, "ok", "write", 1), ":1: :ok of process 1 without :invoke"),
                (known + "{:process 1", ":3: a bracket is not closed"),
                (known + "]", ":3: ']' closes no bracket"),
                (known + "{:process 1 :type}", ":3: a key without a value"),
                ('{:client 1}', ":1: no operation, expected a map with :process, :type and :f"),
                ("no history", ": no operations"),
                (event(":nemesis", "info", "start", "nil"), ": no operations")]:
            with self.subTest(text):
                self.refuses(text, expected)


if __name__ == "__main__":
    unittest.main()
