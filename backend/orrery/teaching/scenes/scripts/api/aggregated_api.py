"""API aggregation: an API server of your own answers for a group of kinds, behind the cluster's API servers."""

from typing import Any

from orrery.apiserver import RequestAuthorized
from orrery.kernel import MINUTE, localized
from orrery.machinery.objects import find_condition
from orrery.machinery.resources import APISERVICES, PODS
from orrery.teaching.scenes import focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

GROUP, NAME = "weather.example.com", "weather"
SERVICE = f"v1.{GROUP}"
LINES = {"forecasts": f"kubectl get --raw /apis/{GROUP}/v1/forecasts", "pods": "kubectl get pods"}
GROUPS = focus.picture("api-groups")
_type = terminal.typed(LINES)


def _documents() -> list[dict[str, Any]]:
    arguments = [f"--group={GROUP}", "--kind=Forecast", "--object=seoul", "--object=busan"]
    container = {"args": arguments, "readinessProbe": {"tcpSocket": {"port": 8443}, "periodSeconds": 1}}
    service = manifests.service(NAME, port=443)
    service["spec"]["ports"][0]["targetPort"] = 8443
    spec = {
        "group": GROUP, "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 1,
        "insecureSkipTLSVerify": True, "service": {"name": NAME, "namespace": "default"},
    }
    return [
        manifests.pod(NAME, image="orrery/extension-apiserver:v1.0.0", container=container), service,
        {"apiVersion": APISERVICES.api_version, "kind": "APIService", "metadata": {"name": SERVICE}, "spec": spec},
    ]


def _is_available(run: SceneRun) -> bool:
    stored = state.stored(run, APISERVICES, SERVICE) or {}
    return (find_condition(stored, "Available") or {}).get("status") == "True"


SCENE = Scene(
    id="aggregated-api",
    title=localized("Your own API server"),
    text=localized(
        "The API server forwards requests for some API groups to other servers. This is how metrics-server works.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAuthorized)),
        Do("run and register it", lambda run: run.actions.apply(_documents())),
        Wait("it is available", _is_available, 2 * MINUTE),
        START,
        say("An APIService delegates an API group to a server running in a Pod.", GROUPS),
        *_type("forecasts"),
        Expect("it answers", lambda run: "seoul" in output(run, "forecasts") and "busan" in output(run, "forecasts")),
        say("kubectl calls the API server as usual, and the API server forwards the request to the Pod.",
            focus.picture("api-groups", focus.last_request(resource="forecasts"), focus.step("handler"))),
        Do("delete the Pod", lambda run: run.actions.delete("pods", "default", NAME)),
        Wait("it is gone", lambda run: state.stored(run, PODS, NAME) is None),
        *_type("forecasts"),
        *_type("pods"),
        Expect("its group fails", lambda run: "ServiceUnavailable" in output(run, "forecasts")),
        Expect("others work", lambda run: "No resources found" in output(run, "pods")),
        say("If the Pod goes down, only its API group fails. Other groups still work.", GROUPS),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
