"""Alertmanager: routes, matchers and silences as documented, and a failure of a kubelet that reaches a pager."""

import json
import re

import pytest
from addons_lab import small

from orrery.images.addons import documents
from orrery.images.addons.alertmanager.alerts import fingerprint
from orrery.images.addons.alertmanager.config import configuration
from orrery.images.addons.alertmanager.dispatcher import Sent, needs_update
from orrery.images.addons.alertmanager.matchers import match_all, matchers
from orrery.images.addons.settings import SettingsError
from orrery.kernel import MINUTE, SECOND

ROUTES = """
route:
  receiver: everybody
  group_by: [alertname]
  routes:
    - {receiver: database, matchers: ['service=~"mysql|redis"'], continue: true, group_wait: 10s}
    - receiver: critical
      match: {severity: critical}
      routes:
        - {matchers: [team=web], group_by: ['...']}
receivers: [{name: everybody}, {name: database}, {name: critical}]
"""


@pytest.mark.parametrize(("labels", "expected"), [
    ({"alertname": "A"}, ["everybody"]),
    ({"service": "mysql"}, ["database"]),
    ({"service": "redis", "severity": "critical"}, ["database", "critical"]),
    ({"severity": "critical", "team": "web"}, ["critical"]),
    ({"service": "mysqld"}, ["everybody"]),
])
def test_an_alert_takes_the_deepest_routes_that_match(labels: dict[str, str], expected: list[str]) -> None:
    assert [route.receiver for route in configuration(ROUTES).route.match(labels)] == expected


def test_routes_inherit_what_they_do_not_set() -> None:
    root = configuration(ROUTES).route
    database, critical = root.routes
    assert (root.wait_ns, root.interval_ns, root.repeat_ns) == (30 * SECOND, 5 * MINUTE, 240 * MINUTE)
    assert (database.wait_ns, database.interval_ns, database.group_by) == (10 * SECOND, 5 * MINUTE, ("alertname",))
    assert critical.routes[0].group_of({"b": "1", "a": "2"}) == {"a": "2", "b": "1"}


@pytest.mark.parametrize(("text", "problem"), [
    ("receivers: [{name: a}]", "no routes provided"),
    ("route: {group_by: [a]}", "root route must specify a default receiver"),
    ("route: {receiver: b}\nreceivers: [{name: a}]", 'undefined receiver "b" used in route'),
    ("route: {receiver: a}\nreceivers: [{name: a}, {name: a}]", 'notification config name "a" is not unique'),
    ("route: {receiver: a, group_interval: 0s}\nreceivers: [{name: a}]", "group_interval cannot be zero"),
    ("route: {receiver: a, matcher: [x=y]}\nreceivers: [{name: a}]", "field matcher not found"),
    ("route: {receiver: a, routes: [{matchers: ['x~y']}]}\nreceivers: [{name: a}]", "bad matcher format: x~y"),
    ("route: {receiver: a, routes: [{matchers: ['x=~\"(\"']}]}\nreceivers: [{name: a}]", "error parsing regexp"),
])
def test_a_wrong_configuration_is_refused_with_the_reason(text: str, problem: str) -> None:
    with pytest.raises(SettingsError, match=re.escape(problem)):
        configuration(text)


@pytest.mark.parametrize(("text", "matches"), [
    ('{severity="critical", zone!~"b.*"}', True), ("severity=critical,zone=a", True), ('severity!="critical"', False),
    ('zone=~"a|b"', True), ('zone=~"ab?c"', False), ('other=""', True), ('a="x, \\"y\\""', False),
])
def test_matchers_compare_whole_values(text: str, matches: bool) -> None:
    assert match_all(matchers(text), {"severity": "critical", "zone": "a"}) is matches


def test_the_fingerprint_is_that_of_prometheus() -> None:
    assert fingerprint({}) == "cbf29ce484222325"  # the hash of nothing
    assert fingerprint({"a": "b"}) != fingerprint({"ab": ""})


@pytest.mark.parametrize(("last", "firing", "resolved", "expected"), [
    (None, "", "a", False), (None, "a", "", True),
    (("a", "", 0), "a", "", False),  # nothing new ...
    (("a", "", -241), "a", "", True),  # ... for longer than repeat_interval
    (("a", "", 0), "ab", "", True), (("ab", "", 0), "a", "b", True), (("ab", "b", 0), "a", "b", False),
    (("a", "", 0), "", "a", True), (("", "a", 0), "", "b", False),
])
def test_a_receiver_hears_about_changes_only(
    last: tuple[str, str, int] | None, firing: str, resolved: str, expected: bool
) -> None:
    sent = None if last is None else Sent(frozenset(last[0]), frozenset(last[1]), last[2] * MINUTE)
    route = configuration(ROUTES).route
    assert needs_update(sent, frozenset(firing), frozenset(resolved), route, 0, sends_resolved=True) is expected


@pytest.mark.integration
def test_the_pager_hears_when_a_kubelet_fails_and_when_it_is_back() -> None:
    terminal = small()
    terminal.simulation.actions.apply(documents("monitoring"))
    for name in ("prometheus", "alertmanager", "pager"):
        terminal.run(f"kubectl rollout status -n monitoring deployment/{name}", limit_s=60)
    tool = "kubectl exec -n monitoring deploy/alertmanager -- amtool --alertmanager.url=http://localhost:9093"
    assert "SUCCESS" in terminal.run(f"{tool} check-config /etc/alertmanager/alertmanager.yml")
    kubelet = terminal.simulation.kernel.hosts["cp-1"].processes["kubelet"]
    kubelet.crash()
    terminal.wait(75)
    pager = "kubectl logs -n monitoring deploy/pager"
    summary = "The kubelet of cp-1 does not answer."
    assert terminal.run(pager).splitlines()[1:] == ["[FIRING:1] NodeDown", f"  firing: {summary}"]
    assert terminal.run(f"{tool} alert query severity=critical").splitlines()[1].split()[0] == "NodeDown"

    # A silence, and an alert that the critical one inhibits
    silence = terminal.run(f"{tool} silence add NodeDown --comment=known --duration=90s").strip()
    terminal.run(f"{tool} alert add Slow severity=warning instance=cp-1")
    address = "http://alertmanager.monitoring:9093/api/v2"
    alerts = json.loads(terminal.run(f"kubectl exec -n monitoring deploy/prometheus -- wget -qO- {address}/alerts"))
    status = {one["labels"]["alertname"]: one["status"] for one in alerts}
    assert status["NodeDown"]["silencedBy"] == [silence]
    assert status["Slow"]["inhibitedBy"] == [one["fingerprint"] for one in alerts if one["labels"].get("job")]
    assert terminal.run(f"{tool} silence query -q") == f"{silence}\n"
    terminal.run(f"{tool} silence expire {silence}")

    kubelet.start()
    terminal.wait(90)
    log = terminal.run(pager).splitlines()
    assert ["[RESOLVED] NodeDown", f"  resolved: {summary}"] == log[3:5] and "[FIRING:1] Slow" in log[5:]
    marks = [mark.kind for mark in terminal.simulation.store.marks if mark.kind.startswith("alert")]
    assert marks == ["alert", "alert-resolved", "alert"]
