"""Pods for other schedulers: we bind one by hand, then run a second scheduler."""

from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, focus, manifests, second_scheduler, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.second_scheduler import NAME

PACKED = [f"packed-{number}" for number in (1, 2, 3)]
CONFIGURATION = """apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: my-scheduler
    pluginConfig:
      - name: NodeResourcesFit
        args: {scoringStrategy: {type: MostAllocated}}
    plugins:
      score:
        disabled: [{name: "*"}]
        enabled: [{name: NodeResourcesFit}]
leaderElection: {leaderElect: false}
"""


def _apply(run: SceneRun) -> None:
    trace.listen(run, SchedulingDecision)
    run.notes["at_ns"] = run.kernel.now_ns
    run.actions.apply([manifests.pod("handmade", schedulerName=NAME)])


def _bind(run: SceneRun) -> None:
    """Binds the Pod to the last worker."""
    run.notes["node"] = state.workers(run)[-1]
    binding = {
        "apiVersion": "v1", "kind": "Binding", "metadata": {"name": "handmade", "namespace": "default"},
        "target": {"apiVersion": "v1", "kind": "Node", "name": run.notes["node"]},
    }
    api.send(run, "binding", "POST", PODS.path("default", "handmade", "binding"), binding)


def _pack(run: SceneRun) -> None:
    requests = {"resources": {"requests": {"cpu": "500m"}}}
    run.actions.apply([manifests.pod(name, schedulerName=NAME, container=requests) for name in PACKED])


def _decisions(run: SceneRun) -> list[SchedulingDecision]:
    return [each for name in PACKED for each in trace.events(run, SchedulingDecision, pod=f"default/{name}")]


def _nodes(run: SceneRun) -> list[str]:
    return [state.node_of(pod) for name in PACKED for pod in state.pods(run, name)]


def _runs_in_its_pod(run: SceneRun) -> bool:
    """Whether the process in the Deployment's Pod made every decision."""
    (pod,) = [
        found.document for found in run.projections.objects.all_of(PODS)
        if dig(found.document, "metadata", "labels", "app") == NAME and state.node_of(found.document)
    ]
    return {each.source for each in _decisions(run)} == {f"{state.node_of(pod)}/{pod['metadata']['name']}"}


SCENE = Scene(
    id="custom-scheduler",
    title=localized("Your own scheduler"),
    text=localized(
        "kube-scheduler ignores Pods with a different schedulerName. We bind one such Pod by hand, then run a second "
        "scheduler.",
    ),
    steps=(
        START,
        Do("apply a Pod for my-scheduler", _apply),
        Wait("it is stored", lambda run: state.pods(run, "handmade")),
        Wait("five seconds", lambda run: run.kernel.now_ns > run.notes["at_ns"] + 5 * SECOND),
        Expect("no scheduler decided about it", lambda run: not trace.events(
            run, SchedulingDecision, pod="default/handmade")),
        Expect("it is Pending", lambda run: not state.node_of(state.pods(run, "handmade")[0])),
        say("The Pod specifies a scheduler that is not running. kube-scheduler ignores the Pod, so it stays Pending.",
            focus.picture("schedulers", focus.pod("handmade"))),
        Do("bind it", _bind),
        Wait("201 Created", lambda run: api.code(run, "binding") == 201),
        Wait("it is Ready", lambda run: state.ready_pods(run, "handmade")),
        Expect("on the chosen node", lambda run: state.node_of(state.pods(run, "handmade")[0]) == run.notes["node"]),
        say("Even a person can act as the scheduler: the admin posts a Binding, and the Pod runs on the chosen node.",
            focus.picture("schedulers", focus.pod("handmade"))),
        Do("apply the second scheduler", lambda run: run.actions.apply(second_scheduler.documents(CONFIGURATION))),
        Wait("it runs", lambda run: state.ready_pods(run, NAME), 60 * SECOND, aside=True),
        Do("apply three Pods for it", _pack),
        Wait("they are Ready", lambda run: all(state.ready_pods(run, name) for name in PACKED), 60 * SECOND),
        Expect("it decided about each, in its Pod", _runs_in_its_pod),
        Expect("all on one node", lambda run: len(dict.fromkeys(_nodes(run))) == 1),
        say("Now my-scheduler is running. It follows its own rules and packs all three Pods onto one node.",
            focus.picture("schedulers", *map(focus.pods, PACKED))),
    ),
)
