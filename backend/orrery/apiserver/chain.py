"""The path of every request, in order.

    resolve          verb, resource, name
    TLS              the server's certificate, and the client's
    authentication   user and groups
    flow control     waits for a seat, so that nobody can flood the server
    authorization    whether they may do this
    handler          a built-in group, a custom resource, or an aggregated server (routes.py)
    the verb         get, list, watch: storage or the watch cache
                     create, update, patch: decoding, mutating admission, validation, validating admission, storage
                     delete: validating admission, storage
    audit            counts, traces and logs the answer

Each stage's verdict is kept and traced. A refusal is a StatusError. Any other exception is a bug and ends the
process.
"""

from __future__ import annotations

from orrery.apiserver import deadlines, reasons
from orrery.apiserver.audit.auditor import Auditor
from orrery.apiserver.authentication.authenticator import Authenticator, certificate
from orrery.apiserver.authentication.impersonation import Impersonation
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes, refusal
from orrery.apiserver.authorization.explanation import explain
from orrery.apiserver.authorization.rbac import RBAC
from orrery.apiserver.authorization.selectors import NO_SELECTORS, of_query
from orrery.apiserver.config import ApiServerConfig
from orrery.apiserver.events import AccessRefused
from orrery.apiserver.exchange import ALLOW, DENY, PASS, Exchange
from orrery.apiserver.flow_control.control import STAGE, FlowControl
from orrery.apiserver.requests import resolve
from orrery.apiserver.routes import Relay, Router
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.verbs import rendering
from orrery.client.tls import TlsEndpoint
from orrery.etcd.errors import DEADLINE_EXCEEDED, EtcdError
from orrery.kernel import Call, Process, Reply, localized, sleep
from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError

PHRASES = {
    200: "OK", 201: "Created", 202: "Accepted", 400: "Bad Request", 401: "Unauthorized", 403: "Forbidden",
    404: "Not Found", 405: "Method Not Allowed", 406: "Not Acceptable", 409: "Conflict", 410: "Gone",
    413: "Request Entity Too Large", 415: "Unsupported Media Type", 422: "Unprocessable Entity",
    429: "Too Many Requests", 500: "Internal Server Error", 503: "Service Unavailable", 504: "Gateway Timeout",
}


class RequestChain:
    """The stages of one server."""

    def __init__(
        self, process: Process, config: ApiServerConfig, registry: ObjectRegistry, tls: TlsEndpoint,
        authenticator: Authenticator, flow_control: FlowControl, authorizer: Authorizer, router: Router,
        auditor: Auditor,
    ) -> None:
        self._process, self._config, self._registry = process, config, registry
        self._tls = tls
        self._authenticator = authenticator
        self._impersonation = Impersonation(authorizer)
        self._flow_control = flow_control
        self._authorizer = authorizer
        self._router = router
        self._auditor = auditor

    async def serve(self, call: Call) -> object:
        """Answers one call: its reply, or, for a watch, its stream."""
        request, process, config, registry = call.body, self._process, self._config, self._registry
        if isinstance(request, ClientHello):
            return self._tls.answer(request, call.peer)
        assert isinstance(request, ApiRequest)
        if request.server_name and config.certificate:
            self._tls.check_trust(call.peer, request.server_name)
        info = resolve(request, registry.kinds)
        exchange = Exchange(process, self._tls, call, request, info, registry.strategy, config.max_body_bytes)
        if exchange.traced:
            exchange.receive()
        relay: Relay | None = None
        try:
            with deadlines.of_request(exchange, config.request_timeout_ns):
                await self._authenticate(exchange)
                self._auditor.note_received(exchange)
                exchange.stage = STAGE
                if not self._flow_control.enter(exchange):
                    await self._flow_control.wait(exchange)
                await sleep(config.request_cpu_ns)
                await self._authorize(exchange)
                if not call.streaming:
                    with deadlines.of_handler(exchange):
                        response = await self._router.answer(exchange)
                else:
                    response, relay = await self._router.open(exchange)
        except StatusError as error:
            response = self._refused(exchange, error)
        except EtcdError as error:
            response = self._refused(exchange, _etcd_failure(error))
        except deadlines.DeadlinePassed as passed:
            response = self._refused(exchange, passed.answer)
        finally:
            if exchange.ticket is not None and process.alive:
                self._flow_control.leave(exchange.ticket)
        if exchange.flow is not None and not exchange.quiet and (exchange.traced or not exchange.identity.is_component):
            # Components do not read these headers.
            response.headers = {**response.headers, **exchange.flow.headers, "Audit-Id": exchange.audit_id}
        if exchange.warnings:
            texts = ", ".join(f'299 - "{_quoted(text)}"' for text in exchange.warnings)
            response.headers = {**response.headers, "Warning": texts}
        if exchange.traced:
            exchange.announce()
        self._auditor.record(exchange, response)
        if not call.streaming:
            return Reply(f"{response.code} {PHRASES.get(response.code, '')}", rendering.marked(exchange, response))
        call.push(f"{response.code} {PHRASES.get(response.code, '')}", response, quiet=exchange.quiet)
        try:
            if relay is not None:
                await relay(exchange)
        finally:
            if process.alive:
                self._auditor.note_ended(exchange, response)
        return None

    async def _authenticate(self, exchange: Exchange) -> None:
        """TLS, authentication and impersonation. Raises StatusError 401, 403."""
        request = exchange.request
        if exchange.traced:
            exchange.stage = "TLS"
            exchange.record(PASS, certificate(request))
        exchange.stage = "authentication"
        authenticator = self._authenticator
        exchange.identity = user = await authenticator.authenticate(request)
        exchange.identity = await self._impersonation.user_of(exchange, user)
        if exchange.traced:
            exchange.record(ALLOW, reasons.authenticated(authenticator.method(request), user, exchange.user))

    async def _authorize(self, exchange: Exchange) -> None:
        """Whether the user may do this. Raises StatusError 403, and 500 if a webhook that might allow it does not
        answer."""
        user, info, request = exchange.identity, exchange.info, exchange.request
        if exchange.traced:
            exchange.record(PASS, self._flow_control.verdict(exchange))
        exchange.stage = "authorization"
        attributes = Attributes(user, info, of_query(info.verb, request.query) if request.query else NO_SELECTORS)
        decision = await self._authorizer.decide(attributes)
        if not decision.allowed and info.resource is not None:
            await self._authorizer.refresh_policy(user)
            decision = await self._authorizer.decide(attributes)
        exchange.allowed, exchange.reason = bool(decision.allowed), decision.reason
        if not decision.allowed:
            if decision.error:
                raise StatusError.internal_error(decision.error)
            if exchange.traced and not decision.by and RBAC in self._config.access.modes:
                self._explain(exchange, attributes)
            why = refusal(attributes, decision.reason)
            if info.resource is None and info.plural:
                what = f"{info.plural}.{info.group}".rstrip(".")
                raise StatusError.of(403, "Forbidden", f"{what} is forbidden: {why}")
            raise StatusError.forbidden(info.resource, info.name, why)
        if exchange.traced:
            exchange.record(ALLOW, reasons.authorized(decision, self._config.access.modes))
            exchange.record(PASS, reasons.handler(info, self._registry.kinds.silent), "handler")
        exchange.stage = ""

    def _explain(self, exchange: Exchange, attributes: Attributes) -> None:
        """Traces which rules were checked, and which would allow the request."""
        found = explain(self._registry.cacher, attributes)
        exchange.process.emit(AccessRefused(
            call=exchange.call.number, user=exchange.user, checked=found.checked, roles=found.roles, rule=found.rule,
        ), follow=False)

    def _refused(self, exchange: Exchange, error: StatusError) -> ApiResponse:
        if exchange.stage and exchange.traced:
            why = error.message
            if exchange.stage == "authentication" and error.code == 401:
                method = self._authenticator.method(exchange.request)
                why = localized("{method}: {why}", method=method, why=getattr(error, "__notes__", why))
            elif exchange.stage == "authorization" and error.code == 500:
                why = reasons.undecided(why)
            exchange.record(DENY, why)
        return error.response()


def _etcd_failure(error: EtcdError) -> StatusError:
    """An error of etcd is not a Status: it is passed on unchanged (responsewriters.ErrorToAPIStatus)."""
    if error.code == DEADLINE_EXCEEDED:
        return StatusError.timeout()
    return StatusError.of(500, "", error.message)


def _quoted(text: str) -> str:
    return text.replace("\\", "\\\\").replace('"', '\\"')
