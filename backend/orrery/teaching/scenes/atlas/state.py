"""STATE: how Kubernetes keeps state."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "STATE-01", "rolling-update",
        localized("Desired state", "선언적 상태 (Desired State)"),
        localized(
            "People change the spec. Each change raises the generation by one.",
            "사람이 바꾸는 것은 spec뿐입니다. 바꿀 때마다 generation이 하나 오릅니다.",
        ),
    ),
    AtlasEntry(
        "STATE-02", "rolling-update",
        localized("Current state", "현재 상태 (Current State)"),
        localized(
            "Controllers write into the status what they see, such as how many Pods are updated and ready. It follows "
            "the spec with a delay.",
            "status는 컨트롤러가 본 것을 적는 곳입니다. 새 이미지의 Pod가 몇인지, 준비된 것이 몇인지가 원하는 것을 "
            "뒤따라갑니다.",
        ),
    ),
    AtlasEntry(
        "STATE-03", "rolling-update",
        localized("Observed state", "관찰된 상태 (Observed State)"),
        localized(
            "observedGeneration tells which spec the controller has seen. If it equals the generation, the status is "
            "up to date.",
            "observedGeneration은 컨트롤러가 어느 spec까지 보았는지 말합니다. generation과 같아야 status를 믿을 수 "
            "있습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-04", "rolling-update",
        localized("Transitions", "상태 전이 따라가기"),
        localized(
            "Conditions describe them. When Progressing has the reason NewReplicaSetAvailable, the rollout is done.",
            "컨디션이 전이를 말해 줍니다. Progressing이 NewReplicaSetAvailable이 되면 롤아웃이 끝난 "
            "것입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-05", "self-healing",
        localized("Event-driven updates", "이벤트 기반 업데이트"),
        localized(
            "The watch event of a deleted Pod wakes the controller. It does not check periodically.",
            "Pod가 지워졌다는 watch 이벤트가 컨트롤러를 깨웁니다. 주기적으로 훑는 것이 아닙니다.",
        ),
    ),
    AtlasEntry(
        "STATE-06", "slow-link",
        localized("Eventual consistency", "최종 일관성"),
        localized(
            "The wanted, the actual and the reported state may differ for a while. etcd is strongly consistent, the "
            "cluster as a whole eventually.",
            "원하는 상태, 실제 상태, 알려진 상태는 잠시 다를 수 있습니다. etcd 안은 강하게 일관되지만, 클러스터 전체는 "
            "결국 일관됩니다.",
        ),
    ),
    AtlasEntry(
        "STATE-07", "watch",
        localized("Changes seen as they happen", "실시간 변경 감지"),
        localized(
            "An object is created, changed and deleted. Each time one event arrives.",
            "만들고, 고치고, 지우면 그때마다 이벤트가 하나씩 옵니다.",
        ),
    ),
    AtlasEntry(
        "STATE-08", "watch",
        localized("Event streams", "이벤트 스트림"),
        localized(
            "Events come in the order of their revisions: the order in which etcd applied them.",
            "이벤트는 리비전이 커지는 순서로 오며, 그 순서가 곧 etcd에 적용된 순서입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-09", "watch",
        localized("Instead of polling", "폴링 대체"),
        localized(
            "While nothing changes, nobody asks for the list of Pods again.",
            "아무 일도 없는 동안에는 아무도 Pod 목록을 다시 묻지 않습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-10", "watch",
        localized("Bandwidth saved", "네트워크 대역폭 절약"),
        localized(
            "Only the changed object is sent, which is much less than the whole list.",
            "바뀐 오브젝트 하나만 옵니다. 목록 전체를 다시 읽는 것의 몇 분의 일입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-11", "scheduler-decision",
        localized("Client caches (informers)", "클라이언트 캐시 (인포머)"),
        localized(
            "The scheduler sends no requests to decide. Nodes and Pods are in its cache, which watches keep up to "
            "date.",
            "스케줄러는 결정하면서 아무것도 묻지 않습니다. 노드와 Pod가 watch로 채워진 캐시에 있기 때문입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-12", "relist",
        localized("Reconnect and resync", "재연결과 재동기화"),
        localized(
            "A broken watch resumes at the last resourceVersion. If that is too old (410 Gone), the client lists "
            "again.",
            "끊긴 watch는 마지막 resourceVersion부터 잇습니다. 너무 오래되어 410 Gone을 받으면 목록부터 다시 읽습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-13", "two-writers",
        localized("Optimistic concurrency", "낙관적 동시성 제어"),
        localized(
            "Reading locks nothing. A write checks that the object still has the version that was read.",
            "읽을 때 잠그지 않습니다. 쓸 때 읽은 버전 그대로인지 확인합니다.",
        ),
    ),
    AtlasEntry(
        "STATE-14", "two-writers",
        localized("Conflicts found and resolved", "충돌 감지와 해결"),
        localized(
            "The later writer gets 409 Conflict, reads again, repeats its change, and writes.",
            "늦은 쪽은 409 Conflict를 받고, 다시 읽어 고친 뒤 다시 씁니다.",
        ),
    ),
    AtlasEntry(
        "STATE-15", "two-writers",
        localized("resourceVersion", "resourceVersion"),
        localized(
            "Every write creates a new one. Clients only compare it for equality. It is etcd's revision.",
            "쓸 때마다 새 resourceVersion을 받습니다. 클라이언트는 같은지만 비교하고, 값의 뜻은 etcd의 리비전입니다.",
        ),
    ),
    AtlasEntry(
        "STATE-16", "two-writers",
        localized("Conditional updates", "조건부 업데이트"),
        localized(
            "A PUT with a resourceVersion or a DELETE with preconditions does nothing if the object has changed.",
            "PUT은 resourceVersion을, DELETE는 preconditions를 조건으로 달 수 있습니다. 조건이 어긋나면 아무 일도 하지 "
            "않습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-17", "atomic-claim",
        localized("Atomic operations", "원자적 연산"),
        localized(
            "A Service and its claim on an address are written in one revision: never one without the other.",
            "서비스와 그 주소의 점유는 한 리비전에 함께 쓰입니다. 둘 중 하나만 쓰이는 일은 없습니다.",
        ),
    ),
    AtlasEntry(
        "STATE-18", "two-writers",
        localized("No lost updates", "데이터 경합 방지"),
        localized(
            "Two PATCHes at the same moment are both kept. The API server repeats its conditional write.",
            "같은 순간에 온 두 PATCH도 둘 다 남습니다. API 서버가 조건부 쓰기를 되풀이해 어느 쪽도 덮어쓰지 않습니다.",
        ),
    ),
)
