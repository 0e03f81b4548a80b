"""What the fields of forms accept, and what they say about a value that is easily misread."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from orrery.kernel import localized
from orrery.machinery import quantity

MOST_REPLICAS = 10_000

_NUMBER = r"([0-9]*\.?[0-9]+)"
_WRITTEN_SIZE = re.compile(  # such as "1 GB", "512mb" or "2기가"
    rf"{_NUMBER} *(?:([kmgt])(?:i|ilo|ega|iga|era)?(?:b|bytes?)?|([킬메기테])[로가라](?:바이트)?)", re.I | re.A
)
_KOREAN_PREFIXES = dict(zip("킬메기테", "KMGT", strict=True))
_LEAST_USUAL_BYTES, _MOST_USUAL_GIB, _MOST_USUAL_CPUS = 1 << 20, 32, 64


def _nothing(text: str) -> str:
    return ""


@dataclass(frozen=True, slots=True)
class ValueRule:
    """`problem` says what to enter instead of a value, and `remark` what an accepted one means. Both return "" for most
    values. The API server judges the rest."""

    problem: Callable[[str], str] = _nothing
    remark: Callable[[str], str] = _nothing
    is_number: bool = False


def accepting(accepts: Callable[[str], object], remedy: str, *, is_number: bool = False) -> ValueRule:
    return ValueRule(lambda text: "" if accepts(text) else remedy, is_number=is_number)


def numbers(least: int, most: int) -> ValueRule:
    remedy = localized("enter a whole number from {least} to {most}", least=str(least), most=str(most))
    return accepting(
        lambda text: re.fullmatch(r"0|-?[1-9][0-9]{0,18}", text) and least <= int(text) <= most, remedy,
        is_number=True,
    )


def _is_amount(text: str) -> bool:
    return re.match(_NUMBER, text) is not None and quantity.is_valid(text)


def _size_problem(text: str) -> str:
    if _is_amount(text):
        return ""
    if (written := _WRITTEN_SIZE.fullmatch(text)) is None:
        return localized("enter an amount such as 128Mi, 500M or 1Gi")
    number, prefix = written[1], written[2].upper() if written[2] else _KOREAN_PREFIXES[written[3]]
    return localized(
        "enter {decimal} or {binary}", decimal=number + prefix.replace("K", "k"), binary=f"{number}{prefix}i",
    )


def _size_remark(text: str) -> str:
    written = re.fullmatch(f"{_NUMBER}(m?)", text)
    if written is None or not 0 < quantity.units(text) < _LEAST_USUAL_BYTES:
        return ""
    if written[2]:
        return localized(
            "{text} means {bytes} bytes, because m is a thousandth. For mebibytes, enter {number}Mi.",
            text=text, bytes=f"{quantity.milli(text) / 1000:,.3f}".rstrip("0").rstrip("."), number=written[1],
        )
    usual = text + ("Gi" if quantity.units(text) <= _MOST_USUAL_GIB else "Mi")
    if quantity.milli(text) == 1000:
        return localized("{text} means 1 byte. If you meant more, add a unit, as in {usual}.", text=text, usual=usual)
    return localized("{text} means {text} bytes. If you meant more, add a unit, as in {usual}.", text=text, usual=usual)


def _cpu_remark(text: str) -> str:
    written = re.fullmatch(f"{_NUMBER}(Mi?)?", text)
    if written is None or quantity.units(text) <= _MOST_USUAL_CPUS:
        return ""
    return localized(
        "{text} means {count} whole CPUs. For thousandths of a CPU, enter {number}m.",
        text=text, count=f"{quantity.units(text):,}", number=written[1],
    )


def optional(rule: ValueRule) -> ValueRule:
    """Returns a rule that also accepts an empty field."""
    return replace(rule, problem=lambda text: text and rule.problem(text))


NUMBER, PORT = numbers(0, MOST_REPLICAS), numbers(1, 65_535)
AMOUNT = accepting(_is_amount, localized("enter an amount such as 250m or 2"))
CPU, SIZE = ValueRule(AMOUNT.problem, _cpu_remark), ValueRule(_size_problem, _size_remark)
TEXT = ValueRule()
# To kubectl, a dash at the start means an option, a dash at the end a removal, and = and , separate values.
WORD = accepting(
    re.compile(r"(?!-)[^\s=,]+(?<!-)").fullmatch,
    localized("enter a single word without spaces, commas or = signs; it must not start or end with a dash"),
)
OPTIONAL_WORD = optional(WORD)


def amount_of(resource: str) -> ValueRule:
    """Returns the rule for an amount of a resource, such as "cpu" or "requests.memory"."""
    if resource.endswith("cpu"):
        return CPU
    return SIZE if re.search("memory|storage|hugepages|sizeLimit", resource) else AMOUNT
