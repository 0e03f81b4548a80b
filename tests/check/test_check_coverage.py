"""Every object of the input is accounted for, and the report assumes only what applies."""

import pickle

import pytest
from own_applications import budget, calls, checked, ingress, other, prepared, service, sound, workload

from orrery.bench.check_inputs import large_dump
from orrery.check.formats.json_report import as_json
from orrery.check.formats.junit import as_junit
from orrery.check.formats.page import as_view
from orrery.check.formats.sarif import as_sarif
from orrery.check.formats.shared_text import ReportContext
from orrery.check.formats.table import table_lines
from orrery.check.input.documents import UnusableInput
from orrery.check.settled_cluster import settle_first_placement

ONCE = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "example.com/task:1"}]}


def job(name, **spec):
    return other("batch/v1", "Job", name, spec={"template": {"spec": ONCE}, **spec})


def hook(obj, when):
    return obj | {"metadata": {**obj["metadata"], "annotations": {"helm.sh/hook": when}}}


@pytest.mark.integration
def test_each_object_is_checked_irrelevant_or_listed_with_its_reason():
    irrelevant = [
        hook(other("v1", "Pod", "migrate", spec=ONCE), "pre-install"), hook(job("seed"), "post-install"),
        other("rbac.authorization.k8s.io/v1", "Role", "reader"), other("v1", "Event", "pulled"),
        other("monitoring.coreos.com/v1", "ServiceMonitor", "scrape"), service("web-metrics", selector={"app": "web"}),
    ]
    unchecked = {
        "helm template": other("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop"),
        "controller": other("argoproj.io/v1alpha1", "Rollout", "canary"), "backoffLimit": job("export", backoffLimit=0),
        "does not run here": other("serving.knative.dev/v1", "Service", "knative", spec=[]),
        "protects nothing": budget("nobody", maxUnavailable=1), "app=gone": service("gone"), "zero": workload("off", 0),
        "does not manage": service("outside", selector=None), "this kind": other("v1", "Endpoints", "manual"),
    }
    report = checked(*sound("web"), *irrelevant, *unchecked.values(), quick=True)
    wanted = {"checked": sound("web"), "irrelevant": irrelevant, "not-checked": unchecked.values()}
    assert sorted((each.status, each.subject.rpartition("/")[2]) for each in report.objects) == sorted(
        (status, obj["metadata"]["name"]) for status, objects in wanted.items() for obj in objects
    )
    reasons = {each.subject.rpartition("/")[2]: each.reason for each in report.unchecked}
    assert [said for said, obj in unchecked.items() if said not in reasons[obj["metadata"]["name"]]] == []
    assert report.findings == () and [report.exit_code([each]) for each in ("error", "not-checked")] == [0, 1]
    assert not any(word in each for each in report.assumptions for word in ("volume", "Ingress", "cloud", "DNS", "EKS"))


@pytest.mark.integration
def test_a_dump_accounts_for_its_pods_and_names_its_namespaces():
    objects = [*large_dump(3, 3)]
    report = checked(*objects, quick=True)
    assert len(report.objects) == len(objects) and any("team-0, team-1" in each for each in report.assumptions)


@pytest.mark.integration
def test_a_pass_that_rests_on_luck_or_on_an_unknown_hook_is_not_called_clean():
    web = workload("web", 3, container={"lifecycle": {"preStop": {"exec": {"command": ["/drain"]}}}})
    nodes = {"workers": [{"name": f"w{number}", "zone": f"z{number}"} for number in range(3)]}
    report = checked(web, service("web"), workload("worker"), nodes=nodes, placements=2)
    aspects = [each.aspect.rpartition(".")[2] for each in report.unchecked]
    assert report.findings == () and aspects == ["spread", "budget", "lifecycle", "downtime"]


@pytest.mark.parametrize("many", [job("a", parallelism=10_000), hook(job("a", parallelism=10_000), "post-install")])
def test_jobs_count_toward_the_pod_limit(many):
    assert prepared(workload("web"), job("a", parallelism=10_000, completions=2)).has_workloads
    with pytest.raises(UnusableInput, match="10001 Pods, but the limit is 10000"):
        prepared(workload("web"), many)


@pytest.mark.integration
def test_falling_back_to_a_stand_in_leaves_the_callers_application_unchanged():
    reader = {"image": "busybox", "command": ["false"], "envFrom": [{"secretRef": {"name": "keys"}}]}
    application = prepared(workload("web", container=reader))
    before = pickle.loads(pickle.dumps(application))
    settled = settle_first_placement(application)
    assert application == before and settled.recipe.application.failed_starts


@pytest.mark.integration
def test_no_format_shows_a_pass_for_what_only_a_stand_in_has_passed():
    reader = {"image": "busybox", "command": ["false"], "envFrom": [{"secretRef": {"name": "keys"}}]}
    objects = *sound("web", **reader), *sound("front", **calls("web")), *sound("own"), ingress("web")
    report = checked(*objects, quick=True)
    assert {row.service: row.cells["rollout"].effect.text for row in (*report.rows, *report.routes)} == {
        "default/web": "stand-in (not checked)", "default/front": "needs web (not checked)", "default/own": "ok",
        "default/Ingress/to-web": "needs web (not checked)",
    }
    passing = {row.service for row in as_view(report, is_final=True).rows for cell in row.cells
               if cell.effect.state == "ok"}
    assert passing == {"default/own"}
    context = ReportContext(["error"], lambda *_: "")
    assert "<yellow>stand-in" in "".join(table_lines(report, context, 120, lambda text, hue: f"<{hue}>{text}"))
    assert '"state": "stand-in"' in as_json(report, context)
    assert "checked with stand-ins" in as_sarif(report, context)
    junit = as_junit(report, context)
    assert "service: default/own" in junit and junit.count('classname="service"') == 1 and "route:" not in junit


@pytest.mark.integration
def test_a_doubtful_selector_is_questioned_instead_of_blaming_the_pods_that_it_catches():
    web, bare = sound("web")[0], {"ports": None, "readinessProbe": None, "lifecycle": None}
    helper, labels = workload("helper", container=bare), {"helm.sh/chart": "shop-1.2"}
    for each in (web, helper):
        each["spec"]["template"]["metadata"]["labels"] |= labels
    report = checked(web, helper, service("web", selector=labels), quick=True)
    both, versioned = report.unchecked
    assert report.findings == () and "helper" in both.reason and "new version" in versioned.reason


@pytest.mark.integration
def test_a_service_that_follows_a_label_set_at_run_time_is_not_checked():
    objects = [*large_dump(3, 1)]
    pod, leader = (next(each for each in objects if each["kind"] == kind) for kind in ("Pod", "Service"))
    pod["metadata"]["labels"] = leader["spec"]["selector"] = {**pod["metadata"]["labels"], "role": "leader"}
    report = checked(*objects, quick=True)
    assert report.findings == () and any("not in its Pods' template" in each.reason for each in report.unchecked)
