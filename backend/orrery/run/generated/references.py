"""Records what the generated words of an input refer to, and follows these references in a replay."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from pydantic import ConfigDict, ValidationError

from orrery.kernel.inbox import Inbox
from orrery.machinery.resources import PODS
from orrery.records.base import Model
from orrery.run.generated import edited_text, guessing
from orrery.run.generated.index import GeneratedIndex, GeneratedObject
from orrery.run.generated.words import generated_words, in_text, replaced, texts_in
from orrery.run.guard import ErrorGuard
from orrery.terminal import Terminal

MOST_WORDS = 200  # of one input
MOST_KEPT = 2_000  # of followed references, guesses and lost words


class ValueReference(Model):
    """A field of an object; see `GeneratedObject`."""

    model_config = ConfigDict(extra="ignore")

    field: str
    family: str
    numbers: tuple[int, ...] = ()
    node: str = ""
    state: str = ""


class InputReferences(Model):
    """`words`: one that is missing referred to nothing. `opened`: the editor's text before the person changed it."""

    model_config = ConfigDict(extra="ignore")

    words: dict[str, ValueReference] = {}
    opened: str | None = None


class LostWord(NamedTuple):
    """Nothing here matches it. `place`: of its input in the inbox."""

    word: str
    place: int


@dataclass(slots=True)
class Guess:
    """`choices`: how many objects it may have meant. `places`: of the inputs that have it."""

    value: str
    choices: int
    places: list[int] = field(default_factory=list)


class References:
    """`choices`: for a word that must be guessed, which of its objects is taken; by default the oldest.
    `has_same_names`: an input without references has named an object that exists here. `has_other_names`: the run
    is known to differ from the recorded one."""

    def __init__(self, inbox: Inbox, index: GeneratedIndex, terminal: Terminal, guard: ErrorGuard) -> None:
        self._inbox, self._index, self._terminal = inbox, index, terminal
        self.choices: dict[str, int] = {}
        self.guesses: dict[str, Guess] = {}
        self.lost: list[LostWord] = []
        self.has_same_names = self.has_other_names = False
        self._followed: dict[tuple[str, tuple[int, ...]], GeneratedObject] = {}  # by the recorded family and numbers
        self._guard = guard
        inbox.describe, inbox.adapt = self._described, self._adapt

    def _described(self, kind: str, payload: Mapping[str, Any]) -> Any:
        return self._guard.call_always(type(self).__name__, self._describe, kind, payload, otherwise=None)

    def _describe(self, kind: str, payload: Mapping[str, Any]) -> Any:
        words, opened = generated_words(payload), self._opened(kind, payload)
        if not words and opened is None:
            return None
        found = [(word, *known) for word in words if (known := self._index.find(word))][:MOST_WORDS]
        references = {
            word: ValueReference(field=name, family=of.family, numbers=of.numbers, node=of.node, state=of.state)
            for word, of, name in found
        }
        return InputReferences(words=references, opened=opened).model_dump(mode="json", exclude_defaults=True)

    def _adapt(self, kind: str, payload: Mapping[str, Any], recorded: Any) -> Mapping[str, Any]:
        opened = self._opened(kind, payload)
        try:
            references = InputReferences.model_validate(recorded)
        except ValidationError:
            return self._guessed(payload, opened)
        followed = {word: self._follow(word, each) for word, each in [*references.words.items()][:MOST_WORDS]}
        words = {old: new for old, new in followed.items() if new != old}
        payload = replaced(payload, words) if words else payload
        if references.opened is None or opened is None:
            return payload
        return {**payload, "text": edited_text.merged(in_text(references.opened, words), payload["text"], opened)}

    def _opened(self, kind: str, payload: Mapping[str, Any]) -> str | None:
        text = self._terminal.edited_text(payload["session"]) if kind == "terminal-save" else ""
        return text if edited_text.is_from_the_server(text) else None

    def _follow(self, word: str, reference: ValueReference) -> str:
        key, here = (reference.family, reference.numbers), self._index.find(word)
        known = self._followed.get(key)
        if here is not None and (here[0].family, here[0].numbers) == key and known in (None, here[0]):
            return word
        known = known or self._closest(reference)
        value = known.values.get(reference.field) if known is not None else None
        if known is None or value is None:
            self._lose(word)
            return word
        if reference.numbers and len(self._followed) < MOST_KEPT:
            self._followed[key] = known
        return value[: len(word)] if reference.field.startswith("container/") else value

    def _closest(self, reference: ValueReference) -> GeneratedObject | None:
        """A person chooses a Pod by its state and its node rather than by its age."""
        taken = [*self._followed.values()]
        return max(
            (each for each in self._index if each.family == reference.family and each not in taken), default=None,
            key=lambda each: (
                each.numbers[:-1] == reference.numbers[:-1], each.state == reference.state,
                each.node == reference.node, each.numbers == reference.numbers,
            ),
        )

    def _guessed(self, payload: Mapping[str, Any], opened: str | None) -> Mapping[str, Any]:
        if opened is not None and (not self._inbox.exact or edited_text.has_other_uids(payload["text"], opened)):
            payload = {**payload, "text": edited_text.with_present_values(payload["text"], opened)}
        words = {}
        for word in generated_words(payload)[:MOST_WORDS]:
            guess = self.guesses.get(word) or self._guess(word, payload)
            if guess is not None:
                words[word] = guess.value
                guess.places.append(len(self._inbox.inputs))
        return replaced(payload, words) if words else payload

    def _guess(self, word: str, payload: Mapping[str, Any]) -> Guess | None:
        here = self._index.find(word)
        if here is not None or len(self.guesses) >= MOST_KEPT:
            self.has_same_names |= here is not None and here[1] == "name" and here[0].stored.resource is PODS
            return None
        text, name = " ".join(texts_in(payload)), "name"
        found = guessing.objects_for_name(self._index, word, text)
        differs = self.has_other_names or not self._inbox.exact
        if found is None and (differs or not self.has_same_names):
            found, name = guessing.services_for_address(self._index, word, text), "clusterIP/0"
        taken = {each.value for each in self.guesses.values()}
        values = [each.values[name] for each in found or () if each.values[name] not in taken]
        if name != "name" and found is not None and not differs:
            values.insert(0, word)  # perhaps nothing had the address then either
        if values:
            self.guesses[word] = Guess(values[self.choices.get(word, 0) % len(values)], len(values))
            self.has_other_names |= self.guesses[word].value != word
        elif found is not None or guessing.is_other_value(self._index, word, text):
            self._lose(word)
        return self.guesses.get(word)

    def _lose(self, word: str) -> None:
        if len(self.lost) < MOST_KEPT:
            self.lost.append(LostWord(word, len(self._inbox.inputs)))
