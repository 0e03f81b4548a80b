"""Three container runtimes next to each other: containerd, CRI-O, and Docker Engine."""

from dataclasses import replace

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

WORKERS = {"containerd": "worker-1", "cri-o": "worker-2", "docker": "worker-3"}
FULL = "docker.io/library/nginx:1.27"
LINES = {
    "nodes": "kubectl get nodes -o custom-columns=NAME:.metadata.name,RUNTIME:.status.nodeInfo.containerRuntimeVersion",
    "pods": "kubectl get pods",
}
_type = terminal.typed(LINES)


def _config() -> ClusterConfig:
    config = default_config()
    runtimes = {worker: runtime for runtime, worker in WORKERS.items()}
    workers = (replace(worker, runtime=runtimes.get(worker.name, "containerd")) for worker in config.workers)
    return config.replace(name="runtimes", workers=tuple(workers))


def _create(run: SceneRun) -> None:
    run.actions.apply([
        *(manifests.pod(f"on-{runtime}", image=FULL, nodeName=worker) for runtime, worker in WORKERS.items()),
        manifests.pod("short-name", image="nginx:1.27", nodeName=WORKERS["cri-o"]),
    ])


def _restarts(run: SceneRun, name: str) -> int:
    return int(dig(state.stored(run, PODS, name), "status", "containerStatuses", 0, "restartCount", default=0))


def _crash(run: SceneRun) -> None:
    for name in ("worker-1/containerd", "worker-3/dockerd"):
        run.actions.fault("crash-process", component=name)


def _restart(run: SceneRun) -> None:
    for name in ("worker-1/containerd", "worker-3/dockerd"):
        run.actions.fault("restart-process", component=name)


def _pods(*runtimes: str) -> list[focus.Mark]:
    return [focus.pod(f"on-{runtime}") for runtime in runtimes]


SCENE = Scene(
    id="container-runtimes",
    title=localized("Three container runtimes"),
    text=localized("containerd, CRI-O and Docker Engine run the same Pods but behave slightly differently."),
    config=_config,
    steps=(
        *_type("nodes"),
        Expect("the nodes name their runtimes", lambda run: all(
            f"{name}://" in output(run, "nodes") for name in WORKERS)),
        START,
        Do("create Pods on all three", _create),
        Wait("they run", lambda run: all(state.ready_pods(run, f"on-{runtime}") for runtime in WORKERS)),
        say("The kubelet talks to every runtime through CRI. Docker Engine needs an adapter for this.",
            focus.picture("runtimes", *_pods(*WORKERS))),
        *_type("pods"),
        Expect("the short name is refused", lambda run: "ImageInspectError" in output(run, "pods")),
        say("Here, CRI-O does not guess the registry: the full image name works, but the short one fails.",
            focus.picture("runtimes", *_pods("cri-o"), focus.pod("short-name"), "detail:image")),
        Do("crash two daemons", _crash),
        Wait("Docker's container has ended", lambda run: not run.kernel.hosts["worker-3"].processes["dockerd"].alive),
        say("Two runtimes crash. The containerd container keeps running, but the Docker container stops.",
            focus.picture("runtimes", *_pods("containerd", "docker"))),
        Do("start them again", _restart),
        Wait("Docker's container runs again",
             lambda run: _restarts(run, "on-docker") == 1 and state.ready_pods(run, "on-docker"), 180 * SECOND),
        Expect("containerd's did not restart", lambda run: _restarts(run, "on-containerd") == 0),
        say("Both runtimes are back. Only the Docker container had to be restarted.",
            focus.picture("runtimes", *_pods("containerd", "docker"), "detail:restarts")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
