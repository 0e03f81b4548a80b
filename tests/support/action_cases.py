"""Every action of the catalogue with its effect, in stories that each begin on a cluster with the demo shop."""

from typing import NamedTuple

from orrery.run.menus.catalogue.subject import ClusterView


class Case(NamedTuple):
    """Soon after the action, `kubectl <look>` prints `expected`. Without `look`, the action itself prints it."""

    action: str
    of: str
    look: str
    expected: str
    values: dict[str, str] = {}


def address_in(run, of):
    """Replace "pod:cart" by the address of the oldest Pod whose name begins like that."""
    if not of.startswith("pod:"):
        return of
    ids = (each.id for each in run.projections.objects.by_key.values())
    found = next(each for each in ids if each.startswith(f"object/pods/shop/{of[4:]}"))
    assert ClusterView(run).subject(found)
    return found


def _pods(app, *fields, namespace="shop"):
    columns = ",".join(f"C{number}:{field}" for number, field in enumerate(fields))
    return f"-n {namespace} get pods -l app={app} --no-headers -o 'custom-columns={columns}'"


def _only(row, count=1):
    return rf"\A({row} *\n){{{count}}}\Z"


CART, API, WEB = "object/deployments/shop/cart", "object/deployments/shop/api", "object/deployments/default/web"
FRONT, TO_CART = "object/services/shop/frontend", "object/services/shop/cart"
READY, NODE = ".status.containerStatuses[0].ready", ".spec.nodeName"
IMAGES = _pods("cart", ".spec.containers[0].image", READY)
VISITORS = "-n shop get deploy visitors"
TAINTS = "get node worker-2 -o 'jsonpath=[{.spec.taints[*].key}]'"
CALL_CART = "-n shop exec deploy/api -- wget -qO- -T 2 http://cart"

STORIES = {
    "rollouts": [
        Case("new-version", CART, IMAGES, _only(r"\S+:1.1 +true")),
        Case("broken-version", CART, "-n shop get pods -l app=cart", "ErrImagePull|ImagePullBackOff|CrashLoop"),
        Case("roll-back", CART, IMAGES, _only(r"\S+:1.1 +true")),
        Case("set-image", API, "-n shop get pods -l app=api", "ImagePull", {"image": "example.com/shop/api:banana"}),
        Case("restart", CART, _pods("cart", ".metadata.annotations", READY), _only(r".*restartedAt.* true")),
        Case("pause-rollout", CART, "-n shop describe deploy cart", "DeploymentPaused"),
        Case("set-image", CART, "-n shop get deploy cart -o wide", r"1/1 +0 .*:7",
             {"image": "example.com/shop/cart:7"}),
        Case("resume-rollout", CART, IMAGES, _only(r"\S+:7 +true")),
        Case("resources", CART, _pods("cart", ".spec.containers[0].resources", READY),
             _only(r"map\[requests:map\[cpu:50m memory:\w+\]\] +true"), {"requests-cpu": "50m", "limits-memory": ""}),
        Case("resources", CART, "-n shop describe pods -l app=cart", "OOMKilled",
             {"requests-memory": "2Mi", "limits-memory": "2Mi"}),
    ],
    "sizes": [
        Case("scale-up", CART, _pods("cart", READY), _only("true", 2)),
        Case("scale-down", CART, _pods("cart", READY), _only("true")),
        Case("scale", API, _pods("api", READY), _only("true", 3), {"replicas": "3"}),
        Case("budget", API, "-n shop get pdb api", r"api +2 +N/A +1 "),
        Case("remove-budget", API, "-n shop get pdb", "No resources"),
        Case("autoscale", CART, "-n shop get hpa cart", r"cpu: \d+%/50% +1 +5 +1 "),
        Case("more-traffic", FRONT, "-n shop get deploy cart", r"cart +([2-5])/\1"),
        Case("stop-autoscaling", CART, "-n shop get hpa", "No resources"),
        Case("less-traffic", FRONT, VISITORS, "2/2"),
        Case("traffic", FRONT, VISITORS, "6/6", {"visitors": "6"}),
    ],
    "services": [
        Case("request", FRONT, "", "frontend:1.0"),
        Case("block", TO_CART, CALL_CART, "timed out|exit code"),
        Case("unblock", TO_CART, CALL_CART, "cart:1.0"),
        Case("run-deployment", "cluster", "get deploy web", "3/3"),
        Case("expose", WEB, "-n shop exec deploy/api -- wget -qO- http://web.default", "Welcome to nginx"),
        Case("more-traffic", "object/services/default/web", "logs deploy/web --all-pods", r"(?s)(GET / .*){4}"),
        Case("expose", "object/daemonsets/kube-system/kube-proxy", "-n kube-system describe svc kube-proxy",
             r"Endpoints: +[\d.]+:80,"),
        Case("delete-object", WEB, "get pods -l app=web", "No resources"),
        Case("run-too-big", "cluster", "describe pods -l app=too-big", "Insufficient cpu"),
        Case("run-custom", "cluster", _pods("db", ".spec.priority", READY, namespace="default"), _only("1000 +true"),
             {"name": "db", "image": "redis:7", "replicas": "1", "priority": "high", "memory": ""}),
    ],
    "nodes": [
        Case("spread", API, _pods("api", ".spec.topologySpreadConstraints[0].maxSkew", NODE, READY),
             r"\A1 +(\S+) +true\n1 +(?!\1)\S+ +true\n\Z", {"whenUnsatisfiable": "DoNotSchedule"}),
        Case("label", "host/worker-2", "get nodes -l disktype=ssd -o name", _only("node/worker-2")),
        Case("taint", "host/worker-2", "-n shop get pods --field-selector spec.nodeName=worker-2", "No resources",
             {"effect": "NoExecute"}),
        Case("select-nodes", CART, "-n shop get events", "pod/cart.*didn't match Pod's node affinity/selector"),
        Case("tolerate", CART, _pods("cart", NODE, READY), _only("worker-2 +true")),
        Case("any-node", CART, _pods("cart", ".spec.nodeSelector", READY), _only("<none> +true")),
        Case("untaint", "host/worker-2", TAINTS, r"\[\]"),
        Case("unlabel", "host/worker-2", "get nodes -l disktype", "No resources"),
        Case("cordon", "host/worker-2", TAINTS, "unschedulable"),
        Case("uncordon", "host/worker-2", TAINTS, r"\[\]"),
        Case("drain", "host/worker-1", "-n shop get pods --field-selector spec.nodeName=worker-1", "No resources"),
        Case("force-drain", "host/worker-3", "-n shop get po --field-selector spec.nodeName=worker-3", "No resources"),
    ],
    "settings": [
        Case("allow-only", TO_CART, CALL_CART.replace("/api", "/frontend"), "timed out|exit code"),
        Case("request", FRONT, "", "frontend:1.0 in the Pod"),
        Case("strategy", CART, "-n shop describe deploy cart", "StrategyType: +Recreate"),
        Case("create-config-map", "cluster", "-n shop get cm settings", "settings +1 "),
        Case("create-secret", "cluster", "-n shop get secret credentials", "Opaque +1 ", {"value": "a b"}),
        Case("decode", "object/secrets/shop/credentials", "", "PASSWORD=a b\n"),
        Case("env-from", CART, "-n shop exec deploy/cart -- env", "LOG_LEVEL=debug"),
        Case("env", "pod:api", "", "HOSTNAME=api-"),
        Case("mount", CART, "-n shop exec deploy/cart -- cat /etc/config/PASSWORD", "a b",
             {"source": "secret/credentials"}),
        Case("mount", CART, "-n shop exec deploy/cart -- ls /etc/config /etc/config-2", "(?s)PASSWORD.*LOG_LEVEL"),
        Case("grant", "pod:api", "-n shop auth can-i list pods --as=system:serviceaccount:shop:default", "yes"),
        Case("permissions", "pod:api", "", r"\npods +.*\[get list watch\]"),
        Case("anti-affinity", CART, _pods("cart", ".spec.affinity", READY), _only(".*podAntiAffinity.* true")),
        Case("set-field", CART, "-n shop get events", r"Readiness probe failed.*:81/",
             {"field": "containers.0.readinessProbe.httpGet.port (8080)", "value": "81"}),
    ],
    "others": [
        Case("run-job", "cluster", "get job report", "Complete"),
        Case("run-cron-job", "cluster", "get jobs", r"tick-\d+"),
        Case("trigger", "object/cronjobs/default/tick", "get events", "Created pod: tick-now-"),
        Case("run-daemon-set", "cluster", "get ds agent", "agent +4 +4 +4 "),
        Case("run-stateful-set", "cluster", "get sts,pvc", "(?s)3/3.*data-db-2 +Bound"),
        Case("install-metrics", "cluster", "-n shop top pods", "cart-"),
        Case("top", "pod:cart", "", r"cart-\S+ +\d+m +\d+Mi"),
        Case("set-env", CART, "-n shop exec deploy/cart -- env", "LOG_LEVEL=it's `a` b\n", {"value": "it's `a` b"}),
        Case("set-key", "object/configmaps/kube-system/coredns", "-n kube-system get cm coredns -o yaml", "L: debug"),
        Case("quota", "cluster", "-n shop get quota", r"pods: \d+/10"),
        Case("selector", TO_CART, CALL_CART, "refused", {"value": "typo"}),
        Case("restore-selector", TO_CART, CALL_CART, "cart:1.0"),
        Case("delete-object", TO_CART, "-n shop get service cart", "NotFound"),
        Case("recreate", TO_CART, CALL_CART, "cart:1.0"),
        Case("describe", "pod:cart", "", "Controlled By: +ReplicaSet/cart"),
        Case("label", "pod:cart", "-n shop get pods -l team=blue -o name", _only(r"pod/cart-\S+")),
        Case("delete", "pod:cart", _pods("cart", ".metadata.labels.team", READY), _only("<none> +true")),
    ],
}
