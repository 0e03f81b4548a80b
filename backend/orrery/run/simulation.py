"""One booted cluster with its records, projections, terminal and actions.

The server shows one (`orrery.runner.process.live_run`), scenes play on one, and commands run one without a page.
"""

from collections.abc import Callable
from functools import cached_property
from typing import Any

from orrery.cluster import Cluster, ClusterConfig, build
from orrery.etcd_api.calls import EtcdCalls
from orrery.kernel import DEFAULT_EPOCH_S, Kernel
from orrery.run.actions.add_member import EtcdHosts
from orrery.run.actions.chaos import Chaos
from orrery.run.actions.client_streams import ClientStreams
from orrery.run.actions.fault_targets import FaultTargets
from orrery.run.actions.raft_timing import RaftTimingControl
from orrery.run.actions.user_actions import UserActions
from orrery.run.actions.workers import Workers
from orrery.run.events.history import EventHistory
from orrery.run.generated.index import GeneratedIndex
from orrery.run.generated.references import References
from orrery.run.placements import RunPlacements
from orrery.run.projections import Projections
from orrery.run.record_store import RecordStore
from orrery.run.trials.actions import TrialActions
from orrery.terminal import Terminal

CLIENT = "client/kubectl"


class Simulation:
    """A pure function of seed, configuration, epoch and actions. Boots at once. `on_line` gets every line of the
    trace. `placements`: those to restore in a replay. Without a digest it is a fifth faster, but cannot be saved."""

    def __init__(
        self, seed: int, config: ClusterConfig, *, epoch_s: int = DEFAULT_EPOCH_S,
        on_line: Callable[[bytes], object] | None = None, placements: RunPlacements | None = None,
        has_digest: bool = True,
    ) -> None:
        self.seed = seed
        self.config = config
        self.kernel = Kernel(seed, epoch_s=epoch_s)
        self.kernel.trace.hashing = has_digest
        if placements is not None:
            self.kernel.choices.restore(placements.restored, placements.restored_until_ns)
        if on_line is not None:
            self.kernel.trace.subscribe_lines(on_line)
        self.cluster: Cluster = build(self.kernel, config)
        self.kernel.faults.targets = FaultTargets(self.cluster)
        self.store = RecordStore()
        self.projections = Projections(self.store, self.cluster)
        self.terminal = Terminal(self.cluster)
        generated = GeneratedIndex(self.projections.objects)
        self.references = References(self.kernel.inbox, generated, self.terminal, self.store.guard)
        self.cluster.boot()
        chaos = Chaos(self.kernel, self.store)
        self.actions = UserActions(
            self.kernel, self.kernel.process(CLIENT), self.cluster.api_address, chaos, self.cluster.images.defined
        )
        self.client_streams = ClientStreams(self.kernel, self.kernel.process(CLIENT), self.cluster.api_address)
        self.etcd_calls = EtcdCalls(self.kernel, self.kernel.process(CLIENT))
        self.raft_timing = RaftTimingControl(self.cluster)
        self.etcd_hosts = EtcdHosts(self.cluster)
        self.workers = Workers(self.cluster)
        self.trials = TrialActions(self.cluster)
        self.trials.on_repeat = self.projections.repeat_began
        self.notes: dict[str, Any] = {}
        self.projections.begin()
        self.booted = frozenset(self.projections.objects.by_key)  # objects that exist after the boot

    @cached_property
    def history(self) -> EventHistory:
        """The recent events with their causes. They are kept from the first use of this on."""
        history = EventHistory(self.kernel)
        self.projections.object_versions.causes = history
        self.projections.causal.begin(history)
        return history
