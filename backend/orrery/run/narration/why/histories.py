"""The facts that made the state of a Pod, a node or another object.

They go back to an action or a fault, and end with what the thing is waiting for and the field that is wrong. They say
so if a thing has been there from the start, or if a cause is no longer kept.
"""

from collections.abc import Sequence
from typing import Any

from orrery.kernel import localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    dig,
    is_deleting,
    labels_of,
    name_of,
    node_name_of,
    pod_is_active,
    pod_is_ready,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import NODES, PODS, Resource, by_name
from orrery.records.figures import Tone
from orrery.records.stories import Story
from orrery.run.diagnosis.blockages import placement
from orrery.run.diagnosis.chains.link import ChainLink
from orrery.run.facts.causal.log import CausalFact
from orrery.run.facts.causal.objects import SCALED_FIRST
from orrery.run.facts.scheduling.eligible_nodes import selected_nodes
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.run.facts.workloads.status import PRESSURES, taints_of
from orrery.run.narration.flows.lines import MOST_LINES, story_of
from orrery.run.narration.why.downtimes import DowntimeStories
from orrery.run.narration.why.endings import StoryEndings
from orrery.run.narration.why.instant import MOST_FAULTS
from orrery.run.narration.why.needs import UnmetNeeds
from orrery.run.narration.why.waits import RunningSteps
from orrery.run.words import names

_WHY_FAILING = (
    localized("Why are requests to {name} failing?"),
    localized("Why are some requests to {name} failing?"),
)


class Histories(UnmetNeeds, StoryEndings, DowntimeStories, RunningSteps):
    """The histories at one instant."""

    # -- Pods

    def _key_of(self, uid: str) -> str:
        own = self._log.of(f"pod:{uid}")
        now = (pod for pod in self._objects.all_of(PODS) if uid_of(pod.document) == uid)
        return own[0].name if own else next((f"{pod.namespace}/{pod.name}" for pod in now), "")

    def _pod_at(self, uid: str) -> Object | None:
        key = self._key_of(uid)
        pod = self._document(PODS, *key.partition("/")[::2]) if key else None
        return pod if pod is not None and uid_of(pod) == uid else None

    def _pod(self, uid: str, outlook: str) -> Story | None:
        """`outlook`: that of the answer, which the title has to ask for."""
        address = f"pod:{uid}"
        own = self._log.of(address, self._at_ns)
        key, pod = self._key_of(uid), self._pod_at(uid)
        if pod is None and not own:
            return None
        name = names.pod_name(key)
        node = node_name_of(pod) if pod is not None else ""
        faults = self._faults_of(node, silencing=True) if node else []
        ends = [fact for fact in own if fact.kind in ("deleted", "evicted", "gone")]
        ends = ends or [fact for fact in own[-1:] if fact.kind == "lost"]
        title = _question(name, pod)
        if _is_well(pod) and any(fact.kind == "restarted" for fact in own):
            title = localized("Why was {name} restarted?", name=name)
        if _is_well(pod) and outlook != "settled":
            title = _what_is_wrong(name)
        if pod is not None and node and pod_is_active(pod) and readiness(dict(self._inquiry.node(node))) == "Unknown":
            title = localized("Why is {name} still on {node}?", name=name, node=node)
        if faults and _is_well(pod):
            title = localized("Why does {name} still show Running?", name=name)
            facts = list(faults)
        elif ends:  # then its beginning does not matter
            facts = self._with_causes([*ends, *faults, *self._why_unheard(node)], address)
        else:
            if pod is not None and not node:
                is_refused = bool(own) and own[-1].kind == "unschedulable"
                faults = self._closed_nodes(pod) if is_refused else self._control_plane_faults()
            restarts = [fact for fact in own if fact.kind == "restarted"]
            reboot = self._last_reboot(node, own[0].time_ns, restarts[-1].time_ns) if restarts else []
            is_stuck = bool(own) and own[-1].kind in ("blocked", "unschedulable")
            withheld = self._withheld(pod, own[-1]) if pod is not None and is_stuck else ()
            causes = (*faults, *reboot, *withheld, *self._why_unheard(node))
            facts = self._with_causes([*_latest_round(own, _is_well(pod)), *causes], address)
            if not any(fact.kind == "created" for fact in own):
                facts.insert(0, self._beginning(name, self._was_there(PODS, key)))
        facts += self._pod_waits(pod, own) if pod is not None else ()
        facts += self._pod_ending([pod]) if pod is not None and not ends else ()
        for restart in [fact for fact in facts if fact.kind == "restarted"][:-1]:
            if len(facts) > MOST_LINES:
                facts.remove(restart)
        return story_of(title, facts)

    def _closed_nodes(self, pod: Object) -> list[CausalFact]:
        """The facts that closed nodes for new Pods, if that is why this one has none."""
        found, kinds = placement.of_refusal(self._evidence, pod), ["cordoned", "tainted", "not-ready"]
        if found is None or found.kind != "closed-nodes":
            kinds = ["tainted"] if found is not None and found.name in ("taint", "toleration") else []
        hosts = dict.fromkeys(fact.subject for kind in kinds for fact in self._log.of_kind(kind, self._at_ns))
        nodes = [host.removeprefix("host:") for host in hosts]
        wanted = selected_nodes(pod, filter(None, (self._document(NODES, "", node) for node in nodes)))
        states = [fact for node in wanted for fact in self._node_state(node) if fact.kind in kinds]
        return states[-MOST_FAULTS:]

    # -- nodes

    def _host(self, name: str) -> Story | None:
        node = self._document(NODES, "", name)
        if node is None and name not in self._cluster.kernel.hosts:
            return None
        faults, state = self._faults_of(name, silencing=False), self._node_state(name)
        if faults or any(fact.tone != "ok" for fact in state):  # then an earlier recovery explains nothing
            state = [fact for fact in state if fact.tone != "ok"]
        changed_ns = max((fact.time_ns for fact in state), default=0)
        reboot = [] if faults else self._last_reboot(name, changed_ns, self._at_ns)
        if reboot and all(fact.tone == "ok" for fact in state):  # it was too short for the Node to change
            state = []
        facts = self._with_causes([*state, *faults, *reboot, *self._why_unheard(name)], f"host:{name}")
        if not facts:
            facts = [self._beginning(name, node is None or self._was_there(NODES, f"/{name}"))]
        status = "NotReady" if node is not None and readiness(dict(node)) != "True" else "Ready"
        if node is None:
            title: str = localized("What happened to {name}?", name=name)
        elif status == "Ready" and dig(node, "spec", "unschedulable"):
            title = localized("Why is {name} cordoned?", name=name)
        elif status == "Ready" and (
            pressure := next((each for each in PRESSURES if condition_is_true(node, each)), "")
        ):
            title = localized("Why does {name} have {condition}?", name=name, condition=pressure)
        elif status == "Ready" and self._faults_of(name, silencing=True):
            title = localized("Why is {name} still Ready?", name=name)
        elif status == "Ready" and faults:
            title = _what_is_wrong(name)
        else:
            title = _why_status(name, status)
        return story_of(title, [*facts, *(self._node_waits(node) if node is not None else ())])

    def _why_unheard(self, name: str) -> list[CausalFact]:
        """The faults behind a node's unknown state: its own, or else those of the load balancer."""
        node = self._document(NODES, "", name) if name else None
        if node is None or readiness(dict(node)) != "Unknown":
            return []
        return self._faults_of(name, silencing=True) or self._entry_faults()

    def _node_state(self, name: str) -> list[CausalFact]:
        """The facts whose effect on a node still holds."""
        node = self._document(NODES, "", name) or {}
        latest: dict[str, CausalFact] = {}
        for fact in self._log.of(f"host:{name}", self._at_ns):
            if fact.kind in ("not-ready", "node-ready", "created Node", "deleted Node"):
                latest["readiness" if "ready" in fact.kind else "existence"] = fact
            elif fact.kind in ("cordoned", "uncordoned"):
                latest["cordon"] = fact
            elif fact.part in taints_of(node) or (fact.kind == "pressure" and condition_is_true(node, fact.part)):
                latest[fact.part] = fact
        return list(latest.values())

    # -- Services and other objects

    def _service(self, address: str, service: Object) -> Story:
        name, selector = names.cut(name_of(service)), dig(service, "spec", "selector") or {}
        pods = [
            pod
            for past, version in self._versions.at(self._at_ns)
            if selector
            and past.resource is PODS
            and past.namespace == service["metadata"]["namespace"]
            and selector.items() <= labels_of(pod := self._versions.document(past, version)).items()
            and not pod_is_terminal(pod)
        ]
        ready = [pod for pod in pods if _is_well(pod)]
        written = [fact for fact in self._log.of(address, self._at_ns) if fact.kind.endswith("Service")][-1:]
        told = [*written, *filter(None, [self._last(address, "endpoints")])]
        if not dig(service, "status", "loadBalancer", "ingress"):
            told += filter(None, [self._last(address, "warned")])
        unwell = next((f"pod:{uid_of(pod)}" for pod in pods if not _is_well(pod)), "")
        told += [fact for fact in self._log.of(unwell, self._at_ns) if not fact.minor][-1:]
        told += self._why_unheard(next((node_name_of(pod) for pod in pods if not _is_well(pod)), ""))
        facts = self._with_causes(told, unwell or address, brief=True)
        if not written:
            key = f"{service['metadata']['namespace']}/{name_of(service)}"
            facts.insert(0, self._beginning(name, self._was_there(by_name("services") or PODS, key)))
        parts: dict[str, Any] = {
            "labels": names.cut(",".join(f"{k}={v}" for k, v in selector.items())),
            "count": len(pods),
        }
        if not selector:
            title = _why_here(name)
            text = localized("has no selector, so it selects no Pods")
        elif ready:
            title = localized("Why does {name} have these endpoints?", name=name)
            text = localized("selects {labels}: {ready} of {count} Pods are ready", ready=len(ready), **parts)
        else:
            title = localized("Why does {name} have no endpoints?", name=name)
            text = (
                localized("selects {labels}: no matching Pod is ready", **parts)
                if pods
                else localized("selects {labels}: no Pod has these labels", **parts)
            )
        tone: Tone = "ok" if ready else "bad" if selector else "plain"
        end_ns = facts[-1].time_ns
        state = CausalFact("state", address, f"Service {name}", text, tone, began_ns=end_ns, time_ns=end_ns)
        unserved = [*self._unserved(service, state), *self._service_ending(service, pods, ready)]
        if ready and unserved:
            title = localized("Why is {name} unreachable?", name=name)
        if (downtime := self._lasting_downtime(address)) is None:
            title = _what_is_wrong(name) if ready and unserved and len(service["spec"]["ports"]) > 1 else title
            return story_of(title, [*facts, *self._last_outage(address), state, *unserved])
        if ready and not unserved:
            title = _WHY_FAILING[downtime.state == "partly"].filled({"name": name})
        if inputs := self._inputs_of(downtime):  # the last change of the Service itself may have nothing to do with it
            unrelated = {one for fact in written for one in fact.flows} - {one for fact in inputs for one in fact.flows}
            facts = [fact for fact in facts if unrelated.isdisjoint(fact.flows)]
        facts += [fact for fact in inputs if fact not in facts]
        facts.sort(key=lambda fact: fact.number)
        return story_of(title, [*facts, state, *self._lines_of(downtime), *self._stall(), *unserved])

    def _other(self, address: str, resource: Resource, document: Object, chain: Sequence[ChainLink]) -> Story:
        """`chain`: the answer, whose faults and failures belong to the history."""
        name, outlook = names.cut(name_of(document)), chain[-1].outlook
        own = [fact for fact in self._log.of(address, self._at_ns) if fact.subject == address]
        ending = self._object_ending(document)
        root = self._faults_in(chain) or self._failure_in(chain, address)
        changes = self._with_causes([*own[:1], *own[-1:], *self._scaled_first(address)], address)
        facts = [fact for _, fact in sorted({fact.number: fact for fact in (*changes, *root)}.items())]
        if not own:
            key = f"{document['metadata'].get('namespace', '')}/{name_of(document)}"
            facts.insert(0, self._beginning(name, self._was_there(resource, key)))
        if ending or outlook == "blocked":
            title = _what_is_wrong(name)
        elif outlook == "waits":
            title = localized("What is {name} waiting for?", name=name)
        else:
            title = localized("Why is {name} in this state?", name=name)
        return story_of(title, [*facts, *ending])

    def _faults_in(self, chain: Sequence[ChainLink]) -> list[CausalFact]:
        """Returns the lasting faults that an answer names."""
        named = self._first_facts(flow for each in chain for flow in each.inputs)
        return [fault for fault in self._faults() if fault in named]

    def _failure_in(self, chain: Sequence[ChainLink], address: str) -> list[CausalFact]:
        """Returns the last failure of the Pod that an answer finds in trouble, with its causes. From before that Pod
        was last ready, only lasting faults count."""
        pods = [each.about for each in chain if each.about is not None and each.about["kind"] == PODS.kind]
        own = self._evidence.facts(pods[-1]) if pods and not _is_well(pods[-1]) else []
        failure = next((fact for fact in reversed(own) if fact.tone == "bad"), None)
        if failure is None:
            return []
        ready = max((fact.number for fact in own if fact.kind == "ready" and fact.number < failure.number), default=0)
        lasting = self._faults()
        return [fact for fact in self._with_causes([failure], address) if fact.number > ready or fact in lasting]

    def _scaled_first(self, address: str) -> list[CausalFact]:
        """The scaling that came before a rollout, if an object's last change has caused one."""
        flows = [flow for fact in self._log.of(address, self._at_ns) if fact.subject == address for flow in fact.flows]
        return [
            fact for flow in flows[-1:] for fact in self._log.of_flow(flow, self._at_ns) if fact.kind == SCALED_FIRST
        ]


def _is_well(pod: Object | None) -> bool:
    return pod is not None and pod_is_ready(pod) and not is_deleting(pod)


def _latest_round(own: list[CausalFact], is_well: bool) -> list[CausalFact]:
    """Of what repeats in a Pod's life only the last time is told, except for the restarts and the first exit."""
    latest = {(fact.kind, fact.part if fact.kind == "started" else ""): fact for fact in own}
    restarts = [fact for fact in own if fact.kind == "restarted"][-MOST_LINES:]
    first_exit = [fact for fact in own if fact.kind == "exited"][:1]
    facts = [*latest.values(), *restarts, *first_exit]
    return [fact for fact in facts if not (is_well and fact.kind == "readiness" and not fact.setting)]


def _what_is_wrong(name: str) -> str:
    return localized("What is wrong with {name}?", name=name)


def why_gone(name: str) -> str:
    return localized("Why is {name} gone?", name=name)


def _why_here(name: str) -> str:
    return localized("Why is {name} here?", name=name)


def _why_status(name: str, status: str) -> str:
    return localized("Why is {name} {status}?", name=name, status=status)


def _question(name: str, pod: Object | None) -> str:
    if pod is None:
        return why_gone(name)
    if _is_well(pod):
        return localized("Why is {name} on {node}?", name=name, node=node_name_of(pod))
    status = pod_status(dict(pod))
    if status == "Running":
        return localized("Why is {name} not ready?", name=name)
    if dig(pod, "status", "reason") == "Evicted":
        status = "Evicted"  # kubectl shows how the container ended, which may be Completed
    if status in ("Pending", "Terminating", "Completed", "Evicted", "OOMKilled"):
        return _why_status(name, status)
    return localized("Why does {name} show {status}?", name=name, status=status)
