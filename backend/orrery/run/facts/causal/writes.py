"""Who wrote an object, and because of which fact."""

from dataclasses import dataclass

from orrery.client.events import Reconciled
from orrery.client.reasons import Reason
from orrery.etcd.events import EtcdApplied
from orrery.kernel import MessageSent
from orrery.machinery.objects import controller_of
from orrery.machinery.resources import by_kind
from orrery.run.events.causes import API_REQUEST, RECONCILED, WATCH_EVENT
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.objects.stored import Stored
from orrery.run.words.names import API_SERVER, controller_name, role_of


@dataclass(slots=True)
class ObjectWrite:
    """`request`: the message of the client. `reconciled`: the report of the controller that sent it."""

    log: FactLog
    event: EtcdApplied
    request: MessageSent | None = None
    reconciled: Reconciled | None = None
    cause: CausalFact | None = None
    by_person: bool = False

    @property
    def component(self) -> str:
        return self.request.source if self.request is not None else self.event.source

    @property
    def controller(self) -> str:
        return self.reconciled.controller if self.reconciled is not None else ""

    @property
    def reason(self) -> Reason | None:
        return self.reconciled.reason if self.reconciled is not None else None

    @property
    def actor(self) -> str:
        """For a person's request it is the API server: the person has a fact of their own."""
        if self.by_person:
            return API_SERVER
        return controller_name(self.controller) if self.controller else role_of(self.component)

    def add(self, fact: CausalFact, cause: CausalFact | None = None, *, also: str = "", flow: int = 0) -> None:
        """`cause`: a better one than the trace has."""
        fact.reason = self.reason
        self.log.add(
            fact,
            self.event,
            cause or self.cause,
            enabler=self.log.leaders.get(self.component),
            also=also,
            flow=flow,
            request=self.request.id if self.request is not None else 0,
        )


def write_of(log: FactLog, event: EtcdApplied) -> ObjectWrite:
    """A client sends its requests one after the other, so that each has the previous one among its causes in the
    trace. The cause of all is the person's action, or what the controller reacted to."""
    write = ObjectWrite(log, event)
    chain = log.causes.chain(event.id, event.parent)
    for number, role in chain:
        if role == API_REQUEST and isinstance(cause := log.causes.event(number), MessageSent):
            write.request = cause
            if not cause.source.endswith("/load-balancer"):
                break
    origin = log.at(event.flow)
    if origin is not None and origin.kind == "action" and origin.part == write.component:
        write.cause, write.by_person = origin, True
        return write
    for number, role in chain:
        report = log.causes.event(number) if role == RECONCILED else None
        if isinstance(report, Reconciled) and report.source == write.component:
            write.reconciled, write.cause = report, log.behind(report)
            break
        write.cause = write.cause or log.at(number)
        if role == WATCH_EVENT:
            write.cause = write.cause or log.first_of(log.causes.chain(number))
            break
    return write


def controller_behind(log: FactLog, request: int) -> str:
    """Returns the name of the controller that has sent a request; "" if none has reported it as its action."""
    for number, role in log.causes.chain(request):
        if role == WATCH_EVENT:
            break
        if role == RECONCILED and isinstance(report := log.causes.event(number), Reconciled):
            return controller_name(report.controller)
    return ""


def address_of(stored: Stored) -> str:
    return f"object:{stored.id}"


def owner_address(stored: Stored) -> str:
    """The address of the object that controls it; "" if there is none."""
    owner = controller_of(stored.document)
    resource = by_kind(owner["apiVersion"], owner["kind"]) if owner is not None else None
    if owner is None or resource is None:
        return ""
    return f"object:object/{resource.plural}/{stored.namespace if resource.namespaced else ''}/{owner['name']}"
