"""What an action is: its label, when it applies, the right that it needs, its form, and its effect."""

import re
import textwrap
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from orrery.kernel import LocalizedText, localized
from orrery.records.offers import ActionEffect, ActionNeed, ActionOffer, ActionPlace, FormField
from orrery.records.texts import localize, words
from orrery.run.menus.catalogue.subject import MenuSubject

Values = Mapping[str, str]

MOST_REPLICAS = 10_000


@dataclass(frozen=True, slots=True)
class ValueRule:
    """What a field accepts. The API server judges the rest."""

    accepts: Callable[[str], object]
    remedy: str
    is_number: bool = False


def numbers(least: int, most: int) -> ValueRule:
    remedy = localized(
        "enter a whole number from {least} to {most}", "{least}부터 {most}까지의 정수를 입력하세요.",
        least=least, most=most,
    )
    return ValueRule(lambda text: re.fullmatch(r"0|[1-9][0-9]{0,8}", text) and least <= int(text) <= most, remedy, True)


NUMBER, PORT = numbers(0, MOST_REPLICAS), numbers(1, 65_535)
AMOUNT = ValueRule(
    re.compile(r"([0-9]*\.?[0-9]+(m|k|[KMGT]i|[MGT])?)?").fullmatch,
    localized("enter an amount such as 250m, 2 or 128Mi", "250m, 2, 128Mi 같은 수량을 입력하세요."),
)
# To kubectl, a dash at the start means an option, a dash at the end a removal, and = and , separate values.
WORD = ValueRule(
    re.compile(r"(?!-)[^\s=,]+(?<!-)").fullmatch,
    localized(
        "enter a single word without spaces, commas or = signs; it must not start or end with a dash",
        "공백, =, 쉼표가 없고 -로 시작하거나 끝나지 않는 값을 입력하세요.",
    ),
)
TEXT = ValueRule(lambda text: True, localized("enter one line of text", "한 줄로 입력하세요."))
OPTIONAL_WORD = ValueRule(lambda text: not text or WORD.accepts(text), WORD.remedy)


@dataclass(frozen=True, slots=True)
class FormInput:
    """A field of a form. With `choices`, the value is one of them, by default the first."""

    name: str
    label: str
    default: object = ""
    rule: ValueRule = WORD
    choices: Sequence[str] = ()

    @property
    def usual(self) -> str:
        return str(self.default) or next(iter(self.choices), "")

    def read(self, given: Values) -> str:
        value, rule = given.get(self.name, self.usual).strip(), self.rule
        if self.choices:
            some = textwrap.shorten(", ".join(self.choices), 160, placeholder=" …")
            remedy = localized("choose one of {some}", "{some} 중에서 고르세요.", some=some)
            rule = ValueRule(self.choices.__contains__, remedy)
        if not (value.isprintable() and rule.accepts(value)):
            raise ValueError(localized("{label}: {remedy}", "{label}: {remedy}", label=self.label, remedy=rule.remedy))
        return value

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
        values = {each.name: each.read(given) for each in self.form(subject)} if self.form else {}
        for name in (each for each in given if each not in values):
            raise ValueError(localized(
                "{action} currently has no field {name}: open its form again",
                "지금은 {action} 작업에 {name} 필드가 없습니다. 양식을 다시 여세요.", action=self.id, name=name[:40],
            ))
        return values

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
