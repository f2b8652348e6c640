"""EDN, the notation of Clojure's data."""

import re
from collections.abc import Iterator
from typing import Any

from ..messages import Refusal

TOKEN = re.compile(r"""[\s,]+ | ;[^\n]*
    | (?P<string> "(?:[^"\\]|\\.)*" )
    | (?P<discard> \#_ )
    | (?P<open> \#?\{ | [\[(] )
    | (?P<close> [\])}] )
    | (?P<tag> \#[^\s,;"()\[\]{}]* )
    | (?P<atom> \\.[^\s,;"()\[\]{}]* | [^\s,;"()\[\]{}]+ )""", re.VERBOSE | re.DOTALL)
CLOSING = {"(": ")", "[": "]", "{": "}", "#{": "}"}
ESCAPES = {"n": "\n", "t": "\t", "r": "\r"}
DISCARD = object()  # stands before a form that does not count


class Symbol(str):
    """A keyword, a symbol, or a number that is not whole, as it is written."""


def read_forms(text: str, first: int = 1) -> Iterator[tuple[int, Any]]:
    """Yields each form with its line. Of a list around them all, it yields what the list holds."""
    lists = 0
    stack: list[tuple[str, int, list[Any]]] = [("", first, [])]  # what is open: bracket, line and content
    for line, kind, token in _tokens(text, first):
        value: Any
        if kind == "open":
            if len(stack) == 1 and token in "[(" and not lists:
                lists = 1
            else:
                stack.append((token, line, []))
            continue
        if kind == "close" and len(stack) == 1 and lists:
            lists = 0
            continue
        if kind == "close":
            if CLOSING.get(stack[-1][0]) != token:
                raise Refusal(f"{token!r} closes no bracket, expected data in EDN", line)
            bracket, line, items = stack.pop()
            value = _map(items, line) if bracket == "{" else items
        else:
            value = DISCARD if kind == "discard" else _atom(token)
        around = stack[-1][2]
        if around and around[-1] is DISCARD and value is not DISCARD:
            around.pop()
        elif len(stack) == 1 and value is not DISCARD:
            yield line, value
        else:
            around.append(value)
    if lists or len(stack) > 1:
        raise Refusal("a bracket is not closed, expected the whole history", stack[-1][1])


def _tokens(text: str, line: int) -> Iterator[tuple[int, str, str]]:
    """Yields line, kind and text of each token, without blanks, comments and the tags of types."""
    at = 0
    while at < len(text):
        token = TOKEN.match(text, at)
        if not token:
            raise Refusal("a text in quotes does not end, expected the whole history", line)
        if token.lastgroup not in (None, "tag"):
            yield line, str(token.lastgroup), token[0]
        line += token[0].count("\n")
        at = token.end()


def _map(items: list[Any], line: int) -> dict[Any, Any]:
    if len(items) % 2:
        raise Refusal("a key without a value, expected pairs in braces", line)
    return {key if isinstance(key, str) else str(key): value for key, value in zip(items[::2], items[1::2])}


def _atom(token: str) -> Any:
    if token.startswith('"'):
        return re.sub(r"(?s)\\(.)", lambda escape: ESCAPES.get(escape[1], escape[1]), token[1:-1])
    if re.fullmatch(r"[+-]?\d+N?", token):
        return int(token.rstrip("N"))
    return None if token == "nil" else Symbol(token)
