"""Default ClusterRoles for people: ``admin``, ``edit`` and ``view`` contain the rules of all roles that have
their label."""

from __future__ import annotations

from orrery.apiserver.policy.rules import READ, READ_WRITE, WRITE, Rules, paths, rule

HEALTH = "/healthz /livez /readyz /version /version/"

# role: the label of the roles that it combines
AGGREGATED = {"admin": "aggregate-to-admin", "edit": "aggregate-to-edit", "view": "aggregate-to-view"}
# role: the roles that include it
PART_OF = {
    "edit": "aggregate-to-admin", "view": "aggregate-to-edit", "system:aggregate-to-admin": "aggregate-to-admin",
    "system:aggregate-to-edit": "aggregate-to-edit", "system:aggregate-to-view": "aggregate-to-view",
}

_APPS = "daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale"
_OLD_APPS = f"{_APPS} ingresses networkpolicies replicationcontrollers/scale"

PEOPLE: dict[str, Rules] = {
    "cluster-admin": (rule("*", "*", "*"), paths("*", "*")),
    "system:discovery": (paths("get", f"{HEALTH} /api /api/* /apis /apis/* /openapi /openapi/*"),),
    "system:basic-user": (
        rule("create", "selfsubjectaccessreviews selfsubjectrulesreviews", "authorization.k8s.io"),
        rule("create", "selfsubjectreviews", "authentication.k8s.io"),
    ),
    "system:public-info-viewer": (paths("get", HEALTH),),
    "system:monitoring": (
        paths("get", "/flagz /healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/* /statusz"),
        rule("get", "nodes/metrics"),
    ),
    "system:service-account-issuer-discovery": (
        paths("get", "/.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks "
                     "/openid/v1/jwks/"),
    ),
    "system:aggregate-to-admin": (
        rule("create", "localsubjectaccessreviews", "authorization.k8s.io"),
        rule(READ_WRITE, "rolebindings roles", "rbac.authorization.k8s.io"),
    ),
    "system:aggregate-to-edit": (
        rule(READ, "pods/attach pods/exec pods/portforward pods/proxy secrets services/proxy"),
        rule("impersonate", "serviceaccounts"),
        rule(WRITE, "pods pods/attach pods/exec pods/portforward pods/proxy"),
        rule("create", "pods/eviction"),
        rule(WRITE, "configmaps persistentvolumeclaims replicationcontrollers replicationcontrollers/scale "
                    "secrets serviceaccounts services services/proxy"),
        rule("create", "serviceaccounts/token"),
        rule(WRITE, "events", ",events.k8s.io"),
        rule(WRITE, f"{_APPS} statefulsets statefulsets/scale", "apps"),
        rule(WRITE, "horizontalpodautoscalers", "autoscaling"),
        rule(WRITE, "cronjobs jobs", "batch"),
        rule(WRITE, _OLD_APPS, "extensions"),
        rule(WRITE, "poddisruptionbudgets", "policy"),
        rule(WRITE, "ingresses networkpolicies", "networking.k8s.io"),
        rule(READ_WRITE, "leases", "coordination.k8s.io"),
        rule(WRITE, "resourceclaims resourceclaimtemplates", "resource.k8s.io"),
    ),
    "system:aggregate-to-view": (
        rule(READ, "configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods "
                   "replicationcontrollers replicationcontrollers/scale serviceaccounts services services/status"),
        rule(READ, "bindings limitranges namespaces/status pods/log pods/status replicationcontrollers/status "
                   "resourcequotas resourcequotas/status"),
        rule(READ, "namespaces"),
        rule(READ, "events", ",events.k8s.io"),
        rule(READ, "endpointslices", "discovery.k8s.io"),
        rule(READ, "controllerrevisions daemonsets daemonsets/status deployments deployments/scale deployments/status "
                   "replicasets replicasets/scale replicasets/status statefulsets statefulsets/scale "
                   "statefulsets/status", "apps"),
        rule(READ, "horizontalpodautoscalers horizontalpodautoscalers/status", "autoscaling"),
        rule(READ, "cronjobs cronjobs/status jobs jobs/status", "batch"),
        rule(READ, "daemonsets daemonsets/status deployments deployments/scale deployments/status ingresses "
                   "ingresses/status networkpolicies replicasets replicasets/scale replicasets/status "
                   "replicationcontrollers/scale", "extensions"),
        rule(READ, "poddisruptionbudgets poddisruptionbudgets/status", "policy"),
        rule(READ, "ingresses ingresses/status networkpolicies", "networking.k8s.io"),
        rule(READ, "resourceclaims resourceclaims/status resourceclaimtemplates", "resource.k8s.io"),
    ),
}
