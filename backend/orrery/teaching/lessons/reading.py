"""From the text of a lesson to a `Lesson` that needs no files, or to its mistakes with their lines."""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from pydantic import BaseModel, ValidationError
from pydantic_core import ErrorDetails

from orrery.kernel import MINUTE, localized
from orrery.kernel.faults import find_fault
from orrery.kernel.localized import error_message
from orrery.machinery.cel import CelError, program
from orrery.machinery.encoding.documents import DocumentError, locate_documents, read_documents
from orrery.machinery.encoding.text import NotText, mentioned_path, read_text
from orrery.machinery.time import duration_setting
from orrery.teaching.lessons import showing
from orrery.teaching.lessons.actions import LONGEST_WAIT_NS
from orrery.teaching.lessons.clusters import NAMED, check_cluster
from orrery.teaching.lessons.expressions.places import expressions_of, is_time, models_in, within
from orrery.teaching.lessons.format import (
    Alternative,
    Exercise,
    Goal,
    Lesson,
    LessonAction,
    LessonPart,
    LessonStep,
    Shown,
    Start,
)
from orrery.teaching.lessons.observations import INSERTED
from orrery.teaching.lessons.outline import captions_of, groups_of, scene_named
from orrery.teaching.lessons.suggestions import with_suggestion
from orrery.teaching.scenes import MERGED, SCENES

EXERCISES = Path(__file__).parent / "files" / "exercises"
ONLY_EXERCISE = "parts[0].steps[0].exercise"  # its place, when an exercise's own file is read as a lesson
MAX_BYTES = 1 << 20  # of a lesson with its files, and with its aliases unfolded
READ_SUFFIX = ".json"
MAX_VALUES = 100_000
MOST_MISTAKES = 20
_CUT_TEXT = re.compile(r"""[ -]*(say|ask|text|why|notes|explanation|task|then|title|en|ko): +[^ "'|>{#].*\S #\S""")
_PASTED_INDENT = re.compile(r" *[\u00a0\u3000][\s-]*\w+:")
VAGUE = ("_type", "too_short")  # errors of pydantic that may only follow from one further down
_NO_TIME = localized("write a duration such as 500ms, 30s or 2m, up to {most}m", most=LONGEST_WAIT_NS // MINUTE)


class Mistake(NamedTuple):
    line: int  # 0: the sentence has the place, or there is none
    text: str

    @property
    def sentence(self) -> str:
        if not self.line:
            return self.text
        return localized("line {line}: {mistake}", line=self.line, mistake=self.text)


class LessonError(ValueError):
    """The mistakes of a lesson. Its message is the first of them."""

    def __init__(self, *mistakes: Mistake) -> None:
        super().__init__(mistakes[0].sentence)
        self.mistakes = mistakes[:MOST_MISTAKES]


class LessonFile(NamedTuple):
    lesson: Lesson
    lines: Mapping[str, int]

    def mistake(self, place: str, text: str) -> Mistake:
        return _at(self.lines, place, text)


def load(path: Path) -> LessonFile:
    """Reads a lesson's file. Raises OSError and LessonError."""
    try:
        return read(read_text(path, MAX_BYTES), path.parent)
    except NotText as error:
        raise LessonError(Mistake(0, str(error))) from None


def load_built_in(path: Path) -> LessonFile:
    """Reads a built-in lesson, and leaves the search for mistakes to the tests. A static site has these lessons as JSON
    too: in a browser, YAML takes many seconds."""
    if (known := path.with_suffix(READ_SUFFIX)).exists():
        return LessonFile(Lesson.model_validate_json(known.read_bytes()), {})
    return _parsed(path.read_text("utf-8"), path.parent)


def read(text: str, folder: Path | None = None) -> LessonFile:
    """Parses a lesson. `folder`: where the files that it names are; None: it may name none. Raises LessonError."""
    found = _parsed(text, folder)
    if mistakes := [*(found.mistake(*each) for each in _mistakes(found.lesson)), *_cut_texts(text)]:
        raise LessonError(*sorted(mistakes))
    return found


def _parsed(text: str, folder: Path | None) -> LessonFile:
    """Parses a lesson, and checks it only against the schema."""
    try:
        found = locate_documents(text, max_values=MAX_VALUES, every_line=True)
    except DocumentError as error:
        raise LessonError(*_cut_texts(text), Mistake(0, _with_advice(error))) from None
    written = found[0].document if len(found) == 1 and isinstance(found[0].document, dict) else {}
    if written.get("format") not in ("lesson/1", "exercise/1"):
        raise LessonError(Mistake(0, localized(
            "this release cannot read the file as a lesson: the file must be a single document with 'format: "
            "lesson/1' or 'format: exercise/1'",
        )))
    lines = found[0].lines
    if written["format"] == "exercise/1":
        written, lines = _as_lesson(written), {f"{ONLY_EXERCISE}.{place}": line for place, line in lines.items()}
    document = _Files(folder, lines).inlined(written, "")
    try:
        return LessonFile(Lesson.model_validate(document), lines)
    except ValidationError as error:
        raise LessonError(*_cut_texts(text), *_invalid(error.errors(), document, lines)) from None


def _as_lesson(exercise: dict[str, Any]) -> dict[str, Any]:
    keys = {key: value for key, value in exercise.items() if key != "format"}
    title = keys.get("title") or "…"
    minutes = keys["minutes"] if keys.get("minutes") in range(1, 601) else 10
    part = {"title": title, "minutes": minutes, "steps": [{"exercise": keys}]}
    return {"format": "lesson/1", "title": title, "parts": [part]}


def _with_advice(error: DocumentError) -> str:
    if not re.search("expected ',' or|the tag !|mapping values are not|cannot start any token", str(error)):
        return error_message(error)
    return localized(
        "{error}. If the value is text or a condition, put it in double quotes", error=error_message(error),
    )


def _cut_texts(text: str) -> Iterator[Mistake]:
    for number, line in enumerate(text.splitlines(), 1):
        if _PASTED_INDENT.match(line):
            yield Mistake(number, localized(
                "this line is indented with non-breaking or full-width spaces: replace them with ordinary spaces",
            ))
        elif _CUT_TEXT.match(line):
            yield Mistake(number, localized("YAML cuts this text off at ' #': put it in quotes"))


def _at(lines: Mapping[str, int], place: str, text: str) -> Mistake:
    while place and place not in lines:
        place = re.sub(r"(\[\d+\]|\.?[^.\[]*)$", "", place, count=1)
    return Mistake(lines.get(place, 1), text)


class _Files:
    """Puts the contents of files in the place of their names, and counts the size of everything."""

    def __init__(self, folder: Path | None, lines: Mapping[str, int]) -> None:
        self._folder = folder
        self._lines = lines
        self._size = 0

    def inlined(self, value: Any, place: str) -> Any:
        if isinstance(value, str) and "\n" not in value and re.search(r"\]\.apply$|(start|instead)\.cluster$", place):
            is_objects = place.endswith("apply")
            if ".apply" not in place.removesuffix(".apply") and (is_objects or value not in NAMED):
                value = self._read(value, place, is_objects=is_objects)
        elif isinstance(value, str) and re.fullmatch(r"parts\[\d+\]\.steps\[\d+\]\.exercise", place):
            value = self._exercise(value, place)
        self._size += len(value) if isinstance(value, str) else 1
        if self._size > MAX_BYTES:
            raise LessonError(_at(self._lines, place, localized(
                "the lesson is larger than 1 MiB once its files and YAML aliases are expanded: split it",
            )))
        if isinstance(value, dict):
            self._size += sum(map(len, value))
            return {key: self.inlined(each, f"{place}.{key}" if place else key) for key, each in value.items()}
        return [self.inlined(each, f"{place}[{at}]") for at, each in enumerate(value)] if type(value) is list else value

    def _exercise(self, name: str, place: str) -> Any:
        built_in = {path.stem: path for path in EXERCISES.glob("*.yaml")}
        if name not in built_in and "." not in name:
            text = localized("there is no exercise '{name}'", name=name[:80])
            raise LessonError(_at(self._lines, place, with_suggestion(text, name, built_in)))
        files = _Files(EXERCISES, self._lines) if name in built_in else self
        documents = files._read(built_in[name].name if name in built_in else name, place, is_objects=True)
        is_one = len(documents) == 1 and isinstance(documents[0], dict)
        return {key: value for key, value in documents[0].items() if key != "format"} if is_one else documents

    def _read(self, name: str, place: str, *, is_objects: bool) -> Any:
        try:
            if self._folder is None:
                raise ValueError(localized(
                    "a lesson opened on the page cannot read other files: paste the contents here, or use --lesson",
                ))
            path = mentioned_path(self._folder, name).resolve()
            if not path.is_relative_to(self._folder.resolve()) or not path.is_file():
                raise ValueError(localized("there is no such file in the lesson's folder"))
            text = read_text(path, MAX_BYTES)
            return read_documents(text) if is_objects else f"{text.rstrip()}\n"
        except (OSError, ValueError, RuntimeError) as error:
            reason = error.strerror or "" if isinstance(error, OSError) else error_message(error)
            text = localized("{name} cannot be used: {reason}", name=name[:80], reason=reason)
            raise LessonError(_at(self._lines, place, text)) from None


def _invalid(errors: list[ErrorDetails], document: Any, lines: Mapping[str, int]) -> list[Mistake]:
    """The schema's errors. Of those for a value's alternatives, such as a text or its translations, the deepest."""
    found: dict[str, str] = {}
    for error in sorted(errors, key=lambda error: (error["type"].endswith(VAGUE), -len(error["loc"]))):
        place, value = "", document
        for key in error["loc"]:
            if isinstance(value, list) and isinstance(key, int):
                place, value = f"{place}[{key}]", value[key]
            elif isinstance(value, dict) and key in value:
                place, value = f"{place}.{key}" if place else str(key), value[key]
        if not (error["type"].endswith(VAGUE) and any(other.startswith(place) for other in found)):
            found.setdefault(place, _wording(error, place))
    return sorted(_at(lines, place, text) for place, text in found.items())


def _wording(error: ErrorDetails, place: str) -> str:
    key = str(error["loc"][-1]) if error["loc"] else ""
    if error["type"] == "extra_forbidden" and error["input"] is None:
        return localized(
            "'{key}' is read as a key: if your text contains a comma, put the text in quotes", key=key[:60],
        )
    if error["type"] == "extra_forbidden":
        return _unknown_key(key, _all_keys())
    if error["type"] == "missing":
        return localized("the key '{key}' is missing", key=key)
    if error["type"] == "value_error":
        return error_message(error["ctx"]["error"])
    name = place.rpartition(".")[2]
    if name in ("wait", "within") and isinstance(error["input"], int | float):
        return _NO_TIME
    if error["type"] == "string_type" and not isinstance(error["input"], list):
        return localized("{key} must be a string: put it in quotes", key=name)
    reason = error["msg"].replace("a valid tuple", "a list").replace("Tuple", "It").replace(" after validation", "")
    return localized("{key} is not valid: {reason}", key=name, reason=reason)


def _unknown_key(key: str, known: Iterable[str]) -> str:
    text = localized("the key '{key}' is not allowed here", key=key[:60])
    return with_suggestion(text, key, [each for each in known if each != key])


@cache
def _all_keys() -> list[str]:
    return [key for model in Lesson.model_json_schema()["$defs"].values() for key in model["properties"]]


def _mistakes(lesson: Lesson) -> Iterator[tuple[str, str]]:
    """What the schema cannot check: names, the syntax of expressions, times and clusters."""
    for place, model in models_in(lesson, ""):
        yield from ((within(place, key), text) for key, text in (*_own_mistakes(model), *_syntax_errors(model)))


def _own_mistakes(model: BaseModel) -> Iterator[tuple[str, str]]:
    if isinstance(model, Shown) and model.show is not None and model.show not in showing.NAMES:
        text = localized("there is no picture '{name}'", name=model.show)
        yield "show", with_suggestion(text, model.show, showing.NAMES)
    if isinstance(model, Start | Alternative) and model.cluster is not None:
        yield from _cluster(model.cluster)
    if isinstance(model, Lesson) and model.course and (model.exam or not all(
        step.exercise is not None and step.exercise.steps for part in model.parts for step in part.steps
    )):
        yield "course", localized(
            "a course cannot be an exam, and it can contain only chapters (a chapter is an 'exercise' with 'steps')",
        )
    if isinstance(model, LessonPart):
        yield from ((f"detours[{at}]", text) for at, name in enumerate(model.detours) for text in _scene(name))
        yield from _detours(model)
    elif isinstance(model, LessonStep):
        yield from _step(model)
    elif isinstance(model, LessonAction):
        yield from _action(model)
    elif isinstance(model, Exercise | Goal):
        yield from _exercise(model)


def _exercise(model: Exercise | Goal) -> Iterator[tuple[str, str]]:
    for key, value in model.model_dump(include={"holds", "within"}).items():
        span_ns = duration_setting(value)
        yield from [(key, _NO_TIME)] if span_ns is None or span_ns > LONGEST_WAIT_NS else []
    earlier: list[str] = []
    for at, goal in enumerate(model.goals if isinstance(model, Exercise) else ()):
        if goal.id in earlier or not set(goal.needs) <= set(earlier):
            yield f"goals[{at}]", localized("each goal needs a unique id, and 'needs' can list only earlier goals")
        earlier.append(goal.id)
    for at, step in enumerate(model.steps if isinstance(model, Exercise) else ()):
        if step.id in earlier:
            yield f"steps[{at}].id", localized("each step needs a unique id")
        earlier.append(step.id)


def _cluster(source: str | dict[str, Any]) -> Iterator[tuple[str, str]]:
    try:
        check_cluster(source)
    except ValueError as error:
        reason = re.sub(r"^line \d+[:,] ?", "", str(error)) if isinstance(source, dict) else error_message(error)
        yield "cluster", localized("in this cluster: {reason}", reason=reason)


def _scene(name: str) -> Iterator[str]:
    if name not in SCENES and name not in MERGED:
        text = localized("'{name}' is not a scene", name=name)
        yield with_suggestion(text, name, SCENES)


def _detours(part: LessonPart) -> Iterator[tuple[str, str]]:
    groups = groups_of(part)
    for group in groups:
        for index, step in group.items():
            if step.detour is not None and not (step.scene or step.start):
                yield f"steps[{index}].detour", localized("a detour runs on its own cluster: add 'start' to this step")
            if part.steps[min(group)].detour is not None and (step.question or step.table):
                yield f"steps[{index}]", localized(
                    "a detour cannot have a question or a table (the detour lasts until the next 'start' or 'scene')",
                )
    if all(part.steps[min(group)].detour is not None for group in groups):
        yield "steps", localized("a part cannot consist only of detours")


def _step(step: LessonStep) -> Iterator[tuple[str, str]]:
    given = step.model_fields_set
    unused = given - {"scene", "captions", "notes", "explanation", "detour"} if step.scene else given & {"captions"}
    unused = given - {"exercise", "notes", "explanation"} if step.exercise else unused
    yield from ((key, _unknown_key(key, ())) for key in sorted(unused))
    if step.scene and (unknown := list(_scene(step.scene))):
        yield "scene", unknown[0]
    elif step.scene and not set(step.captions) <= set(range(1, (count := scene_named(step.scene).captions) + 1)):
        yield "captions", localized("this scene's captions are numbered 1 to {count}", count=count)
    else:
        count = len(captions_of(step))
        text = localized("this list needs one entry for each of the step's captions ({count} in all)", count=count)
        lists = {"notes": step.notes, "explanation": step.explanation}
        yield from ((key, text) for key, each in lists.items() if isinstance(each, tuple) and len(each) != count)


def _action(action: LessonAction) -> Iterator[tuple[str, str]]:
    written = action.model_dump_json(exclude={"wait", "expect", "save"})
    if action.fault is None:
        yield from ((key, _unknown_key(key, _all_keys())) for key in action.model_extra or ())
    else:
        try:
            fault = find_fault(action.fault)
            if not INSERTED.search(written):
                fault.read(action.fault_arguments)
        except ValueError as error:
            yield "fault", error_message(error)
    for key, span in (("wait", action.wait), ("within", action.within)):
        span_ns = duration_setting(span)
        if (span_ns is None and (key == "within" or is_time(span or ""))) or (span_ns or 0) > LONGEST_WAIT_NS:
            yield key, _NO_TIME
    documents = [action.apply] if isinstance(action.apply, dict | str) else action.apply
    if documents is not None and not (documents and all(map(_is_object, documents))):
        yield "apply", localized(
            "apply needs either a file name or objects that have apiVersion, kind and metadata.name",
        )


def _is_object(document: Any) -> bool:
    metadata = document.get("metadata") if isinstance(document, dict) else None
    return isinstance(metadata, dict) and "name" in metadata and {"apiVersion", "kind"} <= document.keys()


def _syntax_errors(model: BaseModel) -> Iterator[tuple[str, str]]:
    for key, expression in expressions_of(model):
        try:
            program(expression)
        except CelError as error:
            reason = re.sub(r"^ERROR: <input>:\S+ ", "", str(error).partition("\n")[0])
            yield key, localized(
                "'{expression}' is not a CEL expression: {error}", expression=expression.strip()[:80], error=reason,
            )
