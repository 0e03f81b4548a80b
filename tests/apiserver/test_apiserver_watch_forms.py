"""A bookmark has the form of the other events of its watch, and can be written in the watch's media type."""

from typing import Any

import pytest
from apiserver_lab import CONFIGMAPS, Lab, config_map

from orrery.machinery.encoding.bodies import JSON, encode_watched, media_type
from orrery.machinery.encoding.protobuf import MEDIA_TYPE as PROTOBUF

WIDGETS = "/apis/example.com/v1/namespaces/default/widgets"
WATCH_LIST = {"sendInitialEvents": "true", "resourceVersionMatch": "NotOlderThan", "allowWatchBookmarks": "true"}
END = {"k8s.io/initial-events-end": "true"}
PARTIAL = "PartialObjectMetadata"


@pytest.fixture(scope="module")
def lab() -> Lab:
    lab = Lab()
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    lab.ok("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
        "metadata": {"name": "widgets.example.com"},
        "spec": {
            "group": "example.com", "scope": "Namespaced", "names": {"plural": "widgets", "kind": "Widget"},
            "versions": [version],
        },
    })
    lab.settle(3)
    lab.ok("POST", WIDGETS, {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "a"}})
    lab.ok("POST", CONFIGMAPS, config_map("a"))
    return lab


def type_of(document: dict[str, Any]) -> tuple[str, str]:
    return document["apiVersion"], document["kind"]


@pytest.mark.parametrize(("path", "written", "form", "expected"), [
    (CONFIGMAPS, JSON, "", ("v1", "ConfigMap")),
    (CONFIGMAPS, PROTOBUF, "", ("v1", "ConfigMap")),
    (WIDGETS, JSON, "", ("example.com/v1", "Widget")),
    *(
        (path, written, f";as={kind};g=meta.k8s.io;v={version}", (f"meta.k8s.io/{version}", kind))
        for path in (CONFIGMAPS, WIDGETS) for version in ("v1", "v1beta1")
        for written, kind in ((JSON, PARTIAL), (PROTOBUF, PARTIAL), (JSON, "Table"))
    ),
])
def test_all_events_have_the_requested_kind(
    lab: Lab, path: str, written: str, form: str, expected: tuple[str, str]
) -> None:
    watch = lab.watch(path, query=WATCH_LIST, accept=written + form)
    content_type = watch.response.headers["Content-Type"]
    assert media_type(content_type) == written
    for wanted in ("ADDED", "BOOKMARK"):
        kind, document = watch.next()
        assert (kind, type_of(document)) == (wanted, expected)
        encoded = encode_watched({"type": kind, "object": document}, content_type)
        assert expected[1].encode() in encoded
    assert b"k8s.io/initial-events-end" in encoded
    watch.stream.close()


@pytest.mark.parametrize(("included", "first", "later"), [
    ("Metadata", PARTIAL, PARTIAL), ("Object", "ConfigMap", "ConfigMap"), ("None", PARTIAL, None),
])
def test_the_row_of_a_bookmark_carries_what_the_client_asked_for(
    lab: Lab, included: str, first: str, later: str | None
) -> None:
    accept = f"{JSON};as=Table;g=meta.k8s.io;v=v1"
    watch = lab.watch(CONFIGMAPS, query={**WATCH_LIST, "includeObject": included}, accept=accept)
    watch.next()
    carried = watch.next()[1]["rows"][0]["object"]
    assert (carried["kind"], carried["metadata"]["annotations"]) == (first, END)
    lab.ok("POST", "/api/v1/namespaces/default/secrets", {"metadata": {"generateName": "any-"}})
    kind, table = watch.next()
    assert (kind, (table["rows"][0]["object"] or {}).get("kind")) == ("BOOKMARK", later)
    watch.stream.close()
