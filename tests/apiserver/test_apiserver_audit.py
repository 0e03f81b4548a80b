"""Trace events of requests, and the audit log."""

from __future__ import annotations

import orjson
import pytest
from apiserver_lab import CONFIGMAPS, PODS, Lab, config_map, pod

from orrery.apiserver import RequestAudited, RequestAuthorized
from orrery.apiserver.audit.policy import AuditedResources, AuditPolicy, AuditRule
from orrery.kernel import HOUR

LOG = "/var/log/kubernetes/audit/audit.log"


@pytest.fixture
def lab() -> Lab:
    return Lab()


def log(lab: Lab) -> list[dict]:
    return [orjson.loads(line) for line in lab.kernel.hosts["cp-1"].disk.records(LOG)]


def test_a_write_records_the_verdict_of_each_stage(lab: Lab) -> None:
    seen = lab.collect(RequestAuthorized, RequestAudited)
    lab.ok("POST", PODS, pod())
    authorized, audited = (event for event in seen if event.user == "kubernetes-admin")
    assert [(verdict.stage, verdict.verdict) for verdict in authorized.stages] == [
        ("TLS", "pass"), ("authentication", "allow"), ("priority and fairness", "pass"), ("authorization", "allow"),
        ("handler", "pass"), ("mutating admission", "changed"), ("validation", "pass"),
        ("validating admission", "pass"), ("storage", "pass"),
    ]
    reasons = {verdict.stage: verdict.reason for verdict in authorized.stages}
    assert reasons["authorization"] == (
        'RBAC: allowed by ClusterRoleBinding "kubeadm:cluster-admins" of ClusterRole "cluster-admin" to '
        'Group "kubeadm:cluster-admins"'
    )
    assert reasons["mutating admission"] == "ServiceAccount, Priority, DefaultTolerationSeconds"
    assert (audited.code, audited.verb, audited.resource) == (201, "create", "pods")
    assert audited.latency_ns > 1_000_000 and audited.call == authorized.call


def test_a_rejected_request_records_the_stage_that_rejected_it(lab: Lab) -> None:
    seen = lab.collect(RequestAuthorized)
    lab.call("GET", PODS, who=("jane", ()))
    lab.call("POST", PODS, pod("Bad_Name"))
    lab.call("PUT", f"{CONFIGMAPS}/none", config_map("none"), who=("root", ("system:masters",)))
    by_user = {event.user: event.stages[-1] for event in seen}
    assert by_user["jane"][:2] == ("authorization", "deny")
    assert by_user["kubernetes-admin"][:2] == ("validation", "deny")
    assert by_user["root"] == ("storage", "deny", 'configmaps "none" not found')


def test_quiet_requests_record_a_single_event(lab: Lab) -> None:
    seen = lab.collect(RequestAuthorized, RequestAudited)
    lab.ok("GET", CONFIGMAPS, quiet=True)
    mine = [event for event in seen if event.user == "kubernetes-admin"]
    assert [type(event) for event in mine] == [RequestAudited] and mine[0].quiet


def test_the_audit_log_has_a_line_for_each_relevant_request(lab: Lab) -> None:
    lab.ok("POST", CONFIGMAPS, config_map())
    lab.call("GET", PODS, who=("jane", ("dev",)))
    lab.call("GET", "/healthz")
    created, refused = log(lab)[1:]
    assert (created["kind"], created["apiVersion"], created["level"]) == ("Event", "audit.k8s.io/v1", "Metadata")
    assert created["verb"] == "create" and created["requestURI"] == CONFIGMAPS
    assert created["objectRef"] == {
        "resource": "configmaps", "namespace": "default", "name": "settings", "apiVersion": "v1"
    }
    assert created["sourceIPs"] == ["10.0.0.100"] and created["user"]["username"] == "kubernetes-admin"
    assert created["annotations"]["authorization.k8s.io/decision"] == "allow"
    assert refused["responseStatus"]["code"] == 403 and refused["responseStatus"]["reason"] == "Forbidden"
    assert refused["annotations"]["authorization.k8s.io/decision"] == "forbid"


def test_a_full_audit_log_is_renamed_and_three_are_kept() -> None:
    lab = Lab(audit_max_records=20)
    for number in range(110):
        lab.ok("POST", CONFIGMAPS, config_map(f"c{number}"))
    disk = lab.kernel.hosts["cp-1"].disk
    backups = disk.list(LOG.removesuffix(".log") + "-")
    logs = [(disk.read(path) or b"").splitlines() for path in (*backups, LOG)]
    kept = [orjson.loads(line) for lines in logs for line in lines]
    names = [line["objectRef"]["name"] for line in kept if line["objectRef"]["resource"] == "configmaps"]
    assert [len(lines) for lines in logs[:-1]] == [20, 20, 20] and len(log(lab)) <= 20
    assert names == [f"c{number}" for number in range(110 - len(names), 110)]


def test_a_backup_is_deleted_when_it_is_too_old() -> None:
    lab = Lab(audit_max_records=20, audit_log_days=2)
    for day in range(4):
        lab.kernel.hosts["cp-1"].set_clock_skew(day * 25 * HOUR)
        for _ in range(21):
            lab.ok("GET", CONFIGMAPS)
    assert len(lab.kernel.hosts["cp-1"].disk.list(LOG.removesuffix(".log") + "-")) == 2


def test_the_first_rule_that_matches_decides_what_is_logged() -> None:
    policy = AuditPolicy((
        AuditRule("None", users=("jane",), namespaces=("default",)),
        AuditRule("RequestResponse", resources=(AuditedResources("", ("configmaps",), ("settings",)),)),
        AuditRule("Request", verbs=("create",), resources=(AuditedResources("", ("*/status", "configmaps")),)),
        AuditRule("Metadata", groups=("dev",), paths=("/health*",), omitted=("RequestReceived",)),
    ))
    lab = Lab(audit_policy=policy)
    before = len(log(lab))
    lab.call("GET", CONFIGMAPS, who=("jane", ("dev",)))
    lab.call("GET", "/healthz", who=("jane", ("dev",)))
    lab.ok("POST", CONFIGMAPS, config_map("other"))
    lab.ok("POST", CONFIGMAPS, config_map("settings"))
    lab.ok("GET", f"{CONFIGMAPS}/settings")
    lab.ok("GET", PODS)
    lines = log(lab)[before:]
    assert [(line["stage"], line["level"], "requestObject" in line, "responseObject" in line) for line in lines] == [
        ("ResponseComplete", "Metadata", False, False),
        ("RequestReceived", "Request", False, False), ("ResponseComplete", "Request", True, False),
        ("RequestReceived", "Request", False, False), ("ResponseComplete", "Request", True, False),
        ("RequestReceived", "RequestResponse", False, False), ("ResponseComplete", "RequestResponse", False, True),
    ]
    assert "responseStatus" not in lines[1] and lines[1]["auditID"] == lines[2]["auditID"]
    assert lines[-1]["responseObject"]["metadata"]["name"] == "settings"


def test_a_rule_for_all_groups_logs_objects_without_managed_fields_and_unknown_kinds() -> None:
    rule = AuditRule("RequestResponse", resources=(AuditedResources("*"),), omits_managed_fields=True)
    lab = Lab(audit_policy=AuditPolicy((rule,), ("RequestReceived",)))
    assert lab.ok("POST", CONFIGMAPS, config_map(), query={"fieldManager": "me"})["metadata"]["managedFields"]
    lab.ok("GET", CONFIGMAPS, query={"labelSelector": "a!=b"})
    lab.call("POST", CONFIGMAPS, config_map(), who=("jane", ()))
    lab.call("GET", "/apis/ice.io/v2/cones")
    created, listed, refused, unknown = log(lab)[-4:]
    assert b"managedFields" not in orjson.dumps([created["responseObject"], *listed["responseObject"]["items"]])
    assert listed["requestURI"].endswith("?labelSelector=a%21%3Db")
    assert "requestObject" not in refused and refused["responseStatus"]["details"] == {"kind": "configmaps"}
    assert unknown["objectRef"] == {"resource": "cones", "apiGroup": "ice.io", "apiVersion": "v2"}


def test_no_log_grows_beyond_its_size_also_without_an_extension() -> None:
    lab = Lab(audit_log_path="/var/log.d/audit", audit_log_bytes=3000)
    for _ in range(30):
        lab.ok("GET", CONFIGMAPS)
    disk = lab.kernel.hosts["cp-1"].disk
    backups = disk.list("/var/log.d/audit-")
    assert len(backups) == 3 and all(2000 < len(disk.read(path) or b"") <= 3000 for path in backups)


def test_the_path_dash_is_the_standard_output() -> None:
    lab = Lab(audit_log_path="-")
    lab.ok("GET", CONFIGMAPS)
    assert not lab.kernel.hosts["cp-1"].disk.records("-")
    assert '"verb":"list"' in lab.server().process.output[-1][1]


def test_a_watch_is_logged_when_it_begins_and_when_it_ends(lab: Lab) -> None:
    lab.watch(CONFIGMAPS, query={"timeoutSeconds": "2"})
    left = lab.watch(PODS)
    lab.settle(1)
    left.stream.close()
    lab.settle(2)
    assert [(entry["objectRef"]["resource"], entry["stage"]) for entry in log(lab) if entry["verb"] == "watch"] == [
        ("configmaps", "ResponseStarted"), ("pods", "ResponseStarted"),
        ("pods", "ResponseComplete"), ("configmaps", "ResponseComplete"),
    ]
