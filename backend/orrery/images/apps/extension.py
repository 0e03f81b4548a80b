"""The image ``orrery/extension-apiserver``: a server of one cluster-wide kind for API aggregation. Nobody can
change its objects.

Its arguments: ``--group=GROUP``, ``--version=VERSION`` (``v1``), ``--kind=KIND``, ``--object=NAME`` for each object.
The resourceVersion follows from the objects, so a client that has watched a Pod with other objects must list again.
"""

from __future__ import annotations

import zlib
from collections.abc import Sequence
from typing import Any
from urllib.parse import parse_qsl

import orjson

from orrery.images.apps.admission import api_extension
from orrery.machinery.fields import field_terms
from orrery.machinery.selectors import parse_label_selector
from orrery.machinery.wire import StatusError
from orrery.userland.container_image import ServerContainer
from orrery.userland.http import HttpPage, Request


def answer(arguments: Sequence[str], path: str) -> tuple[int, str]:
    """The status code and document at a path."""
    given = [word.lstrip("-").partition("=")[::2] for word in arguments if word.startswith("--")]
    flags = {"group": "example.com", "version": "v1", "kind": "Example", **dict(given)}
    api_version, kind = f"{flags['group']}/{flags['version']}", flags["kind"]
    plural = f"{kind.lower()}s"
    names = [value for flag, value in given if flag == "object"]
    revision = str(1 + zlib.crc32(" ".join(sorted(names)).encode()))
    parts = path.partition("?")[0].strip("/").split("/")
    found: dict[str, Any] | None = None
    if parts[:3] == ["apis", *api_version.split("/")]:
        match parts[3:]:
            case []:
                entry = {"name": plural, "singularName": kind.lower(), "namespaced": False, "kind": kind,
                         "verbs": ["get", "list", "watch"]}
                found = {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": api_version,
                         "resources": [entry]}
            case [wanted] if wanted == plural:
                query = dict(parse_qsl(path.partition("?")[2]))
                try:
                    items = [_object(api_version, kind, name, revision) for name in _selected(names, query)]
                except ValueError as error:
                    return 400, orjson.dumps(StatusError.bad_request(str(error)).status).decode()
                if query.get("watch") in ("1", "true"):
                    return 200, _events(items, query, _object(api_version, kind, "", revision))
                found = {"kind": f"{kind}List", "apiVersion": api_version, "metadata": {"resourceVersion": revision},
                         "items": items}
            case [wanted, name] if wanted == plural and name in names:
                found = _object(api_version, kind, name, revision)
    if found is None:
        message = "the server could not find the requested resource"
        return 404, orjson.dumps({"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Failure",
                                  "message": message, "reason": "NotFound", "code": 404}).decode()
    return 200, orjson.dumps(found).decode()


def _object(api_version: str, kind: str, name: str, revision: str) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "resourceVersion": revision}}


def _selected(names: list[str], query: dict[str, str]) -> list[str]:
    """The objects that the selectors match; none has labels. Raises ValueError."""
    for field, value, equal in field_terms(query.get("fieldSelector", "")):
        if field != "metadata.name":
            raise ValueError(f"field label not supported: {field}")
        names = [name for name in names if (name == value) == equal]
    return names if parse_label_selector(query.get("labelSelector", "")).matches({}) else []


def _events(items: list[dict[str, Any]], query: dict[str, str], empty: dict[str, Any]) -> str:
    """The first events of a watch; its objects never change. ``empty`` is an object without a name."""
    revision, since = empty["metadata"]["resourceVersion"], query.get("resourceVersion", "")
    initial = query.get("sendInitialEvents") == "true"
    known = since not in ("", "0") and not initial
    events = [] if known else [{"type": "ADDED", "object": item} for item in items]
    if known and since != revision:
        expired = StatusError.of(410, "Expired", f"too old resource version: {since} ({revision})")
        events.append({"type": "ERROR", "object": expired.status})
    if initial:
        marks = {"resourceVersion": revision, "annotations": {"k8s.io/initial-events-end": "true"}}
        events.append({"type": "BOOKMARK", "object": {**empty, "metadata": marks}})
    return "".join(f"{orjson.dumps(event).decode()}\n" for event in events)


def _page(container: ServerContainer, port: int, request: Request) -> HttpPage:
    code, text = answer(container.behaviour.argv, request.path)
    return HttpPage(code=code, text=text)


IMAGES = (api_extension("extension-apiserver", _page),)
