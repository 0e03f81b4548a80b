"""Prometheus collects the metrics of all components, and raises an alert when a worker fails."""

from orrery.images.addons import documents
from orrery.images.addons.events import AlertsChanged
from orrery.kernel import MINUTE, localized
from orrery.teaching.scenes import focus, state, terminal
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output
from orrery.teaching.scenes.waiting import seconds_pass

NAME = "prometheus"
ADDONS = (NAME, "alertmanager", "pager")
_ASK = "kubectl exec -n monitoring deploy/prometheus -- promtool query instant http://localhost:9090"
LINES = {
    "answers": f"{_ASK} 'count by (job) (up == 1)'",
    "alert": f"{_ASK} 'count by (alertname, alertstate, instance) (ALERTS)'",
}
_type = terminal.typed(LINES)


def _crash_worker(run: SceneRun) -> None:
    """A worker that monitoring does not need, if there is one; never that of Prometheus."""
    busy = [state.busiest_worker(run, name) for name in ADDONS]
    run.notes["node"] = min(state.workers(run), key=lambda name: busy.count(name) + 9 * (name == busy[0]))
    run.actions.fault("crash-host", host=run.notes["node"])


def _is(run: SceneRun, wanted: str) -> bool:
    """Whether NodeDown is in this state."""
    return any(alert[:2] == ("NodeDown", wanted)
               for event in run.projections.recent.of(AlertsChanged)[-1:] for alert in event.alerts)


_TARGETS = focus.picture("monitoring", "prometheus:targets")

SCENE = Scene(
    id="monitoring",
    title=localized("Monitoring with alerts"),
    text=localized(
        "Every component exposes metrics. Prometheus collects them and raises an alert when a component stops "
        "responding.",
    ),
    steps=(
        Do("install Prometheus", lambda run: run.actions.apply(documents("monitoring"))),
        Wait("it runs", lambda run: all(state.ready_pods(run, name) for name in ADDONS), 2 * MINUTE),
        START,
        *seconds_pass(20),
        *_type("answers"),
        Expect("the kubelets answer", lambda run: '{job="kubelet"} =>' in output(run, "answers")),
        say("Prometheus collects metrics from the cluster's components. All of them are responding.", _TARGETS),
        Do("crash a worker", _crash_worker),
        Wait("the alert is pending", lambda run: _is(run, "pending"), MINUTE, aside=True),
        say("A worker loses power, and its kubelet stops responding. The NodeDown alert is now pending.", _TARGETS),
        Wait("the alert fires", lambda run: _is(run, "firing"), 2 * MINUTE, aside=True),
        *seconds_pass(25),
        *_type("alert"),
        Expect("NodeDown fires", lambda run: 'alertname="NodeDown", alertstate="firing"' in output(run, "alert")),
        say("The rule waits 30 seconds in case the node comes back. Then the alert fires.",
            focus.picture("metrics", "job:kubelet", whole=True)),
        Do("restart the worker", lambda run: run.actions.fault("restart-host", host=run.notes["node"])),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
