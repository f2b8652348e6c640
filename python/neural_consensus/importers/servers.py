"""Numbers for servers that have names in a recording."""

from .names import Spellings
from ..messages import Refusal


class Servers:
    """Gives names the numbers 1, 2, ... in their order, except for one that is taken."""

    def __init__(self, taken: int | None) -> None:
        self._taken = taken
        self._has_numbers: bool | None = None
        self._spellings = Spellings()
        self.names: dict[str, int] = {}

    def number(self, column: str, text: str) -> int:
        if self._has_numbers is None:
            self._has_numbers = text.isdecimal()
        if self._has_numbers:
            if not text.isdecimal() or int(text) == 0:
                raise Refusal(f"{column} {text!r}, expected a number from 1 up, as others have")
            return int(text)
        if not text:
            raise Refusal(f"no {column}, expected a server")
        text = self._spellings.first(text)
        if text not in self.names:
            number = next(reversed(self.names.values()), 0) + 1
            self.names[text] = number + (number == self._taken)
        return self.names[text]
