"""All components talk to the API server, and only the API server talks to etcd."""

from orrery.kernel import MINUTE, MessageSent, localized
from orrery.scenes import focus, manifests, state, trace
from orrery.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

API_SERVER, BALANCER, ETCD = "kube-apiserver", "load-balancer", "etcd"
ROLES = ("kube-scheduler", "kube-controller-manager", ETCD)
# Messages on a node for its own Pods do not count, nor does opening a connection.
ELSEWHERE = {"cri", "cni", "csi", "image", "dns", "probe", "tcp"}


def _names(event: MessageSent) -> tuple[str, str]:
    """The kinds of component at both ends, such as ("kubelet", "load-balancer")."""
    return event.source.partition("/")[2], event.target.partition("/")[2]


def _begin(run: SceneRun) -> None:
    trace.listen(run, MessageSent)
    run.actions.apply([manifests.deployment("visitor")])


def _through_the_door(run: SceneRun) -> bool:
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
    id="one-door",
    title=localized("Everything goes through the API server", "모든 길은 API 서버로"),
    text=localized(
        "We check every message while a Deployment starts: components never talk to each other directly.",
        "Deployment가 만들어지는 동안 오간 메시지를 모두 확인합니다. 컴포넌트끼리 직접 주고받은 메시지는 없습니다.",
    ),
    steps=(
        START,
        Do("listen; apply a Deployment", _begin),
        Wait("three Pods are Ready", lambda run: len(state.ready_pods(run, "visitor")) == 3, 2 * MINUTE),
        Expect("kubectl, controllers, scheduler and kubelets all asked the API server", lambda run: {
            "kubectl", "kube-controller-manager", "kube-scheduler", "kubelet"} <= _callers(run)),
        say("The scheduler never calls a kubelet. It writes to the API server, and the kubelet watches it.",
            "스케줄러는 kubelet을 직접 호출하지 않습니다. API 서버에 쓰면 kubelet이 watch로 받습니다.",
            focus.overview(focus.all_of("kube-scheduler"), focus.beside("visitor", "kubelet"), focus.pods("visitor"))),
        Expect("no request bypassed it", _through_the_door),
        say("All components meet at the API server. It is the only one that talks to etcd.",
            "모든 컴포넌트는 API 서버에서 만납니다. etcd와 통신하는 것은 API 서버뿐입니다.",
            focus.overview("component:client/kubectl", *map(focus.all_of, ROLES), focus.beside("visitor", "kubelet"))),
        Expect("only API servers spoke to etcd", lambda run: _talkers_to_etcd(run) == {API_SERVER}),
    ),
)
