"""API: kube-apiserver."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "API-01", "first-deployment",
        localized("Central point of management", "중앙 관리 지점"),
        localized(
            "As a Deployment starts, the components coordinate entirely through the API server. The scheduler never "
            "talks to a kubelet.",
            "Deployment가 시작되는 동안 컴포넌트는 API 서버를 통해서만 협력합니다. 스케줄러가 kubelet과 직접 통신하는 "
            "일은 없습니다.",
        ),
    ),
    AtlasEntry(
        "API-02", "rest-api",
        localized("RESTful endpoints", "RESTful API"),
        localized(
            "Every object has a URL path. You create, read, update and delete it with POST, GET, PUT, PATCH and "
            "DELETE, and get standard HTTP status codes back.",
            "오브젝트마다 URL 경로가 있습니다. POST, GET, PUT, PATCH, DELETE로 만들고, 읽고, 수정하고, 삭제하며, 응답 "
            "코드도 HTTP 표준을 따릅니다.",
        ),
    ),
    AtlasEntry(
        "API-03", "who-may",
        localized("Authentication and authorization", "인증과 권한 부여"),
        localized(
            "The API server checks who sent each request and whether it is allowed. The decision and the reason are "
            "recorded in the trace and the audit log.",
            "요청마다 누구인지 확인하고, 그것을 해도 되는지 판정합니다. 판정과 이유는 트레이스와 감사 로그에 남습니다.",
        ),
    ),
    AtlasEntry(
        "API-04", "admission",
        localized("Validation and admission control", "검증과 승인 제어"),
        localized(
            "After authorization, admission plugins can modify or reject an object. It must also pass validation "
            "before it is stored.",
            "권한 부여를 통과한 쓰기도 승인 플러그인이 보완하거나 거부하고, 스키마와 의미 검증을 거쳐야 저장됩니다.",
        ),
    ),
    AtlasEntry(
        "API-05", "first-deployment",
        localized("The only component that talks to etcd", "etcd와 통신하는 유일한 컴포넌트"),
        localized(
            "The API servers are the only components that send requests to etcd.",
            "etcd에 요청을 보내는 컴포넌트는 API 서버뿐입니다.",
        ),
    ),
    AtlasEntry(
        "API-06", "watch",
        localized("The watch API", "watch API"),
        localized(
            "A client fetches the list once, then opens a watch from that resourceVersion. All later changes are "
            "streamed to it.",
            "목록을 한 번 읽고 그 resourceVersion부터 요청을 열어 두면, 이후의 변경이 스트림으로 옵니다.",
        ),
    ),
    AtlasEntry(
        "API-07", "watch",
        localized("Publishes state changes", "상태 변경 이벤트 발행"),
        localized(
            "The API server's watch cache delivers each change in etcd to all watching clients as an ADDED, MODIFIED "
            "or DELETED event.",
            "etcd에 적용된 변경은 API 서버의 watch 캐시를 거쳐 ADDED, MODIFIED, DELETED로 모든 watch에 전해집니다.",
        ),
    ),
    AtlasEntry(
        "API-08", "apiserver-crash",
        localized("Stateless", "무상태(Stateless) 설계"),
        localized(
            "An API server holds only cached data. If one server crashes, another returns the same results.",
            "API 서버가 가진 것은 캐시뿐입니다. 답하던 서버가 죽어도 다른 서버가 같은 데이터를 돌려줍니다.",
        ),
    ),
    AtlasEntry(
        "API-09", "apiserver-crash",
        localized("Scales horizontally", "수평 확장"),
        localized(
            "All three API servers are active, with no leader. Each can handle reads and writes, and connections are "
            "spread across them.",
            "API 서버 셋이 동시에 일합니다. 리더가 없으므로 어느 서버든 읽고 쓸 수 있고, 연결은 차례로 나뉩니다.",
        ),
    ),
    AtlasEntry(
        "API-10", "apiserver-crash",
        localized("High availability behind a load balancer", "로드 밸런서를 통한 고가용성"),
        localized(
            "The load balancer checks /readyz. Three failures take a server out of rotation, and two successes bring "
            "it back.",
            "로드 밸런서가 /readyz를 확인합니다. 세 번 실패한 서버는 빼고, 두 번 성공하면 다시 넣습니다.",
        ),
    ),
    AtlasEntry(
        "API-11", "tls-links",
        localized("TLS", "TLS 통신"),
        localized(
            "An API server accepts only TLS connections. It presents its own certificate and verifies the client's, "
            "if there is one.",
            "API 서버는 TLS 연결만 받습니다. 자기 인증서를 제시하고, 클라이언트 인증서가 있으면 확인합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "API-12", "aggregated-api",
        localized("Extensible (webhooks, aggregation)", "플러그인 확장성(웹훅, 애그리게이션)"),
        localized(
            "An APIService delegates an API group to your own server. Webhooks validate or modify objects (see "
            "SEC-20).",
            "APIService로 그룹 하나를 직접 만든 서버에 맡길 수 있습니다. 웹훅은 오브젝트를 검사하거나 "
            "수정합니다(SEC-20).",
        ),
        step="handler",
    ),
    AtlasEntry(
        "API-13", "rest-api",
        localized("OpenAPI", "OpenAPI 스펙"),
        localized(
            "/openapi/v3 serves a schema document for each API group and version. kubectl explain and kubectl apply "
            "use these schemas.",
            "/openapi/v3가 그룹과 버전마다 스키마 문서를 제공합니다. kubectl explain과 kubectl apply가 이것을 "
            "읽습니다.",
        ),
    ),
    AtlasEntry(
        "API-14", "rest-api",
        localized("Core API (v1)", "Core API (v1)"),
        localized(
            "The original API has no group name. It is served at /api/v1 and includes Pod, Service and ConfigMap.",
            "그룹 이름이 없는 첫 API입니다. 경로는 /api/v1이고 Pod, Service, ConfigMap이 여기 있습니다.",
        ),
    ),
    AtlasEntry(
        "API-15", "rest-api",
        localized("Apps API (apps/v1)", "Apps API (apps/v1)"),
        localized(
            "This group includes Deployment and ReplicaSet. It is served at /apis/apps/v1.",
            "Deployment와 ReplicaSet이 있는 그룹입니다. 경로는 /apis/apps/v1입니다.",
        ),
    ),
    AtlasEntry(
        "API-16", "networking-api",
        localized("Networking API (networking.k8s.io/v1)", "Networking API (networking.k8s.io/v1)"),
        localized(
            "This group includes Ingress, IngressClass and NetworkPolicy. These kinds are implemented by the network "
            "plugin and by an ingress controller that you install yourself.",
            "Ingress, IngressClass, NetworkPolicy가 있는 그룹입니다. 직접 설치하는 Ingress 컨트롤러와 네트워크 "
            "플러그인이 처리합니다.",
        ),
        step="watch",
    ),
    AtlasEntry(
        "API-17", "volume-claim",
        localized("Storage API (storage.k8s.io/v1)", "Storage API (storage.k8s.io/v1)"),
        localized(
            "This group includes StorageClass, CSIDriver and CSINode. PersistentVolume and PersistentVolumeClaim "
            "belong to the core API.",
            "StorageClass, CSIDriver, CSINode가 있는 그룹입니다. PersistentVolume과 PersistentVolumeClaim은 core v1에 "
            "있습니다.",
        ),
    ),
    AtlasEntry(
        "API-18", "roles",
        localized("RBAC API (rbac.authorization.k8s.io/v1)", "RBAC API (rbac.authorization.k8s.io/v1)"),
        localized(
            "Roles and ClusterRoles list permissions. A RoleBinding grants them in one namespace, and a "
            "ClusterRoleBinding grants them across the cluster.",
            "Role과 ClusterRole은 허용할 일을 적습니다. RoleBinding은 네임스페이스 하나에서, ClusterRoleBinding은 "
            "클러스터 전체에서 그 권한을 줍니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "API-19", "custom-resource",
        localized("CustomResourceDefinitions", "CustomResourceDefinitions"),
        localized(
            "A definition adds a kind to the API, along with its schema, defaults and versions. The API servers do "
            "not need to restart.",
            "새 종류를 스키마, 기본값, 버전과 함께 API에 추가합니다. API 서버를 다시 시작할 필요가 없습니다.",
        ),
        step="handler",
    ),
)
