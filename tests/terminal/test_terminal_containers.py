"""What tutorials do in containers: download and install something, share files with the node, read logs."""

import re
from collections.abc import Iterator

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation


@pytest.fixture(scope="module")
def terminal() -> Iterator[TerminalClient]:
    config = default_config()
    one_node = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1])
    client = TerminalClient(Simulation(7, one_node))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=60)
    yield client


def start(terminal: TerminalClient, name: str, spec: str, *, seconds: int = 8) -> None:
    """Runs a Pod with this spec, in JSON without quotes."""
    terminal.run(f"cat > {name}.yaml <<'END'\napiVersion: v1\nkind: Pod\nmetadata: {{name: {name}}}\nspec: {spec}\nEND")
    assert f"pod/{name} created" in terminal.run(f"kubectl apply -f {name}.yaml")
    terminal.wait(seconds)


@pytest.mark.integration
def test_a_container_can_download_a_page_and_install_a_program(terminal: TerminalClient) -> None:
    start(terminal, "web", """
  initContainers:
  - {name: get, image: busybox, command: [wget, -O, /site/index.html, "http://info.cern.ch"],
     volumeMounts: [{name: site, mountPath: /site}]}
  containers: [{name: web, image: nginx, volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]}]
  volumes: [{name: site, emptyDir: {}}]""")
    assert "info.cern.ch" in terminal.run("kubectl exec web -- curl -s localhost")
    assert "not found" in terminal.run("kubectl exec web -- ps")
    assert "Unable to locate package procps" in terminal.run("kubectl exec web -- apt-get install -y procps")
    terminal.run("kubectl exec web -- sh -c 'apt-get update && apt-get install -y procps'")
    shown = terminal.run("kubectl exec web -- ps aux")
    assert "%CPU %MEM" in shown and "nginx: master process" in shown


@pytest.mark.integration
def test_nginx_needs_its_upstream_and_websites_have_only_a_front_page(terminal: TerminalClient) -> None:
    start(terminal, "front", "{containers: [{name: a, image: 'gcr.io/google-samples/hello-frontend:1.0'}]}", seconds=20)
    assert 'host not found in upstream "hello" in' in terminal.run("kubectl logs front")
    assert re.search("Error|CrashLoopBackOff", terminal.run("kubectl get pod front"))
    terminal.run("kubectl run hello --image=nginx --port=80 --expose")
    terminal.wait(40)
    ask = "kubectl exec front -- curl -si"
    assert "Welcome to nginx" in terminal.run(f"{ask} localhost")
    assert "HTTP/1.1 404" in terminal.run(f"{ask} localhost/none")
    assert "HTTP/1.1 405" in terminal.run(f"{ask} -d a=b localhost")
    for line in (f"{ask} -O", "curl -sO", "wget -q"):
        printed = terminal.run(f"{line} http://example.com/a.tgz || echo code $?")
        assert "/a.tgz is not simulated" in printed and re.search("code [1-9]", printed)


def test_without_a_way_out_nothing_is_installed(terminal: TerminalClient) -> None:
    start(terminal, "shut", "{containers: [{name: a, image: alpine, command: [sleep, inf]}]}")
    policy = "{podSelector: {matchLabels: {closed: y}}, policyTypes: [Egress]}"
    terminal.run(f"cat > p.yaml <<'END'\napiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\n"
                 f"metadata: {{name: closed}}\nspec: {policy}\nEND")
    terminal.run("kubectl apply -f p.yaml")
    assert "Installing curl" in terminal.run("kubectl exec shut -- apk add curl")
    terminal.run("kubectl label pod shut closed=y")
    terminal.wait(2)
    assert "jq (no such package)" in terminal.run("kubectl exec shut -- apk add jq", limit_s=90)


def test_pods_see_the_files_of_their_node(terminal: TerminalClient) -> None:
    for line in ("ssh worker-1", "mkdir /mnt/shop", "echo apples > /mnt/shop/list"):
        terminal.run(line)
    start(terminal, "files", """
  containers:
  - {name: a, image: busybox, command: [sh, -c, "cat /n/list; cp /n/list /n/new"],
     volumeMounts: [{name: n, mountPath: /n}]}
  volumes: [{name: n, hostPath: {path: /mnt/shop}}]""")
    assert terminal.run("cat /mnt/shop/new") == "apples\n"
    assert "File exists" in terminal.run("mkdir /mnt/shop")
    terminal.run("exit")
    assert "apples" in terminal.run("kubectl logs files")


@pytest.mark.integration
def test_an_image_can_be_mounted_in_part_and_a_last_line_needs_no_end(terminal: TerminalClient) -> None:
    start(terminal, "part", """
  restartPolicy: Never
  containers:
  - {name: a, image: busybox, command: [sh, -c, "printf %s $(cat /v/file)"],
     volumeMounts: [{name: v, mountPath: /v, subPath: dir}]}
  volumes: [{name: v, image: {reference: "quay.io/crio/artifact:v2"}}]""")
    assert terminal.run("kubectl logs part") == "1\n"


def test_files_of_a_volume_change_together_through_a_link(terminal: TerminalClient) -> None:
    terminal.run("kubectl create configmap fruit --from-literal=pear=green")
    start(terminal, "linked", """
  containers: [{name: a, image: busybox, command: [sleep, inf], volumeMounts: [{name: f, mountPath: /f}]}]
  volumes: [{name: f, configMap: {name: fruit, items: [{key: pear, path: green/pear}]}}]""")
    assert terminal.run("kubectl exec linked -- ls /f") == "green\n"
    lines = terminal.run("kubectl exec linked -- ls -laR /f").splitlines()
    assert lines[5].partition("..data -> ..2026_01_01_")[1] and lines[6].endswith("green -> ..data/green")
    assert lines[-1].endswith("pear") and lines[-1].startswith("-rw-r--r--")
    assert terminal.run("kubectl exec linked -- cat /f/..data/green/pear") == "green"
    assert terminal.run("kubectl exec linked -- find /f -type f -exec cat {} ';'") == "green"


@pytest.mark.integration
def test_the_example_driver_of_the_tutorials_offers_devices(terminal: TerminalClient) -> None:
    terminal.run("kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default")
    start(terminal, "driver", """
  containers:
  - {name: plugin, image: "registry.k8s.io/dra-example-driver/dra-example-driver:v0.2.0",
     command: [dra-example-kubeletplugin], securityContext: {privileged: true}}""")
    assert "gpu.example.com" in terminal.run("kubectl get resourceslices")
    objects = """apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu.example.com}
spec: {selectors: [{cel: {expression: "device.driver == 'gpu.example.com'"}}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: one}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}"""
    terminal.run(f"cat > claim.yaml <<'END'\n{objects}\nEND")
    terminal.run("kubectl apply -f claim.yaml")
    start(terminal, "user", """
  containers: [{name: a, image: ubuntu, command: [bash, -c, "export; sleep inf"], resources: {claims: [{name: gpu}]}}]
  resourceClaims: [{name: gpu, resourceClaimName: one}]""")
    assert 'declare -x GPU_DEVICE_0="gpu-0"' in terminal.run("kubectl logs user")


def test_curl_finds_files_in_the_working_directory(terminal: TerminalClient) -> None:
    start(terminal, "asker", "{containers: [{name: a, image: nginx}]}")
    ask = "cd /var/run/secrets/kubernetes.io/serviceaccount; curl --cacert ca.crt https://kubernetes.default/livez"
    assert terminal.run(f"kubectl exec asker -- sh -c '{ask}'") == "ok"


@pytest.mark.integration
def test_the_tools_of_the_service_debugging_tutorial(terminal: TerminalClient) -> None:
    terminal.run("kubectl create deployment hostnames --image=registry.k8s.io/serve_hostname")
    terminal.run("kubectl expose deployment hostnames --port=80 --target-port=9376")
    start(terminal, "box", "{containers: [{name: a, image: busybox, command: [sleep, inf]}]}")
    pod = terminal.run("kubectl get pods -l app=hostnames -o name").removeprefix("pod/")
    ip = terminal.run("kubectl get service hostnames -o jsonpath={.spec.clusterIP}")
    assert terminal.run("kubectl exec box -- wget -qO- hostnames") == pod
    assert terminal.run("kubectl exec box -- nc -zv hostnames 80") == f"hostnames ({ip}:80) open\n"
    assert "Connected to hostnames" in terminal.run("kubectl exec box -- telnet hostnames 80")
    assert "'index.html' saved" in terminal.run("kubectl exec box -- wget hostnames")
    assert "wget: can't open 'index.html': File exists" in terminal.run("kubectl exec box -- wget hostnames")
    twice = terminal.run("kubectl exec box -- sh -c 'cd /tmp; wget hostnames; wget hostnames'")
    assert twice.count("'index.html' saved") == twice.count("File exists") == 1
    assert terminal.run("kubectl exec box -- uname -a").endswith(" x86_64 GNU/Linux\n")
    address = terminal.run("kubectl get pod box -o jsonpath={.status.podIP}")
    printed = terminal.run("kubectl exec box -- wget -qO- box:81")
    assert f"can't connect to remote host ({address}): Connection refused" in printed
    refused = terminal.run("kubectl exec box -- telnet localhost 81")
    assert "telnet: can't connect to remote host (" in refused and "Connection refused" in refused


def test_a_missing_program_gets_the_message_of_the_container_runtime(terminal: TerminalClient) -> None:
    start(terminal, "bare", "{containers: [{name: a, image: nginx}]}")
    printed = terminal.run("kubectl exec bare -- nosuch")
    assert re.match(r'error: Internal error occurred: error executing command in container: failed to exec in '
                    r'container: failed to start exec "[0-9a-f]{64}": OCI runtime exec failed: ', printed)
    assert "Debian" in terminal.run("kubectl exec bare -- cat /etc/os-release")
    assert "<h1>404 Not Found</h1>" in terminal.run("kubectl exec bare -- curl -s localhost/nosuch")


def test_curl_shows_which_flow_schema_a_request_matched(terminal: TerminalClient) -> None:
    uid = terminal.run("kubectl get flowschema probes -o jsonpath='{.metadata.uid}'").strip()
    assert f"x-kubernetes-pf-flowschema-uid: {uid}" in terminal.run("curl -ski https://k8s-api:6443/healthz")


def test_a_client_ends_when_nobody_reads_its_output(terminal: TerminalClient) -> None:
    start(terminal, "brief", "{containers: [{name: a, image: busybox, command: [sleep, inf]}]}")
    printed = terminal.run("kubectl exec brief -- sh -c 'ping 10.0.0.21 | head -2; echo next'").splitlines()
    assert len(printed) == 3 and printed[2] == "next"
    assert not terminal.simulation.kernel.faults.bugs


@pytest.mark.integration
def test_tcpdump_shows_the_packets_of_its_pod_or_node(terminal: TerminalClient) -> None:
    sleeps = "containers: [{name: a, image: nicolaka/netshoot, command: [sleep, inf]}]"
    start(terminal, "watched", "{containers: [{name: a, image: nginx}]}", seconds=1)
    start(terminal, "whole", f"{{hostNetwork: true, {sleeps}}}", seconds=1)
    start(terminal, "nobody", f"{{securityContext: {{runAsUser: 5}}, {sleeps}}}", seconds=1)
    start(terminal, "sniffer", f"{{{sleeps}}}", seconds=15)
    own, web = terminal.run("kubectl get pod sniffer watched -o jsonpath={.items[*].status.podIP}").split()

    def captured(arguments: str) -> str:
        traffic = f"(sleep 1; nslookup kubernetes.default; curl -s {web}) > /dev/null"
        return terminal.run(f"kubectl exec sniffer -- sh -c '{traffic} & tcpdump {arguments}'")

    handshake = rf"IP {own}\.\d+ > {web}\.80: Flags \[S\].*\n.* IP {web}\.80 > {own}\.\d+: Flags \[S\.\].*\n2 packets"
    assert re.search(handshake, captured(f"-nc 2 host {web}"))
    query = rf"IP {own}\.\d+ > 10\.96\.0\.10\.domain: (\d+)\+ A\? kubernetes\.default\S+ \(62\)\n"
    answer = rf".* IP 10\.96\.0\.10\.domain > {own}\.\d+: \1 NXDomain\*- 0/1/0 \(155\)\n2 packets"
    assert re.search(query + answer, captured("-c 2 udp port 53"))
    assert ".6443: Flags" in terminal.run("kubectl exec whole -- tcpdump -c 3 dst port 6443")
    assert "You don't have permission" in terminal.run("kubectl exec nobody -- tcpdump")
    assert "cni0: No such device" in terminal.run("kubectl exec sniffer -- tcpdump -i cni0")
    assert "syntax error" in terminal.run("kubectl exec sniffer -- tcpdump port")
    assert "not found" in terminal.run("kubectl exec watched -- tcpdump")


@pytest.mark.integration
def test_checks_of_a_port_tell_open_from_closed_and_blocked(terminal: TerminalClient) -> None:
    start(terminal, "port", "{containers: [{name: a, image: nginx}]}", seconds=1)
    start(terminal, "own", "{containers: [{name: a, image: ghcr.io/acme/shop, command: [sleep, inf]}]}", seconds=1)
    start(terminal, "shoot", "{containers: [{name: a, image: nicolaka/netshoot, command: [sleep, inf]}]}", seconds=15)
    ip = terminal.run("kubectl get pod port -o jsonpath={.status.podIP}")

    def succeed(port: int) -> set[bool]:
        checks = (f"nc -z -w 1 {ip} {port}", *(
            f'timeout 1 bash -c "{opens}/dev/tcp/{ip}/{port}"' for opens in ("echo > ", "<", "exec 3<>")
        ))
        return {
            terminal.run(f"kubectl exec {pod} -- sh -c '{check} && echo open'") == "open\n"
            for pod in ("own", "shoot") for check in checks
        }

    assert succeed(80) == {True}
    assert succeed(81) == {False}
    assert "Connection refused" in terminal.run(f"kubectl exec shoot -- bash -c '</dev/tcp/{ip}/81'")
    assert "no such file" in terminal.run(f"kubectl exec port -- sh -c 'echo > /dev/tcp/{ip}/80'")
    assert "this command is not simulated" in terminal.run("kubectl exec shoot -- tshark -c 1")
    terminal.run("kubectl label pod port closed=yes")
    policy = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: closed}\n"
    terminal.run(f"kubectl apply -f - <<'END'\n{policy}spec: {{podSelector: {{matchLabels: {{closed: 'yes'}}}}}}\nEND")
    terminal.wait(2)
    assert succeed(80) == {False}


def test_clients_of_databases_in_your_own_image_notice_that_no_server_answers(terminal: TerminalClient) -> None:
    start(terminal, "app", "{containers: [{name: a, image: ghcr.io/acme/shop, command: [sleep, inf]}]}", seconds=15)
    ip = terminal.run("kubectl get node worker-1 -o jsonpath={.status.addresses[0].address}")
    for client in (f"psql -h {ip} -c 'select 1'", f"mysql -h {ip} -e 'select 1'", f"redis-cli -h {ip} ping"):
        said = terminal.run(f"kubectl exec app -- {client}")
        assert "connect" in said.lower() and "exit code" in said


@pytest.mark.integration
def test_a_database_in_your_own_image_passes_the_probe_of_its_client(terminal: TerminalClient) -> None:
    probes = ("redis-cli ping", "pg_isready -h 127.0.0.1", "mysqladmin ping -h 127.0.0.1")
    containers = ", ".join(
        f"{{name: c{port}, image: ghcr.io/acme/store, ports: [{{containerPort: {port}}}], "
        f"readinessProbe: {{exec: {{command: [sh, -c, '{probe}']}}}}}}"
        for port, probe in zip((6379, 5432, 3306), probes, strict=True)
    )
    start(terminal, "store", f"{{containers: [{containers}]}}", seconds=30)
    assert "3/3" in terminal.run("kubectl get pod store"), terminal.run("kubectl events --for pod/store")
    printed = terminal.run("kubectl exec store -c c6379 -- sh -c 'pg_isready -h $(hostname -i) && echo up'")
    assert printed == "[orrery] pg_isready is not simulated; it is assumed to succeed\nup\n"
