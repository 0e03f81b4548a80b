"""What the pictures of kube-proxy share: which Service is drawn, and what is behind an address."""

from collections.abc import Iterator
from typing import Any

from orrery.kernel import localized
from orrery.machinery.resources import PODS, SERVICES
from orrery.node.events import ServiceRouted
from orrery.node.proxy.rules import ServiceRules
from orrery.records.figures import Box
from orrery.teaching.pictures.picture import Asked, NothingToDraw, PictureRun
from orrery.teaching.pictures.things import pod_box, shortened


def services(run: PictureRun) -> Iterator[tuple[str, str]]:
    """The Services that have a cluster IP, as subjects; those of users first, the newest first."""
    stored = run.projections.objects.all_of(SERVICES)
    for each in sorted(stored, key=lambda one: (one.namespace == "kube-system", -one.created_ns, one.name)):
        if each.document.get("spec", {}).get("clusterIP") not in (None, "", "None"):
            yield f"service:{each.namespace}/{each.name}", f"{each.namespace}/{each.name}"


def chosen_service(run: PictureRun, asked: Asked) -> str:
    """Its namespace and name."""
    found = asked.one("service") or next((name for _, name in services(run)), "")
    namespace, _, name = found.partition("/")
    if run.projections.objects.get(SERVICES, namespace, name) is None:
        raise NothingToDraw(localized("There is no such Service. Create one with kubectl expose."))
    return found


def rules_on(run: PictureRun, node: str, service: str) -> ServiceRules | None:
    """A node's rules for the first port of a Service."""
    table = run.cluster.pods.nodes[node].netfilter.table.services
    return next((rules for name, rules in table.items() if name.partition(":")[0] == service), None)


def connections(run: PictureRun, service: str, since_ns: int) -> list[ServiceRouted]:
    routed = run.projections.recent.of(ServiceRouted, since_ns)
    return [event for event in routed if event.service.partition(":")[0] == service]


def box_at(run: PictureRun, ip: str, **fields: Any) -> Box:
    """The Pod or the machine that has an address; an outline if nothing has."""
    kind, _, name = run.projections.traffic.party(ip).partition(":")
    if kind == "host":
        return Box(**{"id": f"host at {ip}", "title": shortened(name, 24), "address": f"host:{name}", **fields})
    pods = run.projections.objects.all_of(PODS) if kind == "pod" else []
    pod = next((each.document for each in pods if each.document["metadata"]["uid"] == name), None)
    if pod is None:
        return Box(id=fields.get("id", f"nothing at {ip}"), title=ip, state=localized("no Pod"), tone="bad",
                   missing=True, removed=kind == "pod")
    return pod_box(pod, **fields)
