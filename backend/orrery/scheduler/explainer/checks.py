"""Whether an API server would create a new Pod: RuntimeClass, LimitRanges, Pod Security and ResourceQuotas.

The rules are those of the simulated API server (``machinery``), in its order and with its messages. A Pod that was
printed from a cluster has passed them already.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass

from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, labels_of, name_of, namespace_of, node_name_of, uid_of
from orrery.machinery.policies import limit_ranges, pod_security, quotas
from orrery.machinery.resources import PODS
from orrery.machinery.validation.pods import pod_spec
from orrery.machinery.wire import StatusError
from orrery.scheduler.causes import admission
from orrery.scheduler.causes.diagnosis import Diagnosis
from orrery.scheduler.state.nodeinfo import PodInfo

POLICY_KINDS = ("RuntimeClass", "LimitRange", "Namespace", "ResourceQuota")
_BEFORE_ANY_DEADLINE_NS = 0


@dataclass(frozen=True, slots=True)
class AdmissionRefusal:
    """The API server's message, and what it means."""

    message: str
    diagnosis: Diagnosis


def is_new(pod: Document) -> bool:
    """Whether no API server has stored the Pod yet."""
    return not node_name_of(pod) and not dig(pod, "metadata", "creationTimestamp")


class AdmissionChecks:
    """The policies of all namespaces, and what their Pods use of the quotas."""

    def __init__(self, warn: Callable[[str], None]) -> None:
        self._warn = warn
        self._policies: dict[tuple[str, str], dict[str, Document]] = {}
        self._used: dict[tuple[str, str], dict[str, str]] = {}
        self._new: dict[str, Document | None] = {}
        """By UID, the new Pods as they count for quotas; None if they do not."""
        self._gone: dict[str, Document] = {}

    def set_policy(self, kind: str, namespace: str, name: str, document: Document | None) -> None:
        """Updates an object of one of ``POLICY_KINDS``, or (None) deletes it."""
        found = self._policies.setdefault((kind, namespace), {})
        if document is None:
            found.pop(name, None)
        else:
            found[name] = document

    def set_gone(self, pod: Document, gone: bool) -> None:
        """Lets a Pod that has a node stop counting, or count again."""
        if gone:
            self._gone[uid_of(pod)] = pod
        else:
            self._gone.pop(uid_of(pod), None)

    def count(self, pods: Iterable[Document]) -> None:
        """Starts from each quota's status, and where it has none from the Pods that exist."""
        existing: dict[str, list[Document]] = {}
        for pod in pods:
            if not is_new(pod):
                existing.setdefault(namespace_of(pod), []).append(pod)
        for namespace in [namespace for kind, namespace in self._policies if kind == "ResourceQuota"]:
            for quota in self._quotas(namespace):
                there = [(PODS, pod) for pod in existing.get(namespace, ())]
                counted = quotas.usage(quota, there, _BEFORE_ANY_DEADLINE_NS)
                self._used[namespace, name_of(quota)] = {**counted, **quota["status"]["used"]}

    def create(self, pod: PodInfo) -> None:
        """Notes a new Pod. If it is admitted it uses quota from now on, even if it gets no node."""
        self._new[pod.uid] = None
        for quota in self._quotas(pod.namespace):
            if others := [name for name in quota["spec"]["hard"] if name not in quotas.limited_names(quota, PODS)]:
                self._warn(
                    f"The quota {name_of(quota)} also limits {', '.join(others)}. Only Pods are checked against it: "
                    "if a claim or a workload exceeds it, its Pods are never created."
                )
        if not self.refusals(pod):
            self._new[pod.uid] = pod.object
            for quota in self._quotas(pod.namespace):
                key = pod.namespace, name_of(quota)
                self._used[key] = _changed(self._used[key], quota, pod.object, quantity.add)

    def refusals(self, pod: PodInfo) -> list[AdmissionRefusal]:
        """All that admission has against the Pod; an API server reports the first."""
        if pod.uid not in self._new:
            return []
        found: list[AdmissionRefusal] = []
        for check in (self._runtime_class, self._default_limits, self._bounds, self._security, self._quota):
            try:
                found += check(pod)
            except KeyError as error:
                self._warn(f"Pod {pod.key} or a policy in its namespace lacks the field {error}; a check is skipped.")
        return found

    def _all(self, kind: str, namespace: str = "") -> Mapping[str, Document]:
        return self._policies.get((kind, namespace), {})

    def _runtime_class(self, pod: PodInfo) -> Iterator[AdmissionRefusal]:
        name, own = pod.spec.get("runtimeClassName", ""), pod.spec.get("nodeSelector") or {}
        for key, value in dig(self._all("RuntimeClass"), name, "scheduling", "nodeSelector", default={}).items():
            if own.get(key, value) != value:
                why = (
                    f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; "
                    f"pod.spec.nodeSelector[{key}] = {own[key]}"
                )
                yield _forbidden(pod, why, admission.runtime_class_conflict(pod, key, value))

    def _default_limits(self, pod: PodInfo) -> Iterator[AdmissionRefusal]:
        """A default limit below the container's request makes the Pod invalid."""
        if limit_ranges.ANNOTATION in dig(pod.object, "metadata", "annotations", default={}):
            above = [
                each for each in pod_spec(pod.spec, "spec")
                if each.field.endswith(".resources.requests") and "must be less than or equal to" in each.message
            ]
            if above:
                yield AdmissionRefusal(str(StatusError.invalid(PODS, pod.name, above)), admission.low_limit(pod))

    def _bounds(self, pod: PodInfo) -> Iterator[AdmissionRefusal]:
        for each in self._all("LimitRange", pod.namespace).values():
            if found := list(dict.fromkeys(limit_ranges.violations(each, PODS.plural, pod.object))):
                why = found[0] if len(found) == 1 else f"[{', '.join(found)}]"
                yield _forbidden(pod, why, admission.out_of_bounds(pod, each))

    def _security(self, pod: PodInfo) -> Iterator[AdmissionRefusal]:
        level = pod_security.policies_of(labels_of(self._all("Namespace").get(pod.namespace, {})))[0].enforce
        if found := pod_security.violations(pod.object, level):
            why = f'violates PodSecurity "{level}": {", ".join(map(str, found))}'
            yield _forbidden(pod, why, admission.insecure(pod, level))

    def _quotas(self, namespace: str) -> Iterator[Document]:
        """The quotas as their controller leaves them, without scopes that lack their name."""
        for quota in self._all("ResourceQuota", namespace).values():
            hard = dig(quota, "spec", "hard") or dig(quota, "status", "hard", default={})
            scopes = [each for each in quotas.scopes_of(quota) if each.get("scopeName")]
            yield {
                "metadata": quota["metadata"], "spec": {"hard": hard, "scopeSelector": {"matchExpressions": scopes}},
                "status": {"hard": hard, "used": dig(quota, "status", "used", default={})},
            }

    def _quota(self, pod: PodInfo) -> Iterator[AdmissionRefusal]:
        matching = [each for each in self._quotas(pod.namespace) if quotas.matches(each, PODS, pod.object)]
        for quota in matching:
            names = quotas.limited_names(quota, PODS)
            if missing := quotas.missing_amounts(names, pod.object):
                why = f"failed quota: {name_of(quota)}: {missing}"
                yield _forbidden(pod, why, admission.unstated(pod, name_of(quota), names))
        asked = quotas.usage_of(PODS, pod.object, _BEFORE_ANY_DEADLINE_NS) if matching else {}
        for quota in matching:
            used, hard = self._used[pod.namespace, name_of(quota)], quota["spec"]["hard"]
            for other in (self._new[pod.uid], *self._gone.values()):
                if other is not None and namespace_of(other) == pod.namespace:
                    used = _changed(used, quota, other, quantity.subtract)
            over = [
                name for name in quotas.limited_names(quota, PODS) if quantity.nano(asked.get(name, "0")) > 0
                and quantity.compare(quantity.add(used[name], asked[name]), hard[name]) > 0
            ]
            if over:
                parts = ("requested", asked), ("used", used), ("limited", hard)
                texts = (f"{word}: {','.join(f'{each}={amounts[each]}' for each in over)}" for word, amounts in parts)
                amounts = {name: (asked[name], used[name], hard[name]) for name in over}
                why = f"exceeded quota: {name_of(quota)}, {', '.join(texts)}"
                yield _forbidden(pod, why, admission.exceeded(pod, name_of(quota), amounts))


def _changed(used: dict[str, str], quota: Document, pod: Document, by: Callable[[str, str], str]) -> dict[str, str]:
    """The usage with that of the Pod added or subtracted."""
    own = quotas.usage(quota, [(PODS, pod)], _BEFORE_ANY_DEADLINE_NS)
    return {name: by(amount, own.get(name, "0")) for name, amount in used.items()}


def _forbidden(pod: PodInfo, why: str, diagnosis: Diagnosis) -> AdmissionRefusal:
    return AdmissionRefusal(str(StatusError.forbidden(PODS, pod.name, why)), diagnosis)
