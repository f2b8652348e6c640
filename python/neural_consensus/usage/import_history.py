# SPDX-License-Identifier: MIT
"""The help and the options of import-history."""

from neural_consensus.importers.options import Parser

DESCRIPTION = """\
Reads a history of Jepsen with reads and writes of registers, and prints it as a history.ndjson
for check-history (doc/reference/files.md). Other operations, such as cas, append and txn, are refused."""

EXAMPLES = """\
examples, each after neural-consensus:
  history.edn, with or without :time        import-history history.edn > history.ndjson
  history.txt, or the log of a test         import-history jepsen.log > history.ndjson

- Registers are keys: the field :key, or the first of the two values that jepsen.independent makes.
- :info, or no completion, means an unknown outcome. Operations that end in :fail are left out.
- Clients count from 1, so process 0 is client 1.
- Without :time, an event is 1 ms later than the one before.
- check-history needs a different value for each write to a register.

Exit status: 0, or 2 after an error
"""


def parser() -> Parser:
    return Parser(DESCRIPTION, EXAMPLES)
