"""ARCH: the whole."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "ARCH-01", "first-deployment",
        localized("API server", "API 서버"),
        localized(
            "Handles every API request. Components coordinate through it instead of calling each other directly.",
            "모든 API 요청을 처리합니다. 컴포넌트는 서로 직접 호출하지 않고 API 서버를 거칩니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-02", "leader-crash",
        localized("etcd cluster", "etcd 클러스터"),
        localized(
            "Stores the cluster's state, which is replicated by Raft. If one member fails, the others carry on.",
            "클러스터의 상태를 Raft로 복제해 보관합니다. 멤버 하나가 죽어도 이어 갑니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-03", "scheduler-decision",
        localized("Scheduler", "스케줄러"),
        localized("Picks a node for each new Pod and binds the Pod to it.", "새 Pod마다 노드를 골라 바인딩합니다."),
    ),
    AtlasEntry(
        "ARCH-04", "self-healing",
        localized("Controller manager", "컨트롤러 매니저"),
        localized(
            "Runs the controllers, which compare the desired state with the current state and correct any difference.",
            "원하는 상태와 현재 상태를 비교하고 차이를 줄이는 컨트롤러들을 실행합니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-05", "load-balancer",
        localized("Cloud controller manager", "클라우드 컨트롤러 매니저"),
        localized(
            "Provisions cloud load balancers and routes, labels Nodes with their zones, and removes a Node when its "
            "machine is deleted.",
            "클라우드에 로드 밸런서와 경로를 요청하고, 노드에 존을 적고, 머신이 사라진 노드를 지웁니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-06", "worker-crash",
        localized("kubelet", "kubelet"),
        localized(
            "The agent on each node. It runs Pods, reports their status and renews a Lease to show that the node is "
            "alive.",
            "노드의 에이전트입니다. Pod를 실행하고 상태를 보고하며, Lease로 살아 있음을 알립니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-07", "service",
        localized("kube-proxy", "kube-proxy"),
        localized(
            "Runs on every node, watches Services and EndpointSlices, and writes the rules that route Service traffic "
            "to Pods.",
            "모든 노드에서 Service와 EndpointSlice를 watch로 따라가며 Service 주소를 Pod 주소로 바꾸는 규칙을 씁니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-08", "pod-life",
        localized("Container runtime", "컨테이너 런타임"),
        localized(
            "Handles the kubelet's CRI calls to create sandboxes, pull images and start containers.",
            "kubelet의 CRI 호출을 받아 샌드박스를 만들고 이미지를 받아 컨테이너를 시작합니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-09", "cluster-dns",
        localized("DNS add-on", "DNS 애드온"),
        localized(
            "CoreDNS resolves Service names. It runs as a Deployment in kube-system, behind the kube-dns Service.",
            "CoreDNS가 Service 이름을 주소로 바꿔 줍니다. kube-system의 Deployment로, kube-dns Service 뒤에서 "
            "실행됩니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-10", "dashboard",
        localized("Dashboard add-on", "대시보드 애드온"),
        localized(
            "A web interface that shows the API objects its user has permission to see.",
            "API 서버에서 받은 오브젝트를 사용자의 권한만큼 보여 주는 웹 페이지입니다.",
        ),
    ),
    AtlasEntry(
        "ARCH-11", "monitoring",
        localized("Monitoring add-on", "모니터링 애드온"),
        localized(
            "Prometheus collects metrics from all components and raises alerts. Alertmanager sends the notifications.",
            "Prometheus가 모든 컴포넌트의 메트릭을 모아 규칙에 따라 알림을 내고, Alertmanager가 사람에게 전합니다.",
        ),
    ),
)
