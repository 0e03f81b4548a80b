"""Requests between Pods, Services and machines, on nodes without a cluster: the tests set up rules and containers
themselves."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from network_lab import run_tool

from orrery.images.catalogue import Catalogue
from orrery.kernel import MILLISECOND, SECOND, Host, Kernel, MessageSent, Process, TraceEvent
from orrery.node.behaviour import behaviour_of
from orrery.node.containerd.contents import ContainerContents
from orrery.node.containerd.machine import Machine
from orrery.node.events import ServiceRouted
from orrery.node.proxy import RuleTable, build_rules
from orrery.node.traffic.http_text import MAX_BODY, RequestReader
from orrery.node.traffic.network import PodNetwork
from orrery.userland.image import parse_reference
from orrery.userland.program import Execution, Launch

SERVICE = "10.96.0.10"
HELLO = "gcr.io/google-samples/hello-app:1.0"


class TrafficLab:
    """Three nodes, one machine outside the cluster, a client Pod on worker-1 and servers on the other nodes."""

    def __init__(self, seed: int = 5) -> None:
        self.kernel = Kernel(seed)
        self.network = PodNetwork()
        self.seen: list[TraceEvent] = []
        self.kernel.trace.subscribe(self.seen.append)
        for number in (1, 2, 3):
            host = self.kernel.add_host(f"worker-{number}", ip=f"10.0.0.{20 + number}", role="worker")
            self.network.add(Machine(host, Catalogue()), f"10.244.{number}.0/24")
        self.outside = self.kernel.add_host("client", ip="10.0.0.200", role="client")
        self.start("client", 1, "docker.io/curlimages/curl:latest", "sleep", "infinity")
        self.start("web-a", 2, HELLO)
        self.start("web-b", 3, HELLO)
        self.kernel.run_for(SECOND)

    def start(self, pod: str, node: int, image: str, *command: str) -> None:
        launch = Launch((), "default", pod, "main", image=image)
        profile = Catalogue().find(parse_reference(image))
        behaviour, address = behaviour_of(profile, command, ()), f"10.244.{node}.{2 if pod != 'web-c' else 3}"
        machine = self.network.nodes[f"worker-{node}"].machine
        machine.start(f"id-{pod}", f"uid-{pod}", address, behaviour, launch, ContainerContents(profile))

    def end(self, pod: str, node: int) -> None:
        self.network.nodes[f"worker-{node}"].machine.kill(f"id-{pod}")

    def rules(self, *addresses: str, nodes: tuple[int, ...] = (1, 2, 3), **spec: Any) -> None:
        for number in nodes:
            node = f"worker-{number}"
            self.network.nodes[node].netfilter.restore(table(node, *addresses, **spec))

    def ask(
        self, *arguments: str, pod: bool = True, host: str = "worker-1", tool: Any = "curl", **more: str
    ) -> tuple[int, str]:
        """Runs a network tool, or a command that is made for the network; returns its exit code and output."""
        machine: Host = self.kernel.hosts[host]
        printed: list[str] = []
        codes: list[int] = []

        async def main(process: Process) -> None:
            ip, name = ("10.244.1.2", "client") if pod else (machine.ip, "")
            if isinstance(tool, str):
                running = run_tool(self.network, process, (tool, *arguments), printed.append, pod_ip=ip * pod, **more)
            else:
                running = tool(self.network)(Execution(process, arguments, printed.append, printed.append, ip, name))
            codes.append(await running)

        machine.add_process("client:curl", main, supervised=False)
        while not codes:
            self.kernel.run_for(10 * MILLISECOND)
        assert self.kernel.faults.bugs == []
        return codes[0], "".join(printed)

    def who(self, *arguments: str, **more: Any) -> str:
        """The name of the Pod that answered."""
        code, text = self.ask("-s", *arguments, **more)
        assert code == 0, (code, text)
        return text.rpartition("Hostname: ")[2].strip()

    def way(self) -> list[str]:
        """The hops of the last request."""
        asked = [e for e in self.seen if isinstance(e, MessageSent) and e.part == "request"]
        return [f"{e.source} {e.target}" for e in asked if e.call == asked[-1].call]

    def routed(self) -> list[ServiceRouted]:
        return [event for event in self.seen if isinstance(event, ServiceRouted)]


def table(node: str, *addresses: str, **spec: Any) -> RuleTable:
    ports = [{"port": 80, "targetPort": 8080, "nodePort": 30080}]
    service = {
        "metadata": {"name": "web", "namespace": "default"},
        "spec": {"clusterIP": SERVICE, "ports": ports, "type": "NodePort", **spec},
    }
    endpoints = [{"addresses": [ip], "nodeName": f"worker-{ip.split('.')[2]}"} for ip in addresses]
    labels = {"kubernetes.io/service-name": "web"}
    return build_rules([service], [{
        "metadata": {"name": "web-1", "namespace": "default", "labels": labels}, "ports": [{"port": 8080}],
        "endpoints": endpoints,
    }], node)


@pytest.fixture
def lab() -> Iterator[TrafficLab]:
    yield TrafficLab()


def test_each_request_to_a_service_is_answered_by_one_of_its_pods_at_random(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2", "10.244.3.2")
    asked = [lab.who(f"http://{SERVICE}") for _ in range(20)]
    assert 5 <= asked.count("web-a") <= 15 and asked.count("web-a") + asked.count("web-b") == 20
    assert lab.way() == [f"worker-1/client:curl worker-{2 if asked[-1] == 'web-a' else 3}/{asked[-1]}"]
    last = lab.routed()[-1]
    assert (last.source, last.verdict, last.destination, last.among) == ("worker-1", "DNAT", f"{SERVICE}:80", 2)


def test_the_trace_shows_the_rule_as_the_cause_of_the_request(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    lab.who(SERVICE)
    asked = next(e for e in lab.seen if isinstance(e, MessageSent) and e.part == "request")
    assert asked.parent == lab.routed()[-1].id


def test_without_endpoints_a_request_is_rejected_at_once_and_nothing_is_sent(lab: TrafficLab) -> None:
    lab.rules()
    before = len(lab.seen)
    assert lab.ask(SERVICE) == (7, f"curl: (7) Failed to connect to {SERVICE} port 80 after 0 ms: "
                                    "Couldn't connect to server\n")
    assert not any(isinstance(event, MessageSent) for event in lab.seen[before:])
    assert lab.routed()[-1].verdict == "REJECT"


def test_stale_rules_send_requests_to_a_deleted_pod(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    lab.end("web-a", 2)
    code, text = lab.ask(SERVICE)
    assert code == 7 and "port 80 after 300" in text  # its node tried to reach it for three seconds
    lab.rules("10.244.3.2", nodes=(1,))
    assert lab.who(SERVICE) == "web-b"


def test_a_connection_to_a_closed_port_is_refused(lab: TrafficLab) -> None:
    code, text = lab.ask("http://10.244.2.2:81")
    assert code == 7 and "Couldn't connect" in text
    assert lab.ask("worker-2:81", pod=False, host="client")[0] == 7


def test_requests_to_an_unreachable_node_time_out(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    lab.kernel.network.cut("worker-1", "worker-2")
    assert lab.ask("-m", "3", SERVICE) == (28, "curl: (28) Connection timed out after 3000 milliseconds\n")
    assert lab.ask("--connect-timeout", "2", SERVICE)[0] == 28
    code, text = lab.ask(SERVICE)
    assert code == 28 and "after 127000 ms" in text


def test_lost_packets_are_sent_again(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    lab.kernel.network.drop("worker-1", "worker-2", 0.5)
    assert [lab.who(SERVICE) for _ in range(8)] == ["web-a"] * 8


def test_a_node_port_is_open_on_every_node_and_forwards_to_the_pods(lab: TrafficLab) -> None:
    lab.rules("10.244.3.2")
    assert lab.who("worker-2:30080", pod=False, host="client") == "web-b"
    assert lab.way() == ["client/client:curl worker-2", "worker-2 worker-3/web-b"]
    assert lab.routed()[-1].source == "worker-2"
    assert lab.who("localhost:30080", pod=False) == "web-b"


def test_an_external_policy_of_local_drops_requests_on_nodes_without_an_endpoint(lab: TrafficLab) -> None:
    lab.rules("10.244.3.2", externalTrafficPolicy="Local")
    assert lab.who("worker-3:30080", pod=False, host="client") == "web-b"
    assert lab.ask("-m", "5", "worker-2:30080", pod=False, host="client")[0] == 28
    assert lab.routed()[-1].verdict == "DROP"
    assert lab.who("worker-2:30080", pod=False, host="worker-2") == "web-b"


def test_a_forwarding_node_replaces_the_source_address_unless_the_policy_is_local(lab: TrafficLab) -> None:
    lab.start("web-c", 2, "registry.k8s.io/e2e-test-images/agnhost:2.53", "/agnhost", "netexec")
    lab.kernel.run_for(SECOND)
    asked = {"pod": False, "host": "client"}
    lab.rules("10.244.2.3")
    assert lab.ask("-s", "worker-3:30080/clientip", **asked)[1].startswith("10.0.0.23:")
    lab.rules("10.244.2.3", externalTrafficPolicy="Local")
    assert lab.ask("-s", "worker-2:30080/clientip", **asked)[1].startswith("10.0.0.200:")


def test_client_ip_affinity_sends_a_client_to_the_same_pod_until_it_expires(lab: TrafficLab) -> None:
    affinity = {"clientIP": {"timeoutSeconds": 60}}
    lab.rules("10.244.2.2", "10.244.3.2", sessionAffinity="ClientIP", sessionAffinityConfig=affinity)
    assert len({lab.who(SERVICE) for _ in range(10)}) == 1
    assert [event.kept for event in lab.routed()] == [False] + [True] * 9
    lab.kernel.run_for(61 * SECOND)
    lab.who(SERVICE)
    assert not lab.routed()[-1].kept


def test_a_machine_without_routes_reaches_no_pod(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    for address in (SERVICE, "10.244.2.2:8080"):
        assert lab.ask("-m", "1", address, pod=False, host="client")[0] == 28


def test_a_power_failure_deletes_the_rules(lab: TrafficLab) -> None:
    lab.rules("10.244.2.2")
    worker = lab.kernel.hosts["worker-1"]
    worker.crash()
    worker.start()
    assert lab.ask("-m", "1", SERVICE, pod=False)[0] == 28


def test_a_name_does_not_resolve_when_the_name_server_does_not_answer(lab: TrafficLab) -> None:
    begin_ns = lab.kernel.now_ns
    assert lab.ask("http://web") == (6, "curl: (6) Could not resolve host: web\n")
    assert lab.kernel.now_ns - begin_ns >= 2 * 5 * SECOND
    assert lab.ask("-qO-", "web", tool="wget") == (1, "wget: bad address 'web'\n")


def test_curl_honours_its_output_options(lab: TrafficLab) -> None:
    assert lab.ask("-s", "-o", "/dev/null", "-w", r"%{http_code} %{remote_ip}\n", "10.244.2.2:8080") == (
        0, "200 10.244.2.2\n")
    text = lab.ask("-v", "10.244.2.2:8080")[1]
    assert text.startswith("*   Trying 10.244.2.2:8080...\n* Connected to 10.244.2.2 (10.244.2.2) port 8080\n> GET / ")
    assert lab.ask("-I", "10.244.2.2:8080")[1].startswith("HTTP/1.1 200 OK\r\nServer: hello-app\r\n")
    assert lab.ask("-s", "http://10.244.2.2:8080/?[1-3]")[1].count("Hostname: web-a") == 3
    assert lab.ask("--nonsense")[0] == lab.ask()[0] == 2
    assert lab.ask("https://10.244.2.2:8080")[0] == 35


def test_curl_reports_an_empty_reply_from_a_server_without_http(lab: TrafficLab) -> None:
    lab.start("web-c", 2, "docker.io/library/redis:7")
    lab.kernel.run_for(SECOND)
    assert lab.ask("10.244.2.3:6379") == (52, "curl: (52) Empty reply from server\n")


def test_ping_loses_packets_and_does_not_wait_for_slow_ones(lab: TrafficLab) -> None:
    lab.kernel.network.drop("worker-1", "worker-2", 0.3)
    begin_ns = lab.kernel.now_ns
    code, text = lab.ask("-c", "20", "-i", "0.5", "10.244.2.2", tool="ping")
    assert code == 0 and 3 <= text.count("64 bytes from 10.244.2.2: seq=") <= 17
    assert lab.kernel.now_ns - begin_ns < 11 * SECOND
    code, text = lab.ask("-qc2", "worker-3", tool="ping", pod=False, image="nicolaka/netshoot")
    assert code == 0 and "2 received, 0% packet loss, time 1000ms\nrtt " in text and "icmp_seq" not in text


@pytest.mark.parametrize(("line", "stdin", "code", "begin"), [
    ("nc -zv 10.244.2.2 8080", "", 0, "10.244.2.2 (10.244.2.2:8080) open\n"),
    ("nc -zvv 10.244.2.2 81", "", 1, "nc: 10.244.2.2 (10.244.2.2:81): Connection refused\n"),
    ("nc -zv -w 1 10.9.9.9 80", "", 1, "nc: 10.9.9.9 (10.9.9.9:80): Connection timed out\n"),
    ("nc 10.244.2.2 8080", "GET / HTTP/1.0\r\n\r\n", 0, "HTTP/1.1 200 OK\r\n"),
    ("nc 10.244.2.2 8080", "hello\n", 1, "nc: the port is open, but only sending"),
    ("nc -u 10.244.2.2 53", "", 1, "nc: option -u is unknown or not simulated"),
    ("nc -l -p 80", "", 1, "nc: listening is simulated only"),
    ("curl -v localhost:81", "", 7, "*   Trying 127.0.0.1:81...\n"),
    ("ip route", "", 0, "default via 10.244.1.1 dev eth0 \n10.244.1.0/24 dev eth0 scope link  src 10.244.1.2 \n"),
    ("ip -4 -o addr show eth0", "", 0, "2: eth0    inet 10.244.1.2/24 brd 10.244.1.255 scope global eth0\\    "),
    ("ip link set eth0 down", "", 255, "ip: only these are simulated"),
    ("ip route add 1.1.1.1 via 10.244.1.1", "", 255, "ip: changing a Pod's routes is not simulated"),
    ("ifconfig eth0", "", 0, "eth0      Link encap:Ethernet  HWaddr 0A:58:0A:F4:01:02  \n          inet addr:10."),
    ("route -n", "", 0, "Kernel IP routing table\nDestination"),
    ("nslookup -vc web", "", 1, "nslookup: option -v is unknown or not simulated"),
    ("getent passwd root nosuch", "", 2, "root:x:0:0:"),
])
def test_a_tool_in_a_pod_works_or_says_that_it_does_not(
    lab: TrafficLab, line: str, stdin: str, code: int, begin: str
) -> None:
    tool, *arguments = line.split()
    found, text = lab.ask(*arguments, tool=tool, stdin=stdin)
    assert (found, text[: len(begin)]) == (code, begin)


def test_dig_prints_the_parts_that_are_asked_for(lab: TrafficLab) -> None:
    def dig(*words: str) -> str:
        return lab.ask("@10.0.0.1", "worker-2", *words, tool="dig", image="nicolaka/netshoot")[1]

    assert dig("+short") == "10.0.0.22\n" and dig("+noall", "+answer") == "worker-2.\t\t30\tIN\tA\t10.0.0.22\n"
    assert "ANSWER SECTION" in dig("+nostats") and "Query time" not in dig("+nostats") and "Query time" in dig()
    assert "+trace is unknown or not simulated" in dig("+trace") and "several queries" in dig("worker-3")


def test_the_same_seed_chooses_the_same_pods() -> None:
    def asked(seed: int) -> list[str]:
        lab = TrafficLab(seed)
        lab.rules("10.244.2.2", "10.244.3.2")
        return [lab.who(SERVICE) for _ in range(12)]

    assert asked(1) == asked(1) != asked(2)


def test_orrerys_own_servers_speak_tls(lab: TrafficLab) -> None:
    lab.start("web-c", 2, "docker.io/orrery/oidc-issuer:v1.0.0", "oidc-issuer", "--url=https://issuer.example.com")
    lab.kernel.run_for(SECOND)
    code, token = lab.ask("-sk", "https://10.244.2.3:8443/token?sub=jane")
    assert code == 0 and token.count(".") == 2
    assert lab.ask("-s", "https://10.244.2.3:8443/token?sub=jane")[0] == 60


def test_a_forwarded_request_is_complete_when_its_body_is() -> None:
    reader = RequestReader()
    head = "POST /api HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\n\r\n"
    assert reader.feed(head + "ab") == []
    first, second = reader.feed("é1GET / HTTP/1.1\r\n\r\n")
    assert (first.method, first.body, second.method, second.path) == ("POST", "abé1", "GET", "/")
    assert reader.feed(head.replace("5", str(MAX_BODY + 1)))[0].body == ""
