"""A fact, which is one thing that somebody did, and the log that keeps the latest ones."""

from collections import OrderedDict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from orrery.client.reasons import Reason
from orrery.kernel import TraceEvent
from orrery.records.figures import Tone
from orrery.run.events.causes import CauseChains, NoCauses

FACTS_KEPT = 8_000
ORIGINS_KEPT = 2_000  # actions and faults have a limit of their own, so that they outlast their effects
MOST_FLOWS = 4  # that one fact belongs to
MOST_CAUSES = 200
LONGEST_DETAIL = 400
ORIGINS = ("action", "fault", "repair")


@dataclass(slots=True)
class CausalFact:
    """One thing that somebody did. Facts of one `kind` and `actor` become one line in the story of a flow."""

    kind: str
    subject: str  # the address of the thing: "pod:UID", "host:worker-1", "object:object/…"
    actor: str
    text: str
    tone: Tone = "blue"
    setting: str = ""
    detail: str = ""
    name: str = ""  # of a Pod or an object: "namespace/name"
    part: str = ""  # the container, taint or condition that it is about
    minor: bool = False  # left out where the next fact implies it
    sudden: bool = False  # the time since its cause was no wait for it
    places: tuple[str, ...] = ()  # of a fault: the hosts, components and links that it hits
    ports: tuple[int, ...] | None = None  # of a failed probe: those on which the Pod listened
    ended_ns: int | None = None  # of a fault: when it was repaired
    reason: Reason | None = None  # that the controller gave for it
    # Set by the log:
    number: int = 0
    event: int = 0
    time_ns: int = 0
    began_ns: int = 0
    after: int = 0  # the event of the fact that it waited for
    cause: int = 0
    enabler: int = 0  # a later fact without which it could not happen, such as a new leader
    flows: tuple[int, ...] = ()


class FactLog:
    """Facts by number, subject and flow. `listeners` get each new fact."""

    def __init__(self) -> None:
        self.causes: CauseChains = NoCauses()
        self.listeners: list[Callable[[CausalFact], object]] = []
        self.began_ns: int | None = None  # None: nothing is recorded yet
        self.count = 0
        self.leaders: dict[str, CausalFact] = {}  # by component: when it last took over a lease
        self._facts: OrderedDict[int, CausalFact] = OrderedDict()
        self._origins: OrderedDict[int, CausalFact] = OrderedDict()
        self._indexes: dict[str, dict[int, CausalFact]] = {}
        self._keys: dict[int, tuple[str, ...]] = {}

    def add(
        self,
        fact: CausalFact,
        event: TraceEvent,
        cause: CausalFact | None,
        *,
        enabler: CausalFact | None = None,
        request: int = 0,
        flow: int = 0,
        also: str = "",
    ) -> CausalFact:
        """`request`: the event by which later events know the fact, if that is not `event`. `flow`: a flow that begins
        with it. `also`: a second subject."""
        self.count += 1
        fact.number, fact.event, fact.time_ns = self.count, event.id, event.time_ns
        if enabler is not None and cause is not None and enabler.number <= cause.number:
            enabler = None
        last = enabler or cause
        fact.began_ns = last.time_ns if last is not None and not fact.sudden else event.time_ns
        fact.after = last.event if last is not None else 0
        fact.cause, fact.enabler = (cause.number if cause else 0), (enabler.number if enabler else 0)
        flows = (*(cause.flows if cause else ()), *(enabler.flows if enabler else ()), flow)
        fact.flows = tuple(dict.fromkeys(filter(None, flows)))[-MOST_FLOWS:]
        keys = (
            fact.subject,
            also,
            f"event {request or event.id}",
            f"kind {fact.kind}",
            *map("flow {}".format, fact.flows),
        )
        self._keys[fact.number] = tuple(dict.fromkeys(filter(None, keys)))
        for key in self._keys[fact.number]:
            self._indexes.setdefault(key, {})[fact.number] = fact
        kept, most = (self._origins, ORIGINS_KEPT) if fact.kind in ORIGINS else (self._facts, FACTS_KEPT)
        kept[fact.number] = fact
        if len(kept) > most:
            self._forget(kept.popitem(last=False)[0])
        for listener in self.listeners:
            listener(fact)
        return fact

    def alias(self, fact: CausalFact, event: int) -> None:
        """Lets later events know a fact by a further event, such as the request that reports it."""
        if event and (key := f"event {event}") not in self._keys[fact.number]:
            self._keys[fact.number] += (key,)
            self._indexes.setdefault(key, {})[fact.number] = fact

    def _forget(self, number: int) -> None:
        for key in self._keys.pop(number):
            del self._indexes[key][number]
            if not self._indexes[key]:
                del self._indexes[key]

    def get(self, number: int) -> CausalFact | None:
        return self._facts.get(number) or self._origins.get(number)

    def of(self, subject: str, until_ns: int | None = None) -> list[CausalFact]:
        """The facts about a thing, oldest first."""
        facts = self._indexes.get(subject, {}).values()
        return [fact for fact in facts if until_ns is None or fact.time_ns <= until_ns]

    def since(self, from_ns: int) -> list[CausalFact]:
        """Oldest first."""
        found = (fact for fact in (*self._origins.values(), *self._facts.values()) if fact.time_ns >= from_ns)
        return sorted(found, key=lambda fact: fact.number)

    def of_flow(self, flow: int, until_ns: int | None = None) -> list[CausalFact]:
        return self.of(f"flow {flow}", until_ns)

    def of_kind(self, kind: str, until_ns: int | None = None) -> list[CausalFact]:
        return self.of(f"kind {kind}", until_ns)

    def last(self, subject: str, *kinds: str) -> CausalFact | None:
        """The latest fact about a thing; with `kinds`, of one of them."""
        facts = reversed(self._indexes.get(subject, {}).values())
        return next((fact for fact in facts if not kinds or fact.kind in kinds), None)

    def at(self, event: int) -> CausalFact | None:
        return self.last(f"event {event}")

    def behind(self, event: TraceEvent) -> CausalFact | None:
        """The nearest fact among the causes of an event."""
        return self.first_of(self.causes.chain(event.id, event.parent))

    def first_of(self, chain: Iterable[tuple[int, int]]) -> CausalFact | None:
        """The first fact on a chain of causes."""
        return next((fact for number, _ in chain if (fact := self.at(number))), None)

    def chain(self, fact: CausalFact) -> Iterator[CausalFact]:
        """A fact and all kept facts that led to it."""
        pending, seen = [fact], {fact.number: fact}
        while pending and len(seen) < MOST_CAUSES:
            yield (found := pending.pop())
            for number in (found.enabler, found.cause):
                if number not in seen and (earlier := self.get(number)) is not None:
                    seen[number] = earlier
                    pending.append(earlier)
