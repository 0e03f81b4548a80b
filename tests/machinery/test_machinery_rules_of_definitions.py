"""Rules of CustomResourceDefinitions, each with a specimen and a part of every error."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from orrery.machinery.objects import Document, put
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS as DEFINITIONS
from orrery.machinery.validation import validate_create, validate_update
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import apply_defaults

APPROVAL = "api-approved.kubernetes.io"
EITHER = "[{type: integer}, {type: string}]"
KEYED = "type: array, x-list-type: map, x-list-map-keys: [%s], items: {type: object, required: [a], properties: {%s}}"
EMBEDDED = "type: object, x-embedded-resource: true, properties: {metadata: {type: object, %s}}"
SCALE = "subresources: {scale: {specReplicasPath: %s, statusReplicasPath: .status.a, labelSelectorPath: %s}}"


def loaded(text: str) -> Any:
    return yaml.safe_load(f"{{{text}}}".replace("x-", "x-kubernetes-"))


def definition(root: str = "type: object", version: str = "", group: str = "example.com") -> Document:
    served = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": loaded(root)}}
    names = {"plural": "things", "kind": "Thing"}
    spec = {"group": group, "scope": "Cluster", "names": names, "versions": [served | loaded(version)]}
    return apply_defaults(DEFINITIONS, {"metadata": {"name": f"things.{group}"}, "spec": spec})


def expect(causes: list[StatusCause], parts: list[str]) -> None:
    found = [str(cause) for cause in causes]
    assert len(found) == len(parts) and all(map(str.__contains__, found, parts, strict=False)), found


@pytest.mark.parametrize(("field", "errors"), [
    ("type: array, items: {}", ["items.type: Required value: must not be empty for specified array items"]),
    (f"x-int-or-string: true, allOf: [{{anyOf: {EITHER}}}, {{minimum: 1}}]", []),
    (f"x-preserve-unknown-fields: true, anyOf: {EITHER}", []),
    (f"x-int-or-string: true, oneOf: {EITHER}", ["oneOf[0].type: Forbidden", "oneOf[1].type: Forbidden"]),
    ("type: object, anyOf: [{properties: {unknown: {}}}]", []),
    ("type: object, not: {title: a, x-map-type: atomic, x-validations: [{rule: a}], properties: {metadata: {}}}", [
        "not.title: Forbidden: must be empty", "map-type: Forbidden: must be undefined", "validations: Forbidden",
        "not.properties[metadata]: Forbidden: must not be specified in a nested context",
    ]),
    (KEYED % ("a, a, b", "a: {type: string}"), ["must not contain duplicate entries", "entries must all be names"]),
    (KEYED % ("a", "a: {type: object, nullable: true}"), ["must be a scalar type", "so it cannot be nullable"]),
    ("type: array, items: {type: string}, x-list-type: set, x-list-map-keys: [a]", ['"set": must be map if']),
    ("x-preserve-unknown-fields: true, x-map-type: atomic", ["type: Required value: must be object if"]),
    (EMBEDDED % "properties: {labels: {type: object, additionalProperties: {type: string, default: a}}}", [
        "default: Forbidden: must not be set inside additionalProperties applying to object metadata",
    ]),
    (EMBEDDED % "x-embedded-resource: true, x-preserve-unknown-fields: true", ["not be used inside of resource meta"]),
    ("type: integer, default: 0, x-validations: [{rule: self > 0}]", ["properties[spec].default: Invalid value"]),
    ("type: integer, default: 1, x-validations: [{rule: self > 0}, {rule: self == oldSelf}]", []),
    ("type: array, maxItems: 1, items: {type: integer, x-validations: [{rule: self == oldSelf}]}", [
        "uncorrelatable portion of the schema within spec.validation.openAPIV3Schema.properties[spec]",
    ]),
    ('type: integer, x-validations: [{rule: self > 0, message: "a\\rb"}]', [": must not contain line breaks"]),
])
def test_a_field(field: str, errors: list[str]) -> None:
    expect(validate_create(DEFINITIONS, definition(f"type: object, properties: {{spec: {{{field}}}}}")), errors)


@pytest.mark.parametrize(("root", "version", "errors"), [
    ("x-preserve-unknown-fields: true", "subresources: {status: {}}", []),
    ("type: object, minProperties: 1", "", []),
    ("type: object, minProperties: 1", "subresources: {status: {}}", ["if the status subresource is enabled"]),
    ("type: object, properties: {kind: {type: string, default: A}}", "", ["must not be set in top-level kind"]),
    ("type: object, properties: {metadata: {type: object, description: a}}", "", ["other than name and generateName"]),
    ("type: object, properties: {a: {type: object}}, not: {properties: {a: {properties: {b: {}}}}}", "", [
        "openAPIV3Schema.properties[a].properties[b]: Required value: because it is defined in ",
    ]),
    ("type: object", 'deprecated: true, deprecationWarning: "é\\n"', ["non-printable character found at index 2"]),
    ("type: object", SCALE % ("a", ".a"), ["starting with .", "should be a json path under either .spec or .status"]),
    ("type: object", "selectableFields: [{jsonPath: '.a[0]'}]", ["spec.selectableFields[0].jsonPath: Invalid value"]),
    ("type: object, properties: {a: {type: object, additionalProperties: {type: string}}}",
     "selectableFields: [{jsonPath: .a.b}]", []),
])
def test_a_version(root: str, version: str, errors: list[str]) -> None:
    expect(validate_create(DEFINITIONS, definition(root, version)), errors)


@pytest.mark.parametrize(("approval", "errors"), [
    ("https://example.com/pull/1", []), ("unapproved, an experiment", []), ("yes", ["with either a URL or a reason"]),
])
def test_a_protected_group(approval: str, errors: list[str]) -> None:
    marked = put(definition(group="a.k8s.io"), "metadata", "annotations", value={APPROVAL: approval})
    expect(validate_create(DEFINITIONS, marked), errors)


@pytest.mark.parametrize(("established", "errors"), [("False", []), ("True", ["unable to load root certificates"])])
def test_a_definition_in_use_gets_no_broken_ca_bundle(established: str, errors: list[str]) -> None:
    old = {**definition(), "status": {"conditions": [{"type": "Established", "status": established}]}}
    webhook = {"conversionReviewVersions": ["v1"], "clientConfig": {"url": "https://example.com", "caBundle": "Cg=="}}
    new = put(old, "spec", "conversion", value={"strategy": "Webhook", "webhook": webhook})
    expect(validate_update(DEFINITIONS, new, old), errors)
    assert validate_update(DEFINITIONS, new, new) == []
