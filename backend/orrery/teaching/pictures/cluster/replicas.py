"""The replicas of one role: API servers share the work behind the load balancer; of the others, one holds a lease."""

from collections import Counter

from orrery.cluster.events import BackendChanged
from orrery.kernel import SECOND, localized
from orrery.machinery.objects import dig, node_name_of
from orrery.machinery.resources import LEASES, PODS
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.run.words.states import NO_NODE
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.api_calls import api_calls
from orrery.teaching.pictures.picture import Asked, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, pod_box, role_name

API, SCHEDULER = "kube-apiserver", "kube-scheduler"
ROLES = (API, SCHEDULER, "kube-controller-manager")
MOST_PODS = 3


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "role:NAME"; for the scheduler also "pod:UID"."""
    role = asked.one("role") if asked.one("role") in ROLES else API
    replicas = [f"{host.name}/{role}" for host in run.kernel.hosts.values() if role in host.processes]
    return figure(_behind_balancer(run, replicas, asked) if role == API else _with_lease(run, role, replicas, asked))


def _replica(run: PictureRun, component: str, **fields: object) -> Box:
    return component_box(run, component, title=component.partition("/")[0], **fields)


def _behind_balancer(run: PictureRun, servers: list[str], asked: Asked) -> Graph:
    answered_calls = [call for call in api_calls(run, asked.since_ns) if call.answer is not None]
    calls = [call for call in answered_calls if call.code != 404]  # kubectl looks before it creates
    answered = Counter(call.server for call in calls if call.code)
    last = {call.server: call for call in calls if call.code}
    is_up = {event.backend: event.up for event in run.projections.recent.of(BackendChanged)}
    boxes = [_replica(run, server, tone="blue" if answered[server] else "plain") for server in servers]
    boxes = [box.model_copy(update={"faint": bool(answered) and box.tone == "plain"}) for box in boxes]
    arrows = [Arrow(source="kubectl", target="balancer", count=len(calls), tone="blue")] if calls else []
    for server, box in zip(servers, boxes, strict=True):
        if not is_up.get(server, True):
            label: str = localized("excluded")
            arrows.append(Arrow(source="balancer", target=box.id, label=label, tone="bad", refused=True))
        elif answered[server]:
            label = f"{last[server].request.method}: {last[server].status}"
            arrows += [
                Arrow(source="balancer", target=box.id, label=label, count=answered[server], tone="blue"),
                Arrow(source=box.id, target="etcd", tone="green"),
            ]
        else:
            arrows.append(Arrow(source="balancer", target=box.id, faint=True))
    names = dict.fromkeys(str(dig(call.result, "metadata", "name", default=""))[:16] for call in calls)
    kept = tuple(Line(text=name, tone="green") for name in names if name)[-3:]
    return Graph(arrows=tuple(arrows), columns=(
        (Box(id="kubectl", title="kubectl", symbol="kubectl"),),
        (Box(id="balancer", title=role_name("load-balancer"), symbol="load-balancer"),),
        (Border(id="servers", title=role_name(API), items=tuple(boxes)),),
        (Box(id="etcd", title="etcd", symbol="etcd", tone="green", lines=kept),),
    ))


def _with_lease(run: PictureRun, role: str, replicas: list[str], asked: Asked) -> Graph:
    objects = run.projections.objects
    stored = objects.get(LEASES, "kube-system", role)
    holder = str(dig(stored.document if stored else {}, "spec", "holderIdentity", default="")).partition("_")[0]
    duration_s = int(dig(stored.document if stored else {}, "spec", "leaseDurationSeconds", default=1))
    left_s = max(0.0, duration_s - (run.kernel.now_ns - stored.changed_ns) / SECOND) if stored else 0.0
    boxes, arrows = [], []
    for replica in replicas:
        leads = replica == f"{holder}/{role}"
        state = shared_words.LEADER if leads else localized("standby")
        boxes.append(box := _replica(run, replica, state=state, tone="leader" if leads else "unknown"))
        if leads:
            is_down = box.tone == "bad"
            label = localized("not renewed") if is_down else localized("renews")
            arrows.append(Arrow(source=box.id, target="lease", label=label, tone=box.tone, refused=is_down))
    lease = Box(
        id="lease", kind="Lease", title=holder or "–", symbol="clock", share=left_s / max(duration_s, 1),
        state=localized("{left} of {all} s left", left=round(left_s), all=duration_s),
        tone="wait" if arrows and arrows[0].refused else "blue", address=f"object:{stored.id}" if stored else "",
    )
    pods = [
        each.document for each in objects.all_of(PODS)
        if role == SCHEDULER and (f"pod:{dig(each.document, 'metadata', 'uid')}" in asked.subjects
                                  or not node_name_of(each.document))
    ][:MOST_PODS]
    placed = [pod_box(pod, kind=node_name_of(pod) or NO_NODE) for pod in pods]
    arrows += [
        Arrow(source=f"component:{holder}/{role}", target=box.id, label=shared_words.BOUND, tone="blue")
        for pod, box in zip(pods, placed, strict=True) if node_name_of(pod)
    ]
    return Graph(
        columns=((lease,), (Border(id="replicas", title=role_name(role), items=tuple(boxes)),), tuple(placed)),
        arrows=tuple(arrows),
    )


PICTURE = Picture(
    localized("Control plane replicas"),
    localized("See which replicas are active and which are on standby."),
    _draw, lambda run: [(f"role:{role}", role_name(role)) for role in ROLES],
)
