"""A node's rules for a Service, in each mode of kube-proxy, with the connections that they have sent to each Pod."""

from collections import Counter
from dataclasses import dataclass

from orrery.cluster.cloud.balancing import CloudLoadBalancer
from orrery.kernel import localized
from orrery.machinery.ip_families import with_port, without_port
from orrery.node.events import ServiceRouted
from orrery.node.proxy.config import IPTABLES, IPVS, KERNELSPACE, USERSPACE
from orrery.node.proxy.iptables import proxy_port
from orrery.node.proxy.rules import Jump, ServiceRules
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.network.proxied import box_at, chosen_service, connections, rules_on, services
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import component_box, node_border, role_name

MOST_ENDPOINTS = 4
MOST_CLIENTS = 3
MOST_NUMBERED = 12
SCHEDULERS = {"rr": localized("round robin"), "lc": localized("least connections")}
KERNEL = shared_words.KERNEL


@dataclass(frozen=True, slots=True)
class _Node:
    """`routed`: the new connections to the Service on this node. `balancer`: the address of the cloud's load
    balancer, if all came through it."""

    name: str
    mode: str
    scheduler: str
    rules: ServiceRules
    routed: list[ServiceRouted]
    proxy: Box
    balancer: str

    @property
    def jumps(self) -> tuple[Jump, ...]:
        return self.rules.jumps[:MOST_ENDPOINTS]

    @property
    def address(self) -> str:
        if self.balancer:
            return self.routed[-1].destination
        to = self.rules.destinations[0][0]
        return with_port(to.ip, to.port)

    def numbers(self, jump: Jump) -> list[int]:
        """Which of the connections went to an endpoint, from 1."""
        return [number for number, event in enumerate(self.routed, start=1) if event.endpoint == str(jump.endpoint)]


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "service:NAMESPACE/NAME" and "host:NODE". Without a node, that of the last connection.
    "component:NODE/kube-proxy" adds that it writes the rules."""
    service = chosen_service(run, asked)
    routed = connections(run, service, asked.since_ns)
    names = [*asked.all("host"), *(event.source for event in routed[-1:]), *run.cluster.pods.nodes]
    found = ((name, rules_on(run, name, service)) for name in names if name in run.cluster.pods.nodes)
    name, rules = next((each for each in found if each[1] is not None), ("", None))
    if rules is None:
        raise NothingToDraw(localized("No node has rules for this Service yet. Check that kube-proxy is running."))
    config = run.cluster.pods.nodes[name].netfilter.config
    proxy = component_box(run, f"{name}/kube-proxy", tone="pink")
    own = [event for event in routed if event.source == name and event.service == rules.name]
    node = _Node(name, config.mode, config.scheduler, rules, own, proxy, _balancer(run, own))
    return figure(_graph(run, node, bool(asked.one("component"))))


def _balancer(run: PictureRun, routed: list[ServiceRouted]) -> str:
    called = {without_port(event.destination) for event in routed}
    balancers = (each for each in run.cluster.pods.balancers.values() if isinstance(each, CloudLoadBalancer))
    return next((ip for each in balancers for ip in each.ips if called == {ip}), "")


def _graph(run: PictureRun, node: _Node, shows_writer: bool) -> Graph:
    pods = [box_at(run, jump.endpoint.ip, id=f"to {jump.endpoint}") for jump in node.jumps]
    inside, arrows = (_chain if node.mode == IPTABLES else _one_step)(node, pods)
    if not node.jumps:
        inside = [Box(id="entry", title=node.address, tone="bad", state=shared_words.NO_READY_POD)]
    counts = Counter(event.client for event in node.routed).most_common(MOST_CLIENTS)
    clients = [_client(run, node, ip) for ip, _ in counts]
    first = inside[0].items[0] if isinstance(inside[0], Border) else inside[0]
    senders = [(box, count) for box, (_, count) in zip(clients, counts, strict=True)]
    columns = [tuple(clients)]
    if node.balancer:
        balancer = Box(id="balancer", kind=role_name("load-balancer"), title=node.balancer, symbol="load-balancer")
        arrows += [Arrow(source=box.id, target=balancer.id, tone="pink") for box in clients]
        senders, columns = [(balancer, len(node.routed))], [*columns, (balancer,)]
    arrows += [
        Arrow(source=box.id, target=first.id, label=f"×{count}", tone="pink", refused=not node.jumps)
        for box, count in senders
    ]
    if node.mode != USERSPACE:
        writes = shows_writer and node.proxy.tone != "bad"
        inside.append(node.proxy.model_copy(update={"faint": node.proxy.tone != "bad" and not writes}))
        arrows += [Arrow(source=node.proxy.id, target=inside[-2].id, tone="pink")] * writes
    if more := len(node.rules.jumps) - len(node.jumps):
        pods.append(Box(id="more", title=f"+{more}", stack=more, faint=True))
    frame = node_border(run, node.name, *inside)
    return Graph(columns=(*columns, (frame,), tuple(pods)), arrows=tuple(arrows))


def _client(run: PictureRun, node: _Node, ip: str) -> Box:
    """The node is drawn around its rules, so a program on it does not get the node's name."""
    box = box_at(run, ip, id=f"from {ip}", state="", tone="plain")
    if box.address != f"host:{node.name}":
        return box
    return Box(id=box.id, title=shared_words.CLIENT, state=localized("on the same node"))


def _to_pod(source: str, pod: Box, label: str, count: int) -> Arrow:
    if not count:
        return Arrow(source=source, target=pod.id, label=label)
    return Arrow(source=source, target=pod.id, label=label, tone="bad" if pod.missing else "ok", refused=pod.missing)


def _chain(node: _Node, pods: list[Box]) -> tuple[list[Box | Border], list[Arrow]]:
    """iptables tries its rules one after the other. With affinity, those that know the client come first."""
    rules, arrows = [], []
    if node.rules.affinity_s:
        hours = f"{node.rules.affinity_s / 3600:.3g}"
        title = localized("client seen within {hours} h", hours=hours)
        rules.append(Box(id="recent", title=title, symbol="clock", tone="violet"))
    for jump, pod in zip(node.jumps, pods, strict=True):
        went = [event for event in node.routed if event.endpoint == str(jump.endpoint)]
        kept, left = sum(event.kept for event in went), round(1 / jump.probability)
        chance = localized("probability 1/{left}", left=left)
        title = chance if left > 1 else localized("all the rest")
        rule = f"rule:{node.name}/{jump.chain}"
        rules.append(Box(id=rule, title=title, tone="pink", share=jump.probability))
        drawn = len(went) - kept
        share = "" if node.routed else f"{100 / len(node.rules.jumps):.0f} %"
        arrows.append(_to_pod(rule, pod, f"×{drawn}" if drawn else share, drawn))
        if kept:
            arrows.append(Arrow(source="recent", target=pod.id, label=f"×{kept}", tone="violet"))
    return [Border(id="chain", title=f"iptables {node.address}", tone="pink", items=tuple(rules))], arrows


def _one_step(node: _Node, pods: list[Box]) -> tuple[list[Box | Border], list[Arrow]]:
    """The other modes find the Service at once, and then choose."""
    kinds = {IPVS: localized("IPVS virtual server"), USERSPACE: KERNEL,
             KERNELSPACE: localized("Windows HNS load balancer")}
    how = SCHEDULERS.get(node.scheduler, node.scheduler) if node.mode == IPVS else ""
    entry = Box(id="entry", kind=kinds.get(node.mode, node.mode), title=node.address, state=how, tone="pink")
    inside: list[Box | Border] = [entry]
    source, arrows, is_down = entry.id, [], node.mode == USERSPACE and node.proxy.tone == "bad"
    if node.mode == USERSPACE:
        port = Line(text=f":{proxy_port(node.rules.name)}", mono=True)
        inside.append(node.proxy.model_copy(update={"kind": localized("process"), "lines": (port,)}))
        source = node.proxy.id
        label = shared_words.REFUSED if is_down else "REDIRECT"
        arrows.append(Arrow(source=entry.id, target=source, label=label, tone="bad" if is_down else "pink",
                            refused=is_down))
    in_turn = node.mode == IPVS and len(node.routed) <= MOST_NUMBERED
    for jump, pod in zip(node.jumps, pods, strict=True) if not is_down else ():
        numbers = node.numbers(jump)
        label = ", ".join(map(str, numbers)) if in_turn else f"×{len(numbers)}" if numbers else ""
        if node.mode == USERSPACE and numbers:
            label = localized("new connection {count}", count=label)
        arrows.append(_to_pod(source, pod, label, len(numbers)))
    return inside, arrows


def _is_removed(run: PictureRun, box_id: str) -> bool:
    kind, _, rule = box_id.partition(":")
    name, _, chain = rule.partition("/")
    if kind != "rule" or name not in run.cluster.pods.nodes:
        return False
    tables = run.cluster.pods.nodes[name].netfilter.table.services.values()
    return all(jump.chain != chain for rules in tables for jump in rules.jumps)


PICTURE = Picture(
    localized("Service rules"),
    localized("See how a node uses kube-proxy's rules to choose a Pod for each connection."),
    _draw, services, _is_removed,
)
