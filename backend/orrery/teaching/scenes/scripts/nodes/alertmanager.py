"""When two kubelets fail, Alertmanager notifies a pager once, and again when they are back."""

from copy import deepcopy

from orrery.images.addons import documents
from orrery.images.addons.events import AlertsNotified
from orrery.kernel import MINUTE, localized
from orrery.machinery.resources import PODS
from orrery.teaching.scenes import state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.scripts.nodes.monitoring import ADDONS
from orrery.teaching.scenes.terminal import output
from orrery.teaching.scenes.waiting import BEGIN, seconds_pass, since_begin

LINES = {"pager": "kubectl logs -n monitoring deploy/pager"}
_type = terminal.typed(LINES)


def _install(run: SceneRun) -> None:
    """All on one worker, so that other nodes can fail without it."""
    found = deepcopy(documents("monitoring"))
    for each in found:
        if each["kind"] == "Deployment":
            each["spec"]["template"]["spec"]["nodeName"] = state.workers(run)[0]
    run.actions.apply(found)


def _crash_kubelets(run: SceneRun) -> None:
    """Those of two nodes that monitoring does not need."""
    pods = run.projections.objects.all_of(PODS)
    needed = [state.node_of(each.document) for each in pods if each.name.startswith((*ADDONS, "coredns"))]
    kubelets = sorted(state.components(run, "kubelet"), key=lambda name: name.partition("/")[0] not in needed)
    run.notes["kubelets"] = kubelets[-2:]
    for name in run.notes["kubelets"]:
        run.actions.fault("crash-process", component=name)


def _restart_kubelets(run: SceneRun) -> None:
    for name in run.notes["kubelets"]:
        run.actions.fault("restart-process", component=name)


SCENE = Scene(
    id="alertmanager",
    title=localized("Paging with Alertmanager"),
    text=localized("Prometheus detects that something is wrong. Alertmanager decides who is notified and how often."),
    steps=(
        Do("install Prometheus and Alertmanager", _install),
        Wait("they run", lambda run: all(state.ready_pods(run, name) for name in ADDONS), 2 * MINUTE),
        Do("listen for notifications", lambda run: trace.listen(run, AlertsNotified)),
        BEGIN,
        *seconds_pass(20),
        Do("crash two kubelets", _crash_kubelets),
        Wait("somebody is notified", lambda run: trace.events(run, AlertsNotified, status="firing"), 3 * MINUTE,
             aside=True),
        *seconds_pass(72),
        START,
        *_type("pager"),
        Expect("the pager has got both alerts at once", lambda run: "[FIRING:2]" in output(run, "pager")),
        say("Two nodes fail, so two alerts fire. Alertmanager groups them into one notification.",
            since_begin("monitoring", "prometheus:notifications")),
        Do("restart the kubelets", _restart_kubelets),
        Wait("it is resolved", lambda run: trace.events(run, AlertsNotified, status="resolved"), 3 * MINUTE,
             aside=True),
        *seconds_pass(8),
        Expect("there were two notifications", lambda run: len(trace.events(run, AlertsNotified)) == 2),
        say("Ongoing alerts do not keep triggering the pager. The next notification says the alerts are resolved.",
            since_begin("metrics", "job:kubelet")),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
