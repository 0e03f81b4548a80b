"""A seeded sample of `make fuzz` finds nothing, and the harness finds each kind of fault in a broken parser."""

import os

import pytest
from parser_harness import BATCH, MEMORY, Target, fuzz
from parser_targets import TARGETS

pytestmark = pytest.mark.integration


@pytest.mark.parametrize("name", TARGETS)
def test_a_sample_of_changed_examples_finds_nothing(name: str) -> None:
    report = fuzz(TARGETS[name], 1, batches=1, cpu_s=60)
    assert report.findings == {} and report.inputs == BATCH


def nested() -> None:
    nested()


def endless() -> None:
    while True:
        pass


FAULTS = {
    "RecursionError": nested, "MemoryError": lambda: bytes(2 * MEMORY), "KeyError": lambda: {}["key"],
    "Python's own message": lambda: int("9" * 5000), "64-bit": lambda: 2**64, "surrogates": lambda: "\ud800",
}


def test_one_run_collects_every_fault_but_no_refusal() -> None:
    calls = [*FAULTS.values()]

    def parse(text: str) -> object:
        if calls and text.isascii():
            return calls.pop()()
        raise ValueError("this is not a number")

    findings = fuzz(Target(lambda: ["1 + 2"], parse, (ValueError,)), 1, batches=1, cpu_s=60).findings
    assert [sum(fault in finding for finding in findings) for fault in FAULTS] == [1] * len(findings)


@pytest.mark.parametrize(("fault", "finding"), [(endless, "Hang"), (lambda: os._exit(3), "ended with code 3")])
def test_a_hang_and_the_end_of_the_process_are_findings(fault, finding: str) -> None:
    calls = [fault]
    report = fuzz(Target(lambda: ["1 + 2"], lambda text: calls and calls.pop()()), 1, batches=1, cpu_s=0.2)
    assert any(finding in each for each in report.findings)
