"""The picture of a step, and its subjects."""

import re
from fnmatch import fnmatchcase

from orrery.apiserver import RequestAuthorized
from orrery.kernel import localized
from orrery.machinery.objects import is_deleting, labels_of, uid_of
from orrery.machinery.resources import PODS, by_name
from orrery.records.scenes import SceneFocus
from orrery.teaching.lessons import cluster_file
from orrery.teaching.lessons.actions import TERMINAL, explained
from orrery.teaching.lessons.format import Shown, ShownOutput
from orrery.teaching.lessons.observations import observer_of
from orrery.teaching.pictures import PICTURES
from orrery.teaching.scenes import focus, state, terminal
from orrery.teaching.scenes.scene import SceneRun, Show, StepFailed

VIEWS = {"overview": "overview", "machines": "", "applications": "applications", "raft": "raft"}
OF_THE_PAGE = {name: f"pictures/{name}" for name in ("keywords", "table", "summary")}
NAMES = (*VIEWS, "file", "keywords", *PICTURES)
OF_PICTURES = {
    "services": "service", "persistentvolumeclaims": "claim", "resourcequotas": "quota",
    "horizontalpodautoscalers": "autoscaler",
}
PARTS = ("votes", "entries", "countdowns")


def show_of(shown: Shown, cluster: str, *, has_command: bool = False) -> Show:
    """A step's picture. `cluster`: the text of its file. `has_command`: the step's command can be its picture."""
    output = shown.output or (ShownOutput() if has_command and not (shown.show or shown.subjects) else None)
    shows = [_output(output)] if output is not None else []
    if shown.show or shown.subjects or output is None:
        shows.insert(0, _picture(shown, shown.show or "overview", cluster))
    return explained(shows[0] if len(shows) == 1 else focus.together(*shows))


def _output(output: ShownOutput) -> Show:
    only = "|".join(map(re.escape, output.lines))
    show = focus.output(TERMINAL, *output.mark, only=only, last=output.last, width=output.width)

    def checked(run: SceneRun) -> SceneFocus:
        if TERMINAL not in run.notes:
            raise StepFailed(localized("there is no output: no command has run on this cluster"))
        printed = terminal.output(run, TERMINAL)
        if output.lines and not any(word in printed for word in output.lines):
            raise StepFailed(localized("no output line contains {words}", words=output.lines))
        return show(run)

    return checked


def _picture(shown: Shown, name: str, cluster: str) -> Show:
    if name in OF_THE_PAGE:
        return lambda run: SceneFocus(view=OF_THE_PAGE[name])
    if name == "file":
        return lambda run: cluster_file.focus_of(run, cluster, shown.subjects)

    def marks(run: SceneRun) -> list[str]:
        filled = observer_of(run).filled(shown.subjects)
        subjects = [str(each) for value in filled for each in (value if isinstance(value, list) else [value])]
        return [mark for subject in subjects for mark in _marks(run, subject)] + ["part:only"] * shown.only

    if name in PICTURES:
        return focus.picture(name, marks, whole=shown.whole)
    return lambda run: SceneFocus(
        view=VIEWS[name], marks=tuple(dict.fromkeys(marks(run))),
        since_ns=run.started_ns if shown.whole else run.step_ns,
    )


def _marks(run: SceneRun, subject: str) -> list[str]:
    """The marks of a picture. Pods and objects may be absent: a step may be about their deletion."""
    if ":" in subject:
        return [subject]
    if subject in PARTS:
        return [f"part:{subject}"]
    if subject == "request":
        requests = [each for each in run.projections.recent.of(RequestAuthorized) if _is_of_a_person(each)]
        return [f"request:{each.id}" for each in requests[-1:]]
    if "=" in subject:
        key, _, value = subject.partition("=")
        pods = [each.document for each in run.projections.objects.all_of(PODS)]
        pods.sort(key=is_deleting)
        return [f"pod:{uid_of(pod)}" for pod in pods if labels_of(pod).get(key) == value]
    hosts = run.kernel.hosts
    pattern = subject if "/" in subject else f"*/{subject}"
    found = [f"host:{name}" for name in hosts if fnmatchcase(name, subject)] or [
        f"component:{host}/{name}" for host in hosts for name in hosts[host].processes
        if fnmatchcase(f"{host}/{name}", pattern)
    ]
    return found or _object(run, subject)


def _is_of_a_person(request: RequestAuthorized) -> bool:
    is_component = request.user.startswith("system:") and request.user != "system:anonymous"
    return bool(request.resource) and not is_component


def _object(run: SceneRun, subject: str) -> list[str]:
    kind, *path = subject.split("/")
    resource = by_name(kind) if len(path) in (1, 2) else None
    if resource is None:
        raise StepFailed(localized(
            "the subject '{subject}' is not a host, component, label or object in this cluster", subject=subject,
        ))
    namespace, name = ("default", *path)[-2:]
    if resource is PODS:
        pod = state.stored(run, PODS, name, namespace)
        return [f"pod:{uid_of(pod)}"] if pod is not None else []
    own = [f"{OF_PICTURES[resource.plural]}:{namespace}/{name}"] if resource.plural in OF_PICTURES else []
    return [str(focus.object_(resource, name, namespace)), *own]
