"""Which of the free CPUs a container gets (``cpumanager/cpu_assignment.go``). All functions are pure."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator
from itertools import combinations

from orrery.node.kubelet.resources.managers.requests import unexpected
from orrery.node.kubelet.resources.managers.settings import ACROSS_CORES, ACROSS_NODES, WHOLE_CORES
from orrery.userland.system.hardware import Hardware

Cpus = frozenset[int]


def choose(hardware: Hardware, free: Cpus, count: int, options: Collection[str] = ()) -> Cpus:
    """So many of the free CPUs. Raises NotAllocated."""
    if count > len(free):
        raise unexpected(f"not enough cpus available to satisfy request: requested={count}, available={len(free)}")
    parts = None
    if ACROSS_NODES in options and count:
        parts = _even_parts(hardware, free, count, hardware.threads if WHOLE_CORES in options else 1)
    if parts is None:
        return _packed(hardware, free, count, spread=ACROSS_CORES in options)
    return Cpus().union(*(
        _packed(hardware, free & hardware.cpus_of(node), part, spread=False) for node, part in parts.items()
    ))


def _packed(hardware: Hardware, free: Cpus, count: int, *, spread: bool) -> Cpus:
    """Whole NUMA nodes, then whole cores, then single threads: each from where the least is left, so that large
    pieces stay whole. ``spread``: threads of different cores."""
    taken: list[int] = []

    def nodes() -> list[list[int]]:
        return _fullest_first(free.difference(taken), hardware.node_of)

    def cores() -> list[list[int]]:
        return [core for node in nodes() for core in _fullest_first(node, hardware.core_of)]

    def take_whole(pieces: list[list[int]], size: int) -> None:
        for piece in pieces:
            if len(piece) == size <= count - len(taken):
                taken.extend(piece)

    take_whole(nodes(), hardware.cpus // hardware.numa_nodes)
    if not spread:
        take_whole(cores(), hardware.threads)
    rest = [cpu for piece in (nodes() if spread else cores()) for cpu in piece]
    return Cpus([*taken, *rest][:count])


def _fullest_first(cpus: Iterable[int], place_of: Callable[[int], int]) -> list[list[int]]:
    """The CPUs by their core or node; those with the fewest come first."""
    places: dict[int, list[int]] = {}
    for cpu in sorted(cpus):
        places.setdefault(place_of(cpu), []).append(cpu)
    return [places[place] for place in sorted(places, key=lambda place: (len(places[place]), place))]


def _even_parts(hardware: Hardware, free: Cpus, count: int, step: int) -> dict[int, int] | None:
    """How many CPUs each of the fewest possible NUMA nodes gives, in multiples of ``step``, such that what is left on
    all nodes differs least. None if they cannot give equal parts."""
    left = {hardware.node_of(cpus[0]): len(cpus) for cpus in _fullest_first(free, hardware.node_of)}

    def divisions(size: int) -> Iterator[dict[int, int]]:
        each = count // size // step * step
        for nodes in combinations(left, size):
            for width in range(size, 0, -1):
                for larger in combinations(nodes, width):
                    parts = dict.fromkeys(nodes, each)
                    for turn in range((count - each * size) // step):
                        parts[larger[turn % width]] += step
                    if all(part <= left[node] for node, part in parts.items()):
                        yield parts

    def imbalance(parts: dict[int, int]) -> int:
        return sum((there - parts.get(node, 0)) ** 2 for node, there in left.items())

    sizes = range(1, min(len(left), count // step) + 1) if count % step == 0 else ()
    return next(filter(None, (min(divisions(size), key=imbalance, default=None) for size in sizes)), None)
