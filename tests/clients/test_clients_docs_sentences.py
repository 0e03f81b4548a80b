"""Every command inside a sentence or a table of the manual works.

A sentence often names only the beginning of a command: `IN_THE_TERMINAL` says how each is run. Programs that work
outside the simulation, such as `make` and `docker`, read their line without doing anything. `test_clients_docs` runs
the commands that need real clients.
"""

import re
import shlex
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path

import click
import pytest
from command_lines import check
from manual import BY_REAL_CLIENTS, DOCS, ROOT, quoted_commands
from terminal_client import TerminalClient

from orrery.cli.application import application
from orrery.cluster.load import parse
from orrery.run.simulation import Simulation
from orrery.terminal.commands import COMMANDS
from orrery.userland.shell.builtins import BUILTINS
from orrery.userland.tools.table import TOOLS

pytestmark = pytest.mark.integration

READ_ONLY = ("docker", "make", "orrery", "pip", "ray", "uv")

NEITHER = {
    "etcdctl put --prefix": "the changelog says that it is refused",
    **dict.fromkeys(("connection refused", "timed out"), "an error message"),
    **dict.fromkeys(("kubeadm init", "join --control-plane"), "the sentence says that it is not simulated"),
    **dict.fromkeys(("kubeadm upgrade", "etcdctl member add"), "one step of a task that has its own test"),
    "host port src dst tcp udp ip ip6 and or not": "the words of a filter",
    **dict.fromkeys(("python -m orrery", "rsync --delete"), "runs on the real machine"),
    "rewrite name": "a line of a Corefile",
    **dict.fromkeys(("helm template", "kustomize build", "kubectl cluster-info dump"), "makes input for a check"),
    **dict.fromkeys(("sudo apt install ffmpeg chromium", "brew install ffmpeg google-chrome"),
                    "installs programs on the real machine"),
    **dict.fromkeys((
        "pipx install uv", "brew install uv", "winget install astral-sh.uv", "wsl --shutdown",
        "brew install python@3.14", "winget install Python.Python.3.14",
        "uv tool install FILE", "uv tool update-shell",
    ), "sets up the real machine"),
    "kill -9": "the sentence is about the process of the server",
    "kubeadm config print init-defaults": "a real kubeadm makes the file that the sentence is about",
}

CLUSTER = """
apiVersion: orrery.dev/v1
kind: Cluster
cloud: {}
standbyEtcd: 1
workers:
  - {name: worker-1}
  - {name: worker-2}
  - {name: worker-3}
  - {name: worker-4, os: windows, taints: [{key: os, value: windows, effect: NoSchedule}]}
  - {name: old, runtime: docker}
"""
PROXY = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: 1
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: """

PREPARED = """
kubectl create deployment web --image=nginx:1.27
kubectl create service clusterip web --clusterip=10.96.0.80 --tcp=80
kubectl create serviceaccount robot
kubectl create rolebinding robot --clusterrole=view --serviceaccount=default:robot
kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
kubectl apply -f examples/ingress-nginx.yaml
kubectl create ingress shop --class=nginx --rule="store.example.com/*=web:80"
kubectl run db --image=mysql:8.4 --env=MYSQL_ROOT_PASSWORD=secret
kubectl run sql --image=postgres:17 --env=POSTGRES_PASSWORD=secret
kubectl expose pod db --port=3306
kubectl run documents --image=mongo:7
kubectl run cache --image=redis:7
kubectl expose pod cache --port=6379
kubectl run privileged --image=busybox --privileged -- sleep infinity
"""
PLACEHOLDERS = {"POD": "deployment/web", "CLUSTER-IP": "10.96.0.80", "NAME": "web", "FILE": "/tmp/a"}

AVAILABLE = "kubectl wait deployment --for=condition=Available --all -A --timeout=5m"
IN_A_CONTAINER = "kubectl exec deployment/web -- {}"
# {} is the command as the manual has it.
IN_THE_TERMINAL = {
    "mv /etc/kubernetes/manifests/*.yaml /tmp": "{}; mv /tmp/*.yaml /etc/kubernetes/manifests",
    "etcdctl make-mirror": "{} standby-1:2379",
    "kubectl logs": "{} deployment/web",
    "visitors http://web": "kubectl run visitors --image=orrery/visitors:1.0 --command -- {}",
    "kubectl exec": "{} deployment/web -- date",
    "kubectl --as=jane": "{} auth whoami",
    "kubectl certificate approve": "{} --help",  # no request waits for somebody
    "kubectl apply": "{} -f examples/ingress-nginx.yaml",
    "kubectl exec -it POD -- sh": "{} -c date",
    "kubectl cp": "{} db:/etc/hostname copied",
    "ab -n 100 -c 5 http://web/": "kubectl run ab --image=httpd --restart=Never --attach --rm -- {}",
    "load -qps 10 -t 0 -timeout 1s http://web": "kubectl run fortio --image=fortio/fortio -- {}",
    "cloud delete worker-2": "{}; kubectl wait --for=delete node/worker-2 --timeout=3m; " + AVAILABLE,
    "kubectl top": "{} nodes",
    "docker ps": "ssh old {}",
    "hnsdiag list loadbalancers": "ssh worker-4 {}",
    "dig -b 0.0.0.0#5300 NAME": "kubectl run dig --image=nicolaka/netshoot --restart=Never --attach --rm -- {}",
    "conntrack -D": "ssh worker-1 'curl -sk https://10.96.0.1; {}'",
    "nginx -t": IN_A_CONTAINER,
    "kubectl edit": "KUBE_EDITOR='sed -i s/a:a/b:b/' {} deployment web",
    "python app.py": "kubectl run app --image=my-app --command -- {}",
    "kubeadm reset": "ssh old {} --force",
    "sysctl -w": "kubectl exec privileged -- {} kernel.shm_rmid_forced=1",
    'mysql -h db -psecret -e "SELECT * FROM shop.fruit"':
        'kubectl exec db -- mysql -h db -psecret -e "CREATE DATABASE shop; CREATE TABLE shop.fruit (name TEXT)"; '
        "kubectl exec db -- {}",
    "redis-cli -h cache lpush jobs a": "kubectl exec cache -- {}",
    r"psql -U postgres -c '\dt'": "kubectl exec sql -- {}",
    "mongosh --eval 'db.runCommand({ping: 1})'": "kubectl exec documents -- {}",
    "cloud-controller-manager --cloud-provider=orrery": "kubectl run manager --image=my-cloud --command -- {}",
    "stress --cpu 2": "kubectl run cpu --image=polinux/stress -- {}",
    "stress --vm 1 --vm-bytes 250M": "kubectl run memory --image=polinux/stress -- {}",
    "stress --bigheap 1 --bigheap-growth 10M": "kubectl run leak --image=polinux/stress -- {}",
    "stress --fork 32000": "kubectl run forks --image=polinux/stress -- {}; sleep 10; kubectl delete pod forks --now",
    "kubectl describe": "{} deployment web",
    "kubectl drain": "{} worker-3 --ignore-daemonsets --delete-emptydir-data; " + AVAILABLE,
    "kubeadm token": "{} list",
    "kubeadm certs": "{} check-expiration",
    "ssh worker-1": "{} hostname",
    "ssh client": "{} hostname",
}
REMOVES_A_NODE = ("cloud delete worker-2", "kubectl drain", "kubeadm reset")  # the others come first
KUBE_PROXY = {"ipvsadm -Ln": "ipvs", "ipset list": "ipvs", "nft list ruleset": "nftables"}  # the mode that each needs
DELETES_RULES = {
    "iptables -t nat -F": "iptables", "iptables -t mangle -X": "iptables", "nft flush ruleset": "nftables",
    "ipvsadm -C": "ipvs",
}


def program(command: str) -> str:
    return command.partition(" ")[0]


def terminal_on(cluster: str) -> TerminalClient:
    terminal = TerminalClient(Simulation(7, parse(cluster, base=Path())))
    for file in (ROOT / "examples").glob("*.yaml"):
        terminal.simulation.kernel.hosts["cp-1"].disk.write(f"/root/examples/{file.name}", file.read_bytes())
    terminal.wait(10)
    return terminal


def is_only_read(command: str) -> bool:
    return program(command) in READ_ONLY and command not in {*IN_THE_TERMINAL, *NEITHER}


def problem(terminal: TerminalClient, line: str) -> str:
    """What is wrong with a command, or nothing. One that does not end by itself is interrupted."""
    terminal.printed = ""
    terminal.type(line)
    for _ in range(30 if "wait" not in line else 500):
        terminal.wait(1)
        if terminal.kind == "reading":
            terminal.type("exit")
        elif terminal.kind != "busy":
            break
    else:
        printed = terminal.interrupt()
        return printed if "rror" in printed else ""
    printed = terminal.printed
    return "" if terminal.run("echo $?") == "0\n" else printed or "failed"


def test_commands_work_in_the_terminal() -> None:
    terminal = terminal_on(CLUSTER)
    wrong = {line: problem(terminal, line) for line in PREPARED.strip().splitlines()}
    terminal.wait(40)
    for command in sorted(quoted_commands(), key=REMOVES_A_NODE.__contains__):
        if is_only_read(command) or command in {*NEITHER, *KUBE_PROXY, *DELETES_RULES, *BY_REAL_CLIENTS}:
            continue
        line = IN_THE_TERMINAL.get(command, "{}").replace("{}", command)
        for placeholder, value in PLACEHOLDERS.items():
            line = re.sub(rf"\b{placeholder}\b", value, line)
        wrong[line] = problem(terminal, line)
    assert {line: text for line, text in wrong.items() if text} == {}


@pytest.mark.parametrize("command", KUBE_PROXY)
def test_the_rules_of_kube_proxy_are_printed(command: str) -> None:
    terminal = terminal_on(PROXY + KUBE_PROXY[command])
    assert "10.96.0.1" in terminal.run(command)


@pytest.mark.parametrize("command", DELETES_RULES)
def test_the_rules_of_kube_proxy_can_be_deleted(command: str) -> None:
    assert terminal_on(PROXY + DELETES_RULES[command]).run(f"{command} && echo done") == "done\n"


def test_commands_outside_the_simulation_have_valid_options() -> None:
    for command in quoted_commands():
        if is_only_read(command) and (program(command) != "ray" or find_spec("ray")):
            name, *arguments = shlex.split(command.replace("…", "").replace("COMMAND", "run"))
            with suppress(click.MissingParameter, click.exceptions.Exit):  # a sentence may leave out arguments
                check(name, arguments)


def test_the_tables_of_commands_name_existing_ones() -> None:
    common, _, own = (DOCS / "reference" / "tools.md").read_text().partition("\n## Cluster tools")
    table = re.findall(r"^\| [a-z ]+ \| (`.*`) \|$", own, re.MULTILINE)
    assert len(table) == 4
    named = {program(command) for row in table for command in re.findall(r"`(.+?)`", row)}
    assert named <= {*COMMANDS}
    rows = re.findall(r"(?m)^\| [a-z ]+ \| (`.*`) \|$", common)
    shared = {name for row in rows for name in re.findall(r"`(\w+)`", row)}
    assert len(shared) > 50 and shared <= {*TOOLS, *BUILTINS}
    rest = (DOCS / "reference" / "command-line.md").read_text()
    assert re.findall(r"^\| `(.+?)` \|", rest, re.MULTILINE) == application.list_commands(click.Context(application))


def test_every_exception_is_still_in_the_manual() -> None:
    assert {*NEITHER, *IN_THE_TERMINAL, *KUBE_PROXY, *BY_REAL_CLIENTS} <= {*quoted_commands()}
