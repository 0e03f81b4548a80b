"""Faults, wrong edits and their repairs, drawn from a seed."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple, get_args

from orrery.chaos.diagnosis.applications import NAMESPACE, CallingApplication, Document
from orrery.chaos.diagnosis.clicks import CLICKED, FOLLOWED_BY, click
from orrery.chaos.script import ScriptedFault
from orrery.kernel import SECOND, RandomStream
from orrery.kernel.faults import BadArgument, ContainerFault, undo_of
from orrery.machinery.objects import is_deleting
from orrery.machinery.resources import PODS
from orrery.run.facts.objects.stored import Stored
from orrery.run.simulation import Simulation
from orrery.run.trials.failures import TrialFailure

DNS = "coredns"
ON_WORKERS = ("kube-proxy", "kube-proxy", "kubelet", "containerd", "kindnetd")
ON_CONTROL_PLANES = ("etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager")


class Mishap(NamedTuple):
    """`flow`: that it began; 0: it found nothing to do, or it is a click, whose flow begins later."""

    flow: int
    repair: Callable[[], object] = lambda: None


class Saboteur(NamedTuple):
    """Does to a run what a person might do."""

    run: Simulation
    application: CallingApplication

    def fault(self, name: str, **arguments: Any) -> Mishap:
        """The fault may be refused, as for a container that is not running; so may its repair, if the Pod is gone."""
        repair, where = undo_of(name, arguments)

        def undo() -> None:
            with suppress(ValueError):
                self.run.actions.fault(repair, **where)

        try:
            return Mishap(self.run.actions.fault(name, **arguments), undo)
        except BadArgument:
            raise
        except ValueError:
            return Mishap(0)

    def break_program(self, name: str, *, fault: str) -> Mishap:
        pod = self._pod_of(name)
        return Mishap(0) if pod is None else self.fault(fault, pod=f"{pod.namespace}/{pod.name}")

    def _pod_of(self, deployment: str) -> Stored | None:
        pods = (each for each in self.run.projections.objects.all_of(PODS) if not is_deleting(each.document))
        return next((each for each in pods if each.name.startswith(f"{deployment}-")), None)

    def apart(self, *hosts: str) -> Mishap:
        return self.fault("partition", groups=[[*hosts], [each for each in self.run.kernel.hosts if each not in hosts]])

    def edit(self, kind: str, name: str, change: Callable[[Document], object]) -> Mishap:
        """It changes only its own field, so it does not repair an earlier edit."""
        right, wrong = self.application.document(kind, name), self.application.document(kind, name)
        change(wrong["spec"])
        return Mishap(self.run.actions.apply([wrong], right), lambda: self.run.actions.apply([right], wrong))

    def deny(self, name: str, direction: str) -> Mishap:
        metadata = {"name": f"deny-{name}-{direction.lower()}", "namespace": NAMESPACE}
        spec = {"podSelector": {"matchLabels": {"app": name}}, "policyTypes": [direction]}
        policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": metadata, "spec": spec}
        actions = self.run.actions
        return Mishap(actions.apply([policy]), lambda: actions.delete("networkpolicies", NAMESPACE, metadata["name"]))

    def scale_to_zero(self, namespace: str, name: str, replicas: int) -> Mishap:
        actions = self.run.actions
        return Mishap(actions.scale(namespace, name, 0), lambda: actions.scale(namespace, name, replicas))

    def delete_pod(self, name: str) -> Mishap:
        pod = self._pod_of(name)
        return Mishap(0 if pod is None else self.run.actions.delete("pods", NAMESPACE, pod.name))

    def delete_service(self, name: str) -> Mishap:
        actions, service = self.run.actions, self.application.document("Service", name)
        return Mishap(actions.delete("services", NAMESPACE, name), lambda: actions.apply([service]))

    def remove_selector(self, name: str) -> Mishap:
        return self.edit("Service", name, lambda spec: spec.update(selector=None))

    def click(self, name: str, *, action: str) -> Mishap:
        """`name`: of a worker, or of a Service and its Deployment."""
        pod, deployment = self._pod_of(name), f"object/deployments/{NAMESPACE}/{name}"
        address = {
            "cluster": "cluster", "nodes": f"host/{name}", "worker": f"host/{name}", "pods": pod.id if pod else "",
            "services": f"object/services/{NAMESPACE}/{name}", "deployments": deployment, "object": deployment,
        }[CLICKED[action]]
        click(self.run, action, address)
        return Mishap(0, lambda: click(self.run, FOLLOWED_BY.get(action, ""), address))

    def drain(self, node: str) -> Mishap:
        trials = self.run.trials
        uncordon = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": node}, "spec": {"unschedulable": False}}
        return Mishap(trials.begin(TrialFailure("drain", node, (node,)), 30), lambda: trials.change(patches=[uncordon]))


def _container(spec: Document) -> Document:
    container: Document = spec["template"]["spec"]["containers"][0]
    return container


# By kind: what it is given (see `_members`), and what it does.
KINDS: dict[str, tuple[str, Callable[..., Mishap]]] = {
    "crash-host": ("host", lambda saboteur, host: saboteur.fault("crash-host", host=host)),
    "shutdown-host": ("host", lambda saboteur, host: saboteur.fault("shutdown-host", host=host)),
    "crash-zone": ("zone", lambda saboteur, zone: saboteur.fault("crash-zone", zone=zone)),
    "isolate-zone": ("zone", lambda saboteur, zone: saboteur.fault("isolate-zone", zone=zone)),
    **{name: ("program", partial(Saboteur.break_program, fault=name)) for name in get_args(ContainerFault)},
    "isolate": ("host", Saboteur.apart),
    "split": ("workers", Saboteur.apart),
    "cut-link": ("link", lambda saboteur, a, b: saboteur.fault("cut-link", a=a, b=b)),
    "cut-one-way": ("link", lambda saboteur, a, b: saboteur.fault("cut-link", a=a, b=b, one_way=True)),
    "drop-link": ("link", lambda saboteur, a, b: saboteur.fault("drop-link", a=a, b=b, probability=0.5)),
    "slow-link": ("link", lambda saboteur, a, b: saboteur.fault("slow-link", a=a, b=b, extra_ns=2_500_000_000)),
    "crash-process": ("process", lambda saboteur, name: saboteur.fault("crash-process", component=name)),
    "hang-process": ("process", lambda saboteur, name: saboteur.fault("hang-process", component=name)),
    "fill-disk": ("worker", lambda saboteur, host: saboteur.fault("fill-disk", host=host)),
    "drain": ("worker", Saboteur.drain),
    "delete-pod": ("service", Saboteur.delete_pod),
    "delete-service": ("service", Saboteur.delete_service),
    "no-replicas": (
        "service",
        lambda saboteur, name: saboteur.edit("Deployment", name, lambda spec: spec.update(replicas=0)),
    ),
    "no-dns": ("", lambda saboteur: saboteur.scale_to_zero("kube-system", "coredns", 2)),
    "deny-ingress": ("service", lambda saboteur, name: saboteur.deny(name, "Ingress")),
    "deny-egress": ("service", lambda saboteur, name: saboteur.deny(name, "Egress")),
    "wrong-selector": (
        "service",
        lambda saboteur, name: saboteur.edit("Service", name, lambda spec: spec.update(selector={"app": "typo"})),
    ),
    "no-selector": ("service", Saboteur.remove_selector),
    "wrong-port": (
        "service",
        lambda saboteur, name: saboteur.edit("Service", name, lambda spec: spec["ports"][0].update(port=81)),
    ),
    "wrong-target-port": (
        "service",
        lambda saboteur, name: saboteur.edit("Service", name, lambda spec: spec["ports"][0].update(targetPort=81)),
    ),
    "wrong-image": (
        "service",
        lambda saboteur, name: saboteur.edit(
            "Deployment", name, lambda spec: _container(spec).update(image="nginx:nope")
        ),
    ),
}
CLICKS: dict[str, tuple[str, Callable[..., Mishap]]] = {
    f"click-{action}": ("worker" if on in ("nodes", "worker") else "service", partial(Saboteur.click, action=action))
    for action, on in CLICKED.items()
}
_LIKELY = (
    "crash-host",
    "crash-host",
    "crash-host",
    "isolate",
    "crash-process",
    "crash-process",
    "cut-link",
    "drain",
    "delete-pod",
)


def random_mishaps(
    seed: int, services: Sequence[str], workers: Sequence[str], planes: Sequence[str]
) -> list[ScriptedFault]:
    """`for_ns` 0: it is not repaired."""
    random, at_s = RandomStream(seed, "mishaps"), 0
    script = []
    for _ in range(random.between(1, 3)):
        kind = random.choice((*KINDS, *_LIKELY))
        members = _members(KINDS[kind][0], random, services, workers, planes)
        script.append(ScriptedFault(at_s * SECOND, kind, members, random.choice((0, 0, 15, 40, 65)) * SECOND))
        at_s += random.choice((6, 12, 22))
    clicking = RandomStream(seed, "clicks")
    for at_s in (3, 15, 31)[: clicking.between(1, 3)]:  # never in the same second as another mishap
        kind = clicking.choice((*CLICKS,))
        members = _members(CLICKS[kind][0], clicking, services, workers, planes)
        script.append(ScriptedFault(at_s * SECOND, kind, members, clicking.choice((0, 20, 40)) * SECOND))
    return sorted(script, key=lambda each: each.at_ns)


def _members(
    what: str, random: RandomStream, services: Sequence[str], workers: Sequence[str], planes: Sequence[str]
) -> tuple[str, ...]:
    worker, plane = random.choice(workers), random.choice(planes)
    on_worker, on_plane = f"{worker}/{random.choice(ON_WORKERS)}", f"{plane}/{random.choice(ON_CONTROL_PLANES)}"
    return {
        "": (), "worker": (worker,), "service": (random.choice(services),),
        "host": (random.choice((worker, worker, worker, worker, plane, "lb")),),
        "workers": tuple(workers[: random.between(2, len(workers))]),
        "link": (worker, random.choice([*(each for each in workers if each != worker), plane, "lb"])),
        "process": (on_worker if random.chance(0.7) else on_plane,),
        "zone": (random.choice(("zone-a", "zone-b")),),
        "program": (random.choice((*services, *services, DNS)),),
    }[what]
