"""Priority and fairness: one client floods the API server, and another still gets its answers."""

from typing import Any

from orrery.apiserver.events import RequestQueued
from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import localized
from orrery.machinery.objects import find_condition
from orrery.machinery.policies.rbac import GROUP
from orrery.machinery.resources import CLUSTERROLEBINDINGS, FLOWSCHEMAS, PODS
from orrery.records.scenes import SceneFocus
from orrery.teaching.pictures import PICTURES, Asked
from orrery.teaching.scenes import api, focus, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

SEATS = 20
FLOOD = 60
CRAWLERS = "crawlers"
_FLOW_CONTROL = "flowcontrol.apiserver.k8s.io/v1"


def _account(name: str) -> api.Identity:
    return f"system:serviceaccount:default:{name}", ("system:serviceaccounts", "system:serviceaccounts:default")


CRAWLER, SHOP = _account("crawler"), _account("shop")
USERS = (f"user:{CRAWLER[0]}", f"user:{SHOP[0]}")


def _config() -> ClusterConfig:
    return default_config().replace(requests_in_flight=SEATS)


def _allow(run: SceneRun) -> None:
    """Both programs may list Pods."""
    run.actions.apply([{
        "apiVersion": f"{GROUP}/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "programs-view"},
        "roleRef": {"apiGroup": GROUP, "kind": "ClusterRole", "name": "view"},
        "subjects": [{"apiGroup": GROUP, "kind": "Group", "name": "system:serviceaccounts:default"}],
    }])


def _limit(run: SceneRun) -> None:
    """A level for the crawler, in which nothing waits."""
    limited: dict[str, Any] = {
        "nominalConcurrencyShares": 5, "lendablePercent": 0, "borrowingLimitPercent": 0,
        "limitResponse": {"type": "Reject"},
    }
    rule = {
        "subjects": [{"kind": "ServiceAccount", "serviceAccount": {"name": "crawler", "namespace": "default"}}],
        "resourceRules": [{
            "verbs": ["*"], "apiGroups": ["*"], "resources": ["*"], "namespaces": ["*"], "clusterScope": True,
        }],
    }
    run.actions.apply([
        {"apiVersion": _FLOW_CONTROL, "kind": "PriorityLevelConfiguration", "metadata": {"name": CRAWLERS},
         "spec": {"type": "Limited", "limited": limited}},
        {"apiVersion": _FLOW_CONTROL, "kind": "FlowSchema", "metadata": {"name": CRAWLERS},
         "spec": {"matchingPrecedence": 500, "priorityLevelConfiguration": {"name": CRAWLERS}, "rules": [rule]}},
    ])


def _applies(run: SceneRun) -> bool:
    schema = state.stored(run, FLOWSCHEMAS, CRAWLERS)
    return schema is not None and (find_condition(schema, "Dangling") or {}).get("status") == "False"


def _flood(run: SceneRun) -> None:
    """The crawler sends everything at once."""
    for number in range(FLOOD):
        api.send(run, f"flood-{number}", "GET", PODS.path("default"), identity=CRAWLER)


def _ask_as_shop(run: SceneRun) -> None:
    api.send(run, "shop", "GET", PODS.path("default"), identity=SHOP)


def _codes(run: SceneRun) -> list[int]:
    """Of the crawler's requests that have been answered."""
    return [code for code in (api.code(run, f"flood-{number}") for number in range(FLOOD)) if code]


def _second_flood(run: SceneRun) -> SceneFocus:
    """Without the end of the first one."""
    asked = Asked(USERS, run.notes["limited_ns"])
    drawn = PICTURES["priority-levels"].draw(run, asked)
    return SceneFocus(view="pictures/priority-levels", marks=USERS, since_ns=asked.since_ns, figure=drawn)


SCENE = Scene(
    id="api-flood",
    title=localized("A flood of requests"),
    text=localized(
        "One program sends too many requests. API Priority and Fairness keeps the API server responsive for other "
        "clients.",
    ),
    config=_config,
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestQueued)),
        Do("allow both programs to list Pods", _allow),
        Wait("they may", lambda run: state.stored(run, CLUSTERROLEBINDINGS, "programs-view"), aside=True),
        START,
        Do("flood an API server", _flood),
        Wait("most of the flood is queued", lambda run: len(trace.events(run, RequestQueued)) > FLOOD * 3 // 4),
        say("A faulty crawler floods the API server. Its priority level has only a few seats, so most requests wait.",
            focus.picture("priority-levels", f"user:{CRAWLER[0]}")),
        Do("the shop asks", _ask_as_shop),
        Wait("the shop is answered", lambda run: api.code(run, "shop")),
        Expect("it may list Pods", lambda run: api.code(run, "shop") == 200),
        Expect("most of the flood still waits", lambda run: len(_codes(run)) < FLOOD // 2),
        say("Each client has its own queues, so the shop's request is served ahead of the crawler's earlier ones.",
            focus.picture("priority-levels", *USERS, whole=True)),
        Wait("the flood is answered", lambda run: len(_codes(run)) == FLOOD, aside=True),
        Expect("nothing was lost", lambda run: set(_codes(run)) == {200}),
        Do("give the crawler a level of its own", _limit),
        Wait("it applies", _applies, aside=True),
        Do("note the time", lambda run: run.notes.update(limited_ns=run.kernel.now_ns)),
        Do("flood it again", _flood),
        Do("the shop asks", _ask_as_shop),
        Wait("all are answered", lambda run: len(_codes(run)) == FLOOD and api.code(run, "shop")),
        Expect("most were rejected", lambda run: _codes(run).count(429) > FLOOD // 2),
        Expect("the shop was not", lambda run: api.code(run, "shop") == 200),
        say("The crawler is moved to a level with no queues. Its excess requests now fail immediately with 429.",
            _second_flood),
    ),
)
