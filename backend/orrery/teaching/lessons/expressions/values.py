"""What is known about a value without evaluating it: the schemas that it may have, and the texts that it may be."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

import orjson

from orrery.machinery.definitions import Schema, reference_to, resolve, schema_for
from orrery.machinery.objects import dig
from orrery.machinery.resources import RESOURCES
from orrery.teaching.lessons.expressions.run_names import DEFINITION, RunNames
from orrery.teaching.lessons.expressions.variables import TEXT

REST = "…"  # at the end of a text of which only the beginning is known
MOST_TEXTS = 2500  # two keys of `vary` with all their values
LONGEST_TEXT = 600
_OF_EVERY_OBJECT = {
    "apiVersion": TEXT, "kind": TEXT, "metadata": reference_to("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"),
}

Choices = tuple[str, ...]  # a text is one of these, depending on the seed


@dataclass(eq=False, slots=True)
class NameUse:
    """A name in an expression. `is_presence`: it only asks whether there is such a thing."""

    of: str
    choices: Choices
    is_presence: bool = False


@dataclass(frozen=True, slots=True)
class KnownValue:
    """What is known about a value. `schemas`: it fits one of them, if there are any. `texts`: each of these occurs, as
    in a loop over a list. `item`: of a list that the expression makes. `uses`: the names by which it was looked up."""

    schemas: tuple[Schema, ...] = ()
    texts: tuple[Choices, ...] = ()
    item: KnownValue | None = None
    uses: tuple[NameUse, ...] = ()

    def keyword(self, name: str) -> object:
        """A keyword of its only schema."""
        return self.schemas[0].get(name) if len(self.schemas) == 1 else None

    @property
    def type(self) -> str:
        """Its type as in JSON, but all numbers are alike; "" if it is not known."""
        types = {str(each.get("type", "")).replace("integer", "number") for each in self.schemas}
        return types.pop() if len(types) == 1 else ""


ANYTHING = KnownValue()


def of_schemas(schemas: Iterable[Schema]) -> KnownValue:
    return KnownValue(tuple({id(each): each for each in map(resolve, schemas)}.values()))


def either(values: list[KnownValue]) -> KnownValue:
    """Each of the values in turn."""
    if not values or not all(value.schemas for value in values):
        return ANYTHING
    has_texts = any(value.texts for value in values)
    texts = tuple(choices for value in values for choices in value.texts or [(REST,)] if has_texts)
    schemas = of_schemas(each for value in values for each in value.schemas).schemas
    return KnownValue(schemas, texts if _count(texts) <= MOST_TEXTS else ())


def joined(left: KnownValue, right: KnownValue) -> KnownValue:
    firsts, seconds = left.texts or ((REST,),), right.texts or ((REST,),)
    if _count(firsts) * _count(seconds) > MOST_TEXTS:
        seconds = ((REST,),)
    return KnownValue((TEXT,), tuple(
        tuple(dict.fromkeys(_after(one, other) for one in first for other in second))
        for first in firsts for second in seconds
    ))


def _after(first: str, second: str) -> str:
    if first.endswith(REST):
        return first
    return first + (second if len(first) + len(second) <= LONGEST_TEXT else REST)


def _count(texts: tuple[Choices, ...]) -> int:
    return sum(map(len, texts))


def fits(choice: str, name: str) -> bool:
    return name.startswith(choice[:-1]) if choice.endswith(REST) else name == choice


class ObjectKinds:
    """The built-in kinds, and the custom ones that the runs had. Without runs, any other kind may exist."""

    def __init__(self, names: RunNames | None) -> None:
        self._is_complete = names is not None
        self._schemas: dict[str, list[Schema]] = {}  # by plural
        self.resources = [each.group_resource for each in RESOURCES]
        for each in RESOURCES:
            self._schemas.setdefault(each.plural, []).append(schema_for(each.api_version, each.kind) or {})
        for spec in map(orjson.loads, names.of(DEFINITION) if names is not None else ()):
            plural = dig(spec, "names", "plural", default="")
            self._schemas.setdefault(plural, []).extend(_custom_schemas(spec))
            self.resources.append(f"{plural}.{spec.get('group')}")

    def __contains__(self, plural: str) -> bool:
        return plural in self._schemas

    def object_named(self, keys: Choices) -> KnownValue:
        plurals = [key.partition("/")[0] for key in keys]
        if self._is_complete and any(plural.endswith(REST) for plural in plurals):
            plurals = list(self._schemas)
        if not all(plural in self for plural in plurals):
            return ANYTHING
        return of_schemas(each for plural in dict.fromkeys(plurals) for each in self._schemas[plural])


def _custom_schemas(spec: Schema) -> Iterator[Schema]:
    for version in spec.get("versions", ()):
        schema = dig(version, "schema", "openAPIV3Schema", default={})
        yield {**schema, "properties": {**schema.get("properties", {}), **_OF_EVERY_OBJECT}}
