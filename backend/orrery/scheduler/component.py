"""The kube-scheduler process: informers, one scheduling cycle at a time, and bindings.

Cycles run one after the other; each binding runs while the next cycles go on (``binding/``), so its Pod is assumed on
its node meanwhile. A process may have several profiles, which share queue and cache. Of several schedulers only the one
that holds the lease schedules; the others keep their caches and queues up to date.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from orrery.client import ApiClient, ComponentServer, CoordinatedElector, Informer, LeaderElector
from orrery.kernel import NO_CAUSE, Process, sleep
from orrery.machinery.objects import Document, is_deleting, name_of, namespace_of, node_name_of, uid_of
from orrery.machinery.resources import NAMESPACES, NODES, PODDISRUPTIONBUDGETS, PODS, RESOURCES, SERVICES, Resource
from orrery.scheduler.binding.cycle import BindingCycle
from orrery.scheduler.binding.failures import FailureHandler
from orrery.scheduler.binding.permits import Permits
from orrery.scheduler.binding.plugin_handle import PluginHandle
from orrery.scheduler.changes import DEVICE_KINDS, STORAGE_KINDS
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration.written import written_configuration
from orrery.scheduler.cycle import CycleResult, decide, nodes_to_find
from orrery.scheduler.decision import Decision
from orrery.scheduler.engine_choice import MIN_NODES, EngineChoice
from orrery.scheduler.event_handlers import EventHandlers
from orrery.scheduler.events import QueueChanged
from orrery.scheduler.extender_client import ExtenderBinder, ExtenderClient
from orrery.scheduler.extenders import HINTS, AnswerNeeded, Extenders, RepeatableDraws
from orrery.scheduler.framework import FAULTS, Framework, raised
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.reporting.metrics import SchedulerMetrics
from orrery.scheduler.reporting.pod_resources import pod_resources
from orrery.scheduler.reporting.trace_events import queue_fields, scheduler_started, scheduling_decision
from orrery.scheduler.restoring import family_of, restore
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.default_selectors import OWNERS
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

TIE_BREAK = "tie-break"  # its random stream for nodes with equal scores
ALL_NODES_PERCENT = 100
STORAGE = tuple(resource for resource in RESOURCES if resource.kind in STORAGE_KINDS)
DEVICES = tuple(resource for resource in RESOURCES if resource.kind in DEVICE_KINDS)
"""Watched from the first Pod with ResourceClaims on."""


class Scheduler:
    """One kube-scheduler. ``run`` is the main coroutine of its process and returns when it loses its lease."""

    def __init__(self, process: Process, api: ApiClient, config: SchedulerConfig | None = None) -> None:
        self.config = config or SchedulerConfig()
        self.cache = Cache()
        self._engine = EngineChoice(MIN_NODES if process.tracing or process.kernel.parking.is_on else 1)
        self.profiles: dict[str, Framework] = {each.profile: each for each in self.config.frameworks()}
        self._extender_client = ExtenderClient(process)
        self._add_extenders()
        self.queue = SchedulingQueue(
            self.profiles,
            initial_backoff_ns=self.config.initial_backoff_ns,
            max_backoff_ns=self.config.max_backoff_ns,
            unschedulable_timeout_ns=self.config.unschedulable_timeout_ns,
            pop_from_backoff=self.config.pop_from_backoff,
            on_gate_failed=lambda item, status: self._failures.gate_failed(item, status),
            log_error=lambda text: process.log(text, level="error"),
        )
        self.permits = Permits(process, self._queue_changed)
        self._process = process
        self._api = api
        self._event_handlers = EventHandlers(
            self.cache, self.queue, self.profiles, lambda uid: self.permits.reject(uid, "removed")
        )
        self._pods = Informer(api, PODS, field_selector="status.phase!=Succeeded,status.phase!=Failed")
        self._informers = {PODS: self._pods} | {
            resource: Informer(api, resource)
            for resource in (NODES, NAMESPACES, SERVICES, *OWNERS, PODDISRUPTIONBUDGETS, *STORAGE)
        }
        shared: dict[type, Any] = {}
        self._handles = {
            name: PluginHandle(process, api, self._informers, self.permits, self._activate, name, shared)
            for name in self.profiles
        }
        self._failures = FailureHandler(process, api, self.queue, self._pods.cache, self._handles, self._queue_changed)
        self._bindings = BindingCycle(
            process, self.cache, self.queue, self.permits,
            self._failures.binding_failed, self._failures.announce_node,
            lambda item, began_ns, result: self.metrics.count_attempt(item, began_ns, result),
        )
        self._wake = process.event()
        self._leading = False
        self.metrics = SchedulerMetrics(
            process, api, self.queue, self.cache, lambda: {self.config.lease_name: self._leading}, self.config.version
        )
        resources = pod_resources(lambda: self._pods.cache.list() if self._leading else ())
        self.server = ComponentServer(
            process, api,
            health={"healthz": self._election, "livez": lambda: {"ping": True}, "readyz": self._readiness},
            metrics={"/metrics": self.metrics.text, "/metrics/resources": resources.text},
            configz=lambda: {"componentconfig": written_configuration(self.config)},
        )
        self._elector: LeaderElector | None = None
        self._synced = False
        self._emitted_queue: dict[str, object] = {}
        self._in_hand: QueuedPod | None = None
        self._start = 0
        self._tie_break = process.kernel.stream(f"{process.id}/{TIE_BREAK}")

    async def run(self) -> None:
        """Starts the informers, takes part in leader election, and schedules while it is the leader."""
        for name, profile in self.profiles.items():
            self._process.emit(scheduler_started(profile), follow=False)
            for plugin in profile.plugins:
                try:
                    plugin.started(self._handles[name])
                except FAULTS as error:
                    self._process.log(f'starting plugin "{plugin.name}": {raised(error)}', level="error")
        self._follow_all()
        informers = tuple(self._informers.values())
        for informer in informers:
            informer.logs_every_error = True  # or else a wrong address would leave no trace
            informer.start()
        for informer in informers:
            await informer.synced()
            informer.logs_every_error = False
        self._synced = True
        if not self.config.leader_elect:
            await self._schedule_pods()
            return
        coordinated = partial(CoordinatedElector, version=self.config.version)
        elector = coordinated if self.config.coordinated_election else LeaderElector
        self._elector = elector(
            self._api, self.config.lease_namespace, self.config.lease_name, on_started_leading=self._started_leading,
            lease_duration_ns=self.config.lease_duration_ns, renew_deadline_ns=self.config.renew_deadline_ns,
            retry_period_ns=self.config.retry_period_ns,
        )
        await self._elector.run()
        # As in Kubernetes, the process exits and starts again, because its cache may be outdated.
        self._process.log("Leaderelection lost", level="error")

    # -- its health

    def _election(self) -> dict[str, bool]:
        """The check of /healthz; without an election there is only a ping."""
        if not self.config.leader_elect:
            return {"ping": True}
        return {"leaderElection": self._elector is None or self._elector.is_healthy}

    def _readiness(self) -> dict[str, bool]:
        election = self._election() if self.config.leader_elect else {}
        return {**election, "shutdown": True, "sched-handler-sync": self._synced}

    # -- what the watch brings

    def _follow_all(self) -> None:
        cache = self.cache
        self._informers[NODES].add_handlers(
            lambda new: self._node(None, new), self._node, lambda old: self._node(old, None)
        )
        self._pods.add_handlers(lambda new: self._pod(None, new), self._pod, lambda old: self._pod(old, None))
        self._follow(NAMESPACES, lambda _, name, new: cache.set_namespace(name, new))
        self._follow(SERVICES, cache.set_service)
        for resource in OWNERS:
            self._follow(resource, partial(cache.set_owner, resource.kind))
        self._follow(PODDISRUPTIONBUDGETS, cache.set_budget)
        for resource in STORAGE:
            self._follow(resource, partial(cache.set_storage, resource.kind))

    def _follow(self, resource: Resource, note: Callable[[str, str, Document | None], None]) -> None:
        """Calls `note` (namespace, name, the object or None) for each object that is added, changed or deleted."""

        def changed(old: Document | None, new: Document | None) -> None:
            either = new or old or {}
            note(namespace_of(either), name_of(either), new)
            self._event_handlers.other(resource.kind, old, new, self._process.now_ns, self._process.kernel.cause)
            self._cluster_changed()

        self._informers[resource].add_handlers(
            lambda new: changed(None, new), changed, lambda old: changed(old, None)
        )

    def _follow_devices(self) -> None:
        for resource in DEVICES:
            informer = self._informers[resource] = Informer(self._api, resource)
            self._follow(resource, partial(self.cache.set_device_object, resource.kind))
            informer.start()

    def _node(self, old: Document | None, new: Document | None) -> None:
        self._event_handlers.node(old, new, self._process.now_ns, self._process.kernel.cause)
        self._cluster_changed()

    def _pod(self, old: Document | None, new: Document | None) -> None:
        if new is not None and new["spec"].get("resourceClaims") and DEVICES[0] not in self._informers:
            self._follow_devices()
        choices = self._process.kernel.choices
        if new is not None and (node := node_name_of(new)) and choices.is_decided(uid_of(new)):
            choices.confirm(uid_of(new), family_of(namespace_of(new), name_of(new)), node)
        self._event_handlers.pod(old, new, self._process.now_ns, self._process.kernel.cause)
        self._cluster_changed()

    def _cluster_changed(self) -> None:
        for handle in self._handles.values():
            handle.changed()
        self._queue_changed()

    def _queue_changed(self) -> None:
        if not self._leading:
            return
        self._wake.set()
        if not self._process.tracing:
            return
        state = queue_fields(self.queue, self._in_hand, self.permits.all())
        if state != self._emitted_queue:
            self._emitted_queue = state
            self._process.emit(QueueChanged(**state), follow=False)

    def _activate(self, uid: str) -> bool:
        activated = self.queue.activate(uid, self._process.now_ns)
        self._queue_changed()
        return activated

    # -- the scheduling cycles

    def _started_leading(self) -> None:
        self._process.spawn(self._schedule_pods(), name="schedule")

    async def _schedule_pods(self) -> None:
        self._leading = True
        process = self._process
        self._failures.start_reporting()
        while True:
            process.kernel.cause = NO_CAUSE
            item = self._in_hand = self.queue.pop(process.now_ns)
            self._queue_changed()
            if item is None:
                await self._wait()
                continue
            process.kernel.cause = item.cause
            await self._schedule_one(item)

    async def _wait(self) -> None:
        """Waits until the queue changes or something in it is due."""
        self._wake.clear()
        due = self.queue.next_time()
        timer = None if due is None else self._process.call_at(due, self._wake.set)
        await self._wake.wait()
        if timer is not None:
            timer.cancel()

    async def _schedule_one(self, item: QueuedPod) -> None:
        pod = item.pod
        framework, handle = self.profiles[pod.scheduler_name], self._handles[pod.scheduler_name]
        if is_deleting(pod.object) or self.cache.is_assumed(pod.uid):
            if is_deleting(pod.object):
                handle.event(pod, "Warning", "FailedScheduling", f"skip schedule deleting pod: {pod.key}")
            self.queue.done(pod.uid)
            return
        for resource in DEVICES if pod.spec.get("resourceClaims") else ():
            await self._informers[resource].synced()
        began_ns = self._process.now_ns
        snapshot = self.cache.snapshot()
        if self.queue.nominator.by_node:
            snapshot = replace(snapshot, nominated=self.queue.nominator.by_node)
        percentage = framework.percentage
        percentage = self.config.percentage_of_nodes_to_score if percentage is None else percentage
        decision, attempt = await self._restored(pod, snapshot, framework, percentage)
        self._start = decision.next_start
        # Columns check all nodes, but the cycle takes as long as the real one, which checks some.
        looked_at = min(decision.evaluated, nodes_to_find(decision.all_nodes, percentage))
        await sleep(self.config.cycle_ns + looked_at * self.config.cycle_per_node_ns)
        self._in_hand = None
        decision_event = self._emit_decision(item, decision, began_ns)
        node = snapshot.node(decision.selected) if decision.selected is not None else None
        nomination = attempt.nomination if attempt is not None else None
        self.metrics.count_decision(began_ns, len(nomination.victims) if nomination is not None else None)
        if node is None or attempt is None:
            self.metrics.count_attempt(item, began_ns, "error" if decision.failed else "unschedulable")
            self._failures.no_node_found(item, decision, attempt, decision_event)
            return
        self._bindings.start(item, node, attempt, handle, decision_event, began_ns)

    async def _restored(self, pod: PodInfo, snapshot: Snapshot, framework: Framework, percentage: int) -> CycleResult:
        """Returns the result of the cycle, with the node that the Pod had in a stored run if the filters allow it."""
        decision, attempt = await self._decided(pod, snapshot, framework, percentage)
        if decision.selected is None:
            return CycleResult(decision, attempt)
        choices, taken = self._process.kernel.choices, None
        family = family_of(namespace_of(pod.object), name_of(pod.object)) if choices.recorded else ""
        first = next(choices.candidates(pod.uid, family), None)
        if first is not None and first.value != decision.selected and decision.evaluated < decision.all_nodes:
            decision, attempt = await self._decided(pod, snapshot, framework, ALL_NODES_PERCENT)
        if decision.selected is not None and (candidates := [*choices.candidates(pod.uid, family)]):
            decision, taken = restore(decision, candidates)
        choices.decide(pod.uid, taken)
        return CycleResult(decision, attempt)

    async def _decided(self, pod: PodInfo, snapshot: Snapshot, framework: Framework, percentage: int) -> CycleResult:
        """The result of the cycle. With extenders, the cycle runs again after each of their answers."""
        if not self.config.extenders:
            return self._engine.decide(
                pod, snapshot, framework, self._tie_break, start=self._start, percentage=percentage
            )
        extenders, draws = Extenders(self.config.extenders), RepeatableDraws(self._tie_break)
        while True:
            try:
                decided = decide(
                    pod, snapshot, framework, draws.again(), start=self._start, percentage=percentage,
                    extenders=extenders,
                )
            except AnswerNeeded as asked:
                extenders.answer(asked.question, await self._extender_client.ask(asked.question))
                continue
            for note in extenders.notes:
                self._process.log(note, level="warning")
            return decided

    def _add_extenders(self) -> None:
        """Any event may change an extender's answer; extenders that bind are called before Bind plugins."""
        binder = ExtenderBinder(self.config.extenders, self._extender_client)
        for framework in self.profiles.values():
            framework.hints.update({extender.url_prefix: HINTS for extender in self.config.extenders})
            if binder.extenders:
                framework.binds = (binder, *framework.binds)

    def _emit_decision(self, item: QueuedPod, decision: Decision, began_ns: int) -> int:
        if not self._process.kernel.trace.enabled:
            return 0
        return self._process.emit(scheduling_decision(item.pod, decision, item.attempts, began_ns))
