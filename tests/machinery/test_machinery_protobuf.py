"""Objects in protobuf, and the fields that Go leaves out."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.machinery.definitions import Schema, definition_name, definitions, reference_of, reference_to, resolve
from orrery.machinery.encoding.go_fields import fields_of, message_of
from orrery.machinery.encoding.protobuf import MAGIC, decode_protobuf
from orrery.machinery.encoding.protobuf_answers import encode_protobuf
from orrery.machinery.resources import SERVED
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.schema import decode

EVERY_FIELD = Path(__file__).parents[1] / "apiserver/every_field.yaml"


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


def test_a_text_that_is_not_utf_8_is_read_as_go_would_write_it() -> None:
    raw = field(1, field(1, b"a" + "한".encode("cp949")))
    assert decode_protobuf(envelope("v1", "ConfigMap", raw))["metadata"] == {"name": "a\ufffd\ufffd"}
