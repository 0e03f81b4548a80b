"""Request bodies in YAML and JSON."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from orrery.machinery.encoding.bodies import decode_body, encode_body, is_pretty, media_type
from orrery.machinery.encoding.documents import DocumentError, locate_documents
from orrery.machinery.encoding.protobuf import MAGIC, MEDIA_TYPE
from orrery.machinery.wire import StatusError
from orrery.machinery.yaml import ParseError, locate_yaml, parse_json, parse_yaml


def parse_one(text: str) -> Any:
    (document,) = parse_yaml(text)
    return document


def test_yaml_values_are_read_as_kubernetes_reads_them() -> None:
    document = parse_one(
        """
        yes: on
        port: 8080
        mode: 0644
        hex: 0x1F
        version: "1.10"
        ratio: 1.5
        large: 1e3
        when: 2026-01-01T00:00:00Z
        time: 12:30
        nothing: ~
        1: one
        text: |
          two
          lines
        flow: {a: [1, -2]}
        """
    )
    assert document == {
        "true": True,
        "port": 8080,
        "mode": 420,
        "hex": 31,
        "version": "1.10",
        "ratio": 1.5,
        "large": 1000.0,
        "when": "2026-01-01T00:00:00Z",
        "time": "12:30",
        "nothing": None,
        "1": "one",
        "text": "two\nlines\n",
        "flow": {"a": [1, -2]},
    }


def test_a_yaml_stream_can_have_several_documents_and_empty_ones_are_skipped() -> None:
    assert parse_yaml("---\na: 1\n---\n# nothing\n---\nb: 2\n") == [{"a": 1}, {"b": 2}]
    assert parse_yaml("") == []


def test_json_is_valid_yaml_even_with_tabs() -> None:
    assert parse_one('{\n\t"a": [1, true, null]\n}') == {"a": [1, True, None]}
    assert parse_one("{a: 1, b: x}") == {"a": 1, "b": "x"}


def test_anchors_and_merges_are_expanded_into_independent_copies() -> None:
    document = parse_one("base: &b {a: 1, b: {}}\nother:\n  <<: *b\n  a: 2\nagain: *b\n")
    assert document == {"base": {"a": 1, "b": {}}, "other": {"a": 2, "b": {}}, "again": {"a": 1, "b": {}}}
    assert document["base"] is not document["again"]


@pytest.mark.parametrize(
    ("text", "line", "complaint"),
    [
        ("a: 1\n b: 2\n", 2, "mapping values are not allowed"),
        ("a: [1, 2\n", 2, "expected ',' or ']'"),
        ("a:\n\t- b\n", 2, "cannot start any token"),
        ("a: 1\na: 2\n", 2, 'key "a" already set in map'),
        ("a: .nan\n", 1, "cannot be written as JSON"),
        ("a: !!python/name:os.system x\n", 1, "is not allowed"),
        ("? [a]\n: b\n", 1, "a key must be a single value"),
        ("a: *missing\n", 1, "found undefined alias"),
    ],
)
def test_a_yaml_error_names_its_line(text: str, line: int, complaint: str) -> None:
    with pytest.raises(ParseError) as caught:
        parse_yaml(text)
    assert caught.value.line == line
    assert f"yaml: line {line}: " in str(caught.value)
    assert complaint in str(caught.value)


def test_aliases_and_escaped_apostrophes_are_read() -> None:
    text = "labels: &labels {app: web}\nselector: *labels\nsay: \"it\\'s\"\n"
    assert parse_yaml(text) == [{"labels": {"app": "web"}, "selector": {"app": "web"}, "say": "it's"}]
    many = "common: &c {a: 1, b: 2}\nall:\n" + "- *c\n" * 20_000
    assert len(parse_yaml(many)[0]["all"]) == 20_000


def test_yaml_that_expands_without_limit_is_rejected() -> None:
    lines = ["a0: &a0 [x, x, x, x, x, x, x, x, x, x]"]
    lines += [f"a{n}: &a{n} [{', '.join([f'*a{n - 1}'] * 10)}]" for n in range(1, 9)]
    with pytest.raises(ParseError, match="line 1: its aliases expand to more than 100,000 values"):
        parse_yaml("\n".join(lines))
    with pytest.raises(ParseError, match="nested too deeply"):
        parse_yaml("[" * 5000)


def test_deeply_nested_json_is_rejected() -> None:
    assert parse_json("[" * 90 + "]" * 90)
    with pytest.raises(ParseError, match="exceeded max depth"):
        parse_json('{"a":' * 500 + "1" + "}" * 500)


@pytest.mark.parametrize("text", ["a: !%ff b", "a: !%ed%a0%80 b"])
def test_a_tag_that_is_not_utf_8_is_rejected(text: str) -> None:
    with pytest.raises(ParseError, match="found bytes that are not UTF-8"):
        parse_yaml(text)


def test_values_that_json_cannot_represent_are_converted_or_rejected() -> None:
    assert parse_one("a: 18446744073709551616") == {"a": float(2**64)}
    assert parse_one("a: [0x_, 0b_, 0o_, 0x_f, 0_7]") == {"a": ["0x_", "0b_", "0o_", 15, 7]}
    assert parse_one(f"a: {'9' * 100}") == {"a": 1e100}
    for text in (f"a: {'9' * 5000}", 'a: "\\ud800"'):
        with pytest.raises(ParseError):
            parse_yaml(text)


@given(st.text(max_size=60))
def test_any_text_gives_a_document_or_a_one_sentence_error(text: str) -> None:
    try:
        parse_yaml(text)
    except ParseError as error:
        assert "\n" not in str(error)


def test_a_json_error_names_its_position() -> None:
    with pytest.raises(ParseError, match=r"json: line 2 column 8"):
        parse_json(b'{"a": 1,\n  "b": }')


@pytest.mark.parametrize(
    ("content_type", "body"),
    [
        ("application/json", b'{"kind": "Pod"}'),
        ("application/json; charset=utf-8", b'{"kind": "Pod"}'),
        ("", b'{"kind": "Pod"}'),
        ("application/yaml", b"kind: Pod\n"),
        ("application/strategic-merge-patch+json", b'{"kind": "Pod"}'),
        ("application/merge-patch+json", '{"kind": "Pod"}'),
    ],
)
def test_the_media_type_decides_how_a_body_is_read(content_type: str, body: bytes | str) -> None:
    assert decode_body(content_type, body) == {"kind": "Pod"}


def test_an_empty_body_gives_none_and_an_unknown_media_type_is_rejected() -> None:
    assert decode_body("application/json", b"") is None
    assert media_type("Application/JSON; charset=utf-8") == "application/json"
    with pytest.raises(StatusError) as caught:
        decode_body("text/html", b"<p>")
    assert caught.value.code == 415


@pytest.mark.parametrize(
    ("content_type", "body", "complaint"),
    [
        ("application/json", b"{", "json parse error: unexpected end of JSON input"),
        ("application/json", b"{'a': 1}", "looking for beginning of object key string"),
        ("application/json", b'{"a": tru}', "invalid character '}' in literal true .expecting 'e'."),
        ("application/json", b'{"a": 1 "b"}', "invalid character '\"' after object key:value pair"),
        ("application/json", b"[1, 2] 3", "invalid character '3' after top-level value"),
        ("application/merge-patch+json", b"{a:1}", "error decoding patch: invalid character 'a' looking for beginning"),
        ("application/yaml", b"a: [", "yaml: line 1"),
        ("application/yaml", b"a: 1\n---\nb: 2\n", "expected one document, found 2"),
        ("application/json", b"\xff\xfe", "looking for beginning of value"),
        (MEDIA_TYPE, b"nonsense", "does not start with k8s and a zero byte"),
        (MEDIA_TYPE, MAGIC + b"\x0a\xff", "not a well-formed protobuf object"),
    ],
)
def test_a_malformed_body_is_a_bad_request(content_type: str, body: bytes, complaint: str) -> None:
    with pytest.raises(StatusError, match=complaint) as caught:
        decode_body(content_type, body)
    assert (caught.value.code, caught.value.reason) == (400, "BadRequest")


@pytest.mark.parametrize(("query", "agent", "pretty"), [
    ({}, "curl/8.5.0", True), ({}, "kubectl/v1.37.0", False), ({"pretty": "true"}, "kubectl/v1.37.0", True),
    ({"pretty": "0"}, "curl/8.5.0", False),
])
def test_people_get_indented_json(query: dict[str, str], agent: str, pretty: bool) -> None:
    assert is_pretty(query, agent) == pretty
    assert encode_body({"a": {"b": 1}}, pretty=pretty).count(b"\n") == (4 if pretty else 1)


@pytest.mark.parametrize("text", ["[" * 100_000, "- " * 100_000, '{"a":' * 100_000, "[" * 9_000 + "]" * 9_000])
def test_too_deeply_nested_yaml_is_rejected_by_both_readers(text: str) -> None:
    for read in (parse_yaml, locate_yaml):
        with pytest.raises(ParseError, match="nested too deeply"):
            read(text)


def test_documents_and_list_items_have_line_numbers() -> None:
    found = locate_yaml("# first\na: 1\n---\nkind: List\nitems:\n- b: 2\n\n- c: 3\n")
    assert [(each.line, each.item_lines) for each in found] == [(2, ()), (4, (6, 8))]
    assert [each.document for each in found] == parse_yaml("a: 1\n---\nkind: List\nitems: [{b: 2}, {c: 3}]")


def test_a_file_can_contain_several_json_objects() -> None:
    found = locate_documents('{"a": 1}\n{\n\t"b": {"c": 2}\n}\n')
    assert [(each.document, each.line) for each in found] == [({"a": 1}, 1), ({"b": {"c": 2}}, 2)]
    with pytest.raises(DocumentError, match="line 2: not JSON"):
        locate_documents('{"a": 1,\n"b" 2}\n{"c": 3}')


def test_yaml_has_no_anchors_for_parts_that_an_object_shares() -> None:
    labels = {"app": "web"}
    text = encode_body({"labels": labels, "selector": labels}, "application/yaml")
    assert text == b"labels:\n  app: web\nselector:\n  app: web\n"


@pytest.mark.parametrize("text", [r'a: "\U00110000"', r'a: "\Uffffffff"', f"%YAML 1.{'9' * 5000}\n---\na: 1"],
                         ids=lambda text: text[:15])
def test_a_number_that_the_scanner_cannot_use_is_refused_with_its_line(text: str) -> None:
    with pytest.raises(DocumentError, match="line 1: an escape or a number is out of range"):
        locate_documents(text)
