"""From a section of a lesson to a scene.

Results are kept in the scene's notes, by the place of their step: for a question whether each option is right, and for
a step with a check its value.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orrery.machinery.time import duration_setting
from orrery.teaching.lessons.actions import explained, steps_of
from orrery.teaching.lessons.clusters import cluster_text
from orrery.teaching.lessons.format import LessonAction, Shown, Translations, as_localized
from orrery.teaching.lessons.observations import observer_of
from orrery.teaching.lessons.outline import PlacedStep, Section, scene_named
from orrery.teaching.lessons.settling import settling_steps
from orrery.teaching.lessons.showing import show_of
from orrery.teaching.scenes.scene import RESULTS, START, Do, Say, Scene, SceneRun, Step

SCENE_ID = "lesson"
REPORTS = LessonAction.model_validate({"wait": "1500ms"})


def scene_of(section: Section) -> Scene:
    first = section.steps[0]
    if first.step.scene is not None:
        return _with_captions(scene_named(first.step.scene), first.step.captions)
    cluster, title = cluster_text(section.start.cluster), Translations(en=section.title.en, ko=section.title.ko)
    steps: list[Step] = [Do(first.place, observer_of)]
    for at, action in enumerate(section.start.do):
        steps += steps_of(action, f"{first.place}.start.do[{at}]")
    steps += [*_reports(section.start.do, first.place), START]
    steps += [step for placed in section.steps for step in _steps(placed, cluster)]
    return Scene(SCENE_ID, as_localized(title), as_localized(title), tuple(steps))


def _with_captions(scene: Scene, kept: Sequence[int]) -> Scene:
    """Keeps only these captions. What leads to those before the first one becomes preparation."""
    places = [at for at, step in enumerate(scene.steps) if isinstance(step, Say)]
    chosen = [at for number, at in enumerate(places, 1) if not kept or number in kept]
    begin = max((at for at in places if at < chosen[0]), default=-1)
    steps = [
        START if at == begin else step for at, step in enumerate(scene.steps[: chosen[-1] + 1])
        if at == begin or at in chosen or not (isinstance(step, Say) or (step is START and begin >= 0))
    ]
    return replace(scene, steps=tuple(steps))


def _steps(placed: PlacedStep, cluster: str) -> Iterator[Step]:
    step, place = placed.step, placed.place
    question = step.question
    if step.exercise is not None:
        yield Say(as_localized(step.exercise.title), show_of(step, cluster), place)
        return
    assert step.say is not None
    if question is not None:
        yield Do(place, lambda run: observer_of(run).begin_step())
        for at, action in enumerate(question.do):
            yield from steps_of(action, f"{place}.question.do[{at}]", may_fail=True)
        yield Say(as_localized(question.ask), show_of(question, cluster), f"{place}.question")
    if placed.watched is not None:
        yield Do(place, lambda run: observer_of(run).begin_step())  # also for a row without actions
    for at, action in enumerate(step.do):
        if at == placed.counts_from and question is None:
            yield Do(place, lambda run: observer_of(run).begin_step())
        yield from steps_of(action, f"{place}.do[{at}]", may_fail=question is not None or bool(placed.check))
    for at, option in enumerate(question.options if question is not None else ()):
        yield _result(place, option.right, f"{place}.question.options[{at}].right")
    if placed.watched is not None:
        yield from settling_steps(place, placed.watched)
    if placed.check:
        yield _result(place, placed.check, place)
    yield from _reports(step.do, place)
    shown = Shown.model_construct(show="table") if step.table is not None else step
    has_command = any(action.run is not None for action in step.do)
    yield Say(as_localized(step.say), show_of(shown, cluster, has_command=has_command), place)


def _reports(actions: Sequence[LessonAction], place: str) -> tuple[Step, ...]:
    """Waits after a condition, because a picture should also show the controllers' reports, which come later."""
    awaited = actions[-1].wait if actions else None
    is_condition = awaited is not None and duration_setting(awaited) is None
    return steps_of(REPORTS, place) if is_condition else ()


def _result(key: str, condition: str, place: str) -> Do:
    def note(run: SceneRun) -> None:
        run.notes.setdefault(RESULTS, {}).setdefault(key, []).append(observer_of(run).holds(condition))

    return Do(place, explained(note))
