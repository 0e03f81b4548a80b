"""What the page shows with a caption: a picture, and its subjects.

A subject is written as in the page's address, such as "component:cp-1/etcd", or is a function that finds it in the run.
Pictures draw what has happened since the previous caption; with `whole`, since the scene started.
"""

from collections.abc import Callable
from typing import Any

from orrery.apiserver import RequestAuthorized
from orrery.machinery.resources import PODS, Resource
from orrery.records.figures import Figure
from orrery.records.scenes import SceneFocus
from orrery.teaching.pictures import PICTURES, Asked
from orrery.teaching.pictures.picture import figure
from orrery.teaching.scenes import state, terminal, trace
from orrery.teaching.scenes.scene import SceneRun, Show

Mark = str | Callable[[SceneRun], str | list[str]]


def _ids(run: SceneRun, marks: tuple[Mark, ...]) -> tuple[str, ...]:
    found: list[str] = []
    for mark in marks:
        made = mark if isinstance(mark, str) else mark(run)
        found += [made] if isinstance(made, str) else made
    return tuple(dict.fromkeys(found))


def _since(run: SceneRun, whole: bool) -> int:
    return run.started_ns if whole else run.step_ns


def overview(*marks: Mark, whole: bool = False) -> Show:
    """The Overview, with the messages between these subjects. The rest is dimmed."""
    return lambda run: SceneFocus(view="overview", marks=_ids(run, marks), since_ns=_since(run, whole))


def applications(*marks: Mark, whole: bool = False) -> Show:
    """The Applications that these subjects belong to, with their requests."""
    return lambda run: SceneFocus(view="applications", marks=_ids(run, marks), since_ns=_since(run, whole))


def picture(name: str, *marks: Mark, whole: bool = False) -> Show:
    """One of `orrery.teaching.pictures`."""
    def show(run: SceneRun) -> SceneFocus:
        asked = Asked(_ids(run, marks), _since(run, whole))
        drawn = PICTURES[name].draw(run, asked)
        return SceneFocus(view=f"pictures/{name}", marks=asked.subjects, since_ns=asked.since_ns, figure=drawn)

    return show


def output(note: str, *marked: str, only: str = "", last: int = 0, width: int = terminal.SHOWN_COLUMNS) -> Show:
    """A command that the scene has typed, and its output with the words that matter. `only`: a pattern for the lines
    to show; `last`: only so many of them; `width`: only so many characters of each."""
    return lambda run: SceneFocus(
        view="pictures", figure=figure(terminal.listing(run, note, marked, only, last, width))
    )


def together(*shows: Show, across: bool = False) -> Show:
    """Several pictures at once. Only the first may be a view, such as the Overview."""
    def show(run: SceneRun) -> SceneFocus:
        found = [each(run) for each in shows]
        panels = tuple(panel for each in found if each.figure is not None for panel in each.figure.panels)
        return found[0].model_copy(update={"figure": Figure(panels=panels, across=across)})

    return show


def raft(*marks: Mark) -> Show:
    """The ring of etcd's members, with the messages of this step."""
    return lambda run: SceneFocus(view="raft", marks=_ids(run, marks), since_ns=run.step_ns)


# -- subjects


def last_request(**fields: Any) -> Mark:
    """The last request with these fields. The scene must collect RequestAuthorized."""
    return lambda run: f"request:{trace.events(run, RequestAuthorized, **fields)[-1].id}"


def step(name: str) -> str:
    """A check in the request pipeline of an API server."""
    return f"step:{name}"


def part(name: str) -> str:
    """The part of a picture that matters."""
    return f"part:{name}"


def beside(app: str, name: str) -> Mark:
    """The component of that name on the nodes of the Pods labelled app=…"""
    return lambda run: [f"component:{state.node_of(pod)}/{name}" for pod in state.pods(run, app)]


def pods(app: str) -> Mark:
    """The Pods labelled app=…"""
    return lambda run: [f"pod:{pod['metadata']['uid']}" for pod in state.pods(run, app)]


def pod(name: str, namespace: str = "default") -> Mark:
    def mark(run: SceneRun) -> str:
        found = state.stored(run, PODS, name, namespace)
        assert found is not None, f"there is no Pod {name}"
        return f"pod:{found['metadata']['uid']}"

    return mark


def object_(resource: Resource, name: str, namespace: str = "default") -> Mark:
    """An object other than a Pod."""
    return f"object:object/{resource.plural}/{namespace if resource.namespaced else ''}/{name}"


def all_of(name: str) -> Mark:
    """All components of that name."""
    return lambda run: [f"component:{found}" for found in state.components(run, name)]


def leader(name: str) -> Mark:
    """The kube-scheduler or kube-controller-manager that holds the lease, or etcd's leader."""
    def mark(run: SceneRun) -> str:
        found = state.etcd_leader(run) if name == "etcd" else state.leader_of(run, name)
        assert found, f"no {name} leads"
        return f"component:{found}"

    return mark


def noted_component(note: str) -> Mark:
    """The component that the scene has noted."""
    return lambda run: f"component:{run.notes[note]}"


def noted_host(note: str) -> Mark:
    """The host that the scene has noted."""
    return lambda run: f"host:{run.notes[note]}"


def workers(run: SceneRun) -> list[str]:
    return [f"host:{name}" for name in state.workers(run)]


def worker(number: int) -> Mark:
    """A worker by its number, from 0, or from -1 backwards."""
    return lambda run: f"host:{state.workers(run)[number]}"
