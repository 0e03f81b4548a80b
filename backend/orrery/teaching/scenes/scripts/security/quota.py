"""A ResourceQuota: a team gets its share of the cluster, and no Pod beyond it."""

from typing import Any

from orrery.kernel import SECOND, localized, localized_as
from orrery.machinery.objects import dig
from orrery.machinery.resources import DEPLOYMENTS, PODS, RESOURCEQUOTAS
from orrery.run.actions.user_actions import ADMIN
from orrery.teaching.scenes import api, focus, judged, manifests, state
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

TEAM, APP = "team-b", "shop"
_USE = focus.picture("quota", f"quota:{TEAM}/share")


def _quota(cpu: str) -> dict[str, Any]:
    return {
        "apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "share", "namespace": TEAM},
        "spec": {"hard": {"requests.cpu": cpu}},
    }


def _deployment() -> dict[str, Any]:
    made = manifests.deployment(APP, replicas=4, cpu="500m")
    return {**made, "metadata": {"name": APP, "namespace": TEAM}}


def _quota_is(run: SceneRun, cpu: str) -> bool:
    return bool(dig(state.stored(run, RESOURCEQUOTAS, "share", TEAM), "status", "hard", "requests.cpu") == cpu)


def _used(run: SceneRun) -> str:
    return str(dig(state.stored(run, RESOURCEQUOTAS, "share", TEAM), "status", "used", "requests.cpu"))


def _ready(run: SceneRun) -> int:
    return int(dig(state.stored(run, DEPLOYMENTS, APP, TEAM), "status", "readyReplicas", default=0))


def _failure(run: SceneRun) -> str:
    """Why the Deployment has too few Pods."""
    conditions = dig(state.stored(run, DEPLOYMENTS, APP, TEAM), "status", "conditions", default=[])
    return next((str(found["message"]) for found in conditions if found["type"] == "ReplicaFailure"), "")


def _extra() -> dict[str, Any]:
    spec = _deployment()["spec"]["template"]["spec"]
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "extra"}, "spec": spec}


SCENE = Scene(
    id="quota",
    title=localized_as("title of a scene", "Resource quotas"),
    text=localized("A ResourceQuota limits the total resources that the objects in a namespace can use."),
    steps=(
        START,
        Do("create namespace and quota", lambda run: run.actions.apply([manifests.namespace(TEAM), _quota("1")])),
        Wait("the quota is in force", lambda run: _quota_is(run, "1"), aside=True),
        say("Team B gets a quota: its Pods can request one CPU in total. None of it is in use yet.", _USE),
        Do("create a Deployment", lambda run: run.actions.apply([_deployment()])),
        Wait("it has too few Pods", _failure, aside=True),
        Wait("two Pods run", lambda run: _ready(run) == 2),
        Expect("because of the quota", lambda run: "exceeded quota: share" in _failure(run)),
        Expect("the quota is used up", lambda run: _used(run) == "1"),
        say("The team wants four Pods with half a CPU each. The quota allows two, and the rest are rejected.", _USE),
        Do("create a Pod by hand", lambda run: api.send(run, "extra", "POST", PODS.path(TEAM), _extra())),
        Wait("it is refused", lambda run: api.code(run, "extra") == 403),
        say("The ResourceQuota admission plugin checks every new Pod and rejects any that would exceed the quota.",
            focus.picture("admission", judged.request(verb="create", resource="pods", user=ADMIN),
                          focus.step("validating admission"))),
        Do("raise the quota", lambda run: run.actions.apply([_quota("2")])),
        Wait("all four run", lambda run: _ready(run) == 4, 180 * SECOND),
        Expect("the quota is used up again", lambda run: _used(run) == "2"),
        say("With the quota raised to two CPUs, all four Pods fit.", _USE),
    ),
)
