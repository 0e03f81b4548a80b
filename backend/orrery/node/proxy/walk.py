"""A packet on its way through the hooks of a node's netfilter. ``walk_iptables`` and ``walk_nft`` compare it with the
printed rules."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass, field

from orrery.node.proxy.rules import Destination, Jump

BEFORE_NAT, NAT, FILTER = "before nat", "nat", "filter"
NEW, ESTABLISHED = "NEW", "ESTABLISHED"


@dataclass(slots=True)
class PacketWalk:
    """``own``: the addresses of the node, its own first. ``jump``: the endpoint that the kernel draws, or has
    ``kept`` for this client. ``tracked``: the destination in the packet's conntrack entry, which replaces the NAT
    rules. ``steps``: the rules and tables that it was compared with; ``refusal``: DROP or REJECT."""

    source: str
    to: Destination
    own: Collection[str]
    from_pod: bool = False
    jump: Jump | None = None
    kept: bool = False
    tracked: Destination | None = None
    state: str = NEW
    matched: list[str] = field(default_factory=list)
    steps: int = 0
    refusal: str = ""
    marked: bool = False
    translated: bool = False
    masqueraded: bool = False

    @property
    def from_node(self) -> bool:
        return self.source in self.own

    def translate(self, ip: str, port: int) -> None:
        self.to, self.translated = Destination(ip, port, self.to.protocol), True


def travel(walk: PacketWalk, apply: Callable[[str, str], object], balance: Callable[[], bool] = lambda: False) -> None:
    """``apply``: the rules of a stage at a hook. ``balance``: IPVS, which tells whether it took the packet."""

    def visit(stage: str, hook: str) -> None:
        if not walk.refusal and (stage != NAT or walk.tracked is None):
            apply(stage, hook)

    def leave(hook: str) -> None:
        visit(FILTER, hook)
        visit(NAT, "POSTROUTING")

    first = "OUTPUT" if walk.from_node else "PREROUTING"
    visit(BEFORE_NAT, first)
    visit(NAT, first)
    if walk.tracked is not None and walk.tracked != walk.to:
        walk.translate(walk.tracked.ip, walk.tracked.port)
    if walk.from_node:
        balance()
        leave("OUTPUT")
        if walk.to.ip in walk.own:  # it comes back through the loopback interface
            visit(BEFORE_NAT, "PREROUTING")
            visit(FILTER, "INPUT")
    elif walk.to.ip in walk.own:
        visit(FILTER, "INPUT")
        if not walk.refusal and balance():
            leave("OUTPUT")
    else:
        leave("FORWARD")
