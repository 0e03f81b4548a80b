"""The terminal's tools print what the real tools print, and the lecture's commands CMD-06 to CMD-08 work unchanged."""

from __future__ import annotations

import re
from collections.abc import Iterator

import orjson
import pytest
from terminal_client import TerminalClient, fresh, shared

from orrery.kernel import SECOND
from orrery.teaching.scenes.manifests import deployment

JOURNAL = re.compile(r"^[A-Z][a-z]{2} \d\d \d\d:\d\d:\d\d (\S+) ([\w-]+)\[\d+\]: (.*)$")
PACKET = re.compile(
    r"^\d\d:\d\d:\d\d\.\d{6} (eth0|lo) +(In |Out) IP (\d+(?:\.\d+){3})\.(\d+) > (\d+(?:\.\d+){3})\.(\d+): "
    r"Flags \[[SFRP.]+\], (seq \d+(:\d+)?, )?(ack \d+, )?win \d+, length \d+$"
)


@pytest.fixture
def terminal() -> Iterator[TerminalClient]:
    yield from shared()


def plain(text: str) -> list[str]:
    return re.sub(r"\x1b\[[0-9;]*m", "", text).splitlines()


@pytest.mark.integration
def test_cmd_06_follows_the_audit_log_of_the_local_api_server() -> None:
    terminal = fresh()
    terminal.stream('tail -f /var/log/audit.log | grep "Pod"')
    terminal.simulation.actions.apply([deployment("web", replicas=4)])
    terminal.wait(10)
    terminal.interrupt()
    entries = [orjson.loads(line) for line in plain(terminal.printed)]
    assert entries and all(entry["kind"] == "Event" for entry in entries)
    assert any(entry["objectRef"]["resource"] == "pods" and entry["level"] == "Request" for entry in entries)


@pytest.mark.integration
def test_cmd_07_follows_the_kubelets_journal() -> None:
    terminal = fresh(host="worker-1")
    terminal.stream("journalctl --merge -u kubelet -f")
    terminal.simulation.actions.apply([deployment("web", replicas=4)])
    terminal.wait(10)
    terminal.interrupt()
    lines = plain(terminal.printed)
    found = [match for line in lines if (match := JOURNAL.match(line))]
    assert len(found) == len(lines) and {match[2] for match in found} == {"kubelet"}
    said = "\n".join(match[3] for match in found)
    assert '"SyncLoop ADD" source="api" pods=["default/web-' in said
    assert '"SyncLoop (PLEG): event for pod" pod="default/web-' in said and '"Type":"ContainerStarted"' in said
    assert all(re.match(r"[IWEF]\d{4} \d\d:\d\d:\d\d\.\d{6} +\d+\] ", match[3]) for match in found)


def test_cmd_08_shows_each_message_over_a_port_and_counts_them(terminal: TerminalClient) -> None:
    terminal.stream("tcpdump -i any port 6443 -n", seconds=6)
    lines = terminal.interrupt().splitlines()
    assert lines[:3] == [
        "tcpdump: data link type LINUX_SLL2",
        "tcpdump: verbose output suppressed, use -v[v]... for full protocol decode",
        "listening on any, link-type LINUX_SLL2 (Linux cooked v2), snapshot length 262144 bytes",
    ]
    packets = [match for line in lines[3:-3] if (match := PACKET.match(line))]
    assert packets and len(packets) == len(lines) - 6
    assert all("6443" in (match[4], match[6]) for match in packets)
    assert all("10.0.0.11" in (match[3], match[5]) for match in packets)
    count = len(packets)
    assert lines[-3:] == [
        f"{count} packets captured", f"{count} packets received by filter", "0 packets dropped by kernel"
    ]


def test_tcpdump_filters_packets(terminal: TerminalClient) -> None:
    out = terminal.run("tcpdump -i any -n -c 4 tcp port 2380 and src host cp-2", limit_s=60)
    packets = [match for line in out.splitlines() if (match := PACKET.match(line))]
    assert len(packets) == 4 and all(match[3] == "10.0.0.12" and match[6] == "2380" for match in packets)
    assert "syntax error" in terminal.run("tcpdump port") and "unknown host 'moon'" in terminal.run("tcpdump host moon")


def test_journalctl_shows_a_missing_unit_from_another_host_and_says_so(terminal: TerminalClient) -> None:
    terminal.run("ssh lb")
    note, *lines = plain(terminal.run("journalctl -u kubelet -n 4"))
    terminal.run("exit")
    found = [match for line in lines if (match := JOURNAL.match(line))]
    nodes = ("cp-1", "cp-2", "cp-3", "worker-1", "worker-2", "worker-3", "worker-4")
    assert note.startswith(f"-- lb does not run kubelet: showing the journals of {', '.join(nodes)}")
    assert found and {match[1] for match in found} <= set(nodes)


def test_journalctl_filters_by_unit_time_priority_and_text(terminal: TerminalClient) -> None:
    assert plain(terminal.run("journalctl -u etcd -u kube-apiserver -o cat -n 1 2>/dev/null")) != []
    assert terminal.run("journalctl -u nothing-of-the-kind") == "-- No entries --\n"
    assert terminal.run("journalctl --since '-1s' -p err") == "-- No entries --\n"
    note, *lines = plain(terminal.run("journalctl --merge -u kube-scheduler -g leader"))
    assert "no systemd unit" in note and all("leader" in line for line in lines)
    first = orjson.loads(terminal.run("journalctl -u kube-apiserver -o json -n 1 2>/dev/null"))
    assert first["_HOSTNAME"] == "cp-1" and first["_SYSTEMD_UNIT"] == "kube-apiserver.service"
    assert "Failed to parse timestamp: soon" in terminal.run("journalctl --since soon")


@pytest.mark.integration
def test_systemctl_stops_and_starts_a_service_and_the_journal_records_it() -> None:
    terminal = fresh(host="worker-1")
    assert "Active: active (running) since Thu 2026-01-01" in "\n".join(plain(terminal.run("systemctl status kubelet")))
    assert terminal.run("systemctl stop kubelet; systemctl is-active kubelet") == "inactive\n"
    assert "inactive (dead)" in terminal.run("systemctl status kubelet")
    terminal.run("systemctl start kubelet")
    terminal.wait(3)
    said = plain(terminal.run("journalctl -u kubelet -n 8 -t systemd"))
    assert [JOURNAL.match(line)[3] for line in said][-3:] == [  # type: ignore[index]
        "kubelet.service: Deactivated successfully.",
        "Stopped kubelet.service - kubelet: The Kubernetes Node Agent.",
        "Started kubelet.service - kubelet: The Kubernetes Node Agent.",
    ]
    assert "Unit nothing.service could not be found." in terminal.run("systemctl status nothing")


@pytest.mark.integration
def test_crictl_queries_the_container_runtime_over_cri() -> None:
    terminal = fresh(host="worker-1")
    terminal.simulation.actions.apply([deployment("web", replicas=8)])
    terminal.wait(15)
    header, *rows = terminal.run("crictl ps").splitlines()
    assert " ".join(header.split()) == "CONTAINER IMAGE CREATED STATE NAME ATTEMPT POD ID POD NAMESPACE"
    assert all("Running" in row for row in rows) and {row.split()[6] for row in rows} == {"web", "kube-proxy"}
    assert len(terminal.run("crictl pods -q").split()) == len(rows)
    assert "nginx" in terminal.run("crictl images")
    terminal.run("ssh lb")
    assert "has no container runtime; try ssh cp-1" in terminal.run("crictl ps")


def test_ls_lists_the_etcd_files_on_the_simulated_disk(terminal: TerminalClient) -> None:
    assert plain(terminal.run("ls /var/lib/etcd /var/lib/etcd/member"))[-1].split() == [
        "snap",
        "wal",
    ] or "wal" in terminal.run("ls /var/lib/etcd/member")
    total, first, *_ = plain(terminal.run("ls -l /var/lib/etcd/member/wal"))
    assert re.fullmatch(r"total \d+", total)
    assert re.fullmatch(r"-rw------- 1 root root \d+ Jan  1 \d\d:\d\d 0{16}-0{16}\.wal", first)
    assert "cannot access '/none': No such file or directory" in terminal.run("ls /none")
    assert "/var/log/audit.log is on cp-1" in terminal.run("ssh worker-1 ls /var/log/audit.log")


def test_text_tools_behave_as_on_linux(terminal: TerminalClient) -> None:
    terminal.run("cat > t.txt <<E\npear\napple\nApple\napple\nE")
    assert terminal.run("sort t.txt | uniq -c | head -1") == "      1 Apple\n"
    assert terminal.run("grep -in apple t.txt | cat") == "2:apple\n3:Apple\n4:apple\n"
    assert terminal.run("grep -vc apple t.txt; grep -o 'p*' t.txt | wc -l") == "2\n4\n"
    assert terminal.run("tail -n 2 t.txt; head -n 1 t.txt") == "Apple\napple\npear\n"
    assert terminal.run("wc t.txt") == " 4  4 23 t.txt\n"
    assert terminal.run("tail -n +3 t.txt | tee u.txt | cat -n") == "     1\tApple\n     2\tapple\n"
    assert terminal.run("cat u.txt") == "Apple\napple\n"
    assert "tail: cannot open 'none' for reading: No such file or directory" in terminal.run("tail none")
    assert terminal.run("grep pear t.txt") == "\x1b[01;31mpear\x1b[0m\n"


def test_commands_show_the_hosts_addresses_time_and_ports(terminal: TerminalClient) -> None:
    assert "inet 10.0.0.11/24 brd 10.0.0.255 scope global eth0" in terminal.run("ip addr")
    assert re.match(r"Thu Jan  1 00:\d\d:\d\d UTC 2026\n", terminal.run("date"))
    assert re.search(r"up \d+ min", terminal.run("uptime"))
    assert re.search(r"LISTEN +0 +4096 +\*:6443 +\*:\*", terminal.run("ss -ltn"))
    assert "10.0.0.21\tworker-1" in terminal.run("cat /etc/hosts")
    assert terminal.run("whoami; pwd; cd /var/log; pwd; cd") == "root\n/root\n/var/log\n"


@pytest.mark.integration
def test_ping_measures_round_trips_and_reports_lost_packets() -> None:
    terminal = fresh()
    out = terminal.run("ping -c 3 worker-1")
    assert out.startswith("PING worker-1 (10.0.0.21) 56(84) bytes of data.\n")
    assert len(re.findall(r"icmp_seq=\d ttl=64 time=[\d.]+ ms", out)) == 3
    assert "3 packets transmitted, 3 received, 0% packet loss" in out and "rtt min/avg/max/mdev = " in out
    terminal.simulation.actions.fault("cut-link", a="cp-1", b="worker-1")
    assert "2 packets transmitted, 0 received, 100% packet loss" in terminal.run("ping -c 2 worker-1")
    assert "Connection timed out" in terminal.run("ssh worker-1")


def test_curl_requests_are_anonymous(terminal: TerminalClient) -> None:
    assert terminal.run("curl -k https://k8s-api:6443/healthz").strip() == "ok"
    assert '"reason": "Forbidden"' in terminal.run("curl -ks https://cp-1:6443/api/v1/pods")
    assert "Couldn't connect to server" in terminal.run("curl -k https://worker-1:6443/healthz")


@pytest.mark.integration
def test_curl_reaches_a_service_and_tcpdump_shows_the_translated_addresses() -> None:
    terminal = fresh()
    terminal.run("kubectl create deployment web --image=gcr.io/google-samples/hello-app:1.0")
    terminal.run("kubectl expose deployment web --port=80 --target-port=8080 --type=NodePort")
    terminal.run("kubectl run c --image=curlimages/curl -- sleep infinity")
    terminal.wait(10)
    address, port = terminal.run(
        "kubectl get svc web -o jsonpath='{.spec.clusterIP} {.spec.ports[0].nodePort}'"
    ).split()
    assert "Hostname: web-" in terminal.run(f"curl -m 1 {address}"), "control planes run kube-proxy too"
    script = f"for i in 1 2 3; do curl -s {address}; sleep 1; done"
    assert terminal.run(f"kubectl exec c -- sh -c '{script}'").count("Hostname: web-") == 3
    terminal.run("kubectl rollout status -n kube-system deployment/coredns")
    assert "Hostname: web-" in terminal.run("kubectl exec c -- curl http://web")
    terminal.run("ssh worker-1")
    assert "Hostname: web-" in terminal.run(f"curl {address}")
    listener = TerminalClient(terminal.simulation, host="worker-1")
    listener.stream("tcpdump -n -i any port 8080 or port 80")
    terminal.run("ssh client")
    assert "Hostname: web-" in terminal.run(f"curl worker-1:{port}")
    assert "awaiting response... 200 OK\nLength: " in terminal.run(f"wget -O- worker-1:{port}")
    assert "succeeded!" in terminal.run("nc -zv cp-1 6443") and "refused" in terminal.run("nc -zv worker-1 6443")
    packets = listener.interrupt()
    assert re.search(r"IP 10\.0\.0\.21\.\d+ > 10\.244\.\d+\.2\.8080: Flags \[S\]", packets), packets


@pytest.mark.integration
def test_a_component_runs_as_long_as_its_manifest_is_there() -> None:
    terminal = fresh(host="cp-1")
    assert "- --name=cp-1\n" in terminal.run("cat /etc/kubernetes/manifests/etcd.yaml")
    shown = terminal.run("kubectl describe pod etcd-cp-1 -n kube-system")
    assert "etcd.advertise-client-urls: https://10.0.0.11:2379\n" in shown
    assert "/var/lib/etcd from etcd-data (rw)" in shown
    terminal.run("mv /etc/kubernetes/manifests/*.yaml /tmp; sleep 30", limit_s=60)
    assert terminal.run("systemctl is-active etcd kube-apiserver 2>/dev/null") == "inactive\ninactive\n"
    pods = terminal.run("kubectl get pods -n kube-system")
    assert "etcd-cp-1" not in pods and "etcd-cp-2" in pods
    terminal.run("mv /tmp/*.yaml /etc/kubernetes/manifests; sleep 15", limit_s=60)
    assert "is healthy" in terminal.run("etcdctl endpoint health")
    assert terminal.run("kubectl get pod etcd-cp-1 -n kube-system --no-headers").split()[1:3] == ["1/1", "Running"]


@pytest.mark.integration
def test_a_hung_component_is_restarted_by_its_liveness_probe() -> None:
    terminal = fresh(host="cp-1")
    kernel, pod = terminal.simulation.kernel, "kubectl get pod kube-scheduler-cp-2 -n kube-system --no-headers"
    assert "http-get https://127.0.0.1:probe-port/livez delay=10s timeout=15s period=10s #success=1 #failure=8" in (
        terminal.run("kubectl describe pod kube-scheduler-cp-2 -n kube-system")
    )
    terminal.simulation.actions.fault("hang-process", component="cp-2/kube-scheduler")
    kernel.run_for(60 * SECOND)
    assert terminal.run(pod).split()[1:4] == ["0/1", "Running", "0"]
    kernel.run_for(70 * SECOND)
    assert terminal.run(pod).split()[1:4] == ["1/1", "Running", "1"]


def test_static_pods_are_found_by_the_node_names_of_the_lecture(
    terminal: TerminalClient,
) -> None:
    etcdctl = "etcdctl --endpoints=https://127.0.0.1:2379 endpoint health"
    note, answer = terminal.run(f"kubectl exec -n kube-system etcd-master2 -- {etcdctl}").splitlines()
    assert note == "-- master2 is called cp-2 in this cluster: using the static Pod on cp-2 --"
    assert answer.startswith("https://127.0.0.1:2379 is healthy")
    assert "2/2" not in terminal.run("kubectl get pod pods/kube-scheduler-master1 -n kube-system")
    assert 'pods "etcd-master9" not found' in terminal.run("kubectl get pod etcd-master9 -n kube-system")
    assert terminal.run("kubectl exec -n kube-system etcd-cp-1 -- etcdctl get etcd-master1") == ""
    terminal.run("ssh master3")
    assert terminal.run("hostname") == "cp-3\n"
    terminal.run("ssh cp-1")
