"""A Job: its Pods run until enough have finished, and a lost one is replaced."""

from typing import Any

from orrery.apiserver import RequestAuthorized
from orrery.kernel import localized
from orrery.machinery.objects import dig, find_condition, name_of
from orrery.machinery.resources import JOBS
from orrery.run.actions.user_actions import ADMIN
from orrery.teaching.scenes import focus, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say
from orrery.teaching.scenes.terminal import output

NAME = "report"
LINES = {"job": f"kubectl get job {NAME}", "logs": f"kubectl logs job/{NAME}"}
_type = terminal.typed(LINES)
REPORT = focus.applications(focus.object_(JOBS, NAME))


def _job() -> dict[str, Any]:
    script = 'echo "counting orders"; sleep 5; echo done'
    container = {"name": NAME, "image": "busybox:1.36", "command": ["sh", "-c", script]}
    return {
        "apiVersion": JOBS.api_version, "kind": JOBS.kind, "metadata": {"name": NAME, "namespace": "default"},
        "spec": {
            "completions": 4, "parallelism": 2,
            "template": {
                "metadata": {"labels": {"app": NAME}},
                "spec": {"restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "containers": [container]},
            },
        },
    }


def _in_phase(run: SceneRun, phase: str) -> list[str]:
    return [name_of(pod) for pod in state.pods(run, NAME) if dig(pod, "status", "phase") == phase]


def _delete_one(run: SceneRun) -> None:
    run.notes["lost"] = _in_phase(run, "Running")[0]
    run.actions.delete("pods", "default", run.notes["lost"])


def _status(run: SceneRun, field: str) -> int:
    return int(dig(state.stored(run, JOBS, NAME), "status", field, default=0))


def _is_complete(run: SceneRun) -> bool:
    return (find_condition(state.stored(run, JOBS, NAME) or {}, "Complete") or {}).get("status") == "True"


SCENE = Scene(
    id="job",
    title=localized("Jobs: running to completion"),
    text=localized("A Deployment keeps its Pods running. A Job runs Pods until enough of them have succeeded."),
    steps=(
        Do("listen", lambda run: trace.listen(run, RequestAuthorized)),
        START,
        Do("create the Job", lambda run: run.actions.apply([_job()])),
        Wait("the controller has made two Pods", lambda run: len(state.pods(run, NAME)) == 2),
        Wait("it has reported them", lambda run: _status(run, "active") == 2),
        say("The API server just stores the Job. A watch event wakes the Job controller, which creates the Pods.",
            focus.overview("component:client/kubectl", focus.leader("kube-controller-manager"),
                           focus.last_request(resource="jobs", user=ADMIN), focus.step("reaction"))),
        Wait("two Pods run", lambda run: len(_in_phase(run, "Running")) == 2),
        say("Four Pods must complete, and at most two can run at a time.", REPORT),
        Do("delete a Pod", _delete_one),
        Wait("another Pod took its place", lambda run: (
            len(state.pods(run, NAME)) >= 2 and run.notes["lost"] not in map(name_of, state.labelled(run, NAME)))),
        Wait("the Job has counted", lambda run: _status(run, "succeeded") == len(_in_phase(run, "Succeeded"))),
        say("A Pod deleted before it finishes does not count as completed. The controller starts another one.", REPORT),
        Wait("the Job is complete", _is_complete),
        Expect("four Pods have finished", lambda run: (
            _status(run, "succeeded") == len(_in_phase(run, "Succeeded")) == 4)),
        Expect("none runs any more", lambda run: not _in_phase(run, "Running")),
        *_type("job"),
        *_type("logs"),
        Expect("kubectl says so", lambda run: "Complete" in output(run, "job") and "4/4" in output(run, "job")),
        Expect("a log can be read", lambda run: "counting orders" in output(run, "logs")),
        say("Four Pods have succeeded, so the Job is complete. The Pods are kept until the Job is deleted.", REPORT),
        Do("close the terminals", lambda run: terminal.close(run, *LINES)),
    ),
)
