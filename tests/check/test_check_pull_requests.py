"""A gate with a baseline lets improvements through, and stops changes that make a known finding matter more."""

import pytest
from own_applications import calls, checked, ingress, other, service, settings, sound, workload

from orrery.check.baseline import parse_baseline, with_baseline
from orrery.check.formats.json_report import as_json
from orrery.check.formats.shared_text import ReportContext, headline
from orrery.check.input.documents import UnusableInput

pytestmark = pytest.mark.integration

STRICT = ["error", "not-checked"]
NODES = {"workers": [{"name": f"w{number}", "zone": f"z{number}"} for number in range(2)]}
CART, WEB = (workload("cart"), service("cart")), sound("web")
RELEASE = other("helm.toolkit.fluxcd.io/v2", "HelmRelease", "mail")


def report_of(*objects):
    return checked(*objects, nodes=NODES, placements=2)


def saved(report):
    return parse_baseline(as_json(report, ReportContext(STRICT, lambda *_: "")))


def accepting(name, **more):
    return settings(accept=[{"name": name, "cause": "not-checked", "reason": "checked elsewhere", **more}])


@pytest.fixture(scope="module")
def baseline():
    return saved(report_of(*CART, *WEB))


CHANGES = {
    "a new client of a single replica": ([*CART, *sound("web", **calls("cart"))], 1, "1 new or worse error"),
    "a much slower start": ([*CART, *WEB, settings(startup={"cart": "5m"})], 1, "1 new or worse error"),
    "a second replica": ([workload("cart", 2), CART[1], *WEB], 0, "1 resolved"),
    "something unchecked": ([*CART, *WEB, RELEASE], 1, "1 new item under Not checked"),
    "and accepted": ([*CART, *WEB, RELEASE, other("v1", "ServiceAccount", "mail"), accepting("mail")], 0, "(1 known);"),
    "accepted by kind": ([*CART, *WEB, RELEASE, accepting("HelmRelease/mail")], 0, "(1 known);"),
    "another aspect accepted": ([*CART, *WEB, RELEASE, accepting("mail", aspect="spread")], 1, "1 new item"),
    "another autoscaler": ([*CART, *WEB, accepting("scale"), other("keda.sh/v1alpha1", "ScaledObject", "scale", spec={
        "scaleTargetRef": {"name": "cart"}, "minReplicaCount": 2,
    })], 0, "1 resolved"),
}


@pytest.mark.parametrize("name", CHANGES)
def test_the_gate_judges_a_change(name, baseline):
    objects, code, said = CHANGES[name]
    report = with_baseline(report_of(*objects), baseline)
    assert report.exit_code(STRICT) == code and said in headline(report)


def test_pointing_a_route_at_a_known_single_replica_is_worse():
    before, after = (report_of(*CART, *WEB, ingress(name) | {"metadata": {"name": "shop"}}) for name in ("web", "cart"))
    assert with_baseline(after, saved(before)).exit_code(STRICT) == 1


def test_one_known_outage_does_not_hide_a_new_dependency_on_another():
    mail = workload("mail"), service("mail")
    before, after = (
        report_of(*CART, *mail, *sound("web", env=[{"name": "URLS", "value": urls}]))
        for urls in ("cart:80", "cart:80,mail:80")
    )
    assert "1 new or worse error" in headline(with_baseline(after, saved(before)))


def test_a_policy_may_admit_more_clients_but_not_fewer():
    def admitting(*names):
        peers = [{"namespaceSelector": {"matchLabels": {"team": name}}} for name in names]
        spec = {"podSelector": {}, "ingress": [{"from": peers}]}
        return checked(*WEB, ingress("web"), other("networking.k8s.io/v1", "NetworkPolicy", "a", spec=spec), quick=True)

    narrow, wide = admitting("edge"), admitting("monitoring", "edge")
    assert with_baseline(wide, saved(narrow)).exit_code(STRICT) == 0
    assert with_baseline(narrow, saved(wide)).exit_code(STRICT) == 1


def test_egress_may_be_opened_but_not_closed():
    def allowing(*ports):
        spec = {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{"ports": [{"port": each} for each in ports]}]}
        return checked(*WEB, other("networking.k8s.io/v1", "NetworkPolicy", "a", spec=spec), quick=True)

    narrow, wide = allowing(123), allowing(123, 443)
    assert with_baseline(wide, saved(narrow)).exit_code(STRICT) == 0
    assert with_baseline(narrow, saved(wide)).exit_code(STRICT) == 1


def test_a_name_may_not_accept_several_kinds_of_unchecked_objects():
    with pytest.raises(UnusableInput, match="write one of Deployment/cart, Service/cart"):
        report_of(*CART, accepting("cart"))


def test_an_acceptance_that_matches_nothing_is_mentioned():
    assert any("deployment/web" in each for each in checked(*WEB, accepting("deployment/web"), quick=True).assumptions)


def test_a_brief_outage_that_takes_a_few_seconds_longer_stays_known():
    cart = workload("cart", strategy={"type": "Recreate"}), service("cart")
    nodes = {"workers": [{"name": "w"}]}  # which has the image
    before, after = (checked(*cart, settings(startup={"cart": time}), nodes=nodes) for time in ("100ms", "6s"))
    assert [each.findings[-1].severity for each in (before, after)] == ["warning", "error"]
    assert with_baseline(after, saved(before)).exit_code(STRICT) == 0
