"""What the API server remembers between requests stays right and limited."""

import pytest
from apiserver_lab import Lab

from orrery.apiserver import metrics

RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/default"
MAPS = "/api/v1/namespaces/default/configmaps"
JANE = ("jane", ())


def test_a_rule_for_some_names_does_not_allow_the_next_request_for_another() -> None:
    lab = Lab()
    rule = {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get"]}
    rules = [{**rule, "resourceNames": ["a", "b"]}, {**rule, "resourceNames": ["d"]}]
    lab.ok("POST", f"{RBAC}/roles", {"metadata": {"name": "some"}, "rules": rules})
    lab.ok("POST", f"{RBAC}/rolebindings", {
        "metadata": {"name": "some"}, "roleRef": {"kind": "Role", "name": "some"},
        "subjects": [{"kind": "User", "name": "jane"}],
    })
    codes = [lab.call("GET", f"{MAPS}/{name}", who=JANE).code for name in "cbcad"]
    assert codes == [403, 404, 403, 404, 404]


def test_invented_paths_add_a_limited_number_of_series(monkeypatch: pytest.MonkeyPatch) -> None:
    lab = Lab()
    monkeypatch.setattr(metrics, "MAX_SERIES", 100)
    for number in range(150):
        lab.call("GET", f"/invented-{number}")
    page = str(lab.call("GET", "/metrics", who=("root", ("system:masters",))).body)
    counted = [line for line in page.splitlines() if line.startswith("apiserver_request_total")]
    invented = [line for line in counted if "invented" in line]
    (other,) = [line for line in counted if 'resource="other"' in line and 'code="404"' in line]
    assert len(invented) <= 100 and len(invented) + int(other.split()[-1]) == 150
