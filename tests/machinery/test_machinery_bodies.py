"""Request bodies: YAML, JSON and the protobuf that real kubectl sends."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.machinery.definitions import Schema, definition_name, definitions, reference_of, reference_to, resolve
from orrery.machinery.encoding.bodies import decode_body, encode_body, is_pretty, media_type
from orrery.machinery.encoding.documents import DocumentError, locate_documents
from orrery.machinery.encoding.go_fields import fields_of, message_of
from orrery.machinery.encoding.protobuf import MAGIC, MEDIA_TYPE, decode_protobuf
from orrery.machinery.encoding.protobuf_answers import encode_protobuf
from orrery.machinery.resources import SERVED
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.schema import decode
from orrery.machinery.yaml import ParseError, locate_yaml, parse_json, parse_yaml

EVERY_FIELD = Path(__file__).parents[1] / "apiserver/every_field.yaml"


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


# What kubectl 1.37 sent, byte for byte

CREATED_BY_KUBECTL = {
    "create namespace demo": (
        "6b3873000a0f0a02763112094e616d657370616365121c0a140a0464656d6f12001a0022002a0032003800420012001a020a001a002200",
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "demo"}, "spec": {}, "status": {}},
    ),
    "create deployment web --image=nginx:1.27 --replicas=0 --port=80": (
        "6b3873000a150a07617070732f7631120a4465706c6f796d656e7412c1010a230a0377656212001a0464656d6f22002a0032003800"
        "42005a0a0a036170701203776562128b010800120c0a0a0a0361707012037765621a710a1c0a0012001a0022002a00320038004200"
        "5a0a0a036170701203776562125112330a056e67696e78120a6e67696e783a312e32372a00320a0a001000185022002a0042006a00"
        "7200800100880100900100a201001a00320042004a0052005800600068008201008a01009a0100c2010022020a00280038001a0c08"
        "00100018002000280038001a002200",
        {
            "apiVersion": "apps/v1",
            "kind": "Deployment",
            "metadata": {"name": "web", "namespace": "demo", "labels": {"app": "web"}},
            "spec": {
                "replicas": 0,
                "selector": {"matchLabels": {"app": "web"}},
                "template": {
                    "metadata": {"labels": {"app": "web"}},
                    "spec": {
                        "containers": [
                            {
                                "name": "nginx",
                                "image": "nginx:1.27",
                                "ports": [{"containerPort": 80}],
                                "resources": {},
                            }
                        ]
                    },
                },
                "strategy": {},
            },
            "status": {},
        },
    ),
    "create secret generic s --from-literal=a=b": (
        "6b3873000a0c0a027631120653656372657412210a150a017312001a0464656d6f22002a0032003800420012060a01611201621a00"
        "1a002200",
        {
            "apiVersion": "v1",
            "kind": "Secret",
            "metadata": {"name": "s", "namespace": "demo"},
            "data": {"a": "Yg=="},
        },
    ),
    "create service nodeport web --tcp=80:http --node-port=30080": (
        "6b3873000a0d0a02763112075365727669636512710a230a0377656212001a0464656d6f22002a003200380042005a0a0a03617070"
        "120377656212460a200a0738302d6874747012035443501850220a080110001a04687474702880eb01120a0a036170701203776562"
        "1a0022084e6f6465506f72743a00420052005a00600068001a020a001a002200",
        {
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": {"name": "web", "namespace": "demo", "labels": {"app": "web"}},
            "spec": {
                "ports": [{"name": "80-http", "protocol": "TCP", "port": 80, "targetPort": "http", "nodePort": 30080}],
                "selector": {"app": "web"},
                "type": "NodePort",
            },
            "status": {"loadBalancer": {}},
        },
    ),
    "create token sa": (
        "6b3873000a280a1861757468656e7469636174696f6e2e6b38732e696f2f7631120c546f6b656e52657175657374121a0a100a0012"
        "001a0022002a0032003800420012001a040a0012001a002200",
        {
            "apiVersion": "authentication.k8s.io/v1",
            "kind": "TokenRequest",
            "metadata": {},
            "spec": {},
            "status": {},
        },
    ),
}


@pytest.mark.parametrize("command", list(CREATED_BY_KUBECTL))
def test_kubectls_protobuf_bodies_are_decoded(command: str) -> None:
    sent, meant = CREATED_BY_KUBECTL[command]
    assert decode_protobuf(bytes.fromhex(sent)) == meant


def field(number: int, *parts: bytes) -> bytes:
    """A length-delimited protobuf field (under 128 bytes)."""
    data = b"".join(parts)
    return bytes([number << 3 | 2, len(data)]) + data


def envelope(api_version: str, kind: str, raw: bytes) -> bytes:
    return MAGIC + field(1, field(1, api_version.encode()), field(2, kind.encode())) + field(2, raw)


def test_an_eviction_with_a_zero_grace_period_is_decoded() -> None:
    metadata = field(1, b"web") + field(3, b"demo")
    raw = field(1, metadata) + field(2, b"\x08\x00")
    assert decode_protobuf(envelope("policy/v1", "Eviction", raw)) == {
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": {"name": "web", "namespace": "demo"},
        "deleteOptions": {"gracePeriodSeconds": 0},
    }


def test_times_quantities_and_inlined_fields_are_decoded() -> None:
    created = field(8, b"\x08\x80\xf2\xd6\xca\x06")
    volume = field(1, b"v") + field(2, field(2, b""))
    raw = field(1, created) + field(
        2, field(1, volume), field(2, field(8, field(1, field(1, b"cpu"), field(2, field(1, b"0.5")))))
    )
    document = decode_protobuf(envelope("v1", "Pod", raw))
    assert document["metadata"] == {"creationTimestamp": "2026-01-01T00:00:00Z"}
    assert document["spec"]["volumes"] == [{"name": "v", "emptyDir": {}}]
    assert document["spec"]["containers"] == [{"resources": {"limits": {"cpu": "500m"}}}]


def test_answers_in_protobuf_say_what_json_would() -> None:
    for document in yaml.safe_load(EVERY_FIELD.read_text()):
        for claim in document.get("spec", {}).get("volumeClaimTemplates", ()):
            del claim["apiVersion"], claim["kind"]  # protobuf names only the kind of the whole object
        assert decode_protobuf(encode_protobuf(document)) == document


@pytest.mark.parametrize(("query", "agent", "pretty"), [
    ({}, "curl/8.5.0", True), ({}, "kubectl/v1.37.0", False), ({"pretty": "true"}, "kubectl/v1.37.0", True),
    ({"pretty": "0"}, "curl/8.5.0", False),
])
def test_people_get_indented_json(query: dict[str, str], agent: str, pretty: bool) -> None:
    assert is_pretty(query, agent) == pretty
    assert encode_body({"a": {"b": 1}}, pretty=pretty).count(b"\n") == (4 if pretty else 1)


def test_an_unknown_kind_is_rejected_in_one_sentence() -> None:
    with pytest.raises(StatusError, match='kind "Gadget" in version "v1" is not understood') as caught:
        decode_protobuf(envelope("v1", "Gadget", b""))
    assert caught.value.code == 415


@given(st.binary(max_size=60), st.sampled_from(["Pod", "Service", "Secret", "Node", "Event"]))
def test_invalid_protobuf_never_causes_more_than_a_bad_request(raw: bytes, kind: str) -> None:
    try:
        document = decode_protobuf(envelope("v1", kind, raw))
    except StatusError as error:
        assert error.code == 400
    else:
        assert document["kind"] == kind


@pytest.mark.parametrize("text", ["[" * 100_000, "- " * 100_000, '{"a":' * 100_000, "[" * 9_000 + "]" * 9_000])
def test_too_deeply_nested_yaml_is_rejected_by_both_readers(text: str) -> None:
    for read in (parse_yaml, locate_yaml):
        with pytest.raises(ParseError, match="nested too deeply"):
            read(text)


def test_documents_and_list_items_have_line_numbers() -> None:
    found = locate_yaml("# first\na: 1\n---\nkind: List\nitems:\n- b: 2\n\n- c: 3\n")
    assert [(each.line, each.item_lines) for each in found] == [(2, ()), (4, (6, 8))]
    assert [each.document for each in found] == parse_yaml("a: 1\n---\nkind: List\nitems: [{b: 2}, {c: 3}]")


# Fields that are in the schemas but not in the protobuf messages.
NOT_IN_PROTOBUF = ("apiVersion", "kind")  # part of the envelope


def test_every_field_of_every_kind_has_its_protobuf_number() -> None:
    """Without a number, a field sent by kubectl or client-go would be dropped silently."""
    missing: dict[str, list[str]] = {}
    seen: dict[str, None] = {}

    def visit(schema: Schema) -> None:
        name = reference_of(schema)
        if name in seen:
            return
        if name is not None:
            seen[name] = None
            numbered = fields_of(message_of(name))
            fields = definitions()[name].get("properties", {})
            lost = [field for field in fields if field not in numbered and field not in NOT_IN_PROTOBUF]
            if lost:
                missing[name] = lost
        resolved = resolve(schema)
        for inner in (*resolved.get("properties", {}).values(), resolved.get("items"),
                      resolved.get("additionalProperties")):
            if isinstance(inner, dict):
                visit(inner)

    for kind in SERVED:
        for group, version, name in (
            (kind.group, kind.version, kind.kind),
            (kind.group, kind.version, f"{kind.kind}List"),
            *((sub.group or kind.group, sub.version or kind.version, sub.kind) for sub in kind.subresources),
        ):
            definition = definition_name(group, version, name)
            if definition is not None:
                visit(reference_to(definition))
    assert len(seen) > 200 and missing == {}


def test_empty_fields_that_go_omits_are_not_stored() -> None:
    pod = {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "p", "annotations": {}, "labels": {}, "finalizers": [], "ownerReferences": []},
        "spec": {
            "hostNetwork": False, "enableServiceLinks": False, "priority": 0, "nodeName": "", "nodeSelector": {},
            "securityContext": {}, "volumes": [{"name": "v", "emptyDir": {}}],
            "containers": [{"name": "c", "args": [], "env": [{"name": "E", "value": ""}], "resources": {"limits": {}}}],
        },
    }
    kept = {
        "enableServiceLinks": False, "priority": 0, "securityContext": {}, "volumes": [{"name": "v", "emptyDir": {}}],
        "containers": [{"name": "c", "env": [{"name": "E"}], "resources": {}}],
    }
    assert decode(pod, "v1", "Pod").document == {**pod, "metadata": {"name": "p"}, "spec": kept}


def test_a_zero_that_differs_from_an_absent_field_is_kept() -> None:
    """Without these zeros the level would get 30 shares, and could borrow without a limit."""
    limited = {"nominalConcurrencyShares": 0, "borrowingLimitPercent": 0, "limitResponse": {"type": "Reject"}}
    version, kind = "flowcontrol.apiserver.k8s.io/v1", "PriorityLevelConfiguration"
    level = {
        "apiVersion": version, "kind": kind, "metadata": {"name": "l"}, "spec": {"type": "Limited", "limited": limited},
    }
    assert decode(level, version, kind).document == level
    assert decode_protobuf(encode_protobuf(level)) == level


def test_a_file_can_contain_several_json_objects() -> None:
    found = locate_documents('{"a": 1}\n{\n\t"b": {"c": 2}\n}\n')
    assert [(each.document, each.line) for each in found] == [({"a": 1}, 1), ({"b": {"c": 2}}, 2)]
    with pytest.raises(DocumentError, match="line 2: not JSON"):
        locate_documents('{"a": 1,\n"b" 2}\n{"c": 3}')


WORDS = st.text(min_size=1, max_size=200)
NUMBERS = st.integers(-(2**31), 2**31 - 1).filter(bool)
LARGE_NUMBERS = st.integers(-(2**63), 2**63 - 1)
CONTAINERS = st.fixed_dictionaries({"name": WORDS}, optional={
    "args": st.lists(st.text(), min_size=1, max_size=3), "stdin": st.just(True),
    "ports": st.lists(st.fixed_dictionaries({"containerPort": NUMBERS}), min_size=1, max_size=2),
    "securityContext": st.fixed_dictionaries({"runAsUser": LARGE_NUMBERS, "privileged": st.booleans()}),
    "livenessProbe": st.fixed_dictionaries({"tcpSocket": st.fixed_dictionaries({"port": NUMBERS | WORDS})}),
})


@settings(max_examples=40)
@given(st.dictionaries(WORDS, st.text(), min_size=1, max_size=3), st.lists(CONTAINERS, min_size=1, max_size=2))
def test_any_texts_and_numbers_come_back_from_protobuf(labels: dict[str, str], containers: list[Any]) -> None:
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"labels": labels}, "spec": {"containers": containers}}
    assert decode_protobuf(encode_protobuf(pod)) == pod


def test_yaml_has_no_anchors_for_parts_that_an_object_shares() -> None:
    labels = {"app": "web"}
    text = encode_body({"labels": labels, "selector": labels}, "application/yaml")
    assert text == b"labels:\n  app: web\nselector:\n  app: web\n"


@pytest.mark.parametrize("text", [r'a: "\U00110000"', r'a: "\Uffffffff"', f"%YAML 1.{'9' * 5000}\n---\na: 1"],
                         ids=lambda text: text[:15])
def test_a_number_that_the_scanner_cannot_use_is_refused_with_its_line(text: str) -> None:
    with pytest.raises(DocumentError, match="line 1: an escape or a number is out of range"):
        locate_documents(text)
