"""Texts, expressions and actions, which all parts of a file use."""

from collections.abc import Callable
from typing import Annotated, Any, ClassVar, Self

from pydantic import BaseModel, ConfigDict, Field, model_serializer, model_validator
from pydantic.alias_generators import to_camel

from orrery.kernel import LocalizedText, localized
from orrery.records.base import Words

MOST_STEPS, MOST_ACTIONS = 100, 50  # of a part; of a step
VERBS = ("run", "apply", "scale", "delete", "fault", "wait", "expect", "save", "add_worker", "remove_worker")


class Keys(BaseModel):
    model_config = ConfigDict(extra="forbid", frozen=True, alias_generator=to_camel, populate_by_name=True)


class ExtendedKeys(Keys):
    """A lesson's id is a hash of its keys, and must not change for a file without those that were added `later`."""

    later: ClassVar[tuple[str, ...]]

    @model_serializer(mode="wrap")
    def _without_default(self, dump: Callable[[Self], dict[str, Any]]) -> dict[str, Any]:
        later = (*self.later, *map(to_camel, self.later))
        return {key: value for key, value in dump(self).items() if key not in later or value}


def one_of(model: BaseModel, *keys: str) -> None:
    if sum(getattr(model, key) is not None for key in keys) != 1:
        raise ValueError(localized("write exactly one of these keys: {keys}", keys=[*map(to_camel, keys)]))


def schema_of_one(*keys: str) -> dict[str, Any]:
    return {"oneOf": [{"required": [key]} for key in keys]}


Sentences = Annotated[str, Field(min_length=1, max_length=4000)]


class Translations(Keys):
    """A text in English, in Korean, or in both."""

    en: Sentences | None = None
    ko: Sentences | None = None

    @model_validator(mode="after")
    def _has_one(self) -> Self:
        if not self.en and not self.ko:
            raise ValueError(localized("text must have an 'en' or 'ko' version"))
        return self


Text = Sentences | Translations
Expression = Annotated[str, Field(min_length=1, max_length=1000)]
Name = Annotated[str, Field(min_length=1, max_length=253)]
Id = Annotated[str, Field(pattern=r"^[a-z0-9][a-z0-9-]{0,39}$")]
ClusterSource = Annotated[str | dict[str, Any], Field(
    description="default, small, lecture, the name of a file in the lesson's folder, or the keys of a Cluster.",
)]


def in_both(text: Text | None) -> Words:
    """A text in both languages. One that has only one language is shown in both."""
    if isinstance(text, Translations):
        return Words(en=text.en or text.ko or "", ko=text.ko or text.en or "")
    return Words(en=text or "", ko=text or "")


def as_localized(text: Text) -> LocalizedText:
    """A localized text without parts, so that braces stay as they are."""
    words = in_both(text)
    return LocalizedText.of(words.en, words.ko)


class Scaling(Keys):
    name: Name
    replicas: int = Field(ge=0, le=200)
    namespace: Name = "default"


class Deletion(Keys):
    resource: Name
    name: Name
    namespace: Name = "default"


class NewWorker(Keys):
    zone: str = Field("", max_length=253, description="Defaults to the zone with the fewest workers.")


class LessonAction(ExtendedKeys):
    """One thing to do or to wait for. A fault takes its arguments as extra keys. ${{ … }} inserts the value of an
    expression."""

    model_config = ConfigDict(extra="allow", json_schema_extra=schema_of_one(*map(to_camel, VERBS)))
    later = ("add_worker", "remove_worker")

    run: Sentences | None = Field(None, description="A command to run in the terminal.")
    apply: str | dict[str, Any] | list[dict[str, Any]] | None = Field(
        None, description="Objects, or the name of a file in the lesson's folder."
    )
    scale: Scaling | None = None
    delete: Deletion | None = None
    fault: Name | None = Field(None, description="A fault or repair; `orrery run --faults` lists them.")
    wait: Expression | None = Field(None, description="A duration such as 30s, or a condition.")
    expect: Expression | None = Field(None, description="A condition that must be true now.")
    save: dict[Name, Expression] | None = Field(None, description="Values to keep, as saved.NAME.")
    add_worker: NewWorker | None = Field(None, description="Adds a worker: {} or {zone: zone-a}.")
    remove_worker: Name | None = Field(None, description="The worker to switch off for good; its Node is deleted.")
    host: Name | None = Field(None, description="The host that runs the command, or that the fault affects.")
    background: bool = Field(False, description="Do not wait for the command to finish.")
    may_fail: bool = Field(False, description="Continue the lesson even if the command or request fails.")
    within: Name = Field("8m", description="The maximum time to wait, in simulated time.")

    @model_validator(mode="after")
    def _has_one_verb(self) -> Self:
        one_of(self, *VERBS)
        return self

    @property
    def fault_arguments(self) -> dict[str, Any]:
        return {**({"host": self.host} if self.host else {}), **(self.model_extra or {})}


Actions = Annotated[tuple[LessonAction, ...], Field(max_length=MOST_ACTIONS)]


class Start(Keys):
    """A new cluster, and the actions that set it up before the class sees it."""

    cluster: ClusterSource = "default"
    do: Actions = ()
