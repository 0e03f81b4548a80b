"""SCHED: kube-scheduler."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "SCHED-01", "scheduler-decision",
        localized("Places Pods on nodes", "Pod를 노드에 배치"),
        localized(
            "Takes Pods without a nodeName from its queue, one at a time, and chooses a node. The kubelet starts them.",
            "nodeName이 비어 있는 Pod를 큐에서 하나씩 꺼내 노드를 정합니다. 컨테이너를 시작하는 것은 kubelet입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-02", "scheduler-decision",
        localized("Reads resource requirements", "리소스 요구사항 분석"),
        localized(
            "Adds up the containers' requests, and compares them with what is left of the node's allocatable. Actual "
            "usage does not count.",
            "컨테이너의 requests를 더해 노드의 남은 allocatable과 비교합니다. 실제 사용량이 아니라 요청량이 "
            "기준입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-03", "scheduler-decision",
        localized("The selection algorithm", "노드 선택 알고리즘"),
        localized(
            "Filter, score, choose. For every node the verdict of each plugin is kept. The view Explain repeats the "
            "decision for your own cluster, and compares what a weight or a label changes.",
            "필터로 거르고 점수로 순위를 매겨 하나를 고릅니다. 노드마다 어느 플러그인이 무엇을 말했는지 남습니다. 배치 "
            "분석 화면에서는 직접 적은 클러스터로 같은 결정을 해 보고 가중치나 레이블을 바꿔 견줄 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-04", "pod-affinity",
        localized("Affinity and anti-affinity", "어피니티와 안티어피니티"),
        localized(
            "The choice depends on where other Pods are: close to some, away from others, by the domains of a topology "
            "key.",
            "다른 Pod가 어디에 있는지를 보고 자리를 정합니다. 곁에 있어야 할 Pod와 떨어져 있어야 할 Pod를 토폴로지 "
            "키로 나눕니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-05", "taints",
        localized("Taints and tolerations", "테인트와 톨러레이션"),
        localized(
            "A taint keeps Pods off a node unless they tolerate it. When the taint is removed, waiting Pods are tried "
            "again at once.",
            "노드의 테인트는 Pod를 밀어내고, Pod의 톨러레이션은 그것을 견딥니다. 테인트가 사라지면 기다리던 Pod를 "
            "곧바로 다시 시도합니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-06", "preemption",
        localized("Priority and preemption", "우선순위와 선점"),
        localized(
            "If there is no room, Pods of lower priority are evicted, and the node is noted as nominatedNodeName. The "
            "scheduler evicts as few as possible, the least important first, and respects PodDisruptionBudgets if it "
            "can.",
            "자리가 없으면 우선순위가 낮은 Pod를 내보내고 그 노드를 점찍어 둡니다(nominatedNodeName). 되도록 적게, 덜 "
            "중요한 것부터, PodDisruptionBudget을 어기지 않게 고릅니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-07", "custom-scheduler",
        localized("Custom schedulers", "커스텀 스케줄러"),
        localized(
            "kube-scheduler leaves Pods of another schedulerName alone. Any client that may create pods/binding can be "
            "their scheduler: a second kube-scheduler as a Deployment, or the one there is, with profiles, extenders "
            "and your own plugins. Extenders and plugins have a scene each.",
            "schedulerName이 다른 Pod는 kube-scheduler가 건드리지 않습니다. pods/binding을 만들 권한만 있으면 누구든 "
            "스케줄러가 될 수 있습니다. 두 번째 kube-scheduler를 Deployment로 띄우거나, 프로필·익스텐더·플러그인으로 "
            "지금 것을 바꿀 수도 있습니다. 익스텐더와 플러그인에는 저마다 장면이 하나씩 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-08", "scheduler-decision",
        localized("Step 1: filtering (predicates)", "1단계: 필터링 (Predicates)"),
        localized(
            "Removes nodes that do not fit, each with a reason. Predicates is the old name: they are Filter plugins "
            "now. The view Schedule shows what became of each.",
            "들어갈 수 없는 노드를 이유와 함께 뺍니다. Predicates는 옛 이름이고, 지금은 스케줄링 프레임워크의 Filter "
            "플러그인입니다. 옛 이름이 저마다 무엇이 되었는지는 스케줄링 화면에 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-09", "scheduler-decision",
        localized("Step 2: scoring (priorities)", "2단계: 점수 매기기 (Priorities)"),
        localized(
            "Each plugin gives every node 0 to 100 points. They are weighted and added up. Priorities is the old name: "
            "they are Score plugins now.",
            "남은 노드마다 플러그인이 0~100점을 주고 가중치를 곱해 더합니다. Priorities는 옛 이름이고, 지금은 Score "
            "플러그인입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-10", "scheduler-decision",
        localized("Step 3: picking the node", "3단계: 최적 노드 선택"),
        localized(
            "The node with the highest total wins. Between equal nodes the choice is random.",
            "총점이 가장 높은 노드를 고르고, 같으면 그중에서 무작위로 고릅니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-11", "scheduler-decision",
        localized("Step 4: making the binding", "4단계: 바인딩 요청 생성"),
        localized(
            "The scheduler does not change the Pod. It creates a small object, a Binding, and until that is confirmed "
            "it assumes that the Pod is on the node.",
            "결과는 Pod를 고치는 것이 아니라 Binding이라는 작은 오브젝트입니다. 확인을 기다리는 동안 Pod는 그 노드에 "
            "있는 것으로 칩니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-12", "scheduler-decision",
        localized("Step 5: sending it to the API server", "5단계: API 서버에 전송"),
        localized(
            "One POST to pods/binding. The node is not told directly: its kubelet learns of the Pod through its watch.",
            "pods/binding에 POST 한 번을 보냅니다. 노드에는 아무 말도 하지 않으며, kubelet은 watch로 압니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-13", "scheduler-decision",
        localized("Scheduling by resources", "리소스 기반 스케줄링"),
        localized(
            "NodeResourcesFit removes nodes without enough room (Insufficient cpu). Emptier and more evenly used nodes "
            "get more points.",
            "NodeResourcesFit이 모자란 노드를 빼고(Insufficient cpu), 덜 찬 노드와 CPU·메모리가 고르게 차는 노드에 "
            "점수를 줍니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-14", "node-affinity",
        localized("Node affinity", "노드 어피니티"),
        localized(
            "Required rules work as filters, preferred rules as scores. Running Pods are not affected.",
            "required 조건은 필터가 되고 preferred 조건은 점수가 됩니다. 이미 도는 Pod에는 영향을 주지 않습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-15", "pod-affinity",
        localized("Pod (anti-)affinity", "Pod (안티)어피니티"),
        localized(
            "Anti-affinity works both ways: a rule of a running Pod can also keep a new Pod away.",
            "안티어피니티는 양쪽으로 걸립니다. 이미 도는 Pod가 싫다고 하면 새 Pod는 그 노드에 갈 수 없습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-16", "taints",
        localized("Policy by taints", "테인트 기반 정책"),
        localized(
            "With a NoSchedule taint on every node a Pod stays Pending. Its condition and an Event say why.",
            "모든 노드에 NoSchedule 테인트가 있으면 Pod는 Pending으로 남고, 조건과 이벤트에 이유가 적힙니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-17", "topology-spread",
        localized("Topology spread", "토폴로지 분산"),
        localized(
            "Spreads Pods evenly over zones, nodes or other domains, as a strict rule (DoNotSchedule) or as a score "
            "(ScheduleAnyway).",
            "존이나 노드마다 같은 종류의 Pod 수가 고르게 되도록 합니다. 지켜야 할 규칙(DoNotSchedule)이거나 "
            "점수(ScheduleAnyway)입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-18", "priority-classes",
        localized("Priority classes", "우선순위 클래스"),
        localized(
            "A Pod gets its class's value when it is created, and the queue is sorted by it. With preemptionPolicy "
            "Never it comes first, but evicts no other Pod.",
            "PriorityClass의 값은 Pod를 만들 때 정해지고 큐의 순서가 됩니다. preemptionPolicy가 Never이면 앞서기는 "
            "해도 아무도 내보내지 않습니다.",
        ),
    ),
)
