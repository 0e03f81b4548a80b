"""A Hypothesis strategy that mutates valid examples."""

import re
from collections.abc import Sequence
from random import Random

from hypothesis import strategies

LONGEST = 60_000  # characters; a script may have a few more
NUMBERS = (
    "0", "-0", "-1", "00", "08", "0.5", ".", "-", "255", "256", "55296", "65536", "1114112", "999999", "999999999",
    *(str(sign * 2**bits + off) for bits in (31, 32, 53, 63, 64) for sign in (1, -1) for off in (-1, 0)),
    "1e18", "1e100", "1e308", "1e999", "-1e999", "1e-999", "1e999999999", "0x7fffffffffffffff", "NaN", "Inf", "-inf",
    "9" * 40, "9" * 60, "9" * 400, "9" * 5000, "0" * 5000, "0." + "0" * 5000 + "1", "1_0", "٣", "３", "²", "Ⅷ", "삼",
)
TEXTS = (
    "", '""', "''", " ", "\n", "\t", "\r", "\0", "\x1b", "\x1c", "\x85", "\u00a0", "\u3000", "\u2028", "\ufeff", "한글",
    "ß", "İ", "😀", "\ud800", "\udcff", "\uf780", r"\ud800", r"\udfff", r"\U00110000", r"\0", r"\777", r"\xff", "%ff",
    "%c", "%999999999d", "%.999999999f", "%*d", "{999999999}", "(a|aa)+$", "(.*)*x", "[z-a]", "a" * 5000, "null",
    "true", "[]", "{}", "..", "/", "~", *"\\\"'`$%&*+,-.:;<=>?@^|!#()[]{}",
)
BRACKETS = (
    ("(", ")"), ("[", "]"), ("{", "}"), ("{ ", "; }"), ("$(", ")"), ('"$(', ')"'), ("${a:-", "}"), ("$((", "))"),
    ("a[", "]"), ('{"a":', "}"), ("[?(@", ")]"), ("{range .*}", "{end}"), ("abs(", ")"), ("-", ""), ("!", ""),
    ("( ", " )"), ("for i in {1..300}; do ", "; done"), ("for (i = 0; i < 300; i++) ", ""), ("range(300) | ", ""),
)
COUNTS = (2, 3, 10, 30, 100, 400, 3000)
_TOKEN = re.compile(r"[0-9]+|[^\W0-9]+|\s+|.", re.DOTALL)


def mutations(examples: Sequence[str]) -> strategies.SearchStrategy[str]:
    """Hypothesis gives only the seed: its own choices would prefer the first examples and the first changes."""
    randoms = strategies.randoms(use_true_random=True)
    return randoms.map(lambda random: mutated(random.choice(examples), examples, random))


def mutated(text: str, examples: Sequence[str], random: Random) -> str:
    """Returns the text after a few changes, which may take pieces from the examples."""
    for _ in range(random.choice((1, 1, 1, 2, 2, 3, 5))):
        text = _changed(_TOKEN.findall(text), _TOKEN.findall(random.choice(examples)), random)[:LONGEST]
    return text


def _changed(tokens: list[str], others: list[str], random: Random) -> str:
    begin, end = _span(tokens, random)
    piece, other = "".join(tokens[begin:end]), "".join(others[slice(*_span(others, random))])
    match random.choice(("number", "number", "word", "word", "text", "splice", "delete", "repeat", "nest")):
        case "number":
            begin, end = _one([at for at, token in enumerate(tokens) if token.isdigit()] or [begin], random)
            new = random.choice(NUMBERS)
        case "word":
            begin, end = _one([at for at, token in enumerate(tokens) if token.isalpha()] or [begin], random)
            new = random.choice(random.choice((NUMBERS, TEXTS, [each for each in others if each.isalpha()] or TEXTS)))
        case "text":
            new = random.choice(TEXTS) + random.choice(("", piece))
        case "splice":
            new = other + random.choice(("", piece))
        case "delete":
            new = ""
        case "repeat":
            new = piece[:LONGEST // 100] * random.choice(COUNTS)
        case _:
            (opening, closing), count = random.choice(BRACKETS), random.choice((1, *COUNTS))
            new = opening * count + piece + closing * count
    return "".join((*tokens[:begin], new, *tokens[end:]))


def _span(tokens: list[str], random: Random) -> tuple[int, int]:
    if random.random() < 0.1:
        return 0, len(tokens)
    begin = random.randint(0, len(tokens))
    return begin, begin + random.choice((1, 1, 2, 3, 4, 6, 10, 20))


def _one(places: list[int], random: Random) -> tuple[int, int]:
    at = random.choice(places)
    return at, at + 1
