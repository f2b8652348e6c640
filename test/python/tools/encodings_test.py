# SPDX-License-Identifier: MIT
"""Text is UTF-8. The tools refuse another encoding, and say how to convert it."""

import gzip
import os
import re
import subprocess
from pathlib import Path

from importing import run
from sweeping import InFolder

COMMAND = Path(__file__).resolve().parents[3] / "scripts/neural-consensus"
REFUSAL = ("is not UTF-8 text: convert it with iconv -f ENCODING -t UTF-8, "
           "where ENCODING may be UTF-16 or WINDOWS-1252\n")
NETWORK = "from,to,rtt_ms\nKöln,Ulm,4\n"
RECORDING = "observer,target,sent_s,arrived_s\nKöln,Ulm,1,1.5\nKöln,Ulm,2,2.5\n"
IMPORTS = {
    "import-network": NETWORK,
    "import-recording": RECORDING,
    "import-history": '0 :invoke :write "Köln"\n0 :ok :write "Köln"\n',
    "import-pauses": "Köln\n[1.000s][info][gc] GC(0) Pause Young (Normal) 9M->2M(64M) 3.000ms\n",
}
PING = "[{0}.5] 64 bytes from köln (192.0.2.7): icmp_seq={0} ttl=64 time=500 ms\n"


class Encodings(InFolder):
    def test_the_named_conversion_gives_the_result_of_the_clean_file(self):
        for tool, text in IMPORTS.items():
            clean = run(tool, text)
            self.assertEqual(clean.status, 0, clean.said)
            for encoding in ("UTF-16", "WINDOWS-1252"):
                with self.subTest(tool, encoding=encoding):
                    refused = run(tool, text.encode(encoding))
                    self.assertEqual(refused, (2, [], f"{tool}: FILE {REFUSAL}"))
                    command = re.search("iconv [^,]*", refused.said)[0].replace("ENCODING", encoding)
                    converted = subprocess.check_output(command.split(), input=text.encode(encoding))
                    self.assertEqual(run(tool, converted), clean)

    def test_a_byte_order_mark_changes_nothing(self):
        for tool, text in IMPORTS.items():
            with self.subTest(tool):
                self.assertEqual(run(tool, text.encode("utf-8-sig")), run(tool, text))

    def test_utf_16_is_refused_without_a_mark_or_an_accent_and_inside_gzip(self):
        for tool, text in [*IMPORTS.items(), ("import-recording", PING.format(1))]:
            for encoding in ("utf-16-le", "utf-16-be"):
                data = text.replace("ö", "oe").encode(encoding)
                for content in (data, gzip.compress(data)):
                    with self.subTest(tool, encoding=encoding):
                        self.assertEqual(run(tool, content), (2, [], f"{tool}: FILE {REFUSAL}"))

    def test_a_letter_at_the_end_of_a_long_table_leaves_no_file(self):
        rows = "".join(f"{second},{second}.5,Ulm\n" for second in range(2000))
        content = f"sent_s,arrived_s,place\n{rows}2000,2000.5,Köln\n".encode("cp1252")
        done = run("import-recording", content, "--out=out.csv")
        self.assertEqual((done, os.listdir()), ((2, [], f"import-recording: FILE {REFUSAL}"), []))

    def test_other_letters_in_a_log_of_ping_are_replaced(self):
        log = "".join(map(PING.format, (1, 2, 3)))
        for tool in ("import-network", "import-recording"):
            with self.subTest(tool):
                done = run(tool, log.encode("cp1252"))
                self.assertEqual((done.status, len(done.lines)), (0, 4), done.said)
                self.assertEqual(done, run(tool, log.replace("ö", "\ufffd")))

    def test_the_other_tools_refuse_in_the_same_words_and_write_nothing(self):
        self.write("a.yaml", "options: {config: given.txt}\n")
        for line, text in [("sweep given.txt", "options: {nodes: 3} # Köln\n"),
                           ("sweep a.yaml", "nodes = 3 # Köln\n"),
                           ("compare --cases=given.txt", "Köln: {topology: lan}\n"),
                           ("compare --config=given.txt", "nodes = 3 # Köln\n"),
                           ("compare --recording=given.txt", RECORDING),
                           ("adapt --out=model.ncm --recording=given.txt", RECORDING),
                           ("compare-silences given.txt", RECORDING),
                           ("recommend-timeouts --system=etcd given.txt", RECORDING)]:
            for encoding in ("utf-16", "cp1252"):
                with self.subTest(line, encoding=encoding):
                    self.write("given.txt", text.encode(encoding))
                    done = subprocess.run([COMMAND, *line.split()], capture_output=True, text=True)
                    self.assertEqual((done.returncode, done.stdout), (2, ""), done.stderr)
                    self.assertRegex(done.stderr, rf"\Aneural-consensus \S+: \S*given.txt {REFUSAL}\Z")
                    self.assertEqual(sorted(os.listdir()), ["a.yaml", "given.txt"])
