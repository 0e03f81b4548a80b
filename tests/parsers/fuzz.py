"""Fuzzes the parsers, one after the other, and prints each finding with its shortest input as a Python expression.

    python tests/parsers/fuzz.py [--seconds 30] [--seed N] [PARSER ...]
"""

import argparse
import random
import re
import sys
from pathlib import Path

sys.path[:0] = [str(Path(__file__).parents[1] / folder) for folder in ("node", "images")]

from parser_harness import fuzz  # noqa: E402
from parser_targets import TARGETS  # noqa: E402


def expression(text: str) -> str:
    """Writes a text as Python, with a multiplication for each long repetition."""
    parts, at = [], 0
    for repeated in re.finditer(r"(.{1,40}?)\1{19,}", text, re.DOTALL):
        parts += [repr(text[at:repeated.start()]), f"{repeated[1]!r} * {len(repeated[0]) // len(repeated[1])}"]
        at = repeated.end()
    return " + ".join([*parts, repr(text[at:])])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("parsers", nargs="*", metavar="PARSER", help=f"any of {', '.join(TARGETS)}; all by default")
    parser.add_argument("--seconds", type=float, default=30, help="for each parser")
    parser.add_argument("--seed", type=int, default=random.randrange(10**6), help="a new one by default")
    given, count = parser.parse_args(), 0
    for name in {*given.parsers} - {*TARGETS}:
        parser.error(f"there is no parser {name}; choose from {', '.join(TARGETS)}")
    for name in given.parsers or TARGETS:
        report = fuzz(TARGETS[name], given.seed, seconds=given.seconds)
        print(f"{name}: {report.inputs} inputs with seed {given.seed}, {len(report.findings)} findings", flush=True)
        for finding, text in sorted(report.findings.items()):
            print(f"  {finding}\n    {expression(text)}", flush=True)
        count += len(report.findings)
    return int(count > 0)


if __name__ == "__main__":
    sys.exit(main())
