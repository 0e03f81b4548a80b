"""One request while the server handles it: identity, target, and the verdict of each stage."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from orrery.apiserver.events import RequestAuthorized, RequestReceived, Verdict
from orrery.apiserver.identity import AUTHENTICATED, User, names_certificate
from orrery.apiserver.requests import RequestInfo, header
from orrery.client.tls import TlsEndpoint
from orrery.kernel import Call, Process
from orrery.machinery.pki.x509 import CertificateSubject
from orrery.machinery.resources import Resource
from orrery.machinery.wire import ApiRequest, ApiResponse

if TYPE_CHECKING:
    from orrery.apiserver.flow_control.level import RequestFlow, Ticket
    from orrery.machinery.writing.strategy import Strategy

ALLOW, DENY, CHANGED, PASS = "allow", "deny", "changed", "pass"
NOBODY = User("")  # before authentication
_SPREAD = 0x9E3779B97F4A7C15F39CC0605CEDC835  # odd: different numbers stay different
_128_BITS = (1 << 128) - 1


class Exchange:
    """A request, its identity and its verdicts. ``process`` is the one that has received it: its clock and trace.

    ``stage`` is where it is, so that a refusal can name the place; ``traced``: whether the verdicts are traced.
    ``dry_run``: do everything except storing (a deletion may say so in its body). ``annotations`` go into the audit
    log. ``flow`` and ``ticket``: its place in flow control. ``sender`` is who impersonates ``identity``, and
    ``constraint`` the verb of constrained impersonation that allows it. ``allowed`` is None before authorization.
    """

    __slots__ = (
        "_audit_id", "_strategy", "_strategy_of", "_tls", "allowed", "annotations", "announced", "call", "constraint",
        "dry_run", "flow", "identity", "info", "max_body_bytes", "process", "quiet", "reason", "request", "resource",
        "sender", "stage", "started_ns", "ticket", "traced", "verdicts", "warnings", "webhooks_ns",
    )

    def __init__(
        self, process: Process, tls: TlsEndpoint, call: Call, request: ApiRequest, info: RequestInfo,
        strategy_of: Callable[[Resource], Strategy], max_body_bytes: int,
    ) -> None:
        self.process = process
        self._tls = tls
        self._strategy_of = strategy_of
        self.max_body_bytes = max_body_bytes
        self.call = call
        self.request = request
        self.info = info
        self.resource: Resource = info.resource  # type: ignore[assignment]  # None for a path, whose handlers do not ask
        self.quiet = request.quiet or call.quiet
        kernel = process.kernel
        self.traced = not self.quiet and kernel.trace.enabled
        self.started_ns = kernel.now_ns
        self.identity = NOBODY
        self.sender: User | None = None
        self.constraint = ""
        self.verdicts: list[Verdict] = []
        self.stage = ""
        self._audit_id = ""
        self._strategy: Strategy | None = None
        self.allowed: bool | None = None
        self.reason = ""
        self.warnings: list[str] = []
        self.annotations: dict[str, str] = {}
        self.announced = False
        self.dry_run = bool(request.query) and request.query.get("dryRun") == "All"
        self.flow: RequestFlow | None = None
        self.ticket: Ticket | None = None
        self.webhooks_ns = 0  # how long it has waited for them

    @property
    def user(self) -> str:
        """The user's name."""
        return self.identity.name

    @property
    def groups(self) -> tuple[str, ...]:
        """The user's groups."""
        return self.identity.groups

    @property
    def strategy(self) -> Strategy:
        """How objects of that kind are written."""
        if self._strategy is None:
            self._strategy = self._strategy_of(self.resource)
        return self._strategy

    @property
    def audit_id(self) -> str:
        """The number of the request in the answer and in the audit log: the client's, or a new one."""
        if not self._audit_id:
            self._audit_id = header(self.request, "audit-id")[:64] or self._new_id()
        return self._audit_id

    def _new_id(self) -> str:
        """A number that looks like a random UUID: it depends on the run's seed and the call."""
        digits = ((self.process.kernel.seed << 64 | self.call.number) * _SPREAD & _128_BITS).to_bytes(16).hex()
        return f"{digits[:8]}-{digits[8:12]}-4{digits[13:16]}-8{digits[17:20]}-{digits[20:32]}"

    def redirect(self, info: RequestInfo) -> None:
        """Continues as a request for something else."""
        self.info = info
        self.resource = info.resource  # type: ignore[assignment]
        self._strategy = None

    def query(self, name: str) -> str:
        """A query parameter, ``""`` if absent."""
        return self.request.query.get(name, "")

    def record(self, verdict: str, reason: str = "", stage: str = "") -> None:
        """Records the verdict of a stage, by default the current one, for the trace. A stage that runs again (a retry)
        replaces its verdict."""
        entry = Verdict(stage or self.stage, verdict, reason)
        for at, earlier in enumerate(self.verdicts):
            if earlier.stage == entry.stage:
                self.verdicts[at] = entry
                return
        self.verdicts.append(entry)

    def receive(self) -> None:
        """Traces that the request was received, if it is traced at all."""
        info = self.info
        event = RequestReceived(
            call=self.call.number, verb=info.verb, resource=info.plural, subresource=info.subresource,
            namespace=info.namespace, name=info.name, path=self.request.path, user=self.request.user,
        )
        self.process.emit(event, follow=False)

    def announce(self) -> None:
        """Traces the verdicts once, before etcd is asked or when the request is refused."""
        if not self.traced or self.announced:
            return
        self.announced = True
        info = self.info
        self.process.emit(
            RequestAuthorized(
                call=self.call.number,
                verb=info.verb,
                group=info.group,
                resource=info.plural,
                subresource=info.subresource,
                namespace=info.namespace,
                name=info.name,
                path=self.request.path,
                user=self.user,
                stages=tuple(self.verdicts),
                handshake=self._handshake(),
            )
        )

    def _handshake(self) -> int:
        request = self.request
        if request.certificate or not names_certificate(request.user):
            return self._tls.handshake_of(self.call.peer, request.certificate)
        groups = tuple(group for group in request.groups if group != AUTHENTICATED)
        return self._tls.handshake_of(self.call.peer, CertificateSubject(request.user, groups))


Handler = Callable[[Exchange], Awaitable[ApiResponse]]
