"""A hand-in: what a student has done in exercises, as a file or a link.

It has no start, no goals and no results that give points: `resume` takes those from the exercise itself.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import dropwhile
from typing import Any, Literal

from pydantic import ConfigDict, Field, ValidationError

from orrery.kernel import HOUR, SECOND, Input, Kernel, localized
from orrery.machinery.encoding.documents import DocumentError, read_json
from orrery.machinery.yaml import ParseError, parse_json
from orrery.records.base import Model
from orrery.run.documents import MAX_DEPTH, InputDocument, RunError, first_error, inflated
from orrery.run.placements import RunPlacements
from orrery.run.release import release
from orrery.teaching.exercises.attempt import RunPlace
from orrery.teaching.exercises.exercise_run import BEGIN, BLAMED, COPY, DAMAGE, TRIED, TRY, ExerciseRun
from orrery.teaching.exercises.trials import outcome_of
from orrery.teaching.lessons.format import Exercise

LONGEST_NS = 24 * HOUR  # of an attempt, in the cluster's time
SLICE_NS = 5 * SECOND
RUNS_ON_S = 60  # after an exam's end, so that a right answer in its last seconds can meet its goal


class HandedPlacements(RunPlacements):
    """Where the Pods of an attempt were placed by the release `version`."""

    version: str = Field(max_length=100)

    def for_grading(self) -> RunPlacements:
        """Returns what a grader restores. The attempt ends with its replay, so no instant limits that."""
        return self.to_restore(2 * LONGEST_NS, is_other_release=self.version != release())


class HandedAttempt(Model):
    """The inputs of an attempt, with times and steps from its beginning. `met`: the goals that gave points on the
    student's page; None in the files of earlier releases. `placements`: only in exams; they count only in a file with
    a valid signature."""

    model_config = ConfigDict(extra="ignore")

    exercise: str = Field(max_length=100)
    seed: int = Field(ge=0, lt=2**53)
    epoch_s: int = Field(ge=0, lt=2**33)
    inputs: tuple[InputDocument, ...]
    until_ns: int = Field(ge=0, le=LONGEST_NS)
    until_steps: int = Field(ge=0)
    met: tuple[str, ...] | None = Field(None, max_length=100)
    placements: HandedPlacements | None = None


class HandIn(Model):
    """The file of a hand-in. Keys that a later release has added are left out.

    `exam`: its title; "" for practice. `sitting`: 1 for the student's first. `runs_on_s`: what was left of the time
    that clusters run on after the exam's end. `student_id`: as the class list has it; "" without one.
    `signature`: of a class server, for an exam (see `signatures`).
    """

    model_config = ConfigDict(extra="ignore")

    orrery: Literal["hand-in/1"]
    version: str = Field(default_factory=release, max_length=100)
    name: str = Field(max_length=100)
    student_id: str = Field("", max_length=100)
    exam: str = ""
    sitting: int = Field(0, ge=0, lt=2**31)
    runs_on_s: int = Field(0, ge=0, le=RUNS_ON_S)
    attempts: tuple[HandedAttempt, ...] = Field(max_length=200)
    signature: str = Field("", max_length=200)


def handed_attempt(run: ExerciseRun) -> HandedAttempt:
    """The attempt up to now, or until the exercise was solved."""
    attempt, kernel = run.begun_attempt(), run.kernel
    until = attempt.passed_at or RunPlace(kernel.now_ns, kernel.steps, len(kernel.inbox.inputs))
    inputs = kernel.inbox.inputs[: until.inputs]
    return handed_from(inputs, until, seed=run.simulation.seed, epoch_s=kernel.epoch_s, met=attempt.earned)


def handed_from(
    inputs: Sequence[Input], until: RunPlace, *, seed: int, epoch_s: int, met: tuple[str, ...] | None = None
) -> HandedAttempt:
    """Takes the attempt from all inputs of a run. Raises ValueError if it has no exercise."""
    begin, *own = dropwhile(lambda item: item.kind != BEGIN, inputs[: until.inputs])
    documents = tuple(
        InputDocument(
            steps=item.steps - begin.steps, time_ns=item.time_ns - begin.time_ns, kind=item.kind,
            payload={**item.payload, "failed_in": None} if item.kind == TRIED else item.payload,
        )
        for item in own
    )
    return HandedAttempt(
        exercise=begin.payload["exercise"]["id"], seed=seed, epoch_s=epoch_s, inputs=documents, met=met,
        until_ns=min(until.time_ns - begin.time_ns, LONGEST_NS), until_steps=max(0, until.steps - begin.steps),
    )


def read_hand_in(text: str) -> HandIn:
    """Reads the text of a file, a link, or its code. Raises RunError."""
    return parse_hand_in(text)[0]


def parse_hand_in(text: str) -> tuple[HandIn, dict[str, object]]:
    """Returns the hand-in together with its JSON, which is what a signature covers. Raises RunError."""
    try:
        document = _json_of(text if "{" in text else inflated("".join(text.rpartition("/")[2].split())))
        return HandIn.model_validate(document), document
    except RunError:
        reason: str = localized("it is neither JSON nor a complete link")
    except DocumentError as error:
        reason = error.args[0]
    except ValidationError as error:
        reason = first_error(error)
    raise RunError(localized("this is not a hand-in, or it is damaged: {reason}", reason=reason))


def _json_of(data: str | bytes) -> Any:
    """Repairs only a file that is not JSON as it stands: the repair would also change spaces in a student's lines."""
    try:
        return parse_json(data.decode() if isinstance(data, bytes) else data, max_depth=MAX_DEPTH)
    except (ParseError, UnicodeDecodeError):
        return read_json(data, max_depth=MAX_DEPTH)


def resume(run: ExerciseRun, exercise: Exercise, handed: HandedAttempt) -> Iterator[object]:
    """Prepares the exercise in a new run with the attempt's seed and epoch, and repeats the student's actions. Inputs
    that the exercise refuses are left out, and goals about the future are tried again. Yields whenever time has
    passed. Raises ActionFailed."""
    yield from run.prepare(exercise)
    inbox = run.kernel.inbox
    begin = inbox.inputs[len(inbox.inputs) - 1]
    inputs = _trusted_inputs(run, handed, begin)
    yield from inbox.replay_with(partial(_run_until, run.kernel), inputs, begin.time_ns + handed.until_ns)


def _trusted_inputs(run: ExerciseRun, handed: HandedAttempt, begin: Input) -> Iterator[Input]:
    """Yields the student's inputs, each after the run has taken the one before, with the results of new trials."""
    goals, claimed, outcomes = run.begun_attempt().goals, _claimed_trials(handed), {}
    for at, item in enumerate(handed.inputs):
        placed = partial(Input, 0, begin.steps + item.steps, begin.time_ns + min(item.time_ns, handed.until_ns))
        name = _goal_of(item)
        if item.kind == TRY and at in claimed and name in goals and goals[name].goal.after:
            yield placed(TRY, {"goal": name})
            outcomes[name] = outcome_of(run, goals[name].goal).model_dump(mode="json")
        elif item.kind == TRIED and name in outcomes:
            yield placed(TRIED, outcomes.pop(name))
        elif item.kind not in (TRY, TRIED, COPY, BLAMED, DAMAGE):
            yield placed(item.kind, item.payload)


def _goal_of(item: InputDocument) -> str:
    return str(item.payload.get("goal")) if isinstance(item.payload, dict) else ""


def _claimed_trials(handed: HandedAttempt) -> set[int]:
    """For each goal, the place of the last trial that is said to have succeeded. The others cannot earn anything."""
    begun: dict[str, int] = {}
    claimed: dict[str, int] = {}
    for at, item in enumerate(handed.inputs):
        if item.kind == TRY:
            begun[_goal_of(item)] = at
        elif item.kind == TRIED and _goal_of(item) in begun and item.payload.get("state") == "met":
            claimed[_goal_of(item)] = begun[_goal_of(item)]
    return set(claimed.values())


def _run_until(kernel: Kernel, time_ns: int, steps: int | None) -> Iterator[int]:
    while kernel.now_ns + SLICE_NS < time_ns:
        kernel.run_for(SLICE_NS)
        yield kernel.now_ns
    kernel.run_until(time_ns, max_steps=steps)
