"""The terminal's simulated kubectl: the lecture's commands, logs, exec, completion, and errors when the API server does
not respond."""

import re
from collections.abc import Iterator

import pytest

from orrery.cluster.config import default_config
from orrery.kernel import SECOND, Task
from orrery.run.simulation import Simulation
from orrery.terminal.command import Invocation
from orrery.terminal.kubectl import complete, kubectl


class KubectlUser:
    """A cluster whose control planes are Nodes, and a user who types kubectl commands."""

    def __init__(self) -> None:
        self.simulation = Simulation(7, default_config())
        self.run_for(3)

    def run_for(self, seconds: float) -> None:
        self.simulation.kernel.run_for(int(seconds * SECOND))

    def invocation(self, line: str, out: list[str], err: list[str]) -> Invocation:
        words = line.split(" -- ")
        arguments = words[0].split() + (["--", *words[1].split()] if len(words) > 1 else [])
        return Invocation(tuple(arguments), self.simulation.cluster.client, out.append, err.append)

    def begin(self, line: str, out: list[str], err: list[str], ends: list[int]) -> Task:
        async def work() -> None:
            ends.append(await kubectl(self.invocation(line, out, err)))

        return self.simulation.cluster.client.spawn(work(), name=line)

    def type(self, line: str) -> tuple[int, str, str]:
        out: list[str] = []
        err: list[str] = []
        ends: list[int] = []
        self.begin(line, out, err, ends)
        for _ in range(400):
            if ends:
                return ends[0], "".join(out), "".join(err)
            self.run_for(0.2)
        raise AssertionError(f"{line} did not end: {out} {err}")

    def tab(self, *words: str) -> list[str]:
        found: list[list[str]] = []

        async def work() -> None:
            found.append(await complete(self.invocation("", [], []), words))

        self.simulation.cluster.client.spawn(work(), name="tab")
        self.run_for(1)
        return found[0]


@pytest.fixture(scope="module")
def user() -> Iterator[KubectlUser]:
    yield KubectlUser()


@pytest.mark.integration
def test_control_plane_nodes_run_no_workload_pods(user: KubectlUser) -> None:
    code, out, _ = user.type("get nodes")
    rows = [row.split() for row in out.splitlines()[1:]]
    assert code == 0 and [row[0] for row in rows][:4] == ["cp-1", "cp-2", "cp-3", "worker-1"]
    assert [row[2] for row in rows[:4]] == ["control-plane"] * 3 + ["<none>"]
    assert "node-role.kubernetes.io/control-plane:NoSchedule" in user.type("describe node cp-1")[1]
    user.type("create deployment spread --image=nginx:1.27 --replicas=6")
    user.type("rollout status deployment/spread")
    assert "cp-" not in user.type("get pods -o jsonpath={.items[*].spec.nodeName}")[1]


def test_the_lectures_commands_work_unchanged(user: KubectlUser) -> None:
    code, out, _ = user.type("get pods -n kube-system")
    names = [row.split()[0] for row in out.splitlines()[1:]]
    components = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
    assert code == 0 and [name[:8] for name in names[:2]] == ["coredns-"] * 2
    assert [name[:11] for name in names[11:18]] == ["kube-proxy-"] * 7
    assert names[2:11] + names[18:] == [f"{component}-cp-{n}" for component in components for n in (1, 2, 3)]
    health = "exec -n kube-system etcd-cp-1 -- etcdctl --endpoints=https://127.0.0.1:2379 endpoint health"
    code, out, _ = user.type(health)
    assert code == 0 and out.startswith("https://127.0.0.1:2379 is healthy: successfully committed proposal")
    assert user.type("get --raw=/healthz") == (0, "ok", "")
    code, _, err = user.type("get endpoints kube-scheduler -n kube-system -o yaml")
    assert code == 1 and 'endpoints "kube-scheduler" not found' in err
    assert "holderIdentity: cp-" in user.type("get lease kube-scheduler -n kube-system -o yaml")[1]


def test_a_mirror_pod_shows_its_process_and_is_recreated_after_deletion(user: KubectlUser) -> None:
    scheduler = user.simulation.kernel.process("cp-2/kube-scheduler")
    scheduler.crash()
    user.run_for(3)
    assert "CrashLoopBackOff" in user.type("get pod kube-scheduler-cp-2 -n kube-system")[1]
    scheduler.start()
    user.run_for(3)
    ready, status, restarts = user.type("get pod kube-scheduler-cp-2 -n kube-system --no-headers")[1].split()[1:4]
    assert (ready, status, restarts) == ("1/1", "Running", "1")
    uid = "get pod etcd-cp-1 -n kube-system -o jsonpath={.metadata.uid}"
    before = user.type(uid)[1]
    assert user.type("delete pod etcd-cp-1 -n kube-system")[0] == 0
    user.run_for(3)
    code, after, _ = user.type(uid)
    assert code == 0 and after != before
    assert user.simulation.kernel.process("cp-1/etcd").restarts == 0


def test_logs_and_exec_go_through_the_kubelet(user: KubectlUser) -> None:
    user.type("run web --image=nginx:1.27")
    user.type("wait --for=condition=Ready pod/web")
    user.run_for(1)
    assert "Configuration complete; ready for start up" in user.type("logs web")[1]
    assert user.type("logs web --tail=1")[1].count("\n") == 1
    assert user.type("exec web -- hostname") == (0, "web\n", "")
    assert user.type("exec web -- false") == (1, "", "command terminated with exit code 1\n")
    code, _, err = user.type("exec web -- nonsense")
    assert code == 1 and 'exec: "nonsense": executable file not found in $PATH' in err
    code, _, err = user.type("exec -n kube-system kube-apiserver-cp-1 -- ls")
    assert code == 1 and "executable file not found" in err


@pytest.mark.integration
def test_the_log_of_the_container_that_ended_last_is_shown(user: KubectlUser) -> None:
    user.type("run crasher --image=busybox:1.36 -- sh -c 'date +%s; exit 1'")
    user.run_for(40)
    assert "CrashLoopBackOff" in user.type("get pod crasher")[1]
    assert user.type("logs crasher --previous") == user.type("logs crasher")
    user.type("delete pod crasher --now")


def test_a_log_is_followed_until_an_interrupt(user: KubectlUser) -> None:
    user.type("run followed --image=nginx:1.27")
    user.type("wait --for=condition=Ready pod/followed")
    user.run_for(1)
    out: list[str] = []
    following = user.begin("logs -f followed", out, [], [])
    user.run_for(2)
    assert not following.done and "".join(out).count("\n") == 7
    following.cancel()
    user.run_for(1)
    assert following.done


def test_tab_completes_commands_flags_types_and_names(user: KubectlUser) -> None:
    assert user.tab("ro") == ["rollout"]
    assert user.tab("rollout", "st") == ["status"]
    assert user.tab("get", "pods", "--all") == ["--all-namespaces"]
    assert user.tab("get", "dep") == ["deployments"]
    assert user.tab("get", "nodes", "cp") == ["cp-1", "cp-2", "cp-3"]
    assert user.tab("get", "pods", "-n", "kube-s") == ["kube-system"]
    assert user.tab("describe", "node/worker-") == [f"node/worker-{number}" for number in (1, 2, 3, 4)]
    assert user.tab("cordon", "worker-1") == ["worker-1"]


def test_every_command_has_help_and_unknown_ones_are_refused(user: KubectlUser) -> None:
    code, out, _ = user.type("--help")
    assert code == 0 and "Troubleshooting and Debugging Commands:" in out
    for line in ("get", "apply", "rollout status", "create deployment", "auth can-i", "logs"):
        code, out, err = user.type(f"{line} --help")
        assert code == 0 and f"Usage:\n  kubectl {line}" in out and not err
    code, _, err = user.type("gett pods")
    assert code == 1 and err.startswith('error: unknown command "gett" for "kubectl"')


def test_kubectl_checks_the_name_in_the_servers_certificate(user: KubectlUser) -> None:
    code, _, err = user.type("get nodes --server=https://10.0.0.100:6443")
    names = r"x509: certificate is valid for 10\.96\.0\.1, 10\.0\.0\.1[123], not 10\.0\.0\.100"
    assert code == 1 and re.search(names, err)
    assert err.startswith("Unable to connect to the server: tls: failed to verify")
    for flag in ("--insecure-skip-tls-verify", "--tls-server-name=k8s-api"):
        assert user.type(f"get nodes --server=https://10.0.0.100:6443 {flag}")[0] == 0


def test_an_unreachable_api_server_causes_kubectls_own_error_message(user: KubectlUser) -> None:
    for host in ("cp-1", "cp-2", "cp-3"):
        user.simulation.kernel.process(f"{host}/kube-apiserver").crash()
    user.run_for(15)
    code, out, err = user.type("get pods")
    assert (code, out) == (1, "")
    assert err.startswith(("Unable to connect to the server", "The connection to the server"))
    user.simulation.kernel.process("lb/load-balancer").crash()
    code, _, err = user.type("get pods")
    refused = "The connection to the server k8s-api:6443 was refused - did you specify the right host or port?\n"
    assert (code, err) == (1, refused)
