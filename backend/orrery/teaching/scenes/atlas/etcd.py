"""ETCD: roles, traits, and what it stores."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "ETCD-01", "etcd-store",
        localized("A distributed key-value store", "분산 키-값 저장소"),
        localized(
            "Keys and values are byte strings. Every member applies the same changes at the same revisions.",
            "키와 값이 바이트인 저장소이고, 모든 멤버가 같은 변경을 같은 리비전으로 적용합니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-02", "relist",
        localized("Holds the cluster's state", "클러스터 상태 저장"),
        localized(
            "You can restart all the API servers without losing any objects, because the state lives in etcd.",
            "API 서버를 모두 다시 시작해도 오브젝트는 그대로 있습니다. 상태는 etcd에만 있기 때문입니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-03", "etcd-store",
        localized("Configuration and metadata", "설정 데이터와 메타데이터"),
        localized(
            "An object such as a ConfigMap is stored together with its metadata as a single value. The format is JSON "
            "here and protobuf in a real cluster.",
            "ConfigMap 같은 설정 오브젝트가 레이블, UID 같은 메타데이터와 함께 하나의 JSON 값으로 들어갑니다. (실제 "
            "etcd에는 protobuf로 들어갑니다.)",
        ),
    ),
    AtlasEntry(
        "ETCD-04", "lease-expiry",
        localized("Supports service discovery", "서비스 디스커버리 지원"),
        localized(
            "Each API server registers itself with a key attached to a lease. When the key expires, the server is "
            "removed from the kubernetes Service's endpoints.",
            "API 서버는 리스가 걸린 키로 자신을 알립니다. 키가 사라진 서버는 default/kubernetes의 엔드포인트에서 "
            "빠집니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-05", "unsafe-lock",
        localized("Distributed locks", "분산 락"),
        localized(
            "A lock is a key attached to a lease. A client that hangs until the lease expires loses the lock without "
            "noticing, so a lock alone is not safe. If each write checks the lock's revision (a fencing token), late "
            "writes are rejected.",
            "락은 리스에 걸린 키입니다. 리스보다 오래 멈춘 쪽은 락을 잃고도 쥐었다고 믿으므로, 락만으로는 상호 배제가 "
            "되지 않습니다. 락 키의 리비전(펜싱 토큰)을 조건으로 쓰면 늦은 쓰기가 거부됩니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-06", "watch",
        localized("Watch", "watch"),
        localized(
            "An API server shares each of its etcd watches among many clients, forwarding the events to all of them.",
            "API 서버는 etcd에 연 watch를 여러 클라이언트가 함께 쓰도록, 받은 이벤트를 모두에게 전달합니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-07", "etcd-backup",
        localized("Snapshot and backup", "스냅샷과 백업"),
        localized(
            "Every Kubernetes object is stored in etcd, so one snapshot backs them all up. It does not include the "
            "data in volumes.",
            "쿠버네티스 오브젝트는 모두 etcd에 있으므로 스냅샷 하나로 전부 백업됩니다. 볼륨의 데이터는 포함되지 "
            "않습니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-08", "leader-crash",
        localized("Raft", "Raft 합의 알고리즘"),
        localized(
            "Elections, log replication and commits follow the Raft paper. When the leader crashes, a new one is "
            "elected in a higher term.",
            "선거, 로그 복제, 커밋 규칙까지 논문대로 동작합니다. 리더가 죽으면 더 높은 임기의 리더가 선출됩니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-09", "partition",
        localized("Strong consistency", "강한 일관성"),
        localized(
            "A write succeeds once a majority of members have saved it to disk. By default, a read is not served "
            "until a majority has confirmed the leader, so members in a minority fail the request rather than return "
            "stale data.",
            "쓰기는 과반이 디스크에 저장해야 성공합니다. 읽기는 기본적으로 리더가 과반의 확인을 받은 뒤에 응답하므로, "
            "소수 쪽은 오래된 값을 주는 대신 실패합니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-10", "four-members",
        localized("Odd sizes: 3, 5, 7", "홀수 구성 권장 (3, 5, 7)"),
        localized(
            "With four members, a majority is three, so the cluster tolerates only one failure, just like a "
            "three-member cluster. The fourth member adds no fault tolerance.",
            "넷의 과반은 셋이라 하나까지만 견딥니다. 셋과 같습니다. 짝수로 늘린 한 대는 내결함성을 더하지 않습니다.",
        ),
        page="/raft/sizes",
    ),
    AtlasEntry(
        "ETCD-11", "etcd-store",
        localized("Leader and followers", "리더-팔로워 구조"),
        localized(
            "The leader decides the order of entries and sends them to the followers. Followers forward any writes "
            "they receive to the leader.",
            "엔트리의 순서를 정하고 나눠 주는 것은 리더뿐입니다. 팔로워가 받은 쓰기는 리더에게 넘깁니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-12", "leader-crash",
        localized("Automatic failover", "자동 장애 조치"),
        localized(
            "After one to two seconds without a heartbeat, a follower starts an election. Pending writes resume under "
            "the new leader.",
            "하트비트가 1~2초 끊기면 팔로워가 선거를 시작합니다. 기다리던 쓰기는 새 리더에게서 이어집니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-13", "mutual-tls",
        localized("Mutual TLS", "상호 TLS 인증"),
        localized(
            "Members, API servers and etcdctl all need a certificate signed by the etcd CA. Other certificates are "
            "rejected. The simulation verifies identities but does not encrypt traffic.",
            "멤버끼리도, API 서버와 etcdctl도 etcd의 인증 기관이 서명한 인증서를 제시해야 연결됩니다. 클러스터의 다른 "
            "인증 기관이 서명한 것은 거부됩니다. 여기서는 암호화 없이 신원만 확인합니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-14", "cluster-settings",
        localized("Stores the cluster's configuration", "클러스터 설정 저장"),
        localized(
            "kubeadm saves its configuration in the kubeadm-config ConfigMap in kube-system. New nodes read it when "
            "they join.",
            "kubeadm이 클러스터를 만든 설정은 kube-system의 kubeadm-config에 남고, 노드가 합류할 때 다시 읽습니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-15", "etcd-store",
        localized("Object state", "리소스 오브젝트 상태"),
        localized(
            "Each object, including both its spec and its status, is stored under one key. The key's revision is the "
            "object's resourceVersion.",
            "오브젝트 하나가 키 하나이고, 스펙과 상태가 함께 들어 있습니다. 키의 리비전이 곧 resourceVersion입니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-16", "cluster-settings",
        localized("Network policy and settings", "네트워크 정책과 설정"),
        localized(
            "A NetworkPolicy is stored under one key, like any other object. Enforcing it is the network plugin's job.",
            "NetworkPolicy는 다른 오브젝트처럼 키 하나로 저장됩니다. 적용은 네트워크 플러그인이 합니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-17", "sealed-secret",
        localized("Secrets and ConfigMaps", "Secret과 ConfigMap"),
        localized(
            "Each Secret or ConfigMap is stored under one key. Secrets are unencrypted by default, but the API server "
            "can encrypt them (with aescbc or aesgcm) before storing them.",
            "둘 다 키 하나에 저장됩니다. API 서버가 Secret을 저장 시점에 암호화하면(aescbc, aesgcm) etcd에는 암호문만 "
            "남습니다. 기본값은 평문입니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-18", "service",
        localized("Service endpoints", "서비스 엔드포인트 정보"),
        localized(
            "The addresses of ready Pods are stored in EndpointSlices, which replace the older Endpoints API.",
            "준비된 Pod의 주소가 EndpointSlice로 저장됩니다. Endpoints는 그 전 세대 API입니다.",
        ),
    ),
    AtlasEntry(
        "ETCD-19", "etcd-store",
        localized("Node and Pod metadata", "노드와 Pod 메타데이터"),
        localized(
            "Nodes were once called minions and are still stored under /registry/minions/. Pods are stored under "
            "/registry/pods/NAMESPACE/.",
            "노드는 옛 이름 그대로 /registry/minions/ 아래에, Pod는 /registry/pods/네임스페이스/ 아래에 있습니다.",
        ),
    ),
)
