"""The path of every request, in order.

    resolve          verb, resource, name
    TLS              the server's certificate, and the client's
    authentication   user and groups
    flow control     waits for a seat, so that nobody can flood the server
    authorization    whether they may do this
    handler          a built-in group, a custom resource, or an aggregated server
    the verb         get, list, watch: storage or the watch cache
                     create, update, patch: decoding, mutating admission, validation, validating admission, storage
                     delete: validating admission, storage
    audit            counts, traces and logs the answer

Each stage's verdict is kept and traced. A refusal is a StatusError. Any other exception is a bug and ends the
process.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from orrery.apiserver import deadlines, reasons
from orrery.apiserver.authentication import impersonate
from orrery.apiserver.authentication.authenticator import certificate
from orrery.apiserver.authorization import Attributes, refusal
from orrery.apiserver.authorization.explanation import explain
from orrery.apiserver.authorization.rbac import RBAC
from orrery.apiserver.authorization.selectors import NO_SELECTORS, of_query
from orrery.apiserver.endpoints import components, paths
from orrery.apiserver.events import AccessRefused
from orrery.apiserver.exchange import ALLOW, DENY, PASS, Exchange
from orrery.apiserver.extensions import aggregation, remote_watch
from orrery.apiserver.extensions.remote_watch import RemoteWatch
from orrery.apiserver.flow_control.control import STAGE
from orrery.apiserver.requests import resolve
from orrery.apiserver.subresources import pod_binding, pod_streams, subresource_handler
from orrery.apiserver.subresources.pod_streams import STREAMS, PodStream
from orrery.apiserver.verbs import applying, deletion, options, reading, rendering, watching, writing
from orrery.apiserver.verbs.reviews import REVIEWS
from orrery.etcd import EtcdError
from orrery.etcd.errors import DEADLINE_EXCEEDED
from orrery.kernel import Call, Reply, localized, sleep
from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.resources import BINDINGS, COMPONENTSTATUSES
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError

if TYPE_CHECKING:
    from orrery.apiserver.server import ApiServer

Handler = Callable[[Exchange], Awaitable[ApiResponse]]


VERBS: dict[str, Handler] = {
    "get": reading.get,
    "list": reading.list_objects,
    "create": writing.create,
    "update": writing.update,
    "patch": applying.patch,
    "delete": deletion.delete,
    "deletecollection": deletion.delete_collection,
}

PHRASES = {
    200: "OK", 201: "Created", 202: "Accepted", 400: "Bad Request", 401: "Unauthorized", 403: "Forbidden",
    404: "Not Found", 405: "Method Not Allowed", 406: "Not Acceptable", 409: "Conflict", 410: "Gone",
    413: "Request Entity Too Large", 415: "Unsupported Media Type", 422: "Unprocessable Entity",
    429: "Too Many Requests", 500: "Internal Server Error", 503: "Service Unavailable", 504: "Gateway Timeout",
}


async def serve(server: ApiServer, call: Call) -> object:
    """Answers one call: its reply, or, for a watch, its stream."""
    request = call.body
    if isinstance(request, ClientHello):
        return server.tls.answer(request, call.peer)
    assert isinstance(request, ApiRequest)
    if request.server_name and server.config.certificate:
        server.tls.check_trust(call.peer, request.server_name)
    exchange = Exchange(server, call, request, resolve(request, server.kinds))
    if exchange.traced:
        exchange.receive()
    stream: PodStream | RemoteWatch | None = None
    try:
        with deadlines.of_request(exchange):
            await authenticate(exchange)
            server.auditor.note_received(exchange)
            exchange.stage = STAGE
            if not server.flow_control.enter(exchange):
                await server.flow_control.wait(exchange)
            await sleep(server.config.request_cpu_ns)
            await authorize(exchange)
            if not call.streaming:
                with deadlines.of_handler(exchange):
                    response = await _dispatch(exchange)
            elif exchange.info.resource is not None and exchange.info.resource.served_by is not None:
                response, stream = await remote_watch.begin(exchange)
            elif exchange.info.subresource in STREAMS:
                stream = await pod_streams.begin(exchange)
                response = ApiResponse(200, None, pod_streams.TEXT)
            else:
                response = await watching.begin(exchange)
    except StatusError as error:
        response = _refused(exchange, error)
    except EtcdError as error:
        response = _refused(exchange, _etcd_failure(error))
    except deadlines.DeadlinePassed as passed:
        response = _refused(exchange, passed.answer)
    finally:
        if exchange.ticket is not None and server.process.alive:
            server.flow_control.leave(exchange.ticket)
    if exchange.flow is not None and not exchange.quiet and (exchange.traced or not exchange.identity.is_component):
        # Components do not read these headers.
        response.headers = {**response.headers, **exchange.flow.headers, "Audit-Id": exchange.audit_id}
    if exchange.warnings:
        texts = ", ".join(f'299 - "{_quoted(text)}"' for text in exchange.warnings)
        response.headers = {**response.headers, "Warning": texts}
    if exchange.traced:
        exchange.announce()
    server.auditor.record(exchange, response)
    if not call.streaming:
        return Reply(f"{response.code} {PHRASES.get(response.code, '')}", rendering.marked(exchange, response))
    call.push(f"{response.code} {PHRASES.get(response.code, '')}", response, quiet=exchange.quiet)
    try:
        if stream is not None:
            await stream.relay(exchange)
        elif response.ok:
            await watching.serve(exchange)
    finally:
        if server.process.alive:
            server.auditor.note_ended(exchange, response)
    return None


async def authenticate(exchange: Exchange) -> None:
    """TLS, authentication and impersonation. Raises StatusError 401, 403."""
    request = exchange.request
    if exchange.traced:
        exchange.stage = "TLS"
        exchange.record(PASS, certificate(request))
    exchange.stage = "authentication"
    authenticator = exchange.server.authenticator
    exchange.identity = user = await authenticator.authenticate(request)
    exchange.identity = await impersonate(exchange, user)
    if exchange.traced:
        exchange.record(ALLOW, reasons.authenticated(authenticator.method(request), user, exchange.user))


async def authorize(exchange: Exchange) -> None:
    """Whether the user may do this. Raises StatusError 403, and 500 if a webhook that might allow it does not
    answer."""
    user, info, request = exchange.identity, exchange.info, exchange.request
    if exchange.traced:
        exchange.record(PASS, exchange.server.flow_control.verdict(exchange))
    exchange.stage = "authorization"
    attributes = Attributes(user, info, of_query(info.verb, request.query) if request.query else NO_SELECTORS)
    decision = await exchange.server.authorizer.decide(attributes)
    if not decision.allowed and info.resource is not None:
        await exchange.server.refresh_policy(user)
        decision = await exchange.server.authorizer.decide(attributes)
    exchange.allowed, exchange.reason = bool(decision.allowed), decision.reason
    if not decision.allowed:
        if decision.error:
            raise StatusError.internal_error(decision.error)
        if exchange.traced and not decision.by and RBAC in exchange.server.config.access.modes:
            _explain(exchange, attributes)
        why = refusal(attributes, decision.reason)
        if info.resource is None and info.plural:
            what = f"{info.plural}.{info.group}".rstrip(".")
            raise StatusError.of(403, "Forbidden", f"{what} is forbidden: {why}")
        raise StatusError.forbidden(info.resource, info.name, why)
    if exchange.traced:
        exchange.record(ALLOW, reasons.authorized(decision, exchange.server.config.access.modes))
        exchange.record(PASS, reasons.handler(info, exchange.server.kinds.silent), "handler")
    exchange.stage = ""


def _explain(exchange: Exchange, attributes: Attributes) -> None:
    """Traces which rules were checked, and which would allow the request."""
    found = explain(exchange.server.cacher, attributes)
    exchange.server.process.emit(AccessRefused(
        call=exchange.call.number, user=exchange.user, checked=found.checked, roles=found.roles, rule=found.rule,
    ), follow=False)


async def _dispatch(exchange: Exchange) -> ApiResponse:
    info = exchange.info
    resource = info.resource
    if exchange.request.query:
        options.check(exchange)
    if resource is None:
        group_version = tuple(info.path.strip("/").split("/")[1:3])
        if group_version in exchange.server.kinds.silent:
            return await aggregation.forward_unchecked(exchange, *group_version)
        if not info.known:
            raise StatusError.unknown_path()
        return await paths.serve(exchange)
    if resource.served_by is not None:
        return await aggregation.forward(exchange)
    if info.subresource:
        declared = resource.subresource(info.subresource)
        if declared is None:
            raise StatusError.unknown_path()
        if info.verb not in declared.verbs:
            raise StatusError.method_not_allowed(resource, info.verb)
        return await subresource_handler(resource, info.subresource)(exchange)
    review = REVIEWS.get(resource.plural) if resource.custom is None else None
    if review is not None:
        if info.verb != "create":
            raise StatusError.method_not_allowed(resource, info.verb)
        return await review(exchange)
    if exchange.strategy.warning:
        exchange.warnings.append(exchange.strategy.warning)
    if info.verb not in resource.verbs or info.verb not in VERBS:
        raise StatusError.method_not_allowed(resource, info.verb)
    if resource is BINDINGS:
        return await pod_binding.bind_named(exchange)
    if resource is COMPONENTSTATUSES:
        return await components.serve(exchange)
    if resource.custom is not None and resource.custom.terminating and info.verb == "create":
        why = "create not allowed while custom resource definition is terminating"
        raise StatusError.of(405, "MethodNotAllowed", why)
    everywhere = resource.namespaced and not info.namespace
    if (info.verb == "create" and info.name) or (everywhere and info.verb not in ("list", "watch")):
        raise StatusError.method_not_allowed(None, info.verb)
    return await VERBS[info.verb](exchange)


def _refused(exchange: Exchange, error: StatusError) -> ApiResponse:
    if exchange.stage and exchange.traced:
        why = error.message
        if exchange.stage == "authentication" and error.code == 401:
            method = exchange.server.authenticator.method(exchange.request)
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
