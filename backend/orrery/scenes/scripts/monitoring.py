"""Prometheus collects the metrics of all components, and raises an alert when a worker fails."""

from orrery.addons import documents
from orrery.kernel import MINUTE, SECOND, localized
from orrery.scenes import focus, state, terminal
from orrery.scenes.scene import Do, Expect, Scene, SceneRun, Wait, say
from orrery.scenes.terminal import output

NAME = "prometheus"
ADDONS = (NAME, "alertmanager", "pager")
_ASK = "kubectl exec -n monitoring deploy/prometheus -- promtool query instant http://localhost:9090"
LINES = {
    "answers": f"{_ASK} 'count by (job) (up == 1)'",
    "alert": f"{_ASK} 'count by (alertname, alertstate, instance) (ALERTS)'",
}
_type = terminal.typed(LINES)


def crash_worker(run: SceneRun) -> None:
    """A worker that monitoring does not need, if there is one; never that of Prometheus."""
    busy = [state.busiest_worker(run, name) for name in ADDONS]
    run.notes["node"] = min(state.workers(run), key=lambda name: busy.count(name) + 9 * (name == busy[0]))
    run.notes["at_ns"] = run.kernel.now_ns
    run.actions.fault("crash-host", host=run.notes["node"])


SCENE = Scene(
    id="monitoring",
    title=localized("Monitoring with alerts", "모니터링과 알림"),
    text=localized(
        "Every component offers its metrics. Prometheus collects them, and raises an alert when one does not answer.",
        "모든 컴포넌트가 메트릭을 내놓습니다. Prometheus가 이를 모으고, 응답이 없으면 알림을 냅니다.",
    ),
    steps=(
        Do("install Prometheus", lambda run: run.actions.apply(documents("monitoring"))),
        Wait("it runs", lambda run: all(state.ready_pods(run, name) for name in ADDONS), 2 * MINUTE),
        say("Prometheus runs as a Pod. It finds all components through the API, and asks them every 15 seconds.",
            "Prometheus도 Pod로 실행됩니다. API로 모든 컴포넌트를 찾아 15초마다 메트릭을 묻습니다.",
            focus.stage(focus.pods(NAME))),
        Do("note the time", lambda run: run.notes.update(at_ns=run.kernel.now_ns)),
        Wait("it has asked all", lambda run: run.kernel.now_ns - run.notes["at_ns"] > 20 * SECOND, MINUTE, aside=True),
        *_type("answers"),
        Expect("the kubelets answer", lambda run: '{job="kubelet"} =>' in output(run, "answers")),
        say("The metric up is 1 for everybody who answers. This query counts them.",
            "응답한 대상의 메트릭 up은 1입니다. 이 쿼리로 그 수를 셉니다.",
            focus.terminals("answers")),
        Do("crash a worker", crash_worker),
        say("A worker loses power. The rule NodeDown waits 30 seconds, in case it comes back.",
            "워커 하나의 전원이 꺼집니다. 곧 돌아올 수도 있으니 NodeDown 규칙은 30초를 기다립니다.",
            focus.stage(focus.noted_host("node"))),
        Wait("the alert has time to fire",
             lambda run: run.kernel.now_ns - run.notes["at_ns"] > 75 * SECOND, 2 * MINUTE, aside=True),
        *_type("alert"),
        Expect("NodeDown fires", lambda run: 'alertname="NodeDown", alertstate="firing"' in output(run, "alert")),
        say("Now the alert fires, and Prometheus sends it to Alertmanager.",
            "이제 알림이 울리고, Prometheus가 이를 Alertmanager로 보냅니다.", focus.terminals("alert")),
        say("The card of Prometheus shows the alerts, and the targets that do not answer.",
            "Prometheus의 카드에 알림과 응답하지 않는 수집 대상이 나옵니다.",
            focus.inside(focus.pods(NAME), focus.part("alerts"), focus.part("targets"))),
        Do("restart the worker", lambda run: run.actions.fault("restart-host", host=run.notes["node"])),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
