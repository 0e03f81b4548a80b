"""A HorizontalPodAutoscaler adds Pods under load, from the usage that metrics-server collects from the kubelets."""

from typing import Any

from orrery.images.addons import documents
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import dig, find_condition, is_deleting, labels_of, uid_of
from orrery.machinery.resources import DEPLOYMENTS, HORIZONTALPODAUTOSCALERS, PODS
from orrery.teaching.scenes import focus, manifests, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output
from orrery.teaching.scenes.waiting import BEGIN, seconds_pass, since_begin

NAME, SERVER = "php-apache", "metrics-server"
LINES = {"top": "kubectl top pods", "scaler": f"kubectl get hpa {NAME}"}
LOAD = f"while sleep 0.01; do wget -q -O- http://{NAME}; done"
_type = terminal.typed(LINES)


def _autoscaler() -> dict[str, Any]:
    target = {"type": "Utilization", "averageUtilization": 50}
    return {
        "apiVersion": HORIZONTALPODAUTOSCALERS.api_version, "kind": HORIZONTALPODAUTOSCALERS.kind,
        "metadata": {"name": NAME, "namespace": "default"},
        "spec": {
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": NAME},
            "minReplicas": 1, "maxReplicas": 10,
            "metrics": [{"type": "Resource", "resource": {"name": "cpu", "target": target}}],
        },
    }


def _install(run: SceneRun) -> None:
    app = [{**one, "metadata": {**one["metadata"], "namespace": "default"}} for one in documents(NAME)]
    run.actions.apply([*documents(SERVER), *app, _autoscaler()])


def _start_load(run: SceneRun) -> None:
    command = {"command": ["/bin/sh", "-c", LOAD]}
    run.actions.apply([manifests.pod("load-generator", image="busybox:1.28", container=command)])


def _knows_usage(run: SceneRun) -> bool:
    stored = state.stored(run, HORIZONTALPODAUTOSCALERS, NAME) or {}
    return (find_condition(stored, "ScalingActive") or {}).get("status") == "True"


def _replicas(run: SceneRun) -> int:
    return int(dig(state.stored(run, DEPLOYMENTS, NAME) or {}, "spec", "replicas", default=0))


def _pods(run: SceneRun) -> list[str]:
    """The Pods of the Deployment that are there."""
    found = [stored.document for stored in run.projections.objects.all_of(PODS)]
    return [f"pod:{uid_of(pod)}" for pod in found if labels_of(pod).get("run") == NAME and not is_deleting(pod)]


def _usage(run: SceneRun) -> int:
    stored = state.stored(run, HORIZONTALPODAUTOSCALERS, NAME)
    return int(dig(stored, "status", "currentMetrics", 0, "resource", "current", "averageUtilization", default=100))


_AUTOSCALER = f"autoscaler:default/{NAME}"
_CHART = since_begin("metrics", _AUTOSCALER)

SCENE = Scene(
    id="autoscaling",
    title=localized("More Pods under load"),
    text=localized("An autoscaler compares the Pods' CPU usage with a target and adjusts the number of replicas."),
    steps=(
        Do("install metrics-server, a web server and an autoscaler", _install),
        Wait("the autoscaler knows the usage", _knows_usage, 4 * MINUTE, aside=True),
        BEGIN,
        Do("send requests without a pause", _start_load),
        Wait("there are more Pods", lambda run: len(_pods(run)) >= 4, 4 * MINUTE, aside=True),
        *seconds_pass(10),
        START,
        *_type("top"),
        Expect("it shows the Pod", lambda run: f"{NAME}-" in output(run, "top")),
        say("metrics-server collects CPU usage from every kubelet. The autoscaler compares it with the target.",
            focus.picture("monitoring", _AUTOSCALER)),
        say("Under load, CPU usage rises far above the target, so the autoscaler adds Pods.", _CHART),
        Wait("there are enough Pods", lambda run: _replicas(run) >= 5 and _usage(run) <= 55, 4 * MINUTE, aside=True),
        *seconds_pass(8),
        *_type("scaler"),
        Expect("the autoscaler shows it", lambda run: "/50%" in output(run, "scaler")),
        say("More Pods share the same load, which brings their average usage back to the target.", _CHART),
        Do("stop the load", lambda run: run.actions.delete("pods", "default", "load-generator")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
