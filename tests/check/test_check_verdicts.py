"""Verdicts that depend on traffic settings, replicated stores and storage."""

import pytest
from own_applications import (
    budget,
    calls,
    causes_in,
    checked,
    effects_of,
    ingress,
    other,
    service,
    settings,
    sound,
    spread,
    workload,
)

from orrery.kernel import SECOND

pytestmark = pytest.mark.integration

NODES = {"workers": [{"name": f"w{number}", "zone": f"z{number}"} for number in range(3)]}
DISK = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
MEMBERS = [service(f"db-{n}", selector={"statefulset.kubernetes.io/pod-name": f"db-{n}"}) for n in range(3)]


def verdicts(report):
    return [(each.cause, each.severity) for each in report.findings]


def store(replicas=3, image="example.com/store:1", **spec):
    members = workload("db", replicas, kind="StatefulSet", container={"image": image}, pod=spread("db"), **spec)
    return members, budget("db", maxUnavailable=1)


@pytest.mark.parametrize("strategy", [{"type": "Recreate"}, {"rollingUpdate": {"maxUnavailable": "100%"}}])
def test_a_rollout_that_stops_all_replicas_is_an_error_however_brief(strategy):
    report = checked(workload("web", 2, pod=spread("web"), strategy=strategy), service("web"), nodes=NODES, quick=True)
    assert verdicts(report) == [("rollout-strategy", "error")] and report.findings[0].effect.span_ns < 4 * SECOND


def test_recreate_is_deliberate_for_one_replica_with_a_claim():
    pod = {"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "d"}}]}
    web, claim = workload("web", pod=pod, strategy={"type": "Recreate"}), other("v1", "PersistentVolumeClaim", "d")
    assert causes_in(checked(web, service("web"), claim | {"spec": DISK}, quick=True)) == [("one-replica", "web")]


@pytest.mark.parametrize(("fields", "found"), [({}, [("unready-endpoints", "error")]), ({"clusterIP": "None"}, [])])
def test_unready_pods_count_once_unless_they_are_published_for_peers(fields, found):
    services = (service(name, selector={"app": "db"}, publishNotReadyAddresses=True, **fields) for name in "ab")
    report = checked(*store(), *services, nodes=NODES, quick=True, fixes=1)
    assert verdicts(report) == found and all(len(each.fix.fix.patches) == 2 for each in report.findings)


def test_a_node_local_service_needs_a_surge_pod():
    agent = workload("agent", kind="DaemonSet")
    report = checked(
        agent, service("agent", internalTrafficPolicy="Local"), *sound("web", **calls("agent")),
        settings(startup={"agent": "30s"}), nodes=NODES, quick=True, fixes=1,
    )
    assert verdicts(report) == [("local-traffic", "error")]
    assert "maxSurge: 1" in "".join(report.findings[0].fix.fix.diff)
    assert effects_of(report, "web")["rollout"].because == "default/agent"


def test_a_load_balancer_with_local_traffic_needs_a_longer_delay():
    balanced = service("web", type="LoadBalancer", externalTrafficPolicy="Local")
    (finding,) = checked(*sound("web")[::2], balanced, nodes=NODES, quick=True, fixes=1).findings
    assert finding.cause == "no-prestop" and "seconds: 15" in "".join(finding.fix.fix.diff)


@pytest.mark.parametrize(("address", "count"), [("127.0.0.1:5432", 1), ("127.0.0.1:8080", 0)])
def test_a_sidecar_must_outlive_the_server_that_calls_it(address, count):
    web, *others = sound("web", env=[{"name": "DB", "value": address}])
    sidecar = {"name": "proxy", "image": "example.com/side:1", "ports": [{"containerPort": 5432}]}
    web["spec"]["template"]["spec"]["containers"].append(sidecar)
    report = checked(web, *others, nodes=NODES, quick=True, fixes=1)
    assert verdicts(report) == [("no-prestop", "warning")] * count and report.unchecked == ()
    assert all("proxy" in each.sentence and each.fix for each in report.findings)


@pytest.mark.parametrize(("addresses", "found"), [("db-0:80,db-1:80,db-2:80", []), ("db-0:80", [("named-pod", "db")])])
def test_the_service_of_one_member_counts_only_for_a_client_without_others(addresses, found):
    client = sound("web", env=[{"name": "STORE", "value": addresses}])
    report = checked(*store(), *MEMBERS, *client, nodes=NODES)
    assert causes_in(report) == found and report.unchecked == ()
    assert effects_of(report, "web")["lose-node"].state == ("needs" if found else "partly")


@pytest.mark.parametrize(("variables", "more", "named"), [
    ({"USERS": "db-0.db:8080", "ORDERS": "db-1.db:8080"}, [], ["db-0, db-1"]),
    ({"USERS": "db-0.db:8080", "ORDERS": "db-1.db:8080"}, [settings(leastReady={"db": 2})], []),
    ({"DB_0": "db-0:80", "DB_1": "db-1:80"}, MEMBERS, ["db-0, db-1"]),
    ({"INITIAL_PRIMARY_HOST": "db-0.db"}, [], ["db-0"]),
    ({"WRITE": "db-0.db:8080", "READ": "db:8080"}, [], ["db-0"]),
    ({"SHARDS": "db-0.db:8080,db-1.db:8080"}, [], ["db-0, db-1"]), ({"SEEDS": "db-0.db:8080,db-1.db:8080"}, [], []),
])
def test_a_client_that_singles_out_members_does_not_get_a_clean_report(variables, more, named):
    client = sound("web", env=[{"name": name, "value": value} for name, value in variables.items()])
    report = checked(*store(), service("db", clusterIP="None"), *client, *more, nodes=NODES, quick=True)
    assert [each.reason.partition(" by name")[0].removeprefix("it connects to ") for each in report.unchecked] == named


@pytest.mark.parametrize(("image", "replicas", "more", "found", "asks"), [
    ("example.com/etcd:3", 2, [], [("no-quorum", "error")], False), ("example.com/etcd:3", 3, [], [], False),
    ("example.com/etcd:3", 2, [settings(leastReady={"db": 1})], [], False), ("example.com/kafka:4", 2, [], [], True),
])
def test_a_quorum_store_is_recognized(image, replicas, more, found, asks):
    report = checked(*store(replicas, image), service("db"), *more, nodes=NODES, quick=True)
    assert verdicts(report) == found and any("leastReady" in each.reason for each in report.unchecked) == asks


@pytest.mark.parametrize(("provisioner", "found"), [("rancher.io/local-path", ["pinned"]), ("ebs.csi.aws.com", [])])
def test_a_local_disk_stays_on_its_node(provisioner, found):
    claim = {"metadata": {"name": "d"}, "spec": {**DISK, "storageClassName": "fast"}}
    fast = other(
        "storage.k8s.io/v1", "StorageClass", "fast", provisioner=provisioner, volumeBindingMode="WaitForFirstConsumer"
    )
    report = checked(*store(volumeClaimTemplates=[claim]), service("db"), fast, quick=True)
    assert [each.cause for each in report.findings] == found


def test_overlapping_budgets_are_one_finding_in_all_placements():
    second = budget("web", maxUnavailable=1) | {"metadata": {"name": "all"}}
    assert causes_in(checked(*sound("web"), second, nodes=NODES, placements=3)) == [("budget-blocks", "all")]


def test_a_slow_init_container_is_waited_for_and_a_route_follows_its_backend():
    init = {"name": "warm", "image": "busybox:1.36", "command": ["sleep", "170"]}
    report = checked(workload("web", pod={"initContainers": [init]}), service("web"), ingress("web"), quick=True)
    drain, (route,) = effects_of(report, "web")["drain"], report.routes
    assert causes_in(report) == [("one-replica", "web")] and 160 * SECOND < drain.span_ns < 180 * SECOND
    assert route.cells["drain"].effect == drain._replace(state="needs", because="default/web")
    assert "Ingress to-web" in report.findings[0].sentence


@pytest.mark.parametrize(("objects", "cause"), [
    ([*store(), *MEMBERS, ingress("db-0")], "named-pod"),
    ([*store(), *MEMBERS, *sound("web", env=[
        {"name": "WRITE", "value": "db-0:80"}, {"name": "READ", "value": "db-1:80"},
    ])], "named-pod"),
    ([workload("logs"), service("logs", ports=[{"name": "http-metrics", "port": 8080}])], "one-replica"),
    ([*store(), service("db", clusterIP="None", publishNotReadyAddresses=True), ingress("db")], "unready-endpoints"),
], ids=["routed member", "members with roles", "main port named for metrics", "routed headless Service"])
def test_a_service_that_only_resembles_a_harmless_one_still_counts(objects, cause):
    assert verdicts(checked(*objects, nodes=NODES, quick=True)) == [(cause, "error")]


@pytest.mark.parametrize(("own", "found"), [
    ("ab", [("one-replica", "a"), ("one-replica", "b")]), ("", [("not-spread", "a")]),
])
def test_a_service_over_several_workloads_does_not_multiply_findings(own, found):
    pair = [workload(name) for name in "ab"]
    report = checked(*behind_one_service(*pair), *map(service, own), nodes={"workers": [{"name": "w"}]}, quick=True)
    assert [each for each in causes_in(report) if own or each[0] == "not-spread"] == found


def test_workloads_behind_one_service_are_not_judged_by_a_simultaneous_rollout():
    unprobed = {"readinessProbe": None, "lifecycle": None}
    pair = [workload("a", container=unprobed), workload("b", strategy={"type": "Recreate"})]
    report = checked(*behind_one_service(*pair), settings(startup={"*": "20s"}), nodes=NODES, quick=True)
    assert effects_of(report, "both")["rollout"].state == "partly"
    assert ("no-readiness-probe", "warning") in verdicts(report)


def behind_one_service(*workloads, **fields):
    for each in workloads:
        each["spec"]["template"]["metadata"]["labels"]["part"] = "cache"
    return *workloads, service("both", selector={"part": "cache"}, **fields)


def test_pods_without_the_named_port_do_not_count_as_replicas():
    web = workload("web", container={"ports": [{"name": "http", "containerPort": 8080}]})
    helpers = workload("helper", 3, container={"ports": None})
    report = checked(*behind_one_service(web, helpers, ports=[{"port": 80, "targetPort": "http"}]), quick=True)
    assert causes_in(report) == [("one-replica", "web")] and report.unchecked == ()


@pytest.mark.parametrize(("zones", "is_pinned"), [(("z0", "z1"), False), (("z0", "z0"), True)])
def test_one_workload_for_each_zone_is_deliberate(zones, is_pinned):
    nodes = {"workers": [{"name": f"w{number}", "zone": f"z{number % 2}"} for number in range(4)]}
    pods = ({"nodeSelector": {"topology.kubernetes.io/zone": zone}} for zone in zones)
    report = checked(*behind_one_service(*(workload(f"web-{n}", pod=pod) for n, pod in enumerate(pods))), nodes=nodes)
    assert (("pinned", "web-0") in causes_in(report)) == is_pinned


@pytest.mark.parametrize("operator", ["Gt", "Lt"])
def test_the_nodes_meet_a_numeric_affinity(operator):
    terms = [{"matchExpressions": [{"key": "example.com/generation", "operator": operator, "values": ["4"]}]}]
    rule = {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}}
    report = checked(workload("web", pod={"affinity": rule}), service("web"), quick=True)
    assert causes_in(report) == [("one-replica", "web")]


@pytest.mark.parametrize(("admitted", "state"), [("stable", "partly"), ("nobody", "down")])
def test_a_service_is_down_only_if_a_policy_blocks_all_its_workloads(admitted, state):
    clients = behind_one_service(*(workload(name, container=calls("api")) for name in ("stable", "canary")))
    policy = other("networking.k8s.io/v1", "NetworkPolicy", "api", spec={
        "podSelector": {"matchLabels": {"app": "api"}},
        "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": admitted}}}]}],
    })
    report = checked(*clients, *sound("api"), policy, nodes=NODES, quick=True)
    assert effects_of(report, "both")["rollout"].state == state and report.findings[0].severity == "error"


def test_a_shared_budget_is_not_blamed_for_a_pod_that_is_tied_to_a_replaced_node():
    members = (workload(f"m{n}", pod={"nodeSelector": {"kubernetes.io/hostname": f"w{n}"}}) for n in range(3))
    shared = other("policy/v1", "PodDisruptionBudget", "all", spec={"selector": {}, "maxUnavailable": 1})
    report = checked(*behind_one_service(*members), shared, nodes=NODES)
    assert {each.cause for each in report.findings} == {"pinned"} and report.findings[0].severity == "error"


@pytest.mark.parametrize(("most", "found"), [(1, []), (0, [("budget-blocks", "all")])])
def test_a_shared_budget_is_not_blamed_for_pods_that_never_started_here(most, found):
    broken = workload("b", container={"image": "busybox", "command": ["false"]})
    shared = other("policy/v1", "PodDisruptionBudget", "all", spec={"selector": {}, "maxUnavailable": most})
    report = checked(*sound("a")[:2], broken, shared, nodes=NODES, quick=True)
    assert causes_in(report) == found
    assert "default/PodDisruptionBudget/all" in [each.subject for each in report.unchecked]


@pytest.mark.parametrize(("when", "found"), [("hook-succeeded", []), ("hook-failed", [("budget-blocks", "web")])])
def test_a_hook_blocks_a_budget_only_if_it_is_kept(when, found):
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "example.com/migrate"}]}
    job = other("batch/v1", "Job", "a", spec={"template": {"metadata": {"labels": {"app": "web"}}, "spec": pod}})
    job["metadata"]["annotations"] = {"helm.sh/hook": "pre-upgrade", "helm.sh/hook-delete-policy": when}
    assert causes_in(checked(*sound("web"), job, nodes=NODES, quick=True)) == found


def test_a_node_name_is_one_cause():
    report = checked(workload("web", 2, pod={"nodeName": "w0"}), service("web"), nodes=NODES, quick=True)
    assert causes_in(report) == [("pinned", "web")]


def test_a_crash_is_listed_and_hides_no_finding():
    locked = {"image": "nginx:1.27", "securityContext": {"readOnlyRootFilesystem": True}}
    locked["envFrom"] = [{"secretRef": {"name": "keys"}}]
    report = checked(workload("web", container=locked), service("web"), nodes=NODES, quick=True)
    assert causes_in(report) == [("one-replica", "web")]
    assert ["Read-only file system" in each.reason for each in report.unchecked] == [True]


def test_single_replicas_behind_one_service_need_a_budget():
    report = checked(*behind_one_service(workload("a"), workload("b")), nodes=NODES, placements=2)
    assert ("default/Service/both", "budget") in [(each.subject, each.aspect) for each in report.unchecked]


def test_a_canary_may_be_scaled_to_zero():
    canary = workload("canary", 0, container={"image": "example.com/web:v2"})
    report = checked(*behind_one_service(workload("web"), canary), nodes=NODES, quick=True)
    assert causes_in(report) == [("one-replica", "web")] and report.unchecked == ()


def test_a_quorum_may_be_split_over_workloads():
    members = (workload(name, kind="StatefulSet", container={"image": "example.com/etcd:3"}) for name in "ab")
    report = checked(*behind_one_service(*members), nodes=NODES, quick=True)
    assert ["quorum of its 2 members" in each.reason for each in report.unchecked] == [True, True]


def test_a_rolling_update_is_not_blamed_for_a_missing_probe():
    web = workload("web", 3, pod=spread("web"), container={"readinessProbe": None, "lifecycle": None})
    headless = service("web", clusterIP="None", publishNotReadyAddresses=True)
    report = checked(web, headless, settings(startup={"web": "20s"}), nodes=NODES, quick=True)
    assert causes_in(report) == [("no-readiness-probe", "web")]


def test_a_budget_that_allows_losing_the_quorum_is_not_called_clean():
    etcd = store(3, "example.com/etcd:3")[0]
    (part,) = checked(etcd, service("db"), budget("db", minAvailable=1), nodes=NODES, placements=2).unchecked
    assert "at least 2" in part.reason
