"""Translates the faults of the Raft tests into those of a cluster. Where there is no equal one, the most similar fault
is used, with a note."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from itertools import combinations

from orrery.chaos.etcd.random_faults import inputs
from orrery.chaos.script import ScriptedFault

SECOND = 1_000_000_000
CRASH_PREFIX = "crash-"
CHANGE, REMOVE, CRASH_AT = "change-member", "remove-member", "crash-at"  # steps of `player.py` that are not faults
SLOW_MS_A_UNIT = 500  # of the amount of a slow disk in etcd's tests
EXTRA_LATENCY_S = 0.05  # seconds of extra latency that replace reordering

Step = tuple[int, str, dict[str, object]]  # time, name, arguments
Hosts = Sequence[str]


def cluster_steps(script: Sequence[ScriptedFault], hosts: Hosts) -> tuple[list[Step], tuple[str, ...]]:
    """The steps for a script of the Raft profile, and notes about the differences."""
    notes: list[str] = []
    steps: list[Step] = []
    for fault in script:
        hosts_hit = tuple(name for name in map(_host_finder(hosts), fault.members) if name)
        notes.append(NOTES.get(fault.kind, ""))
        if fault.kind == "change":
            steps += _change(fault, hosts)
        elif fault.members and not hosts_hit:
            notes.append("faults on machines that are not members yet are left out")
        elif fault.kind.startswith(CRASH_PREFIX):
            arguments = {"host": hosts_hit[0], "condition": fault.kind.removeprefix(CRASH_PREFIX), "for_ns":
            fault.for_ns,
                         "torn": fault.amount > 0}
            steps.append((fault.at_ns, CRASH_AT, arguments))
        elif fault.kind in EQUIVALENTS:
            translated = ScriptedFault(fault.at_ns, fault.kind, hosts_hit, fault.for_ns, fault.amount)
            steps += inputs(EQUIVALENTS[fault.kind](translated, hosts), tuple(hosts))
    return sorted(steps, key=lambda step: step[0]), tuple(note for note in dict.fromkeys(notes) if note)


def _host_finder(hosts: Hosts) -> Callable[[str], str]:
    """The host for a member of the Raft tests (n1, n2 ...); "" for a machine that is not a member yet."""
    names = {f"n{number}": host for number, host in enumerate(hosts, start=1)}
    return lambda member: names.get(member, "")


def _change(fault: ScriptedFault, hosts: Hosts) -> list[Step]:
    """A spare machine is added, promoted, or removed, whichever is next; an original member is removed."""
    place = _host_finder(hosts)
    return [
        (fault.at_ns, REMOVE, {"host": place(name)}) if place(name) else (fault.at_ns, CHANGE, {"member": name})
        for name in fault.members
    ]


def _etcd_fault(
    kind: str, fault: ScriptedFault, members: tuple[str, ...] | None = None, amount: float | None = None
) -> ScriptedFault:
    """The same fault as one of the etcd tests."""
    return ScriptedFault(
        fault.at_ns, kind, fault.members if members is None else members, fault.for_ns,
        fault.amount if amount is None else amount,
    )


def _crash(fault: ScriptedFault, hosts: Hosts) -> list[ScriptedFault]:
    return [_etcd_fault("power-torn" if fault.amount else "power", fault)]


def _cut(fault: ScriptedFault, hosts: Hosts) -> list[ScriptedFault]:
    return [_etcd_fault("partition", fault)] if len(fault.members) < len(hosts) else []


def _cut_one_way(fault: ScriptedFault, hosts: Hosts) -> list[ScriptedFault]:
    return [_etcd_fault("cut-one-way", fault, (a, b)) for a in fault.members for b in hosts if b not in fault.members]


def _loss(fault: ScriptedFault, hosts: Hosts) -> list[ScriptedFault]:
    pairs = [pair for pair in combinations(hosts, 2) if not fault.members or fault.members[0] in pair]
    return [_etcd_fault("lossy", fault, pair) for pair in pairs]


def _delay(fault: ScriptedFault, hosts: Hosts) -> list[ScriptedFault]:
    return [_etcd_fault("slow", fault, pair, EXTRA_LATENCY_S) for pair in combinations(hosts, 2)]


def _clock(fault: ScriptedFault, hosts: Hosts) -> list[ScriptedFault]:
    gained_s = (fault.amount - 1) * fault.for_ns / SECOND
    return [_etcd_fault("skew", fault, amount=gained_s / 100 + 0.4)]  # in the unit of the etcd tests


EQUIVALENTS: dict[str, Callable[[ScriptedFault, Hosts], list[ScriptedFault]]] = {
    "crash": _crash,
    "pause": lambda fault, hosts: [_etcd_fault("hang", fault)],
    "cut": _cut,
    "cut-one-way": _cut_one_way,
    "loss": _loss,
    "lossy-member": _loss,
    "reordering": _delay,
    "slow-disk": lambda fault, hosts: [_etcd_fault("slow-disk", fault, amount=fault.amount / SLOW_MS_A_UNIT)],
    "clock": _clock,
    "transfer": lambda fault, hosts: [_etcd_fault("ask-move-leader", fault)],
}
"""Faults that the etcd tests have too."""

NOTES = {
    "crash-after-write": "a crash between a write and its response happens just after the response",
    "crash-before-apply": "a crash before entries are applied happens just afterwards instead",
    "crash-at-change": "a crash before a membership change takes effect happens just afterwards instead",
    "crash-at-snapshot": "a crash on receiving a snapshot chunk happens while the chunk is still in transit",
    "lossy-member": "a member that loses the messages it sends also loses some that it receives",
    "doubling": "no message arrives twice, because this network does not duplicate any",
    "reordering": f"messages are delayed by {EXTRA_LATENCY_S * 1000:.0f} ms instead of being reordered",
    "clock": (
        "the clock is off by the time it would have gained or lost, but runs at the right speed, so Raft is not "
        "affected"
    ),
    "change": "members are added and removed one at a time, not with a joint configuration",
    "snapshot": "members save snapshots when their log is long enough, not at a given time",
}
"""Differences from the test, by fault."""
