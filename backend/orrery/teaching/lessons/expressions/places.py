"""Where a lesson's file has expressions."""

import re
from collections.abc import Iterator
from typing import Any

from pydantic import BaseModel

from orrery.machinery.time import duration_setting
from orrery.teaching.lessons.format import (
    ChapterOption,
    ChapterQuestion,
    ChapterStep,
    Exercise,
    ExerciseHint,
    ExerciseRule,
    Goal,
    LessonAction,
    Option,
    Shown,
    TableColumn,
    UsualMistake,
    WorkedStep,
)
from orrery.teaching.lessons.observations import INSERTED

_CONDITIONS = ("check", "when", "each", "right", "expect", "begins", "until")
_WITH_TEXTS = (
    Exercise, Goal, ExerciseRule, ExerciseHint, WorkedStep, ChapterStep, ChapterQuestion, ChapterOption, UsualMistake,
)
_TEXTS = {
    "title", "task", "text", "expected", "found", "debrief", "say", "run", "ask", "why", "then", "type", "solution",
    "accepts", "example",
}


def models_in(value: Any, place: str) -> Iterator[tuple[str, BaseModel]]:
    if isinstance(value, tuple):
        for at, each in enumerate(value):
            yield from models_in(each, f"{place}[{at}]")
    elif isinstance(value, BaseModel):
        yield place, value
        for name in type(value).model_fields:
            yield from models_in(getattr(value, name), within(place, name))


def within(place: str, key: str) -> str:
    return ".".join(filter(None, (place, key)))


def expressions_of(model: BaseModel) -> Iterator[tuple[str, str]]:
    """A model's expressions with their keys, but without those of its parts."""
    if isinstance(model, (Option, TableColumn, LessonAction, *_WITH_TEXTS)):
        yield from ((key, found) for key in _CONDITIONS if key in type(model).model_fields
                    and (found := getattr(model, key)))
    if isinstance(model, Shown):
        yield from (("subjects", found) for found in _inserted(model.subjects))
    elif isinstance(model, _WITH_TEXTS):
        texts = model.model_dump(include=_TEXTS | {"hints"} if isinstance(model, ChapterStep) else _TEXTS)
        yield from ((key, found) for key, text in texts.items() for found in _inserted(text))
    elif isinstance(model, LessonAction):
        if model.wait is not None and not is_time(model.wait):
            yield "wait", model.wait
        yield from (("save", found) for found in (model.save or {}).values())
        yield from (("", found) for found in _inserted(model.model_dump()))


def is_time(wait: str) -> bool:
    """Whether it is meant as one, and not as a condition."""
    return duration_setting(wait) is not None or re.fullmatch(r"[\d.]+ ?\w*", wait) is not None


def _inserted(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield from INSERTED.findall(value)
    elif isinstance(value, dict | list | tuple):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _inserted(each)
