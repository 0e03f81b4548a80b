"""A Deployment, from kubectl to its running containers."""

from orrery.kernel import SECOND, localized
from orrery.machinery.resources import DEPLOYMENTS
from orrery.scenes import api, focus, manifests, state
from orrery.scenes.scene import START, Do, Expect, Scene, Wait, say

KUBECTL = "component:client/kubectl"

SCENE = Scene(
    id="first-deployment",
    title=localized("The first Deployment", "첫 Deployment"),
    text=localized(
        "kubectl creates a Deployment. The API server, etcd, controllers, the scheduler and kubelets act in turn until "
        "its Pods run.",
        "kubectl이 Deployment를 만듭니다. API 서버, etcd, 컨트롤러, 스케줄러, kubelet이 차례로 움직여 Pod가 "
        "실행됩니다.",
    ),
    steps=(
        START,
        Do("create a Deployment of three",
           lambda run: api.send(run, "web", "POST", DEPLOYMENTS.path("default"), manifests.deployment("web"))),
        Wait("kubectl has its answer", lambda run: api.code(run, "web") == 201),
        say("kubectl asks for a Deployment. The API server stores it in etcd, and answers.",
            "kubectl이 Deployment를 요청합니다. API 서버가 etcd에 저장하고 응답합니다.",
            focus.overview(KUBECTL, focus.all_of("etcd"))),
        Wait("three Pods exist", lambda run: len(state.pods(run, "web")) == 3),
        say("The controller manager sees it, and creates a ReplicaSet and three Pods.",
            "컨트롤러 매니저가 이를 보고 ReplicaSet과 Pod 세 개를 만듭니다.",
            focus.overview(focus.leader("kube-controller-manager"), focus.pods("web"), whole=True)),
        Wait("all have a node", lambda run: all(map(state.node_of, state.pods(run, "web")))),
        say("The scheduler learns of the Pods, and binds each to a node.",
            "스케줄러가 새 Pod를 알게 되고, 각 Pod를 노드에 바인딩합니다.",
            focus.overview(focus.leader("kube-scheduler"), focus.pods("web"), whole=True)),
        Wait("all three are Ready", lambda run: len(state.ready_pods(run, "web")) == 3, 120 * SECOND),
        Expect("each is on a worker",
               lambda run: {state.node_of(pod) for pod in state.pods(run, "web")} <= {*state.workers(run)}),
        say("Each kubelet has its runtime start the container, and reports that the Pod is running.",
            "각 kubelet이 런타임으로 컨테이너를 시작하고, Pod가 실행 중이라고 보고합니다.",
            focus.overview(focus.beside("web", "kubelet"), focus.beside("web", "containerd"), focus.pods("web"),
                           whole=True)),
    ),
)
