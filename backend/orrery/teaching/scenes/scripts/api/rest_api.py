"""One object, handled with the methods of the REST API."""

from typing import Any

from orrery.kernel import localized
from orrery.machinery.resources import CONFIGMAPS
from orrery.teaching.scenes import api, focus, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = CONFIGMAPS.path("default")
ONE = CONFIGMAPS.path("default", "menu")
MENU = focus.picture("writers", f"path:{ONE}")


def _resources(run: SceneRun, note: str) -> list[str]:
    return [item["name"] for item in api.answer(run, note).body["resources"]]


def _replace(run: SceneRun) -> None:
    document: dict[str, Any] = api.answer(run, "read").body
    api.send(run, "replaced", "PUT", ONE, {**document, "data": {"soup": "kimchi"}})


def _discover(run: SceneRun) -> None:
    api.send(run, "core", "GET", "/api/v1")
    api.send(run, "apps", "GET", "/apis/apps/v1")
    api.send(run, "openapi", "GET", "/openapi/v3")


def _openapi_names_groups(run: SceneRun) -> bool:
    paths = api.answer(run, "openapi").body["paths"]
    return "api/v1" in paths and "apis/apps/v1" in paths


SCENE = Scene(
    id="rest-api",
    title=localized("Calling the REST API by hand"),
    text=localized("We manage a ConfigMap with POST, GET, PUT, PATCH and DELETE."),
    steps=(
        Do("request discovery", _discover),
        Wait("discovery answers", lambda run: all(api.code(run, note) for note in ("core", "apps", "openapi"))),
        Expect("core v1 has Pods, Services, ConfigMaps",
               lambda run: {"pods", "services", "configmaps"} <= {*_resources(run, "core")}),
        Expect("apps/v1 has Deployments and ReplicaSets",
               lambda run: {"deployments", "replicasets"} <= {*_resources(run, "apps")}),
        Expect("OpenAPI names both groups", _openapi_names_groups),
        START,
        Do("create", lambda run: api.send(
            run, "made", "POST", ALL, manifests.config_map("menu", soup="doenjang"))),
        Wait("it is created", lambda run: api.code(run, "made") == 201),
        Do("read", lambda run: api.send(run, "read", "GET", ONE)),
        Wait("it is read", lambda run: api.code(run, "read") == 200),
        say("POST creates an object, and GET reads it.", MENU),
        Do("replace", _replace),
        Wait("it is replaced", lambda run: api.code(run, "replaced") == 200),
        say("PUT replaces the whole object.", MENU),
        Do("patch", lambda run: api.send(
            run, "patched", "PATCH", ONE, {"data": {"rice": "white"}}, content_type=api.MERGE_PATCH)),
        Wait("it is patched", lambda run: api.code(run, "patched") == 200),
        Expect("both changes are there",
               lambda run: api.answer(run, "patched").body["data"] == {"soup": "kimchi", "rice": "white"}),
        say("PATCH changes part of the object and leaves the rest alone.", MENU),
        Do("delete", lambda run: api.send(run, "deleted", "DELETE", ONE)),
        Wait("it is deleted", lambda run: api.code(run, "deleted") == 200),
        Do("read again", lambda run: api.send(run, "gone", "GET", ONE)),
        Wait("404 Not Found", lambda run: api.code(run, "gone") == 404),
        Expect("nothing is stored", lambda run: state.stored(run, CONFIGMAPS, "menu") is None),
        say("DELETE removes the object. A GET now returns 404 Not Found.", MENU),
    ),
)
