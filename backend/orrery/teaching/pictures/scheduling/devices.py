"""The devices of nodes, as device plugins and DRA drivers offer them, and the Pods and claims that have or want one."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from orrery.kernel import localized, localized_as
from orrery.machinery.objects import Object, dig, namespace_of, node_name_of, uid_of
from orrery.machinery.resources import NODES, RESOURCECLAIMS, RESOURCESLICES
from orrery.machinery.workloads.resource_claims import created_claims, device_of, results_of
from orrery.node.events import DevicesChanged
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line, Panel
from orrery.run.facts.objects.stored import Stored
from orrery.scheduler.pod_requirements.requests import pod_requests
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.scheduling import placing
from orrery.teaching.pictures.things import component_box, node_border, pod_box, shortened

MOST_NODES, MOST_DEVICES, MOST_PODS = 4, 3, 4
_AT_LEAST = re.compile(r'device\.capacity\[[^]]*\]\.(\w+)\.compareTo\(quantity\(["\'](\w+)["\']\)\) *(>=|<=|==|>|<) *0')


@dataclass(frozen=True, slots=True)
class _Device:
    """`offered_as`: the resource of a plugin, or the name of a DRA driver, which also has a `pool`."""

    node: str
    offered_as: str
    name: str
    fault: str = ""
    pool: str = ""
    holder: str = ""
    capacity: str = ""

    @property
    def id(self) -> str:
        return f"device:{self.offered_as}/{self.pool or self.node}/{self.name}"


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID" for each Pod."""
    devices = [*_of_plugins(run), *_of_drivers(run)]
    if not devices:
        raise NothingToDraw(localized(
            "No node offers devices. Run a device plugin or a DRA driver, or play a scene about GPUs.",
        ))
    pods = (placing.asked_pods(run, asked) or _users(run, devices))[:MOST_PODS]
    held = {device.holder: place for place, device in enumerate(devices)}
    pods.sort(key=lambda pod: held.get(uid_of(pod), -1))  # so that the arrows do not cross
    middle: list[Box | Border] = []
    arrows: list[Arrow] = []
    for pod in pods:
        wanted = _wanted(pod, devices)
        middle.append(pod_box(pod, lines=tuple(
            Line(text=placing.label_words(name, str(count))) for name, count in wanted.items())))
        arrows += _given(pod, list(wanted), devices)
        for claim in _claims(run, pod):
            if all(box.id != claim.id for box in middle):
                middle.append(_claim_box(claim))
                arrows += _allocated(claim, devices)
            arrows.append(Arrow(source=f"pod:{uid_of(pod)}", target=claim.id))
    gone = [box for _, box in placing.removed_pods(run, asked.since_ns)][:1]
    used = {arrow.target for arrow in arrows if not arrow.dashed}
    by_node: dict[str, list[_Device]] = {}
    for device in sorted(devices, key=lambda device: (device.id not in used, not device.fault)):
        by_node.setdefault(device.node, []).append(device)
    nodes = [_node(run, name, by_node[name], used) for name in sorted(list(by_node)[:MOST_NODES])]
    if not pods and len(nodes) == 1 and not devices[0].pool:
        return figure(_registration(run, nodes[0], devices))
    graph = Graph(columns=placing.around((*gone, *middle), nodes), arrows=tuple(arrows))
    return figure(Panel(body=graph, title=placing.part_of_nodes(len(nodes), len(by_node))))


def _of_plugins(run: PictureRun) -> Iterator[_Device]:
    """What each kubelet has last reported, as far as its Node still has the resource."""
    reports = {each.source.partition("/")[0]: each for each in run.projections.recent.of(DevicesChanged)}
    for name, report in reports.items():
        node = run.projections.objects.get(NODES, "", name)
        for resource, device, is_healthy, holder in report.devices:
            if node is not None and dig(node.document, "status", "capacity", resource, default="0") != "0":
                fault = "" if is_healthy else localized("unhealthy")
                yield _Device(name, resource, device, fault, holder=holder.partition("/")[0])


def _of_drivers(run: PictureRun) -> Iterator[_Device]:
    for stored in run.projections.objects.all_of(RESOURCESLICES):
        spec = stored.document.get("spec") or {}
        pool = dig(spec, "pool", "name", default=stored.name)
        for each in spec.get("devices") or ():
            yield _Device(
                spec.get("nodeName") or pool, spec.get("driver", ""), each.get("name", ""), pool=pool,
                fault=localized_as("label in a picture", "tainted") if each.get("taints") else "",
                capacity=str(dig(each, "capacity", "memory", "value", default="")),
            )


def _wanted(pod: Object, devices: list[_Device]) -> dict[str, int]:
    offered = {device.offered_as for device in devices if not device.pool}
    return {name: count for name, count in pod_requests(dict(pod.get("spec") or {})).items() if name in offered}


def _users(run: PictureRun, devices: list[_Device]) -> list[Object]:
    kinds = list({(device.offered_as, bool(device.pool)): device for device in devices}.values())
    return [pod for pod in placing.users_pods(run) if dig(pod, "spec", "resourceClaims") or _wanted(pod, kinds)]


def _given(pod: Object, wanted: list[str], devices: list[_Device]) -> Iterator[Arrow]:
    """The devices that a kubelet gave to a Pod, or that none is left."""
    source = f"pod:{uid_of(pod)}"
    yield from (_use(source, device, "") for device in devices if device.holder == uid_of(pod))
    for resource in () if node_name_of(pod) else wanted:
        alike = [device for device in devices if device.offered_as == resource]
        if all(device.holder or device.fault for device in alike):
            yield Arrow(source=source, target=f"host:{alike[0].node}", tone="bad", refused=True,
                        label=localized("none free"))


def _use(source: str, device: _Device, label: str) -> Arrow:
    return Arrow(source=source, target=device.id, label=localized("broken") if device.fault else label,
                 tone="bad" if device.fault else "ok", refused=bool(device.fault))


def _claims(run: PictureRun, pod: Object) -> list[Stored]:
    found = (run.projections.objects.get(RESOURCECLAIMS, namespace_of(pod), name) for name in created_claims(pod))
    return [claim for claim in found if claim is not None][:2]


def _claim_box(claim: Stored) -> Box:
    requests = dig(claim.document, "spec", "devices", "requests") or ()
    selectors = (
        str(dig(each, "cel", "expression", default=""))
        for request in requests for each in dig(request, "exactly", "selectors") or ()
    )
    lines = [Line(text=shortened(_AT_LEAST.sub(r"\1 \3 \2", each), 44), tone="violet") for each in selectors]
    return Box(id=claim.id, address=f"object:{claim.id}", title="ResourceClaim", symbol="file", lines=tuple(lines[:2]),
               tone="violet" if results_of(claim.document) else "wait")


def _allocated(claim: Stored, devices: list[_Device]) -> Iterator[Arrow]:
    given = [device_of(result) for result in results_of(claim.document)][:MOST_DEVICES]
    for device in devices:
        if (device.offered_as, device.pool, device.name) in given:
            yield _use(claim.id, device, localized("allocated"))


def _node(run: PictureRun, name: str, devices: list[_Device], used: set[str]) -> Border:
    boxes = (
        Box(
            id=device.id, title=shortened(device.name, 20), symbol="chip", state=device.fault,
            tone="bad" if device.fault else "ok" if device.id in used or device.holder else "plain",
            lines=(Line(text=device.capacity),) if device.capacity and not device.fault else (),
        )
        for device in sorted(devices[:MOST_DEVICES], key=lambda device: device.name)
    )
    return node_border(run, name, *boxes, state="ResourceSlice" if devices[0].pool else "",
                       note=placing.more(len(devices) - MOST_DEVICES))


def _registration(run: PictureRun, node: Border, devices: list[_Device]) -> Graph:
    plugin = Box(id="plugin", title=localized("Device plugin"), symbol="gear", tone="orange")
    kubelet, resource = component_box(run, f"{devices[0].node}/kubelet"), devices[0].offered_as
    count = sum(device.offered_as == resource for device in devices)
    return Graph(columns=((plugin,), (kubelet,), (node,)), arrows=(
        Arrow(source=plugin.id, target=kubelet.id, number=1, tone="orange", label=localized("registers")),
        Arrow(source=kubelet.id, target=node.id, number=2, tone="blue",
              label=placing.label_words(resource, str(count))),
    ))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    return placing.pod_subjects(_users(run, [*_of_plugins(run), *_of_drivers(run)]))


PICTURE = Picture(
    localized("Devices"),
    localized("See how each node's devices, such as GPUs, are allocated to Pods and claims."),
    _draw, _subjects,
)
