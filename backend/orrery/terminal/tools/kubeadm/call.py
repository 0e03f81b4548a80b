"""One call of kubeadm, and the steps that its commands share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.client import ApiClient
from orrery.cluster import packages
from orrery.cluster.kubeconfig import ADMIN_PATH, KUBECONFIG_PATH
from orrery.cluster.packages import KubernetesVersion, version_in
from orrery.kernel import SECOND, Address, ConnectionRefused, RpcError
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import CONFIGMAPS
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.runtimes import kind_on
from orrery.node import cri
from orrery.node.containerd.host_root import CONFIGURATION
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.kubectl.config import access
from orrery.terminal.kubectl.errors import Failure
from orrery.terminal.kubectl.flags import GLOBAL, Flags
from orrery.terminal.kubectl.tabwriter import TabWriter
from orrery.userland.options import ParsedOptions, UsageError

SYSTEM = "kube-system"
TEMPORARY = f"{CONFIGURATION}/tmp"
MAX_BACKUPS = 40  # files in TEMPORARY; the oldest are deleted


class KubeadmFailure(Exception):
    """The message is that of kubeadm."""


class KubeadmCall:
    """``phase``: the one that an error names. ``version``: that of kubeadm on this host."""

    def __init__(self, shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
        self.shell, self.invocation, self.options = shell, invocation, options
        self.host, self.config, self.process = shell.host, shell.services.config, invocation.process
        self.version = packages.installed(self.config, self.host)["kubeadm"].version
        self.control_plane = next((each for each in self.config.control_planes if each.name == self.host.name), None)
        self.phase = ""
        self._clients: list[ApiClient] = []

    def say(self, *lines: str) -> None:
        self.invocation.stdout("".join(f"{line}\n" for line in lines))

    def warn(self, line: str) -> None:
        self.invocation.stderr(f"{line}\n")

    def table(self, rows: Sequence[Sequence[str]]) -> None:
        writer = TabWriter(10, 3)
        writer.write("".join("\t".join(row) + "\n" for row in rows))
        self.invocation.stdout(writer.flush())

    def is_on(self, flag: str, *, default: bool) -> bool:
        """The value of a flag such as --etcd-upgrade=false."""
        value = (self.options.last(flag) or "true").lower() if flag in self.options else str(default).lower()
        if value not in ("true", "false"):
            raise UsageError(f'invalid argument "{value}" for "--{flag}" flag: write true or false')
        return value == "true"

    def check(self, problems: Mapping[str, str]) -> None:
        """Ends a preflight check. ``problems``: by the name with which each can be ignored."""
        ignored = ",".join(self.options.all("ignore-preflight-errors")).lower().split(",")
        fatal = ""
        for name, problem in problems.items():
            if "all" in ignored or name.lower() in ignored:
                self.warn(f"\t[WARNING {name}]: {problem}")
            else:
                fatal += f"\t[ERROR {name}]: {problem}\n"
        if fatal:
            raise KubeadmFailure(
                f"[preflight] Some fatal errors occurred:\n{fatal}[preflight] If you know what you are doing, you can "
                "make a check non-fatal with `--ignore-preflight-errors=...`"
            )

    # -- the host

    def require_node(self) -> None:
        """Raises UsageError unless the host can be a Linux node."""
        nodes = self.shell.services.pods.nodes
        if self.host.name not in nodes or nodes[self.host.name].machine.system != "linux":
            others = [name for name, node in nodes.items() if node.machine.system == "linux"]
            remedy = f"; run ssh {others[0]} first, for example" if others else ""
            raise UsageError(f"{self.host.name} has no Linux kubelet, so this is not simulated there{remedy}")
        own = kind_on(self.host).socket_files
        if (socket := self.options.last("cri-socket")) and socket.removeprefix("unix://") not in own:
            raise UsageError(f"nothing listens on {socket}: the runtime is at unix://{own[0]}")

    def write(self, path: str, text: str) -> None:
        """Creates missing folders. Raises DiskFull."""
        self.host.disk.install(path, text.encode())

    def back_up(self, folder: str, name: str, text: str) -> str:
        """Writes a file to a folder in TEMPORARY, and returns its path."""
        disk = self.host.disk
        for old in sorted(disk.list(f"{TEMPORARY}/"), key=disk.changed_ns)[:1 - MAX_BACKUPS]:
            disk.delete(old)
        self.write(path := f"{TEMPORARY}/{folder}/{name}", text)
        return path

    async def ask_runtime(self, kind: str, **body: Any) -> Any:
        """Raises RpcError."""
        channel = self.process.dial(cri.address(self.host.name), protocol=cri.PROTOCOL)
        try:
            return await channel.call(kind, body, timeout_ns=(300 if kind == "PullImage" else 10) * SECOND)
        except ConnectionRefused:
            raise ConnectionRefused(kind_on(self.host).refusal) from None
        finally:
            channel.close()

    # -- the API

    def client(self, server: Address, headers: Mapping[str, str] | None = None) -> ApiClient:
        api = ApiClient(self.process, server, user="", user_agent="kubeadm", headers=headers, timeout_ns=10 * SECOND)
        self._clients.append(api)
        return api

    def client_of(self, default: str) -> ApiClient:
        """With the kubeconfig of --kubeconfig, or this one. The client has the administrator's in its home."""
        is_at_home = default == ADMIN_PATH and self.host.name == self.config.client.name
        path = self.options.last("kubeconfig") or (KUBECONFIG_PATH if is_at_home else default)
        if (text := self.shell.files.text(path)) is None:
            raise KubeadmFailure(f'couldn\'t create a Kubernetes client from file "{path}": failed to load admin '
                                 f"kubeconfig: open {path}: no such file or directory")
        try:
            found = access(read_document(text.encode(errors="replace")), Flags(GLOBAL), self.invocation.files)
        except (DocumentError, Failure, AttributeError, TypeError) as error:
            why = error if isinstance(error, DocumentError | Failure) else "this is not a kubeconfig"
            raise KubeadmFailure(f'error loading config file "{path}": {why}') from None
        api = self.client(found.server, found.headers)
        api.certificate, api.server_name = found.certificate, found.server_name
        return api

    def close(self) -> None:
        for api in self._clients:
            api.close()

    async def cluster_configuration(self, api: ApiClient, label: str) -> tuple[Document, KubernetesVersion]:
        """The ClusterConfiguration in the cluster, and its version."""
        self.say(
            f'[{label}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "{SYSTEM}"...',
            f"[{label}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
        )
        document = await stored_document(api, "kubeadm-config", "ClusterConfiguration")
        version = version_in(text := str(document.get("kubernetesVersion", "")))
        if version is None:
            raise KubeadmFailure(f'couldn\'t parse Kubernetes version "{text}" in the kubeadm-config ConfigMap')
        if version.minor < self.version.minor - 1:
            raise KubeadmFailure(
                "this version of kubeadm only supports deploying clusters with the control plane version >= "
                f"1.{self.version.minor - 1}.0. Current version: {version}"
            )
        return document, version


async def stored_document(api: ApiClient, name: str, key: str) -> Document:
    """The YAML under a key of one of kubeadm's ConfigMaps."""
    try:
        document = read_document(str(dig(await api.get(CONFIGMAPS, name, SYSTEM), "data", key, default="")).encode())
    except (StatusError, RpcError, DocumentError) as error:
        raise KubeadmFailure(f"unable to fetch the {name} ConfigMap: {error}") from None
    if not isinstance(document, dict):
        raise KubeadmFailure(f"unexpected error when reading {name} ConfigMap: {key} key value pair missing")
    return document
