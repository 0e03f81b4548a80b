"""The inputs of a run that load an application, change it, and make it fail. They are recorded and replayed."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any

from orrery.client import ApiClient
from orrery.cluster import Cluster
from orrery.cluster.program_flags import SCHEDULER
from orrery.kernel import MINUTE, NO_CAUSE, SECOND, RpcError, localized
from orrery.kernel.faults import find_fault, find_host, find_target
from orrery.machinery.objects import Object, name_of, namespace_of
from orrery.machinery.resources import by_kind, by_name
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.own_data import has_writable_claim
from orrery.records.actions import RepeatedStep
from orrery.run.actions.user_actions import ADMIN, ADMIN_GROUPS
from orrery.run.trials import nodes
from orrery.run.trials.failures import LOSSES, TrialFailure
from orrery.scheduler.component import TIE_BREAK
from orrery.terminal.kubectl.kinds import served_kind

DRAINS_WITHIN_NS = 10 * MINUTE
RESTARTED = "kubectl.kubernetes.io/restartedAt"
_UPGRADE = localized("upgrade all nodes")


def key_with_kind(obj: Object) -> str:
    """"namespace/Kind/name", by which trials name workloads and other objects."""
    return f"{namespace_of(obj)}/{obj['kind']}/{name_of(obj)}"


def objects_input(
    created: Sequence[Object], patches: Sequence[Object] = (), nodes_like: Sequence[str] = ()
) -> dict[str, object]:
    return {"created": [*created], "patches": [*patches], "nodes_like": [*nodes_like]}


class TrialActions:
    """`is_busy` while one is carried out. `refused`: why the API server did not take an object, by its key. `staying`:
    the Pods that a drain could not evict, by "namespace/name", with the last answer. `stopped`: why an action has
    ended early."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._kernel = cluster.kernel
        self._running = 0
        self.on_repeat: Callable[[int], object] = lambda until_ns: None
        self.refused: dict[str, str] = {}
        self.staying: dict[str, str] = {}
        self.stopped = ""
        self._kernel.inbox.handle("objects", self._objects)
        self._kernel.inbox.handle("failure", self._failure)
        self._kernel.inbox.handle("repeat", self._repeat)

    @property
    def is_busy(self) -> bool:
        return self._running > 0

    def change(
        self, created: Sequence[Object] = (), patches: Sequence[Object] = (), nodes_like: Sequence[str] = ()
    ) -> int:
        """Adds nodes, then creates objects, then applies strategic merge patches, each with the kind and the name of
        its object. Returns the flow."""
        return int(self._kernel.inbox.take("objects", objects_input(created, patches, nodes_like)))

    def begin(self, failure: TrialFailure, patience_s: int) -> int:
        """Returns the flow."""
        return int(self._kernel.inbox.take("failure", failure.as_input(patience_s)))

    def repeat(self, steps: Sequence[RepeatedStep]) -> None:
        """Schedules faults and drains, each after its delay. Raises ValueError if a step is invalid."""
        for step in steps:
            if step.fault:
                fault = find_fault(step.fault)
                find_target(self._kernel, fault.target, fault.read(step.arguments))
            else:
                find_host(self._kernel, str(step.arguments.get("node", "")))
        self._kernel.inbox.take("repeat", {"steps": [step.model_dump(mode="json") for step in steps]})

    def _repeat(self, payload: Mapping[str, Any]) -> None:
        self.on_repeat(self._kernel.now_ns + max((step["after_ns"] for step in payload["steps"]), default=0))
        for step in payload["steps"]:
            self._kernel.call_at(self._kernel.now_ns + step["after_ns"], self._take, step)

    def _take(self, step: Mapping[str, Any]) -> None:
        self._kernel.cause = NO_CAUSE
        if not step["fault"]:
            if self._cluster.client.alive:  # kubectl cannot run while its host is off
                self._drain(step["arguments"]["node"], DRAINS_WITHIN_NS)
            return
        try:
            self._kernel.faults.apply(step["fault"], **step["arguments"])
        except ValueError as error:  # such as the restart of a process whose host is off by now
            self._cluster.client.log(f"{step['fault']}: {error}", "error")

    def _drain(self, node: str, patience_ns: int) -> int:
        async def drain(api: ApiClient) -> None:
            self.staying |= await nodes.drain(api, node, patience_ns)

        return self._start(localized("drain {node}", node=node), node, drain)

    def _start(self, title: str, subject: str, work: Callable[[ApiClient], Awaitable[None]]) -> int:
        async def run() -> None:
            api = ApiClient(client, self._cluster.api_address, user=ADMIN, groups=ADMIN_GROUPS, user_agent="orrery")
            try:
                await work(api)
            except (StatusError, RpcError, ValueError) as error:
                self.stopped = str(error)
                client.log(f"{title}: {error}", "error")
            finally:
                self._running -= 1

        client = self._cluster.client
        flow = client.start_flow(kind="request", title=title, subject=subject)
        self._running += 1
        client.spawn(run(), name=title)
        return flow

    def _objects(self, payload: Mapping[str, Any]) -> int:
        async def work(api: ApiClient) -> None:
            for like in payload["nodes_like"]:
                await nodes.add_node(api, self._cluster, like)
            for is_new, objects in ((True, payload["created"]), (False, payload["patches"])):
                for each in objects:
                    try:
                        await _write(api, each, is_new=is_new)
                    except StatusError as error:
                        self.refused[key_with_kind(each)] = error.message

        count = len(payload["created"]) + len(payload["patches"]) + len(payload["nodes_like"])
        return self._start(localized("apply {count} objects", count=count), "objects", work)

    def _failure(self, payload: Mapping[str, Any]) -> int:
        kind, name, targets = payload["kind"], payload["name"], payload["targets"]
        patience_ns = int(payload["patience_s"]) * SECOND
        watched_ns = self._kernel.now_ns + int(payload["skip_s"]) * SECOND if payload.get("skip_s") else None
        for host in self._cluster.config.control_planes:  # a run that people watch must draw the lots of the check
            self._kernel.restart_stream(f"{host.name}/{SCHEDULER}/{TIE_BREAK}")
        if kind in LOSSES:
            lost = self._cluster.config.control_planes if payload["stops_control_plane"] else ()
            flows = [self._kernel.faults.apply("crash-host", host=host) for host in (*targets, *(h.name for h in lost))]
            return flows[0]

        def begin_story() -> None:
            """The page plays only a flow that it has seen begin, so viewers who come later get one of their own."""
            nonlocal watched_ns
            if watched_ns is not None and self._kernel.now_ns >= watched_ns:
                watched_ns = None
                self._cluster.client.start_flow(kind="request", title=_UPGRADE, subject="nodes")

        async def upgrade(api: ApiClient) -> None:
            if not (in_place := TrialFailure(kind, name, ()).is_in_place):
                await nodes.mark_outdated(api)
            for node in targets:
                self.staying |= await nodes.upgrade(
                    api, self._cluster, node, patience_ns, in_place=in_place, before_drain=begin_story
                )

        async def roll_out(api: ApiClient) -> None:
            restarted = {"metadata": {"annotations": {RESTARTED: api.process.timestamp()}}}
            for namespace, of_kind, workload in (target.split("/") for target in targets):
                if (resource := by_name(of_kind.lower())) is not None:
                    template = {**restarted, **_unlucky(await api.get(resource, workload, namespace))}
                    await api.patch(resource, workload, {"spec": {"template": template}}, namespace, type="strategic")

        if kind == "drain":
            return self._drain(name, patience_ns)
        if kind == "upgrade":
            return self._start(_UPGRADE, "nodes", upgrade)
        short = name.rpartition("/")[2]
        return self._start(localized("roll out {name}", name=short), short, roll_out)


def _unlucky(workload: Object) -> Object:
    """A change of its template by which a new Pod prefers another node than its disk's, as it may by chance."""
    spec = workload["spec"]
    if workload["kind"] != "Deployment" or not has_writable_claim(workload) or "affinity" in spec["template"]["spec"]:
        return {}
    wish = {"weight": 100, "podAffinityTerm": {"topologyKey": nodes.HOSTNAME, "labelSelector": spec["selector"]}}
    return {"spec": {"affinity": {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [wish]}}}}


async def _write(api: ApiClient, obj: Object, *, is_new: bool) -> None:
    """A new object that exists already, such as the ServiceAccount "default", is patched. Raises StatusError."""
    version, kind = obj["apiVersion"], obj["kind"]
    resource = by_kind(version, kind) or await served_kind(api, version, kind)
    if resource is None:
        raise StatusError.bad_request(f'no matches for kind "{kind}" in version "{version}"')
    namespace = (namespace_of(obj) or "default") if resource.namespaced else ""
    try:
        if is_new:
            await api.create(resource, obj, namespace)
            return
    except StatusError as error:
        if error.reason != "AlreadyExists":
            raise
    await api.patch(resource, name_of(obj), obj, namespace, type="merge" if is_new else "strategic")
