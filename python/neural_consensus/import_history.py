"""Makes a history.ndjson for check-history of a history of Jepsen."""

import json

from neural_consensus.importers.jepsen import read_history
from neural_consensus.importers.output import converted
from neural_consensus.messages import prepare_output, refusing
from neural_consensus.importers.text import read_text
from neural_consensus.usage.import_history import parser


def seconds(nanoseconds: int | None) -> str:
    return "-1" if nanoseconds is None else f"{nanoseconds // 10**9}.{nanoseconds % 10**9:09}"


def main() -> None:
    options = parser().parse_args()
    with refusing(options.file), converted(options.out, options.file) as out:
        for operation in read_history(read_text(options.file)):
            name = "put" if operation.is_put else "get"
            key, value = (json.dumps(text, ensure_ascii=False) for text in (operation.key, operation.value))
            print(f'{{"client":{operation.client},"op":"{name}","key":{key},"value":{value},'
                  f'"call":{seconds(operation.call)},"ret":{seconds(operation.ret)}}}', file=out)


if __name__ == "__main__":
    prepare_output()
    main()
