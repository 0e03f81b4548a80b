"""STATE: how Kubernetes keeps state."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "STATE-01", "rolling-update",
        localized("Desired state", "선언적 상태 (Desired State)"),
        localized(
            "Users declare what they want in the spec. Each change to the spec increments the object's generation.",
            "사람이 바꾸는 것은 spec뿐입니다. 바꿀 때마다 generation이 하나 오릅니다.",
        ),
    ),
    AtlasEntry(
        "STATE-02", "rolling-update",
        localized("Current state", "현재 상태 (Current State)"),
        localized(
            "Controllers record what they observe in the status, such as how many Pods are updated and ready. The "
            "status lags behind the spec.",
            "컨트롤러는 업데이트된 Pod와 준비된 Pod의 수처럼 관찰한 내용을 status에 기록합니다. status는 spec을 조금 "
            "늦게 따라갑니다.",
        ),
    ),
    AtlasEntry(
        "STATE-03", "rolling-update",
        localized("Observed state", "관찰된 상태 (Observed State)"),
        localized(
            "observedGeneration shows which version of the spec the controller has seen. If it equals the generation, "
            "the status refers to the current spec.",
            "observedGeneration은 컨트롤러가 어느 spec까지 보았는지 말합니다. generation과 같아야 status를 믿을 수 "
            "있습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-04", "rolling-update",
        localized("Transitions", "상태 전이 따라가기"),
        localized(
            "Conditions describe state transitions. A rollout is complete when the Progressing condition has the "
            "reason NewReplicaSetAvailable.",
            "컨디션이 전이를 말해 줍니다. Progressing이 NewReplicaSetAvailable이 되면 롤아웃이 끝난 "
            "것입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-05", "self-healing",
        localized("Event-driven updates", "이벤트 기반 업데이트"),
        localized(
            "When a Pod is deleted, a watch event wakes the controller. It does not need to poll.",
            "Pod가 지워졌다는 watch 이벤트가 컨트롤러를 깨웁니다. 주기적으로 훑는 것이 아닙니다.",
        ),
    ),
    AtlasEntry(
        "STATE-06", "slow-link",
        localized("Eventual consistency", "최종 일관성"),
        localized(
            "The desired, actual and reported states may differ for a while. etcd is strongly consistent, but the "
            "cluster as a whole is only eventually consistent.",
            "원하는 상태, 실제 상태, 보고된 상태는 잠시 다를 수 있습니다. etcd는 강한 일관성을, 클러스터 전체는 최종 "
            "일관성을 가집니다.",
        ),
    ),
    AtlasEntry(
        "STATE-07", "watch",
        localized("Real-time change detection", "실시간 변경 감지"),
        localized(
            "An event arrives each time an object is created, updated or deleted.",
            "만들고, 수정하고, 지우면 그때마다 이벤트가 하나씩 옵니다.",
        ),
    ),
    AtlasEntry(
        "STATE-08", "watch",
        localized("Event streams", "이벤트 스트림"),
        localized(
            "Events arrive in revision order, which is the order in which etcd applied the changes.",
            "이벤트는 리비전이 커지는 순서로 오며, 그 순서가 곧 etcd에 적용된 순서입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-09", "watch",
        localized("No need to poll", "폴링 대체"),
        localized(
            "Clients do not have to keep fetching the Pod list to find out whether anything has changed.",
            "변경이 있는지 확인하려고 Pod 목록을 계속 다시 읽을 필요가 없습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-10", "watch",
        localized("Bandwidth savings", "네트워크 대역폭 절약"),
        localized(
            "Only the changed object is sent, which takes far less bandwidth than sending the whole list.",
            "바뀐 오브젝트 하나만 옵니다. 목록 전체를 다시 읽는 것의 몇 분의 일입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-11", "scheduler-decision",
        localized("Client caches (informers)", "클라이언트 캐시 (인포머)"),
        localized(
            "The scheduler makes its decisions without querying the API server. It reads Nodes and Pods from a cache "
            "that is kept up to date by watches.",
            "스케줄러는 결정하면서 아무것도 묻지 않습니다. 노드와 Pod가 watch로 채워진 캐시에 있기 때문입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-12", "relist",
        localized("Reconnect and resync", "재연결과 재동기화"),
        localized(
            "An interrupted watch resumes from the last resourceVersion it saw. If that version is too old (410 "
            "Gone), the client fetches the list again.",
            "끊긴 watch는 마지막 resourceVersion부터 잇습니다. 너무 오래되어 410 Gone을 받으면 목록부터 다시 읽습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-13", "two-writers",
        localized("Optimistic concurrency", "낙관적 동시성 제어"),
        localized(
            "Reading an object does not lock it. Instead, a write checks that the object's version has not changed "
            "since it was read.",
            "읽을 때 잠그지 않습니다. 쓸 때 읽은 버전 그대로인지 확인합니다.",
        ),
    ),
    AtlasEntry(
        "STATE-14", "two-writers",
        localized("Conflict detection and resolution", "충돌 감지와 해결"),
        localized(
            "The second writer gets 409 Conflict, so it rereads the object, reapplies its change and tries again.",
            "늦은 쪽은 409 Conflict를 받고, 다시 읽어 수정한 뒤 다시 씁니다.",
        ),
    ),
    AtlasEntry(
        "STATE-15", "two-writers",
        localized("resourceVersion", "resourceVersion"),
        localized(
            "Every change gives an object a new resourceVersion, which is its etcd revision. Clients compare versions "
            "to tell whether the object has changed.",
            "오브젝트가 바뀔 때마다 새 resourceVersion을 받으며, 이 값은 etcd의 리비전입니다. 클라이언트는 이를 "
            "비교해 변경 여부를 압니다.",
        ),
    ),
    AtlasEntry(
        "STATE-16", "two-writers",
        localized("Conditional updates", "조건부 업데이트"),
        localized(
            "A PUT with a resourceVersion or a DELETE with preconditions is rejected if the object has changed.",
            "PUT은 resourceVersion을, DELETE는 preconditions를 조건으로 달 수 있습니다. 조건이 어긋나면 거부됩니다.",
        ),
    ),
    AtlasEntry(
        "STATE-17", "atomic-claim",
        localized("Atomic operations", "원자적 연산"),
        localized(
            "A transaction writes either all of its keys or none of them. In the simulation, one transaction stores a "
            "Service and reserves its address. A real API server uses two separate writes.",
            "트랜잭션은 키를 모두 쓰거나 하나도 쓰지 않습니다. 시뮬레이션에서는 Service 저장과 주소 예약이 한 "
            "트랜잭션이지만, 실제 API 서버는 두 번에 나누어 씁니다.",
        ),
    ),
    AtlasEntry(
        "STATE-18", "two-writers",
        localized("No lost updates", "데이터 경합 방지"),
        localized(
            "Two simultaneous PATCH requests both take effect, because the API server retries its conditional write "
            "after a conflict.",
            "같은 순간에 온 두 PATCH도 둘 다 남습니다. API 서버가 조건부 쓰기를 되풀이해 어느 쪽도 덮어쓰지 않습니다.",
        ),
    ),
)
