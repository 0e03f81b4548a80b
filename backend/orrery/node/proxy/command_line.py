"""What kube-proxy reads when it starts: its flags, its configuration file, and the kubeconfig that this names."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from orrery.kernel import Address
from orrery.machinery.encoding.documents import read_document
from orrery.node.proxy.config import ProxyConfig, changed_config, not_simulated
from orrery.userland.program import Launch

CONFIG_MAP, CONFIG_FILE, KUBECONFIG_FILE = "kube-proxy", "config.conf", "kubeconfig.conf"
FOLDER = "/var/lib/kube-proxy"  # where its Pod has the ConfigMap

# With --config, the real one accepts these and uses the file's values instead.
_REPLACED_BY_FILE = """
bind-address cluster-cidr config-sync-period conntrack-max-per-core conntrack-min conntrack-tcp-timeout-close-wait
conntrack-tcp-timeout-established detect-local-mode feature-gates healthz-bind-address iptables-masquerade-bit
iptables-min-sync-period iptables-sync-period ipvs-min-sync-period ipvs-scheduler ipvs-strict-arp ipvs-sync-period
kube-api-burst kube-api-qps kubeconfig masquerade-all metrics-bind-address nodeport-addresses oom-score-adj profiling
proxy-mode
""".split()  # noqa: SIM905
_FLAGS = ("config", "hostname-override", "master", "v", *_REPLACED_BY_FILE)
_NOT_SIMULATED = ("cleanup", "init-only", "logging-format", "version", "vmodule", "write-config-to")
_SERVER = re.compile(r"(?:https://)?([\w.-]+)(?::(\d{1,5}))?/?")


class ProxyStartError(Exception):
    """kube-proxy's last log line."""


class ProxySettings(NamedTuple):
    """``account``: the namespace and name of its ServiceAccount."""

    config: ProxyConfig
    server: Address
    node_name: str
    account: tuple[str, str] = ("kube-system", "kube-proxy")
    ignored: tuple[str, ...] = ()


def read_settings(launch: Launch, read: Callable[[str], str | None], usual: ProxySettings) -> ProxySettings:
    """The settings of a container; ``usual`` has what it does not name. Raises ProxyStartError."""
    for name in (word[2:].partition("=")[0] for word in launch.arguments if word.startswith("--")):
        if name in _NOT_SIMULATED:
            raise ProxyStartError(f"[orrery] kube-proxy's flag --{name} is not simulated")
        if name not in _FLAGS:
            raise ProxyStartError(f"Error: unknown flag: --{name}")
    path = launch.flag("config")
    if not path:
        raise ProxyStartError(f"[orrery] kube-proxy without --config is not simulated; use {FOLDER}/{CONFIG_FILE}")
    text = read(path)
    if text is None:
        raise ProxyStartError(f'"command failed" err="failed complete: open {path}: no such file or directory"')
    try:
        document = read_document(text) if text.strip() else {}
        kubeconfig = str((document.get("clientConnection") or {}).get("kubeconfig") or "")
        config = changed_config(usual.config, document)
    except (AttributeError, TypeError):
        why = "json: cannot unmarshal a value into Go value of type v1alpha1.KubeProxyConfiguration"
        raise ProxyStartError(f'"command failed" err="failed complete: failed to decode: {why}"') from None
    except ValueError as error:
        raise _cannot_run(error) from None
    url = launch.flag("master") or (_server_in(kubeconfig, read(kubeconfig)) if kubeconfig else "")
    name = launch.flag("hostname-override") or str(document.get("hostnameOverride") or usual.node_name)
    server, ignored = _address(url) if url else usual.server, tuple(not_simulated(document, config))
    return ProxySettings(config, server, name, (launch.namespace, launch.account), ignored)


def _cannot_run(why: object) -> ProxyStartError:
    return ProxyStartError(f'"Error running ProxyServer" err="{" ".join(str(why).split())}"')


def _server_in(path: str, text: str | None) -> str:
    """The server of a kubeconfig's current context."""
    if text is None:
        raise _cannot_run(f"stat {path}: no such file or directory")
    try:
        document = read_document(text)
        cluster = _named(document["contexts"], document["current-context"])["context"]["cluster"]
        return str(_named(document["clusters"], cluster)["cluster"]["server"])
    except ValueError as error:
        raise _cannot_run(f"error loading config file {path}: {error}") from None
    except (KeyError, TypeError):
        raise _cannot_run("invalid configuration: no configuration has been provided") from None


def _named(entries: Any, name: str) -> Mapping[str, Any]:
    found: Mapping[str, Any] = {entry["name"]: entry for entry in entries}[name]
    return found


def _address(url: str) -> Address:
    found = _SERVER.fullmatch(url)
    if found is None:
        raise _cannot_run(f"host must be a URL with https or a host:port pair: {url}")
    return Address(found[1], int(found[2] or 443))
