"""Rules for the components of the control plane: elections, leases, the load balancer, and refused requests."""

from orrery.apiserver.events import RequestAudited
from orrery.client.election import LEASE_DURATION_NS
from orrery.client.events import LeadershipChanged
from orrery.cluster import Cluster
from orrery.cluster.events import BackendChanged
from orrery.cluster.loadbalancer import CHECK_INTERVAL_NS, FALL, RISE
from orrery.etcd.events import RaftStateChanged
from orrery.kernel import MILLISECOND, SECOND, FlowStarted, localized
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.words.names import API_SERVER, component_name, object_name, role_of

WRITES = ("create", "update", "patch", "delete")
ROUTINE = (404, 409)  # components expect these answers, and try again


class ComponentRules:
    def __init__(self, log: FactLog, cluster: Cluster) -> None:
        self._log = log
        self._cluster = cluster

    def stood(self, event: FlowStarted) -> None:
        timing = self._cluster.etcd_timings.get(event.subject) or self._cluster.config.etcd_flags.timing()
        fact = CausalFact(
            "stood",
            f"component:{event.source}",
            component_name(event.source),
            localized("lost contact with the leader, started an election"),
            "wait",
            f"election-timeout={timing.election_ns // MILLISECOND}ms",
        )
        self._log.add(fact, event, self._log.behind(event), flow=event.flow)

    def raft_changed(self, event: RaftStateChanged) -> None:
        if event.role == "leader":
            text = localized("won the election for term {term}", term=event.term)
            fact = CausalFact("elected", f"component:{event.source}", component_name(event.source), text, "leader")
            self._log.add(fact, event, self._log.at(event.flow) or self._log.behind(event))

    def leadership_changed(self, event: LeadershipChanged) -> None:
        host, cause = event.source.partition("/")[0], self._log.behind(event)
        subject, actor = f"component:{event.source}", role_of(event.source)
        if not event.leads:
            text = localized("lost the lease on {host}", host=host)
            self._log.add(CausalFact("lost-lease", subject, actor, text, "bad"), event, cause)
            return
        text = localized("took over on {host}", host=host)
        setting = f"leader-elect-lease-duration={LEASE_DURATION_NS // SECOND}s"
        fact = CausalFact("leads", subject, actor, text, "wait", setting if cause and cause.kind == "fault" else "")
        self._log.leaders[event.source] = self._log.add(fact, event, cause)

    def backend_changed(self, event: BackendChanged) -> None:
        host = event.backend.partition("/")[0]
        text = (
            localized("resumed using {host}", host=host)
            if event.up
            else localized("stopped sending requests to {host}", host=host)
        )
        setting = localized(
            "{count} checks, every {seconds:g}s", count=RISE if event.up else FALL, seconds=CHECK_INTERVAL_NS / SECOND,
        )
        subject = f"component:{event.source}"
        fact = CausalFact(
            f"backend {event.up}", subject, role_of(event.source), text, "ok" if event.up else "wait", setting
        )
        self._log.add(fact, event, self._log.behind(event))

    def answered(self, event: RequestAudited) -> None:
        """A write of a person that was refused, or one of a controller that was forbidden. Repeats are left out."""
        if event.code < 400 or event.quiet or event.verb not in WRITES or event.code in ROUTINE:
            return
        origin = self._log.at(event.flow)
        if event.code >= 500 or event.resource == "events" or origin is None or origin.kind != "action":
            return
        what = object_name(f"{event.resource}/{event.name}")
        text = (
            localized("refused to evict {object}: {code} {reason}", object=what, code=event.code, reason=event.reason)
            if event.subresource == "eviction"
            else localized(
                "refused to {verb} {object}: {code} {reason}",
                verb=event.verb,
                object=what,
                code=event.code,
                reason=event.reason,
            )
        )
        subject = f"refusal:{event.flow}/{event.resource}"
        if self._log.last(subject) is None:
            self._log.add(
                CausalFact("refused", "", API_SERVER, text, "bad"), event, self._log.behind(event), also=subject
            )
