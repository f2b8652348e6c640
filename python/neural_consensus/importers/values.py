"""Numbers, units, rates, shares and times as people write them. Numbers keep all their digits."""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable
from decimal import Decimal
from functools import lru_cache
from itertools import accumulate
from typing import TypeVar

from .dates import Dates
from ..messages import Refusal, note

# Signals travel at two thirds of the speed of light in optical fibre: glass has a refractive index of 1.5.
KM_PER_MS = Decimal("299.792458") * 2 / 3
MS_PER = {"ns": Decimal("1e-6"), "us": Decimal("1e-3"), "ms": Decimal(1), "s": Decimal(1000),
          "km": 1 / KM_PER_MS}
UNITS = {
    **dict.fromkeys(["ns", "nsec", "nanos", "nanosecond", "nanoseconds"], "ns"),
    **dict.fromkeys(["us", "μs", "usec", "micros", "microsecond", "microseconds"], "us"),
    **dict.fromkeys(["ms", "msec", "millis", "millisecond", "milliseconds"], "ms"),
    **dict.fromkeys(["s", "sec", "secs", "second", "seconds"], "s"),
    **dict.fromkeys(["km", "kilometre", "kilometres", "kilometer", "kilometers"], "km"),
}
MS_PER_TIME = {unit: MS_PER[unit] for unit in ("ns", "us", "ms", "s")} | {
    "min": Decimal(60_000), "h": Decimal(3_600_000), "d": Decimal(86_400_000)}
TIME_UNITS = {word: unit for word, unit in UNITS.items() if unit != "km"} | {
    "min": "min", "minutes": "min", "h": "h", "hours": "h", "days": "d"}
LOSS_UNITS = {**dict.fromkeys(["percent", "percentage", "pct", "perc", "prozent"], "percent"),
              **dict.fromkeys(["share", "ratio", "fraction", "probability"], "share")}
LIKE_A_LATENCY = re.compile(r"(\d+([.,' \u202f]\d{3})*([.,]\d*)?|[.,]\d+)(e[+-]?\d+)?\s*"
                            f"({'|'.join(UNITS)})?", re.IGNORECASE)
MISSING = re.compile(r"|[-–—*?]+|[xX]+|#?n/?a|<na>|nan|null|none|nil|lost|timeout", re.IGNORECASE)
MINUS_ONE = re.compile(r"-1([.,]0*)? ?([mun]?s)?", re.IGNORECASE)  # a lost ping, as RIPE Atlas writes it
NUMBER = re.compile(r"[+-]?(\d[\d.,]*|[.,]\d+)([eE][+-]?\d\d?)?")
GROUPED = re.compile(r"[+-]?[1-9]\d{0,2}([.,]\d{3})+")
RATE = re.compile(r"(?P<number>(?:[eE]-|[\d.,eE+])+)\s*(?P<prefix>[kKmMgGtT]?)(?P<binary>i?)"
                  r"(?P<unit>[Bb]ytes?|[Bb]its?|[Bb]?)(ps|/s|/sec)?")
RATE_UNIT = re.compile(r"(?<![^\W_])[kKmMgGtT]?i?(?:[Bb](?:ps|/s|/sec)|(?:[Bb]its?|[Bb]ytes?)(?:ps|/s|/sec)?)"
                       r"(?![^\W_])", re.IGNORECASE)
COMPACT_DATE = re.compile(r"(20\d\d)([01]\d)([0-3]\d)([0-2]\d)([0-5]\d)([0-5]\d)")
LONGEST = 60_000  # ms, which is what a topology file may have
LATEST = 9_000_000_000  # seconds since 1970, in the year 2255
YEAR = 365 * 86400  # s
EPOCHS = [(unit, LATEST // 9 * 1000 / MS_PER[unit], LATEST * 1000 / MS_PER[unit])
          for unit in ("s", "ms", "us", "ns")]  # with the least and the greatest time since 1970

Number = TypeVar("Number", float, Decimal)


def words_of(name: str) -> list[str]:
    """The words of a column's name: sending_region, latencyMs, "Average (ms)"."""
    return re.findall(r"[^\W\d_]+", re.sub(r"(?<=[a-z])(?=[A-Z])", " ", name).replace("µ", "μ").lower())


def unit_in(name: str, units: dict[str, str] = UNITS) -> str | None:
    """The unit that the name of a column says."""
    return next((units[word] for word in reversed(words_of(name)) if word in units), None)


def kind_in(name: str) -> str | None:
    """Whether the name of a column says that its latencies are round trips, or one way."""
    words = words_of(name)
    if {"rtt", "ping", "round", "roundtrip"} & set(words):
        return "rtt"
    return "one-way" if {"delay", "owd", "oneway"} & set(words) or "one way" in " ".join(words) else None


def rate_unit_in(name: str) -> str | None:
    """The unit of rates that the name of a column says, such as Mbps in rate_Mbps or "rate (Mbps)"."""
    found = RATE_UNIT.search(re.sub(r"(?<=[a-z])(?=[A-Z])", " ", name))
    return found[0] if found else None


def loss_unit_in(name: str) -> str | None:
    """Whether the name of a column says that its losses are shares, or percentages."""
    return "percent" if "%" in name else unit_in(name, LOSS_UNITS)


@lru_cache(maxsize=4096)
def is_missing(text: str) -> bool:
    return MISSING.fullmatch(text) is not None


@lru_cache(maxsize=4096)
def is_no_latency(text: str) -> bool:
    return is_missing(text) or MINUS_ONE.fullmatch(text) is not None


class Numbers:
    """Reads the numbers of one file, all of which have the same decimal mark."""

    def __init__(self, separator: str = ",") -> None:
        # Spreadsheets separate cells by semicolons where the comma is the decimal mark.
        self._may_be_grouped = separator != ";"
        self.mark = ""  # until a number has one

    def read(self, text: str) -> Decimal | None:
        """Returns nothing for what is no number, and refuses what may be one of two."""
        if text.isdecimal() or (self.mark == "." and text.replace(".", "", 1).isdecimal()):
            return Decimal(text)
        if not NUMBER.fullmatch(text):
            text = re.sub(r"(?<=\d)[ \xa0\u202f'](?=\d{3}(\D|$))", "", text)
        if not NUMBER.fullmatch(text):
            return None
        last = max(text.rfind("."), text.rfind(","))
        if last < 0:
            return Decimal(text)
        mark = text[last]
        other = "." if mark == "," else ","
        if text.count(mark) > 1 or (self.mark == other and GROUPED.fullmatch(text)):
            return Decimal(text.replace(mark, "")) if GROUPED.fullmatch(text) else None
        is_open = mark == "," and other not in text and not self.mark and self._may_be_grouped
        if is_open and GROUPED.fullmatch(text):
            raise Refusal(f"{text!r} may be {text.replace(',', '.')} or {text.replace(',', '')}, "
                          "expected a decimal point or no comma")
        if self.mark == other:
            raise Refusal(f"{text!r} after numbers with {other!r} as the decimal mark, expected one mark")
        self.mark = mark
        return Decimal(text.replace(other, "").replace(mark, "."))


@lru_cache(maxsize=4096)
def latency(text: str, unit: str | None, numbers: Numbers) -> Decimal:
    """Returns a latency in ms. A unit beside the number counts before the given one."""
    found = re.fullmatch(r"(.*?\d[.]?)\s*([^\W\d_]*)", text)
    number = numbers.read(found[1]) if found else None
    own = UNITS.get(found[2].replace("µ", "μ").lower()) if found and found[2] else unit
    if number is None or number < 0 or (found and found[2] and not own):
        raise Refusal(f"latency {text!r}, expected a number such as 5 or 5ms")
    if not own:
        raise Refusal(f"latency {text!r} has no unit, expected --unit=ms, or another of s, ms, us, ns")
    if number * MS_PER[own] > LONGEST:
        raise Refusal(f"latency {text!r} in {own}, expected at most 60 s; --unit sets the unit")
    return round(number * MS_PER[own], 6)


def zero_is_lost(latencies: Iterable[Decimal]) -> bool:
    """Monitoring systems write a lost ping as 0. It is a rounded latency only beside others that are hardly
    more."""
    others = list(filter(None, latencies))
    return not others or min(others).scaleb(max(len(plain(one).partition(".")[2]) for one in others)) > 2


def _without_capitals(text: str) -> str:
    """In capitals, the B of a rate no longer tells bits from bytes."""
    if re.search("B/S(EC)?$", text):
        raise Refusal(f"{text!r} may be bits or bytes, expected a unit such as Mbit/s or MB/s")
    return text.lower() if re.search("BPS|BIT|BYTE", text) else re.sub("(?i)(ps|/s|/sec)$", "ps", text)


def rate(text: str, unit: str | None) -> int | None:
    """Returns a rate such as "10 Mbit/s" in bit/s. A bare number has the given unit, such as Mbps."""
    found = RATE.fullmatch(_without_capitals(text))
    if found and not found["prefix"] and not found["unit"]:
        if not unit:
            raise Refusal(f"rate {text!r} has no unit, expected --rate-unit=Mbps or another, or "
                          "--rate-unit=none to leave rates out")
        if unit == "none":
            return None
        found = RATE.fullmatch(text + _without_capitals(unit))
    number = Numbers().read(found["number"]) if found else None
    if not found or number is None:
        raise Refusal(f"rate {text!r}, expected a rate such as 100Mbps")
    power = " kmgt".index(found["prefix"].lower() or " ")
    bits = 8 if "yte" in found["unit"] or found["unit"] == "B" else 1
    return int(number * (1024 if found["binary"] else 1000) ** power * bits)


def loss(text: str, name: str = "", chosen: str | None = None) -> Decimal:
    """Returns a share of lost packets between 0 and 1, written as 0.01 or 1%. A bare number has the chosen
    unit, or that of its column's name."""
    unit = chosen or loss_unit_in(name)
    is_percent = text.endswith("%") or unit == "percent"
    number = Numbers().read(text.rstrip("% "))
    if number is None or not 0 <= number <= (100 if is_percent else 1):
        raise Refusal(f"loss {text!r}, expected a share from 0 to 1, or a percentage such as 1%; "
                      "--loss-unit=percent reads bare numbers as percentages")
    if not is_percent and not unit and number:
        raise Refusal(f"{text} in {name!r} may be {plain(100 * number)} % or {plain(number)} %, expected "
                      "--loss-unit=share or --loss-unit=percent")
    return number / 100 if is_percent else number


def position(latitude: str, longitude: str) -> tuple[float, float] | None:
    """Returns coordinates in degrees; nothing for those of a picture, which some files have instead."""
    try:
        found = float(latitude), float(longitude)
    except ValueError:
        raise Refusal(f"coordinates {latitude!r} and {longitude!r}, expected degrees such as 48.2") from None
    if abs(found[0]) <= 90 and abs(found[1]) <= 180:
        return found
    note("coordinates beyond 90 degrees of latitude or 180 of longitude are left out, as those of a picture")
    return None


def unit_of_epoch(number: Decimal) -> str | None:
    """The unit in which a number is a time since 1970 that somebody can have measured, if there is one."""
    for unit, least, greatest in EPOCHS:
        if least < number < greatest:
            return unit
    return None


def moment_of(text: str, unit: str | None, numbers: Numbers, dates: Dates | None = None) -> Decimal:
    """Returns the seconds of a date or a number. Without a unit, a number tells its own if it is a time since
    1970, and is seconds otherwise."""
    number = numbers.read(text)
    if number is not None and number >= 0:
        return seconds_of(number, unit or unit_of_epoch(number) or "s")
    moment = (dates or Dates()).read(text)
    if moment is None or not 0 <= moment <= LATEST:
        raise Refusal(f"time {text!r}, expected seconds, or a date such as 2020-09-13 12:26:40")
    return moment


def seconds_of(time: Decimal, unit: str) -> Decimal:
    seconds = time if unit == "s" else time * MS_PER_TIME[unit] / 1000
    if seconds > LATEST:
        if date := COMPACT_DATE.fullmatch(str(time)):
            spelt = "{}-{}-{} {}:{}:{}".format(*date.groups())
            raise Refusal(f"time '{time}' in {unit}, expected a date with separators, as {spelt}, or "
                          "--time-unit if it is no date")
        hint = ("the unit belongs in the name of the column, as in time_ms" if unit == "s" else
                "--time-unit names another unit")
        raise Refusal(f"time '{time}' in {unit}, expected at most {LATEST} s; {hint}")
    return seconds


def median_of(counts: Counter[Number]) -> Number:
    """Of values that are counted, because a list of all would be long."""
    values = sorted(counts)
    totals = list(accumulate(counts[value] for value in values))
    low, high = (values[bisect_right(totals, place // 2)] for place in (totals[-1] - 1, totals[-1]))
    return (low + high) / 2


def plain(number: Decimal) -> str:
    """All digits of a number, without an exponent or zeros at the end."""
    text = f"{number:f}"
    return text.rstrip("0").rstrip(".") if "." in text else text
