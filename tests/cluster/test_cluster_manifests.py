"""The manifests of a control plane decide what runs there."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from terminal_client import TerminalClient

from orrery.apiserver import ApiServer
from orrery.cluster import ClusterConfig, build, default_config, parse
from orrery.cluster.program_flags import StartFailure, read_command
from orrery.kernel import MILLISECOND, Kernel
from orrery.run.simulation import Simulation

FOLDER = "/etc/kubernetes/manifests"
POD = "kubectl -n kube-system get pod kube-scheduler-cp-1 --no-headers"


def small() -> ClusterConfig:
    config = default_config()
    return config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1])


@pytest.fixture(scope="module")
def shared() -> TerminalClient:
    terminal = TerminalClient(Simulation(7, small()), host="cp-1")
    terminal.run(f"cp -r {FOLDER} /tmp/good")
    return terminal


@pytest.fixture
def terminal(shared: TerminalClient) -> Iterator[TerminalClient]:
    yield shared
    shared.run(f"cp /tmp/good/* {FOLDER}; sleep 1")
    assert not shared.simulation.kernel.faults.bugs


def edit(terminal: TerminalClient, component: str, script: str, wait_s: int = 3) -> None:
    assert terminal.run(f"sed -i '{script}' {FOLDER}/{component}.yaml; sleep {wait_s}", limit_s=400) == ""


def adding(flag: str) -> str:
    return rf"s#^    - kube-[a-z-]*$#&\n    - {flag}#"


def last_log(terminal: TerminalClient, component: str) -> str:
    return terminal.run(f"crictl logs $(crictl ps -q --latest --name {component})")


def test_a_command_line_is_read_as_go_reads_it() -> None:
    words = ["--profiling", "--anonymous-auth=0", "--v", "2", "--authorization-mode=Node", "--authorization-mode=RBAC"]
    assert read_command("kube-apiserver", words) == {
        "profiling": "true", "anonymous-auth": "false", "v": "2", "authorization-mode": "Node,RBAC",
    }
    with pytest.raises(StartFailure, match="flag provided but not defined: -datadir"):
        read_command("etcd", ["--datadir=/a"])


@pytest.mark.parametrize(("script", "status", "said"), [
    (adding("--leader-elects=true"), "CrashLoopBackOff", "Error: unknown flag: --leader-elects"),
    (adding("--secure-port=x"), "CrashLoopBackOff", 'invalid argument "x" for "--secure-port" flag'),
    (adding("--secure-port=6443"), "CrashLoopBackOff", "bind: address already in use"),
    (adding("--config=/etc/kubernetes/admin.conf"), "CrashLoopBackOff", "admin.conf: no such file or directory"),
    (adding("--profiling=false"), "Running", "--profiling=false is accepted, but its effect is not simulated"),
    ("s/scheduler.conf/absent.conf/", "CrashLoopBackOff", "no configuration has been provided"),
    ("s/- kube-scheduler/- scheduler/", "CrashLoopBackOff", '"scheduler": executable file not found'),
    ("s/:v1.37.0/:v1.73.0/", "ErrImagePull", "kube-scheduler:v1.73.0: not found"),
    ("s/100m/100/", "UnexpectedAdmissionError", "(res: cpu, q: "),
    ("s/FileOrCreate/Directory/", "ContainerCreating", "scheduler.conf is not a directory"),
])
def test_a_mistake_shows_in_the_mirror_pod(terminal: TerminalClient, script: str, status: str, said: str) -> None:
    edit(terminal, "kube-scheduler", script)
    assert terminal.run(POD).split()[2] == status
    asked = "kubectl -n kube-system logs kube-scheduler-cp-1; kubectl -n kube-system describe pod kube-scheduler-cp-1"
    assert said in terminal.run(asked)


def test_broken_yaml_ends_the_pod_and_the_journal_says_why(terminal: TerminalClient) -> None:
    edit(terminal, "kube-scheduler", "s/^    image:/     image:/")
    assert "NotFound" in terminal.run(POD) and terminal.run("crictl ps -a -q --name scheduler") == ""
    assert "kube-scheduler.yaml: couldn't parse as pod" in terminal.run("journalctl -u kubelet -n 5")
    assert "it has no manifest" in terminal.run("systemctl start kube-scheduler")


def test_a_backup_in_the_folder_hides_the_manifest(terminal: TerminalClient) -> None:
    terminal.run(f"cp {FOLDER}/kube-scheduler.yaml {FOLDER}/kube-scheduler.yaml.bak")
    edit(terminal, "kube-scheduler", adding("--unknown"))
    assert terminal.run(POD).split()[2] == "Running"
    terminal.run(f"rm {FOLDER}/*.bak; sleep 3")
    assert terminal.run(POD).split()[2] == "CrashLoopBackOff"


def test_only_the_kubelet_restarts_a_stopped_container(terminal: TerminalClient) -> None:
    terminal.run("systemctl stop kubelet; crictl stop $(crictl ps -q --name scheduler); sleep 3")
    assert terminal.run("crictl ps -q --name scheduler") == ""
    terminal.run("systemctl start kubelet; sleep 2; crictl rm $(crictl ps -q --name scheduler --state exited)")
    assert terminal.run("ls /var/log/pods/*scheduler*/kube-scheduler") == "1.log\n"
    assert "please stop it first" in terminal.run("crictl rm $(crictl ps -q --name scheduler)")


def test_old_unit_names_work_but_are_not_listed(terminal: TerminalClient) -> None:
    assert "etcd" not in terminal.run("systemctl list-units")
    note, state = terminal.run("systemctl is-active etcd").splitlines()
    assert "A real node has no systemd unit for etcd" in note and state == "active"


def test_the_api_server_fails_and_comes_back_without_an_api(terminal: TerminalClient) -> None:
    edit(terminal, "kube-apiserver", "s/:2379/:2378/", 1)
    assert "dial tcp 127.0.0.1:2378: connect: connection refused" in last_log(terminal, "kube-apiserver")
    edit(terminal, "kube-apiserver", "s/etcd-servers/etcd-serverz/", 2)
    assert "unknown flag: --etcd-serverz" in terminal.run("cat /var/log/containers/kube-apiserver-*")
    terminal.run("systemctl restart kubelet")
    edit(terminal, "kube-apiserver", "s/serverz/servers/; s/:2378/:2379/; s/v1.37.0/v1.37.2/", 8)
    assert "Server Version: v1.37.2" in terminal.run("kubectl version")


def test_the_api_server_reads_the_whole_configuration_back_from_its_flags_and_files(tmp_path: Path) -> None:
    hook = "clusters: [{cluster: {server: 'https://a.b.svc:8443/c'}}]"
    files = {
        "authorization-webhook-config-file": hook, "authentication-token-webhook-config-file": hook,
        "authorization-policy-file": '{"apiVersion": "abac.authorization.kubernetes.io/v1beta1", "spec":{"user":"a"}}',
        "audit-policy-file": """{apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [Panic], rules: [
            {level: Request, resources: [{resources: [pods], resourceNames: [a]}], omitManagedFields: true},
            {level: None, nonResourceURLs: [/a*], users: [b], userGroups: [c], verbs: [get]}]}""",
        "encryption-provider-config": """{apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration,
            resources: [{resources: [secrets], providers: [
            {aescbc: {keys: [{name: a, secret: MDEyMzQ1Njc4OWFiY2RlZg==}]}}, {identity: {}}]}]}""",
        "egress-selector-config-file": """{apiVersion: apiserver.k8s.io/v1beta1, kind: EgressSelectorConfiguration,
            egressSelections: [{name: cluster, connection: {proxyProtocol: GRPC, transport: {uds: {udsName: /a}}}}]}""",
        "admission-control-config-file": """{apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration,
            plugins: [{name: PodSecurity, configuration: {defaults: {enforce: baseline}}},
            {name: EventRateLimit, configuration: {limits: [{type: Server, qps: 5, burst: 9}]}},
            {name: ResourceQuota, configuration: {limitedResources: [{resource: pods, matchContains: [cpu]}]}},
            {name: ImagePolicyWebhook, configuration: {imagePolicy: {kubeConfigFile: /a/hook}}}]}""",
    }
    for name, text in {**files, "hook": hook}.items():
        (tmp_path / name).write_text(text)
    flags = ", ".join(f"{name}: /etc/given/{name}" for name in files)
    text = f"apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer: {{extraArgs: {{{flags}}}}}"
    config = parse(text, base=tmp_path).replace(workers=(), requests_in_flight=50)
    cluster = build(kernel := Kernel(1), config)
    kernel.run_for(MILLISECOND)
    server = cluster.parts["cp-1/kube-apiserver"]
    assert isinstance(server, ApiServer) and config.encryption and server.config.audit_policy == config.audit.policy
    for name in ("access", "admission", "egress", "encryption", "requests_in_flight"):
        assert getattr(server.config, name) == getattr(config, name)


@pytest.mark.integration
def test_wrong_ports_show_in_the_log_and_in_the_probes() -> None:
    terminal = TerminalClient(Simulation(7, small()), host="cp-1")
    terminal.run("sed -i s/6443/6444/ /etc/kubernetes/scheduler.conf")
    edit(terminal, "kube-scheduler", "s/containerPort: 10259/containerPort: 10260/", 30)
    assert "connection refused" in last_log(terminal, "kube-scheduler")
    assert terminal.run(POD).split()[1:4] == ["0/1", "Running", "0"]
    terminal.wait(230)
    assert terminal.run(POD).split()[3] == "1"
    assert "failed startup probe" in terminal.run("kubectl -n kube-system describe pod kube-scheduler-cp-1")


@pytest.mark.integration
def test_a_controller_that_is_turned_off_does_nothing_also_after_a_reboot() -> None:
    terminal = TerminalClient(Simulation(7, small()), host="cp-1")
    edit(terminal, "kube-controller-manager", "s/--controllers=/&-replicaset,/")
    host = terminal.simulation.kernel.hosts["cp-1"]
    host.crash()
    host.start()
    terminal = TerminalClient(terminal.simulation, host="cp-1")
    terminal.wait(40)
    terminal.run("kubectl create deployment web --image=nginx; sleep 5")
    assert "replicaset.apps/web-" in terminal.run("kubectl get rs -o name")
    assert "No resources found" in terminal.run("kubectl get pods")
