"""Random faults for etcd's members: faults of the kernel, each with its end."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from orrery.chaos.etcd.admin_requests import ADMIN_REQUESTS
from orrery.chaos.script import ScriptedFault
from orrery.kernel import FAULTS, MILLISECOND, SECOND, RandomStream
from orrery.kernel.faults import undo_of

BEGIN_NS = 3 * SECOND
FAULTS_NS = 22 * SECOND
CLIENT = "client"  # the host of the clients

Injected = list[tuple[str, dict[str, object]]]  # faults of the kernel or requests, with their arguments
Kinds = Mapping[str, Callable[[ScriptedFault, Sequence[str]], Injected]]


def random_faults(seed: int, hosts: Sequence[str], known: Kinds | None = None) -> list[ScriptedFault]:
    """`known`: the kinds of faults to choose from, `KINDS` by default."""
    random = RandomStream(seed, "storm")  # another name would change the faults of every seed
    known = KINDS if known is None else known
    kinds = [kind for kind in known if random.chance(0.6)] or list(known)
    between_ns = random.choice((700, 1200, 2500)) * MILLISECOND
    longest_ms = random.choice((500, 2000, 5000))
    script: list[ScriptedFault] = []
    at_ns = BEGIN_NS
    while at_ns < FAULTS_NS:
        kind = random.choice(kinds)
        first = random.below(len(hosts))
        side = 1 + random.below(max(len(hosts) // 2, 1)) if kind.startswith("partition") else 2
        members = tuple(hosts[(first + step) % len(hosts)] for step in range(min(side, len(hosts))))
        for_ns = random.between(100, longest_ms) * MILLISECOND
        script.append(ScriptedFault(at_ns, kind, members, for_ns, random.choice((0.1, 0.3, 0.5, 0.8))))
        at_ns += 1 + random.below(2 * between_ns)
    return script


def kernel_fault(
    name: str, arguments: Callable[[float], dict[str, object]] = lambda amount: {}, *, process: str = "etcd"
) -> Callable[[ScriptedFault, Sequence[str]], Injected]:
    """A kind that is one fault of the kernel at the first member. `arguments`: those that depend on the amount."""
    target = FAULTS[name].target

    def injected(fault: ScriptedFault, hosts: Sequence[str]) -> Injected:
        host, other = fault.members[0], fault.members[-1]
        where = {
            "process": {"component": f"{host}/{process}"}, "link": {"a": host, "b": other if other != host else CLIENT},
        }.get(target, {"host": host})
        return [(name, {**where, **arguments(fault.amount)})]

    return injected


def _power_torn(fault: ScriptedFault, hosts: Sequence[str]) -> Injected:
    """Power fails during writes: part of the unsynced data is left."""
    host: dict[str, object] = {"host": fault.members[0]}
    return [("tear-disk", host), ("crash-host", host)]


def _partition(fault: ScriptedFault, hosts: Sequence[str]) -> Injected:
    rest = [host for host in hosts if host not in fault.members]
    return [("partition", {"groups": [list(fault.members), rest]})]


def _request(name: str) -> Callable[[ScriptedFault, Sequence[str]], Injected]:
    return lambda fault, hosts: [(name, {"host": fault.members[0]})]


KINDS: Kinds = {
    "crash": kernel_fault("crash-process"),
    "power": kernel_fault("crash-host"),
    "power-torn": _power_torn,
    "hang": kernel_fault("hang-process"),
    "cut": kernel_fault("cut-link"),
    "cut-one-way": kernel_fault("cut-link", lambda amount: {"one_way": True}),
    "slow": kernel_fault("slow-link", lambda amount: {"extra_ns": int(amount * 1000) * MILLISECOND}),
    "lossy": kernel_fault("drop-link", lambda amount: {"probability": amount}),
    "client-cut": kernel_fault("cut-link", lambda amount: {"b": CLIENT}),
    "partition": _partition,
    "slow-disk": kernel_fault("slow-disk", lambda amount: {"extra_ns": int(amount * 500) * MILLISECOND}),
    "skew": kernel_fault("skew-clock", lambda amount: {"skew_ns": int((amount - 0.4) * 100) * SECOND}),
    **{name: _request(name) for name in ADMIN_REQUESTS},
}
"""What each kind of fault injects: faults of the kernel, which define how they are undone, and requests to members."""


def inputs(
    script: Sequence[ScriptedFault], hosts: Sequence[str], known: Kinds | None = None
) -> list[tuple[int, str, dict[str, object]]]:
    """What the script does and undoes, sorted by time."""
    done: list[tuple[int, str, dict[str, object]]] = []
    for fault in script:
        injected = (known or KINDS)[fault.kind](fault, hosts)
        undone = [undo_of(name, arguments) for name, arguments in injected if name in FAULTS]
        done += [(fault.at_ns, name, arguments) for name, arguments in injected]
        done += [(fault.at_ns + fault.for_ns, name, arguments) for name, arguments in undone]
    return sorted(done, key=lambda item: item[0])
