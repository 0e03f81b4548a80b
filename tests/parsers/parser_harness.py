"""Feeds a parser with changed examples in a child process that has limited memory and CPU time.

A finding is any exception other than the parser's own refusal, a hang, or a result that does not fit into a trace
event. Findings count as the same if they have the same type and come from the same line of the product.
"""

import math
import multiprocessing
import resource
import signal
import time
import traceback
import warnings
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from multiprocessing.connection import Connection
from pathlib import Path
from typing import NamedTuple

import hypothesis
import orjson
import psutil
from parser_mutations import mutations

import orrery
from orrery.kernel.trace import plain

MEMORY = 512 << 20  # bytes that the child may add to what it starts with
CPU_S = 5.0  # for one input
BATCH = 100  # inputs for each seed of Hypothesis
_PRODUCT = str(Path(orrery.__file__).parent)
_FROM_PYTHON = ("invalid literal for", "Exceeds the limit", "could not convert", "cannot convert", "math domain error",
                "math range error", "codec can't", "not in range", "values to unpack")


class Target(NamedTuple):
    """`call` parses and evaluates a text, and returns what a user would see. `refusals`: the exact types of the
    exceptions that it may raise."""

    examples: Callable[[], Sequence[str]]
    call: Callable[[str], object]
    refusals: tuple[type[Exception], ...] = ()


@dataclass
class Report:
    """`findings`: the shortest input for each."""

    inputs: int = 0
    findings: dict[str, str] = field(default_factory=dict)

    def add(self, finding: str, text: str) -> None:
        self.findings[finding] = min(text, self.findings.get(finding, text), key=len)


class Hang(BaseException):
    """An input has used up its CPU time."""


def fuzz(
    target: Target, seed: int, *, seconds: float = math.inf, batches: float = math.inf, cpu_s: float = CPU_S
) -> Report:
    """Tries batches of inputs until either limit is reached. If the child dies, a new one takes the next batch."""
    report, end_s, batch, examples = Report(), time.monotonic() + seconds, 0, target.examples()
    while batch < batches and time.monotonic() < end_s:
        reader, writer = multiprocessing.Pipe(duplex=False)
        child = multiprocessing.get_context("fork").Process(
            target=_work, args=(target, examples, seed, batch, batches, end_s, cpu_s, reader, writer), daemon=True
        )
        child.start()
        writer.close()
        text = ""
        with reader:
            try:
                while True:
                    batch, text, finding = reader.recv()
                    if finding:
                        report.add(finding, text)
                    else:
                        report.inputs += 1
            except EOFError:
                child.join()
        if child.exitcode == 0:
            break
        report.add(f"the process ended with code {child.exitcode}", text)
        batch += 1
    return report


def _work(
    target: Target, examples: Sequence[str], seed: int, batch: int, batches: float, end_s: float, cpu_s: float,
    reader: Connection, parent: Connection,
) -> None:
    """Sends each input before it is tried, so that the parent knows which one has killed the process."""
    reader.close()  # so that sending fails, and ends this process, if the parent is killed
    _limit(resource.RLIMIT_AS, psutil.Process().memory_info().vms + MEMORY)
    _limit(resource.RLIMIT_CORE, 0)
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent ends this process
    warnings.simplefilter("error", FutureWarning)  # a pattern that another Python would read differently

    def attempt(text: str) -> None:
        _limit(resource.RLIMIT_CPU, math.ceil(time.process_time() + 3 * cpu_s + 1))  # for a hang in C code
        if time.monotonic() < end_s:
            parent.send((batch, text, ""))
            if finding := finding_of(target, text, cpu_s):
                parent.send((batch, text, finding))

    settings = hypothesis.settings(
        max_examples=BATCH, database=None, deadline=None, derandomize=False, phases=[hypothesis.Phase.generate],
        suppress_health_check=list(hypothesis.HealthCheck),
    )
    test = settings(hypothesis.given(mutations(examples))(attempt))
    while batch < batches and time.monotonic() < end_s:
        hypothesis.seed(f"{seed}/{batch}")(test)()
        batch += 1


def _limit(kind: int, most: int) -> None:
    _, hard = resource.getrlimit(kind)
    resource.setrlimit(kind, (most if hard == resource.RLIM_INFINITY else min(most, hard), hard))


def finding_of(target: Target, text: str, cpu_s: float = CPU_S) -> str:
    """Says what goes wrong with this input, and where; "" if nothing does."""
    signal.signal(signal.SIGPROF, _interrupt)
    signal.setitimer(signal.ITIMER_PROF, cpu_s)
    try:
        result = target.call(text)
    except BaseException as error:  # also a hang, and a panic in a library that is written in Rust
        if type(error) not in target.refusals:
            return _described(error)
        result = str(error)
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
    if any(words in str(result) and words not in text for words in _FROM_PYTHON):
        return f"Python's own message: {next(words for words in _FROM_PYTHON if words in str(result))}"
    if _encoding_error(text):  # such a text cannot be an input of a run, and an error message may quote it
        return ""
    return _encoding_error(result)


def _interrupt(*_: object) -> None:
    raise Hang


def _encoding_error(value: object) -> str:
    try:
        orjson.dumps(value, default=plain)
    except TypeError as error:
        return f"the result does not fit into a trace event: {error}"
    return ""


def _described(error: BaseException) -> str:
    """A hang or a full stack is noticed at any line, so only its file counts."""
    frames = traceback.extract_tb(error.__traceback__)
    own = [frame for frame in frames if frame.filename.startswith(_PRODUCT)] or frames
    if isinstance(error, Hang | RecursionError):
        return f"{type(error).__name__} in {Path(own[len(own) // 2 if len(own) > 100 else -1].filename).name}"
    return f"{type(error).__name__} at {Path(own[-1].filename).name}:{own[-1].lineno}"
