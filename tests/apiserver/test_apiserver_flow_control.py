"""Priority and fairness: which level a request belongs to, how seats are divided, and what a flood does to others."""

from collections import Counter
from itertools import pairwise

import pytest
from apiserver_lab import CONFIGMAPS, PODS, Lab

from orrery.apiserver.events import PriorityLevelChanged, RequestQueued
from orrery.apiserver.flow_control.conditions import damaged
from orrery.apiserver.flow_control.lending import Claim, divide
from orrery.apiserver.flow_control.level import PriorityLevel, deal
from orrery.apiserver.identity import AUTHENTICATED, MASTERS, User, account_groups
from orrery.apiserver.requests import resolve
from orrery.kernel import MILLISECOND, SECOND, Kernel, sleep
from orrery.machinery.wire import ApiRequest, ApiResponse

FLOW = "/apis/flowcontrol.apiserver.k8s.io/v1"
CRAWLER = ("system:serviceaccount:default:crawler", ("system:serviceaccounts", "system:serviceaccounts:default"))
JANE = ("system:serviceaccount:default:jane", ("system:serviceaccounts", "system:serviceaccounts:default"))


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


@pytest.mark.parametrize(("user", "groups", "method", "path", "schema", "level"), [
    ("admin", (MASTERS, AUTHENTICATED), "GET", PODS, "exempt", "exempt"),
    ("system:anonymous", ("system:unauthenticated",), "GET", "/livez", "probes", "exempt"),
    ("system:kube-scheduler", (AUTHENTICATED,), "PUT",
     "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler", "system-leader-election",
     "leader-election"),
    ("system:kube-scheduler", (AUTHENTICATED,), "GET", PODS, "kube-scheduler", "workload-high"),
    ("system:node:worker-1", ("system:nodes", AUTHENTICATED), "PATCH", "/api/v1/nodes/worker-1/status",
     "system-node-high", "node-high"),
    ("system:node:worker-1", ("system:nodes", AUTHENTICATED), "GET", PODS, "system-nodes", "system"),
    ("system:serviceaccount:kube-system:job-controller", account_groups("kube-system"), "GET", PODS,
     "kube-system-service-accounts", "workload-high"),
    ("system:serviceaccount:default:web", account_groups("default"), "GET", PODS, "service-accounts", "workload-low"),
    ("jane", (AUTHENTICATED,), "GET", PODS, "global-default", "global-default"),
])
def test_requests_belong_to_the_levels_of_the_default_configuration(
    lab: Lab, user: str, groups: tuple[str, ...], method: str, path: str, schema: str, level: str
) -> None:
    flow = lab.server().flow_control.flow_of(User(user, groups), resolve(ApiRequest(method, path)))
    assert (flow.schema, flow.level.name) == (schema, level)


def test_answers_name_the_schema_and_the_level_by_their_uids(lab: Lab) -> None:
    answer = lab.call("GET", PODS)
    for header, kind, name in (
        ("X-Kubernetes-PF-FlowSchema-UID", "flowschemas", "global-default"),
        ("X-Kubernetes-PF-PriorityLevel-UID", "prioritylevelconfigurations", "global-default"),
    ):
        assert answer.headers[header] == lab.ok("GET", f"{FLOW}/{kind}/{name}")["metadata"]["uid"]


def test_a_new_schema_applies_by_its_precedence(lab: Lab) -> None:
    lab.ok("POST", f"{FLOW}/flowschemas", {
        "apiVersion": "flowcontrol.apiserver.k8s.io/v1", "kind": "FlowSchema", "metadata": {"name": "janes"},
        "spec": {
            "matchingPrecedence": 9000, "priorityLevelConfiguration": {"name": "workload-high"},
            "rules": [{
                "subjects": [{"kind": "User", "user": {"name": "jane"}}],
                "resourceRules": [{"verbs": ["list"], "apiGroups": [""], "resources": ["pods"], "namespaces": ["*"]}],
            }],
        },
    })
    lab.settle()
    control, jane = lab.server().flow_control, User("jane", (AUTHENTICATED,))
    assert control.flow_of(jane, resolve(ApiRequest("GET", PODS))).level.name == "workload-high"
    assert control.flow_of(jane, resolve(ApiRequest("GET", "/api/v1/pods"))).schema == "global-default"
    assert control.flow_of(jane, resolve(ApiRequest("GET", CONFIGMAPS))).schema == "global-default"


def test_600_seats_are_divided_by_shares(lab: Lab) -> None:
    levels = lab.server().flow_control.levels
    assert {name: (level.nominal, level.least) for name, level in levels.items()} == {
        "catch-all": (13, 13), "exempt": (0, 0), "global-default": (49, 24), "leader-election": (25, 25),
        "node-high": (98, 73), "system": (74, 50), "workload-high": (98, 49), "workload-low": (245, 24),
    }
    assert abs(sum(level.limit for level in levels.values()) - 602) <= len(levels), "all seats are lent out"


def _flood(lab: Lab, user: tuple[str, tuple[str, ...]], count: int) -> list[tuple[int, ApiResponse]]:
    """Sends many requests at once, and then one of Jane. Returns when each answer came; Jane's is the last entry."""
    answers: list[tuple[int, ApiResponse]] = []
    started_ns = lab.kernel.now_ns

    async def one(who: tuple[str, tuple[str, ...]]) -> None:
        answer = await lab.ask("GET", CONFIGMAPS, who=who)
        answers.append((lab.kernel.now_ns - started_ns, answer))

    async def all_of_them() -> tuple[int, ApiResponse]:
        tasks = [lab.client.spawn(one(user), name="flood") for _ in range(count)]
        await sleep(MILLISECOND)
        begun_ns = lab.kernel.now_ns
        jane = await lab.ask("GET", CONFIGMAPS, who=JANE)
        took_ns = lab.kernel.now_ns - begun_ns
        for task in tasks:
            await task.join()
        return took_ns, jane

    janes = lab.kernel.run(all_of_them(), limit_ns=100 * SECOND)
    return [*answers, janes]


def test_a_flood_waits_and_fails_while_others_get_their_answers() -> None:
    lab = Lab(requests_in_flight=20)
    alone_ns = _flood(lab, CRAWLER, 0)[-1][0]
    queued, levels = lab.collect(RequestQueued), lab.collect(PriorityLevelChanged)
    *flood, (jane_ns, jane) = _flood(lab, CRAWLER, 600)
    codes = Counter(answer.code for _, answer in flood)
    assert codes[429] > 100 and codes[403] > 300 and codes.total() == 600, "no role allows them anything"
    assert jane.code == 403 and jane_ns < 3 * alone_ns, "Jane does not wait behind the flood"
    assert max(taken_ns for taken_ns, answer in flood if answer.code == 403) > 10 * alone_ns
    refused = next(answer for _, answer in flood if answer.code == 429)
    assert refused.body == "Too many requests, please try again later.\n" and refused.headers["Retry-After"] == "1"
    assert len(queued) > 300 and max(level.waiting for level in levels) > 250 and levels[-1].waiting == 0
    level = lab.server().flow_control.levels["workload-low"]
    assert (level.in_use, level.executing, level.waiting, level.wanted) == (0, 0, 0, 0)
    text = lab.call("GET", "/metrics").body
    labels = 'flow_schema="service-accounts",priority_level="workload-low",reason="queue-full"'
    assert f"apiserver_flowcontrol_rejected_requests_total{{{labels}}} {codes[429]}" in text


def test_the_state_of_all_levels_can_be_read(lab: Lab) -> None:
    table = lab.call("GET", "/debug/api_priority_and_fairness/dump_priority_levels").body
    rows = [[cell.strip() for cell in line.split(",")] for line in str(table).splitlines()]
    assert rows[0][:3] == ["PriorityLevelName", "ActiveQueues", "IsIdle"] and {len(row) for row in rows} == {10}
    assert [row[0] for row in rows[1:]] == sorted(lab.server().flow_control.levels)


def test_answers_have_the_number_that_the_audit_log_has(lab: Lab) -> None:
    number = lab.call("POST", CONFIGMAPS, {"metadata": {"name": "audited"}}).headers["Audit-Id"]
    logged = lab.kernel.hosts["cp-1"].disk.records(lab.config.audit_log_path)
    assert number in logged[-1].decode()


def test_unknown_kinds_are_forbidden_to_those_who_may_not_ask(lab: Lab) -> None:
    path = "/apis/foo.example.com/v1/bars"
    assert lab.fails("GET", path, who=("carl", ()))[::2] == (403, (
        'bars.foo.example.com is forbidden: User "carl" cannot list resource "bars" in API group "foo.example.com" at '
        "the cluster scope"
    ))
    assert lab.fails("GET", path)[0] == 404


def test_a_level_borrows_seats_while_it_needs_them_and_gives_them_back() -> None:
    lab = Lab(requests_in_flight=60, request_cpu_ns=SECOND)
    level = lab.server().flow_control.levels["workload-low"]
    before = level.limit

    async def keep_busy(seconds: int) -> None:
        end_ns = lab.kernel.now_ns + seconds * SECOND
        while lab.kernel.now_ns < end_ns:
            await lab.ask("GET", "/api/v1/configmaps", who=CRAWLER)

    tasks = [lab.client.spawn(keep_busy(12), name="busy") for _ in range(60)]
    lab.settle(11)
    assert level.limit > before
    for task in tasks:
        lab.kernel.run(task.join())
    lab.settle(3600)
    assert level.limit == before
    assert not level.is_measured, "an idle server measures nothing"


def test_a_request_that_waits_too_long_or_whose_client_leaves_frees_its_place() -> None:
    kernel = Kernel(1)
    process = kernel.add_host("cp-1", ip="10.0.0.1").add_process("server", lambda process: process.event().wait())
    level = PriorityLevel(process, "test")
    level.limit, level.queues, level.hand_size, level.queue_length = 1, 4, 2, 5
    hand = deal("flow", 4, 2)
    first, second, third = (level.enter(hand, 1) for _ in range(3))
    assert first and second and third and first.begun is None
    level.leave(second)
    assert (level.executing, level.waiting) == (1, 1)
    level.leave(first)
    assert third.begun is not None and third.begun.is_set()
    level.leave(third)
    assert (level.in_use, level.executing, level.waiting, level.wanted) == (0, 0, 0, 0)


def test_flows_get_hands_of_different_queues() -> None:
    hands = [deal(f"flow-{number}", 64, 6) for number in range(200)]
    assert all(len(set(hand)) == 6 and all(0 <= card < 64 for card in hand) for hand in hands)
    assert len(set(hands)) == 200 and deal("flow-7", 64, 6) == hands[7]
    assert sorted(deal("any", 8, 8)) == list(range(8))


def test_seats_are_divided_in_proportion_to_what_is_wanted_within_the_bounds() -> None:
    claims = [Claim(5, 10, 100), Claim(5, 40, 50), Claim(20, 20, 100), Claim(0, 0, 100)]
    for total in range(30, 350, 7):
        given = divide(total, claims)
        assert sum(given) == pytest.approx(total)
        assert all(claim.least <= part <= claim.most for claim, part in zip(claims, given, strict=True))
    steps = [divide(total, claims) for total in range(30, 350, 7)]
    assert all(b >= a - 1e-9 for one, next_ in pairwise(steps) for a, b in zip(one, next_, strict=True))


def test_default_objects_come_back() -> None:
    lab = Lab()
    assert damaged(lab.server().cacher) == []
    schema, level = f"{FLOW}/flowschemas/catch-all", f"{FLOW}/prioritylevelconfigurations/system"
    lab.ok("DELETE", schema)
    merge = "application/merge-patch+json"
    lab.ok("PATCH", level, {"spec": {"limited": {"nominalConcurrencyShares": 7}}}, content_type=merge)
    lab.settle(80)
    assert lab.ok("GET", schema)["spec"]["matchingPrecedence"] == 10000
    assert lab.ok("GET", level)["spec"]["limited"]["nominalConcurrencyShares"] == 30
