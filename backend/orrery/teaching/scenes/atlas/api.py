"""API: kube-apiserver."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "API-01", "first-deployment",
        localized("Central point of management"),
        localized(
            "As a Deployment starts, the components coordinate entirely through the API server. The scheduler never "
            "talks to a kubelet.",
        ),
    ),
    AtlasEntry(
        "API-02", "rest-api",
        localized("RESTful endpoints"),
        localized(
            "Every object has a URL path. You create, read, update and delete it with POST, GET, PUT, PATCH and "
            "DELETE, and get standard HTTP status codes back.",
        ),
    ),
    AtlasEntry(
        "API-03", "who-may",
        localized("Authentication and authorization"),
        localized(
            "The API server checks who sent each request and whether it is allowed. The decision and the reason are "
            "recorded in the trace and the audit log.",
        ),
    ),
    AtlasEntry(
        "API-04", "admission",
        localized("Validation and admission control"),
        localized(
            "After authorization, admission plugins can modify or reject an object. It must also pass validation "
            "before it is stored.",
        ),
    ),
    AtlasEntry(
        "API-05", "first-deployment",
        localized("The only component that talks to etcd"),
        localized("The API servers are the only components that send requests to etcd."),
    ),
    AtlasEntry(
        "API-06", "watch",
        localized("The watch API"),
        localized(
            "A client fetches the list once, then opens a watch from that resourceVersion. All later changes are "
            "streamed to it.",
        ),
    ),
    AtlasEntry(
        "API-07", "watch",
        localized("Publishes state changes"),
        localized(
            "The API server's watch cache delivers each change in etcd to all watching clients as an ADDED, MODIFIED "
            "or DELETED event.",
        ),
    ),
    AtlasEntry(
        "API-08", "apiserver-crash",
        localized("Stateless"),
        localized("An API server holds only cached data. If one server crashes, another returns the same results."),
    ),
    AtlasEntry(
        "API-09", "apiserver-crash",
        localized("Scales horizontally"),
        localized(
            "All three API servers are active, with no leader. Each can handle reads and writes, and connections are "
            "spread across them.",
        ),
    ),
    AtlasEntry(
        "API-10", "apiserver-crash",
        localized("High availability behind a load balancer"),
        localized(
            "The load balancer checks /readyz. Three failures take a server out of rotation, and two successes bring "
            "it back.",
        ),
    ),
    AtlasEntry(
        "API-11", "tls-links",
        localized("TLS"),
        localized(
            "An API server accepts only TLS connections. It presents its own certificate and verifies the client's, "
            "if there is one.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "API-12", "aggregated-api",
        localized("Extensible (webhooks, aggregation)"),
        localized(
            "An APIService delegates an API group to your own server. Webhooks validate or modify objects (see "
            "SEC-20).",
        ),
        step="handler",
    ),
    AtlasEntry(
        "API-13", "rest-api",
        localized("OpenAPI"),
        localized(
            "/openapi/v3 serves a schema document for each API group and version. kubectl explain and kubectl apply "
            "use these schemas.",
        ),
    ),
    AtlasEntry(
        "API-14", "rest-api",
        localized("Core API (v1)"),
        localized(
            "The original API has no group name. It is served at /api/v1 and includes Pod, Service and ConfigMap.",
        ),
    ),
    AtlasEntry(
        "API-15", "rest-api",
        localized("Apps API (apps/v1)"),
        localized("This group includes Deployment and ReplicaSet. It is served at /apis/apps/v1."),
    ),
    AtlasEntry(
        "API-16", "networking-api",
        localized("Networking API (networking.k8s.io/v1)"),
        localized(
            "This group includes Ingress, IngressClass and NetworkPolicy. These kinds are implemented by the network "
            "plugin and by an ingress controller that you install yourself.",
        ),
        step="watch",
    ),
    AtlasEntry(
        "API-17", "volume-claim",
        localized("Storage API (storage.k8s.io/v1)"),
        localized(
            "This group includes StorageClass, CSIDriver and CSINode. PersistentVolume and PersistentVolumeClaim "
            "belong to the core API.",
        ),
    ),
    AtlasEntry(
        "API-18", "roles",
        localized("RBAC API (rbac.authorization.k8s.io/v1)"),
        localized(
            "Roles and ClusterRoles list permissions. A RoleBinding grants them in one namespace, and a "
            "ClusterRoleBinding grants them across the cluster.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "API-19", "custom-resource",
        localized("CustomResourceDefinitions"),
        localized(
            "A definition adds a kind to the API, along with its schema, defaults and versions. The API servers do "
            "not need to restart.",
        ),
        step="handler",
    ),
)
