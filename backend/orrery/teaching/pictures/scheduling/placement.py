"""Where Pods are: zones and nodes with their Pods, and between them the Pods that wait, with the nodes' refusals."""

from collections.abc import Iterator
from itertools import islice

from orrery.kernel import localized, localized_as
from orrery.machinery import quantity
from orrery.machinery.budgets import covers
from orrery.machinery.objects import (
    Object,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import NODES, PODDISRUPTIONBUDGETS, PODS
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line, Panel
from orrery.run.words.scheduling import refusal_words
from orrery.scheduler.causes.taints import CORDONED
from orrery.scheduler.decision import Preemption
from orrery.scheduler.events import SchedulingDecision
from orrery.scheduler.pod_requirements.requests import CPU, pod_requests
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.scheduling import placing
from orrery.teaching.pictures.scheduling.placement_rules import BUILT_IN_TAINTS, avoided_labels, node_keys, rule_lines
from orrery.teaching.pictures.scheduling.placing import HOSTNAME, ZONE, Column
from orrery.teaching.pictures.things import node_border, pod_box, shortened

MOST_NODES, MOST_PODS, MOST_WAITING, MOST_RULES, MOST_BADGES = 6, 4, 3, 2, 3
CONTROL_PLANE = "node-role.kubernetes.io/control-plane"


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID" or "namespace:NAME" for the Pods; "label:KEY" for a label of the nodes; "show:zones",
    "show:cpu"; "show:queue": the order of the waiting Pods, without refusals; "show:filters": the first Pod stands
    between the nodes with the answer of each, even if it has been placed."""
    return _Placement(run, asked).figure()


def _priority(pod: Object) -> int:
    return int(dig(pod, "spec", "priority", default=0))


def _cpu(pod: Object) -> int:
    return pod_requests(dict(pod.get("spec") or {})).get(CPU, 0)


def _cores(milli: int) -> str:
    return f"{round(milli / 1000, 2):g}"


class _Placement:
    def __init__(self, run: PictureRun, asked: Asked) -> None:
        self.run, self.asked, self.shows = run, asked, asked.all("show")
        self.pods = self._pods()
        self.uids = {uid_of(pod) for pod in self.pods}
        self.filtered = self.pods[0] if "filters" in self.shows and self.pods else None
        waiting = [pod for pod in self.pods if not node_name_of(pod) or pod is self.filtered]
        self.waiting = sorted(waiting, key=lambda pod: -_priority(pod))
        self.last = {each.uid: each for each in run.projections.recent.of(SchedulingDecision)}
        self.moved = [pod for pod in self.pods if pod is not self.filtered and self._has_waited(pod)][:MOST_WAITING]
        self.preemptions = {
            each.uid: each.preemption for each in run.projections.recent.of(SchedulingDecision) if each.preemption
        }
        self.victims = {
            victim.uid: (found.node, victim.pod) for pod in (*self.waiting[:1], *self.moved)
            if (found := self.preemptions.get(uid_of(pod))) for victim in found.victims
        }
        self.removed = placing.removed_pods(run, asked.since_ns)
        self.keys = [*asked.all("label"), *(key for pod in self.pods for key in node_keys(pod))]
        self.has_priorities = any(map(_priority, self.pods))

    def figure(self) -> Figure:
        nodes, left_out = self._nodes()
        if not nodes:
            raise NothingToDraw(localized("The cluster has no nodes that can run Pods. Add a worker."))
        borders = {name_of(node): self._node(node) for node in nodes}
        graph = Graph(columns=placing.around(self._queue(), self._zones(borders)), arrows=tuple(self._arrows(borders)))
        return figure(Panel(body=graph, title=placing.part_of_nodes(len(nodes), len(nodes) + left_out)))

    def _pods(self) -> list[Object]:
        chosen, namespace = placing.asked_pods(self.run, self.asked), self.asked.one("namespace")
        if not namespace:
            return chosen or placing.users_pods(self.run)
        rest = [each.document for each in self.run.projections.objects.all_of(PODS) if each.namespace == namespace]
        return [*chosen, *(pod for pod in rest if pod not in chosen and not pod_is_terminal(pod))]

    def _has_waited(self, pod: Object) -> bool:
        """Whether it found no node before the picture's instant, and got one since."""
        last = self.last.get(uid_of(pod))
        if last is None or not node_name_of(pod) or not 0 < self.asked.since_ns <= last.time_ns:
            return False
        return placing.decisions(self.run, uid_of(pod))[0].time_ns < last.time_ns and last.attempts > 1

    # -- nodes

    def _nodes(self) -> tuple[list[Object], int]:
        """Those with Pods come first if there are too many. Control planes count only if they have some."""
        used = {*map(node_name_of, self.pods), *(node for node, _ in self.victims.values())}
        nodes = [
            each.document for each in self.run.projections.objects.all_of(NODES)
            if each.name in used or CONTROL_PLANE not in labels_of(each.document)
        ]
        nodes.sort(key=lambda node: (name_of(node) not in used, not dig(node, "spec", "unschedulable"), name_of(node)))
        return sorted(nodes[:MOST_NODES], key=name_of), max(0, len(nodes) - MOST_NODES)

    def _zones(self, nodes: dict[str, Border]) -> list[Box | Border]:
        if self.asked.subjects and ZONE not in self.keys and "zones" not in self.shows:
            return list(nodes.values())
        zones: dict[str, list[Border]] = {}
        for name, border in nodes.items():
            zones.setdefault(placing.node_labels(self.run, name).get(ZONE, ""), []).append(border)
        found: list[Box | Border] = [*zones.pop("", ())]
        is_counted = ZONE not in self.keys or any(dig(pod, "spec", "topologySpreadConstraints") for pod in self.pods)
        for zone, members in sorted(zones.items()):
            count = sum(
                placing.node_labels(self.run, node_name_of(pod)).get(ZONE) == zone and not is_deleting(pod)
                for pod in self.pods if pod is not self.filtered
            )
            state = shared_words.PODS_COUNT.filled({"count": count}) if is_counted else ""
            found.append(placing.zone_border(self.run, zone, *members, state=state))
        return found

    def _node(self, node: Object) -> Border:
        name = name_of(node)
        room = quantity.milli(dig(node, "status", "allocatable", "cpu", default="0"))
        here = [pod for pod in self.pods if node_name_of(pod) == name and pod is not self.filtered]
        here.sort(key=lambda pod: uid_of(pod) not in self.victims and pod not in self.moved)
        things = [*self._gone(name), *(self._protected(pod, self._pod(pod, room)) for pod in here[:MOST_PODS])]
        badges = list(islice(self._badges(node), MOST_BADGES))
        is_cordoned = bool(dig(node, "spec", "unschedulable"))
        state = ""
        if "cpu" in self.shows:
            everything = (each.document for each in self.run.projections.objects.all_of(PODS))
            taken = sum(_cpu(pod) for pod in everything if node_name_of(pod) == name and not pod_is_terminal(pod))
            state = localized("{cores} CPU free", cores=_cores(room - taken))
        is_narrow = bool(self.waiting or self.moved) and len(things) < 3 and len(badges) < 2
        return node_border(
            self.run, name, *badges, *things, state=state, note=placing.more(len(here) - MOST_PODS), dashed=is_cordoned,
            tone="orange" if is_cordoned else "plain", per_row=1 if is_narrow else 2,
        )

    def _badges(self, node: Object) -> Iterator[Box]:
        name = name_of(node)
        if dig(node, "spec", "unschedulable"):
            yield Box(id=f"cordon:{name}", title=CORDONED, symbol="lock", tone="orange",
                      round=True)
        elif self._was_cordoned(name):
            yield Box(id=f"cordon:{name}", title=localized("uncordoned"), tone="ok", round=True)
            if all(node_name_of(pod) != name for pod in self.pods):
                yield Box(id=f"empty:{name}", title=localized("no Pods"), missing=True)
        for taint in dig(node, "spec", "taints") or ():
            if taint["key"] != f"{BUILT_IN_TAINTS}unschedulable":
                yield Box(
                    id=_taint_id(name, taint), title=placing.label_words(taint["key"], taint.get("value", "")),
                    state=taint.get("effect", ""), symbol="shield", tone="orange", round=True,
                )
        for key, value in labels_of(node).items():
            if key in self.keys and key not in (ZONE, HOSTNAME):
                selected = {dig(pod, "spec", "nodeSelector", key) for pod in self.pods} - {None}
                yield Box(id=f"label:{name}/{key}", title=placing.label_words(key, value), tone="violet", round=True,
                          faint=bool(selected) and value not in selected)

    def _was_cordoned(self, name: str) -> bool:
        """At the picture's instant."""
        versions = self.run.projections.object_versions
        past = versions.past(NODES, "", name)
        earlier = past.at(self.asked.since_ns) if past is not None else None
        if past is None or earlier is None:
            return False
        return bool(dig(versions.document(past, earlier), "spec", "unschedulable"))

    # -- Pods

    def _pod(self, pod: Object, room: int = 0) -> Box:
        lines = list(islice(rule_lines(pod), MOST_RULES))
        if not lines and not node_name_of(pod):
            lines = list(islice(avoided_labels(pod, self.pods), 1))
        if self.has_priorities:
            lines.append(Line(text=localized("priority {value}", value=_priority(pod)),
                              tone="pink" if _priority(pod) > min(map(_priority, self.pods)) else "plain"))
        if "queue" in self.shows and not room and (name := dig(pod, "spec", "priorityClassName")):
            lines.insert(0, Line(text=localized("class {name}", name=shortened(name, 24))))
        box = pod_box(pod)
        if "cpu" in self.shows and _cpu(pod):
            lines.append(Line(text=f"{_cores(_cpu(pod))} CPU"))
            box = box.model_copy(update={"share": min(1.0, _cpu(pod) / room) if room else None})
        if uid_of(pod) in self.victims:
            return pod_box(pod, lines=tuple(lines), tone="bad", state=shared_words.PREEMPTED)
        if pod is self.filtered:
            return pod_box(pod, lines=tuple(lines), tone="plain", state="")
        if "queue" in self.shows and self.has_priorities:
            share = max(0, _priority(pod)) / max(1, *map(_priority, self.pods))
            box = box.model_copy(update={"faint": True} if room else {"share": share})
        is_replacement = any(box.tone == "bad" for _, box in self.removed) and self._is_new(pod)
        return box.model_copy(update={"lines": tuple(lines), "added": is_replacement})

    def _is_new(self, pod: Object) -> bool:
        stored = self.run.projections.objects.get(PODS, namespace_of(pod), name_of(pod))
        return stored is not None and stored.created_ns >= self.asked.since_ns

    def _protected(self, pod: Object, box: Box) -> Box | Border:
        """With a border if its disruption budget allows no eviction."""
        for budget in self.run.projections.objects.all_of(PODDISRUPTIONBUDGETS):
            is_exhausted = dig(budget.document, "status", "disruptionsAllowed") == 0
            if is_exhausted and budget.namespace == namespace_of(pod) and covers(budget.document, labels_of(pod)):
                return Border(id=f"budget:{box.id}", title="PodDisruptionBudget", items=(box,), tone="teal",
                              address=f"object:{budget.id}")
        return box

    def _gone(self, node: str) -> list[Box]:
        found = {each.uid: box for each, box in self.removed if each.selected == node}
        for uid, (where, key) in self.victims.items():
            if where == node and uid not in self.uids:
                found[uid] = placing.gone_box(key, uid, shared_words.PREEMPTED)
        return list(found.values())[:MOST_PODS]

    # -- the queue

    def _queue(self) -> Column:
        boxes = [self._pod(pod) for pod in self.waiting[:MOST_WAITING]]
        if self.filtered is not None and len(boxes) == 1:
            return (boxes[0],)
        if len(boxes) > 1:
            boxes = [box.model_copy(update={"kind": f"#{place}"}) for place, box in enumerate(boxes, 1)]
        before = [
            Box(id=f"waited:{uid_of(pod)}", title=placing.pod_title(name_of(pod)), missing=True, tone="unknown",
                state=localized("was waiting"))
            for pod in self.moved
        ]
        if not before and not boxes:
            return ()
        return (Border(id="queue", title=localized("Queue"), items=(*before, *boxes),
                       note=placing.more(len(self.waiting) - MOST_WAITING)),)

    def _arrows(self, nodes: dict[str, Border]) -> Iterator[Arrow]:
        for pod in self.moved:
            yield Arrow(source=f"waited:{uid_of(pod)}", target=f"pod:{uid_of(pod)}", tone="ok",
                        label=shared_words.PLACED)
        if self.moved or not self.waiting or "queue" in self.shows:
            return
        uid = uid_of(self.waiting[0])
        if uid in self.preemptions and dig(self.waiting[0], "status", "nominatedNodeName"):
            yield from _preempting(f"pod:{uid}", self.preemptions[uid])
            return
        for verdict in self.last[uid].nodes if uid in self.last else ():
            if verdict.node in nodes and not verdict.passed:
                yield Arrow(source=f"pod:{uid}", target=f"host:{verdict.node}", tone="bad", refused=True,
                            label=refusal_words(verdict.filters[-1]))
            elif verdict.node in nodes and self.filtered is not None:
                yield Arrow(source=f"pod:{uid}", target=f"host:{verdict.node}", tone="ok",
                            label=shared_words.FITS)


def _preempting(source: str, preemption: Preemption) -> Iterator[Arrow]:
    for victim in preemption.victims[:MOST_PODS]:
        yield Arrow(source=source, target=f"pod:{victim.uid}", tone="pink", label=localized("evicts"))
    for each in preemption.candidates:
        if each.budget_violations > preemption.budget_violations:
            yield Arrow(source=source, target=f"host:{each.node}", tone="bad", refused=True,
                        label=localized("protected"))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    yield from placing.pod_subjects([pod for pod in placing.users_pods(run) if not node_name_of(pod)])
    for name in sorted({each.namespace for each in run.projections.objects.all_of(PODS)})[:placing.MOST_SUBJECTS]:
        yield f"namespace:{name}", localized("Namespace {name}", name=name)


def _taint_id(node: str, taint: Object) -> str:
    return f"taint:{node}/{taint['key']}:{taint.get('effect', '')}"


def _is_removed(run: PictureRun, box_id: str) -> bool:
    """Whether a node's taint or label is gone."""
    kind, _, rest = box_id.partition(":")
    name, _, key = rest.partition("/")
    stored = run.projections.objects.get(NODES, "", name)
    if stored is None:
        return False
    if kind == "taint":
        return all(_taint_id(name, each) != box_id for each in dig(stored.document, "spec", "taints") or ())
    return kind == "label" and key not in labels_of(stored.document)


PICTURE = Picture(
    localized_as("title of a picture", "Placement"),
    localized("See how Pods are spread across zones and nodes, and why a waiting Pod cannot be scheduled."),
    _draw, _subjects, _is_removed,
)
