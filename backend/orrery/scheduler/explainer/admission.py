"""What admission plugins of an API server add to a Pod, as far as the scheduler reads it.

These are the priority of its PriorityClass; default requests and limits of a LimitRange; overhead and node selector of
its RuntimeClass. The last two are only added to new Pods: one that was printed from a cluster already has them.

Sources: ``plugin/pkg/admission/{priority,limitranger,runtimeclass}``;
https://kubernetes.io/docs/concepts/policy/limit-range, https://kubernetes.io/docs/concepts/containers/runtime-class.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import reduce

from orrery.machinery.objects import Document, dig, name_of, namespace_of, put
from orrery.machinery.policies.limit_ranges import with_default_resources
from orrery.machinery.priorities import SYSTEM_CLASSES
from orrery.machinery.resources import NODES
from orrery.machinery.writing.defaults import apply_defaults, with_implied_requests
from orrery.scheduler.causes.similar import meant
from orrery.scheduler.explainer.checks import is_new


@dataclass(slots=True)
class Admission:
    """Admits Pods. ``objects``: by (kind, namespace, name). ``verbatim``: only the priority is added."""

    objects: Mapping[tuple[str, str, str], Document]
    warn: Callable[[str], None]
    verbatim: bool
    _usual: list[Document] | None = None
    _ranges: dict[str, list[Document]] = field(default_factory=dict)

    def admit(self, pod: Document) -> Document:
        pod = self._with_priority(pod)
        if self.verbatim or not is_new(pod) or not pod.get("spec"):
            return pod
        return self._with_runtime_class(reduce(with_default_resources, self._ranges_in(namespace_of(pod)), pod))

    def _all(self, wanted: str) -> Iterator[Document]:
        return (each for (kind, _, _), each in self.objects.items() if kind == wanted)

    def _warn_of_missing(self, pod: Document, kind: str, name: str, effect: str) -> None:
        """The class may exist in the cluster and only be left out of the input, so the Pod is not refused."""
        right = meant(name, (name_of(each) for each in self._all(kind)))
        hint = f" Did you mean {right}? An API server refuses a class that does not exist." if right else ""
        self.warn(f"{_pod(pod)} names the {kind} {name}, which is not in the input; {effect}.{hint}")

    # -- priority

    def _with_priority(self, pod: Document) -> Document:
        """The Pod with the priority of its class, unless it has one."""
        spec = pod.get("spec") or {}
        if spec.get("priority") is not None:
            return pod
        found = self._priority_class(spec.get("priorityClassName") or "", pod) or {}
        pod = put(pod, "spec", "priority", value=found.get("value") or 0)
        policy = found.get("preemptionPolicy")
        return put(pod, "spec", "preemptionPolicy", value=policy) if policy and "preemptionPolicy" not in spec else pod

    def _priority_class(self, name: str, pod: Document) -> Document | None:
        if not name:
            return self._usual_class()
        found = SYSTEM_CLASSES.get(name) or self.objects.get(("PriorityClass", "", name))
        if found is None:
            self._warn_of_missing(pod, "PriorityClass", name, "its priority is 0")
        return found

    def _usual_class(self) -> Document | None:
        """The default class. As in Kubernetes' admission, the lowest of several counts."""
        if self._usual is None:
            self._usual = [each for each in self._all("PriorityClass") if each.get("globalDefault")]
        lowest = min(self._usual, key=lambda each: each.get("value") or 0, default=None)
        if lowest is not None and len(self._usual) > 1:
            names = ", ".join(name_of(each) for each in self._usual)
            self.warn(f"Several PriorityClasses are globalDefault ({names}): the lowest, {name_of(lowest)}, is used.")
        return lowest

    # -- resources

    def _ranges_in(self, namespace: str) -> list[Document]:
        if namespace not in self._ranges:
            self._ranges[namespace] = [each for each in self._all("LimitRange") if namespace_of(each) == namespace]
        return self._ranges[namespace]

    # -- the runtime

    def _with_runtime_class(self, pod: Document) -> Document:
        name = dig(pod, "spec", "runtimeClassName")
        if not name:
            return pod
        found = self.objects.get(("RuntimeClass", "", name))
        if found is None:
            self._warn_of_missing(pod, "RuntimeClass", name, "its overhead is ignored")
            return pod
        overhead = dig(found, "overhead", "podFixed")
        spec = {**pod["spec"], "overhead": pod["spec"].get("overhead") or overhead} if overhead else pod["spec"]
        wanted, own = dig(found, "scheduling", "nodeSelector") or {}, spec.get("nodeSelector") or {}
        for key in wanted:
            if own.get(key, wanted[key]) != wanted[key]:
                self.warn(
                    f"{_pod(pod)} selects nodes with {key}={own[key]}, but its RuntimeClass {name} selects "
                    f"{key}={wanted[key]}, so an API server would reject it."
                )
        borne = spec.get("tolerations") or []
        more = [each for each in dig(found, "scheduling", "tolerations") or () if each not in borne]
        return {**pod, "spec": {**spec, "nodeSelector": {**wanted, **own}, "tolerations": [*borne, *more]}}


def with_defaults(kind: str, document: Document) -> Document:
    """The object with the defaults that the scheduler needs."""
    if kind == "Pod":
        return with_implied_requests(document)
    has_all = kind != "Node" or dig(document, "status", "allocatable") is not None
    return document if has_all else apply_defaults(NODES, document)


def _pod(pod: Document) -> str:
    return f"Pod {namespace_of(pod)}/{name_of(pod)}"
