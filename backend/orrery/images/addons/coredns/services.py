"""The records of Services, their endpoints, and Pods (CoreDNS, plugin/kubernetes; Kubernetes' DNS specification)."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from orrery.client import Informer
from orrery.machinery.ip_families import canonical, cluster_ips, pod_ips
from orrery.machinery.objects import Object, dig, labels_of, name_of, namespace_of
from orrery.userland.dns import NOERROR, NXDOMAIN, DnsAnswer, DnsRecord, address_record
from orrery.userland.resolver import is_address

SCHEMA = "1.1.0"  # of the names, as the record "dns-version" says
_SERVICE = "kubernetes.io/service-name"
_REVERSE, _REVERSE_IPV6 = ".in-addr.arpa.", ".ip6.arpa."
_WEIGHT = 100


class ServiceAddress(NamedTuple):
    """One address and port of a Service."""

    hostname: str
    ip: str
    port_name: str
    port: int
    protocol: str


class ServiceRecords:
    """Answers for one zone, such as ``cluster.local.``, from the caches of informers. ``pods``: the plugin's mode."""

    def __init__(
        self, zone: str, services: Informer, slices: Informer, namespaces: Informer, *, pods: str = "disabled",
        ttl: int = 5, pod_names: bool = False, known_pods: Informer | None = None,
    ) -> None:
        self.zone = zone
        self.ttl = ttl
        self._pods = pods
        self._pod_names = pod_names
        self._known_pods = known_pods
        self._services = services.cache
        self._slices = slices.cache
        self._namespaces = namespaces.cache

    def answer(self, name: str, kind: str) -> DnsAnswer:
        """The records of a name in the zone."""
        labels = name.removesuffix(self.zone).rstrip(".").split(".") if name != self.zone else []
        if not labels:
            return self._apex(name, kind)
        if labels == ["dns-version"]:
            return self._found(name, kind, [DnsRecord(name, "TXT", f'"{SCHEMA}"', 28800)])
        if labels == ["ns", "dns"]:
            return self._found(name, kind, self._addresses(name, self._name_servers()))
        *rest, last = labels
        namespace = rest.pop() if rest else ""
        if last not in ("svc", "pod") or (namespace and self._namespaces.get("", namespace) is None):
            return self._nothing(NXDOMAIN)
        if not rest:
            return self._nothing(NOERROR)  # the name exists, but has no records
        if last == "pod":
            return self._pod(name, kind, rest, namespace)
        service = self._services.get(namespace, rest[-1])
        return self._nothing(NXDOMAIN) if service is None else self._service(name, kind, rest[:-1], service)

    def _service(self, name: str, kind: str, before: list[str], service: Object) -> DnsAnswer:
        """``before``: the labels in front of the Service's name: none, an endpoint, or a port and its protocol."""
        own = self.name_of(service)
        if dig(service, "spec", "type") == "ExternalName":
            if before or is_address(service["spec"]["externalName"]):  # it has no endpoints, and must be a name
                return self._nothing(NXDOMAIN)
            target = f"{service['spec']['externalName'].rstrip('.')}."
            return self._found(name, "CNAME", [DnsRecord(name, "CNAME", target, self.ttl)])
        port, protocol, hostname = "", "", ""
        match before:
            case []:
                pass
            case [hostname]:
                pass
            case [port, protocol] if port.startswith("_") and protocol in ("_tcp", "_udp", "_sctp"):
                port, protocol = port[1:], protocol[1:]
            case _:
                return self._nothing(NXDOMAIN)
        headless = dig(service, "spec", "clusterIP") in (None, "", "None")
        if headless or hostname:
            found = [one for one in self.endpoints(service) if hostname in ("", one.hostname)]
        else:
            found = [
                ServiceAddress("", ip, each.get("name") or "", each["port"], str(each.get("protocol") or "TCP"))
                for ip in cluster_ips(service["spec"]) for each in service["spec"].get("ports") or ()
            ]
        found = [one for one in found if port in ("", one.port_name) and protocol in ("", one.protocol.lower())]
        if not found:
            return self._nothing(NXDOMAIN)
        if kind == "SRV":
            return self._srv(name, own, found)
        return self._found(name, kind, self._addresses(name, dict.fromkeys(one.ip for one in found)))

    def _srv(self, name: str, own: str, found: list[ServiceAddress]) -> DnsAnswer:
        targets = [(one, f"{one.hostname}.{own}" if one.hostname else own) for one in found]
        places = dict.fromkeys((one.port, target, one.protocol) for one, target in targets)  # once for both families
        weight = _WEIGHT // len(places)
        records = tuple(DnsRecord(name, "SRV", f"0 {weight} {port} {target}", self.ttl) for port, target, _ in places)
        extra = dict.fromkeys(address_record(target, one.ip, self.ttl) for one, target in targets)
        return DnsAnswer(NOERROR, records, own=True, extra=tuple(extra))

    def _pod(self, name: str, kind: str, rest: list[str], namespace: str) -> DnsAnswer:
        """``10-244-1-5.default.pod.cluster.local``: in the mode "insecure" nobody checks whether the Pod exists."""
        ip = canonical(rest[0].replace("-", "." if rest[0].count("-") == 3 and "--" not in rest[0] else ":"))
        if self._pods == "disabled" or len(rest) != 1 or not is_address(ip):
            return self._nothing(NXDOMAIN)
        known = self._known_pods
        if known is not None and all(ip not in pod_ips(pod) for pod in known.cache.list(namespace)):
            return self._nothing(NXDOMAIN)
        return self._found(name, kind, self._addresses(name, [ip]))

    def reverse(self, name: str) -> DnsAnswer | None:
        """The names of an address (``1.0.96.10.in-addr.arpa.``); None if it belongs to no Service or endpoint."""
        ip = _address_in(name)
        for service in self._services.list():
            if ip in cluster_ips(service["spec"]):
                return self._found(name, "PTR", [DnsRecord(name, "PTR", self.name_of(service), self.ttl)])
        names = dict.fromkeys(
            f"{one.hostname}.{self.name_of(service)}"
            for service in self._services.list() for one in self.endpoints(service) if one.ip == ip
        )
        return self._found(name, "PTR", [DnsRecord(name, "PTR", each, self.ttl) for each in names]) if names else None

    def endpoints(self, service: Object) -> list[ServiceAddress]:
        """The endpoints that are ready, each once for every port."""
        found: list[ServiceAddress] = []
        for one in self._slices.by_index("service", f"{namespace_of(service)}/{name_of(service)}"):
            ports: Iterable[Object] = one.get("ports") or ({},)
            for endpoint in (one.get("endpoints") or ()) if one.get("addressType") != "FQDN" else ():
                if dig(endpoint, "conditions", "ready") is False:
                    continue
                for ip in endpoint["addresses"]:
                    target = dig(endpoint, "targetRef", "name", default="") if self._pod_names else ""
                    hostname = endpoint.get("hostname") or target or _label(ip)
                    for port in ports:
                        name, protocol = port.get("name") or "", port.get("protocol") or "TCP"
                        found.append(ServiceAddress(hostname, ip, name, port.get("port") or 0, protocol))
        return found

    def name_of(self, service: Object) -> str:
        """The Service's full name."""
        return f"{name_of(service)}.{namespace_of(service)}.svc.{self.zone}"

    # -- answers

    def _apex(self, name: str, kind: str) -> DnsAnswer:
        server = f"ns.dns.{self.zone}"
        known = {"SOA": self.soa(), "NS": DnsRecord(name, "NS", server, self.ttl)}
        return self._found(name, kind, [known[kind]] if kind in known else [])

    def _name_servers(self) -> Iterable[str]:
        service = self._services.get("kube-system", "kube-dns")
        return [] if service is None else cluster_ips(service["spec"])

    def _addresses(self, name: str, ips: Iterable[str]) -> list[DnsRecord]:
        return [address_record(name, ip, self.ttl) for ip in ips]

    def _found(self, name: str, kind: str, records: list[DnsRecord]) -> DnsAnswer:
        """Those records that have the type; a CNAME answers for every type."""
        chosen = tuple(record for record in records if record.type in (kind, "CNAME"))
        return DnsAnswer(NOERROR, chosen, own=True, zone=None if chosen else self.soa())

    def _nothing(self, code: str) -> DnsAnswer:
        return DnsAnswer(code, own=True, zone=self.soa())

    def soa(self) -> DnsRecord:
        """The record about the zone itself."""
        data = f"ns.dns.{self.zone} hostmaster.{self.zone} 1 7200 1800 86400 {self.ttl}"
        return DnsRecord(self.zone, "SOA", data, self.ttl)


def service_of(slice_: Object) -> list[str]:
    """The Service of an EndpointSlice: an index for an informer's cache."""
    service = labels_of(slice_).get(_SERVICE)
    return [f"{namespace_of(slice_)}/{service}"] if service else []


def _label(ip: str) -> str:
    """An address as one label of a name, which cannot end with a dash."""
    return f"{ip}{'0' * ip.endswith(':')}".replace(".", "-").replace(":", "-")


def _address_in(name: str) -> str:
    """The address that a name below in-addr.arpa or ip6.arpa stands for."""
    if not name.endswith(_REVERSE_IPV6):
        return ".".join(reversed(name.removesuffix(_REVERSE).split(".")))
    digits = "".join(reversed(name.removesuffix(_REVERSE_IPV6).split(".")))
    return canonical(":".join(digits[at : at + 4] for at in range(0, 32, 4))) if len(digits) == 32 else ""
