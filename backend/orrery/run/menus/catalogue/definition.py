"""What an action is: its label, when it applies, the right that it needs, its form, and its effect."""

import re
import textwrap
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from orrery.kernel import LocalizedText, localized
from orrery.machinery.encoding.documents import with_plain_spaces
from orrery.records.offers import ActionEffect, ActionNeed, ActionOffer, ActionPlace, FormField
from orrery.records.texts import localize, words
from orrery.run.menus.catalogue.subject import MenuSubject
from orrery.run.menus.catalogue.value_rules import TEXT, WORD, ValueRule

Values = Mapping[str, str]

LONGEST_VALUE = 300
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]")
_FULL_WIDTH = {code: code - 0xFEE0 for code in range(0xFF01, 0xFF5F)}  # ASCII, as Korean keyboards can type it


@dataclass(frozen=True, slots=True)
class FormInput:
    """A field of a form. With `choices`, the value is one of them, by default the first. If the label and the rule
    depend on earlier fields, `after` returns the field for their values."""

    name: str
    label: str
    default: object = ""
    rule: ValueRule = WORD
    choices: Sequence[str] = ()
    after: Callable[[Values], FormInput] | None = None

    @property
    def usual(self) -> str:
        return str(self.default) or next(iter(self.choices), "")

    def read(self, given: Values) -> str:
        """Returns the field's value, as it was meant. Raises ValueError."""
        value = given.get(self.name, self.usual)
        if value in self.choices:
            return value
        value = with_plain_spaces(value if self.rule is TEXT else value.translate(_FULL_WIDTH)).strip()
        if problem := self._problem(value):
            raise ValueError(self.about(problem))
        return value

    def about(self, text: str) -> LocalizedText:
        return localized("{label}: {text}", label=self.label, text=text)

    def _problem(self, value: str) -> str:
        if self.choices and value not in self.choices:
            some = textwrap.shorten(", ".join(self.choices), 160, placeholder=" …")
            return localized("choose one of {some}", some=some)
        if len(value) > LONGEST_VALUE:
            return localized(
                "enter at most {most} characters; this text has {count}", most=LONGEST_VALUE, count=len(value),
            )
        problem = "" if self.choices else self.rule.problem(value)
        if not problem and _CONTROL.search(value):
            return localized("enter one line of text, without tabs")
        return problem

    def field(self) -> FormField:
        return FormField(
            name=self.name, label=words(self.label), value=self.usual, choices=tuple(self.choices),
            is_number=self.rule.is_number,
        )


def _nothing(_: MenuSubject) -> str:
    return ""


@dataclass(frozen=True, slots=True)
class MenuAction:
    """It applies to subjects with one of the types `on`, if `when` holds. Its effect is its `line`, or else `change`.
    The other fields are those of `ActionOffer`."""

    id: str
    label: LocalizedText  # it may name the subject's {kind}
    on: tuple[str, ...]
    icon: str
    line: Callable[[MenuSubject, Values], str] = lambda subject, values: ""
    change: Callable[[MenuSubject, Values], object] | None = None
    when: Callable[[MenuSubject], object] = lambda subject: True
    form: Callable[[MenuSubject], Sequence[FormInput]] | None = None
    place: ActionPlace = "more"
    need: ActionNeed = "act"
    effect: ActionEffect = "command"
    danger: bool = False
    face: Callable[[MenuSubject], str] = _nothing
    note: Callable[[MenuSubject], str] = _nothing
    watch: Callable[[MenuSubject], str] = _nothing
    undo: str = ""
    section: str = ""

    def applies_to(self, subject: MenuSubject) -> bool:
        is_readable = "encrypted" not in subject.document or "object" in self.on
        return is_readable and any(each in self.on for each in subject.types) and bool(self.when(subject))

    def read(self, subject: MenuSubject, given: Values) -> dict[str, str]:
        """Check the values of the form, and add the defaults. Raises ValueError."""
        values = {each.name: value for each, value in self._inputs(subject, given)}
        for name in (each for each in given if each not in values):
            raise ValueError(localized(
                "{action} currently has no field {name}: open its form again", action=self.id, name=name[:40],
            ))
        return values

    def remarks(self, subject: MenuSubject, given: Values) -> list[LocalizedText]:
        """Say what those values mean that are easily misread. Raises ValueError."""
        found = ((each, each.rule.remark(value)) for each, value in self._inputs(subject, given))
        return [each.about(remark) for each, remark in found if remark]

    def _inputs(self, subject: MenuSubject, given: Values) -> Iterator[tuple[FormInput, str]]:
        values: dict[str, str] = {}
        for listed in self.form(subject) if self.form else ():
            each = listed.after(values) if listed.after else listed
            values[each.name] = each.read(given)
            yield each, values[each.name]

    def offer(self, subject: MenuSubject) -> ActionOffer:
        questions = self.form(subject) if self.form else ()
        label = words(self.label.filled({"kind": subject.kind}))
        return ActionOffer(
            id=self.id, label=label, face=self.face(subject), icon=self.icon, place=self.place,
            need=self.need, effect=self.effect, danger=self.danger, undo=self.undo, section=localize(self.section),
            line=self.line(subject, {each.name: each.usual for each in questions}),
            form=tuple(each.field() for each in questions) if self.form else None,
            note=localize(self.note(subject)), watch=localize(self.watch(subject)),
        )
