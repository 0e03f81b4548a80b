"""Examples of the Kubernetes documentation: the guestbook, a work queue in Redis, signals between containers."""

import re
from dataclasses import replace

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.node.containerd.forwarding import to_containers
from orrery.run.simulation import Simulation

SAMPLES = "us-docker.pkg.dev/google-samples/containers/gke"


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config()
    config = config.replace(control_planes=config.control_planes[:1], workers=(replace(config.workers[0], cpu="6"),))
    client = TerminalClient(Simulation(7, config))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=60)
    for name, image in (("redis-follower", f"{SAMPLES}/gb-redis-follower:v2"), ("redis-leader", "redis:6.0.5"),
                        ("redis", "redis:6.0.5"), ("frontend", f"{SAMPLES}/gb-frontend:v5")):
        port = 6379 if "redis" in name else 80
        client.run(f"kubectl run {name} --image {image}; kubectl expose pod {name} --port {port}")
    client.wait(30)
    return client


def guestbook(terminal: TerminalClient, query: str) -> str:
    return terminal.run(f"kubectl exec frontend -- curl -s 'frontend/guestbook.php?{query}'", limit_s=60).strip()


@pytest.mark.integration
def test_nodetool_lists_the_ring(terminal: TerminalClient) -> None:
    terminal.run("kubectl run ring --image gcr.io/google-samples/cassandra:v13 --env CASSANDRA_RACK=r1")
    terminal.run("kubectl wait pod/ring --for=condition=Ready --timeout=90s", limit_s=95)
    last = terminal.run("kubectl exec ring -- nodetool status").splitlines()[-1]
    assert re.fullmatch(r"UN +10\.244\S+ +\S+ KiB +32 +100\.0% +[0-9a-f-]{36} +r1", last)


def test_cassandra_logs_its_start_and_the_drain_of_its_hook(terminal: TerminalClient) -> None:
    hook = "lifecycle: {preStop: {exec: {command: [/bin/sh, -c, nodetool drain]}}}"
    spec = f"{{containers: [{{name: db, image: 'gcr.io/google-samples/cassandra:v13', {hook}}}]}}"
    terminal.run(f"kubectl apply -f - <<END\n{{apiVersion: v1, kind: Pod, metadata: {{name: db}}, spec: {spec}}}\nEND")
    terminal.wait(40)
    *_, ready, begun, drained = terminal.run("kubectl delete pod db --wait=false; kubectl logs -f db").splitlines()
    assert "listening for CQL clients" in ready and "DRAINING" in begun and drained.endswith(" DRAINED")
    assert "FailedPreStopHook" not in terminal.run("kubectl get events")


def test_hello_app_logs_its_requests(terminal: TerminalClient) -> None:
    terminal.run(f"kubectl run hello --image {SAMPLES}/hello-app:1.0; sleep 5")
    terminal.run("kubectl exec hello -- wget -qO- 'localhost:8080/shop?a=b'")
    lines = re.findall(r"\d{4}/\d\d/\d\d \d\d:\d\d:\d\d (.*)", terminal.run("kubectl logs hello"))
    assert lines == ["Server listening on port 8080", "Serving request: /shop"]


def test_ubuntu_has_ps_to_debug_other_containers(terminal: TerminalClient) -> None:
    terminal.run("kubectl run idle --image=busybox -- sleep 999; sleep 5")
    terminal.run("kubectl debug idle --image=ubuntu --target=idle -c look -- ps ax")
    terminal.wait(10)
    assert "sleep 999" in terminal.run("kubectl logs idle -c look")


@pytest.mark.integration
def test_the_guestbook_writes_to_the_leader_and_reads_from_the_follower(terminal: TerminalClient) -> None:
    follower = "kubectl exec redis-follower -- redis-cli"
    assert guestbook(terminal, "cmd=get") == '{"data": ""}'
    assert guestbook(terminal, "cmd=set&value=hi%20there") == '{"message": "Updated"}'
    assert guestbook(terminal, "cmd=get") == '{"data": "hi there"}'
    assert "READONLY" in terminal.run(f"{follower} set a b")
    assert "connected_slaves:1" in terminal.run("kubectl exec redis-leader -- redis-cli info replication")

    terminal.run("kubectl delete pod redis-leader; sleep 15")
    assert "master_link_status:down" in terminal.run(f"{follower} info replication")
    assert "Connection refused [tcp://redis-leader:6379]" in guestbook(terminal, "cmd=set&value=lost")
    assert guestbook(terminal, "cmd=get") == '{"data": "hi there"}'

    terminal.run("kubectl run redis-leader --image redis:6.0.5; sleep 12")
    assert guestbook(terminal, "cmd=get") == '{"data": ""}'  # the new leader is empty
    guestbook(terminal, "cmd=set&value=again")
    assert guestbook(terminal, "cmd=get") == '{"data": "again"}'


def test_the_guestbook_reaches_redis_behind_port_forward(terminal: TerminalClient) -> None:
    uid = terminal.run("kubectl get pod frontend -o jsonpath='{.metadata.uid}'").strip()
    machine, written = terminal.simulation.cluster.pods.nodes["worker-1"].machine, list[str]()
    connection = to_containers(machine, uid)(1, 80, written.append)
    assert connection is not None

    async def browse() -> None:
        await connection("GET /guestbook.php?cmd=get HTTP/1.1\r\nHost: localhost\r\n\r\n")

    terminal.simulation.kernel.spawn(browse(), name="browser")
    terminal.wait(1)
    assert '{"data": "' in "".join(written)


def test_a_redis_that_a_script_starts_can_be_a_replica(terminal: TerminalClient) -> None:
    terminal.run("kubectl exec redis -- redis-cli set early bird")
    terminal.run("kubectl run copy --image redis:6.0.5 -- sh -c 'redis-server --replicaof redis 6379'; sleep 5")
    copied = terminal.run("kubectl exec copy -- redis-cli get early")
    terminal.run("kubectl exec redis -- redis-cli del early")
    assert copied == "bird\n" and terminal.run("kubectl exec copy -- redis-cli dbsize") == "0\n"


@pytest.mark.integration
def test_two_workers_share_a_queue_and_end_when_it_is_empty(terminal: TerminalClient) -> None:
    terminal.run("kubectl exec redis -- redis-cli rpush job2 apple banana 'ripe fig'")
    job = (
        "{apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {parallelism: 2, template: {spec: "
        "{restartPolicy: OnFailure, containers: [{name: c, image: gcr.io/mine/job-wq-2}]}}}}"
    )
    terminal.run(f"echo '{job}' | kubectl apply -f -")
    assert "met" in terminal.run("kubectl wait job/work --for=condition=Complete --timeout=90s", limit_s=100)
    log = terminal.run("kubectl logs -l job-name=work --tail=50")
    assert sorted(re.findall("Working on (.*)", log)) == ["apple", "banana", "ripe fig"]
    assert len({*re.findall(r"sessionID: ([0-9a-f-]{36})\n", log)}) == log.count("Queue empty, exiting") == 2
    assert terminal.run("kubectl exec redis -- redis-cli dbsize") == "0\n"


def test_nginx_starts_a_new_worker_on_sighup(terminal: TerminalClient) -> None:
    pod = (
        "{apiVersion: v1, kind: Pod, metadata: {name: pair}, spec: {shareProcessNamespace: true, containers: "
        "[{name: nginx, image: nginx}, {name: shell, image: busybox, command: [sleep, 1h]}]}}"
    )
    terminal.run(f"echo '{pod}' | kubectl apply -f -; sleep 15")
    workers = []
    for command in ("shell -- true", "shell -- kill -HUP 8", "nginx -- nginx -s reload"):
        listed = terminal.run(f"kubectl exec pair -c {command}; kubectl exec pair -c shell -- ps ax")
        assert re.search(r" 8 root .* nginx: master", listed)
        workers += [int(number) for number in re.findall(r"(\d+) 101 .* nginx: worker", listed)]
    assert len(workers) == 3 and workers[0] < workers[1] < workers[2]
    assert not terminal.simulation.kernel.faults.bugs


def main_program(terminal: TerminalClient, pod: str) -> str:
    return terminal.run(f"kubectl exec {pod} -- cat /proc/1/cmdline | tr '\\0' ' '").strip()


@pytest.mark.integration
def test_a_shell_replaces_itself_with_its_last_command(terminal: TerminalClient) -> None:
    scripts = {
        "sleep 1h": "sleep 1h", "echo hi && sleep 2h": "sleep 2h", "exec sleep 3h; echo": "sleep 3h",
        'sh -c "sleep 4h"': "sleep 4h", "sleep 1h; echo": "", 'sh -c "sleep 1h"; echo': "", "sleep 1h | cat": "",
        "trap date TERM; sleep 1h": "", "(exec sleep 1h); echo": "", "sleep 1h & wait": "",
    }
    for number, script in enumerate(scripts):
        terminal.run(f"kubectl run sh-{number} --image=busybox:1.28 -- sh -c '{script}'")
    terminal.wait(10)
    for number, (script, shown) in enumerate(scripts.items()):
        assert main_program(terminal, f"sh-{number}") == (shown or f"sh -c {script}")
    assert terminal.run("kubectl exec sh-0 -- ps").splitlines()[1].split() == ["1", "root", "0:00", "sleep", "1h"]


def test_redis_leaves_root_unless_a_command_replaces_its_entry_point(terminal: TerminalClient) -> None:
    terminal.run("kubectl run own --image redis:6.0.5 --command -- redis-server; sleep 5")
    for pod, user, uid in (("redis", "redis", 999), ("own", "root", 0)):
        script = "apt-get update; apt-get install -y procps; ps aux; grep Uid /proc/1/status /proc/self/status"
        seen = terminal.run(f"kubectl exec {pod} -- sh -c '{script}'", limit_s=60)
        assert re.search(rf"^{user} +1 .* redis-server \*:6379", seen, re.MULTILINE)
        assert re.findall(r"Uid:\s+(\d+)", seen) == [str(uid), "0"]


def test_a_node_has_the_same_tools_in_a_debug_pod_as_over_ssh(terminal: TerminalClient) -> None:
    terminal.run("kubectl debug node/worker-1 --image=busybox --profile=sysadmin -- sleep 999; sleep 5")
    pod = next(name for name in terminal.run("kubectl get pods -o name").split() if "node-debugger" in name)
    over_ssh, in_pod = "ssh worker-1", f"kubectl exec {pod} -- chroot /host"
    rules = terminal.run(f"{in_pod} iptables-save | grep default/redis")
    assert "-A KUBE-SERVICES" in rules and rules == terminal.run(f"{over_ssh} iptables-save | grep default/redis")
    assert "not found" in terminal.run(f"kubectl exec {pod} -- sh -c iptables-save")
    cpus = terminal.run("kubectl get node worker-1 -o jsonpath={.status.capacity.cpu}").strip()
    for way, image in ((over_ssh, "alpine"), (in_pod, "memcached")):
        assert terminal.run(f"{way} nproc") == f"{cpus}\n"
        assert re.search(rf"^CPU\(s\): +{cpus}$", terminal.run(f"{way} lscpu"), re.MULTILINE)
        assert "only list is simulated" in terminal.run(f"{way} ipset create")
        assert image not in terminal.run(f"{way} crictl images")
        assert terminal.run(f"{way} crictl pull {image}", limit_s=60).startswith("Image is up to date for sha256:")
        assert image in terminal.run(f"{way} crictl images")
        for wrong, why in (("nginx:does-not-exist", "code = NotFound"), ("A:b:c", "invalid reference"), ("", "empty")):
            assert why in terminal.run(f"{way} crictl pull {wrong}")
