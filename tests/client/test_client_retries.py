"""How informers, recorders, work queues and electors wait, retry and give up. The figures are client-go's."""

from typing import Any

import pytest
from scripted_server import ScriptedServer, echo, status

from orrery.client import CacheSynced, CoordinatedElector, EventRecorder, Informer, LeaderElector, WorkQueue
from orrery.client.correlator import Correlator
from orrery.client.informer import field_of
from orrery.client.recorder import reference_to
from orrery.kernel import MILLISECOND, MINUTE, SECOND, RpcFailure
from orrery.machinery.resources import PODS
from orrery.machinery.wire import ApiRequest, ApiResponse


def pod(name: str, version: int = 1, namespace: str = "b") -> dict[str, Any]:
    return {"metadata": {"name": name, "namespace": namespace, "resourceVersion": str(version)}}


def listing(*items: object, version: int = 5) -> ApiResponse:
    return ApiResponse(200, {"items": list(items), "metadata": {"resourceVersion": str(version)}})


def informer_of(lab: ScriptedServer) -> tuple[Informer, list[tuple[object, ...]]]:
    informer, told = Informer(lab.api, PODS), []
    assert informer.last_version == 0 and not informer.has_synced
    informer.add_handlers()
    informer.add_handlers(*(lambda *objects, kind=kind: told.append((kind, *objects)) for kind in "+~-"))
    for _ in range(2):
        informer.start()
    lab.wait(0.1)
    return informer, told


def test_an_informer_follows_events_and_bookmarks_until_it_is_stopped() -> None:
    pods = [pod("x", namespace=namespace) for namespace in "abc"]
    lab = ScriptedServer(lambda request: listing(*pods))
    informer, told = informer_of(lab)
    assert [(each.query["resourceVersion"], each.quiet) for each in lab.requests] == [("0", False), ("5", False)]
    assert informer.cache.list("b") == [pods[1]] and len(informer.cache) == 3
    informer.cache.add_index("namespace", lambda obj: [field_of(obj, "metadata", "namespace")])
    assert informer.cache.by_index("namespace", "c") == [pods[2]]
    told.clear()
    informer.resync()
    assert told == [("~", each, each) for each in pods]
    told.clear()
    for kind, obj in (("MODIFIED", pod("x", 10)), ("ADDED", pod("y", 11)), ("DELETED", pod("x", 12))):
        lab.push(kind, obj)
    lab.push("DELETED", pod("unknown", 13))
    lab.push("BOOKMARK", pod("", 14))
    assert told == [("~", pods[1], pod("x", 10)), ("+", pod("y", 11)), ("-", pod("x", 12))]
    assert informer.cache.by_index("namespace", "b") == [pod("y", 11)]
    informer.stop()
    lab.push("ADDED", pod("z", 15))
    assert informer.last_version == 14


@pytest.mark.parametrize(
    ("code", "queries"), [(410, [(None, None), ("true", "5")]), (409, [("true", "5")]), (411, [("true", "5")])]
)
def test_an_informer_lists_again_only_if_its_version_is_too_old(code: int, queries: list[object]) -> None:
    lab = ScriptedServer(lambda request: listing(pod("x")))
    _, told = informer_of(lab)
    lab.push("ERROR", status(code, "why").body)
    lab.wait(2)
    assert [(each.query.get("watch"), each.query.get("resourceVersion")) for each in lab.requests[2:]] == queries
    assert told == [("+", pod("x"))]
    assert [event.relisted for event in lab.of(CacheSynced)] == (["", "why"] if code == 410 else [""])
    assert lab.log() == ([] if code == 410 else ["watch of pods: why"])
    assert (lab.pauses_s()[1] < 0.5) == (code == 410)


def test_an_informer_doubles_its_pause_up_to_30_seconds_and_an_event_resets_it(monkeypatch: pytest.MonkeyPatch) -> None:
    lab = ScriptedServer(lambda request: status(403))
    monkeypatch.setattr(type(lab.process.random), "below", lambda self, limit: limit // 2)
    informer_of(lab)
    lab.wait(250)
    assert lab.pauses_s()[:9] == pytest.approx([1.2, 2.4, 4.8, 9.6, 19.2, 38.4, 45, 45, 45], abs=0.02)
    lab.answer = lambda request: listing()
    lab.wait(45)
    for quiet_s, event, pause_s in ((0, False, 45), (0, True, 1.2), (118, False, 2.4), (118, False, 1.2)):
        lab.wait(quiet_s)
        if event:
            lab.push("ADDED", pod("x"))
        failed_s = lab.kernel.now_ns / SECOND
        lab.push("ERROR", status(500).body)
        lab.wait(pause_s + 0.1)
        assert lab.times_s[-1] - failed_s == pytest.approx(pause_s, abs=0.02)


@pytest.mark.parametrize(("code", "logged"), [("TLS handshake failed", True), ("Unavailable", False)])
def test_an_informer_retries_without_a_connection_and_logs_only_tls_errors(code: str, logged: bool) -> None:
    def fail(request: ApiRequest) -> None:
        raise RpcFailure(code, "why")

    lab = ScriptedServer(fail)
    informer, _ = informer_of(lab)
    lab.answer = lambda request: listing()
    lab.wait(2)
    assert informer.has_synced and bool(lab.log()) == logged


def test_a_field_of_an_index_is_text() -> None:
    assert [field_of({"a": {"b": 0}}, *path) for path in ("ab", "abc", "x")] == ["0", "", ""]


# ---------------------------------------------------------------------------------------------- Events


@pytest.mark.parametrize(("code", "tries"), [(500, 12), (503, 12), (429, 12), (499, 1), (428, 1), (430, 1), (0, 12)])
def test_an_event_is_retried_every_ten_seconds_if_that_can_help(code: int, tries: int) -> None:
    def answer(request: ApiRequest) -> ApiResponse:
        if not code:
            raise RpcFailure("Unavailable", "gone")
        return status(code)

    lab = ScriptedServer(answer)
    EventRecorder(lab.api, component="c").event(pod("x"), "Normal", "Why", "text")
    lab.wait(200)
    assert lab.pauses_s() == [10] * (tries - 1)


@pytest.mark.parametrize(("code", "last"), [(200, []), (404, ["POST"]), (403, []), (405, [])])
def test_a_repeated_event_is_patched_quietly_and_created_if_it_is_gone(code: int, last: list[str]) -> None:
    lab = ScriptedServer(lambda request: status(code) if request.method == "PATCH" else echo(request))
    recorder = EventRecorder(lab.api, component="c")
    for _ in range(2):
        recorder.event({"kind": "Node", "name": "n", "other": "x"}, "Normal", "Why", "text", {"a": "b"})
    lab.wait(20)
    assert [(each.method, each.quiet) for each in lab.requests] == [(each, True) for each in ("POST", "PATCH", *last)]
    event = lab.requests[0].body
    assert (event["involvedObject"], event["source"]) == ({"kind": "Node", "name": "n"}, {"component": "c"})
    assert (event["metadata"]["namespace"], event["metadata"]["annotations"]) == ("default", {"a": "b"})
    assert lab.requests[1].body["count"] == 2


def test_at_most_1000_events_wait_and_they_are_written_one_by_one_with_ascending_names() -> None:
    lab = ScriptedServer()
    recorder, now_ns = EventRecorder(lab.api, component="c"), lab.process.wall_ns()
    for number in range(1003):
        recorder.event(pod(str(number)), "Normal", "Why", "text")
    lab.wait(20)
    names = [each.body["metadata"]["name"][:-2] for each in lab.requests]
    assert names == [f"{number}.{now_ns + number:x}" for number in range(1000)]
    assert lab.times_s[-1] - lab.times_s[0] > 0.1
    assert reference_to(pod("x", 3))["resourceVersion"] == "3"


def observe(correlator: Correlator, message: object, at_ns: int = 0, name: object = "web") -> Any:
    return correlator.observe({
        "metadata": {"annotations": {}, "a": 1, "name": "n"}, "involvedObject": {"name": str(name)}, "count": 1,
        "source": {"component": "c"}, "type": "Normal", "reason": "Why", "message": str(message), "firstTimestamp": "",
    }, at_ns)


@pytest.mark.parametrize(("pause_ns", "combined"), [(10 * MINUTE, True), (10 * MINUTE + 1, False)])
def test_the_tenth_message_within_ten_minutes_of_the_last_is_combined(pause_ns: int, combined: bool) -> None:
    correlator = Correlator()
    *_, ninth, tenth = (observe(correlator, number, number * pause_ns) for number in range(10))
    assert ninth["message"] == "8" and tenth["message"].startswith("(combined") == combined
    assert list(tenth["metadata"]) == (["a", "name"] if combined else ["annotations", "a", "name"])


def test_25_events_pass_at_once_and_then_one_every_five_minutes() -> None:
    correlator = Correlator()
    for at_ns, wanted in ((MINUTE, 25), (6 * MINUTE - SECOND, 0), (6 * MINUTE + SECOND, 1), (900 * MINUTE, 25)):
        assert sum(observe(correlator, "same", at_ns) is not None for _ in range(30)) == wanted


@pytest.mark.parametrize(("others", "count"), [(4095, 2), (4096, 1)])
def test_the_oldest_of_4096_events_is_forgotten(others: int, count: int) -> None:
    correlator = Correlator()
    for name in ("web", *range(others)):
        observe(correlator, "same", name=name)
    assert observe(correlator, "same")["count"] == count


# ---------------------------------------------------------------------------------------------- work queues


def test_a_work_queue_counts_and_times_its_keys() -> None:
    lab = ScriptedServer()
    queue = WorkQueue[str](lab.process)
    for delay_ns in (0, -1, 1):
        queue.add_after(str(delay_ns), delay_ns)
    assert len(queue) == 2
    lab.wait(2)
    key = lab.run(queue.get())
    lab.wait(3)
    assert queue.working_ns() == [3 * SECOND]
    for _ in range(2):
        queue.done(key)
    assert (queue.adds, queue.retries, queue.failures(key), queue.working_ns()) == (3, 0, 0, [])
    assert (queue.waits.series[()][-1], queue.works.series[()][-1]) == (2 * SECOND, 3 * SECOND)
    assert queue.waits.bounds == pytest.approx([1e-8, 1e-7, 1e-6, 1e-5, 1e-4, 1e-3, 0.01, 0.1, 1, 10])


def test_a_failing_key_waits_at_most_1000_seconds() -> None:
    lab = ScriptedServer()
    queue, waits_ms = WorkQueue[str](lab.process), []
    for _ in range(20):
        begun_ns = lab.kernel.now_ns
        queue.add_rate_limited("a")
        queue.done(lab.run(queue.get()))
        waits_ms.append((lab.kernel.now_ns - begun_ns) // MILLISECOND)
    assert waits_ms == [*(5 * 2**number for number in range(18)), 1_000_000, 1_000_000]
    assert queue.retries == queue.failures("a") == 20


def test_a_delay_that_was_replaced_does_not_add_the_key_early() -> None:
    lab = ScriptedServer()
    queue = WorkQueue[str](lab.process)
    for delay_s in (5, 1):
        queue.add_after("a", delay_s * SECOND)
    queue.done(lab.run(queue.get()))
    queue.add_after("a", 9 * SECOND)
    lab.wait(8)
    assert len(queue) == 0
    lab.wait(1)
    assert len(queue) == 1


# ---------------------------------------------------------------------------------------------- elections


class Election(ScriptedServer):
    """One candidate, "me", and a Lease with this spec (None: there is none)."""

    def __init__(self, spec: dict[str, Any] | None, kind: Any = LeaderElector, **options: Any) -> None:
        super().__init__(self._store)
        self.spec, self.changes = spec, []
        self.elector = kind(
            self.api, "b", "lease", identity="me", on_started_leading=lambda: self.changes.append(True),
            on_stopped_leading=lambda: self.changes.append(False), **options,
        )
        self.process.spawn(self.elector.run(), name="elector")
        self.wait(0.1)

    def _store(self, request: ApiRequest) -> ApiResponse:
        if "/leases" not in request.path:
            return echo(request)
        if request.method != "GET":
            self.spec = request.body["spec"]
        return status(404) if self.spec is None else ApiResponse(200, {**pod("lease"), "spec": self.spec})

    def writes(self, path: str) -> list[ApiRequest]:
        return [each for each in self.requests if path in each.path and each.method != "GET"]


@pytest.mark.parametrize(
    ("spec", "transitions"),
    [
        (None, 0), ({}, 1), ({"holderIdentity": "other", "leaseTransitions": 6}, 7),
        ({"holderIdentity": "", "leaseDurationSeconds": 99}, 1),
        ({"holderIdentity": "me", "leaseDurationSeconds": 99, "leaseTransitions": 6}, 6),
    ],
)
def test_a_free_or_own_lease_is_taken_at_once_and_renewed_every_two_seconds(spec: Any, transitions: int) -> None:
    lab = Election(spec)
    assert lab.changes == [True] and (lab.elector.leads, lab.elector.holder) == (True, "me")
    assert [each.body["message"] for each in lab.writes("/events")] == ["me became leader"]
    lab.wait(8)
    assert [each.method for each in lab.requests[3:]] == ["PUT"] * 4 and lab.pauses_s()[3:] == [2, 2, 2]
    assert (lab.spec["leaseTransitions"], lab.spec["leaseDurationSeconds"]) == (transitions, 15)
    assert isinstance(lab.spec["leaseDurationSeconds"], int) and all(each.quiet for each in lab.requests)
    assert lab.log() == ["me became leader of b/lease"]


@pytest.mark.parametrize("holder", ["another", "other"])
def test_a_candidate_looks_every_2_to_4_4_seconds_until_the_lease_is_no_longer_renewed(holder: str) -> None:
    lab = Election({"holderIdentity": holder, "leaseDurationSeconds": 15})
    for second in range(300):
        lab.spec = {**lab.spec, "renewTime": str(second % 100)}
        lab.wait(1)
    assert (lab.changes, lab.elector.leads, lab.elector.holder, lab.elector.is_healthy) == ([], False, holder, True)
    assert 2 <= min(lab.pauses_s()) < 2.2 and 4.2 < max(lab.pauses_s()) <= 4.41
    lab.wait(25)
    assert lab.changes == [True]


@pytest.mark.parametrize("code", [403, 500])
def test_a_lease_that_cannot_be_read_is_not_created(code: int) -> None:
    for options in ({}, {"kind": CoordinatedElector, "version": "v1.37.0"}):
        lab = Election({"holderIdentity": "other", "leaseDurationSeconds": 99}, **options)
        lab.answer = lambda request: status(code)
        lab.wait(10)
        assert lab.writes("/leases") == [] and "error retrieving or updating lease b/lease: refused" in lab.log()


def test_a_leader_without_answers_tries_twice_and_stops_after_ten_seconds() -> None:
    lab = Election(None)
    lab.answer = lambda request: None
    lab.wait(9.8)
    assert lab.changes == [True] and [round(at_s) for at_s in lab.times_s[3:]] == [3, 8]
    lab.wait(0.2)
    assert lab.changes == [True, False] and not lab.elector.leads and lab.log()[-1] == "me stopped leading of b/lease"
    assert len(lab.writes("/events")) == 1


def test_a_leader_that_hangs_is_unhealthy_20_seconds_after_its_lease_has_ended() -> None:
    lab = Election(None)
    lab.process.hang()
    lab.wait(34.5)
    assert lab.elector.is_healthy
    lab.wait(1)
    assert not lab.elector.is_healthy


@pytest.mark.parametrize(
    ("spec", "leads"),
    [
        (None, False), ({"holderIdentity": "me"}, True), ({"holderIdentity": "another"}, False),
        ({"holderIdentity": "other"}, False), ({"holderIdentity": "me", "preferredHolder": "other"}, False),
        ({"holderIdentity": "me", "leaseDurationSeconds": 0}, False),
    ],
)
def test_a_coordinated_candidate_only_renews_a_lease_that_was_given_to_it(spec: Any, leads: bool) -> None:
    lab = Election(spec and {"leaseDurationSeconds": 5, **spec}, CoordinatedElector, version="v1.37.0")
    assert (lab.elector.leads, len(lab.writes("/leases"))) == (leads, leads)
    assert all(each.quiet for each in lab.requests) and not any("error" in line for line in lab.log())
    assert not leads or repr(lab.spec["leaseDurationSeconds"]) == "15"


def test_a_coordinated_candidate_answers_pings_and_renews_itself_every_five_minutes() -> None:
    lab = Election(None, CoordinatedElector, version="v1.37.0")
    (created,) = lab.writes("/leasecandidates")
    assert (created.method, created.body["spec"]["binaryVersion"]) == ("POST", "1.37.0")
    early, late = (f"2026-01-01T00:00:0{second}.000000Z" for second in (1, 2))
    specs = [({}, 1), ({}, 1), ({"pingTime": early, "renewTime": late}, 1), ({"pingTime": late, "renewTime": late}, 1),
             ({"pingTime": late, "renewTime": early}, 2), ({"pingTime": late}, 3)]
    for version, (spec, writes) in enumerate(specs):
        lab.push("MODIFIED", {**pod("me", version), "spec": spec})
        assert len(lab.writes("/leasecandidates")) == writes
    lab.wait(299)
    assert [(each.method, each.quiet) for each in lab.writes("/leasecandidates")[1:]] == [("PUT", True)] * 2
    lab.answer = lambda request: status(500 if "/leasecandidates" in request.path else 404)
    lab.wait(2)
    assert len(lab.writes("/leasecandidates")) > 6 and "ensuring lease candidate failed: refused" in lab.log()
