"""Random faults of every component and machine, between seconds and longer than Pods tolerate a lost node."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.etcd.random_faults import Injected, Kinds
from orrery.chaos.script import ScriptedFault
from orrery.cluster import Cluster
from orrery.kernel import MILLISECOND, SECOND, RandomStream

FAULTS_NS = 100 * SECOND
LONGEST_S = (10, 40, 40, 400)


def components(cluster: Cluster) -> list[tuple[str, str]]:
    """The host and name of every process that is not a person's."""
    return [(process.host.name, process.name) for process in cluster.processes
            if process.host.role != "client" and ":" not in process.name]


def random_faults(seed: int, processes: Sequence[tuple[str, str]]) -> list[ScriptedFault]:
    random = RandomStream(seed, "faults")
    kinds = [kind for kind in KINDS if random.chance(0.6)] or list(KINDS)
    longest_s, between_s = random.choice(LONGEST_S), random.choice((4, 10, 25))
    hosts = list(dict.fromkeys(host for host, _ in processes))
    script: list[ScriptedFault] = []
    at_ns = 0
    while at_ns < FAULTS_NS:
        kind = random.choice(kinds)
        of_process = kind in ("crash", "hang")
        members = random.choice(processes) if of_process else (random.choice(hosts), random.choice(hosts))
        for_ns = random.between(SECOND // 2, longest_s * SECOND)
        script.append(ScriptedFault(at_ns, kind, members, for_ns, random.choice((0.1, 0.3, 0.6))))
        at_ns += 1 + random.below(2 * between_s * SECOND)
    return script


def _link(fault: ScriptedFault) -> dict[str, object]:
    a, b = fault.members
    return {"a": a, "b": b if b != a else "client"}


def _isolate(fault: ScriptedFault, hosts: Sequence[str]) -> Injected:
    lost = fault.members[0]
    return [("partition", {"groups": [[lost], [host for host in hosts if host != lost]]})]


KINDS: Kinds = {
    "crash": lambda fault, hosts: [("crash-process", {"component": "/".join(fault.members)})],
    "hang": lambda fault, hosts: [("hang-process", {"component": "/".join(fault.members)})],
    "power": lambda fault, hosts: [("crash-host", {"host": fault.members[0]})],
    "cut": lambda fault, hosts: [("cut-link", _link(fault))],
    "isolate": _isolate,
    "slow": lambda fault, hosts: [("slow-link", {**_link(fault), "extra_ns": int(fault.amount * 1500) * MILLISECOND})],
    "lossy": lambda fault, hosts: [("drop-link", {**_link(fault), "probability": fault.amount})],
    "slow-disk": lambda fault, hosts: [
        ("slow-disk", {"host": fault.members[0], "extra_ns": int(fault.amount * 1000) * MILLISECOND})
    ],
}
"""What each kind injects."""
