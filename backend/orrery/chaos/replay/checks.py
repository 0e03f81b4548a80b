"""Checks a run of a whole cluster: Raft's safety properties, durability, applied entries, and the client's reads."""

from __future__ import annotations

from typing import Any

from orrery.chaos.etcd.checks import RevisionHistory, check_operations
from orrery.chaos.etcd.durability import DurabilityChecker
from orrery.chaos.etcd.linearizable import ClientOperation
from orrery.chaos.outcome import BrokenInvariant
from orrery.etcd.events import EtcdApplied
from orrery.etcd_api.calls import OK, CallListener
from orrery.kernel import TraceEvent
from orrery.run.simulation import Simulation


class FailureChecker:
    """Watches a simulation from its boot on."""

    def __init__(self, simulation: Simulation) -> None:
        self._simulation = simulation
        self._kernel = simulation.kernel
        self._durability = DurabilityChecker(simulation.kernel)
        self._history = RevisionHistory()
        self._operations: list[ClientOperation] = []
        self._torn_transactions: list[BrokenInvariant] = []
        self._kernel.trace.subscribe(self._on_event)

    def _on_event(self, event: TraceEvent) -> None:
        self._durability.see(event)
        if type(event) is EtcdApplied:
            changes = [(key, value) for key, value, _, _ in event.puts]
            self._history.applied(event.member, event.revision, (*changes, *((key, None) for key in event.deletes)))

    def start_operation(self, kind: str, key: str, value: str | None = None) -> CallListener:
        """Records that the client reads or writes a key and its copy in one transaction; returns the listener for the
        answer."""
        op = ClientOperation(0, kind, key, value, begun_ns=self._kernel.now_ns)
        if kind == "write":
            self._operations.append(op)  # it may be applied even if the answer is an error
        answers: list[Any] = []

        def on_end(code: str, text: str) -> None:
            if code != OK or not answers:
                return
            op.ended_ns, op.revision = self._kernel.now_ns, answers[0].header.revision
            if kind == "read":
                found = [part.response_range.kvs for part in answers[0].responses]
                values = [kvs[0].value.decode() if kvs else None for kvs in found]
                op.answer = values[0]
                self._operations.append(op)
                if values[0] != values[-1]:
                    text = f"{key} held {values[0]} while its copy held {values[-1]}"
                    self._torn_transactions.append(BrokenInvariant("TxnAtomic", text))

        return CallListener(answers.append, on_end)

    def verdict(self) -> list[BrokenInvariant]:
        """The violations, one for each invariant."""
        properties = self._simulation.projections.safety.record().lamps
        broken = [BrokenInvariant(each.property, each.example.en) for each in properties if each.example is not None]
        broken += [*self._durability.broken, *self._history.broken, *self._torn_transactions]
        broken += check_operations(self._operations)[0]
        return list({each.invariant: each for each in reversed(broken)}.values())[::-1]
