"""Clients of the kubelet's own API need a token, and a right on its Node."""

import pytest
from kubelet_lab import KubeletLab

from orrery.kernel import Address
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES
from orrery.machinery.wire import ApiRequest, ApiResponse

GROUP = "rbac.authorization.k8s.io"


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def ask(lab: KubeletLab, path: str, token: str = "") -> ApiResponse:
    channel = lab.client.dial(Address("worker-1", 10250), protocol="api")
    headers = {"authorization": f"Bearer {token}"} if token else {}
    answer = lab.do(channel.call(f"GET {path}", ApiRequest("GET", path, headers=headers)))
    assert isinstance(answer, ApiResponse)
    return answer


def test_nobody_gets_in_without_a_valid_token(lab: KubeletLab) -> None:
    assert [ask(lab, "/pods", token).code for token in ("", "nonsense")] == [401, 401]


def test_a_service_account_needs_a_right_on_the_node(lab: KubeletLab) -> None:
    path = "/api/v1/namespaces/default/serviceaccounts/default/token"
    request = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}}
    token = lab.do(lab.api.ask("POST", path, None, request))["status"]["token"]
    refused = ask(lab, "/pods", token)
    user = "system:serviceaccount:default:default"
    assert refused.code == 403
    assert refused.body == f"Forbidden (user={user}, verb=get, resource=nodes, subresource(s)=[pods proxy])\n"
    rules = [{"apiGroups": [""], "resources": ["nodes/metrics"], "verbs": ["get"]}]
    lab.do(lab.api.create(CLUSTERROLES, {"metadata": {"name": "scraper"}, "rules": rules}))
    lab.do(lab.api.create(CLUSTERROLEBINDINGS, {
        "metadata": {"name": "scraper"}, "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": "scraper"},
        "subjects": [{"kind": "ServiceAccount", "namespace": "default", "name": "default"}],
    }))
    lab.run(1)
    codes = {path: ask(lab, path, token).code for path in ("/metrics/resource", "/stats/summary", "/exec/a/b/c")}
    assert codes == {"/metrics/resource": 200, "/stats/summary": 403, "/exec/a/b/c": 403}


def test_answers_about_rights_are_reused_for_thirty_seconds_or_five_minutes() -> None:
    lab = KubeletLab(anonymous=True)
    rules = [{"apiGroups": [""], "resources": ["nodes/proxy"], "verbs": ["get"]}]
    lab.do(lab.api.create(CLUSTERROLES, {"metadata": {"name": "open"}, "rules": rules}))

    def codes_around(seconds: int) -> list[int]:
        lab.run(seconds - 0.2)
        before = ask(lab, "/logs-of-nothing").code
        lab.run(0.2)
        return [before, ask(lab, "/logs-of-nothing").code]

    assert ask(lab, "/logs-of-nothing").code == 403
    lab.do(lab.api.create(CLUSTERROLEBINDINGS, {
        "metadata": {"name": "open"}, "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": "open"},
        "subjects": [{"apiGroup": GROUP, "kind": "User", "name": "system:anonymous"}],
    }))
    assert codes_around(30) == [403, 404]
    lab.do(lab.api.delete(CLUSTERROLEBINDINGS, "open"))
    assert codes_around(300) == [404, 403]


def test_a_token_is_reviewed_once_in_two_minutes() -> None:
    lab, counts = KubeletLab(), []
    for seconds in (0, 119.8, 0.2):
        lab.run(seconds)
        ask(lab, "/pods", "nonsense")
        counts.append(sum("/tokenreviews" in getattr(each.body, "path", "") for each in lab.traced("MessageSent")))
    assert counts == [1, 1, 2]


def test_a_kubelet_can_be_open_to_everybody() -> None:
    assert ask(KubeletLab(anonymous=True, allows_all=True), "/pods").code == 200
