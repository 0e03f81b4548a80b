"""API: kube-apiserver."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "API-01", "first-deployment",
        localized("The single point of management", "중앙 관리 지점"),
        localized(
            "While a Deployment starts, every message goes to or from an API server. The scheduler never talks to a "
            "kubelet.",
            "Deployment 하나가 퍼지는 동안 오간 메시지는 모두 한쪽 끝이 API 서버입니다. 스케줄러가 kubelet에게 직접 "
            "말하는 일은 없습니다.",
        ),
    ),
    AtlasEntry(
        "API-02", "rest-api",
        localized("RESTful endpoints", "RESTful API"),
        localized(
            "An object is a path. POST, GET, PUT, PATCH and DELETE create, read, change and delete it, with HTTP's "
            "status codes.",
            "오브젝트는 경로이고, POST·GET·PUT·PATCH·DELETE가 그 생명주기입니다. 응답 코드도 HTTP 그대로입니다: 201, "
            "200, 404.",
        ),
    ),
    AtlasEntry(
        "API-03", "who-may",
        localized("Authentication and authorization", "인증과 권한 부여"),
        localized(
            "Every request is checked: who sends it, and is it allowed? Verdict and reason go to the trace and the "
            "audit log.",
            "요청마다 누구인지 확인하고, 그것을 해도 되는지 판정합니다. 판정과 이유는 트레이스와 감사 로그에 남습니다.",
        ),
    ),
    AtlasEntry(
        "API-04", "admission",
        localized("Validation and admission control", "검증과 승인 제어"),
        localized(
            "After authorization, admission plugins complete or reject a write, and validation checks it. Only then is "
            "it stored.",
            "권한 부여를 통과한 쓰기도 승인 플러그인이 보완하거나 거절하고, 스키마와 의미 검증을 거쳐야 저장됩니다.",
        ),
    ),
    AtlasEntry(
        "API-05", "first-deployment",
        localized("The only one that talks to etcd", "etcd와 통신하는 유일한 컴포넌트"),
        localized(
            "Of all components only the API servers send messages to etcd.",
            "네트워크의 모든 메시지를 세어 보면 etcd의 상대는 API 서버뿐입니다.",
        ),
    ),
    AtlasEntry(
        "API-06", "watch",
        localized("The watch API", "watch API"),
        localized(
            "List once, then keep a request open from that resourceVersion: every later change arrives as a stream.",
            "목록을 한 번 읽고 그 resourceVersion부터 요청을 열어 두면, 이후의 변경이 스트림으로 옵니다.",
        ),
    ),
    AtlasEntry(
        "API-07", "watch",
        localized("Publishes changes of state", "상태 변경 이벤트 발행"),
        localized(
            "Every change in etcd reaches all watching clients through the API server's watch cache, as ADDED, "
            "MODIFIED or DELETED.",
            "etcd에 적용된 변경은 API 서버의 watch 캐시를 거쳐 ADDED, MODIFIED, DELETED로 모든 watch에 전해집니다.",
        ),
    ),
    AtlasEntry(
        "API-08", "apiserver-crash",
        localized("Stateless", "무상태(Stateless) 설계"),
        localized(
            "An API server keeps only caches. If the one that answered crashes, another returns the same data.",
            "API 서버가 가진 것은 캐시뿐입니다. 답하던 서버가 죽어도 다른 서버가 같은 데이터를 돌려줍니다.",
        ),
    ),
    AtlasEntry(
        "API-09", "apiserver-crash",
        localized("Scales horizontally", "수평 확장"),
        localized(
            "Three API servers work at the same time. There is no leader: each can read and write, and connections are "
            "spread over them.",
            "API 서버 셋이 동시에 일합니다. 리더가 없으므로 어느 서버든 읽고 쓸 수 있고, 연결은 차례로 나뉩니다.",
        ),
    ),
    AtlasEntry(
        "API-10", "apiserver-crash",
        localized("High availability behind a load balancer", "로드 밸런서를 통한 고가용성"),
        localized(
            "The load balancer checks /readyz. Three failures take a server out, two successes bring it back.",
            "로드 밸런서가 /readyz를 확인합니다. 세 번 실패한 서버는 빼고, 두 번 성공하면 다시 넣습니다.",
        ),
    ),
    AtlasEntry(
        "API-11", "tls-links",
        localized("TLS", "TLS 통신"),
        localized(
            "API servers accept only TLS connections. They show their certificate, and check that of the client.",
            "API 서버는 TLS 연결만 받습니다. 자기 인증서를 보이고 클라이언트의 인증서를 확인합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "API-12", "aggregated-api",
        localized("Extensible (webhooks, aggregation)", "플러그인 확장성(웹훅, 애그리게이션)"),
        localized(
            "An APIService hands a group of kinds to a server of your own. Webhooks check or change objects, see "
            "SEC-20.",
            "APIService로 그룹 하나를 직접 만든 서버에 맡길 수 있습니다. 웹훅은 오브젝트를 검사하거나 "
            "고칩니다(SEC-20).",
        ),
        step="handler",
    ),
    AtlasEntry(
        "API-13", "rest-api",
        localized("OpenAPI", "OpenAPI 스펙"),
        localized(
            "/openapi/v3 has one schema document per API group. kubectl explain and client-side validation read them.",
            "/openapi/v3가 그룹마다 스키마 문서를 줍니다. kubectl explain과 클라이언트 검증이 이것을 읽습니다.",
        ),
    ),
    AtlasEntry(
        "API-14", "rest-api",
        localized("Core API (v1)", "Core API (v1)"),
        localized(
            "The first API, without a group name. Its path is /api/v1; Pod, Service and ConfigMap are here.",
            "그룹 이름이 없는 첫 API입니다. 경로는 /api/v1이고 Pod, Service, ConfigMap이 여기 있습니다.",
        ),
    ),
    AtlasEntry(
        "API-15", "rest-api",
        localized("Apps API (apps/v1)", "Apps API (apps/v1)"),
        localized(
            "The group of Deployment and ReplicaSet. Its path is /apis/apps/v1.",
            "Deployment와 ReplicaSet이 있는 그룹입니다. 경로는 /apis/apps/v1입니다.",
        ),
    ),
    AtlasEntry(
        "API-16", "networking-api",
        localized("Networking API (networking.k8s.io/v1)", "Networking API (networking.k8s.io/v1)"),
        localized(
            "The group of Ingress, IngressClass and NetworkPolicy. An ingress controller, which you install yourself, "
            "and the network plugin act on them.",
            "Ingress, IngressClass, NetworkPolicy가 있는 그룹입니다. 직접 설치하는 인그레스 컨트롤러와 "
            "네트워크 플러그인이 처리합니다.",
        ),
        step="watch",
    ),
    AtlasEntry(
        "API-17", "volume-claim",
        localized("Storage API (storage.k8s.io/v1)", "Storage API (storage.k8s.io/v1)"),
        localized(
            "The group of StorageClass, CSIDriver and CSINode. PersistentVolume and PersistentVolumeClaim are in core "
            "v1.",
            "StorageClass, CSIDriver, CSINode가 있는 그룹입니다. PersistentVolume과 PersistentVolumeClaim은 core v1에 "
            "있습니다.",
        ),
    ),
    AtlasEntry(
        "API-18", "roles",
        localized("RBAC API (rbac.authorization.k8s.io/v1)", "RBAC API (rbac.authorization.k8s.io/v1)"),
        localized(
            "Role and ClusterRole list what is allowed. RoleBinding gives it to users in one namespace, "
            "ClusterRoleBinding in the whole cluster.",
            "Role과 ClusterRole은 허용할 일을 적습니다. RoleBinding은 네임스페이스 하나에서, ClusterRoleBinding은 "
            "클러스터 전체에서 그 권한을 줍니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "API-19", "custom-resource",
        localized("CustomResourceDefinitions", "CustomResourceDefinitions"),
        localized(
            "A definition adds a kind to the API, with its schema, defaults and versions. No API server is restarted.",
            "새 종류를 스키마, 기본값, 버전과 함께 API에 추가합니다. API 서버를 다시 시작할 필요가 없습니다.",
        ),
        step="handler",
    ),
)
