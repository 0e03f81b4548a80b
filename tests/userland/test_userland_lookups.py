"""The expected texts are those of BIND 9.18, glibc, busybox, net-tools, iproute2 and tcpdump with the same answers."""

from collections.abc import Awaitable, Callable, Sequence
from types import SimpleNamespace
from typing import Any

import pytest
from shell_lab import ShellLab

from orrery.userland.dns import NXDOMAIN, DnsAnswer, DnsQuery, DnsRecord, address_record
from orrery.userland.network import TcpSocket
from orrery.userland.options import UsageError
from orrery.userland.resolver import Unresolved, is_address
from orrery.userland.tools.network.tcpdump import Packet, dns_lines, parse_filter

WEB, BARE, OUT = (f"{name}.default.svc.cluster.local" for name in ("web", "bare", "out"))
SOA = DnsRecord("cluster.local.", "SOA", "ns.dns.cluster.local. hostmaster.cluster.local. 1 7200 1800 86400 30")
RECORDS = {
    f"{WEB}.": [address_record(f"{WEB}.", "10.96.0.5")],
    f"{BARE}.": [address_record(f"{BARE}.", ip) for ip in ("10.244.1.2", "10.244.2.2")],
    f"{OUT}.": [DnsRecord(f"{OUT}.", "CNAME", "example.com."), address_record("example.com.", "192.0.2.1")],
    "5.0.96.10.in-addr.arpa.": [DnsRecord("5.0.96.10.in-addr.arpa.", "PTR", f"{WEB}.")],
    "cluster.local.": [SOA],
}
FILES = {
    "/etc/resolv.conf": "search default.svc.cluster.local\nnameserver 10.96.0.10\noptions ndots:5\n",
    "/etc/hosts": "10.244.1.9\tme.sub.local me\n",
}
BIND, REMARK = "nicolaka/netshoot", ";; Got recursion not available from 10.96.0.10\n"
SERVER = "Server:\t\t10.96.0.10\nAddress:\t10.96.0.10#53\n\n"


def answer_to(query: DnsQuery) -> DnsAnswer:
    if query.name not in RECORDS:
        return DnsAnswer(NXDOMAIN, own=True, zone=SOA)
    records = tuple(one for one in RECORDS[query.name] if one.type in (*query.types, "CNAME"))
    return DnsAnswer(records=records, own=True, zone=SOA if len(query.types) > 1 or not records else None)


class OneZone:
    """A network with one name server and two listening sockets."""

    def __init__(self, lab: ShellLab) -> None:
        self.process = SimpleNamespace(now_ns=0, wall_ns=int, random=lab.kernel.stream("test"))

    async def run(self, words: Sequence[str], err: object, work: Callable[[Any], Awaitable[int]]) -> int:
        return await work(self)

    async def resolve(self, name: str) -> str:
        if not is_address(name):
            raise Unresolved(name)
        return name

    async def ask_name_server(self, server: str, query: DnsQuery, limit_ns: int, port: int = 0) -> DnsAnswer:
        return answer_to(query)

    def sockets(self) -> list[TcpSocket]:
        return [TcpSocket("0.0.0.0:80", "sidecar", 0), TcpSocket("*:10257", "kube-controller-manager", 1234)]


def run(image: str, line: str) -> tuple[int, str]:
    lab = ShellLab(image, FILES)
    lab.context.network = OneZone(lab)
    return lab.run(line)


@pytest.mark.parametrize(("image", "line", "code", "text"), [
    (BIND, "nslookup web", 0, f"{REMARK}{SERVER}Name:\t{WEB}\nAddress: 10.96.0.5\n{REMARK}\n"),
    (BIND, "nslookup 10.96.0.5", 0, f"{REMARK}5.0.96.10.in-addr.arpa\tname = {WEB}.\n\n"),
    (BIND, "nslookup -type=soa cluster.local. | tail -9 | head -2", 0,
     "cluster.local\n\torigin = ns.dns.cluster.local\n"),
    (BIND, "nslookup web nosuch", 1, "nslookup: couldn't get address for 'nosuch': not found\n"),
    (BIND, "host web nosuch", 1, "host: couldn't get address for 'nosuch': not found\n"),
    (BIND, "dig @nosuch web", 1, "dig: couldn't get address for 'nosuch': not found\n"),
    (BIND, f"dig {WEB} | grep -oE 'echoed|rcvd.*'", 0, "echoed\nrcvd: 115\n"),
    (BIND, "getent hosts bare", 0, f"10.244.1.2        {BARE}  {BARE} bare\n"),
    ("busybox:1.37", "nslookup web nosuch", 1, "nslookup: bad address 'nosuch'\n"),
    ("busybox:1.37", "nslookup -type=a web.", 1, f"{SERVER.replace('#', ':')}** server can't find web.: NXDOMAIN\n\n"),
    ("busybox:1.28", "nslookup bare | tail -2", 0, "Address 1: 10.244.1.2\nAddress 2: 10.244.2.2\n"),
    ("nginx", "getent hosts out me nope", 2, f"192.0.2.1       example.com {OUT}\n10.244.1.9      me.sub.local me\n"),
    ("nginx", "getent ahosts bare | grep STREAM", 0, f"10.244.1.2      STREAM {BARE}\n10.244.2.2      STREAM \n"),
    ("busybox", "netstat -nplt | tail -2", 0,
     "tcp        0      0 0.0.0.0:80              0.0.0.0:*               LISTEN      -\n"
     "tcp        0      0 :::10257                :::*                    LISTEN      1234/kube-controlle\n"),
    ("busybox", "netstat -an | tail -2", 0, "Active UNIX domain sockets (servers and established)\n"
     "Proto RefCnt Flags       Type       State         I-Node Path\n"),
    (BIND, "ss -Htln", 0,
     "LISTEN 0      4096   0.0.0.0:80    0.0.0.0:*\nLISTEN 0      4096         *:10257       *:*\n"),
])
def test_a_tool_prints_what_the_real_one_does(image: str, line: str, code: int, text: str) -> None:
    assert run(image, line) == (code, text)


def test_tcpdump_shows_a_pair_of_queries_as_two_packets() -> None:
    query = DnsQuery(f"{WEB}.", ("A", "AAAA"))
    assert dns_lines(7, query) == [f"7+ A? {WEB}. (47)", f"8+ AAAA? {WEB}. (47)"]
    assert dns_lines(7, query, answer_to(query)) == ["7*- 1/0/0 A 10.96.0.5 (92)", "8*- 0/1/0 (140)"]


@pytest.mark.parametrize(("words", "kept"), [
    ("port 80 or domain", True), ("port 53 or port 80 and host b", False), ("not tcp port 80", True),
    ("udp dst port 53 and not arp", True), ("ip6", False),
])
def test_a_filter_is_read_as_libpcap_reads_it(words: str, kept: bool) -> None:
    message = SimpleNamespace(protocol="dns", body=DnsQuery("web.", ("A",)))
    assert parse_filter(words.split())(Packet("a", "c", 40000, 53, message)) == kept


@pytest.mark.parametrize(("words", "error"), [
    ("net 10.0.0.0/8", "not simulated"), ("icmp", "not simulated"), ("tcp[13] == 2", "not simulated"),
    ("port 1 port 2", "syntax error"), ("port 99999", "illegal port number"), ("not " * 300, "200 words"),
])
def test_other_filters_are_refused(words: str, error: str) -> None:
    with pytest.raises(UsageError, match=error):
        parse_filter(words.split())
