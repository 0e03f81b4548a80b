"""The stages of a request before it is stored: validation and admission reject two Pods, and complete a third."""

from orrery.apiserver import RequestAuthorized
from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.teaching.scenes import api, focus, judged, manifests, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

ALL = PODS.path("default")
_STAGES = focus.picture("admission", judged.request(verb="create", path=ALL))


def _bad_pod(run: SceneRun) -> None:
    api.send(run, "bad", "POST", ALL, manifests.pod("guest", container={"ports": [{"containerPort": 99999}]}))


def _unknown_class(run: SceneRun) -> None:
    api.send(run, "vip", "POST", ALL, manifests.pod("guest", priorityClassName="very-important"))


def _tolerated(run: SceneRun) -> list[str]:
    tolerations = dig(state.stored(run, PODS, "guest"), "spec", "tolerations", default=[])
    return [toleration["key"] for toleration in tolerations]


def _changed_by_admission(run: SceneRun) -> bool:
    return any(
        verdict.stage.startswith("mutating") and verdict.verdict == "changed"
        for event in trace.events(run, RequestAuthorized, verb="create", resource="pods") for verdict in event.stages
    )


SCENE = Scene(
    id="admission",
    title=localized("Validation and admission"),
    text=localized(
        "We submit a Pod three times. The first attempt fails validation, and the second is rejected by an admission "
        "plugin. The third time, the Pod is stored with its defaults filled in.",
    ),
    steps=(
        Do("listen to the verdicts", lambda run: trace.listen(run, RequestAuthorized)),
        START,
        Do("send a Pod with a bad port", _bad_pod),
        Wait("422 Invalid", lambda run: api.code(run, "bad") == 422),
        Expect("it names the field", lambda run: "spec.containers[0].ports[0].containerPort"
               in api.answer(run, "bad").body["message"]),
        say("Validation checks every field. It rejects a Pod that specifies port 99999.", _STAGES),
        Do("send a Pod of an unknown priority class", _unknown_class),
        Wait("403 Forbidden", lambda run: api.code(run, "vip") == 403),
        Expect("nothing was stored", lambda run: state.stored(run, PODS, "guest") is None),
        say("The Priority admission plugin rejects a Pod whose PriorityClass does not exist.", _STAGES),
        Do("send a good Pod", lambda run: api.send(run, "good", "POST", ALL, manifests.pod("guest"))),
        Wait("201 Created", lambda run: api.code(run, "good") == 201),
        Expect("the service account was filled in", lambda run: dig(
            api.answer(run, "good").body, "spec", "serviceAccountName") == "default"),
        Wait("it is stored", lambda run: state.stored(run, PODS, "guest")),
        Expect("tolerations were added", lambda run: "node.kubernetes.io/unreachable" in _tolerated(run)),
        Expect("admission said that it changed the Pod", _changed_by_admission),
        say("A valid Pod is accepted. Mutating admission adds a ServiceAccount, a priority and tolerations to it.",
            _STAGES),
    ),
)
