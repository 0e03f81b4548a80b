"""What an action is: its label, when it applies, the right that it needs, its form, and its effect."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass

from orrery.kernel import localized
from orrery.records.offers import ActionEffect, ActionNeed, ActionOffer, ActionPlace, FormField
from orrery.records.texts import localize, words
from orrery.run.actions.catalogue.subject import Subject

Values = Mapping[str, str]

MOST_REPLICAS = 10_000


@dataclass(frozen=True, slots=True)
class ValueRule:
    """What a field accepts. The API server judges the rest."""

    accepts: Callable[[str], object]
    remedy: str


NUMBER = ValueRule(
    lambda text: re.fullmatch(r"0|[1-9][0-9]{0,4}", text) and int(text) <= MOST_REPLICAS,
    localized("enter a whole number from 0 to {most}", "0부터 {most}까지의 정수를 입력하세요.", most=MOST_REPLICAS),
)
PORT = ValueRule(
    lambda text: re.fullmatch(r"[1-9][0-9]{0,4}", text) and int(text) < 1 << 16,
    localized("enter a number from 1 to 65535", "1부터 65535까지의 숫자를 입력하세요."),
)
AMOUNT = ValueRule(
    re.compile(r"([0-9]*\.?[0-9]+(m|k|[KMGT]i|[MGT])?)?").fullmatch,
    localized("enter an amount such as 250m, 2 or 128Mi", "250m, 2, 128Mi 같은 수량을 입력하세요."),
)
# To kubectl, a dash at the start means an option, a dash at the end a removal, and = and , separate values.
WORD = ValueRule(
    re.compile(r"(?!-)[^\s=,]+(?<!-)").fullmatch,
    localized(
        "enter a word without spaces, = or commas, and without a dash at either end",
        "공백, =, 쉼표가 없고 -로 시작하거나 끝나지 않는 값을 입력하세요.",
    ),
)
OPTIONAL_WORD = ValueRule(lambda text: not text or WORD.accepts(text), WORD.remedy)


@dataclass(frozen=True, slots=True)
class Question:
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
            remedy = localized("choose one of {all}", "{all} 중에서 고르세요.", all=", ".join(self.choices))
            rule = ValueRule(self.choices.__contains__, remedy)
        if not (value.isprintable() and rule.accepts(value)):
            raise ValueError(localized("{label}: {remedy}", "{label}: {remedy}", label=self.label, remedy=rule.remedy))
        return value

    def field(self) -> FormField:
        return FormField(
            name=self.name, label=words(self.label), value=self.usual, choices=tuple(self.choices),
            is_number=self.rule in (NUMBER, PORT),
        )


def _nothing(_: Subject) -> str:
    return ""


@dataclass(frozen=True, slots=True)
class Action:
    """It applies to subjects with one of the types `on`, if `when` holds. Its effect is its `line`, or else `change`.
    The other fields are those of `ActionOffer`."""

    id: str
    label: str
    on: tuple[str, ...]
    icon: str
    line: Callable[[Subject, Values], str] = lambda subject, values: ""
    change: Callable[[Subject, Values], object] | None = None
    when: Callable[[Subject], object] = lambda subject: True
    form: Callable[[Subject], Sequence[Question]] | None = None
    place: ActionPlace = "more"
    need: ActionNeed = "act"
    effect: ActionEffect = "command"
    danger: bool = False
    face: Callable[[Subject], str] = _nothing
    note: Callable[[Subject], str] = _nothing
    watch: Callable[[Subject], str] = _nothing
    undo: str = ""

    def applies_to(self, subject: Subject) -> bool:
        is_readable = "encrypted" not in subject.document or "object" in self.on
        return is_readable and any(each in self.on for each in subject.types) and bool(self.when(subject))

    def read(self, subject: Subject, given: Values) -> dict[str, str]:
        """Check the values of the form, and add the defaults. Raises ValueError."""
        values = {each.name: each.read(given) for each in self.form(subject)} if self.form else {}
        for name in (each for each in given if each not in values):
            raise ValueError(localized(
                "{action} has no field {name} now: open its form again",
                "지금은 {action} 작업에 {name} 필드가 없습니다. 양식을 다시 여세요.", action=self.id, name=name[:40],
            ))
        return values

    def offer(self, subject: Subject) -> ActionOffer:
        questions = self.form(subject) if self.form else ()
        return ActionOffer(
            id=self.id, label=words(self.label), face=self.face(subject), icon=self.icon, place=self.place,
            need=self.need, effect=self.effect, danger=self.danger, undo=self.undo,
            line=self.line(subject, {each.name: each.usual for each in questions}),
            form=tuple(each.field() for each in questions) if self.form else None,
            note=localize(self.note(subject)), watch=localize(self.watch(subject)),
        )
