"""The mistakes in the expressions of a lesson or an exercise. Without the `names` of runs, those that need none."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pydantic import BaseModel

from orrery.apiserver.identity import ACCOUNT_PREFIX
from orrery.machinery.resource import CRUD_VERBS
from orrery.teaching.lessons.expressions.places import expressions_of, models_in, within
from orrery.teaching.lessons.expressions.run_names import RunNames
from orrery.teaching.lessons.expressions.values import ANYTHING, REST, Choices, KnownValue, NameUse, ObjectKinds, fits
from orrery.teaching.lessons.expressions.variables import TEXT
from orrery.teaching.lessons.expressions.walk import ExpressionWalk
from orrery.teaching.lessons.format import Exercise, Goal, Lesson, LessonAction
from orrery.teaching.lessons.suggestions import is_mistyped, with_suggestion

Mistake = tuple[str, str]  # a place, and a sentence

_VIRTUAL = ("*", "users", "groups", "uids", "userextras", "signers")  # resources that only RBAC knows
_VERBS = (*CRUD_VERBS, "approve", "attest", "bind", "escalate", "impersonate", "proxy", "sign", "use")
_REMEDY = " If a student may create it, list that under 'cheats' or 'solutions'"
_STEP_REMEDY = " If a student may create it, list that under 'accepts' or 'mistakes'"


class _PlacedWalk(NamedTuple):
    place: str
    walk: ExpressionWalk


def mistakes_of_lesson(lesson: Lesson, names: RunNames | None) -> list[Mistake]:
    """The mistakes outside its exercises. What a question's step tries to create counts: it may be refused."""
    steps = [
        (f"parts[{at}].steps[{index}]", step)
        for at, part in enumerate(lesson.parts) for index, step in enumerate(part.steps) if step.exercise is None
    ]
    models = [each for place, step in steps for each in models_in(step, place)]
    asking = [each for _, step in steps if step.question or step.table for _, each in models_in(step, "")]
    tried = [each for _, each in models if isinstance(each, LessonAction) and (each.may_fail or each in asking)]
    kinds = ObjectKinds(names)
    judge = _NameJudge(names, kinds, _words(tried))
    return judge.mistakes(_walks(models, {}, kinds))


def mistakes_of_exercise(exercise: Exercise, names: RunNames | None, *, is_solved: bool = True) -> list[Mistake]:
    """The mistakes, with places within the exercise. `is_solved`: a solution has passed, so all goals were tried."""
    kinds, models = ObjectKinds(names), list(models_in(exercise, ""))
    scopes: dict[str, list[tuple[str, BaseModel]]] = {"": []}  # what a goal or a student saves stays there
    for place, model in models:
        scope = re.match(r"(goals|solutions|cheats)\[\d+]", place)
        scopes.setdefault(scope[0] if scope else "", []).append((place, model))
    saved = {name: _varied(values) for name, values in (exercise.vary | exercise.variants).items()}
    walks = _walks(scopes.pop(""), saved, kinds)
    for own in scopes.values():
        found, goal = _walks(own, dict(saved), kinds), own[0][1]
        if isinstance(goal, Goal) and goal.after and not is_solved:
            for each in found:
                each.walk.uses.clear()
        walks += found
    tried = [each for _, each in models if isinstance(each, LessonAction) and each.may_fail]
    varied = {str(value) for values in (exercise.vary | exercise.variants).values() for value in values}
    judge = _NameJudge(names, kinds, _words(tried) | varied, _STEP_REMEDY if exercise.steps else _REMEDY)
    judge.forbidden = [use for each in walks if each.place.startswith("never") for use in each.walk.uses
                       if use.is_presence]
    return judge.mistakes(walks)


def _varied(values: tuple[str | int, ...]) -> KnownValue:
    texts = tuple(value for value in values if isinstance(value, str))
    return KnownValue((TEXT,), (texts,)) if len(texts) == len(values) else ANYTHING


def _walks(models: list[tuple[str, BaseModel]], saved: dict[str, KnownValue], kinds: ObjectKinds) -> list[_PlacedWalk]:
    """Adds to `saved` what the models save. Of a name that is saved twice, nothing is known."""
    for _, model in models:
        if isinstance(model, Goal):
            saved["each"] = (ExpressionWalk(model.each, saved, kinds).value.item if model.each else None) or ANYTHING
        for name, text in (model.save or {}).items() if isinstance(model, LessonAction) else ():
            saved[name] = ANYTHING if name in saved else ExpressionWalk(text, saved, kinds).value
    return [
        _PlacedWalk(within(place, key), ExpressionWalk(text, saved, kinds))
        for place, model in models for key, text in expressions_of(model)
    ]


def _words(actions: list[LessonAction]) -> set[str]:
    texts = (action.model_dump_json(include={"run", "apply"}) for action in actions)
    return {word for text in texts for word in re.findall(r"[\w.-]+", text)}


def _mistyped(problem: str, name: str, known: Sequence[str]) -> Iterator[str]:
    """Finds typing errors in names of which any is possible."""
    if name not in known and (meant := [each for each in known if is_mistyped(name, each)]):
        yield with_suggestion(f"{problem} '{name}'", name, meant)


class _NameJudge:
    """Checks names. `possible`: those that another seed, or an action that was refused, would have created."""

    def __init__(self, names: RunNames | None, kinds: ObjectKinds, possible: set[str], remedy: str = "") -> None:
        self._names, self._kinds, self._possible, self._remedy = names, kinds, possible, remedy
        self.forbidden: list[NameUse] = []

    def mistakes(self, walks: list[_PlacedWalk]) -> list[Mistake]:
        found = [(place, text) for place, walk in walks for text in walk.mistakes]
        found += [(place, text) for place, walk in walks for use in walk.uses for text in self._problems(use)]
        return list(dict.fromkeys(found))

    def _problems(self, use: NameUse) -> Iterator[str]:
        if self._names is None:
            return
        if use.of == "request":
            words = use.choices[0].split()
            yield from _mistyped("there is no verb", "".join(words[:1]), _VERBS)
            yield from self._unknown_resource(words)
        elif use.of == "key":
            yield from _mistyped("no ConfigMap or Secret had the key", use.choices[0], self._names.of("key"))
        elif use.of != "user":
            yield from self._unknown_name(use.of, use.choices, self._names.of(use.of))
        elif all(each.startswith(ACCOUNT_PREFIX) for each in use.choices):
            accounts = (each.removeprefix(ACCOUNT_PREFIX).removeprefix("default:") for each in use.choices)
            keys = tuple(f"serviceaccounts/{each.replace(':', '/')}" for each in accounts)
            yield from self._problems(NameUse("object", keys))

    def _unknown_name(self, of: str, choices: Choices, had: list[str]) -> Iterator[str]:
        if any(fits(choice, name) for choice in choices for name in had):
            return
        first = choices[0]
        plural = first.partition("/")[0]
        if of == "object" and plural not in self._kinds and not plural.endswith(REST):
            known = [each.partition(".")[0] for each in self._kinds.resources]
            yield with_suggestion(f"'{first}' does not begin with the plural of a kind", plural, known)
        elif not (
            first == f"{plural}/{REST}" or (len(choices) == 1 and first.rpartition("/")[2] in self._possible)
            or (self._is_forbidden(of, first) and not any(is_mistyped(first, name) for name in had))
        ):
            sentence = with_suggestion(f"no run had the {of} '{first}'", first, had)
            yield sentence + ("" if sentence.endswith("?") or not self._remedy else ".") + self._remedy

    def _is_forbidden(self, of: str, name: str) -> bool:
        return any(use.of == of and fits(each, name) for use in self.forbidden for each in use.choices)

    def _unknown_resource(self, words: list[str]) -> Iterator[str]:
        resource = "".join(words[1:2]).partition("/")[0]
        if resource.endswith(REST) and not any(fits(resource, each) for each in self._kinds.resources):
            yield from _mistyped("there is no resource", resource.removesuffix(REST), self._kinds.resources)
        is_special = resource.partition(".")[0] in _VIRTUAL or resource.endswith((REST, ".*", "metrics.k8s.io"))
        if resource and not is_special and resource not in self._kinds.resources:
            known = self._kinds.resources
            grouped = [each for each in known if each.startswith(f"{resource}.")]
            yield with_suggestion(f"there is no resource '{resource}'", "".join(grouped[:1]) or resource, known)
