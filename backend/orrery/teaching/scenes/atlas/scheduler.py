"""SCHED: kube-scheduler."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "SCHED-01", "scheduler-decision",
        localized("Places Pods on nodes", "Pod를 노드에 배치"),
        localized(
            "Takes Pods without a nodeName from its queue, one at a time, and chooses a node for each. The kubelet "
            "then starts them.",
            "nodeName이 비어 있는 Pod를 큐에서 하나씩 꺼내 노드를 정합니다. 컨테이너를 시작하는 것은 kubelet입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-02", "scheduler-decision",
        localized("Reads resource requirements", "리소스 요구사항 분석"),
        localized(
            "Adds up the containers' requests and compares the total with the node's remaining allocatable resources. "
            "Actual usage is ignored.",
            "컨테이너의 requests를 더해 노드의 남은 allocatable과 비교합니다. 실제 사용량이 아니라 요청량이 "
            "기준입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-03", "scheduler-decision",
        localized("The selection algorithm", "노드 선택 알고리즘"),
        localized(
            "The scheduler filters the nodes, scores them and picks one. Each plugin's verdict is recorded for every "
            "node. In the Explain view, you can repeat the decision for your own cluster and see the effect of "
            "changing a weight or a label.",
            "필터로 거르고 점수로 순위를 매겨 하나를 고릅니다. 노드마다 어느 플러그인이 무엇을 말했는지 남습니다. 배치 "
            "분석 화면에서는 직접 적은 클러스터로 같은 결정을 해 보고 가중치나 레이블을 바꿔 견줄 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-04", "pod-affinity",
        localized("Affinity and anti-affinity", "어피니티와 안티어피니티"),
        localized(
            "A Pod can ask to be placed near some Pods or away from others. The topology key defines what counts as "
            "near, such as the same node or zone.",
            "Pod를 특정 Pod 가까이에 두거나 떨어뜨려 놓을 수 있습니다. 같은 노드인지 같은 존인지, 가까움의 기준은 "
            "토폴로지 키가 정합니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-05", "taints",
        localized("Taints and tolerations", "테인트와 톨러레이션"),
        localized(
            "A taint keeps Pods off a node unless they tolerate it. When the taint is removed, the scheduler "
            "immediately retries the waiting Pods.",
            "노드의 테인트는 Pod를 밀어내고, Pod의 톨러레이션은 그것을 견딥니다. 테인트가 사라지면 기다리던 Pod를 "
            "곧바로 다시 시도합니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-06", "preemption",
        localized("Priority and preemption", "우선순위와 선점"),
        localized(
            "If there is no room for a Pod, the scheduler evicts lower-priority Pods and records the node in "
            "nominatedNodeName. It evicts as few as possible, starts with the least important, and respects "
            "PodDisruptionBudgets if it can.",
            "자리가 없으면 우선순위가 낮은 Pod를 축출하고 그 노드를 기록합니다(nominatedNodeName). 되도록 적게, 덜 "
            "중요한 것부터, PodDisruptionBudget을 어기지 않게 고릅니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-07", "custom-scheduler",
        localized("Custom schedulers", "커스텀 스케줄러"),
        localized(
            "kube-scheduler ignores Pods with a different schedulerName. Any client with permission to create "
            "pods/binding can schedule them, such as a second kube-scheduler running as a Deployment. You can also "
            "customize the existing scheduler with profiles, extenders and plugins. There are separate scenes for "
            "extenders and plugins.",
            "schedulerName이 다른 Pod는 kube-scheduler가 건드리지 않습니다. pods/binding을 만들 권한만 있으면 누구든 "
            "스케줄러가 될 수 있습니다. 두 번째 kube-scheduler를 Deployment로 띄우거나, 프로필·익스텐더·플러그인으로 "
            "지금 것을 바꿀 수도 있습니다. 익스텐더와 플러그인에는 저마다 장면이 하나씩 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-08", "scheduler-decision",
        localized("Step 1: filtering (predicates)", "1단계: 필터링 (Predicates)"),
        localized(
            "Rules out unsuitable nodes and gives a reason for each. Predicates are now called Filter plugins. The "
            "Scheduling view maps the old names to the new ones.",
            "들어갈 수 없는 노드를 이유와 함께 뺍니다. Predicates는 옛 이름이고, 지금은 스케줄링 프레임워크의 Filter "
            "플러그인입니다. 옛 이름이 저마다 무엇이 되었는지는 스케줄링 화면에 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-09", "scheduler-decision",
        localized("Step 2: scoring (priorities)", "2단계: 점수 매기기 (Priorities)"),
        localized(
            "Each plugin gives every remaining node a score from 0 to 100. The scores are weighted and added up. "
            "Priorities are now called Score plugins.",
            "남은 노드마다 플러그인이 0~100점을 주고 가중치를 곱해 더합니다. Priorities는 옛 이름이고, 지금은 Score "
            "플러그인입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-10", "scheduler-decision",
        localized("Step 3: picking the node", "3단계: 최적 노드 선택"),
        localized(
            "The node with the highest total wins. Ties are broken at random.",
            "총점이 가장 높은 노드를 고르고, 같으면 그중에서 무작위로 고릅니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-11", "scheduler-decision",
        localized("Step 4: creating the binding", "4단계: 바인딩 요청 생성"),
        localized(
            "Instead of editing the Pod, the scheduler creates a small object called a Binding. While waiting for "
            "confirmation, it assumes that the Pod is already on the node.",
            "결과는 Pod를 수정하는 것이 아니라 Binding이라는 작은 오브젝트입니다. 확인을 기다리는 동안 Pod는 그 "
            "노드에 있는 것으로 칩니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-12", "scheduler-decision",
        localized("Step 5: sending it to the API server", "5단계: API 서버에 전송"),
        localized(
            "The scheduler sends one POST to pods/binding and never contacts the node. The kubelet learns of the Pod "
            "through its watch.",
            "pods/binding에 POST 한 번을 보냅니다. 노드에는 아무 말도 하지 않으며, kubelet은 watch로 압니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-13", "scheduler-decision",
        localized("Resource-based scheduling", "리소스 기반 스케줄링"),
        localized(
            "NodeResourcesFit rules out nodes without enough room (Insufficient cpu). Nodes score higher if they have "
            "more free capacity and a better balance of CPU and memory requests.",
            "NodeResourcesFit이 모자란 노드를 빼고(Insufficient cpu), 덜 찬 노드와 CPU·메모리가 고르게 차는 노드에 "
            "점수를 줍니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-14", "node-affinity",
        localized("Node affinity", "노드 어피니티"),
        localized(
            "Required rules filter nodes, and preferred rules add to their scores. Running Pods are not affected.",
            "required 조건은 필터가 되고 preferred 조건은 점수가 됩니다. 실행 중인 Pod에는 영향을 주지 않습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-15", "pod-affinity",
        localized("Pod (anti-)affinity", "Pod (안티)어피니티"),
        localized(
            "Anti-affinity works both ways: a running Pod's rule can also keep a new Pod away.",
            "안티어피니티는 양방향으로 적용됩니다. 실행 중인 Pod의 규칙도 새 Pod를 막을 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-16", "taints",
        localized("Taint-based policies", "테인트 기반 정책"),
        localized(
            "If every node has a NoSchedule taint, a Pod without a matching toleration stays Pending. The reason "
            "appears in its conditions and in an Event.",
            "모든 노드에 NoSchedule 테인트가 있으면 톨러레이션이 없는 Pod는 Pending으로 남고, 컨디션과 이벤트에 "
            "이유가 적힙니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-17", "topology-spread",
        localized("Topology spread", "토폴로지 분산"),
        localized(
            "Spreads Pods evenly across zones, nodes or other domains, either as a strict rule (DoNotSchedule) or as "
            "a preference (ScheduleAnyway).",
            "존이나 노드마다 같은 종류의 Pod 수가 고르게 되도록 합니다. 지켜야 할 규칙(DoNotSchedule)이거나 "
            "점수(ScheduleAnyway)입니다.",
        ),
    ),
    AtlasEntry(
        "SCHED-18", "priority-classes",
        localized("Priority classes", "우선순위 클래스"),
        localized(
            "A Pod gets its priority from its PriorityClass when it is created, and the queue is sorted by priority. "
            "With preemptionPolicy: Never, a Pod can move ahead in the queue but never evicts other Pods.",
            "PriorityClass의 값은 Pod를 만들 때 정해지고 큐의 순서가 됩니다. preemptionPolicy가 Never이면 앞서기는 "
            "해도 다른 Pod를 축출하지 않습니다.",
        ),
    ),
)
