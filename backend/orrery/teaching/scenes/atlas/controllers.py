"""CM: kube-controller-manager."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CM-01", "self-healing",
        localized("Watches and reconciles", "watch와 조정"),
        localized(
            "A controller tracks the current state through watches. If that differs from the desired state, the "
            "controller sends changes to the API server.",
            "컨트롤러는 watch로 상태를 알고, 원하는 것과 다르면 API 서버에 쓰기를 보내 맞춥니다.",
        ),
    ),
    AtlasEntry(
        "CM-02", "self-healing",
        localized("Desired versus actual state", "선언한 상태와 실제 상태"),
        localized(
            "You simply declare that you want three Pods. If there are only two, the controller creates another.",
            "사용자는 Pod 셋이 필요하다고 선언만 합니다. 둘뿐이면 컨트롤러가 하나를 더 만듭니다.",
        ),
    ),
    AtlasEntry(
        "CM-03", "self-healing",
        localized("Runs many controllers", "여러 컨트롤러의 실행"),
        localized(
            "Many controllers run in one process, each with its own queue. They coordinate through API objects "
            "instead of calling each other.",
            "한 프로세스 안에서 여러 컨트롤러가 각자의 큐를 가지고 돕니다. 서로 부르지 않고 API 오브젝트로만 "
            "이어집니다.",
        ),
    ),
    AtlasEntry(
        "CM-04", "self-healing",
        localized("Reacts to events", "이벤트에 반응"),
        localized(
            "A watch event just adds a key to a queue. The controller then acts on the current state, not on the "
            "event.",
            "watch 이벤트는 키를 큐에 넣을 뿐입니다. 컨트롤러는 이벤트의 내용이 아니라 지금의 상태를 보고 행동합니다.",
        ),
    ),
    AtlasEntry(
        "CM-05", "self-healing",
        localized("Self-healing", "자가 치유"),
        localized(
            "If you delete one of a Deployment's Pods, a replacement soon appears with a new name and UID.",
            "Deployment의 Pod를 지우면 곧 이름도 UID도 다른 새 Pod가 생깁니다.",
        ),
    ),
    AtlasEntry(
        "CM-06", "garbage-collection",
        localized("Garbage collection", "가비지 컬렉션"),
        localized(
            "Follows ownerReferences and deletes objects whose owner is gone: first ReplicaSets, then their Pods.",
            "ownerReferences를 따라, 소유자가 사라진 오브젝트를 지웁니다. Deployment, ReplicaSet, Pod의 순서입니다.",
        ),
    ),
    AtlasEntry(
        "CM-07", "rolling-update",
        localized("Deployment controller", "Deployment 컨트롤러"),
        localized(
            "Creates one ReplicaSet per Pod template. It scales the new one up and the old one down, within the "
            "limits set by maxSurge and maxUnavailable.",
            "새 템플릿마다 ReplicaSet을 하나 만들고, maxSurge와 maxUnavailable 안에서 새것을 늘리고 옛것을 줄입니다.",
        ),
    ),
    AtlasEntry(
        "CM-08", "self-healing",
        localized("ReplicaSet controller", "ReplicaSet 컨트롤러"),
        localized(
            "Counts a ReplicaSet's Pods, then creates or deletes Pods until the count matches the replicas field.",
            "셀렉터에 맞고 자신이 소유한 Pod의 수를 세어 replicas에 맞춥니다.",
        ),
    ),
    AtlasEntry(
        "CM-09", "service",
        localized("Service endpoints controller", "서비스 엔드포인트 컨트롤러"),
        localized(
            "Records the addresses of ready Pods in EndpointSlices and updates them as Pods come and go.",
            "셀렉터에 맞는 Pod 가운데 준비된 것의 주소를 EndpointSlice에 적습니다. Pod가 바뀌면 따라 바뀝니다.",
        ),
    ),
    AtlasEntry(
        "CM-10", "worker-crash",
        localized("Node controller", "노드 컨트롤러"),
        localized(
            "If a node stops renewing its Lease, it is marked Unknown and tainted. By default, its Pods are evicted "
            "300 seconds later.",
            "Lease가 갱신되지 않으면 노드를 Unknown으로 표시하고 테인트를 겁니다. 기본값으로 300초가 지나면 Pod가 "
            "축출됩니다.",
        ),
    ),
    AtlasEntry(
        "CM-11", "namespace-deletion",
        localized("Namespace controller", "네임스페이스 컨트롤러"),
        localized(
            "Deletes everything in a terminating namespace, then removes the finalizer so that the namespace itself "
            "can be deleted.",
            "지워지는 네임스페이스 안의 오브젝트를 모두 지우고 나서 파이널라이저를 떼어 냅니다. 그래야 네임스페이스가 "
            "사라집니다.",
        ),
    ),
    AtlasEntry(
        "CM-12", "volume-claim",
        localized("PersistentVolume controller", "PersistentVolume 컨트롤러"),
        localized(
            "Binds a claim to the smallest suitable volume. If there is none, it waits for the StorageClass's "
            "provisioner to create one.",
            "클레임에 맞는 가장 작은 볼륨을 찾아 서로 바인딩합니다. 볼륨이 없고 클래스에 프로비저너가 있으면 만들어 "
            "달라고 표시하고 기다립니다.",
        ),
    ),
    AtlasEntry(
        "CM-13", "job",
        localized("Job controller", "Job 컨트롤러"),
        localized(
            "Runs Pods until the required number have succeeded. The parallelism field limits how many run at a time, "
            "and backoffLimit caps the number of retries.",
            "정해진 수의 Pod가 성공할 때까지 실행하고, 한 번에 parallelism개까지 실행합니다. 실패한 Pod는 "
            "backoffLimit까지 다시 만듭니다.",
        ),
        step="reaction",
    ),
    AtlasEntry(
        "CM-14", "self-healing",
        localized("The loop: observe", "제어 루프: 관찰(Observe)"),
        localized(
            "The controller reads the existing Pods from its informer cache.",
            "컨트롤러가 인포머의 캐시에서 지금 있는 Pod를 읽습니다.",
        ),
    ),
    AtlasEntry(
        "CM-15", "self-healing",
        localized("The loop: diff", "제어 루프: 비교(Diff)"),
        localized(
            "The controller compares the desired state with the current state. If they match, it does nothing.",
            "원하는 수와 있는 수의 차이를 계산합니다. 차이가 없으면 아무것도 하지 않습니다.",
        ),
    ),
    AtlasEntry(
        "CM-16", "self-healing",
        localized("The loop: act", "제어 루프: 행동(Act)"),
        localized(
            "The controller corrects each difference with a write to the API server. Failed writes are retried with "
            "increasing delays.",
            "차이만큼 API 서버에 쓰기를 보냅니다. 실패하면 점점 더 기다렸다가 다시 시도합니다.",
        ),
    ),
    AtlasEntry(
        "CM-17", "self-healing",
        localized("The loop: keep watching", "제어 루프: 계속(Loop)"),
        localized(
            "The loop never ends. If you delete another Pod, the controller replaces that one too.",
            "한 번 맞춘 것으로 끝나지 않습니다. 또 지우면 또 만듭니다.",
        ),
    ),
)
