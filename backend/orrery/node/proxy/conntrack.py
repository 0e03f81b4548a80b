"""The connections that a node's kernel knows (conntrack), with their translated destinations.

Later packets of a connection follow its entry, not the rules. UDP has no end of a connection, so until kube-proxy
deletes an entry, it can lead to a Pod that no longer exists, or nowhere if it is older than its Service's rules. """

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from orrery.kernel import SECOND
from orrery.node.proxy.endpoints import Endpoint

MAX_ENTRIES = 2_000
_TIMEOUTS_S = {"SYN_SENT": 120, "ESTABLISHED": 86_400, "TIME_WAIT": 120, "CLOSE": 10, "UDP": 30}
_STREAM_AFTER_NS, _STREAM_TIMEOUT_NS = 2 * SECOND, 120 * SECOND  # for UDP with answers that goes on

Key = tuple[str, str, int, str, int]  # protocol, client and its port, destination and its port


@dataclass(slots=True)
class Tracked:
    """One connection; ``expires_ns`` in virtual time. ``endpoint``: where it leads; ``service``: "" if no
    Service's rule translated it. ``assured``: both ends take part."""

    key: Key
    endpoint: Endpoint
    service: str
    state: str
    expires_ns: int
    masqueraded: str = ""  # the node's address, if that replaced the client's
    answered: bool = False
    assured: bool = False
    began_ns: int = 0

    def line(self, now_ns: int) -> str:
        """As ``conntrack -L`` prints it."""
        protocol, client, port, ip, service_port = self.key
        number, state = (17, "") if protocol == "UDP" else (6, f"{self.state} ")
        return (
            f"{protocol.lower():<8} {number} {(self.expires_ns - now_ns) // SECOND} {state}src={client} dst={ip} "
            f"sport={port} dport={service_port} {'' if self.answered else '[UNREPLIED] '}src={self.endpoint.ip} "
            f"dst={self.masqueraded or client} sport={self.endpoint.port} dport={port} "
            f"{'[ASSURED] ' if self.assured else ''}mark=0 use=1"
        )

    def extend(self, now_ns: int) -> None:
        """A packet has passed."""
        is_stream = self.state == "UDP" and self.answered and now_ns - self.began_ns > _STREAM_AFTER_NS
        self.assured = self.assured or is_stream or self.state == "ESTABLISHED"
        self.expires_ns = now_ns + (_STREAM_TIMEOUT_NS if is_stream else _TIMEOUTS_S[self.state] * SECOND)


class Conntrack:
    """The table of one node."""

    def __init__(self) -> None:
        self._entries: dict[Key, Tracked] = {}

    def add(self, key: Key, endpoint: Endpoint, service: str, now_ns: int, masqueraded: str = "") -> None:
        self._entries.pop(key, None)
        while (oldest := next(iter(self._entries.values()), None)) is not None:
            if oldest.expires_ns > now_ns and len(self._entries) < MAX_ENTRIES:
                break
            del self._entries[oldest.key]
        state = "UDP" if key[0] == "UDP" else "SYN_SENT"
        expires_ns = now_ns + _TIMEOUTS_S[state] * SECOND
        self._entries[key] = Tracked(key, endpoint, service, state, expires_ns, masqueraded, began_ns=now_ns)

    def udp(self, key: Key, now_ns: int) -> Tracked | None:
        """The entry that a datagram follows, which extends it."""
        found = self._entries.get(key)
        if found is None or key[0] != "UDP" or found.expires_ns <= now_ns:
            return None
        found.extend(now_ns)
        return found

    def change(self, key: Key, state: str, now_ns: int) -> None:
        """A TCP connection was established, refused (CLOSE) or closed; or a datagram was answered (UDP)."""
        found = self._entries.get(key)
        if found is not None and (state != "TIME_WAIT" or found.state == "ESTABLISHED"):
            found.state = state
            found.extend(now_ns)
            found.answered = True

    def entries(self, now_ns: int) -> list[Tracked]:
        """All that have not expired."""
        self._entries = {key: entry for key, entry in self._entries.items() if entry.expires_ns > now_ns}
        return [*self._entries.values()]

    def delete(self, is_chosen: Callable[[Tracked], bool]) -> None:
        self._entries = {key: entry for key, entry in self._entries.items() if not is_chosen(entry)}
