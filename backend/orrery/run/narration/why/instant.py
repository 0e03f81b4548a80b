"""The run at one instant: its objects, the faults that last, and the causes of facts."""

from collections.abc import Iterable

from orrery.kernel import localized
from orrery.machinery.objects import Object
from orrery.machinery.resources import Resource
from orrery.run.diagnosis.chains.inquiry import WhyInquiry
from orrery.run.diagnosis.services.availability import Availability
from orrery.run.diagnosis.stalls.outages import Outages
from orrery.run.facts.causal.log import ORIGINS, CausalFact, FactLog
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.objects.versions import ObjectVersions
from orrery.run.narration.flows.lines import RUNNING
from orrery.run.words import names

# Facts of another Pod that explain something about this one.
ENDINGS = ("deleted", "evicted", "gone", "ended", "exited", "nominated")
POWER_LOSSES = ("crash-host", "shutdown-host", "crash-zone")
SILENCING = (*POWER_LOSSES, "crash-process", "hang-process", "cut-link", "partition", "isolate-zone")
CONTROL_PLANE = ("kube-scheduler", "kube-apiserver", "etcd", "load-balancer")
MOST_FAULTS = 3


class RunAtInstant:
    """What the answers about all kinds of things have in common."""

    def __init__(
        self, inquiry: WhyInquiry, objects: Objects, versions: ObjectVersions, log: FactLog, availability: Availability,
        outages: Outages,
    ) -> None:
        self._inquiry = inquiry
        self._evidence = inquiry.evidence
        self._cluster = inquiry.evidence.cluster
        self._at_ns = inquiry.at_ns
        self._objects = objects
        self._versions = versions
        self._log = log
        self._availability = availability
        self._outages = outages

    def _with_causes(self, told: Iterable[CausalFact], address: str, *, brief: bool = False) -> list[CausalFact]:
        """The facts, and those about other things that led to them, oldest first. Of repeated causes, as in a rollout,
        the nearest one counts. `brief`: only the actions and faults behind them, and the facts about nodes."""
        chosen = {fact.number: fact for fact in told}
        causes = {each.number: each for fact in list(chosen.values()) for each in self._log.chain(fact)}
        groups: dict[tuple[str, str], CausalFact] = {}
        for _, fact in sorted(causes.items()):
            is_pod = fact.subject.startswith("pod:")
            if fact.kind in ORIGINS or (fact.subject.startswith("host:") and not fact.minor):
                chosen.setdefault(fact.number, fact)
            elif fact.subject != address and not fact.minor and not brief and (not is_pod or fact.kind in ENDINGS):
                groups[fact.kind, "" if is_pod else fact.subject] = fact
        facts = [fact for _, fact in sorted(({fact.number: fact for fact in groups.values()} | chosen).items())]
        facts = [fact for fact in facts if not fact.minor or fact.kind == "tainted"] or facts
        first = min(causes.values(), key=lambda fact: fact.number, default=None)
        if first is not None and first.cause:
            text = localized("no longer has a record of the earlier causes")
            facts.insert(
                0,
                CausalFact("lost", "", names.CLUSTER, text, "unknown", began_ns=first.began_ns, time_ns=first.began_ns),
            )
        return facts

    def _beginning(self, name: str, was_there: bool) -> CausalFact:
        text = (
            localized("has contained {name} since the run started", name=name)
            if was_there
            else localized("has no record of how {name} was created", name=name)
        )
        began_ns = self._log.began_ns or 0
        return CausalFact("start", "", names.CLUSTER, text, "plain", began_ns=began_ns, time_ns=began_ns)

    def _was_there(self, resource: Resource, key: str) -> bool:
        past = self._versions.past(resource, *key.partition("/")[::2])
        return past is not None and past.times_ns[0] <= (self._log.began_ns or 0)

    def _running(self, actor: str, text: str, since: CausalFact | None, setting: str = "") -> CausalFact:
        began_ns = since.time_ns if since is not None else self._at_ns
        return CausalFact(RUNNING, "", actor, text, "wait", setting, began_ns=began_ns, time_ns=self._at_ns)

    def _stall(self) -> list[CausalFact]:
        """A line if no controller can act."""
        why = self._outages.stall_at(self._at_ns)
        text = localized("is stalled. {why}", why=why)
        return [self._running(names.CLUSTER, text, None)] if why else []

    def _last(self, address: str, kind: str) -> CausalFact | None:
        return next((fact for fact in reversed(self._log.of(address, self._at_ns)) if fact.kind == kind), None)

    def _document(self, resource: Resource, namespace: str, name: str) -> Object | None:
        return self._evidence.get(resource, namespace, name)

    def _faults(self) -> list[CausalFact]:
        """The faults that last at the instant."""
        faults = self._log.of_kind("fault", self._at_ns)
        return [fault for fault in faults if fault.ended_ns is None or fault.ended_ns > self._at_ns]

    def _faults_of(self, host: str, *, silencing: bool) -> list[CausalFact]:
        """`silencing`: only those that keep its kubelet from reporting."""

        def hits(place: str) -> bool:
            ends = place.split("|")
            if not silencing:
                return host in ends or place.startswith(f"{host}/")
            return place in (host, f"{host}/kubelet") or (host in ends and any(map(self._serves_api, ends)))

        faults = [fault for fault in self._faults() if not silencing or fault.part in SILENCING]
        return [fault for fault in faults if any(map(hits, fault.places))][-MOST_FAULTS:]

    def _entry_faults(self) -> list[CausalFact]:
        """The faults that keep the load balancer from passing on the requests of every kubelet."""
        config = self._cluster.config
        entry = config.load_balancer.name
        places = [{entry}, {f"{entry}/load-balancer"}, *({entry, each.name} for each in config.control_planes)]
        faults = (fault for fault in self._faults() if fault.part in SILENCING)
        return [each for each in faults if any({*one.split("|")} in places for one in each.places)][-MOST_FAULTS:]

    def _last_reboot(self, host: str, from_ns: int, until_ns: int) -> list[CausalFact]:
        """The last time in a period that a host was turned off and on again: the fault, and its repair."""
        crashes = [
            fault for fault in self._log.of_kind("fault", until_ns)
            if fault.part in POWER_LOSSES and host in fault.places and fault.time_ns >= from_ns
        ]
        if not crashes:
            return []
        repairs = [fact for fact in self._log.of_kind("repair", self._at_ns) if fact.time_ns == crashes[-1].ended_ns]
        return [crashes[-1], *repairs[:1]]

    def _serves_api(self, host: str) -> bool:
        """Whether kubelets reach the API at this host."""
        hosts = self._cluster.kernel.hosts
        has_balancer = any("load-balancer" in each.processes for each in hosts.values())
        return host in hosts and ("load-balancer" if has_balancer else "kube-apiserver") in hosts[host].processes

    def _control_plane_faults(self) -> list[CausalFact]:
        def hits(place: str) -> bool:
            host, _, name = place.partition("/")
            found = self._cluster.kernel.hosts.get(host)
            return (
                name in CONTROL_PLANE
                if name
                else found is not None and any(each in found.processes for each in CONTROL_PLANE)
            )

        return [fault for fault in self._faults() if any(map(hits, fault.places))][-MOST_FAULTS:]
