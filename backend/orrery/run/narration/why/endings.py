"""The lines with which the answer about a broken Pod, Service, workload or claim ends."""

from collections.abc import Sequence

from orrery.kernel import localized
from orrery.machinery.objects import (
    Object,
    condition_is_true,
    find_condition,
    labels_of,
    namespace_of,
    owners_of,
)
from orrery.machinery.resources import PODS
from orrery.machinery.selectors import of_workload
from orrery.run.diagnosis.blockages import claims, services, workloads
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.facts.causal.log import CausalFact
from orrery.run.narration.why.instant import RunAtInstant
from orrery.run.words import names


class StoryEndings(RunAtInstant):
    def _pod_ending(self, pods: Sequence[Object]) -> list[CausalFact]:
        blocked = workloads.of_pods(self._evidence, pods)
        return self._told(blocked[1] if blocked else None)

    def _service_ending(self, service: Object, pods: Sequence[Object], ready: Sequence[Object]) -> list[CausalFact]:
        if not pods:
            return self._told(services.selector(self._evidence, service))
        return self._told(services.target_port(self._evidence, service, ready)) if ready else self._pod_ending(pods)

    def _object_ending(self, document: Object) -> list[CausalFact]:
        """Returns the last lines for a claim or a workload."""
        if document.get("kind") == "PersistentVolumeClaim":
            return self._told(claims.of_claim(self._evidence, document))
        if document.get("kind") not in workloads.KINDS or condition_is_true(document, "Complete"):
            return []
        failure = find_condition(document, "ReplicaFailure") or {}
        if failure.get("reason") == "FailedCreate":
            message = failure.get("message", "")
            text = localized(
                "rejects its Pods: {reason}", reason=names.cut(message.partition("forbidden: ")[2] or message, 100),
            )
            found = workloads.of_refusal(self._evidence, document, message)
            return [self._running(names.API_SERVER, text, None), *self._told(found)]
        if document["kind"] == "DaemonSet" and (unwanted := workloads.without_nodes(self._evidence, document)):
            return self._told(unwanted)
        selector = of_workload(document)
        newest = reversed(self._evidence.all_of(PODS, namespace_of(document)))
        own = [pod for pod in newest if owners_of(pod) and selector.matches(labels_of(pod))]
        blocked = workloads.of_pods(self._evidence, own)
        return self._told(workloads.in_template(document, blocked[1]) if blocked else None)

    def _told(self, found: Blockage | None) -> list[CausalFact]:
        return [found.fact(self._at_ns)] if found is not None else []
