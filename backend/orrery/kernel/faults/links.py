"""Faults of links, and of the network that they make up."""
from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from orrery.kernel.faults.arguments import Groups, Share, Switch, Time
from orrery.kernel.faults.definition import Fault, Repair, Values
from orrery.kernel.faults.targets import Ends, partition_groups, partition_name, tagged_zone
from orrery.kernel.units import MILLISECOND, SECOND

if TYPE_CHECKING:
    from orrery.kernel.kernel import Kernel


def _cut_present(ends: Ends) -> Sequence[Values]:
    """A cut by itself; not one that is a part of a partition."""
    senders = [sender for sender, cuts in ends.link.cut.items() if "" in cuts]
    if len(senders) != 1:
        return [{}] if senders else []
    sender = senders[0]
    return [{"a": sender, "b": ends.b if sender == ends.a else ends.a, "one_way": True}]


def _join(ends: Ends) -> None:
    """Ends the cut of this link; where it was not cut by itself, that of the partition through it."""
    ends.network.join(ends.a, ends.b, by="" if _cut_present(ends) else None)


LINK_FAULTS = (
    Fault(
        name="cut-link",
        target="link",
        arguments=(Switch(name="one_way", default=False, random=lambda random, wild: random.chance(0.25)),),
        run=lambda ends, one_way: ends.network.cut(ends.a, ends.b, one_way=one_way),
        present=_cut_present,
        repaired_by="heal-cut-link",
        in_chaos=True,
    ),
    Fault(
        name="slow-link",
        target="link",
        arguments=(
            Time(
                name="extra_ns", most=60 * SECOND, steps=(0, 5, 20, 50, 100, 250, 500, 1000, 2500, 5000),
                random=lambda random, wild: random.between(50, 1_500 if wild else 500) * MILLISECOND,
            ),
        ),
        run=lambda ends, extra_ns: ends.network.slow(ends.a, ends.b, int(extra_ns)),
        present=lambda ends: [{"extra_ns": ends.link.slow_ns}] if ends.link.slow_ns else [],
        repair=lambda ends: ends.network.slow(ends.a, ends.b, 0),
        in_chaos=True,
    ),
    Fault(
        name="drop-link",
        target="link",
        arguments=(
            Share(
                name="probability", steps=(0, 0.01, 0.05, 0.1, 0.2, 0.3, 0.5, 0.75, 1),
                random=lambda random, wild: random.between(5, 60 if wild else 30) / 100,
            ),
        ),
        run=lambda ends, probability: ends.network.drop(ends.a, ends.b, float(probability)),
        present=lambda ends: [{"probability": ends.link.drop}] if ends.link.drop else [],
        repair=lambda ends: ends.network.drop(ends.a, ends.b, 0.0),
        in_chaos=True,
    ),
)
LINK_REPAIRS = (Repair(name="heal-cut-link", target="link", run=_join, undoes=("cut-link", "partition")),)


def _between(groups: Sequence[Sequence[str]]) -> Iterator[tuple[str, str]]:
    """The pairs of hosts in different groups."""
    return ((a, b) for at, group in enumerate(groups) for other in groups[at + 1 :] for a in group for b in other)


def _partition(kernel: Kernel, groups: Sequence[Sequence[str]]) -> None:
    """Cuts every link between hosts of different groups; hosts in no group are left alone."""
    for a, b in _between(groups):
        kernel.network.cut(a, b, by=partition_name(groups))


def _partitions(kernel: Kernel) -> Sequence[Values]:
    """Each partition that still cuts a link."""
    names = {name: None for link in kernel.network.links() for cuts in link.cut.values() for name in cuts if name}
    return [{"groups": partition_groups(name)} for name in names if not tagged_zone(name)]


def _join_groups(kernel: Kernel, groups: Sequence[Sequence[str]] | None) -> None:
    """Ends that partition; without groups every cut."""
    network = kernel.network
    if groups is None:
        for link in [link for link in network.links() if link.cut]:
            network.join(link.a, link.b)
    else:
        name = partition_name(groups)
        for a, b in _between(groups):
            network.join(a, b, by=name)
        for link in network.links():  # of hosts that were added during the partition
            if name and any(name in cuts for cuts in link.cut.values()):
                network.join(link.a, link.b, by=name)


NETWORK_FAULTS = (
    Fault(
        name="partition",
        target="network",
        arguments=(Groups(name="groups"),),
        run=_partition,
        present=_partitions,
        repaired_by="heal-partition",
    ),
)
NETWORK_REPAIRS = (
    Repair(
        name="heal-partition", target="network", arguments=(Groups(name="groups", default=None),), run=_join_groups,
        undoes=("partition", "cut-link"),
    ),
)
