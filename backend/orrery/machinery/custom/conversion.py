"""Conversion of custom resources by a webhook: the ConversionReview that the API server sends, and what it accepts.

A webhook may change everything but the kind and the metadata; of that only labels and annotations. Source:
``apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go``.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.objects import Document, meta
from orrery.machinery.validation import metadata, names

GROUP = "apiextensions.k8s.io"
REVIEW_VERSIONS = ("v1", "v1beta1")
_CHANGEABLE = ("labels", "annotations")


class Unconverted(Exception):
    """The webhook's answer cannot be used."""


def review(accepted: Sequence[str], objects: Sequence[Document], api_version: str, uid: str) -> Document:
    """The request to convert objects, in the first of the webhook's versions that is supported. Unconverted."""
    version = next((one for one in accepted if one in REVIEW_VERSIONS), None)
    if version is None:
        raise Unconverted("no supported conversion review versions")
    request = {"uid": uid, "desiredAPIVersion": api_version, "objects": list(objects)}
    return {"kind": "ConversionReview", "apiVersion": f"{GROUP}/{version}", "request": request}


def converted(asked: Document, answer: Any) -> list[Document]:
    """The objects in the answer to a review. Unconverted, with the reason as it follows "conversion webhook for X"."""
    request = asked["request"]
    found = _objects(asked, answer)
    originals: list[Document] = request["objects"]
    if len(found) != len(originals):
        raise Unconverted(f"returned {len(found)} objects, expected {len(originals)}")
    result: list[Document] = []
    for index, (original, obj) in enumerate(zip(originals, found, strict=True)):
        try:
            result.append(_checked(original, obj, request["desiredAPIVersion"]))
        except _BadMetadata as error:
            raise Unconverted(f"returned invalid metadata in object at index {index}: {error}") from None
        except Unconverted as error:
            raise Unconverted(f"returned invalid converted object at index {index}: {error}") from None
    return result


def _objects(asked: Document, answer: Any) -> Sequence[Any]:
    given = answer if isinstance(answer, Mapping) else {}
    if (given.get("apiVersion"), given.get("kind")) != (asked["apiVersion"], asked["kind"]):
        shown = f"{given.get('apiVersion') or '/'}, Kind={given.get('kind') or ''}"
        raise Unconverted(f"failed: expected webhook response of {asked['apiVersion']}, Kind=ConversionReview, "
                          f"got {shown}")
    response = given.get("response")
    if not isinstance(response, Mapping):
        raise Unconverted("failed: no response provided")
    uid = asked["request"]["uid"]
    if response.get("uid") != uid and not asked["apiVersion"].endswith("v1beta1"):
        raise Unconverted(f'failed: expected response.uid="{uid}", got "{response.get("uid") or ""}"')
    result = response.get("result")
    result = result if isinstance(result, Mapping) else {}
    if result.get("status") != "Success":
        otherwise = f"response.result.status was '{result.get('status') or ''}', not 'Success'"
        raise Unconverted(f"failed: {result.get('message') or otherwise}")
    objects = response.get("convertedObjects")
    return objects if isinstance(objects, list) else ()


class _BadMetadata(Unconverted):
    pass


def _checked(original: Document, obj: Any, api_version: str) -> Document:
    """The converted object with the original's metadata, except for labels and annotations."""
    if not isinstance(obj, dict):
        raise Unconverted("Object 'Kind' is missing")
    if obj.get("apiVersion") != api_version:
        got = obj.get("apiVersion") or ""
        raise Unconverted(f"invalid groupVersion (expected {api_version}, received {got})")
    if obj.get("kind") != original["kind"]:
        raise Unconverted(f"invalid kind (expected {original['kind']}, received {obj.get('kind') or ''})")
    before, after = meta(original), obj.get("metadata")
    for field, shown in (("name", "name"), ("namespace", "namespace"), ("uid", "UID")):
        old, new = before.get(field) or "", (after.get(field) or "") if isinstance(after, dict) else ""
        if old != new:
            raise Unconverted(f"must have the same {shown}: {old} != {new}")
    if not isinstance(after, dict):
        raise _BadMetadata("missing metadata in converted object")
    kept = {key: value for key, value in before.items() if key not in _CHANGEABLE}
    for field in _CHANGEABLE:
        given = after.get(field)
        if given is not None:
            _check_texts(field, given)
            kept[field] = given
    return {**obj, "metadata": kept}


def _check_texts(field: str, given: Any) -> None:
    if not isinstance(given, dict):
        raise _BadMetadata(f"invalid metadata.{field} in converted object")
    for key, value in given.items():
        if not isinstance(value, str):
            raise _BadMetadata(f"metadata.{field}[{key}] must be a string in converted object")
    path = f"metadata.{field}"
    causes = names.labels(path, given) if field == "labels" else metadata.annotation_causes(given, path)
    if causes:
        raise _BadMetadata("; ".join(f"{cause.field}: {cause.message}" for cause in causes))
