"""Custom resources: structural schemas, defaults, pruning, validation, rules, versions and columns."""

from __future__ import annotations

import copy
from typing import Any

import pytest

from orrery.machinery.custom import checks, paths
from orrery.machinery.custom.kinds import kinds_of, version_order
from orrery.machinery.custom.ratcheting import is_kept
from orrery.machinery.objects import Document
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, Resource
from orrery.machinery.serving import discovery, openapi
from orrery.machinery.serving.served import ServedKinds
from orrery.machinery.validation import validate_create
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.defaults import apply_defaults


def definition(spec: Document, **version: Any) -> Document:
    """A definition of CronTabs whose ``spec`` has this schema."""
    schema = {"type": "object", "properties": {"spec": {"type": "object", **spec}}}
    first = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}, **version}
    document = {
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "crontabs.example.com"},
        "spec": {
            "group": "example.com", "scope": "Namespaced", "names": {"plural": "crontabs", "kind": "CronTab"},
            "versions": [first],
        },
    }
    return apply_defaults(CUSTOMRESOURCEDEFINITIONS, document)


def kind(spec: Document, **version: Any) -> Resource:
    return kinds_of(definition(spec, **version))[0]


def problems(spec: Document, value: Document, old: Document | None = None) -> list[str]:
    custom = kind(spec).custom
    assert custom is not None
    before = None if old is None else {"spec": old}
    return [str(cause) for cause in custom.check({"spec": value}, before)]


def test_a_valid_definition_passes() -> None:
    assert validate_create(CUSTOMRESOURCEDEFINITIONS, definition({"properties": {"a": {"type": "string"}}})) == []


@pytest.mark.parametrize(
    ("spec", "complaint"),
    [
        (
            {"properties": {"a": {}}},
            "properties[a].type: Required value: must not be empty for specified object fields",
        ),
        ({"properties": {"a": {"type": "array"}}}, "properties[a].items: Required value: must be specified"),
        ({"properties": {"a": {"type": "string", "default": 1}}}, 'must be of type string: "integer"'),
        ({"properties": {"a": {"type": "text"}}}, 'Unsupported value: "text": supported values: "array", "boolean"'),
        (
            {"properties": {"a": {"type": "object", "x-kubernetes-embedded-resource": True}}},
            "properties: Required value: must not be empty if x-kubernetes-embedded-resource is true without",
        ),
        (
            {"properties": {"a": {"type": "array", "x-kubernetes-list-type": "set", "items": {"type": "object"}}}},
            "must be atomic as item of a list with x-kubernetes-list-type=set",
        ),
        (
            {"properties": {"a": {"type": "object", "x-kubernetes-map-type": "foo"}}},
            'x-kubernetes-map-type: Unsupported value: "foo": supported values: "atomic", "granular"',
        ),
        ({"$schema": "a"}, "$schema is not supported"),
        ({"$ref": "#/x"}, "$ref: Forbidden: $ref is not supported"),
        ({"anyOf": [{"type": "string"}]}, "anyOf[0].type: Forbidden: must be empty to be structural"),
        ({"allOf": [{"$ref": "#/other"}]}, "allOf[0].$ref: Forbidden: $ref is not supported"),
        ({"not": {"anyOf": [{"pattern": "("}]}}, "not.anyOf[0].pattern: Invalid value"),
        (
            {"x-kubernetes-validations": [{"rule": "self.a > 1"}], "properties": {"b": {"type": "integer"}}},
            "compilation failed: ERROR: <input>:1:5: undefined field 'a'",
        ),
    ],
)
def test_a_schema_must_be_structural(spec: Document, complaint: str) -> None:
    assert complaint in "\n".join(map(str, validate_create(CUSTOMRESOURCEDEFINITIONS, definition(spec))))


@pytest.mark.parametrize(("new", "kept"), [
    ({"size": "abcde", "other": 2}, True), ({"size": "abcd"}, False), ({"sizes": ["abcde"], "other": 2}, True),
    ({"sizes": ["abcde", "a"]}, False), ({"named": [{"name": "b"}, {"name": "a", "size": "abcde"}]}, True),
    ({"named": [{"name": "c", "size": "abcde"}]}, False),
])
def test_a_stricter_schema_tolerates_only_values_that_stay(new: Document, kept: bool) -> None:
    text = {"type": "string", "maxLength": 3}
    item = {"type": "object", "properties": {"name": {"type": "string"}, "size": text}}
    listed = {"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"], "items": item}
    schema = {"properties": {"size": text, "sizes": {"type": "array", "items": text}, "named": listed}}
    old = {"size": "abcde", "sizes": ["abcde"], "named": [{"name": "a", "size": "abcde"}]}
    (cause,) = checks.check(new, {**schema, "type": "object"}, "")
    assert is_kept(new, old, schema, cause.field) == kept


@pytest.mark.parametrize(("path", "complaint"), [
    (".spec.a", None), (".spec.none", "is an invalid path: does not refer to a valid field"),
    (".spec", "must point to a field of type string, boolean or integer"),
    (".metadata.name", "must not point to fields in metadata"),
])
def test_selectable_fields_are_plain_values_of_the_schema(path: str, complaint: str | None) -> None:
    crd = definition({"type": "object", "properties": {"a": {"type": "string"}}})
    crd["spec"]["versions"][0]["selectableFields"] = [{"jsonPath": path}]
    causes = validate_create(CUSTOMRESOURCEDEFINITIONS, crd)
    assert [cause.field for cause in causes] == (["spec.selectableFields[0].jsonPath"] if complaint else [])
    assert complaint is None or complaint in causes[0].message


def test_the_name_of_a_definition_is_plural_and_group() -> None:
    document = definition({})
    document["metadata"]["name"] = "crontab.example.com"
    complaint = 'metadata.name: Invalid value: "crontab.example.com": must be spec.names.plural+"."+spec.group'
    assert complaint in map(str, validate_create(CUSTOMRESOURCEDEFINITIONS, document))


@pytest.mark.parametrize(
    ("schema", "value", "complaint"),
    [
        ({"type": "integer"}, "1", 'Invalid value: "string": spec.a in body must be of type integer: "string"'),
        ({"type": "integer", "maximum": 3}, 4, "Invalid value: 4: spec.a in body should be less than or equal to 3"),
        ({"type": "string", "minLength": 2}, "x", 'Invalid value: "x": spec.a in body should be at least 2 chars long'),
        ({"type": "string", "pattern": "^a+$"}, "b", "Invalid value: \"b\": spec.a in body should match '^a+$'"),
        ({"type": "string", "enum": ["x", "y"]}, "z", 'Unsupported value: "z": supported values: "x", "y"'),
        ({"type": "string", "format": "ipv4"}, "::1", 'spec.a in body must be of type ipv4: "::1"'),
        ({"type": "array", "items": {"type": "string"}, "maxItems": 1}, ["a", "b"], "Too many: 2: must have at most 1"),
        (
            {"type": "array", "items": {"type": "string"}, "x-kubernetes-list-type": "set"}, ["a", "a"],
            'spec.a[1]: Duplicate value: "a"',
        ),
        ({"type": "object", "required": ["b"]}, {}, "spec.a.b: Required value"),
        ({"type": "string"}, None, 'spec.a in body must be of type string: "null"'),
        ({"type": "object", "x-kubernetes-embedded-resource": True}, {"kind": "X"}, "a.apiVersion: Required value"),
    ],
)
def test_an_object_must_fit_its_schema(schema: Document, value: Any, complaint: str) -> None:
    assert complaint in "\n".join(problems({"properties": {"a": schema}}, {"a": value}))


def test_rules_see_the_value_before() -> None:
    rule = {"rule": "self >= oldSelf", "message": "must not shrink", "reason": "FieldValueForbidden"}
    spec = {"properties": {"a": {"type": "integer", "x-kubernetes-validations": [rule]}}}
    assert problems(spec, {"a": 1}) == []
    assert problems(spec, {"a": 1}, {"a": 1}) == []
    assert problems(spec, {"a": 1}, {"a": 2}) == ["spec.a: Forbidden: must not shrink"]


def test_a_rule_explains_itself() -> None:
    rules = [{"rule": "self.a < 3", "messageExpression": "'a is ' + string(self.a)"}, {"rule": "self.b == 1"}]
    fields = {"a": {"type": "integer"}, "b": {"type": "integer"}}
    assert problems({"properties": fields, "x-kubernetes-validations": rules}, {"a": 4}) == [
        'spec: Invalid value: a is 4',
        'spec: Invalid value: "object": no such key: b evaluating rule: self.b == 1',
    ]


def test_unknown_fields_are_dropped_or_refused_and_defaults_are_filled_in() -> None:
    fields = {
        "a": {"type": "integer", "default": 3},
        "free": {"type": "object", "x-kubernetes-preserve-unknown-fields": True},
    }
    resource = kind({"properties": fields})
    assert resource.custom is not None
    body = {"metadata": {"name": "x"}, "spec": {"b": 1, "free": {"c": 1}}}
    decoded = resource.custom.decode(copy.deepcopy(body), "Warn")
    assert decoded.warnings == ('unknown field "spec.b"',)
    assert apply_defaults(resource, decoded.document)["spec"] == {"a": 3, "free": {"c": 1}}
    with pytest.raises(
        StatusError, match='cannot be handled as a CronTab: strict decoding error: unknown field "spec.b"'
    ):
        resource.custom.decode(body, "Strict")


def test_each_served_version_shows_the_stored_objects_as_its_own() -> None:
    document = definition({})
    schema = document["spec"]["versions"][0]["schema"]
    document["spec"]["versions"] += [
        {"name": "v1beta1", "served": True, "storage": False, "schema": schema, "deprecated": True},
        {"name": "v2alpha1", "served": False, "storage": False, "schema": schema},
    ]
    newest, old = kinds_of(document)
    stored = {"apiVersion": "example.com/v1", "kind": "CronTab"}
    assert (newest.version, old.version) == ("v1", "v1beta1")
    assert old.served(stored)["apiVersion"] == "example.com/v1beta1" and old.stored(old.served(stored)) == stored
    assert old.strategy.warning == "example.com/v1beta1 CronTab is deprecated; use example.com/v1 CronTab"


def test_versions_are_ordered_by_stability() -> None:
    names = ["foo1", "v1", "v11alpha2", "v3beta1", "v10", "v11beta2", "v2", "v12alpha1", "v10beta3", "foo10"]
    assert sorted(names, key=version_order) == [
        "v10", "v2", "v1", "v11beta2", "v10beta3", "v3beta1", "v12alpha1", "v11alpha2", "foo1", "foo10",
    ]


def test_columns_show_what_their_paths_find() -> None:
    shown = [
        {"name": "Ready", "type": "string", "jsonPath": '.status.conditions[?(@.type=="Ready")].status'},
        {"name": "First", "type": "integer", "jsonPath": ".spec.items[0].a", "priority": 1},
        {"name": "None", "type": "string", "jsonPath": ".spec.nope"},
    ]
    resource = kind({}, additionalPrinterColumns=shown)
    status = {"conditions": [{"type": "A", "status": "False"}, {"type": "Ready", "status": "True"}]}
    obj = {"metadata": {"name": "x"}, "spec": {"items": [{"a": 7}]}, "status": status}
    assert [column.name for column in resource.columns] == ["Name", "Ready", "First", "None"]
    assert resource.cells(obj, 0) == ["x", "True", 7, None]
    assert paths.first({"a": {"b.c": 1}}, r".a.b\.c") == paths.first({"a": {"b.c": 1}}, r".a['b\.c']") == 1


def test_discovery_and_openapi_contain_the_custom_kinds_of_one_cluster_only() -> None:
    kinds = ServedKinds(kinds_of(definition({"properties": {"a": {"type": "string"}}})))
    listed = discovery.document("/apis/example.com/v1", kinds=kinds)
    assert listed is not None and [one["name"] for one in listed["resources"]] == ["crontabs"]
    assert discovery.document("/apis/example.com/v1") is None
    described = openapi.document_at("/openapi/v3/apis/example.com/v1", kinds)
    assert described is not None
    schema = described["components"]["schemas"]["com.example.v1.CronTab"]
    assert schema["properties"]["spec"]["properties"] == {"a": {"type": "string"}}
    patch = described["paths"]["/apis/example.com/v1/namespaces/{namespace}/crontabs/{name}"]["patch"]
    assert "application/strategic-merge-patch+json" not in patch["requestBody"]["content"]
