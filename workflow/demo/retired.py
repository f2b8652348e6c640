# SPDX-License-Identifier: MIT
"""Settings of the training that the demo had before the plan took its place."""

import copy
import sys
from typing import Any

OF_DEMO = ("families", "faults")
OF_SIZE = ("families", "duration", "train_seeds", "test_seeds", "training")


def without_retired(given: dict[str, Any]) -> dict[str, Any]:
    """What the command line says, less these keys; a warning names them."""
    rest = copy.deepcopy(given)
    demo = rest.get("demo")
    if isinstance(demo, dict):
        sizes = demo.get("sizes", {})
        tables = [(demo, OF_DEMO), *((size, OF_SIZE) for size in sizes.values() if isinstance(size, dict))]
        found = [key for table, keys in tables for key in keys if table.pop(key, None) is not None]
        if found:
            print(f"workflow.sh: the demo no longer reads {', '.join(found)}: the training's settings are in "
                  "configs/default.yaml", file=sys.stderr)
    return rest
