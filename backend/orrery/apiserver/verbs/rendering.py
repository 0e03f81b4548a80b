"""The format of an answer: its media type, and whether it is the object itself, a ``Table`` for kubectl, or only its
metadata.

The first supported format in the client's ``Accept`` header is used.
"""

from __future__ import annotations

from typing import Any, Literal, NamedTuple

from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import header
from orrery.kernel import SECOND
from orrery.machinery.encoding.bodies import JSON, STREAM, YAML
from orrery.machinery.encoding.protobuf import MEDIA_TYPE as PROTOBUF
from orrery.machinery.encoding.protobuf_answers import has_protobuf
from orrery.machinery.objects import Document, meta
from orrery.machinery.serving import tables
from orrery.machinery.serving.tables import META_VERSION, IncludeObject
from orrery.machinery.wire import ApiResponse, StatusError

Form = Literal["object", "table", "metadata"]

_INCLUDE: dict[str, IncludeObject] = {"": "Metadata", "Metadata": "Metadata", "None": "None", "Object": "Object"}


class Format(NamedTuple):
    """How an answer is written."""

    media_type: str
    form: Form
    meta_version: str = META_VERSION  # of a Table or of metadata


_PLAIN = Format(JSON, "object")


def format_of(exchange: Exchange) -> Format:
    """The format that the client wants. Raises StatusError 406 if it accepts none that is supported."""
    headers = exchange.request.headers
    if not headers or headers.get("accept") == JSON:
        return _PLAIN
    accept = header(exchange.request, "accept")
    if not accept or accept == JSON:
        return _PLAIN
    supported = _media_types(exchange)
    for choice in accept.split(","):
        media_type, *parameters = (part.strip() for part in choice.split(";"))
        if media_type in ("application/*", "*/*"):
            media_type = JSON
        options = dict(parameter.partition("=")[::2] for parameter in parameters)
        wanted = options.get("as", "")
        if media_type not in supported and not (media_type == PROTOBUF and wanted and _is_custom(exchange)):
            continue
        if not wanted:
            return Format(media_type, "object")
        if options.get("g") == "meta.k8s.io" and options.get("v") in ("v1", "v1beta1"):
            version = f"meta.k8s.io/{options['v']}"
            if wanted == "Table" and media_type != PROTOBUF:
                return Format(media_type, "table", version)
            if wanted in ("PartialObjectMetadata", "PartialObjectMetadataList"):
                return Format(media_type, "metadata", version)
    streaming = STREAM if exchange.call.streaming else ""
    raise StatusError.not_acceptable([f"{media_type}{streaming}" for media_type in supported])


def _is_custom(exchange: Exchange) -> bool:
    """Whether it is about custom resources, of which only the metadata has a protobuf form."""
    resource = exchange.info.resource
    return resource is not None and resource.custom is not None and resource.served_by is None


def _media_types(exchange: Exchange) -> tuple[str, ...]:
    """What the kind can be written as. Custom resources have no protobuf form, and YAML cannot be streamed."""
    info = exchange.info
    known = info.resource is not None and has_protobuf(info.group, info.resource.version, info.resource.kind)
    return (JSON, *(() if exchange.call.streaming else (YAML,)), *((PROTOBUF,) if known else ()))


def form_of(exchange: Exchange) -> Form:
    """What the client wants of an object. Raises StatusError 406."""
    return format_of(exchange).form


def marked(exchange: Exchange, response: ApiResponse) -> ApiResponse:
    """The answer with the media type in which its document will be written, unless that is JSON."""
    if not exchange.request.headers or not isinstance(response.body, dict):
        return response
    try:
        media_type = format_of(exchange).media_type
    except StatusError:
        return response
    if media_type == JSON or "Content-Type" in response.headers:
        return response
    return ApiResponse(response.code, response.body, {**response.headers, "Content-Type": media_type})


def include_object(exchange: Exchange) -> IncludeObject:
    """Which part of its object each row of a Table carries. Raises StatusError 400."""
    text = exchange.query("includeObject")
    if text not in _INCLUDE:
        raise StatusError.bad_request(f'unrecognized includeObject value: "{text}"')
    return _INCLUDE[text]


def now_s(exchange: Exchange) -> int:
    """The server's clock in unix seconds, from which the ages in Tables are counted."""
    return exchange.process.wall_ns() // SECOND


def one(exchange: Exchange, obj: Document, code: int = 200) -> ApiResponse:
    """The answer that carries one object."""
    _, form, meta_version = format_of(exchange)
    if form == "object":
        return ApiResponse(code, obj)
    if form == "metadata":
        return ApiResponse(code, tables.partial_metadata(obj, meta_version))
    version = {"resourceVersion": meta(obj).get("resourceVersion", "")}
    return ApiResponse(code, table(exchange, [obj], version))


def list_response(exchange: Exchange, items: list[Document], metadata: dict[str, Any]) -> ApiResponse:
    """The answer that carries a list."""
    _, form, meta_version = format_of(exchange)
    resource = exchange.resource
    if form == "table":
        return ApiResponse(200, table(exchange, items, metadata))
    if form == "metadata":
        return ApiResponse(200, tables.partial_metadata_list(items, metadata, meta_version))
    return ApiResponse(
        200,
        {"kind": resource.list_kind, "apiVersion": resource.api_version, "metadata": metadata, "items": items},
    )


def table(
    exchange: Exchange, items: list[Document], metadata: dict[str, Any], *, with_columns: bool = True
) -> dict[str, Any]:
    """A Table of objects."""
    return tables.table(
        exchange.resource,
        items,
        now_s=now_s(exchange),
        metadata=metadata,
        include_object=include_object(exchange),
        with_columns=with_columns,
        api_version=format_of(exchange).meta_version,
    )
