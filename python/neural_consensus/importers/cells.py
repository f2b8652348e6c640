"""Names in cells of tables that people open in spreadsheets."""

import re

NUMBER = re.compile(r"[+-]?(\d+([.,]\d*)?|[.,]\d+)([eE][+-]?\d+)?")


def as_text(name: str) -> str:
    """Puts an apostrophe before a name that a spreadsheet would run as a formula, such as =1+1."""
    is_formula = name.startswith(("=", "+", "-", "@", "\t", "\r")) and not NUMBER.fullmatch(name)
    return f"'{name}" if is_formula else name


def without_mark(cell: str) -> str:
    """Returns the name for which `as_text` wrote this cell."""
    return cell[1:] if cell.startswith("'") and as_text(cell[1:]) == cell else cell
