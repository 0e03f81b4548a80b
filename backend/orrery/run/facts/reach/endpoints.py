"""The endpoints that the EndpointSlices of a Service list. Their status may be out of date."""

from collections.abc import Iterator
from typing import NamedTuple

from orrery.machinery.objects import Object, dig
from orrery.node.traffic.forecast import Target


class ListedEndpoint(NamedTuple):
    """One that terminates but still serves gets requests if no other is ready. `ports`: each with the name that it has
    in the Service, and its protocol."""

    uid: str
    pod: str
    node: str
    ip: str
    ports: tuple[tuple[str, str, int], ...]
    is_ready: bool
    is_terminating: bool
    is_serving: bool

    def target(self, port: Object | None) -> Target | None:
        """For a port of the Service, if it has any. None: its Pod has no port with the name in `targetPort`."""
        if port is None:
            return Target(self.ip, 0, "TCP", self.node)
        wanted = port.get("name") or ""
        found = (
            Target(self.ip, number, protocol, self.node) for name, protocol, number in self.ports if name == wanted
        )
        return next(found, None)


def endpoints_in(endpoint_slice: Object) -> Iterator[ListedEndpoint]:
    listed = (each for each in endpoint_slice.get("ports") or () if each.get("port"))
    ports = tuple((each.get("name") or "", each.get("protocol") or "TCP", each["port"]) for each in listed)
    for each in endpoint_slice.get("endpoints") or ():
        pod, conditions = each.get("targetRef") or {}, each.get("conditions") or {}
        ip = dig(each, "addresses", 0, default="")
        yield ListedEndpoint(
            pod.get("uid") or ip, pod.get("name", ""), each.get("nodeName", ""), ip, ports,
            conditions.get("ready") is not False, bool(conditions.get("terminating")), bool(conditions.get("serving")),
        )
