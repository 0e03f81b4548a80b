"""How IPVS chooses among the endpoints of a virtual server (``man ipvsadm``). All weights are 1, as kube-proxy sets
them, so that the weighted schedulers do the same as the others. """

from __future__ import annotations

from collections.abc import Callable, Sequence

from orrery.node.proxy.conntrack import Key
from orrery.node.proxy.endpoints import Endpoint
from orrery.node.proxy.hashing import bucket, maglev_slot, maglev_table
from orrery.node.proxy.ipvs import Connections
from orrery.node.proxy.rules import Destination, Jump

_ACTIVE_WEIGHT = 256  # for lc, an open connection counts as much as this many closed ones


class VirtualServers:
    """What the schedulers remember of each virtual server."""

    def __init__(self) -> None:
        self._last: dict[Destination, Endpoint] = {}

    def choose(self, scheduler: str, key: Key, jumps: Sequence[Jump], count: Callable[[], Connections]) -> Jump:
        """The endpoint for a new connection. ``count`` gives the connections that the node knows."""
        protocol, client, client_port, ip, port = key
        server = Destination(ip, port, protocol)
        listed = jumps[::-1]  # the kernel puts each endpoint that kube-proxy adds before the others
        if scheduler in ("sh", "dh"):
            return listed[bucket(client if scheduler == "sh" else ip) % len(listed)]
        if scheduler == "mh":  # with the flag mh-port
            return listed[maglev_table(tuple(jump.endpoint for jump in listed))[maglev_slot(client, client_port)]]
        last = self._last.get(server)
        if scheduler in ("rr", "wrr"):
            chosen = next((jump for jump in jumps if last is not None and str(jump.endpoint) > str(last)), jumps[0])
        else:
            chosen = _least_busy(scheduler, server, jumps, count(), last)
        self._last[server] = chosen.endpoint
        return chosen


def _least_busy(
    scheduler: str, server: Destination, jumps: Sequence[Jump], known: Connections, last: Endpoint | None
) -> Jump:
    active = {jump.endpoint: known.active[server, jump.endpoint] for jump in jumps}
    if scheduler in ("sed", "nq"):  # closed connections do not count
        return min(jumps, key=lambda jump: active[jump.endpoint])
    if scheduler in ("lblc", "lblcr") and last in active and (active[last] <= 1 or min(active.values()) > 0):
        return next(jump for jump in jumps if jump.endpoint == last)  # until it is overloaded while another is idle
    return min(jumps, key=lambda jump: active[jump.endpoint] * _ACTIVE_WEIGHT + known.inactive[server, jump.endpoint])
