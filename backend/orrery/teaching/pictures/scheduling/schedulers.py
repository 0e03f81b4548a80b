"""Who places a Pod: the scheduler that it names, with its extenders and custom plugins, or a client that binds it."""

import re
from collections.abc import Iterator

from orrery.apiserver.events import RequestAudited
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of, node_name_of, uid_of
from orrery.records.figures import Arrow, Box, Figure, Graph, Line, Tone
from orrery.scheduler.events import SchedulerStarted, SchedulingDecision
from orrery.scheduler.plugins import PLUGINS
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.scheduling import placing
from orrery.teaching.pictures.things import pod_box, shortened

MOST_PODS, MOST_NODES = 3, 5
DEFAULT = "default-scheduler"
_BUILT_IN = [plugin.name or plugin.__name__ for plugin in PLUGINS]
_CULPRIT = re.compile(r'https?://[^/"\s]+|(?<=plugin ")[^"]+')


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID" for each Pod, and "label:KEY" for a label of the nodes. Refused nodes are drawn for a single
    Pod only."""
    pods = placing.asked_pods(run, asked)[:MOST_PODS] or placing.users_pods(run)[-1:]
    if not pods:
        raise NothingToDraw(localized("There are no Pods. Run a Deployment."))
    drawing = _Drawing(run, asked.all("label"), MOST_NODES if len(pods) == 1 else 0)
    for pod in pods:
        drawing.add(pod)
    return figure(drawing.graph())


class _Drawing:
    """Four columns: Pods, those who place them, extenders and plugins, nodes."""

    def __init__(self, run: PictureRun, keys: list[str], most_refused: int) -> None:
        self.run, self.keys, self.most_refused = run, keys, most_refused
        self.pods: list[Box] = []
        self.placers: dict[str, Box] = {}
        self.helpers: dict[str, Box] = {}
        self.nodes: dict[str, Tone] = {}
        self.arrows: dict[Arrow, int] = {}

    def graph(self) -> Graph:
        nodes = tuple(self._node(name, tone) for name, tone in sorted(self.nodes.items()))
        columns = (tuple(self.pods), tuple(self.placers.values()), tuple(self.helpers.values()), nodes)
        arrows = (
            arrow.model_copy(update={"count": count if arrow.tone == "ok" else 1})
            for arrow, count in self.arrows.items()
        )
        return Graph(columns=tuple(filter(None, columns)), arrows=tuple(arrows))

    def add(self, pod: Object) -> None:
        name = dig(pod, "spec", "schedulerName", default=DEFAULT)
        box, decision = pod_box(pod), placing.last_decision(self.run, uid_of(pod))
        self.pods.append(box)
        if name != DEFAULT and not node_name_of(pod) and decision is None:
            self._arrow(box.id, self._scheduler(DEFAULT), localized("not its Pod"), "bad")
        if decision is not None:
            self._arrow(box.id, self._scheduler(name))
            self._decided(decision, self._scheduler(name))
        elif node_name_of(pod):
            self._bound(pod, box.id)
        else:
            self._arrow(box.id, self._scheduler(name), "schedulerName", "wait")

    def _arrow(self, source: str, target: str, label: str = "", tone: Tone = "blue") -> None:
        arrow = Arrow(source=source, target=target, label=label, tone=tone, refused=tone == "bad",
                      dashed=tone == "wait")
        self.arrows[arrow] = self.arrows.get(arrow, 0) + 1

    def _scheduler(self, name: str) -> str:
        started = (each.source for each in self.run.projections.recent.of(SchedulerStarted) if each.profile == name)
        is_missing = name != DEFAULT and not any(map(self._is_alive, started))
        self.placers.setdefault(name, Box(
            id=f"scheduler:{name}", title="kube-scheduler" if name == DEFAULT else shortened(name, 28),
            symbol="kube-scheduler", missing=is_missing, tone="unknown" if is_missing else "blue",
            state=shared_words.NOT_RUNNING if is_missing else "",
        ))
        return f"scheduler:{name}"

    def _is_alive(self, component: str) -> bool:
        name, _, process = component.partition("/")
        host = self.run.kernel.hosts.get(name)
        return host is not None and process in host.processes and host.processes[process].alive

    def _bound(self, pod: Object, source: str) -> None:
        """A Pod that has its node without a recent decision."""
        users = [
            each.user for each in self.run.projections.recent.of(RequestAudited)
            if (each.subresource, each.namespace, each.name) == ("binding", namespace_of(pod), name_of(pod))
            and each.code < 300
        ]
        self.nodes[node_name_of(pod)] = "ok"
        if not users:
            self._arrow(source, f"host:{node_name_of(pod)}", "nodeName", "ok")
            return
        user = f"user:{users[-1]}"
        self.placers[user] = Box(id=user, title=shortened(users[-1], 28), symbol="person", tone="blue")
        self._arrow(source, user)
        self._arrow(user, f"host:{node_name_of(pod)}", "POST binding", "ok")

    def _helper(self, name: str, failure: str = "") -> str:
        is_extender = name.startswith(("http://", "https://"))
        if failure or name not in self.helpers:
            self.helpers[name] = Box(
                id=f"helper:{name}", title=shortened(name.rpartition("//")[2], 28), state=failure,
                kind=localized("Extender") if is_extender else shared_words.PLUGIN,
                symbol="globe" if is_extender else "gear", tone="bad" if failure else "violet",
            )
        return f"helper:{name}"

    def _decided(self, decision: SchedulingDecision, scheduler: str) -> None:
        culprit = _CULPRIT.search(decision.message) if decision.failed else None
        if culprit is not None:
            is_silent = 'Post "' in decision.message
            helper = self._helper(culprit[0], shared_words.NO_ANSWER if is_silent else "")
            label = localized("error for\n{pod}", pod=placing.pod_title(decision.pod))
            self._arrow(scheduler, helper, "HTTP" if is_silent else label, "bad")
            return
        last = scheduler
        for node in sorted(decision.nodes, key=lambda node: node.node != decision.selected):
            custom = [each for each in node.filters if each.plugin not in _BUILT_IN and each.code != "Skip"]
            if not custom:
                continue
            last = self._helper(custom[-1].plugin)
            self._arrow(scheduler, last, "HTTP" if "://" in last else "", "violet")
            if not node.passed and custom[-1] is node.filters[-1] and len(self.nodes) < self.most_refused:
                self.nodes.setdefault(node.node, "plain")
                self._arrow(last, f"host:{node.node}", tone="bad")
        if decision.selected is not None:
            self.nodes[decision.selected] = "ok"
            self._arrow(last, f"host:{decision.selected}", shared_words.PLACED, "ok")

    def _node(self, name: str, tone: Tone) -> Box:
        labels = placing.node_labels(self.run, name)
        lines = (Line(text=placing.label_words(key, labels[key]), tone="violet") for key in self.keys if key in labels)
        return Box(id=f"host:{name}", address=f"host:{name}", title=shortened(name, 28), symbol="node", tone=tone,
                   lines=tuple(lines))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    return placing.pod_subjects(placing.users_pods(run))


PICTURE = Picture(
    localized("Who places a Pod"),
    localized("See which scheduler handles a Pod, and which extenders and custom plugins are involved."),
    _draw, _subjects,
)
