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
    pod_is_ready,
)
from orrery.machinery.resources import PODS
from orrery.machinery.selectors import of_workload
from orrery.run.stories import names
from orrery.run.stories.instant import RunAtInstant
from orrery.run.stories.steps import StoryStep
from orrery.run.stories.wrong_fields import claims, placement, services, workloads
from orrery.run.stories.wrong_fields.field import WrongField
from orrery.run.stories.wrong_fields.pods import of_pod

MOST_PODS = 10  # that are examined for one answer: replicas fail alike


class StoryEndings(RunAtInstant):
    def _pod_ending(self, pods: Sequence[Object]) -> list[StoryStep]:
        return self._told(self._first_wrong(pods)[1])

    def _service_ending(self, service: Object, pods: Sequence[Object], ready: Sequence[Object]) -> list[StoryStep]:
        if not pods:
            return self._told(services.selector(self._evidence, service))
        return self._told(services.target_port(self._evidence, service, ready)) if ready else self._pod_ending(pods)

    def _object_ending(self, document: Object) -> tuple[list[StoryStep], list[StoryStep]]:
        """For a claim or a workload: the step of a Pod that shows the failure, and the last lines."""
        if document.get("kind") == "PersistentVolumeClaim":
            return [], self._told(claims.of_claim(self._evidence, document))
        if document.get("kind") not in workloads.KINDS or condition_is_true(document, "Complete"):
            return [], []
        failure = find_condition(document, "ReplicaFailure") or {}
        if failure.get("reason") == "FailedCreate":
            message = failure.get("message", "")
            text = localized(
                "refuses its Pods: {reason}", "Pod 생성을 거부합니다: {reason}",
                reason=names.cut(message.partition("forbidden: ")[2] or message, 100),
            )
            found = workloads.of_refusal(self._evidence, document, message)
            return [], [self._running(names.API_SERVER, text, None), *self._told(found)]
        if document["kind"] == "DaemonSet" and (unwanted := placement.of_daemon_set(self._evidence, document)):
            return [], self._told(unwanted)
        selector = of_workload(document)
        newest = reversed(self._evidence.all_of(PODS, namespace_of(document)))
        pod, found = self._first_wrong([pod for pod in newest if owners_of(pod) and selector.matches(labels_of(pod))])
        if pod is None or found is None:
            return [], []
        failures = [step for step in self._evidence.steps(pod) if step.tone == "bad"]
        return failures[-1:], self._told(workloads.in_template(document, found))

    def _first_wrong(self, pods: Sequence[Object]) -> tuple[Object | None, WrongField | None]:
        """Pods that are not ready come first."""
        for pod in sorted(pods, key=pod_is_ready)[:MOST_PODS]:
            if found := of_pod(self._evidence, pod):
                return pod, found
        return None, None

    def _told(self, found: WrongField | None) -> list[StoryStep]:
        return [found.step(self._at_ns)] if found is not None else []
