"""Go templates give Go's output, and stay within limits."""

import pytest

from orrery.terminal.kubectl.output.templates import GoTemplate, TemplateError

DOCUMENT = {"items": [{"name": "web", "secret": "aGk="}] * 20}


@pytest.mark.parametrize(("template", "printed"), [
    ('{{printf "%-5s|%3d|%q" "a" 7 "b"}}', 'a    |  7|"b"'),
    ('{{printf "%999999999999d" 1}}', "%!(NOVERB)"),
    ('{{with index .items 0}}{{.secret | base64decode | len}}{{else}}none{{end}}', "2"),
    ('{{$n := len .items}} {{- if and (gt $n 1) (not false) -}} {{print $n "!"}}{{end}}', "20!"),
    ('{{range $key, $value := (index .items 1)}}{{$key}}={{json $value}} {{end}}', 'name="web" secret="aGk=" '),
    ('{{$n := 0}}{{range $i, $_ := .items}}{{$n = $i}}{{$n := 5}}{{$n = 6}}{{end}}{{$n}}', "19"),
    ('{{if false}}a{{else if lt 1.5 1.0}}b{{else with 3}}{{.}}{{else}}d{{end}}!', "3!"),
])
def test_a_template_prints(template, printed):
    assert GoTemplate(template).render(DOCUMENT) == printed


@pytest.mark.parametrize(("template", "problem"), [
    ("{{range $.items}}" * 3 + '{{printf "%999999d" 1}}' + "{{end}}" * 3, "steps"),
    ('{{$a := "ab"}}' + "{{$a = print $a $a}}" * 40, "steps"),
    ("{{" + "(" * 500 + "1" + ")" * 500 + "}}", "levels"),
    ("{{if 1}}" * 500 + "{{end}}" * 500, "levels"),
    ("{{" + "9" * 5_000 + "}}", "value out of range"),
    ("{{- if (" * 2_500, "unclosed action"),
    ("{{if 0}}" + "{{else if 0}}" * 500 + "{{end}}", "levels"),
    ('{{lt "a" 1}}', "^error calling lt: wrong number or type"),
    ('{{base64decode "한글"}}', "illegal base64 data"),
    ("{{$a = 1}}", "undefined variable"),
], ids=["loops", "doubling", "brackets", "blocks", "digits", "unclosed", "chain", "types", "base64", "variable"])
def test_a_wrong_or_oversized_template_is_refused(template, problem):
    with pytest.raises(TemplateError, match=problem):
        GoTemplate(template).render(DOCUMENT)
