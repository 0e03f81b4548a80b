"""Informers, work queues and leader election, against the simulated API server."""

from collections.abc import Awaitable, Callable
from itertools import pairwise
from typing import Any

import pytest
from apiserver_lab import Lab

from orrery.client import ApiClient, CacheSynced, Informer, LeaderElector, LeadershipChanged, WorkQueue
from orrery.kernel import MILLISECOND, SECOND, Address, Call, Cause, DeadlineExceeded, MessageSent, Process, sleep
from orrery.machinery.resources import CONFIGMAPS, EVENTS, LEASES
from orrery.machinery.wire import ApiResponse, StatusError

NAMESPACED = "/api/v1/namespaces/default/configmaps"


def config_map(name: str, value: str = "1") -> dict[str, Any]:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "namespace": "default"},
            "data": {"value": value}}


def client(lab: Lab, process: Process | None = None, server: int = 1) -> ApiClient:
    return ApiClient(
        process or lab.client, Address(f"cp-{server}", 6443), user="kubernetes-admin",
        groups=("kubeadm:cluster-admins",), user_agent="test",
    )


def run_in_client(lab: Lab, work: Callable[[], Awaitable[Any]]) -> Any:
    """Runs a coroutine in the client process to its end."""

    async def join() -> Any:
        return await lab.client.spawn(_held(), name="work").join()

    box: list[Any] = []

    async def _held() -> None:
        try:
            box.append((await work(), None))
        except StatusError as error:
            box.append((None, error))

    lab.run(join())
    result, error = box[0]
    if error is not None:
        raise error
    return result


class Notifications:
    """The notifications that an informer's handlers got."""

    def __init__(self, informer: Informer) -> None:
        self.lines: list[str] = []
        informer.add_handlers(
            lambda obj: self.lines.append(f"+{obj['metadata']['name']}={obj['data']['value']}"),
            lambda old, new: self.lines.append(f"~{new['metadata']['name']}={new['data']['value']}"),
            lambda obj: self.lines.append(f"-{obj['metadata']['name']}"),
        )


def started(lab: Lab, **options: Any) -> tuple[Informer, Notifications]:
    informer = Informer(client(lab), CONFIGMAPS, namespace="default", **options)
    diary = Notifications(informer)
    lab.client.call_later(0, informer.start)
    lab.settle(2)
    assert informer.has_synced
    return informer, diary


def test_each_verb_works_and_failures_raise_status_errors() -> None:
    lab = Lab()
    api = client(lab)

    async def work() -> None:
        made = await api.create(CONFIGMAPS, config_map("a"))
        assert (await api.get(CONFIGMAPS, "a", "default")) == made
        changed = await api.patch(CONFIGMAPS, "a", {"data": {"value": "2"}}, "default")
        assert changed["data"] == {"value": "2"}
        with pytest.raises(StatusError) as conflict:
            await api.update(CONFIGMAPS, made)
        assert conflict.value.code == 409
        items, version = await api.list(CONFIGMAPS, "default")
        assert [item["data"]["value"] for item in items] == ["2"] and int(version) > 0
        await api.delete(CONFIGMAPS, "a", "default", uid=made["metadata"]["uid"])
        with pytest.raises(StatusError) as missing:
            await api.get(CONFIGMAPS, "a", "default")
        assert (missing.value.code, missing.value.message) == (404, 'configmaps "a" not found')

    run_in_client(lab, work)


def test_an_informer_lists_and_then_watches_changes() -> None:
    lab = Lab()
    lab.ok("POST", NAMESPACED, config_map("a"))
    informer, diary = started(lab)
    lab.ok("POST", NAMESPACED, config_map("b"))
    lab.ok("PUT", f"{NAMESPACED}/a", config_map("a", "2"))
    lab.ok("DELETE", f"{NAMESPACED}/b")
    lab.settle()
    assert diary.lines == ["+a=1", "+b=1", "~a=2", "-b"]
    assert [obj["data"]["value"] for obj in informer.cache.list()] == ["2"]
    late = Notifications(informer)
    assert late.lines == ["+a=2"]


def test_indexes_follow_the_cached_objects() -> None:
    lab = Lab()
    informer, _ = started(lab, indexes={"value": lambda obj: [obj["data"]["value"]]})
    for name, value in (("a", "1"), ("b", "1"), ("c", "2")):
        lab.ok("POST", NAMESPACED, config_map(name, value))
    lab.ok("PUT", f"{NAMESPACED}/b", config_map("b", "2"))
    lab.settle()
    assert [o["metadata"]["name"] for o in informer.cache.by_index("value", "1")] == ["a"]
    assert [o["metadata"]["name"] for o in informer.cache.by_index("value", "2")] == ["c", "b"]
    assert informer.cache.by_index("value", "3") == []


def test_an_informer_catches_up_after_its_api_server_restarts() -> None:
    lab = Lab(servers=2)
    informer, diary = started(lab)
    lab.kernel.faults.apply("crash-process", component="cp-1/kube-apiserver")
    lab.ok("POST", NAMESPACED, config_map("meanwhile"), server=2)
    lab.ok("POST", NAMESPACED, config_map("brief"), server=2)
    lab.ok("DELETE", f"{NAMESPACED}/brief", server=2)
    lab.settle(3)
    assert diary.lines == []
    lab.kernel.faults.apply("restart-process", component="cp-1/kube-apiserver")
    lab.settle(60)
    assert diary.lines == ["+meanwhile=1", "+brief=1", "-brief"] or diary.lines == ["+meanwhile=1"]
    assert [o["metadata"]["name"] for o in informer.cache.list()] == ["meanwhile"]


def test_an_informer_with_a_too_old_version_relists_and_reports_the_differences() -> None:
    lab = Lab(servers=2, watch_window=4)
    for name in ("gone", "changed", "same"):
        lab.ok("POST", NAMESPACED, config_map(name))
    informer, diary = started(lab)
    synced = lab.collect(CacheSynced)
    del diary.lines[:]
    lab.kernel.faults.apply("crash-process", component="cp-1/kube-apiserver")
    lab.ok("DELETE", f"{NAMESPACED}/gone", server=2)
    lab.ok("PUT", f"{NAMESPACED}/changed", config_map("changed", "2"), server=2)
    for name in ("a", "b", "c", "d", "e"):
        lab.ok("POST", NAMESPACED, config_map(name), server=2)
        lab.ok("DELETE", f"{NAMESPACED}/{name}", server=2)
    lab.ok("POST", NAMESPACED, config_map("new"), server=2)
    lab.kernel.faults.apply("restart-process", component="cp-1/kube-apiserver")
    lab.settle(60)
    assert sorted(diary.lines) == ["+new=1", "-gone", "~changed=2"]
    assert sorted(obj["metadata"]["name"] for obj in informer.cache.list()) == ["changed", "new", "same"]
    assert [event.relisted.startswith("too old resource version") for event in synced] == [True]


def test_a_throttled_request_is_retried_after_the_retry_after_time() -> None:
    lab = Lab()
    asked_ns: list[int] = []

    async def answer(call: Call) -> ApiResponse:
        asked_ns.append(lab.kernel.now_ns)
        if len(asked_ns) <= 2:
            return StatusError.too_many_requests("slow down", retry_after_s=3).response()
        return ApiResponse(200, config_map("a"))

    async def serve(process: Process) -> None:
        process.serve(6443, answer, protocol="api")
        await process.event().wait()

    lab.kernel.add_host("busy", ip="10.1.0.1").add_process("kube-apiserver", serve)
    api = ApiClient(lab.client, Address("busy", 6443), user="kubernetes-admin")

    async def work() -> dict[str, Any]:
        return await api.get(CONFIGMAPS, "a", "default")

    assert run_in_client(lab, work)["metadata"]["name"] == "a"
    assert [round((later - sooner) / SECOND) for sooner, later in pairwise(asked_ns)] == [3, 3]


def test_an_unanswered_request_fails_at_its_deadline() -> None:
    lab = Lab()
    api = ApiClient(
        lab.client, Address("cp-1", 6443), user="kubernetes-admin", groups=("kubeadm:cluster-admins",),
        timeout_ns=5 * SECOND,
    )
    lab.kernel.faults.apply("hang-process", component="cp-1/kube-apiserver")

    async def work() -> float:
        begun_ns = lab.kernel.now_ns
        with pytest.raises(DeadlineExceeded):
            await api.get(CONFIGMAPS, "a", "default")
        return (lab.kernel.now_ns - begun_ns) / SECOND

    assert run_in_client(lab, work) == 5


def test_handlers_run_in_the_flow_that_caused_the_change() -> None:
    lab = Lab()
    informer = Informer(client(lab), CONFIGMAPS, namespace="default")
    flows: list[int] = []
    informer.add_handlers(lambda obj: flows.append(lab.kernel.cause.flow))
    lab.client.call_later(0, informer.start)
    lab.settle(2)

    async def create() -> int:
        flow = lab.client.start_flow(kind="request", title="create a", subject="a")
        await client(lab).create(CONFIGMAPS, config_map("a"))
        return flow

    flow = run_in_client(lab, create)
    lab.settle()
    assert flows == [flow]


def _queue(lab: Lab) -> WorkQueue[str]:
    return WorkQueue(lab.client)


def test_a_work_queue_deduplicates_keys_and_requeues_one_added_while_in_progress() -> None:
    lab = Lab()
    queue = _queue(lab)

    async def work() -> list[str]:
        for key in ("a", "b", "a"):
            queue.add(key)
        order = [await queue.get()]
        queue.add("a")  # while "a" is being processed
        order.append(await queue.get())
        queue.done("b")
        assert len(queue) == 0
        queue.done("a")
        order.append(await queue.get())
        return order

    assert run_in_client(lab, work) == ["a", "b", "a"]


def test_a_key_keeps_the_cause_that_first_added_it() -> None:
    lab = Lab()
    queue = _queue(lab)

    async def work() -> Cause:
        lab.kernel.cause = Cause(5, 50)
        queue.add("a")
        lab.kernel.cause = Cause(6, 60)
        queue.add("a")
        await queue.get()
        return lab.kernel.cause

    assert run_in_client(lab, work) == Cause(5, 50)


def test_failures_increase_the_backoff_and_success_resets_it() -> None:
    lab = Lab()
    queue = _queue(lab)

    async def work() -> list[int]:
        waits = []
        for _ in range(4):
            begun_ns = lab.kernel.now_ns
            queue.add_rate_limited("a")
            queue.done(await queue.get())
            waits.append((lab.kernel.now_ns - begun_ns) // MILLISECOND)
        queue.forget("a")
        begun_ns = lab.kernel.now_ns
        queue.add_rate_limited("a")
        await queue.get()
        return [*waits, (lab.kernel.now_ns - begun_ns) // MILLISECOND]

    assert run_in_client(lab, work) == [5, 10, 20, 40, 5]


def test_many_failing_keys_are_retried_ten_times_a_second_after_the_first_hundred() -> None:
    lab = Lab()
    queue = _queue(lab)

    async def work() -> list[int]:
        begun_ns = lab.kernel.now_ns
        for number in range(130):
            queue.add_rate_limited(f"key-{number}")
        waits = []
        for _ in range(130):
            queue.done(await queue.get())
            waits.append((lab.kernel.now_ns - begun_ns) // MILLISECOND)
        return waits

    waits = run_in_client(lab, work)
    assert waits[:100] == [5] * 100
    assert waits[100:] == [100 * number for number in range(1, 31)]


def test_a_key_added_with_several_delays_uses_the_shortest() -> None:
    lab = Lab()
    queue = _queue(lab)

    async def work() -> tuple[int, int]:
        begun_ns = lab.kernel.now_ns
        queue.add_after("a", 5 * SECOND)
        queue.add_after("a", 2 * SECOND)
        queue.add_after("a", 9 * SECOND)
        queue.done(await queue.get())
        at_ns = lab.kernel.now_ns - begun_ns
        await sleep(20 * SECOND)
        return at_ns, len(queue)

    assert run_in_client(lab, work) == (2 * SECOND, 0)


class Candidates:
    """Three processes that compete for one lease."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.leading: dict[str, bool] = {}
        self.changes = lab.collect(LeadershipChanged)
        for number in range(3):
            host = lab.kernel.add_host(f"node-{number}", ip=f"10.1.0.{number + 1}")
            host.add_process("candidate", self._main)

    async def _main(self, process: Process) -> None:
        name = process.id
        self.leading[name] = False

        def started() -> None:
            self.leading[name] = True

        elector = LeaderElector(
            client(self.lab, process), "kube-system", "thing", on_started_leading=started,
            on_stopped_leading=lambda: self.leading.update({name: False}),
        )
        await elector.run()

    @property
    def leaders(self) -> list[str]:
        alive = self.lab.kernel.process
        return [name for name, leads in self.leading.items() if leads and alive(name).state == "running"]


def test_another_candidate_takes_over_when_the_leaders_lease_expires() -> None:
    lab = Lab()
    candidates = Candidates(lab)
    lab.settle(10)
    assert len(candidates.leaders) == 1
    first = candidates.leaders[0]
    lab.kernel.faults.apply("crash-process", component=first)
    lab.settle(12)
    assert candidates.leaders == [], "no candidate may lead before the lease expires"
    lab.settle(20)
    assert len(candidates.leaders) == 1 and candidates.leaders != [first]
    lease = lab.ok("GET", LEASES.path("kube-system", "thing"))
    assert lease["spec"]["leaseTransitions"] == 1
    messages = [e["message"] for e in lab.ok("GET", EVENTS.path("kube-system"))["items"]]
    assert len([m for m in messages if m.endswith("became leader")]) == 2


def test_a_leader_that_cannot_renew_steps_down_before_another_leads() -> None:
    lab = Lab()
    candidates = Candidates(lab)
    lab.settle(10)
    first = candidates.leaders[0]
    lab.kernel.faults.apply("cut-link", a=first.partition("/")[0], b="cp-1")
    overlaps = 0
    for _ in range(600):
        lab.settle(0.1)
        overlaps += len(candidates.leaders) > 1
    assert overlaps == 0 and len(candidates.leaders) == 1 and candidates.leaders != [first]


def test_a_leader_steps_down_after_ten_seconds_and_its_lease_lasts_fifteen() -> None:
    lab = Lab()
    candidates, sent = Candidates(lab), lab.collect(MessageSent)
    lab.settle(10.5)
    first = candidates.leaders[0]
    renewed_s = max(each.time_ns for each in sent if each.target == first and each.part == "response") / SECOND
    lab.kernel.faults.apply("cut-link", a=first.partition("/")[0], b="cp-1")
    lab.settle(30)
    down, up = candidates.changes[-2:]
    assert down.time_ns / SECOND - renewed_s == pytest.approx(10, abs=0.001)
    # The next leader counts from its first look at that renewal, and takes over with its first look after 15 s.
    looks = [each.time_ns / SECOND for each in sent if each.target == up.source and each.part == "response"]
    seen_s = min(at_s for at_s in looks if at_s > renewed_s)
    due_s = min(at_s for at_s in looks if at_s >= seen_s + 15)
    assert up.time_ns / SECOND == pytest.approx(due_s, abs=0.01)


def test_leader_election_tolerates_clock_skew() -> None:
    lab = Lab()
    candidates = Candidates(lab)
    for number, skew_s in enumerate((0, 300, -300)):
        lab.kernel.faults.apply("skew-clock", host=f"node-{number}", skew_ns=skew_s * SECOND)
    lab.settle(60)
    assert len(candidates.leaders) == 1
    assert len([c for c in candidates.changes if c.leads]) == 1


def change_lease(lab: Lab, **spec: object) -> dict[str, Any]:
    path = LEASES.path("kube-system", "thing")
    return lab.ok("PATCH", path, {"spec": spec}, content_type="application/merge-patch+json")


def test_a_leader_whose_lease_was_taken_steps_down_and_leaves_the_lease_alone() -> None:
    lab = Lab()
    candidates = Candidates(lab)
    lab.settle(10)
    taken = change_lease(lab, holderIdentity="outside", leaseDurationSeconds=100_000)
    lab.settle(12)
    assert candidates.leaders == [] and [change.leads for change in candidates.changes] == [True, False]
    lab.settle(30)
    assert candidates.leaders == [] and lab.ok("GET", LEASES.path("kube-system", "thing")) == taken


@pytest.mark.parametrize(("spec", "transitions"), [
    ({"holderIdentity": "outside", "leaseDurationSeconds": 1}, 1),
    ({"holderIdentity": ""}, 1),
    ({"leaseDurationSeconds": 1, "strategy": "OldestEmulationVersion", "preferredHolder": "outside"}, 0),
])
def test_a_leader_takes_back_a_lease_that_no_other_candidate_holds(spec: dict[str, Any], transitions: int) -> None:
    lab = Lab()

    async def lead(process: Process) -> None:
        await LeaderElector(client(lab, process), "kube-system", "thing", identity="me", on_started_leading=int).run()

    changes = lab.collect(LeadershipChanged)
    lab.kernel.add_host("node", ip="10.1.0.1").add_process("candidate", lead)
    lab.settle(5)
    change_lease(lab, **spec)
    lab.settle(20)
    found = lab.ok("GET", LEASES.path("kube-system", "thing"))["spec"]
    assert (found["holderIdentity"], found["leaseDurationSeconds"]) == ("me", 15) and "preferredHolder" not in found
    assert found["leaseTransitions"] == transitions and len(changes) == 1
