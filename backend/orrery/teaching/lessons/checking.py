"""Plays a lesson without a page, with all its branches: finds its mistakes, and estimates how long each part takes."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from orrery.cluster import BootFailure
from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.scenes import SceneProgress
from orrery.run.simulation import Simulation
from orrery.teaching.lessons.expressions.mistakes import mistakes_of_lesson
from orrery.teaching.lessons.expressions.run_names import RunNames, merged, noting_names
from orrery.teaching.lessons.format import Lesson, in_both
from orrery.teaching.lessons.guessing import AnsweredQuestion, guessing_warnings
from orrery.teaching.lessons.outline import Caption, Outline, Section
from orrery.teaching.lessons.playing import scene_of
from orrery.teaching.scenes.headless import progress_at_pace
from orrery.teaching.scenes.scene import SceneRun, StepFailed, Wait

VOTE_S = 75.0  # to read a question, vote, and look at the votes
ROW_S = 15.0  # to fill in and try a row of a table
LONGEST_STEP_S = 120.0  # of real CPU time, for one action or wait
SPOKEN_PER_S = {"en": 14.0, "ko": 6.0}  # characters


class LessonTrial(NamedTuple):
    """A section to play. `expected`: the place of a result that must be true."""

    section: Section
    part: int | None = None  # None: a branch or a detour beside the lesson
    expected: str = ""


class TrialResult(NamedTuple):
    progress: SceneProgress
    seconds: float
    names: RunNames


@dataclass(slots=True)
class LessonReport:
    seconds: list[float]
    mistakes: list[tuple[str, str]] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def trials(lesson: Lesson) -> list[LessonTrial]:
    outline = Outline(lesson)
    parts = {caption.section: caption.part for caption in outline.captions}
    found = [LessonTrial(section, parts[at]) for at, section in enumerate(outline.sections)]
    found = [each for each in found if each.section.steps[0].step.exercise is None]  # those have their own check
    found += [LessonTrial(each.section) for each in outline.detours]
    for caption in outline.captions:
        step = caption.placed.step
        for at, option in enumerate(step.question.options if step.question and caption.kind == "question" else ()):
            if option.instead is not None:
                section = outline.alternative(caption, at)
                found.append(LessonTrial(section, expected=section.steps[-1].place))
        found += [LessonTrial(outline.row(caption, at)) for at in range(len(step.table.rows) if step.table else 0)]
    return found


def play(
    trial: LessonTrial, seed: int, run: Simulation | None = None, *, cpu_s: Callable[[], float] = lambda: 0.0
) -> TrialResult:
    """Plays one trial. `run`: its cluster, if one has been booted. `cpu_s` tells the real CPU time used so far."""
    try:
        run = run or Simulation(seed, trial.section.config())
    except BootFailure as error:
        reason = Words(en=str(error), ko=str(error))
        failed = SceneProgress(state="failed", place=trial.section.steps[0].place, reason=reason)
        return TrialResult(failed, 0.0, RunNames())
    scene, names = scene_of(trial.section), RunNames()
    steps = tuple(_limited(step, cpu_s) if isinstance(step, Wait) else step for step in scene.steps)
    with noting_names(run, names):
        progress, seconds = progress_at_pace(replace(scene, steps=steps), run, trial.section.first)
    return TrialResult(progress, seconds, names)


def _limited(wait: Wait, cpu_s: Callable[[], float]) -> Wait:
    """The same wait, which fails when simulating it has taken LONGEST_STEP_S. The cluster runs only in waits."""
    end_s: float | None = None

    def until(run: SceneRun) -> object:
        nonlocal end_s
        if end_s is None:
            end_s = cpu_s() + LONGEST_STEP_S
        elif cpu_s() > end_s:
            raise StepFailed(localized(
                "simulating this takes more than {seconds} seconds of real time: use fewer Pods or a shorter wait",
                seconds=round(LONGEST_STEP_S),
            ))
        return wait.until(run)

    return replace(wait, until=until)


def report(lesson: Lesson, seeds: Sequence[int], results: Sequence[Sequence[TrialResult]]) -> LessonReport:
    """Sums up the `results`: for each of `trials`, one for each seed."""
    captions = Outline(lesson).captions
    found = LessonReport([0.0] * len(lesson.parts))
    for trial, own in zip(trials(lesson), results, strict=True):
        found.mistakes += mistakes_of(trial, dict(zip(seeds, (each.progress for each in own), strict=True)))
        if trial.part is not None:
            found.seconds[trial.part] += max(each.seconds for each in own)
    for at, caption in enumerate(captions):
        found.seconds[caption.part] += _talk_s(caption, is_first=at == 0 or captions[at - 1].notes != caption.notes)
    for at, part in enumerate(lesson.parts):
        found.seconds[at] += _spoken_s([in_both(each) for each in part.summary])
    played = [each for own in results for each in own]
    has_ended = all(each.progress.state != "failed" for each in played)  # else later steps have created nothing
    found.mistakes += mistakes_of_lesson(lesson, merged(each.names for each in played) if has_ended else None)
    found.mistakes = list(dict.fromkeys(found.mistakes))
    found.warnings += guessing_warnings(list(_answers(captions, played)))
    return found


def _answers(captions: Sequence[Caption], played: Sequence[TrialResult]) -> Iterator[AnsweredQuestion]:
    """The questions that have one right option."""
    results = {place: values for each in played for place, values in each.progress.results.items()}
    for caption in captions:
        question, right = caption.placed.step.question, results.get(caption.placed.place, ())
        if question is not None and caption.kind == "answer" and sum(right) == 1:
            yield AnsweredQuestion(question, right.index(True))


def _talk_s(caption: Caption, *, is_first: bool) -> float:
    """The time for saying a caption and, once, its notes; and for what the class does."""
    step = caption.placed.step
    if step.exercise is not None:
        return 60.0 * step.exercise.minutes
    spoken_s = _spoken_s([caption.text, *([caption.notes] if is_first else [])])
    return spoken_s + VOTE_S * (caption.kind == "question") + ROW_S * (len(step.table.rows) if step.table else 0)


def _spoken_s(texts: Sequence[Words]) -> float:
    return max(
        sum(len(text) / SPOKEN_PER_S["ko" if re.search("[가-힣]", text) else "en"] for text in language)
        for language in ([each.en for each in texts], [each.ko for each in texts])
    )


def mistakes_of(trial: LessonTrial, by_seed: dict[int, SceneProgress]) -> Iterator[tuple[str, str]]:
    failed = {seed: progress for seed, progress in by_seed.items() if progress.state == "failed"}
    for seed, progress in list(failed.items())[:1]:
        text = progress.reason.en.rstrip(".") if progress.reason is not None else ""
        place = progress.place if progress.place.startswith("parts[") else trial.section.steps[0].place
        yield place, text if len(failed) == len(by_seed) else f"only with some seeds, such as {seed}: {text}"
    if failed:
        return
    for placed in trial.section.steps:
        values = {seed: progress.results.get(placed.place, ()) for seed, progress in by_seed.items()}
        first, question = next(iter(values.values())), placed.step.question
        if len(set(values.values())) > 1:
            told = "; ".join(f"seed {seed}: {_letters(each, bool(question))}" for seed, each in values.items())
            yield placed.place, f"the answer depends on the seed ({told}): make the outcome certain"
        elif placed.place == trial.expected and not all(first):
            yield placed.place, "this branch does not lead to the outcome in its option"
        elif question is not None and sum(first) != 1:
            yield placed.place, f"exactly one option must be right, but the run gives {_letters(first, True)}"
        elif question is not None:
            for at, option in enumerate(question.options):
                if not first[at] and option.why is None:
                    yield f"{placed.place}.question.options[{at}]", localized(
                        "a wrong option needs an explanation in 'why'"
                    )


def _letters(values: Sequence[bool], is_question: bool) -> str:
    if not is_question:
        return "yes" if all(values) else "no"
    return " and ".join("ABCD"[at] for at, value in enumerate(values) if value) or "none"
