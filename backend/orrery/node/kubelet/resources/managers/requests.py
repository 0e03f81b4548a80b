"""The CPUs and the memory that a Pod or a container gets for itself, and why it may be refused (pure)."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from orrery.machinery import quantity
from orrery.machinery.objects import dig
from orrery.machinery.workloads.pod_resources import HUGE, OF_PODS
from orrery.node.kubelet.view import Container, Pod, containers, init_containers, is_sidecar


class NotAllocated(Exception):
    """The Pod is rejected, with this reason and message."""

    def __init__(self, reason: str, message: str) -> None:
        super().__init__(message)
        self.reason = reason


def unexpected(problem: str) -> NotAllocated:
    return NotAllocated("UnexpectedAdmissionError", f"Allocate failed due to {problem}, which is unexpected")


def has_budget(pod: Pod) -> bool:
    """Whether the Pod has resources as a whole."""
    return any(dig(pod, "spec", "resources", kind) for kind in ("requests", "limits"))


def budget(pod: Pod) -> Mapping[str, str]:
    """What a Pod requests as a whole."""
    requests: Mapping[str, str] = dig(pod, "spec", "resources", "requests", default={})
    return requests


def in_order(pod: Pod) -> list[tuple[Container, bool]]:
    """The containers in the order of their start, each with whether it keeps running beside later ones."""
    return [*((each, is_sidecar(each)) for each in init_containers(pod)), *((each, True) for each in containers(pod))]


def guaranteed(container: Container) -> Mapping[str, str]:
    """The container's requests if they equal its limits for CPU and memory; otherwise nothing."""
    requests, limits = (dig(container, "resources", kind, default={}) for kind in ("requests", "limits"))
    equal = all(0 < quantity.nano(requests.get(name, 0)) == quantity.nano(limits.get(name, 0)) for name in OF_PODS)
    return dict(requests) if equal else {}


def whole_cpus(requests: Mapping[str, str]) -> int:
    """The requested CPUs; 0 if that is not a whole number."""
    count, rest = divmod(quantity.milli(requests.get("cpu", 0)), 1000)
    return 0 if rest else count


def memory_sizes(requests: Mapping[str, str]) -> dict[str, int]:
    """The bytes of memory, and of each kind of huge pages."""
    sizes = {name: quantity.units(text) for name, text in requests.items() if name == "memory" or name.startswith(HUGE)}
    return {name: size for name, size in sorted(sizes.items()) if size}


def peak(pod: Pod, amount: Callable[[Container], int]) -> int:
    """The most that a Pod's containers have at one time."""
    most = kept = 0
    for container, lasts in in_order(pod):
        most = max(most, kept + amount(container))
        kept += amount(container) if lasts else 0
    return most


def empty_pool(pod: Pod, resource: str, whole: int, own: Callable[[Container], int | None]) -> NotAllocated | None:
    """The refusal of a Pod in which nothing of the budget is left for the containers that share it. ``own``: what a
    container gets for itself; None: it shares."""
    kept, is_shared, reason = 0, False, "EmptyPodSharedPoolError"
    for container, lasts in in_order(pod):
        amount = own(container)
        if lasts:
            kept, is_shared = kept + (amount or 0), is_shared or amount is None
        elif amount is None and kept >= whole:
            lack = f"no {'cpus' if resource == 'cpu' else resource} available for them"
            return NotAllocated(reason, f"pod rejected, pod has shared init containers but {lack}")
    if not is_shared or kept < whole:
        return None
    return NotAllocated(reason, (
        f"pod rejected, sum of exclusive container {resource} requests equals pod budget, leaving no "
        f"{'cpus' if resource == 'cpu' else 'memory'} for shared containers"
    ))
