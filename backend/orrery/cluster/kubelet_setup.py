"""The files with which kubeadm sets up the kubelet of a Linux node, and what the kubelet does with them at its start.

The order of the checks and their messages are the kubelet's (cmd/kubelet/app/server.go).
"""

from __future__ import annotations

import base64
import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from orrery.client import ApiClient
from orrery.cluster import pki_files
from orrery.cluster.config import ClusterConfig
from orrery.cluster.document import ConfigError
from orrery.cluster.kubeconfig import kubeconfig_entry, kubelet_kubeconfig
from orrery.cluster.kubelet_command import NOT_SIMULATED, read_flags
from orrery.cluster.kubelet_file import KubeletFile
from orrery.cluster.kubelets import SETTING_FLAGS
from orrery.kernel import Address, Fatal, Process
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.pki.handshake import readable
from orrery.machinery.workloads.runtimes import kind_on, runtime_of
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.machine_files import swap_table
from orrery.node.ignored import report_ignored
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.registration.client_certificate import FILE as CERTIFICATE_FILE
from orrery.node.kubelet.registration.client_certificate import KEY
from orrery.node.system.kubelet_package import KUBEADM_FLAGS, KUBECONFIG, SETTINGS, install_package
from orrery.node.system.node_files import is_folder, read_file, real_path
from orrery.node.system.systemd import Systemd

_FAILED = "failed to run Kubelet"
_SERVER = re.compile(r"https://([^:/\s]+)(?::([0-9]{1,5}))?/?")


class KubeletSetup:
    """Installs the kubelet on a new node. ``bare``: its configuration without the settings; ``config``: with them."""

    def __init__(self, cluster: ClusterConfig, machine: Machine, bare: KubeletConfig, config: KubeletConfig) -> None:
        self._cluster, self._machine, self._host = cluster, machine, machine.host
        self._file = KubeletFile(bare, config)
        self._kubeconfig = kubelet_kubeconfig(self._host.kernel, cluster.endpoint)
        self._version = config.version
        self.upgraded_at = ""  # when a kubelet last started with another version than the one before it
        install_package(self._host, config.version)
        self.write_settings()
        self.write_kubeconfig()
        self.systemd = Systemd(machine)

    def write_settings(self) -> None:
        self._host.disk.install(SETTINGS, self._file.written.encode())
        self._host.disk.install(KUBEADM_FLAGS, b'KUBELET_KUBEADM_ARGS=""\n')

    def write_kubeconfig(self) -> None:
        self._host.disk.install(KUBECONFIG, self._kubeconfig.encode())

    def launch(self, process: Process) -> tuple[ApiClient, KubeletConfig]:
        """The client and the configuration of a kubelet that starts now. Raises Fatal if it cannot."""
        version, arguments = self.systemd.execute()
        try:
            flags = read_flags(arguments)
            config = replace(self._settings(process, flags), version=version)
            trusts_clients = self._trusts_clients(config.client_ca_file)
            server, certificate = self._credentials(process, flags)
            self._check_runtime(config.runtime_endpoint)
            self._check_swap(process, config)
        except ConfigError as error:
            raise Fatal(f'"command failed" err="{_quoted(error)}"') from None
        if version != self._version:
            self._version, self.upgraded_at = version, process.timestamp()
        folder = config.static_pod_path and real_path(self._machine, config.static_pod_path)
        self._machine.keep_manifests_in(folder)
        if folder and not is_folder(self._machine, folder):
            process.log(f'"Unable to read config path" err="path does not exist, ignoring" path="{folder}"', "error")
        is_local = server.host in ("localhost", "127.0.0.1")
        api = kubelet_client(process, Address(self._host.name, server.port) if is_local else server)
        api.server_name, api.certificate = server.host, certificate
        return api, replace(config, trusts_clients=trusts_clients, static_pod_path=folder)

    def _read(self, path: str) -> str | None:
        text = read_file(self._machine, path)
        return pki_files.text(self._cluster, self._host, real_path(self._machine, path)) if text is None else text

    def _settings(self, process: Process, flags: Mapping[str, str]) -> KubeletConfig:
        path, settings = flags.get("config", ""), {name: flags[name] for name in flags if name in SETTING_FLAGS}
        ignored = [f"--{name}" for name in flags if name in NOT_SIMULATED]
        config = self._file.read(path, self._read(path) if path else None, settings, ignored.append)
        for name in ignored:
            process.log(f'"Ignoring a setting that is unknown or not simulated" setting="{name}"', "warning")
        report_ignored(process, ignored)
        host = self._host
        for name, own in (("node-ip", (*host.ips, ",".join(host.ips))), ("hostname-override", (host.name,))):
            if flags.get(name) and flags[name] not in own:
                raise ConfigError(f"--{name} with a value other than {own[0]} is not simulated")
        labels = dict(pair.partition("=")[::2] for pair in flags.get("node-labels", "").split(",") if pair)
        return replace(config, labels={**config.labels, **labels})

    def _is_own_authority(self, text: str) -> bool:
        kernel = self._host.kernel
        return cluster_authority(kernel.seed, kernel.epoch_s).pem.strip() in text

    def _trusts_clients(self, path: str) -> bool:
        text = self._read(path) if path else ""
        if path and not (text and (self._is_own_authority(text) or readable(text))):
            why = _missing(path) if text is None else "data does not contain any valid RSA or ECDSA certificates"
            raise ConfigError(f"failed to construct kubelet dependencies: unable to load client CA file {path}: {why}")
        return self._is_own_authority(text or "")

    def _credentials(self, process: Process, flags: Mapping[str, str]) -> tuple[Address, str]:
        """The server, and the client certificate; "" for the one that the kubelet renews."""
        path, bootstrap = flags.get("kubeconfig"), flags.get("bootstrap-kubeconfig")
        if not path:
            raise ConfigError(f"{_FAILED}: no client provided: without --kubeconfig it would run in standalone mode, "
                              "which is not simulated")
        text = self._read(path)
        if text == self._kubeconfig and readable((self._read(CERTIFICATE_FILE) or "").partition(KEY)[0]):
            return self._cluster.endpoint, ""
        try:
            if text is None:
                raise ConfigError(f"stat {path}: no such file or directory")
            return self._from_kubeconfig(path, text)
        except ConfigError as error:
            if not bootstrap:
                raise ConfigError(f"{_FAILED}: invalid kubeconfig: {error}") from None
            problem = f"unable to read existing bootstrap client config from {path}: {error}"
        process.log(f'"Unhandled Error" err="{_quoted(problem)}"', "error")
        if self._read(bootstrap) is not None:
            raise ConfigError(f"{_FAILED}: TLS bootstrap from {bootstrap} is not simulated; use kubeadm join")
        raise ConfigError(
            f"{_FAILED}: unable to load bootstrap kubeconfig: stat {bootstrap}: no such file or directory"
        )

    def _from_kubeconfig(self, path: str, text: str) -> tuple[Address, str]:
        try:
            document = read_document(text.encode(errors="replace"))
        except DocumentError as error:
            raise ConfigError(f'error loading config file "{path}": {error}') from None
        context = kubeconfig_entry(document, "context", isinstance(document, dict) and document.get("current-context"))
        cluster, user = (kubeconfig_entry(document, kind, context.get(kind)) for kind in ("cluster", "user"))
        server = _SERVER.fullmatch(str(cluster.get("server")))
        if server is None:
            raise ConfigError(f"invalid configuration: the server {cluster.get('server')} is not https://HOST:PORT")
        authority = self._pem(cluster, "certificate-authority")
        if not cluster.get("insecure-skip-tls-verify") and not self._is_own_authority(authority):
            raise ConfigError("tls: failed to verify certificate: x509: certificate signed by unknown authority")
        shown = readable(self._pem(user, "client-certificate").partition(KEY)[0])
        if shown is None or "PRIVATE KEY-----" not in self._pem(user, "client-key"):
            raise ConfigError(f"tls: failed to find any PEM data in {'key' if shown else 'certificate'} input")
        is_renewed = user.get("client-certificate") == CERTIFICATE_FILE and not user.get("client-certificate-data")
        return Address(server[1], int(server[2] or 443)), "" if is_renewed else x509.pem(x509.CERTIFICATE, shown.data)

    def _pem(self, entry: Mapping[str, Any], key: str) -> str:
        """Text that a kubeconfig contains, or whose file it names."""
        path = str(entry.get(key) or "")
        if entry.get(f"{key}-data") or not path:
            try:
                return base64.b64decode(str(entry.get(f"{key}-data") or "")).decode("ascii", "replace")
            except ValueError:
                raise ConfigError(f"illegal base64 data in {key}-data") from None
        if (text := self._read(path)) is None:
            raise ConfigError(f"invalid configuration: unable to read {key} {path} due to {_missing(path)}")
        return text

    def _check_runtime(self, endpoint: str) -> None:
        runtime, socket = runtime_of(self._host), endpoint.removeprefix("unix://")
        target = real_path(self._machine, socket)
        is_right = target.removeprefix("/var") == kind_on(self._host).socket.removeprefix("/var")
        if not is_right or runtime is None or not runtime.alive:
            raise ConfigError(
                f'{_FAILED}: validate service connection: validate CRI v1 runtime API for endpoint "{endpoint}": '
                'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: '
                f'dial unix {socket}: connect: no such file or directory"'
            )

    def _check_swap(self, process: Process, config: KubeletConfig) -> None:
        if self._machine.swaps and config.fail_swap_on:
            process.log(f'"Swap is on" /proc/swaps contents="{" ".join(swap_table(self._machine).split())}"')
            raise ConfigError(
                f"{_FAILED}: running with swap on is not supported, please disable swap or set --fail-swap-on flag to "
                "false"
            )


def kubelet_client(process: Process, server: Address) -> ApiClient:
    user = f"system:node:{process.host.name}"
    return ApiClient(process, server, user=user, groups=("system:nodes",), user_agent="kubelet")


def _missing(path: str) -> str:
    return f"open {path}: no such file or directory"


def _quoted(problem: object) -> str:
    """As a value in a line of klog."""
    return " ".join(str(problem).replace('"', '\\"').split())[:2000]
