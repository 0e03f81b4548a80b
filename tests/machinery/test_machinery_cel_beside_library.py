"""Our evaluator and that of cel-python agree on random expressions of the language that both know."""

import json

import celpy
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.machinery.cel import CelError, program

SELF = {"count": 3, "name": "web", "numbers": [1, 2, 3], "labels": {"app": "web"}}
LIBRARY = celpy.Environment()
ERROR = "error"

LEAVES = {
    "int": ["0", "1", "(-7)", "9223372036854775807", "self.count", "self.missing"],
    "bool": ["true", "false", "has(self.labels.app)", "has(self.labels.tier)"],
    "text": ["''", "'app'", "'12'", "'한'", "self.name"],
    "list": ["[]", "[5, 0]", "self.numbers"],
}
FORMS = {
    "int": [
        *((f"({{}} {sign} {{}})", "int", "int") for sign in "+-*/%"),
        ("size({})", "text"), ("size({})", "list"), ("int({})", "text"), ("({} ? {} : {})", "bool", "int", "int"),
    ],
    "bool": [
        *((f"({{}} {sign} {{}})", kind, kind) for sign in ("==", "!=", "<", ">=") for kind in ("int", "text")),
        ("({} && {})", "bool", "bool"), ("({} || {})", "bool", "bool"), ("!({})", "bool"),
        ("({} in self.labels)", "text"), ("{}.startsWith({})", "text", "text"), ("{}.contains({})", "text", "text"),
        ("self.numbers.all(x, x > {})", "int"), ("self.numbers.exists_one(x, x < {})", "int"),
    ],
    "text": [
        ("string({} + {})", "text", "text"),  # without `string`, the library finds no methods of a sum
        ("self.labels[{}]", "text"), ("({} ? {} : {})", "bool", "text", "text"),
    ],
    "list": [("({} + {})", "list", "list"), ("{}.map(x, x * 2)", "list"), ("{}.filter(x, x > 1)", "list")],
}


@st.composite
def expressions(draw: st.DrawFn, kind: str, depth: int = 3) -> str:
    if not depth or not draw(st.integers(0, 3)):
        return draw(st.sampled_from(LEAVES[kind]))
    form, *parts = draw(st.sampled_from(FORMS[kind]))
    return form.format(*(draw(expressions(part, depth - 1)) for part in parts))


def ours(text: str) -> object:
    try:
        return program(text).evaluate({"self": SELF})
    except CelError:
        return ERROR


def theirs(text: str) -> object:
    try:
        value = LIBRARY.program(LIBRARY.compile(text)).evaluate({"self": celpy.json_to_cel(SELF)})
    except celpy.CELEvalError:
        return ERROR
    return json.loads(json.dumps(value, cls=celpy.CELJSONEncoder))


@pytest.mark.integration
@settings(max_examples=300, derandomize=True, deadline=None)
@given(st.sampled_from(list(FORMS)).flatmap(expressions))
def test_both_evaluators_give_the_same_value_or_an_error(text: str) -> None:
    assert ours(text) == theirs(text)
