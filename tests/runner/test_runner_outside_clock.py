"""A certificate is checked by the clock that dated it, and the run learns the real time only when it needs it."""

import base64
from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest
from chart_certificates import certificate

from orrery.apiserver.authentication.certificates import KnownUser
from orrery.apiserver.identity import User
from orrery.client.tls import certificate_problem
from orrery.kernel import DEFAULT_EPOCH_S, SECOND, Kernel
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority, issued, subject_for
from orrery.machinery.time import format_time
from orrery.node.kubelet.volumes import certificates
from orrery.run.actions.user_actions import UserActions
from orrery.runner.clients.outside_clock import note_client_certificate, note_content

DAY_S = 86_400


def bare_run() -> Any:
    """A kernel with one machine, and the actions of people."""
    kernel = Kernel(1)
    nothing: Any = None
    host = kernel.add_host("machine", ip="10.0.0.1")
    return SimpleNamespace(kernel=kernel, host=host, actions=UserActions(kernel, nothing, nothing, nothing))


def made_outside(at_s: int, host: str = "") -> str:
    return base64.b64decode(certificate("ca", host, begin=datetime.fromtimestamp(at_s, UTC), days=1)).decode()


def made_inside() -> str:
    subject = subject_for("shop", ("b.test", "a.test", "fd00::1", "10.0.0.1"), ("second", "first"))
    return issued(cluster_authority(1, DEFAULT_EPOCH_S), subject, p256.key_from(1, "shop"), DEFAULT_EPOCH_S, 600,
                  x509.SERVER_AUTH)


@pytest.mark.parametrize("ahead_s", [30, 3 * DAY_S, -3 * DAY_S])
def test_each_certificate_is_checked_by_its_own_clock(ahead_s: int) -> None:
    run, now_s = bare_run(), DEFAULT_EPOCH_S + ahead_s

    def problem(begin_s: int) -> str:
        return certificate_problem(run.host, made_outside(begin_s, "a.test"), made_outside(now_s), x509.SERVER_AUTH)

    assert "expired or is not yet valid" in problem(now_s)
    note_content(run, made_outside(now_s), lambda: now_s + 0.2)
    assert problem(now_s) == ""
    assert " is before " in problem(now_s + 10) and " is after " in problem(now_s - DAY_S - 10)
    own_authority = cluster_authority(1, DEFAULT_EPOCH_S).pem
    assert certificate_problem(run.host, made_inside(), own_authority, x509.SERVER_AUTH) == ""
    known = KnownUser(User("jane"), now_s * SECOND, (now_s + 60) * SECOND, is_from_outside=True)
    assert known.is_valid(run.host) and not known._replace(is_from_outside=False).is_valid(run.host)
    run.host.set_clock_skew(-60 * SECOND)
    assert " is before " in problem(now_s) and not known.is_valid(run.host)


@pytest.mark.parametrize("before", ["", "#", "#\n"])
def test_a_certificate_is_noticed_anywhere_in_base64(before: str) -> None:
    run = bare_run()
    content = base64.b64encode((before + made_outside(DEFAULT_EPOCH_S)).encode())
    for _ in range(2):
        note_content(run, b"data: " + content, lambda: DEFAULT_EPOCH_S + 29.5)
    assert [(item.kind, item.payload) for item in run.kernel.inbox.inputs] == [("outside-clock", {"ahead_s": 30})]


def test_only_certificates_bring_the_real_time_into_a_run() -> None:
    run, wall = bare_run(), lambda: DEFAULT_EPOCH_S + 30
    note_content(run, "kubectl get pods", wall)
    note_client_certificate(run, "", wall)
    note_client_certificate(run, made_inside(), wall)
    assert not list(run.kernel.inbox.inputs)
    note_client_certificate(run, made_outside(DEFAULT_EPOCH_S), wall)
    assert run.kernel.outside_ahead_ns == 30 * SECOND


def test_a_kubelet_renews_a_certificate_from_outside_by_the_outside_clock() -> None:
    run, now_s = bare_run(), DEFAULT_EPOCH_S - 3 * DAY_S
    chain = made_outside(now_s)
    note_content(run, chain, lambda: now_s)
    status = {
        "conditions": [{"type": "Issued", "status": "True"}], "certificateChain": chain,
        "beginRefreshAt": format_time((now_s + 1800) * SECOND),
    }

    async def get(*_: object, **__: object) -> dict[str, Any]:
        return {"status": status}

    api: Any = SimpleNamespace(get=get, process=run.host)
    keeper = certificates.PodCertificates(api)
    answered = run.kernel.run(keeper._answered({}, certificates._Credentials(b"", "request")))
    assert answered.renew_ns == run.host.wall_ns() + 1800 * SECOND
