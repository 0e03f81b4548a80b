"""A Deployment, from kubectl to its running containers."""

from orrery.kernel import SECOND, MessageSent, localized
from orrery.machinery.resources import DEPLOYMENTS
from orrery.teaching.scenes import api, focus, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

KUBECTL = "component:client/kubectl"
API_SERVER, BALANCER, ETCD = "kube-apiserver", "load-balancer", "etcd"
ROLES = ("kube-scheduler", "kube-controller-manager", ETCD)
# Messages on a node for its own Pods do not count, nor does opening a connection.
ELSEWHERE = {"cri", "cni", "csi", "image", "dns", "probe", "tcp"}


def _names(event: MessageSent) -> tuple[str, str]:
    """The kinds of component at both ends, such as ("kubelet", "load-balancer")."""
    return event.source.partition("/")[2], event.target.partition("/")[2]


def _all_through_the_api(run: SceneRun) -> bool:
    """Whether every message between different components goes to or from the API server or its load balancer."""
    pairs = [{*_names(event)} for event in trace.events(run, MessageSent) if event.protocol not in ELSEWHERE]
    return all(len(pair) == 1 or API_SERVER in pair or BALANCER in pair for pair in pairs)


def _talkers_to_etcd(run: SceneRun) -> set[str]:
    return {
        name for event in trace.events(run, MessageSent, protocol="etcd") for name in _names(event) if name != ETCD
    }


def _callers(run: SceneRun) -> set[str]:
    """The components that sent requests to the API server."""
    return {
        event.source.partition("/")[2] for event in trace.events(run, MessageSent, protocol="api", part="request")
    }


SCENE = Scene(
    id="first-deployment",
    title=localized("The first Deployment"),
    text=localized(
        "kubectl creates a Deployment. The API server, etcd, the controllers, the scheduler and the kubelets work "
        "together to start the Deployment's Pods.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, MessageSent)),
        START,
        Do("create a Deployment of three",
           lambda run: api.send(run, "web", "POST", DEPLOYMENTS.path("default"), manifests.deployment("web"))),
        Wait("kubectl has its answer", lambda run: api.code(run, "web") == 201),
        say("kubectl submits a Deployment. The API server stores it in etcd and responds.",
            focus.overview(KUBECTL, focus.all_of("etcd"))),
        Wait("a Pod exists", lambda run: state.pods(run, "web")),
        say("The controller manager sees the Deployment and creates a ReplicaSet, then the first of three Pods.",
            focus.overview(focus.leader("kube-controller-manager"), focus.pods("web"), whole=True)),
        Wait("all have a node", lambda run: sum(bool(state.node_of(pod)) for pod in state.pods(run, "web")) == 3),
        say("The scheduler sees the new Pods and binds each one to a node.",
            focus.overview(focus.leader("kube-scheduler"), focus.pods("web"), whole=True)),
        Wait("all three are Ready", lambda run: len(state.ready_pods(run, "web")) == 3, 120 * SECOND),
        Expect("each is on a worker",
               lambda run: {state.node_of(pod) for pod in state.pods(run, "web")} <= {*state.workers(run)}),
        say("Each kubelet tells its runtime to start the container, then reports that the Pod is running.",
            focus.overview(focus.beside("web", "kubelet"), focus.beside("web", "containerd"), focus.pods("web"),
                           whole=True)),
        Expect("kubectl, controllers, scheduler and kubelets all asked the API server", lambda run: {
            "kubectl", "kube-controller-manager", "kube-scheduler", "kubelet"} <= _callers(run)),
        Expect("no request bypassed it", _all_through_the_api),
        Expect("only API servers spoke to etcd", lambda run: _talkers_to_etcd(run) == {API_SERVER}),
        say("The components coordinate through the API server, which is the only one that talks to etcd.",
            focus.overview(KUBECTL, *map(focus.all_of, ROLES), focus.beside("web", "kubelet"), whole=True)),
    ),
)
