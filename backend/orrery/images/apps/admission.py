"""Webhooks in containers: how a server answers an ``AdmissionReview`` or a ``ConversionReview``.

The image ``orrery/admission-webhook`` reads its rules from its arguments: ``--require=EXPRESSION`` (CEL) with
``--message=TEXT``, ``--label=KEY=VALUE`` (added to the object), ``--warning=TEXT``. Servers whose contents are unknown
allow everything, as most webhooks do with most objects.

``--convert=VERSION=EXPRESSION`` converts custom resources: the result of the expression about ``object``, a map,
replaces these fields of the object.
"""

from __future__ import annotations

import base64
from collections.abc import Sequence
from typing import Any

import orjson

from orrery.images.building import server_image
from orrery.machinery.cel import CelError, program
from orrery.userland.container_image import Answer, ContainerImage, Imitation, ServerContainer, names_its_pod
from orrery.userland.http import HttpPage, Request


def reviewed(arguments: Sequence[str], text: str) -> str | None:
    """The answered AdmissionReview; None if the request is none."""
    try:
        review = orjson.loads(text)
        request = review["request"]
        decide = _converted if review["kind"] == "ConversionReview" else _decision
        answer: dict[str, Any] = {"uid": request["uid"], **decide(arguments, request)}
    except (orjson.JSONDecodeError, KeyError, TypeError):
        return None
    return orjson.dumps({"apiVersion": review["apiVersion"], "kind": review["kind"], "response": answer}).decode()


def _converted(arguments: Sequence[str], request: dict[str, Any]) -> dict[str, Any]:
    """The objects in the wanted version."""
    wanted = str(request["desiredAPIVersion"])
    start = f"--convert={wanted.rpartition('/')[2]}="
    expression = next((word.removeprefix(start) for word in arguments if word.startswith(start)), "{}")
    objects = []
    for obj in request["objects"]:
        try:
            changed = program(expression).evaluate({"object": obj})
        except CelError as error:
            return {"result": {"status": "Failure", "message": str(error)}}
        if not isinstance(changed, dict):
            return {"result": {"status": "Failure", "message": f"{expression} is no map"}}
        objects.append({**obj, **changed, "apiVersion": wanted})
    return {"result": {"status": "Success"}, "convertedObjects": objects}


def _decision(arguments: Sequence[str], request: dict[str, Any]) -> dict[str, Any]:
    given = [word.lstrip("-").partition("=")[::2] for word in arguments if word.startswith("--")]
    message = next((value for name, value in given if name == "message"), "")
    names = {"object": request.get("object"), "oldObject": request.get("oldObject"), "request": request}
    for name, value in given:
        if name != "require":
            continue
        try:
            fine = program(value).evaluate(names) is True
        except CelError as error:
            fine, message = False, message or str(error)
        if not fine:
            return {"allowed": False, "status": {"code": 403, "message": message or f"required: {value}"}}
    answer: dict[str, Any] = {"allowed": True}
    warnings = [value for name, value in given if name == "warning"]
    labels = dict(value.partition("=")[::2] for name, value in given if name == "label")
    if warnings:
        answer["warnings"] = warnings
    if labels and isinstance(request.get("object"), dict):
        known = request["object"]["metadata"].get("labels") or {}
        patch = [{"op": "add", "path": "/metadata/labels", "value": {**known, **labels}}]
        answer |= {"patchType": "JSONPatch", "patch": base64.b64encode(orjson.dumps(patch)).decode()}
    return answer


def review_or_name(container: ServerContainer, port: int, request: Request) -> HttpPage:
    """Answers a review, and other requests with the name of its Pod."""
    text = reviewed(container.behaviour.argv, request.body) if request.body else None
    return names_its_pod(container, port, request) if text is None else HttpPage(code=200, text=text)


def api_extension(name: str, answer: Answer) -> ContainerImage:
    """One of Orrery's servers that the API server calls over TLS."""
    imitation = Imitation(
        answer=answer, speaks_tls=lambda container, port: container.image.described or None, options=None
    )
    return server_image(f"docker.io/orrery/{name}", 9, name, (8443,), 100, base="scratch", imitation=imitation)


IMAGES = (api_extension("admission-webhook", review_or_name),)
