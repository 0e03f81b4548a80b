"""A Service's selector and targetPort."""

from collections.abc import Iterator, Sequence

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, labels_of, name_of, namespace_of
from orrery.machinery.resources import PODS
from orrery.run.diagnosis.blockages.blockage import Blockage, containers_of, listening, similar_labels, with_existing
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.facts.workloads.open_ports import open_ports, running_in
from orrery.run.words.names import cut, pod_name


def selector(evidence: Evidence, service: Object) -> Blockage | None:
    """For a Service that selects no Pod: the first label after which none is left."""
    left = evidence.all_of(PODS, namespace_of(service))
    for key, value in dig(service, "spec", "selector", default={}).items():
        matching = [pod for pod in left if labels_of(pod).get(key) == value]
        if not matching:
            label, others = f"{key}={value}", similar_labels(key, left)
            text: str = localized("finds no Pod with {label}", label=cut(label))
            text = with_existing(text, others, label)
            return Blockage(service, ("spec", "selector", key), text) if others else None
        left = matching
    return None


def target_port(evidence: Evidence, service: Object, ready: Sequence[Object]) -> Blockage | None:
    """The first port that none of the ready Pods serves. A headless Service forwards nothing."""
    if dig(service, "spec", "clusterIP") == "None":
        return None
    for index, port in enumerate(dig(service, "spec", "ports", default=())):
        target = port.get("targetPort", port.get("port"))
        if isinstance(target, str):
            text = _unknown_name(target, ready) or _other_protocol(target, port.get("protocol", "TCP"), ready)
        else:
            text = _closed(evidence, target, ready) if port.get("protocol", "TCP") == "TCP" else ""
        if text:
            return Blockage(service, ("spec", "ports", index, "targetPort"), text)
    return None


def deaf_pod(evidence: Evidence, service: Object, ready: Sequence[Object]) -> Blockage | None:
    """Returns the first of the ready Pods that serves none of the Service's ports."""
    spec, ports = service["spec"], dig(service, "spec", "ports", default=())
    for pod in ready:
        alone = ({**service, "spec": {**spec, "ports": [each]}} for each in ports)
        if ports and all(target_port(evidence, each, [pod]) for each in alone):
            text = localized("also selects Pod {pod}, which does not serve its targetPort", pod=pod_name(name_of(pod)))
            return Blockage(service, ("spec", "selector"), text)
    return None


def unknown_port_names(service: Object, pods: Sequence[Object]) -> Iterator[Blockage]:
    """Yields each targetPort that is a name which none of the Pods has."""
    for index, port in enumerate(dig(service, "spec", "ports", default=())):
        if isinstance(target := port.get("targetPort"), str) and (text := _unknown_name(target, pods)):
            yield Blockage(service, ("spec", "ports", index, "targetPort"), text)


def _unknown_name(target: str, ready: Sequence[Object]) -> str:
    containers = (each for pod in ready for _, each in containers_of(pod))
    names = [port["name"] for each in containers for port in each.get("ports") or () if port.get("name")]
    if target in names:
        return ""
    text = localized("forwards to a port named {port}, which no container has", port=cut(target))
    return with_existing(text, names, target)


def _other_protocol(target: str, protocol: str, ready: Sequence[Object]) -> str:
    ports = (port for pod in ready for _, each in containers_of(pod) for port in each.get("ports") or ())
    declared = [port.get("protocol", "TCP") for port in ports if port.get("name") == target]
    if protocol in declared:
        return ""
    return localized(
        "forwards {protocol} to the port named {port}, but the container declares that port as {other}",
        protocol=protocol, port=cut(target), other=declared[0],
    )


def _closed(evidence: Evidence, target: int, ready: Sequence[Object]) -> str:
    pods = [running_in(evidence.cluster, pod, evidence.at_ns) for pod in ready]
    containers = [container for pod in pods for container in pod]
    ports = open_ports(containers)
    is_dns = any(target in container.receivers for container in containers)  # its TCP port is not simulated apart
    if not all(pods) or ports is None or target in ports or is_dns:
        return ""
    return localized("forwards to port {port}, where no Pod listens; {instead}", port=target, instead=listening(ports))
