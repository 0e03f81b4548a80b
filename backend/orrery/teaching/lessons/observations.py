"""What the conditions of a lesson can see. They are CEL expressions over these variables."""

import re
from collections import Counter
from collections.abc import Callable
from functools import partial
from typing import Any

from orrery.apiserver.events import RequestAudited
from orrery.client.events import Reconciled
from orrery.cluster import packages
from orrery.cluster.kubelet_setup import KubeletSetup
from orrery.etcd.events import EtcdApplied, EtcdRestored
from orrery.kernel import SECOND, MessageReceived, MessageSent, TraceEvent
from orrery.machinery.cel import CelError, program
from orrery.machinery.objects import dig, is_deleting, labels_of, name_of, pod_is_terminal, uid_of
from orrery.machinery.resources import NODES, PODS
from orrery.node.events import ContainerChanged, RequestEnded
from orrery.node.policies.rules import Direction
from orrery.run.facts.objects.stored import Stored
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.lessons.allowed_traffic import allowed_traffic
from orrery.teaching.lessons.client_requests import ClientRequests, EndedRequest, PodAnswer, RequestTracker
from orrery.teaching.lessons.computed_map import ComputedMap
from orrery.teaching.lessons.placements import SchedulerChoices
from orrery.teaching.lessons.pod_contents import file_text, last_lines
from orrery.teaching.lessons.user_rights import gained_rights, is_allowed, rights_of
from orrery.teaching.scenes import state
from orrery.teaching.scenes.scene import SceneRun

INSERTED = re.compile(r"\$\{\{(.*?)\}\}", re.DOTALL)
_APPS = re.compile(r"""\b(?:apps|traffic)(?:\.(\w+)|\[['"]([^'"]+)['"]\])""")
_MAY_APPEAR = re.compile(r"objects|initial|nodes\[")
# The event that is one piece of work for each component.
_WORK: dict[type[TraceEvent], str] = {
    RequestAudited: "kube-apiserver", EtcdApplied: "etcd", SchedulingDecision: "kube-scheduler",
    Reconciled: "kube-controller-manager", ContainerChanged: "kubelet",
}


class Observer:
    """Evaluates one scene's expressions, or raises CelError. Requests, work and seconds count from the step's start."""

    def __init__(self, run: SceneRun) -> None:
        self._run = run
        self.saved: dict[str, Any] = {}
        self.last: Callable[[], dict[str, Any]] = lambda: {"ok": False, "output": "", "line": "", "changed": False}
        self.printed: Callable[[], str] = lambda: str(self.last()["output"])
        self._tracker = RequestTracker()
        self._placements = SchedulerChoices(run.projections.objects)
        self._stored: dict[str, Any] | None = None  # the objects, until they change
        self.begin_step()
        run.notes["stops"].append(run.kernel.trace.subscribe(self._on_event))

    def begin_step(self) -> None:
        self.began_ns = self._run.kernel.now_ns
        self._initial = self._objects("")
        self._requests = {"ok": 0, "failed": 0}
        self._clients: dict[str, ClientRequests] = {}
        self._work: dict[str, Counter[str]] = {role: Counter() for role in _WORK.values()}

    def value(self, expression: str) -> Any:
        names = {name: find(self, expression) for name, find in _VARIABLES.items() if name in expression}
        return program(expression).evaluate(names)

    def holds(self, condition: str) -> bool:
        found = self.value(condition)
        if not isinstance(found, bool):
            raise CelError(f"the result is {found!r}, not true or false")
        return found

    def holds_yet(self, condition: str) -> bool:
        """Like `holds`, but false while an object, a field of one or an item of a list does not exist."""
        try:
            return self.holds(condition)
        except CelError as error:
            may_appear = str(error).startswith("no such key") and _MAY_APPEAR.search(condition)
            if may_appear or str(error).startswith("index out of"):
                return False
            raise

    def filled(self, value: Any) -> Any:
        """Inserts the values of a text's ${{ … }}. One that is the whole text keeps its type."""
        if isinstance(value, dict):
            return {key: self.filled(each) for key, each in value.items()}
        if isinstance(value, list | tuple):
            return [self.filled(each) for each in value]
        if not isinstance(value, str):
            return value
        if (first := INSERTED.match(value)) and first[0] == value:
            return self.value(first[1])
        return INSERTED.sub(lambda found: str(self.value(found[1])), value)

    def first_failure_ns(self, condition: str) -> int | None:
        """When the first request has failed: of the apps that the condition names, or else of any."""
        failed = {app: each.first_failed_ns for app, each in self._clients.items() if each.first_failed_ns is not None}
        named = [failed[app] for app in self._named_apps(condition) if app in failed]
        return min(named or failed.values(), default=None)

    def _on_event(self, event: TraceEvent) -> None:
        if type(event) is EtcdApplied or type(event) is EtcdRestored:
            self._stored = None
        elif type(event) is SchedulingDecision:
            self._placements.note(event)
        if type(event) is MessageSent:
            self._tracker.sent(event)
        elif type(event) is MessageReceived:
            self._tracker.received(event)
        elif type(event) is RequestEnded:
            self._on_request(event)
        elif (role := _WORK.get(type(event))) and not getattr(event, "quiet", False):
            self._work[role][event.source.partition("/")[0]] += 1

    def _on_request(self, event: RequestEnded) -> None:
        self._requests["ok" if event.outcome == "ok" else "failed"] += 1
        queries = self._tracker.take_queries(event.source)
        if app := app_of(self._pod_of_process(event.source)):
            maker, text = self._tracker.answer_at(event.source, event.time_ns)
            server = self._pod_of_process(maker)
            answer = PodAnswer(app_of(server), server["spec"]["containers"][0]["image"] if server else "", text)
            self._clients.setdefault(app, ClientRequests()).add(EndedRequest(event, answer, queries))

    def _pod_of_process(self, process: str) -> dict[str, Any]:
        """The Pod of a command in a container, which runs as HOST/POD:NAME; empty if there is none."""
        host, _, name = process.partition("/")
        pods = (each for each in self._run.projections.objects.all_of(PODS) if each.name == name.partition(":")[0])
        return next((each.document for each in pods if state.node_of(each.document) == host), {})

    def _pods_of(self, app: str) -> list[dict[str, Any]]:
        pods = (each.document for each in self._run.projections.objects.all_of(PODS))
        return [pod for pod in pods if app_of(pod) == app and not is_deleting(pod)]

    def _named_apps(self, expression: str) -> list[str]:
        """The apps that the expression or a saved value names. They exist also without Pods."""
        saved = [each for each in self.saved.values() if isinstance(each, str) and "[saved" in expression]
        return [*(plain or quoted for plain, quoted in _APPS.findall(expression)), *saved]

    def _traffic(self, expression: str) -> dict[str, Any]:
        clients = {name: ClientRequests() for name in self._named_apps(expression)} | self._clients
        return {name: each.seen(self._run.kernel.now_ns) for name, each in clients.items()}

    def _apps(self, expression: str) -> dict[str, Any]:
        pods: dict[str, list[dict[str, Any]]] = {name: [] for name in self._named_apps(expression)}
        for stored in self._run.projections.objects.all_of(PODS):
            name = app_of(stored.document)
            if name and not is_deleting(stored.document):
                pods.setdefault(name, []).append(stored.document)
        return {name: self._app(own) for name, own in pods.items()}

    def _app(self, pods: list[dict[str, Any]]) -> dict[str, Any]:
        nodes = [state.node_of(pod) for pod in pods if state.node_of(pod)]
        statuses = [each for pod in pods for each in dig(pod, "status", "containerStatuses", default=())]
        return {
            "pods": [name_of(pod) for pod in pods], "nodes": nodes, "pending": len(pods) - len(nodes),
            "ready": sum(state.is_ready(self._run, pod) for pod in pods), "running": sum(map(self._runs, pods)),
            "restarts": sum(each.get("restartCount", 0) for each in statuses),
            "placedByHand": sum(map(self._placements.is_by_hand, pods)),
        }

    def _runs(self, pod: dict[str, Any]) -> bool:
        """Whether it runs on its machine, whatever the API says."""
        node = self._run.cluster.pods.nodes.get(state.node_of(pod))
        is_up = node is not None and node.machine.host.up and not pod_is_terminal(pod)
        return node is not None and is_up and bool(node.machine.observed_in(uid_of(pod)))

    def _objects(self, _: str) -> dict[str, Any]:
        if self._stored is None:
            self._stored = {key_of(each): each.document for each in self._run.projections.objects.by_key.values()}
        return self._stored

    def _is_original(self, key: str) -> bool:
        then, now = self._initial.get(key), self._objects("").get(key)
        if then is None or now is None:
            return False
        return (uid_of(then), is_deleting(then)) == (uid_of(now), is_deleting(now))

    def _logs(self, _: str) -> ComputedMap:
        return ComputedMap(lambda app: last_lines(self._run, self._pods_of(app)))

    def _files(self, _: str) -> ComputedMap:
        return ComputedMap(lambda app: ComputedMap(partial(file_text, self._run, self._pods_of(app))))

    def _can(self, _: str) -> ComputedMap:
        return ComputedMap(lambda user: ComputedMap(partial(is_allowed, self._run.projections.objects, user)))

    def _allowed(self, direction: Direction) -> ComputedMap:
        return ComputedMap(lambda app: allowed_traffic(self._run.projections.objects, direction, self._pods_of(app)))

    def _nodes(self, _: str) -> dict[str, Any]:
        return {
            node.name: {
                "ready": state.node_readiness(self._run, node.name) == "True",
                "zone": state.zone_of(self._run, node.name),
            }
            for node in self._run.projections.objects.all_of(NODES)
        }

    def _kubeadm(self, _: str) -> dict[str, Any]:
        run, config = self._run, self._run.cluster.config
        return {
            name: {
                "version": str(packages.installed(config, run.kernel.hosts[name])["kubeadm"].version),
                "upgradedTo": run.terminal.upgraded.get(name, ""),
                "kubeletUpgradedAt": self._kubelet_upgraded_at(name),
            }
            for name in (*config.node_names, *run.cluster.joined) if name in run.kernel.hosts
        }

    def _kubelet_upgraded_at(self, name: str) -> str:
        node = self._run.cluster.pods.nodes.get(name)
        if node is None or node.machine.system != "linux":
            return ""
        return node.machine.parts[KubeletSetup].upgraded_at

    def _components(self, _: str) -> dict[str, Any]:
        """The components as they are on their machines, whatever the API says."""
        return {
            each.process.id: {"running": each.process.alive, "ready": each.is_ready}
            for node in self._run.cluster.pods.nodes.values() for each in node.machine.components.values()
        }

    def _leaders(self, _: str) -> dict[str, str]:
        run = self._run
        found = {
            "etcd": state.etcd_leader(run) or "", "scheduler": state.leader_of(run, "kube-scheduler"),
            "controllerManager": state.leader_of(run, "kube-controller-manager"),
        }
        return {name: component.partition("/")[0] for name, component in found.items()}

    def _etcd(self, _: str) -> dict[str, Any]:
        run = self._run
        members = state.components(run, "etcd")
        followers = [each for each in members if each != state.etcd_leader(run) and run.kernel.process(each).alive]
        return {
            "term": state.etcd_term(run), "members": [each.partition("/")[0] for each in members],
            "followers": [each.partition("/")[0] for each in followers],
        }

    def _shares(self, _: str) -> dict[str, Any]:
        """The shares of work. All members of etcd apply the same entries; the work of other components adds up."""
        def of(role: str, counts: Counter[str]) -> dict[str, Any]:
            most = max(counts.values(), default=0)
            return {"busy": len(counts), "share": most / max(1, most if role == "etcd" else counts.total())}

        return {role: of(role, counts) for role, counts in self._work.items()}


def key_of(stored: Stored) -> str:
    namespace = stored.namespace * (stored.namespace != "default")
    return "/".join(filter(None, (stored.resource.plural, namespace, stored.name)))


def app_of(pod: dict[str, Any]) -> str:
    labels = labels_of(pod)
    return labels.get("app") or labels.get("run") or labels.get("k8s-app") or ""


_VARIABLES: dict[str, Callable[[Observer, str], Any]] = {
    "apps": Observer._apps, "objects": Observer._objects, "nodes": Observer._nodes, "leaders": Observer._leaders,
    "etcd": Observer._etcd, "work": Observer._shares, "traffic": Observer._traffic,
    "logs": Observer._logs, "files": Observer._files, "can": Observer._can,
    "rights": lambda observer, _: ComputedMap(partial(rights_of, observer._run.projections.objects)),
    "gained": lambda observer, _: gained_rights(observer._initial, observer._objects("")),
    "ingress": lambda observer, _: observer._allowed("Ingress"),
    "egress": lambda observer, _: observer._allowed("Egress"),
    "home": lambda observer, _: ComputedMap(observer._run.terminal.home_file),
    "kubeadm": Observer._kubeadm, "components": Observer._components,
    "initial": lambda observer, _: observer._initial,
    "original": lambda observer, _: ComputedMap(observer._is_original),
    "requests": lambda observer, _: observer._requests, "last": lambda observer, _: observer.last(),
    "saved": lambda observer, _: observer.saved, "printed": lambda observer, _: observer.printed(),
    "seconds": lambda observer, _: (observer._run.kernel.now_ns - observer.began_ns) // SECOND,
}


def observer_of(run: SceneRun) -> Observer:
    if "observer" not in run.notes:
        run.notes["observer"] = Observer(run)
    found: Observer = run.notes["observer"]
    return found
