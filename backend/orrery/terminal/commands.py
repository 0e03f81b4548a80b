"""Every command by its name. To add one, write a coroutine in `tools`, add it here, and its line of `help` to
`tools.builtins`. Those without a coroutine are the shell's, or tools of userland: they are here for completion.

`etcdctl` is imported when it is used, because it loads etcd's protobuf messages.
"""

from __future__ import annotations

from dataclasses import replace

from orrery.cluster import packages, pki_files
from orrery.cluster.kubeconfig import ADMIN_PATH
from orrery.kernel import localized
from orrery.machinery.workloads.runtimes import unit_of
from orrery.node.proxy.rule_tools import RULE_TOOLS
from orrery.records.locks import OPEN, WHY
from orrery.terminal import kubectl, static_pod_names
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState, Tool
from orrery.terminal.host_files import HostFiles
from orrery.terminal.journal import DESCRIPTIONS
from orrery.terminal.kubectl.config import PATH as KUBECONFIG
from orrery.terminal.tools import (
    apt,
    builtins,
    cloud,
    containers,
    copying,
    docker,
    kubeadm,
    logs,
    minikube,
    network,
    node_system,
    openssl,
    rules,
    systemctl,
)


async def _etcdctl(shell: ShellState, invocation: Invocation) -> int:
    from orrery.terminal.etcdctl import etcdctl

    def read_pem(path: str) -> str | None:
        return shell.files.text(path) or pki_files.certificate_or_key(shell.services.config, shell.host, path)

    return await etcdctl(invocation, read_pem, shell.variables, _host_files(shell))


async def _etcdutl(shell: ShellState, invocation: Invocation) -> int:
    from orrery.terminal.etcdctl import etcdutl

    return await etcdutl(invocation, _host_files(shell))


async def _etcd_backup(shell: ShellState, invocation: Invocation) -> int:
    from orrery.terminal.etcdctl import etcd_backup

    return await etcd_backup(invocation, _host_files(shell))


def _etcd_backup_words(shell: ShellState, words: list[str], current: str) -> list[str]:
    from orrery.terminal.etcdctl import complete_etcd_backup

    return complete_etcd_backup(words, current)


def _host_files(shell: ShellState) -> HostFiles:
    return HostFiles(shell.host, shell.files.directory, shell.files.system.is_folder)


def _etcdutl_words(shell: ShellState, words: list[str], current: str) -> list[str]:
    from orrery.terminal.etcdctl import complete_etcdutl

    return complete_etcdutl(words, current)


def _etcd_words(shell: ShellState, words: list[str], current: str) -> list[str]:
    from orrery.terminal.etcdctl import complete

    return complete(words, current)


def _hosts(shell: ShellState, words: list[str], current: str) -> list[str]:
    return [name for name in shell.services.kernel.hosts if name.startswith(current)] if not words else []


def _unit_names(processes: list[str], current: str) -> list[str]:
    units = [unit_of(name) for name in dict.fromkeys(processes) if name in DESCRIPTIONS]
    return [unit for unit in units if unit.startswith(current)]


def _units(shell: ShellState, words: list[str], current: str) -> list[str]:
    flags = ["-u", "-f", "-n", "--since", "--until", "-o", "-p", "-r", "--no-pager", "--merge"]
    if words and words[-1] in ("-u", "--unit"):
        units = [p.name for host in shell.services.kernel.hosts.values() for p in host.processes.values()]
        return _unit_names(units, current)
    return [flag for flag in flags if flag.startswith(current)]


def _services(shell: ShellState, words: list[str], current: str) -> list[str]:
    if not words:
        return [verb for verb in systemctl.VERBS if verb.startswith(current)]
    return _unit_names([*shell.host.processes], current)


def _capture(shell: ShellState, words: list[str], current: str) -> list[str]:
    if words and words[-1] == "-i":
        return [name for name in ("any", "eth0", "lo") if name.startswith(current)]
    if words and words[-1] == "host":
        return _hosts(shell, [], current)
    if words and words[-1] == "port":
        return [port for port in ("6443", "2379", "2380", "10010") if port.startswith(current)]
    return [
        word
        for word in ("-i", "-n", "-c", "port", "host", "src", "dst", "and", "or", "not")
        if word.startswith(current)
    ]


def _runtime(shell: ShellState, words: list[str], current: str) -> list[str]:
    names = () if words else ("ps", "pods", "images", "pull", "inspect", "info")
    return [name for name in names if name.startswith(current)]


async def _kubectl(shell: ShellState, invocation: Invocation) -> int:
    def print_note(other: str, real: str) -> None:
        invocation.stderr(
            shell.translated(
                localized(
                    "-- {other} is called {real} in this cluster: using the static Pod on {real} --",
                    other=other, real=real,
                )
            )
            + "\n"
        )

    arguments = static_pod_names.replaced(shell.services.config, invocation.arguments, print_note)
    path = shell.variables.get("KUBECONFIG") or KUBECONFIG
    is_usual = shell.files.resolve(path) == KUBECONFIG or (path == ADMIN_PATH and shell.files.text(path) is None)
    if not is_usual:  # a host without admin.conf uses the client's copy
        arguments = (f"--kubeconfig={path}", *arguments)
    version = packages.installed(shell.services.config, shell.host)["kubectl"].version
    return await kubectl.kubectl(replace(invocation, arguments=arguments, version=str(version), shell_host=shell.host))


async def _kubectl_words(shell: ShellState, invocation: Invocation, words: list[str]) -> list[str]:
    return await kubectl.complete(invocation, words)


COMMANDS: dict[str, Tool] = {
    **dict.fromkeys(builtins.LISTED, Tool(OPEN, None)),
    **{name: Tool(OPEN, rules.command(name)) for name in RULE_TOOLS},
    "kubectl": Tool(OPEN, _kubectl, on_client=True, ask=_kubectl_words),
    "etcdctl": Tool(OPEN, _etcdctl, _etcd_words, reads_terminal=True),
    "etcdutl": Tool(OPEN, _etcdutl, _etcdutl_words),
    "etcd-backup": Tool(OPEN, _etcd_backup, _etcd_backup_words),
    "kubeadm": Tool(OPEN, kubeadm.kubeadm, kubeadm.complete, reads_terminal=True),
    **apt.TOOLS,
    "dropped": Tool(WHY, network.dropped),
    "cloud": Tool(OPEN, cloud.cloud, on_client=True),
    "minikube": Tool(OPEN, minikube.minikube, on_client=True),
    "ssh": Tool(OPEN, None, _hosts),
    "journalctl": Tool(OPEN, logs.journalctl, _units),
    "systemctl": Tool(OPEN, systemctl.systemctl, _services),
    **{name: Tool(OPEN, run) for name, run in node_system.NODE_COMMANDS.items()},
    "service": Tool(OPEN, systemctl.service),
    "reboot": Tool(OPEN, systemctl.reboot),
    "poweroff": Tool(OPEN, systemctl.poweroff),
    "shutdown": Tool(OPEN, systemctl.shutdown),
    "tcpdump": Tool(OPEN, None, _capture),
    "crictl": Tool(OPEN, containers.crictl, _runtime),
    "docker": Tool(OPEN, docker.docker, docker.complete),
    "ping": Tool(OPEN, None, _hosts),
    "openssl": Tool(OPEN, openssl.openssl),
    "scp": Tool(OPEN, copying.scp),
    "history": Tool(OPEN, builtins.history),
    "help": Tool(OPEN, builtins.help_),
}
