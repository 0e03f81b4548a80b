"""The last fact of a Pod's or a node's history, which is not over: who waits, and for which setting."""

from collections.abc import Iterator
from dataclasses import replace

from orrery.client.reasons import Reason
from orrery.controllers.nodes.reasons import EvictionAwaited
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import Object, dig, is_deleting, name_of, node_name_of, pod_is_terminal
from orrery.node.kubelet import reasons
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS
from orrery.run.facts.causal.log import CausalFact
from orrery.run.facts.causal.pods import KUBELET
from orrery.run.facts.objects.reports import Report
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.run.facts.workloads.status import taints_of
from orrery.run.narration.why.instant import RunAtInstant
from orrery.run.words import names, settings
from orrery.run.words.reasons.kubelet import probe_setting


class RunningSteps(RunAtInstant):
    def _pod_waits(self, pod: Object, own: list[CausalFact]) -> list[CausalFact]:
        host, last = node_name_of(pod), own[-1] if own else None
        is_silent = bool(host and self._inquiry.silences.of_kubelet(host, self._at_ns))
        if is_deleting(pod):
            return [self._ending(pod, last, is_silent=is_silent)]
        if pod_is_terminal(pod):
            return []
        if not host:
            return [self._running(names.SCHEDULER, _why_unplaced(pod, last), last)]
        if (awaited := self._inquiry.report(pod, EvictionAwaited)) is not None:
            text = localized("is waiting before evicting the Pod")
            fact = self._running(names.TAINT_EVICTION, text, None, settings.toleration(awaited.reason.toleration_s))
            return [replace(fact, began_ns=awaited.reason.from_ns)]
        if is_silent:
            return self._node_waits(self._inquiry.node(host))
        return [fact for report in self._inquiry.reports(pod) for fact in self._of_kubelet(report, last)]

    def _ending(self, pod: Object, last: CausalFact | None, *, is_silent: bool) -> CausalFact:
        grace_s, finalizers = (dig(pod, "metadata", each) for each in ("deletionGracePeriodSeconds", "finalizers"))
        if finalizers and not grace_s:
            text = localized("is waiting for the finalizer {name}", name=finalizers[0])
            return self._running(names.API_SERVER, text, last)
        if is_silent:
            text = localized("is not responding, so the Pod stays Terminating")
            return self._running(KUBELET, text, last)
        text = localized("is waiting for the containers to stop")
        return self._running(KUBELET, text, last, f"terminationGracePeriodSeconds={grace_s or 0}")

    def _of_kubelet(self, report: Report[Reason], last: CausalFact | None) -> list[CausalFact]:
        setting = ""
        match report.reason:
            case reasons.RestartBackOff(back_off_s=seconds):
                text = localized("is waiting before the next restart")
                setting = settings.back_off(round(seconds * SECOND))
            case reasons.StartFailed(state):
                text = localized("keeps trying")
                setting = settings.BACK_OFF if "ImagePull" in state else ""
            case reasons.ImagePulling() | reasons.VolumesAwaited():
                text = localized("is preparing the Pod and its image")
            case reasons.ProbeAwaited(_, probe, delay_s, period_s):
                text = localized("is waiting for the {probe} probe to pass", probe=probe)
                setting = probe_setting(delay_s, period_s)
            case reasons.ResourceShort():
                text = localized("evicts Pods while resources are low")
            case reasons.PressureHeld(_, seconds):
                text = localized("keeps reporting the pressure for a while")
                setting = f"evictionPressureTransitionPeriod={seconds}s"
            case _:
                return []
        return [self._running(KUBELET, text, last, setting)]

    def _node_waits(self, node: Object) -> list[CausalFact]:
        faults = self._faults_of(name_of(node), silencing=True)
        if not faults:
            since = self._last(f"host:{name_of(node)}", "pressure")
            own = [fact for report in self._inquiry.reports(node) for fact in self._of_kubelet(report, since)]
            return [*self._pressure_taints(node, since), *own]
        if not self._inquiry.silences.works(CONTROLLERS, self._at_ns):
            return self._stall()
        if readiness(dict(node)) != "True":
            return []
        text = localized("is still waiting for a heartbeat")
        grace = settings.node_grace(self._cluster.config.node_monitor_grace_period_ns)
        return [self._running(names.NODE_CONTROLLER, text, faults[0], grace)]

    def _pressure_taints(self, node: Object, since: CausalFact | None) -> Iterator[CausalFact]:
        for taint in (each.rpartition("/")[2] for each in taints_of(node) if each.endswith("-pressure:NoSchedule")):
            text = localized("keeps new Pods away with the taint {taint}", taint=taint)
            yield self._running(names.NODE_CONTROLLER, text, since)


def _why_unplaced(pod: Object, last: CausalFact | None) -> str:
    if last is not None and last.kind != "created":
        return localized("will retry when the cluster changes")
    if gates := dig(pod, "spec", "schedulingGates"):
        return localized("is waiting for the gate {name}", name=gates[0]["name"])
    if (scheduler := dig(pod, "spec", "schedulerName", default="default-scheduler")) != "default-scheduler":
        return localized("leaves the Pod to {name}", name=scheduler)
    return localized("has not looked at the Pod yet")
