"""JSONPath templates: what they find, what they refuse, and their limits."""

import json

import pytest

from orrery.machinery.expressions import jsonpath
from orrery.machinery.expressions.jsonpath import PathError, Template

PODS = {"items": [{"name": "a", "ports": [80, 443], "a,b": 1}, {"name": "b", "ports": [8080]}]}


@pytest.mark.parametrize(("text", "printed"), [
    ("{..name}", "a b"), ("{.items[0].ports[::2]}", "80"), ("{.items[0]['a,b', 'name']}", "1 a"),
    ("{.items[?(@.ports[0] > 80)].name}", "b"), (f"{{.items[?(@.ports[0] < {'9' * 5000})].name}}", "a b"),
    ("{" + "'a'" * 1100 + "}", "a" * 1100),
], ids=lambda text: text[:40])
def test_a_template_prints_what_it_finds(text: str, printed: str) -> None:
    assert Template(text).render(PODS) == printed


def test_a_text_may_have_escaped_letters_but_no_surrogates() -> None:
    assert Template(r'{"\uAC00\t\ud800"}').render(PODS) == "가\tud800"


@pytest.mark.parametrize(("text", "problem"), [
    ("{.items[0:-]}", "array index - is not a number"), (f"{{.items[{'9' * 5000}]}}", "9 is not a number"),
    ("{.items[٣]}", "invalid array index ٣"), ("{.items[::0]}", "step must be > 0"),
    ("{.items" + "[?(@" * 400 + ")]" * 400 + "}", "more than 40 levels"), ("{range @}" * 41, "more than 40 levels"),
], ids=lambda text: text[:40])
def test_a_wrong_template_is_refused(text: str, problem: str) -> None:
    with pytest.raises(PathError, match=problem):
        Template(text).render(PODS)


@pytest.mark.parametrize("text", [
    "{range @}" * 30, "{" + "[0,0]" * 20 + "}", "{range ..}" + "x" * 9000 + "{end}", "{[?(@" + "[0,0]" * 19 + ")]}",
], ids=["ranges", "unions", "output", "filter"])
def test_the_work_of_a_template_is_limited(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(jsonpath, "MAX_STEPS", 1000)
    with pytest.raises(PathError, match="too much work"):
        Template(text).render(json.loads("[" * 21 + "]" * 21))
