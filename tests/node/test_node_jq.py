"""jq in containers. The results are those of the real jq."""

import shlex

import pytest
from shell_lab import ShellLab

PODS = '{"items": [{"n": "b", "r": 2, "l": {"app": "web"}}, {"n": "a", "r": 0.5}], "k-1": "aGk=", "e": null}'


def jq(program: str, options: str = "-rc") -> tuple[int, str]:
    return ShellLab("myapp", {"/pods": PODS}).run(f"cat /pods | jq {options} {shlex.quote(program)}")


@pytest.mark.parametrize(
    ("program", "printed"),
    [
        (".items[].n", "b a"),
        ('.items[-1:][] | "\\(.n)=\\(.l.app // "none")"', "a=none"),
        ('."k-1" | @base64d', "hi"),
        ('.items[] | select(.r > 1 and (.n | test("^b"))) | {n, twice: (.r * 2)}', '{"n":"b","twice":4}'),
        ('.items | sort_by(.n) | map(.n) | join(",")', "a,b"),
        (".items | map(.r) | add / length", "1.25"),
        ("del(.items[] | select(.l)) | .items[].r += 1 | .items", '[{"n":"a","r":1.5}]'),
        ("with_entries(select(.value != null)) | keys", '["items","k-1"]'),
        ("reduce .items[] as $each (0; . + $each.r)", "2.5"),
        ('.items[] | if .r > 1 then "big" elif .r == 0 then 0 else [.n, .r] | @csv end', 'big "a",0.5'),
        ("[.. | numbers], (.items[0].r[]?), 10 - 2 - 3 * 2", "[2,0.5] 2"),
    ],
)
def test_filters(program: str, printed: str) -> None:
    assert jq(program) == (0, printed.replace(" ", "\n") + "\n")


def test_options() -> None:
    assert jq(".items[1]", "") == (0, '{\n  "n": "a",\n  "r": 0.5\n}\n')
    assert jq("[$name, $more]", "-nc --arg name web --argjson more 3") == (0, '["web",3]\n')
    assert jq(".e", "-e") == (1, "null\n")
    assert jq("length", "-s") == (0, "1\n")


@pytest.mark.parametrize(
    ("program", "code", "words"),
    [
        (".items.n", 5, 'Cannot index array with "n"'),
        (".[", 3, "syntax error"),
        ("tostream", 3, "tostream/0 is not defined"),
        ('1 | startswith("a")', 5, "startswith cannot be applied to number (1)"),
        ('reduce range(99) as $i ("x"; . + .)', 5, "too much work"),
        ("(" * 999, 5, "too much work"),
    ],
    ids=range(6),
)
def test_errors(program: str, code: int, words: str) -> None:
    ended, printed = jq(program)
    assert ended == code and words in printed


def test_busybox_does_not_have_it() -> None:
    assert ShellLab().run("jq -n 1")[0] == 127
