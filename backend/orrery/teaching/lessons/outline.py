"""A lesson as sections, which each play on one cluster, and as captions, at which it waits."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import count
from typing import Any, Literal, NamedTuple

from pydantic import BaseModel

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.texts import words
from orrery.teaching.lessons.clusters import check_cluster, cluster_of
from orrery.teaching.lessons.format import (
    Lesson,
    LessonAction,
    LessonPart,
    LessonStep,
    Shown,
    Start,
    Text,
    Translations,
    in_both,
)
from orrery.teaching.scenes import MERGED, SCENES, Scene
from orrery.teaching.scenes.scene import Say

SHOWN_KEYS = set(Shown.model_fields)
SCENE_PREFIX = "scene-"  # of the id of a lesson that is one scene
BOOTED = localized("This cluster was booted from the edited file.")


class PlacedStep(BaseModel):
    """A step with its `place` in the file. `check`: a condition whose value after the actions is the step's result.
    `counts_from`: the action from which seconds and requests are counted. `watched`: the columns that are tried after a
    row's actions until its cluster has settled; None: it need not settle."""

    place: str
    step: LessonStep
    check: str = ""
    counts_from: int = 0
    watched: tuple[PlacedStep, ...] | None = None


class Section(BaseModel):
    """One built-in scene, or steps on one cluster. It is all that a run's process needs to play them. `first`: the
    caption with which it begins; those before it are preparation."""

    title: Words
    steps: tuple[PlacedStep, ...]
    first: int = 0

    @property
    def start(self) -> Start:
        """Its start. Students solve an exercise on clusters of their own; its section only shows the title."""
        step = self.steps[0].step
        return step.start or Start(cluster="default" if step.exercise is None else "small")

    @property
    def shown_steps(self) -> int:
        """The number of captions from `first` on."""
        return sum(len(captions_of(each.step)) for each in self.steps) - self.first

    @property
    def is_detour(self) -> bool:
        """Whether it is one of a lesson's own detours."""
        return self.steps[0].step.detour is not None

    @property
    def notes(self) -> tuple[Words, ...]:
        """The notes of each caption."""
        return tuple(text for each in self.steps for text in _for_each_caption(each.step, each.step.notes))

    @property
    def explanations(self) -> tuple[Words, ...]:
        return tuple(text for each in self.steps for text in _for_each_caption(each.step, each.step.explanation))

    @property
    def is_animated(self) -> bool:
        """A table's row shows only its results: it has too many actions to watch each message."""
        return ".table." not in self.steps[-1].place

    def config(self) -> ClusterConfig:
        scene = self.steps[0].step.scene
        return (scene_named(scene).config or default_config)() if scene else cluster_of(self.start.cluster)


@dataclass(frozen=True, slots=True)
class Caption:
    """A moment at which the lesson waits. `number`: its place among the captions of its section."""

    part: int
    section: int
    number: int
    kind: Literal["say", "question", "answer", "table"]
    text: Words
    notes: Words
    placed: PlacedStep

    @property
    def exercise(self) -> str:
        return self.placed.step.exercise.id if self.placed.step.exercise is not None else ""


class OwnDetour(NamedTuple):
    """Steps of a part that Page Down leaves out."""

    part: int
    section: Section


class LinkTarget(NamedTuple):
    """What a link to a step opens: the caption `at`, or a `step` of one of `detours`, which then leads to it."""

    at: int
    detour: int | None = None
    step: int = 0


def scene_named(scene_id: str) -> Scene:
    """The scene with this id. Raises ValueError."""
    if scene_id not in SCENES and scene_id not in MERGED:
        raise ValueError(localized("there is no scene '{scene}'", scene=scene_id))
    return SCENES[MERGED.get(scene_id, scene_id)]


def captions_of(step: LessonStep) -> list[tuple[Literal["say", "question", "answer", "table"], Words]]:
    if step.scene is not None:
        said = [each.text for each in scene_named(step.scene).steps if isinstance(each, Say)]
        return [("say", words(text)) for at, text in enumerate(said, 1) if not step.captions or at in step.captions]
    if step.exercise is not None:
        return [("say", in_both(step.exercise.title))]
    if step.question is not None:
        return [("question", in_both(step.question.ask)), ("answer", in_both(step.say))]
    return [("say" if step.table is None else "table", in_both(step.say))]


def _for_each_caption(step: LessonStep, texts: Text | tuple[Text, ...] | None) -> list[Words]:
    return [in_both(each) for each in (texts if isinstance(texts, tuple) else (texts,) * len(captions_of(step)))]


def scene_lesson(scene_id: str) -> Lesson:
    """A scene as a lesson with one section. Raises ValueError."""
    scene = scene_named(scene_id)
    title, step = _text(words(scene.title)), LessonStep.model_validate({"scene": scene.id})
    part = LessonPart(title=title, minutes=1, steps=(step,))
    return Lesson(format="lesson/1", title=title, text=_text(words(scene.text)), parts=(part,))


def scene_section(scene_id: str) -> Section:
    return Outline(scene_lesson(scene_id)).sections[0]


def file_section(text: str) -> Section:
    """A cluster's file beside what it has created. Raises ValueError."""
    check_cluster(text)
    step = _step(Shown(show="file"), _text(words(BOOTED)), (), start=Start(cluster=f"{text.rstrip()}\n"))
    return Section(title=words(BOOTED), steps=(PlacedStep(place="file", step=step),))


def groups_of(part: LessonPart) -> list[dict[int, LessonStep]]:
    """The steps that share a cluster, by their index. A scene and a step with `start` each begin a group; so does the
    step after a scene."""
    groups: list[dict[int, LessonStep]] = []
    for index, step in enumerate(part.steps):
        if index == 0 or step.start or any(each.scene or each.exercise for each in (step, part.steps[index - 1])):
            groups.append({})
        groups[-1][index] = step
    return groups


def _sections_of(part: LessonPart, at: int) -> Iterator[Section]:
    for group in groups_of(part):
        steps = tuple(PlacedStep(place=f"parts[{at}].steps[{index}]", step=step) for index, step in group.items())
        first = steps[0].step
        title = words(scene_named(first.scene).title) if first.scene else in_both(part.title)
        yield Section(title=in_both(first.detour) if first.detour else title, steps=steps)


class Outline:
    """A lesson's main line, as sections and captions, and its own detours. `links`: for each part, what its step
    numbers lead to. They count its `steps` as they stand in the file, so that an opening, a summary or a new detour
    changes no link."""

    def __init__(self, lesson: Lesson) -> None:
        self.lesson = lesson
        self.captions: list[Caption] = []
        self.sections: list[Section] = []
        self.detours: list[OwnDetour] = []
        self.links: list[list[LinkTarget]] = []
        for at, part in enumerate(lesson.parts):
            self._add_part(at, part)

    def _add_part(self, at: int, part: LessonPart) -> None:
        def add_step(key: str, step: LessonStep) -> None:
            placed = PlacedStep(place=f"parts[{at}].{key}", step=step)
            self._add(at, Section(title=in_both(part.title), steps=(placed,)))

        if (opening := part.opening) is not None:
            step = _step(Shown(subjects=opening.subjects), part.title, (), opening.start)
            add_step("opening", step.model_copy(update={"notes": opening.notes, "explanation": opening.explanation}))
        links: list[LinkTarget] = []
        for section in _sections_of(part, at):
            following, numbers = len(self.captions), range(section.shown_steps)
            if not section.is_detour:
                links += [LinkTarget(following + number) for number in numbers]
                self._add(at, section)
            else:
                links += [LinkTarget(following, len(self.detours), number) for number in numbers]
                self.detours.append(OwnDetour(at, section))
        if part.summary:
            say = localized("Summary of part {number}", number=at + 1)
            add_step("summary", _step(Shown(show="summary"), _text(words(say)), ()))
        self.links.append([link._replace(at=min(link.at, len(self.captions) - 1)) for link in links])

    def _add(self, part: int, section: Section) -> None:
        said = [(kind, text, placed) for placed in section.steps for kind, text in captions_of(placed.step)]
        for number, ((kind, text, placed), notes) in enumerate(zip(said, section.notes, strict=True)):
            self.captions.append(Caption(part, len(self.sections), number, kind, text, notes, placed))
        self.sections.append(section)

    def for_students(self, section: Section) -> tuple[Words, ...]:
        """The text of each caption for those who are alone."""
        return section.explanations if self.lesson.has_explanations else section.notes

    @property
    def has_answers(self) -> bool:
        return any(caption.kind != "say" for caption in self.captions)

    @cached_property
    def all_sections(self) -> list[Section]:
        """The sections of the main line, then those of its detours, then those of its options and rows."""
        branches = (each for found in self._branches for each in found if each is not None)
        return [*self.sections, *(each.section for each in self.detours), *branches]

    @property
    def detour_places(self) -> range:
        """The place in `all_sections` of each of `detours`."""
        return range(len(self.sections), len(self.sections) + len(self.detours))

    @cached_property
    def branches(self) -> list[tuple[int | None, ...]]:
        """For each caption, the place in `all_sections` of each option of its answer, or each row of its table."""
        places = count(self.detour_places.stop)
        return [tuple(None if each is None else next(places) for each in found) for found in self._branches]

    @cached_property
    def _branches(self) -> list[list[Section | None]]:
        def of(caption: Caption) -> list[Section | None]:
            question, table = caption.placed.step.question, caption.placed.step.table
            if question is not None and caption.kind == "answer":
                options = enumerate(question.options)
                return [self.alternative(caption, at) if each.instead else None for at, each in options]
            return [self.row(caption, at) for at in range(len(table.rows) if table is not None else 0)]

        return [of(caption) for caption in self.captions]

    def order_from(self, caption: int) -> list[int]:
        """The places in `all_sections`, in the order in which a presenter needs them from a caption on."""
        steps = list(zip(self.captions, self.branches, strict=True))
        steps = steps[caption:] + steps[:caption]
        needed = (each for own, branches in steps for each in (own.section, *branches) if each is not None)
        return [*dict.fromkeys(needed), *self.detour_places]

    def start_of_part(self, part: int) -> int:
        return next(at for at, caption in enumerate(self.captions) if caption.part == part)

    def alternative(self, caption: Caption, option: int) -> Section:
        """The branch in which an option of this caption's question is right. Its last caption has that as its
        result."""
        step, place = caption.placed.step, f"{caption.placed.place}.question.options[{option}].instead"
        assert step.question is not None
        chosen = step.question.options[option]
        other = chosen.instead
        assert other is not None
        shown = other if other != _unshown(other) else step
        steps = self._until(caption, other.cluster)
        last = _step(shown, other.say, (*other.before, *(step.actions if other.do is None else other.do)))
        placed = PlacedStep(place=place, step=last, check=chosen.right, counts_from=len(other.before))
        return Section(
            title=in_both(chosen.text), steps=(*steps, placed),
            first=sum(len(captions_of(each.step)) for each in steps),
        )

    def row(self, caption: Caption, number: int) -> Section:
        """The branch in which a row of this caption's table is tried. Each column is a caption with a result."""
        table, place = caption.placed.step.table, f"{caption.placed.place}.table"
        assert table is not None
        row, steps = table.rows[number], self._until(caption, None, caption.placed.step.do)
        columns = []
        for at, column in enumerate(table.columns):
            step = _step(column if column != _unshown(column) else row, column.title, column.do)
            columns.append(PlacedStep(place=f"{place}.columns[{at}]", step=step, check=column.check))
        harmless = tuple(each for each in columns if not any(one.fault or one.remove_worker for one in each.step.do))
        own = PlacedStep(
            place=f"{place}.rows[{number}]", step=_step(row, row.title, row.do),
            watched=harmless if table.settle else None,
        )
        first = sum(len(captions_of(each.step)) for each in steps)
        return Section(title=in_both(row.title), steps=(*steps, own, *columns), first=first)

    def _until(
        self, caption: Caption, cluster: str | dict[str, Any] | None, more: tuple[LessonAction, ...] = ()
    ) -> list[PlacedStep]:
        """The actions of a section before a caption's step, without their pictures."""
        section = self.sections[caption.section]
        start = section.start if cluster is None else section.start.model_copy(update={"cluster": cluster})
        earlier = section.steps[: section.steps.index(caption.placed)]
        steps = []
        for each in earlier:
            may_fail = each.step.question is not None
            do = tuple(one.model_copy(update={"may_fail": one.may_fail or may_fail}) for one in each.step.actions)
            steps.append(PlacedStep(place=each.place, step=_step(Shown(), "…", do)))
        steps.append(PlacedStep(place=caption.placed.place, step=_step(Shown(), "…", more)))
        steps[0] = steps[0].model_copy(update={"step": steps[0].step.model_copy(update={"start": start})})
        return steps


def _unshown(shown: Any) -> Any:
    return shown.model_copy(update={key: getattr(Shown(), key) for key in SHOWN_KEYS})


def _text(text: Words) -> Translations:
    return Translations(en=text.en, ko=text.ko)


def _step(shown: Shown, say: Text, do: tuple[LessonAction, ...], start: Start | None = None) -> LessonStep:
    return LessonStep(say=say, do=do, start=start, **{key: getattr(shown, key) for key in SHOWN_KEYS})
