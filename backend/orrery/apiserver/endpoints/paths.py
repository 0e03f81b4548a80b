"""Requests that name no resource: health, version, discovery, OpenAPI, metrics."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass

import orjson

from orrery.apiserver.authentication.accounts import AccountTokens
from orrery.apiserver.background.tasks import EtcdHealth
from orrery.apiserver.config import ApiServerConfig
from orrery.apiserver.endpoints import openapi_protobuf, zpages
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.flow_control import dump
from orrery.apiserver.flow_control.control import FlowControl
from orrery.apiserver.metrics import ServerMetrics
from orrery.apiserver.requests import header
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.kernel import Event
from orrery.machinery.pki import tokens
from orrery.machinery.serving import discovery, openapi, openapi_v2
from orrery.machinery.serving.health import KINDS, health_answer
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiResponse, StatusError

_TEXT = {"Content-Type": "text/plain; charset=utf-8"}
_OPENAPI_V2 = "application/com.github.proto-openapi.spec.v2"
_ISSUER, _ISSUER_KEYS = "/.well-known/openid-configuration", "/openid/v1/jwks"
_CHECKS = ("ping", "log", "etcd", "poststarthook/bootstrap-controller")


@dataclass(frozen=True, slots=True)
class PathEndpoints:
    """The pages of one server, and what they report on."""

    config: ApiServerConfig
    address: str
    started_wall_ns: int
    registry: ObjectRegistry
    metrics: ServerMetrics
    flow_control: FlowControl
    accounts: AccountTokens
    etcd: EtcdHealth
    bootstrapped: Event

    async def serve(self, exchange: Exchange) -> ApiResponse:
        """The answer for a path. Raises StatusError 404, 405."""
        info = exchange.info
        if info.verb not in ("get", "head"):
            raise StatusError.method_not_allowed(None, info.verb)
        first, _, rest = info.path.strip("/").partition("/")
        if first in KINDS:
            return await self._health(exchange, first, rest)
        if first == "version":
            return ApiResponse(200, discovery.version_document(self.config.version))
        if info.path == "/metrics/slis":
            return ApiResponse(200, self.metrics.health.text(), {"Content-Type": TEXT_TYPE})
        if first == "metrics":
            return ApiResponse(200, self.metrics.text(), {"Content-Type": TEXT_TYPE})
        if info.path in zpages.PATHS:
            return zpages.serve(self.config, self.started_wall_ns, exchange)
        if info.path == dump.PATH:
            return ApiResponse(200, dump.priority_levels(self.flow_control), _TEXT)
        if info.path in (_ISSUER, _ISSUER_KEYS):
            return self._issuer(exchange)
        if first == "":
            return ApiResponse(200, {"paths": sorted((*discovery.index_paths(self.registry.kinds), *zpages.PATHS))})
        if info.path == "/openapi/v2":
            if _OPENAPI_V2 in header(exchange.request, "accept"):
                # Go's clients cannot parse the "@" that the requested type has.
                written = openapi_protobuf.document(self.registry.kinds)
                return ApiResponse(200, written, {"Content-Type": f"{_OPENAPI_V2}.v1.0+protobuf"})
            return ApiResponse(200, openapi_v2.document(self.registry.kinds))
        if first == "openapi":
            document = openapi.document_at(info.path, self.registry.kinds)
        else:
            return self._discovery(exchange)
        if document is None:
            raise StatusError.unknown_path()
        return ApiResponse(200, document)

    def _issuer(self, exchange: Exchange) -> ApiResponse:
        """What others need to check the tokens of ServiceAccounts themselves (OpenID Connect Discovery)."""
        accounts = self.accounts
        if exchange.info.path == _ISSUER_KEYS:
            return ApiResponse(200, tokens.key_set(accounts.public_key), {"Content-Type": "application/jwk-set+json"})
        return ApiResponse(200, {
            "issuer": accounts.issuer, "jwks_uri": f"https://{self.address}:6443{_ISSUER_KEYS}",
            "response_types_supported": ["id_token"], "subject_types_supported": ["public"],
            "id_token_signing_alg_values_supported": [tokens.ALGORITHM],
        })

    def _discovery(self, exchange: Exchange) -> ApiResponse:
        path = exchange.info.path
        wanted = discovery.negotiate(header(exchange.request, "accept")) if path.strip("/") in ("api", "apis") else ""
        document = discovery.document(path, aggregated=wanted, server_address=self.address, kinds=self.registry.kinds)
        if document is None:
            raise StatusError.unknown_path()
        if not wanted:
            return ApiResponse(200, document)
        tag = f'"{hashlib.sha512(orjson.dumps(document)).hexdigest().upper()}"'
        headers = {"ETag": tag, "Cache-Control": "public", "Vary": "Accept"}
        if header(exchange.request, "if-none-match") == tag:
            return ApiResponse(304, "", headers)  # the client has it already
        return ApiResponse(200, document, {"Content-Type": discovery.aggregated_media_type(wanted), **headers})

    async def _health(self, exchange: Exchange, kind: str, single: str) -> ApiResponse:
        """``/readyz`` and similar, or one of their checks."""
        checks: tuple[str, ...] = _CHECKS if kind != "readyz" else (*_CHECKS, "shutdown")
        if single:
            if single not in checks:
                raise StatusError.unknown_path()
            checks = (single,)
        query = exchange.request.query
        asked = [check for check in checks if check != query.get("exclude")]
        passed = dict.fromkeys(checks, True) | {check: await self._passes(check) for check in asked}
        self.metrics.health.note(kind, passed)
        return health_answer(kind, passed, query)

    async def _passes(self, check: str) -> bool:
        if check == "etcd":
            return await self.etcd.check()
        return self.bootstrapped.is_set() if check.startswith("poststarthook") else True
