"""What a check finds, what it says it cannot know, and that its fixes do what it claims."""

import pytest
from own_applications import (
    budget,
    calls,
    causes_in,
    checked,
    effects_of,
    fixed_objects,
    prepared,
    service,
    settings,
    sound,
    spread,
    text_of,
    workload,
)

from orrery.check.formats.page import as_view
from orrery.check.input.documents import SourceText, UnusableInput
from orrery.check.input.loader import prepare
from orrery.check.plan import failure_named
from orrery.check.settled_cluster import settle_first_placement
from orrery.kernel import MINUTE, SECOND
from orrery.machinery.workloads.own_data import keeps_data

CLAIM = {
    "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "notes"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}
WITH_DISK = workload(
    "notes", container={"volumeMounts": [{"name": "d", "mountPath": "/d"}]},
    pod={"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "notes"}}]},
)


@pytest.mark.integration
def test_what_no_manifest_can_prevent_is_shown_but_is_no_finding():
    report = checked(*sound("web"))
    effects = effects_of(report, "web")
    assert report.findings == () and report.unchecked == ()
    assert effects["lose-node"].state == "partly" and 40 * SECOND < effects["lose-node"].span_ns < 60 * SECOND
    assert [effects[kind].state for kind in ("drain", "upgrade", "rollout")] == ["ok"] * 3


@pytest.mark.integration
def test_a_service_is_never_green_while_one_that_it_needs_is_down():
    report = checked(*sound("web", **calls("api")), *sound("api", **calls("cart")), workload("cart"), service("cart"))
    assert causes_in(report) == [("one-replica", "cart")]
    assert sorted(report.findings[0].dependents) == ["default/api", "default/web"]
    for name in ("web", "api"):
        effect = effects_of(report, name)["lose-node"]
        assert effect.state == "needs" and effect.span_ns > 5 * MINUTE


@pytest.mark.integration
def test_a_fix_does_what_the_report_says():
    objects = [workload("cart"), service("cart")]
    (finding,) = checked(*objects, fixes=5).findings
    assert finding.fix.before.state == "down" and finding.fix.after.state == "partly"
    fixed = checked(*fixed_objects({"objects": objects, "fix": finding.fix.fix.patches}))
    after = effects_of(fixed, "cart")[finding.fix.kind]
    assert ("one-replica", "cart") not in causes_in(fixed)
    assert after.state == "partly" and abs(after.span_ns - finding.fix.after.span_ns) < 15 * SECOND


@pytest.mark.integration
@pytest.mark.parametrize(("cause", "objects", "nodes", "added"), [
    ("budget-blocks", [*sound("web")[:2], budget("web", minAvailable=2)], None, "maxUnavailable: 1"),
    ("no-prestop", sound("web", lifecycle=None), None, "preStop"),
    ("rollout-strategy", [workload("web", 2, pod=spread("web"), strategy={"type": "Recreate"}), service("web")], None,
     "RollingUpdate"),
    ("no-budget", [
        workload("web", 2, container={"readinessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 200}},
                 pod=spread("web")), service("web")], None, "PodDisruptionBudget"),
    ("capacity", [workload("web", 2, container={"resources": {"requests": {"cpu": "3"}}}), service("web")],
     {"workers": [{"name": "w1", "cpu": "4"}, {"name": "w2", "cpu": "4"}]}, "Add nodes"),
], ids=lambda value: value if isinstance(value, str) else "")
def test_each_kind_of_fix_is_found(cause, objects, nodes, added):
    fix = next(each.fix for each in checked(*objects, nodes=nodes, fixes=5).findings if each.cause == cause)
    assert added in "\n".join((fix.fix.title, *fix.fix.diff)) and fix.before != fix.after


@pytest.mark.integration
@pytest.mark.parametrize("in_place", [False, True])
def test_an_upgrade_is_also_tried_in_the_order_that_is_worst_for_a_slow_service(in_place):
    probe = {"readinessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 90}}
    nodes = [{"name": f"w{number}", "zone": f"z{number}", "labels": {"web": str(number % 3)}} for number in range(4)]
    at_the_ends = {"preferredDuringSchedulingIgnoredDuringExecution": [
        {"weight": 100, "preference": {"matchExpressions": [{"key": "web", "operator": "In", "values": ["0"]}]}}
    ]}
    web = workload("web", 2, container=probe, pod={**spread("web"), "affinity": {"nodeAffinity": at_the_ends}})
    (finding,) = checked(web, service("web"), nodes={"workers": nodes}, in_place=in_place).findings
    assert finding.cause == "no-budget" and finding.occasion.failure.is_in_place == in_place
    assert in_place or finding.occasion.failure.id == "upgrade/w0,w3"


@pytest.mark.integration
def test_an_upgrade_moves_each_pod_once_and_its_beginning_has_a_name():
    nodes = {"workers": [{"name": f"w{number}"} for number in range(3)]}
    settled = settle_first_placement(prepared(workload("web", 6), service("web"), nodes=nodes))
    assert failure_named(settled.layout, "upgrade/w2,w0").targets == ("w2", "w0")
    for wrong in ("upgrade/w2,w2", "upgrade/w2,w9", "upgrade/w2"):
        with pytest.raises(UnusableInput, match="there is no failure"):
            failure_named(settled.layout, wrong)
    steps = settled.attempt(failure_named(settled.layout, "upgrade")).steps["default/Deployment/web"]
    assert [step.node.endswith("-new") for step in steps if step.kind == "placed"] == [True] * 6


@pytest.mark.integration
def test_data_is_never_given_a_second_replica():
    database = workload("db", container={"image": "bitnami/postgresql:16"})
    report = checked(database, service("db"), CLAIM, WITH_DISK, service("notes"), fixes=5)
    about_one = [each for each in report.findings if each.cause in ("one-replica", "pinned")]
    assert {each.subject.rpartition("/")[2] for each in about_one} == {"db", "notes"}
    assert all(each.fix is None and each.no_fix for each in about_one)
    assert not any("replicas" in line for each in report.findings if each.fix for line in each.fix.fix.diff)
    assert ("volume-deadlock", "notes") in causes_in(report), "a disk does not follow its Pod"


@pytest.mark.parametrize(("name", "container", "keeps"), [
    ("orders", {"image": "example.com/demo:2.1-postgresql"}, True), ("orders-db", {"image": "example.com/own"}, True),
    ("orders", {"ports": [{"containerPort": 5432}]}, True), ("orders", {"env": [{"name": "PGDATA"}]}, True),
    ("orders", {"env": [{"name": "POSTGRES_PASSWORD"}]}, False), ("redis-exporter", {}, False),
    ("orders", {"image": "example.com/redis:7-operator"}, True),
    ("pool", {"image": "bitnami/pgbouncer", "ports": [{"containerPort": 5432}]}, False),
])
def test_a_database_is_also_known_in_an_image_of_ones_own(name, container, keeps):
    assert keeps_data(workload(name, container=container)) == keeps


@pytest.mark.integration
def test_a_workload_that_was_never_ready_is_not_checked_and_neither_is_what_needs_it():
    broken = workload("cart", container={"image": "busybox", "command": ["false"]})
    report = checked(broken, service("cart"), *sound("web", **calls("cart")), quick=True)
    assert "default/Deployment/cart" in [each.subject for each in report.unchecked]
    assert "ok" not in [each.state for each in effects_of(report, "web").values()]
    assert not report.fails(["error"]) and report.fails(["not-checked"])
    assert report.is_sampled and any("sample" in each for each in report.assumptions)


@pytest.mark.integration
def test_settings_give_start_up_times_and_dependencies_and_accept_outages():
    report = checked(
        workload("cart"), service("cart"), *sound("web"),
        settings(startup={"cart": "90s"}, needs={"web": ["cart"]}, accept=[{"name": "cart", "reason": "a cache"}]),
    )
    assert 80 * SECOND < effects_of(report, "cart")["drain"].span_ns < 105 * SECOND
    assert effects_of(report, "web")["drain"].because == "default/cart"
    assert [each.accepted for each in report.findings] == ["a cache"] and not report.fails(["note"])


@pytest.mark.integration
def test_untidy_manifests_run_with_placeholders_and_a_probe_on_an_undeclared_port():
    web, *others = sound(
        "web", readinessProbe={"httpGet": {"port": 13133}}, envFrom=[{"configMapRef": {"name": "options"}}],
        env=[{"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "keys", "key": "one"}}}],
    )
    web["spec"]["template"]["spec"] |= {"serviceAccountName": "robot", "priorityClassName": "high"}
    old = {**budget("web", maxUnavailable=1), "apiVersion": "policy/v1beta1"}
    report = checked(web, others[0], old, quick=True)
    assert report.workloads == 1 and causes_in(report) == [("removed-api", "web")]
    *missing, probe = report.unchecked
    assert [each.aspect for each in missing] == ["ConfigMap/options", "ServiceAccount/robot", "PriorityClass/high"]
    assert "13133" in probe.reason
    assert any("options" in each and "keys" in each for each in report.assumptions)


@pytest.mark.integration
def test_pods_whose_probes_follow_a_lost_service_are_not_blamed_for_their_places():
    probe = {"exec": {"command": ["wget", "-qO-", "-T", "1", "http://cart"]}, "periodSeconds": 5}
    report = checked(*sound("web", image="nginx:1.27-alpine", readinessProbe=probe, ports=None)[::2],
                     {**service("web"), "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}},
                     workload("cart"), service("cart"))
    assert effects_of(report, "web")["lose-node"].span_ns > 5 * MINUTE
    assert {("one-replica", "cart"), ("probe-follows", "web")} <= {*causes_in(report)}
    assert ("not-spread", "web") not in causes_in(report)


@pytest.mark.parametrize(("needed", "namespace"), [("options", "shop"), ("others", "default")])
def test_objects_without_a_namespace_join_the_one_that_has_what_their_pods_need(needed, namespace):
    options = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "options", "namespace": "shop"}}
    given = prepared(options, *sound("web", envFrom=[{"configMapRef": {"name": needed}}])).given
    assert {key.partition("/")[0] for key in given if key.endswith("/web")} == {namespace}


@pytest.mark.parametrize(("image", "keeps"), [
    ("mcr.example.com/mssql/server:2022", True), ("example.com/database/free", True), ("amazon/dynamodb-local", True),
    ("registry.oracle.example/java/jdk:21", False), ("db.example.com:5000/web", False),
    (f"example.com/web:1@sha256:{'1db2' * 16}", False), ("example.com/web:main-4db17c0", False),
])
def test_a_database_is_known_by_any_part_of_its_repository_but_not_by_its_registry(image, keeps):
    assert keeps_data(workload("orders", container={"image": image})) == keeps


@pytest.mark.integration
def test_a_service_is_needed_through_its_alias_and_an_ephemeral_volume_ties_no_pod():
    alias = {**service("alias"), "spec": {"type": "ExternalName", "externalName": "db.default.svc.cluster.local"}}
    scratch = {"name": "d", "ephemeral": {"volumeClaimTemplate": {"spec": CLAIM["spec"]}}}
    web = workload("web", container=calls("alias"), pod={"volumes": [scratch]})
    layout = settle_first_placement(prepared(web, service("web"), alias, workload("db"), service("db"))).layout
    assert layout.services["default/web"].needs == ("default/db",)
    assert layout.workloads["default/Deployment/web"].allowed == (*layout.nodes,)


@pytest.mark.integration
def test_a_misspelled_field_and_a_repeated_object_are_named():
    report = checked(workload("web", 3), workload("web", replica=2), nodes={"workers": [{"name": "w"}]}, quick=True)
    (finding,) = (each for each in report.findings if each.cause == "unknown-field")
    assert finding.sentence.endswith("spec.replica.") and finding.severity == "warning"
    assert any("more than once" in each.reason and each.place.line == 1 for each in report.unchecked)


@pytest.mark.integration
def test_a_fix_is_not_blamed_for_an_outage_with_another_cause_and_can_be_checked_from_its_file():
    web = workload("web", 2, pod=spread("web"), container={"lifecycle": None, "readinessProbe": None})
    objects = web, service("web"), settings(startup={"web": "30s"})
    report = checked(*objects, nodes={"workers": [{"name": f"w{n}", "zone": f"z{n}"} for n in range(3)]}, fixes=5)
    tried = {each.cause: each.fix for each in report.findings}
    assert tried["no-prestop"].leaves_others and tried["no-prestop"].after.state == "ok"
    (saved,) = (each.fix.text for each in as_view(report, is_final=True).findings if each.cause == "no-prestop")
    fixed = prepare("app", [SourceText("fixes.yaml", saved), SourceText("web.yaml", text_of(*objects))])
    (container,) = fixed.document_of("default/Deployment/web")["spec"]["template"]["spec"]["containers"]
    assert container["image"] and container["lifecycle"]["preStop"] and not fixed.invalid
    assert any("patches in fixes.yaml were applied" in each for each in fixed.assumptions)


def naming(url):
    return sound("front", env=[{"name": "URL", "value": url}])


@pytest.mark.integration
def test_a_client_of_one_pod_gains_nothing_from_the_others():
    db = workload("db", 2, kind="StatefulSet", pod=spread("db"), serviceName="db")
    headless = {**service("db"), "spec": {**service("db")["spec"], "clusterIP": "None"}}
    report = checked(db, headless, *naming("http://db-0.db:8080"))
    assert ("named-pod", "db") in causes_in(report)
    lost = [effects_of(report, name)["lose-node"] for name in ("db", "front")]
    assert [(each.state, each.span_ns) for each in lost] == [("down", None), ("needs", None)]


@pytest.mark.integration
def test_a_service_that_clients_miss_without_any_failure_is_not_called_sound():
    web = {**service("web"), "spec": service("web")["spec"] | {"internalTrafficPolicy": "Local"}}
    report = checked(workload("web"), web, *naming("http://web"), quick=True)
    assert {each.cause: each.severity for each in report.findings}["local-traffic"] == "error"


@pytest.mark.integration
def test_a_port_that_only_stands_in_a_text_does_not_keep_a_service_from_being_checked():
    report = checked(workload("web"), service("web"), *naming("http://web:81"), quick=True)
    assert [each.aspect for each in report.unchecked] == ["web:81"] and ("one-replica", "web") in causes_in(report)


@pytest.mark.integration
def test_a_service_whose_clients_ask_for_a_pod_that_it_lacks_is_not_called_sound():
    db = workload("db", 2, kind="StatefulSet", serviceName="db")
    headless = {**service("db"), "spec": {**service("db")["spec"], "clusterIP": "None"}}
    report = checked(db, headless, *naming("http://db-2.db:8080"), quick=True)
    assert "db-2" in {each.subject: each.reason for each in report.unchecked}["default/Service/db"]


@pytest.mark.integration
def test_a_service_whose_image_calls_a_missing_one_is_not_called_sound():
    image = {"apiVersion": "orrery.dev/v1", "kind": "Image", "metadata": {"name": "my/web"}}
    web = workload("web", container={"image": "my/web:1", "readinessProbe": {"tcpSocket": {"port": 8080}}})
    report = checked(image | {"spec": {"ports": [8080], "calls": ["nope"]}}, web, service("web"), quick=True)
    assert "default/nope" in {each.subject: each.reason for each in report.unchecked}["default/Service/web"]
