"""The pictures of requests, access, admission, limits and certificates show what the API servers and etcd decided."""

import pytest
from scene_figures import parts_of, shown_by, text_of
from terminal_client import default_run

from orrery.apiserver.events import RequestAuthorized
from orrery.kernel import SECOND
from orrery.records.figures import Arrow, Bar, Border, Box, Stretch
from orrery.run.actions.user_actions import ResponseHandler
from orrery.teaching.pictures import PICTURES, Asked, NothingToDraw
from orrery.teaching.scenes.scripts.security.identity_providers import TOKEN_SECRET

pytestmark = pytest.mark.integration


def boxes(figure: object, **fields: object) -> list[Box]:
    return [box for box in parts_of(figure, Box) if all(getattr(box, name) == value for name, value in fields.items())]


def titles(figure: object, **fields: object) -> list[str]:
    return [text_of(box.title) for box in boxes(figure, **fields)]


def figures(scene: str) -> list:
    return [focus.figure for focus in shown_by(scene)]


def test_a_request_ends_at_the_check_that_refused_it() -> None:
    _, anonymous, _, _, kubelet = figures("who-may")
    refused, allowed = anonymous.panels
    assert titles(refused, tone="bad") == ["Authorization", "403"] and "list pods" in text_of(refused)
    assert not boxes(allowed, tone="bad") and "/livez" in text_of(allowed)
    assert [arrow.target for arrow in parts_of(refused, Arrow)] == ["authentication", "authorization"]
    assert text_of(boxes(kubelet, tone="bad")[0].state) == "NodeRestriction"


def test_access_shows_the_path_or_the_missing_link() -> None:
    inside, outside, nodes, bound, escalation = figures("roles")
    assert titles(inside) == ["jane", "jane-view", "pods", "list pods"]
    assert [titles(each, missing=True) for each in (inside, outside, nodes, bound)] == [
        [], ["RoleBinding"], ["ClusterRoleBinding"], [],
    ]
    assert "ClusterRole cluster-admin" in text_of(escalation) and "not granted to jane" in text_of(escalation)
    assert titles(figures("who-may")[2], missing=True) == ["delete nodes"]


def test_each_authorizer_shows_what_it_said() -> None:
    said = [[(box.id, box.tone) for box in boxes(each, faint=False)[1:-1]] for each in figures("authorizers")]
    silent = [("Node", "unknown"), ("RBAC", "unknown")]
    assert said == [
        [*silent, ("ABAC", "ok")],
        [*silent, ("ABAC", "unknown"), ("Webhook", "bad")],
        [*silent, ("ABAC", "unknown"), ("Webhook", "ok")],
    ]


def test_authentication_shows_who_vouches_for_a_user_but_no_token() -> None:
    shown = figures("identity-providers")
    assert [titles(each, tone="ok") for each in shown] == [["oidc:jane"], ["lee"], ["kim"], ["system:bootstrap:abcdef"]]
    assert "issuer.default.svc" in titles(shown[0]) and "401" in text_of(shown[1])
    assert not any(secret in text_of(tuple(shown)) for secret in (TOKEN_SECRET, "badge-", "eyJ"))


def test_admission_names_the_refuser_and_what_was_added() -> None:
    port, priority, good = figures("admission")
    assert titles(port, id="refuser") == ["containerPort"] and titles(priority, id="refuser") == ["Priority"]
    assert "+ account: default" in text_of(good) and "+ tolerations ×2" in text_of(good)


def test_a_webhook_refuses_changes_fails_or_is_removed() -> None:
    denied, labelled, down, removed = figures("admission-webhook")
    assert titles(denied, id="refuser", missing=False) == titles(down, id="refuser", missing=True) == ["checker"]
    assert "+ checked=yes" in text_of(labelled) and titles(labelled).count("checker") == 2
    assert titles(removed, removed=True) == ["checker", "checker"]


def test_a_policy_holds_only_where_it_is_bound() -> None:
    boxes = [box for box in parts_of(figures("admission-policy")[-1], Box) if box.title == "no-latest"]
    assert [text_of(box.state) for box in boxes] == ["passed", "not bound here"]


def test_a_quota_shows_its_pods_and_what_did_not_fit() -> None:
    _, full, _, raised = figures("quota")
    assert [(each.end, each.tone) for each in parts_of(full, Stretch)] == [(0.5, "blue"), (1, "blue"), (1.5, "bad")]
    assert [len(each.chips) for each in parts_of(full, Box)] == [2] and "2 never created" in text_of(full)
    assert [each.end for each in parts_of(raised, Stretch)] == [0.25, 0.5, 0.75, 1] and "was 1" in text_of(raised)


def test_a_flood_waits_in_its_own_queues_or_is_rejected() -> None:
    _, fair, limited = (
        {text_of(bar.title): {each.tone: each.end - each.start for each in bar.stretches} for bar in parts_of(one, Bar)}
        for one in figures("api-flood")
    )
    assert fair["crawler"]["wait"] > 30 and fair["shop"] == limited["shop"] == {"ok": 1}
    assert limited["crawler"]["bad"] + limited["crawler"]["ok"] == 60


def test_a_handshake_fails_at_the_side_that_checks_the_certificate() -> None:
    refusals = [
        [(arrow.target, text_of(arrow.label)) for arrow in parts_of(each, Arrow) if arrow.refused]
        for each in figures("mutual-tls")
    ]
    assert refusals == [[], [("server", "unknown authority")], [("server", "certificate required")], []]


def test_each_kubelet_is_drawn_with_its_own_certificate() -> None:
    tree, _, _, kubelets = figures("tls-links")
    of_etcd = next(border for border in parts_of(tree, Border) if border.id == "signed by etcd-ca")
    assert "apiserver-etcd-client" in titles(of_etcd) and "apiserver" not in titles(of_etcd)
    clients, certificates, _ = kubelets.panels[0].body.columns
    assert len(clients) > 1 and [f"system:node:{box.kind}" for box in clients] == [box.title for box in certificates]


def test_a_renewed_certificate_begins_before_the_old_one_ends() -> None:
    bars = figures("kubelet-certificate")[1].panels[0].body
    old = next(row for row in bars.rows if row.stretches[0].hollow)
    new = bars.rows[bars.rows.index(old) + 1]
    assert new.title == old.title and new.stretches[0].start <= bars.rules[0].at < old.stretches[0].end


def test_malformed_objects_are_drawn_and_unknown_requests_are_explained() -> None:
    run = default_run()
    bodies = [b"{", b"[]", b'{"kind": 3, "spec": {"containers": 5}}', b'{"metadata": {"name": "' + b"X" * 900 + b'"}}']
    for body in bodies:
        handler = ResponseHandler(lambda response: None, lambda item: None, lambda: None)
        run.actions.request(
            "POST", "/api/v1/namespaces/default/pods", {}, {"content-type": "application/json"}, body, handler)
    began_ns = run.kernel.now_ns
    run.kernel.run_for(2 * SECOND)
    sent = [each for each in run.projections.recent.of(RequestAuthorized, began_ns) if each.user == "kubernetes-admin"]
    assert len(sent) == len(bodies)
    for name in ("request", "authentication", "authorizers", "access", "admission"):
        for event in sent:
            drawn = PICTURES[name].draw(run, Asked((f"request:{event.id}",)))
            assert boxes(drawn) and "X" * 70 not in text_of(drawn)
        with pytest.raises(NothingToDraw, match="no longer available"):
            PICTURES[name].draw(run, Asked(("request:nonsense",)))
