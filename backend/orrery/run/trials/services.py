"""The Services of a settled cluster, as plain data: their Pods, their clients, and what keeps them from working."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from orrery.kernel import localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Object, annotations_of, dig, labels_of, name_of
from orrery.machinery.resources import SERVICES
from orrery.node.containerd.running import Running
from orrery.run.diagnosis.blockages import services as blockages
from orrery.run.diagnosis.blockages.blockage import Blockage
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.reach.callers import Caller
from orrery.run.facts.reach.endpoints import ListedEndpoint
from orrery.run.facts.reach.service import ReachedService
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.traffic.dependencies import ServiceNeed, behind_alias, need_by_name
from orrery.run.trials.pods import WorkloadPods

LEAST_READY = "orrery.dev/least-ready"  # an annotation: with fewer working Pods, the Service is down
MEMBER_LABELS = ("statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index")


class ServiceClient(NamedTuple):
    """A workload that uses a Service. `blocked` lists the Pods' ports and protocols if NetworkPolicies refuse all of
    its connections."""

    workload: str
    need: ServiceNeed
    blocked: tuple[tuple[int, str], ...] = ()


@dataclass(frozen=True, slots=True)
class PlacedService:
    """A Service with a selector, identified by "namespace/name"."""

    key: str
    document: Object
    workloads: tuple[str, ...]
    needs: tuple[str, ...]
    ports: tuple[int, ...]  # the TCP ports of its Pods
    problem: str  # why it does not work, although its workloads are ready
    blockages: tuple[Blockage, ...]  # a selector or port names that match nothing
    member: str  # the one of several Pods that gets all requests, if there is one
    clients: tuple[ServiceClient, ...]  # apart from its own Pods
    stranded: tuple[str, ...]  # nodes that have clients but, under a Local traffic policy, no endpoint
    is_for_discovery: bool = False  # it lists unready Pods on purpose, so that peers can find each other

    @property
    def spec(self) -> Object:
        spec: Object = self.document["spec"]
        return spec

    @property
    def least_ready(self) -> int:
        """Returns how many of its Pods must work."""
        least = annotations_of(self.document).get(LEAST_READY, "")
        return int(least) if is_decimal(least) and len(least) < 6 else 1

    @property
    def selects_one_member(self) -> bool:
        return bool(self.member) and any(label in self.spec["selector"] for label in MEMBER_LABELS)


def placed_services(
    evidence: Evidence, objects: Objects, reach: ServiceReach, pods: WorkloadPods,
    templates: Mapping[str, Sequence[Object]],
) -> dict[str, PlacedService]:
    """Describes every Service that has a selector. `templates` has the Pods of each workload, or else its template."""
    reach.update()
    labelled: dict[str, list[tuple[str, dict[str, str], Object]]] = {}
    for name, own in templates.items():
        labelled.setdefault(name.partition("/")[0], []).extend((name, labels_of(each), each) for each in own)
    found = {}
    for stored in objects.all_of(SERVICES):
        key, selector = f"{stored.namespace}/{stored.name}", dig(stored.document, "spec", "selector")
        if not selector or dig(stored.document, "spec", "type") == "ExternalName":
            continue
        behind = {name: pod for name, has, pod in labelled.get(stored.namespace, ()) if has.items() >= selector.items()}
        behind = {name: pod for name, pod in behind.items() if _offers_a_port(stored.document, pod)} or behind
        used, member = _routed(reach.services[key]), ""
        if len(used) > 1:
            member = reach.only_member(key)
        elif any(label in selector for label in MEMBER_LABELS):
            member = next((name_of(pod) for name, pod in behind.items() if len(templates[name]) > 1), "")
        wrong = (
            blockages.unknown_port_names(stored.document, [*behind.values()]) if behind
            else filter(None, [blockages.selector(evidence, stored.document)])
        )
        clients = (*_clients(reach, pods, key),)
        found[key] = PlacedService(
            key, stored.document, (*behind,),
            (*dict.fromkeys(name for each in reach.needs_of(key) for name in behind_alias(each, objects)),),
            tuple(port for endpoint in used[:1] for _, protocol, port in endpoint.ports if protocol == "TCP"),
            _problem(reach, key, has_pods=any(map(pods.by_workload.get, behind))), (*wrong,), member, clients,
            (*stranded_nodes(reach, key),),
        )
    return {key: replace(each, is_for_discovery=_is_for_discovery(each, found)) for key, each in sorted(found.items())}


def _offers_a_port(service: Object, pod: Object) -> bool:
    """Tells whether a selected Pod can get any requests. Behind a cluster IP, it needs one of the target ports."""
    lacking = [*blockages.unknown_port_names(service, [pod])]
    return dig(service, "spec", "clusterIP") == "None" or len(lacking) < len(dig(service, "spec", "ports", default=()))


def _routed(service: ReachedService) -> list[ListedEndpoint]:
    """Returns the endpoints in use, without those that a cluster IP passes over because they have none of its ports."""
    return [each for each in service.used if each.ports or not service.cluster_ip]


def _is_for_discovery(service: PlacedService, services: Mapping[str, PlacedService]) -> bool:
    """Tells whether a Service publishes unready Pods for their peers: it is headless, or clients use another one."""
    if not service.spec.get("publishNotReadyAddresses"):
        return False
    if service.spec.get("clusterIP") == "None":
        return True
    return not service.clients and service.spec.get("type") == "ClusterIP" and any(
        each.workloads == service.workloads and each.spec.get("clusterIP") != "None"
        and not each.spec.get("publishNotReadyAddresses") and "metrics" not in each.key for each in services.values()
    )


def _callers(reach: ServiceReach, key: str) -> Iterator[tuple[Caller, ServiceNeed]]:
    """Yields the running clients of a Service, as corrected by the annotations of the clients' own Services."""
    exempt, declared = {*reach.services[key].groups.values()}, dict[str, None]()
    for other in (each for each in reach.services.values() if annotations_of(each.document)):
        added, optional = other.given
        exempt |= {*other.groups.values()} if key in optional else set()
        declared |= dict.fromkeys(other.groups.values()) if key in added else {}
    named = [(caller, need) for caller, need in reach.callers.of(key) if caller.kind[0] not in exempt]
    yield from named
    exempt |= {str(caller.kind[0]) for caller, _ in named}
    for group in (each for each in declared if each not in exempt):
        need = need_by_name(key, group.partition("/")[0], is_assumed=True)
        yield from ((caller, need) for caller in reach.callers.in_group(group))


def _clients(reach: ServiceReach, pods: WorkloadPods, key: str) -> Iterator[ServiceClient]:
    service = reach.services[key]
    callers = {pod.workload: (each, need) for each, need in _callers(reach, key) if (pod := pods.by_uid.get(each.uid))}
    is_open = reach.derived.is_same_everywhere(service.document, key)
    for workload, (caller, need) in sorted(callers.items()):
        yield ServiceClient(workload, need, () if is_open else _blocked_ports(service, caller, need))


def _blocked_ports(service: ReachedService, caller: Caller, need: ServiceNeed) -> tuple[tuple[int, str], ...]:
    """Follows a client's connections. If its port is not known, any port of the Service will do."""
    offered = [each["port"] for each in dig(service.document, "spec", "ports", default=())]
    asked = [need.port] if need.port in offered else [*offered, 0]
    ways = [service.route(caller, need._replace(port=port)).way for port in asked]
    refused = (each.target for way in ways for each in way.obstacles if each.kind == "policy")
    ports = dict.fromkeys((each.port, each.protocol) for each in refused if each and each.port)
    return () if any(way.targets for way in ways) else (*ports,)


def stranded_nodes(reach: ServiceReach, key: str) -> list[str]:
    """Returns the nodes whose clients get no endpoint because the Service keeps traffic on the node."""
    service = reach.services.get(key)
    if service is None or not service.used or dig(service.document, "spec", "internalTrafficPolicy") != "Local":
        return []
    ways = (service.route(caller, need).way for caller, need in _callers(reach, key))
    return sorted({each.node for way in ways for each in way.obstacles if each.kind == "no-endpoint"})


def serving(reach: ServiceReach, key: str) -> Iterator[tuple[ListedEndpoint, tuple[Running, ...] | None]]:
    """Yields the endpoints that get requests, each with the containers that answer them, or with None if it is dead or
    closed to the clients that reach the others. A stand-in's errors do not count, and a shell may listen later."""
    if (service := reach.services.get(key)) is None:
        return
    refused: set[str] = set()
    if any(each.kind == "policy" for route in service.clients for each in route.way.obstacles):
        ways = [service.route(caller, need).way for caller, need in _callers(reach, key)]
        ways = [way for way in ways if any(service.server(each).may_answer for each in way.targets)]
        refused = {each.target.ip for way in ways for each in way.obstacles if each.target is not None}
        refused -= {target.ip for way in ways for target in way.targets}
    member = reach.only_member(key)
    for endpoint in (each for each in _routed(service) if member in ("", each.pod)):
        server = service.server_of(endpoint)
        works = server.obstacle is None or server.obstacle.kind in ("starting", "not-listening", "errors")
        yield endpoint, server.containers if works and endpoint.ip not in refused else None


def _problem(reach: ServiceReach, key: str, *, has_pods: bool) -> str:
    """Explains why requests to a Service fail before any failure is tried. Returns "" if they succeed."""
    service, asked = reach.services[key], reach.asked_of(key)
    if not has_pods:
        return localized("no Pod in the input matches its selector")
    if missing := next(filter(reach.is_missing, service.called), ""):
        return localized("its program calls the Service {name}, which is not in the input", name=missing)
    if service.cluster_ip and asked and not any(need.member or service.port_for(need) for need in asked):
        return localized("its clients use port {port}, which it does not expose", port=asked[0].port)
    if service.used and service.lacks(member := reach.only_member(key)):
        return localized("its clients ask for {pod}, which is not one of its ready Pods", pod=member)
    silent = [endpoint for endpoint, servers in serving(reach, key) if servers is None]
    if silent and all(service.server_of(each).may_answer for each in silent):
        return localized(
            "NetworkPolicies keep its clients from reaching some of its Pods, such as {pod}", pod=silent[0].pod,
        )
    if any(each.target(service.port) is None for each in silent):
        return localized(
            "some of its Pods lack one of its named ports, and the check cannot judge each port separately",
        )
    if silent or not _routed(service):
        return localized("its Pods do not listen on its targetPort in the simulation")
    return ""
