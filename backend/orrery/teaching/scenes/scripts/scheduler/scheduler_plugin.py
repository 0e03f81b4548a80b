"""A scheduler plugin from a Python file, which filters nodes by a label."""

from orrery.cluster import ClusterConfig, default_config
from orrery.cluster.scheduling import with_plugins
from orrery.kernel import localized
from orrery.scheduler.custom.loading import keep
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import focus, manifests, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

LABEL = "example.com/resting"
SOURCE = '''"""What `orrery serve --scheduler-plugin quiet_nodes.py` would be given."""

from orrery.scheduler.changes import NODE, Action
from orrery.scheduler.framework import SUCCESS, EventHint, FilterCheck, FilterPlugin, unresolvable


class QuietNodes(FilterPlugin):
    def pre_filter(self, pod, snapshot):
        if pod.name == "unlucky":
            raise RuntimeError("nobody thought of this one")
        return Resting()

    def hints(self):
        return (EventHint(NODE, Action.ADD | Action.UPDATE_LABELS, lambda pod, event: True),)


class Resting(FilterCheck):
    def filter(self, node):
        resting = node.labels.get("example.com/resting") == "true"
        return unresolvable("node(s) are resting") if resting else SUCCESS
'''
FILE = keep("quiet_nodes.py", SOURCE)
"""Known from the beginning, so that a run of this scene can be opened again anywhere."""


def _config() -> ClusterConfig:
    return with_plugins(default_config(), (FILE,))


def _type(run: SceneRun, note: str, *words: str) -> None:
    terminal.type_line(run, note, f"kubectl label node {' '.join(words)}")


def _apply(run: SceneRun, name: str) -> None:
    trace.listen(run, SchedulingDecision)
    run.actions.apply([manifests.pod(name)])


def _refused_by(run: SceneRun, name: str) -> list[str]:
    (decision, *_) = trace.events(run, SchedulingDecision, pod=f"default/{name}")
    return [node.filters[-1].plugin for node in decision.nodes if node.node in state.workers(run)]


SCENE = Scene(
    id="scheduler-plugin",
    title=localized("A scheduler plugin"),
    text=localized(
        'This cluster\'s scheduler has a plugin written in Python, which keeps Pods off nodes labelled "resting".',
    ),
    config=_config,
    steps=(
        Do("label all workers", lambda run: _type(run, "rest", *state.workers(run), f"{LABEL}=true")),
        Wait("they are labelled", lambda run: terminal.finished(run, "rest")),
        START,
        Do("apply a Pod", lambda run: _apply(run, "sleepless")),
        Wait("it is refused, with a reason", lambda run: state.why_pending(run, "sleepless")),
        Expect("in the plugin's own words", lambda run: "node(s) are resting" in state.why_pending(run, "sleepless")),
        Expect("every worker by QuietNodes",
               lambda run: set(_refused_by(run, "sleepless")) == {"QuietNodes"}),
        say('The custom QuietNodes plugin rejects nodes labelled "resting". Every node has the label, so the Pod '
            "waits.",
            focus.picture("schedulers", focus.pod("sleepless"), f"label:{LABEL}")),
        Do("remove the label from one worker", lambda run: _type(run, "wake", state.workers(run)[0], f"{LABEL}-")),
        Wait("the Pod is Ready", lambda run: state.ready_pods(run, "sleepless")),
        Expect("on the node without the label", lambda run: state.node_of(
            state.pods(run, "sleepless")[0]) == state.workers(run)[0]),
        say("The label is removed from one node, and the waiting Pod is placed there.",
            focus.picture("placement", focus.pod("sleepless"), f"label:{LABEL}")),
        Do("apply a Pod on which the plugin fails", lambda run: _apply(run, "unlucky")),
        Do("apply a Pod on which it works", lambda run: _apply(run, "usual")),
        Wait("the usual one is Ready", lambda run: state.ready_pods(run, "usual")),
        Wait("the other waits, with a reason", lambda run: state.why_pending(run, "unlucky")),
        Expect("which names the plugin", lambda run: "QuietNodes" in state.why_pending(run, "unlucky")),
        say("The plugin returns an error for one Pod. That Pod has to wait, but the other is scheduled normally.",
            focus.picture("schedulers", focus.pod("unlucky"), focus.pod("usual"))),
    ),
)
