# SPDX-License-Identifier: MIT
"""The examples in Python of earlier commits get the tests of today's (test/compatibility/README.md)."""

from pathlib import Path

ROOT = Path(__file__).parents[3]


def versions_of(name: str) -> list[Path]:
    """Today's example, and the earlier ones that differ from it."""
    today = ROOT / "examples" / name
    earlier = sorted(ROOT.glob(f"test/compatibility/examples-*/{name}"))
    return [today, *(path for path in earlier if path.read_bytes() != today.read_bytes())]
