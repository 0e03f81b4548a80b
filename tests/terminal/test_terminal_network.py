"""Commands of the terminal that show how the network decides."""

import pytest
from apart import booted
from service_lab import POLICY, with_service
from terminal_client import TerminalClient, fresh

pytestmark = pytest.mark.integration

TOKEN = "$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"
API = "https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/default/pods"


def test_rules_connections_and_refusals_can_be_looked_up() -> None:
    terminal = booted(with_service)
    address = terminal.run("kubectl get svc web -o jsonpath='{.spec.clusterIP}'")
    node = terminal.run("kubectl get pod c -o jsonpath='{.spec.nodeName}'")
    assert "Hello" in terminal.run(f"kubectl exec c -- curl -s {address}")
    on_node = TerminalClient(terminal.simulation, host=node)
    assert '-m comment --comment "default/web cluster IP"' in on_node.run("iptables -t nat -S KUBE-SERVICES")
    assert on_node.run("iptables -t nat -S KUBE-NONE") == "iptables: No chain/target/match by that name.\n"
    assert "TIME_WAIT src=10.244." in on_node.run("conntrack -L") and f"dst={address} " in on_node.run("conntrack -L")
    assert "iptables mode here: iptables-save" in on_node.run("ipvsadm -Ln")
    assert on_node.run("iptables-save").count("COMMIT") == 3
    listed = on_node.run("iptables -t nat -nL KUBE-POSTROUTING --line-numbers").splitlines()
    assert listed[0] == "Chain KUBE-POSTROUTING (1 references)"
    assert listed[2] == "1    RETURN     all  --  0.0.0.0/0            0.0.0.0/0            mark match ! 0x4000/0x4000"
    assert "/* default/web cluster IP */ tcp dpt:http\n" in on_node.run("iptables -t nat -L")
    pod, its_node = terminal.run("kubectl get pod -l app=web -o wide --no-headers").split()[5:7]
    terminal.run(f"kubectl exec c -- curl -s {pod}:8080; kubectl exec c -- curl -sk https://10.96.0.1")
    for host in (node, its_node):
        assert "TIME_WAIT" in terminal.run(f"ssh {host} conntrack -L -d {pod}"), "also without a Service"
    assert "[ASSURED]" in on_node.run("conntrack -L -d 10.96.0.1")

    terminal.run(POLICY)
    terminal.wait(2)
    assert "exit code 28" in terminal.run(f"kubectl exec c -- curl -s -m 2 {address}")
    assert "no NetworkPolicy allows this connection to default/web-" in terminal.run("dropped c")
    assert terminal.run("dropped other") == "No dropped connections have been recorded: other\n"
    server = terminal.run("dropped").split()[1]
    assert "default/deny has no rules" in terminal.run(f"ssh {server} journalctl -u kindnetd")


def test_a_node_always_reaches_its_own_pods_and_without_its_plugin_everybody_does() -> None:
    terminal = booted(with_service)
    fields = "jsonpath='{.items[0].status.podIP} {.items[0].spec.nodeName}'"
    ip, node = terminal.run(f"kubectl get pod -l app=web -o {fields}").split()
    terminal.run(POLICY)
    terminal.wait(2)
    other = "worker-1" if node != "worker-1" else "worker-2"
    near, far = (TerminalClient(terminal.simulation, host=host) for host in (node, other))
    assert "Hello" in near.run(f"curl -m 1 {ip}:8080") and "timed out" in far.run(f"curl -m 1 {ip}:8080")
    terminal.simulation.actions.fault("hang-process", component=f"{node}/kindnetd")
    assert "timed out" in far.run(f"curl -m 1 {ip}:8080")
    terminal.simulation.actions.fault("crash-process", component=f"{node}/kindnetd")
    assert "Hello" in far.run(f"curl -m 1 {ip}:8080"), "kindnet lets packets through while nothing decides"
    terminal.simulation.actions.fault("restart-process", component=f"{node}/kindnetd")
    terminal.wait(5)
    assert "timed out" in far.run(f"curl -m 1 {ip}:8080")


def test_a_pod_calls_the_api_with_its_token() -> None:
    terminal = booted(with_service)
    ask = f"kubectl exec c -- sh -c 'curl -sk -H \"Authorization: Bearer {TOKEN}\" {API}'"
    assert "system:serviceaccount:default:default" in terminal.run(ask)
    terminal.run("kubectl create rolebinding view --clusterrole=view --serviceaccount=default:default")
    terminal.wait(1)
    assert '"kind": "PodList"' in terminal.run(ask)
    assert '"code": 401' in terminal.run(f"kubectl exec c -- sh -c 'curl -sk -H \"Authorization: Bearer bad\" {API}'")
    assert '"kind": "PodList"' in terminal.run(ask.replace("curl -sk -H", "wget -qO- --no-check-certificate --header"))


def test_kube_proxy_reads_its_configmap_when_it_is_restarted() -> None:
    terminal = fresh(host="worker-1")
    assert "mode: iptables" in terminal.run("kubectl get configmap kube-proxy -n kube-system -o yaml")

    def change(mode: str) -> None:
        patch = '{"data":{"config.conf":"mode: ' + mode + '"}}'
        terminal.run(f"kubectl patch configmap kube-proxy -n kube-system -p '{patch}'")
        terminal.run("systemctl restart kube-proxy")
        terminal.wait(4)

    change("nftables")
    assert terminal.run("nft list tables") == "table ip kube-proxy\n"
    change("ipvs")
    assert "TCP  10.96.0.1:443 rr" in terminal.run("ipvsadm -Ln")
    assert "--match-set KUBE-CLUSTER-IP dst,dst -j KUBE-MARK-MASQ" in terminal.run("iptables -t nat -S KUBE-SERVICES")
    assert "-j KUBE-NODE-PORT\n" in terminal.run("iptables-save") and "-TCP" not in terminal.run("iptables-save")
    listed = terminal.run("ipset list KUBE-CLUSTER-IP")
    assert "Type: hash:ip,port\n" in listed and "References: 3\n" in listed and "\n10.96.0.1,tcp:443\n" in listed
    assert terminal.run("ipset list").count("Members:") == len(terminal.run("ipset list -n").split()) == 17
    assert "does not exist" in terminal.run("ipset list NONE") and "only list" in terminal.run("ipset")
    change("ipvs\\niptables: {masqueradeAll: true}")
    assert "! -s" not in terminal.run("iptables -t nat -S KUBE-SERVICES")
    change("ipv5")
    assert 'Invalid value: "ipv5": must be iptables,ipvs,nftables or blank' in terminal.run("journalctl -u kube-proxy")
    assert "TCP  10.96.0.1:443 rr" in terminal.run("ipvsadm -Ln"), "the old rules stay"


def test_an_external_ip_works_from_outside_only_if_it_leads_to_a_node() -> None:
    terminal = booted(with_service)
    node = terminal.run("kubectl get node worker-1 -o jsonpath='{.status.addresses[0].address}'")
    outside = TerminalClient(terminal.simulation, host="client")
    assert "Hello" not in outside.run(f"curl -m 1 {node}")
    patch = '{"spec":{"externalIPs":["198.51.100.7","' + node + '"]}}'
    terminal.run(f"kubectl patch svc web -p '{patch}'")
    terminal.wait(2)
    assert "Hello" in outside.run(f"curl -m 1 {node}") and "Hello" not in outside.run("curl -m 1 198.51.100.7")
    assert "Hello" in terminal.run("kubectl exec c -- curl -s -m 1 198.51.100.7")
    assert "Hello" in terminal.run("ssh worker-2 curl -m 1 198.51.100.7")

    assert outside.run(f"ip route add 198.51.100.0/24 via {node}") == ""
    assert f"198.51.100.0/24 via {node} dev eth0" in outside.run("ip route")
    assert "Hello" in outside.run("curl -m 1 198.51.100.7") and "timed out" in outside.run("curl -m 1 198.51.100.8")
    for wrong, problem in ((f"198.51.100.0/24 via {node}", "File exists"), (f"a via {node}", "valid prefix"),
                           ("1.1.1.1 via 9.9.9.9", "invalid gateway"), ("1.1.1.1", "Usage")):
        assert problem in outside.run(f"ip route add {wrong}")
    outside.run("ip route del 198.51.100.0/24")
    assert "Hello" not in outside.run("curl -m 1 198.51.100.7")


def test_a_host_port_leads_to_the_pod() -> None:
    terminal = fresh()
    terminal.run("""kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: worker-2
  containers:
    - {name: web, image: "gcr.io/google-samples/hello-app:1.0", ports: [{containerPort: 8080, hostPort: 8000}]}
EOF""")
    terminal.wait(8)
    terminal.run("ssh client")
    assert "Hostname: web" in terminal.run("curl -m 2 worker-2:8000")
    assert "Couldn't connect" in terminal.run("curl -m 2 worker-1:8000")


def test_kubelet_and_kube_proxy_tell_their_machine_how_they_work() -> None:
    terminal = booted(with_service)
    terminal.run("ssh worker-1")
    assert terminal.run("curl -s http://localhost:10249/proxyMode") == "iptables"
    metrics = terminal.run("curl -s http://localhost:10249/metrics")
    assert 'kubeproxy_sync_proxy_rules_duration_seconds_count{ip_family="IPv4"}' in metrics
    assert terminal.run("curl -s http://localhost:10248/healthz") == "ok"
    terminal.run("systemctl stop kubelet")
    assert "curl: (7)" in terminal.run("curl -sS http://localhost:10248/healthz")
    terminal.run("exit")
    assert "curl: (" in terminal.run("curl -sS http://worker-1:10249/proxyMode")


def test_ssh_runs_a_whole_command_line_on_the_other_host() -> None:
    terminal = fresh()
    line = "ssh worker-1 'mkdir -p /mnt/a && hostname > /mnt/a/name; cat /mnt/*/name'; hostname"
    assert terminal.run(line) == "worker-1\ncp-1\n"
