"""Makes a history.ndjson for check-history of a history of Jepsen."""

import json

from neural_consensus.importers.jepsen import read_history
from neural_consensus.importers.options import Parser
from neural_consensus.importers.output import converted
from neural_consensus.importers.program import prepare_output, refusing
from neural_consensus.importers.text import read_text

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


def seconds(nanoseconds: int | None) -> str:
    return "-1" if nanoseconds is None else f"{nanoseconds // 10**9}.{nanoseconds % 10**9:09}"


def main() -> None:
    options = Parser(DESCRIPTION, EXAMPLES).parse_args()
    with refusing(options.file), converted(options.out, options.file) as out:
        for operation in read_history(read_text(options.file)):
            name = "put" if operation.is_put else "get"
            key, value = (json.dumps(text, ensure_ascii=False) for text in (operation.key, operation.value))
            print(f'{{"client":{operation.client},"op":"{name}","key":{key},"value":{value},'
                  f'"call":{seconds(operation.call)},"ret":{seconds(operation.ret)}}}', file=out)


if __name__ == "__main__":
    prepare_output()
    main()
