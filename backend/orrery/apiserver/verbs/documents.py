"""From a request's body to a document of the kind that the path names."""

from __future__ import annotations

from typing import Any

from orrery.apiserver import reasons
from orrery.apiserver.exchange import CHANGED, PASS, Exchange
from orrery.apiserver.requests import header
from orrery.machinery.custom.kind import CustomKind
from orrery.machinery.encoding.bodies import decode_body, media_type, repeated_fields
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.patch import JSON_PATCH
from orrery.machinery.resources import Resource
from orrery.machinery.wire import StatusError
from orrery.machinery.writing import schema

_SUMMARY_LONGEST = 30


def content(exchange: Exchange) -> Any:
    """The body, decoded by its media type. Raises StatusError 400, 413, 415."""
    body = exchange.request.body
    if isinstance(body, str):
        body = body.encode()
    if not isinstance(body, bytes):
        return body
    limit = exchange.max_body_bytes
    if len(body) > limit:
        raise StatusError.too_large(f"limit is {limit}")
    return decode_body(header(exchange.request, "content-type"), body)


def decode(
    exchange: Exchange, document: Any, api_version: str, kind: str, *, custom: CustomKind | None = None,
    old: Document | None = None,
) -> Document:
    """A document checked against its kind: types, and unknown fields as ``fieldValidation`` has it. ``old``: the stored
    version that was patched. Raises StatusError 400."""
    if not isinstance(document, dict):
        found = "empty" if document is None else f"a {_json_kind(document)}"
        raise StatusError.bad_request(
            f"the object provided is unrecognized (must be of type {kind}): the request body is {found}"
        )
    given_version, given_kind = document.get("apiVersion"), document.get("kind")
    if given_version != api_version or given_kind != kind:
        if custom is not None:
            _require_kind(document, api_version, kind)
        _check_kind(given_version, given_kind, api_version, kind)
        document = {**document, "apiVersion": api_version, "kind": kind}
    validation = exchange.query("fieldValidation") or schema.WARN
    body = exchange.request.body
    if isinstance(body, bytes) and validation != schema.IGNORE:
        _check_repeated(exchange, body, api_version, kind, validation)
    if custom is not None:
        decoded = custom.decode(document, validation)
        if exchange.traced:
            changed, how = reasons.decoded(custom, document, decoded.document)
            exchange.record(CHANGED if changed else PASS, how, "decoding")
    else:
        decoded = schema.decode(document, api_version, kind, field_validation=validation, old=old)
    exchange.warnings += decoded.warnings
    return decoded.document


def _check_repeated(exchange: Exchange, body: bytes, api_version: str, kind: str, validation: str) -> None:
    """Fields that a JSON body has twice: refused, or warned of. Raises StatusError 400."""
    kind_of_body = media_type(header(exchange.request, "content-type"))
    if not kind_of_body.endswith("json") or kind_of_body == JSON_PATCH:
        return
    problems = [f'duplicate field "{field}"' for field in repeated_fields(body)]
    if problems and validation == schema.STRICT:
        why = f"strict decoding error: {', '.join(problems)}"
        raise schema.cannot_be_handled(kind, api_version.rpartition("/")[2], why)
    exchange.warnings += problems


def decode_resource(
    exchange: Exchange, document: Any, resource: Resource, old: Document | None = None
) -> Document:
    """Like `decode`, for an object of ``resource``; also drops obsolete metadata such as ``selfLink``."""
    obj = decode(exchange, document, resource.api_version, resource.kind, custom=resource.custom, old=old)
    metadata = obj.get("metadata")
    if metadata is None or "selfLink" in metadata:
        obj = {**obj, "metadata": {key: value for key, value in (metadata or {}).items() if key != "selfLink"}}
    return obj


def check_name(exchange: Exchange, document: Document) -> None:
    """Checks that the document's name and namespace match the path. Raises StatusError 400."""
    info = exchange.info
    name, namespace = name_of(document), namespace_of(document)
    if name != info.name:
        raise StatusError.bad_request(
            f"the name of the object ({name}) does not match the name on the URL ({info.name})"
        )
    if exchange.resource.namespaced and namespace and namespace != info.namespace:
        raise StatusError.bad_request(
            "the namespace of the provided object does not match the namespace sent on the request"
        )


def _require_kind(document: Document, api_version: str, kind: str) -> None:
    """Only built-in kinds get their kind and version from the path."""
    if not document.get("kind"):
        text = compact_json(document)
        summary = text if len(text) <= _SUMMARY_LONGEST else f"{text[:_SUMMARY_LONGEST]} ..."
        raise StatusError.bad_request(
            f"the object provided is unrecognized (must be of type {kind}): "
            f"Object 'Kind' is missing in '{text}' ({summary})"
        )
    if not document.get("apiVersion"):
        raise _other_version("", api_version)


def _other_version(given: Any, expected: str) -> StatusError:
    return StatusError.bad_request(
        f"the API version in the data ({given}) does not match the expected API version ({expected})"
    )


def _check_kind(given_version: Any, given_kind: Any, api_version: str, kind: str) -> None:
    if given_version and given_version != api_version:
        raise _other_version(given_version, api_version)
    if given_kind and given_kind != kind:
        version = api_version.rpartition("/")[2]
        raise StatusError.bad_request(
            f'{given_kind} in version "{version}" cannot be handled as a {kind}: the kind in the data does not match'
        )


def _json_kind(document: Any) -> str:
    if isinstance(document, list):
        return "list"
    if isinstance(document, str):
        return "string"
    return "boolean" if isinstance(document, bool) else "number"
