"""Connections that NetworkPolicies refuse: those of known clients, DNS lookups, and traffic from outside the input."""

import json
import zlib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Literal, NamedTuple, get_args

from orrery.check.defects.defect import Defect, certain, doubt
from orrery.check.defects.references import jobs_in, own_addresses, pod_owners
from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.places import UncheckedPart
from orrery.check.input.pod_specs import containers_in, template_of
from orrery.check.input.routes import port_of
from orrery.check.input.selection import server_of
from orrery.check.phrases import few, kind_and_name, short_name
from orrery.check.report import CheckFinding, OutageEffect
from orrery.kernel import localized
from orrery.machinery import selectors
from orrery.machinery.kinds.jobs import JOB_NAME, OLD_JOB_NAME
from orrery.machinery.objects import Object, dig, labels_of, name_of, namespace_of
from orrery.node.policies.rules import Direction, IsolationPolicy, NewConnection, PeerRule, PolicyPeer
from orrery.run.facts.traffic.named_services import services_at
from orrery.run.trials.actions import key_with_kind
from orrery.run.trials.layout import ClusterLayout
from orrery.run.trials.services import PlacedService, ServiceClient

Admission = Literal["yes", "maybe", "no"]
Port = tuple[int, str]  # a Pod's port number and protocol
ADMITS = " admits "  # in an aspect, before the clients; a baseline covers the entry until one of them is removed
_NAME_LABEL = "kubernetes.io/metadata.name"
_DNS_PORTS = ((53, "UDP"), (5353, "UDP"))  # OpenShift uses the second
_DNS_POD = {
    "metadata": {"namespace": "kube-system", "labels": {"k8s-app": "kube-dns"}},
    "spec": {"containers": [{"ports": [{"name": "dns", "containerPort": 53, "protocol": "UDP"}]}]},
}


class _Ruling(NamedTuple):
    """Whether the policies that isolate a Pod allow a connection. "maybe" means that it depends on addresses, labels or
    other policies that are not known here. `policies` starts with the likeliest one to need a change."""

    answer: Admission
    policies: tuple[str, ...]
    path: str

    @property
    def names(self) -> str:
        """Returns the names of the policies, for use in a sentence."""
        return few([*map(kind_and_name, self.policies)], 3)


def blocked_clients(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports the clients whose connections the simulation has refused."""
    for service in layout.services.values():
        clients = [each for each in service.clients if each.blocked and each.workload in layout.workloads]
        for client in clients if service.workloads else ():
            caller = layout.workloads[client.workload]
            ruling, text = _connection(application, layout, caller.document, service, client.blocked)
            aspect, is_meant = f"{client.workload} to {service.key}", _is_meant(application, layout, client)
            if ruling.answer == "no" and is_meant:
                own = layout.services_of(caller.key)
                finding = _blocks(application, ruling, text, localized(
                    "Allow the connection, using the Pod's port. If the client can do without it, say so with "
                    "doesNotNeed.",
                ), [each.key for each in own], aspect)
                spared = {key for key, each in layout.workloads.items() if each.wanted} - {c.workload for c in clients}
                is_partial = own and all(spared.intersection(each.workloads) for each in own)
                yield replace(finding, effect=OutageEffect("partly", None)) if is_partial else finding
            else:
                subject = next(iter(ruling.policies), client.workload)
                yield doubt(application, subject, ruling.path, _unless(text) if is_meant else localized(
                    "{text}, but the check cannot tell whether that connection is needed", text=text,
                ), aspect)


def blocked_jobs(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the Services in a Job's settings that it may not reach. This is never certain to matter, because Jobs often
    share a server's settings without using them all."""
    for key, job in jobs_in(application).items() if layout.policies else ():
        for path, address in own_addresses(application, layout, job):
            service = next(filter(None, map(layout.services.get, services_at(address.host, namespace_of(job)))), None)
            if service is None or not service.workloads:
                continue
            target = _pod_of(layout.workloads[service.workloads[0]].document)
            offered = (each for each in service.spec.get("ports") or () if address.port in (0, each["port"]))
            ports = [port for each in offered for port in _pod_ports(each, target)]
            if ports := [(address.port, "TCP")] if address.port and service.spec.get("clusterIP") == "None" else ports:
                ruling, text = _connection(application, layout, job, service, ports)
                if ruling.answer != "yes":
                    yield doubt(application, key, path, _unless(text), f"policy for {service.key}")


def _connection(
    application: OwnApplication, layout: ClusterLayout, client: Object, service: PlacedService, ports: Sequence[Port]
) -> tuple[_Ruling, str]:
    """Returns the stricter ruling of a connection's two ends, and the words for a refusal."""
    source, target = _pod_of(client), _pod_of(layout.workloads[service.workloads[0]].document)
    ruling = min((
        _ruling(application, layout, "Ingress", target, source, ports),
        _ruling(application, layout, "Egress", source, target, ports),
    ), key=lambda each: (("no", "maybe", "yes").index(each.answer), not each.policies))
    return ruling, localized(
        "no rule in {policies} lets {client} connect to the Pods of {service} on port {port}",
        policies=ruling.names, client=name_of(client), service=short_name(service.key), port=ports[0][0],
    )


def blocked_peers(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports replicas that are configured with each other's addresses but may not connect to them."""
    for key, workload in layout.workloads.items() if layout.policies else ():
        own, pod = layout.services_of(key), _pod_of(workload.document)
        headless = {each.key for each in own if each.spec.get("clusterIP") == "None" and workload.wanted > 1}
        for _, (host, port, *_) in own_addresses(application, layout, workload.document):
            is_peer = port and not headless.isdisjoint(services_at(host, namespace_of(pod)))
            for direction in get_args(Direction) if is_peer else ():
                ruling = _ruling(application, layout, direction, pod, pod, [(port, "TCP"), (port, "UDP")])
                text = localized(
                    "no rule in {policies} lets the Pods of {name} connect to each other on port {port}",
                    policies=ruling.names, name=workload.name, port=port,
                )
                if ruling.answer == "no":
                    advice = localized("Allow this port between the Pods.")
                    yield _blocks(application, ruling, text, advice, [each.key for each in own], key)
                elif ruling.answer == "maybe":
                    yield doubt(application, ruling.policies[0], ruling.path, _unless(text), key)


def blocked_lookups(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports egress policies that leave out DNS, which the simulation assumes to work."""
    blocked: dict[_Ruling, list[str]] = {}
    for key, workload in pod_owners(application, layout).items():
        if (ruling := _ruling(application, layout, "Egress", _pod_of(workload), _DNS_POD, _DNS_PORTS)).answer != "yes":
            blocked.setdefault(ruling, []).append(key)
    for ruling, keys in blocked.items():
        clients = (each for service in layout.services.values() for each in service.clients if each.workload in keys)
        asking = sorted({each.workload for each in clients if each.need.host and _is_meant(application, layout, each)})
        text = localized(
            "no rule in {policies} lets {clients} reach the cluster's DNS on UDP port 53",
            policies=ruling.names, clients=few([*map(short_name, asking or keys)], 3),
        )
        if ruling.answer == "no" and asking:
            yield _blocks(application, ruling, text, localized(
                "Allow egress to kube-dns on port 53, for UDP and TCP."
            ), [each.key for key in asking for each in layout.services_of(key)], "DNS")
        else:
            yield doubt(application, ruling.policies[0], ruling.path, _unless(text), "DNS")


def blocked_visitors(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports policies that shut out an ingress controller, a load balancer or the API server. These are not in the
    input, so it is certain only if the port is closed to everyone but the Service's own Pods."""
    for service in (each for each in layout.services.values() if each.workloads):
        pod = _pod_of(layout.workloads[service.workloads[0]].document)
        own = (
            selectors.from_labels(service.spec.get("selector")),
            *(selectors.of_workload(layout.workloads[key].document) for key in service.workloads),
        )
        for visitor, offered in _visitors(application, service):
            if not (ports := [port for each in offered for port in _pod_ports(each, pod)]):
                continue
            ruling = _ruling(application, layout, "Ingress", pod, None, ports, never_from=own)
            name = short_name(service.key)
            if ruling.answer == "no":
                yield _blocks(application, ruling, localized(
                    "{visitor} sends requests to port {port} of the Pods of {name}, but no rule in {policies} opens it "
                    "to that traffic",
                    visitor=visitor, port=ports[0][0], name=name, policies=ruling.names,
                ), localized(
                    "Allow this port. A policy refers to the Pod's port, not the Service's.",
                ), [service.key], service.key)
            elif ruling.answer == "maybe":
                aspect = service.key + _openings(application, ruling.policies, "ingress")
                yield doubt(application, ruling.policies[0], ruling.path, localized(
                    "it admits only some clients to {name}, and the check cannot tell whether that includes the "
                    "traffic for {visitor}",
                    name=name, visitor=visitor,
                ), aspect)


def untested_egress(application: OwnApplication, layout: ClusterLayout) -> Iterator[UncheckedPart]:
    """Lists the workloads whose policies may keep them from reaching something outside the input."""
    for key, workload in layout.workloads.items():
        own = [each for each in layout.policies if "Egress" in each.rules and each.selects(_pod_of(workload.document))]
        if own and all(rule.peers or rule.ports for each in own for rule in each.rules["Egress"]):
            yield doubt(application, key, "", localized(
                "a NetworkPolicy restricts egress, and connections to the API server or to hosts outside the input "
                "were not tested",
            ), "egress" + _openings(application, [*map(_key_of, own)], "egress"))


def _openings(application: OwnApplication, policies: Sequence[str], direction: str) -> str:
    """Returns the end of an aspect: a checksum for each peer and port that the policies allow. Egress within
    the namespace is left out, because the check tests it."""
    rules = (rule for key in policies for rule in dig(application.document_of(key), "spec", direction) or ())
    return ADMITS + " ".join(sorted({
        f"{zlib.crc32(json.dumps([peer, {'protocol': 'TCP', **port}], sort_keys=True).encode()):08x}"
        for rule in rules for peer in rule.get("from") or rule.get("to") or [{}] for port in rule.get("ports") or [{}]
        if direction == "ingress" or [*peer] != ["podSelector"]
    }))


def _key_of(policy: IsolationPolicy) -> str:
    """Returns the key of a policy's object."""
    return policy.name.replace("/", "/NetworkPolicy/")


def _blocks(
    application: OwnApplication, ruling: _Ruling, text: str, advice: str, down: Sequence[str], aspect: str
) -> CheckFinding:
    """Creates a finding about the policy that most likely needs a change."""
    sentence = localized("A NetworkPolicy blocks traffic that the application needs: {text}.", text=text)
    key = ruling.policies[0]
    return certain(application, "policy-blocks", key, ruling.path, sentence, advice, down=down, aspect=aspect)


def _unless(text: str) -> str:
    """Qualifies a statement that depends on something outside the input."""
    return localized("{text}, unless addresses, labels or policies outside the input allow it", text=text)


def _is_meant(application: OwnApplication, layout: ClusterLayout, client: ServiceClient) -> bool:
    """Tells whether a client is known to call its Service, and does not merely share a list of addresses."""
    workload, needed = layout.workloads[client.workload], client.need.service
    hosts = (each.host for _, each in own_addresses(application, layout, workload.document))
    return not client.need.is_assumed or any(
        name.matches(each.key) and other.matches(needed)
        for name, other in application.settings.needs for each in layout.services_of(workload.key)
    ) or any(needed in services_at(host, namespace_of(workload.document)) for host in hosts)


def _visitors(application: OwnApplication, service: PlacedService) -> Iterator[tuple[str, Sequence[Object]]]:
    """Yields the objects that bring outside traffic to a Service, each with the ports that it may use."""
    ports = service.spec.get("ports") or []
    for route, backend in application.backends_at(service.key).items():
        yield kind_and_name(route), [*filter(None, [port_of(backend, service.document)])] if backend.port else ports
    for obj in application.late:
        if any(server_of(each) == service_key(service.key) for each in obj.get("webhooks") or ()):
            yield kind_and_name(key_with_kind(obj)), ports
    if service.spec.get("type") in ("LoadBalancer", "NodePort"):
        yield f"{service.spec['type']} {short_name(service.key)}", ports


def _pod_ports(port: Object, pod: Object) -> list[Port]:
    """Resolves the targetPort of a Service's port."""
    target = port["targetPort"]
    declared = (one for each in containers_in(pod["spec"]) for one in each.get("ports") or ())
    numbers = [each["containerPort"] for each in declared if each.get("name") == target]
    return [(number, port["protocol"]) for number in (numbers if isinstance(target, str) else [target])]


def _pod_of(owner: Object) -> Object:
    """Returns as much of a workload's or Job's Pod as a policy looks at."""
    template = template_of(owner) or {}
    added = dict.fromkeys((JOB_NAME, OLD_JOB_NAME), name_of(owner)) if owner["kind"].endswith("Job") else {}
    metadata = {"namespace": namespace_of(owner), "labels": added | labels_of(template)}
    return {"metadata": metadata, "spec": template["spec"]}


def _ruling(
    application: OwnApplication, layout: ClusterLayout, direction: Direction, own: Object, other: Object | None,
    ports: Sequence[Port], *, never_from: Sequence[selectors.LabelSelector] = (),
) -> _Ruling:
    """Asks the policies of the Pod `own` about a connection on any of these ports. `other` is None if unknown; it is
    then none of the Pods that the selectors in `never_from` choose."""
    policies = [each for each in layout.policies if direction in each.rules and each.selects(own)]
    if not policies or dig(own, "spec", "hostNetwork"):
        return _Ruling("yes", (), "")
    target, flows = PolicyPeer("", own if direction == "Ingress" else other), [NewConnection("", "", *p) for p in ports]
    answers: list[Admission] = []
    for rule in (rule for each in policies for rule in each.rules[direction]):
        if not rule.ports or any(port.matches(flow, target) for port in rule.ports for flow in flows):
            answers += [
                "no" if _admits_only(peer, never_from, own) else _admits(application, peer, other, namespace_of(own))
                for peer in rule.peers
            ] or ["yes"]
    is_open = "maybe" in answers or any(each["kind"].endswith("NetworkPolicy") for each in application.extras)
    policies.sort(key=lambda each: (not each.rules[direction], each.pods.matches({}), each.name))
    keys = tuple(map(_key_of, policies))
    return _Ruling("yes" if "yes" in answers else "maybe" if is_open else "no", keys, f"spec.{direction.lower()}")


def _admits_only(peer: PeerRule, chosen: Sequence[selectors.LabelSelector], pod: Object) -> bool:
    """Tells whether an entry of a rule is for this Pod, and demands everything that one of the selectors demands."""
    if peer.pods is None or not peer.pods.matches(labels_of(pod)):
        return False
    demands = {*peer.pods.requirements}
    return any(each.requirements and demands.issuperset(each.requirements) for each in chosen)


def _admits(application: OwnApplication, peer: PeerRule, pod: Object | None, namespace: str) -> Admission:
    """Tells whether one entry of a rule's `from` or `to` matches a Pod."""
    if peer.block is not None:
        return "yes" if peer.block.prefixlen == 0 and not peer.excluded else "maybe"
    if pod is None or dig(pod, "spec", "hostNetwork"):
        is_everyone = peer.pods is None and peer.namespaces is not None and not peer.namespaces.requirements
        return "yes" if pod is None and is_everyone else "maybe"
    home = application.document_of(f"/Namespace/{namespace_of(pod)}")
    if peer.matches(PolicyPeer("", pod, {**labels_of(home), _NAME_LABEL: namespace_of(pod)}), namespace):
        return "yes"
    if peer.namespaces is None:
        return "no"
    is_named = all(each.key == _NAME_LABEL for each in peer.namespaces.requirements)
    is_known = bool(home) or (is_named and namespace_of(pod) != application.usual_namespace)
    has_labels = peer.pods is None or peer.pods.matches(labels_of(pod))
    return "maybe" if pod is _DNS_POD or (has_labels and not is_known) else "no"
