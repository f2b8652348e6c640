# SPDX-License-Identifier: MIT
"""No reader in the module bypasses NoteUsedFile(), or a sweep would keep a run whose input has changed."""

import re
import unittest
from pathlib import Path

MODULE = Path(__file__).resolve().parents[3] / "contrib/neural-consensus"
READS = re.compile(r"std::i?fstream|std::filebuf|\b(fopen|gzopen|H5Fopen|mmap|openat|popen)\(|O_RD(ONLY|WR)"
                   r"|(jit|torch)::load|pickle_load|read_(xml|ini|json|info)\(")
NOTES = re.compile(r"\b(NoteUsedFile|OwnOrShippedFile|ShippedFile)\(")

# Readers without a note of their own, by the beginning of their path.
EXEMPT = {
    "model/codec/input-file.cc": "its parts read for InputFile, which notes the file",
    "model/detector/learning/neural-hdf5-file.cc": "only training reads a corpus",
    "programs/files/run-folder.cc": "it reads the folder of results",
    "programs/report/study-data.cc": "it reads results",
    "programs/scenario/consensus-results-helper.cc": "it reads the command line of its process",
    "programs/real/": "it opens devices and namespaces",
}


def unnoted_readers(source):
    """The call in each function or class that opens a file for reading, and notes none."""
    blocks = re.split(r"^}.*$", re.sub(r"//.*|/\*(?s:.*?)\*/", "", source), flags=re.M)
    return [READS.search(block)[0] for block in blocks if READS.search(block) and not NOTES.search(block)]


class Readers(unittest.TestCase):
    def test_each_reader_notes_its_file_or_is_exempt_for_a_reason(self):
        sources = [file for folder in ("model", "helper", "topology", "programs")
                   for file in (MODULE / folder).rglob("*") if file.suffix in (".h", ".cc")]
        found = [str(file.relative_to(MODULE)) for file in sources if unnoted_readers(file.read_text())]
        self.assertEqual([file for file in found if not file.startswith(tuple(EXEMPT))], [],
                         "read through codec::InputFile, or call codec::NoteUsedFile()")
        self.assertEqual([path for path in EXEMPT if not any(file.startswith(path) for file in found)], [])

    def test_a_note_in_another_function_or_in_a_comment_does_not_count(self):
        noted = "void A()\n{\n    NoteUsedFile(path);\n    std::ifstream file(path);\n}\n"
        unnoted = "void B()\n{\n    // NoteUsedFile(path)\n    torch::jit::load(path);\n}\n"
        self.assertEqual(unnoted_readers(noted + unnoted), ["jit::load"])
