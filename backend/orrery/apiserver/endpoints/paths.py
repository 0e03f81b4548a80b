"""Requests that name no resource: health, version, discovery, OpenAPI, metrics."""

from __future__ import annotations

import hashlib

import orjson

from orrery.apiserver.endpoints import openapi_protobuf, zpages
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.flow_control import dump
from orrery.apiserver.requests import header
from orrery.machinery.pki import tokens
from orrery.machinery.serving import discovery, openapi, openapi_v2
from orrery.machinery.serving.health import KINDS, health_answer
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiResponse, StatusError

_TEXT = {"Content-Type": "text/plain; charset=utf-8"}
_OPENAPI_V2 = "application/com.github.proto-openapi.spec.v2"
_ISSUER, _ISSUER_KEYS = "/.well-known/openid-configuration", "/openid/v1/jwks"
_CHECKS = ("ping", "log", "etcd", "poststarthook/bootstrap-controller")


async def serve(exchange: Exchange) -> ApiResponse:
    """The answer for a path. Raises StatusError 404, 405."""
    info, server = exchange.info, exchange.server
    if info.verb not in ("get", "head"):
        raise StatusError.method_not_allowed(None, info.verb)
    first, _, rest = info.path.strip("/").partition("/")
    if first in KINDS:
        return await _health(exchange, first, rest)
    if first == "version":
        return ApiResponse(200, discovery.version_document(server.config.version))
    if info.path == "/metrics/slis":
        return ApiResponse(200, server.metrics.health.text(), {"Content-Type": TEXT_TYPE})
    if first == "metrics":
        return ApiResponse(200, server.metrics.text(), {"Content-Type": TEXT_TYPE})
    if info.path in zpages.PATHS:
        return zpages.serve(exchange)
    if info.path == dump.PATH:
        return ApiResponse(200, dump.priority_levels(server.flow_control), _TEXT)
    if info.path in (_ISSUER, _ISSUER_KEYS):
        return _issuer(exchange)
    if first == "":
        return ApiResponse(200, {"paths": sorted((*discovery.index_paths(server.kinds), *zpages.PATHS))})
    if info.path == "/openapi/v2":
        if _OPENAPI_V2 in header(exchange.request, "accept"):
            # Go's clients cannot parse the "@" that the requested type has.
            written = openapi_protobuf.document(server.kinds)
            return ApiResponse(200, written, {"Content-Type": f"{_OPENAPI_V2}.v1.0+protobuf"})
        return ApiResponse(200, openapi_v2.document(server.kinds))
    if first == "openapi":
        document = openapi.document_at(info.path, server.kinds)
    else:
        return _discovery(exchange)
    if document is None:
        raise StatusError.unknown_path()
    return ApiResponse(200, document)


def _issuer(exchange: Exchange) -> ApiResponse:
    """What others need to check the tokens of ServiceAccounts themselves (OpenID Connect Discovery)."""
    accounts = exchange.server.authenticator.accounts
    if exchange.info.path == _ISSUER_KEYS:
        return ApiResponse(200, tokens.key_set(accounts.public_key), {"Content-Type": "application/jwk-set+json"})
    return ApiResponse(200, {
        "issuer": accounts.issuer, "jwks_uri": f"https://{exchange.server.address}:6443{_ISSUER_KEYS}",
        "response_types_supported": ["id_token"], "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": [tokens.ALGORITHM],
    })


def _discovery(exchange: Exchange) -> ApiResponse:
    path = exchange.info.path
    wanted = discovery.negotiate(header(exchange.request, "accept")) if path.strip("/") in ("api", "apis") else ""
    server = exchange.server
    document = discovery.document(path, aggregated=wanted, server_address=server.address, kinds=server.kinds)
    if document is None:
        raise StatusError.unknown_path()
    if not wanted:
        return ApiResponse(200, document)
    tag = f'"{hashlib.sha512(orjson.dumps(document)).hexdigest().upper()}"'
    headers = {"ETag": tag, "Cache-Control": "public", "Vary": "Accept"}
    if header(exchange.request, "if-none-match") == tag:
        return ApiResponse(304, "", headers)  # the client has it already
    return ApiResponse(200, document, {"Content-Type": discovery.aggregated_media_type(wanted), **headers})


async def _health(exchange: Exchange, kind: str, single: str) -> ApiResponse:
    """``/readyz`` and similar, or one of their checks."""
    checks: tuple[str, ...] = _CHECKS if kind != "readyz" else (*_CHECKS, "shutdown")
    if single:
        if single not in checks:
            raise StatusError.unknown_path()
        checks = (single,)
    query = exchange.request.query
    asked = [check for check in checks if check != query.get("exclude")]
    passed = dict.fromkeys(checks, True) | {check: await _passes(exchange, check) for check in asked}
    exchange.server.metrics.health.note(kind, passed)
    return health_answer(kind, passed, query)


async def _passes(exchange: Exchange, check: str) -> bool:
    if check == "etcd":
        return await exchange.server.etcd_answers()
    return exchange.server.bootstrapped if check.startswith("poststarthook") else True
