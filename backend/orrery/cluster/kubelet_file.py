"""``/var/lib/kubelet/config.yaml``: the settings of one node. Its kubelet reads them whenever it starts."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache

import orjson
import yaml

from orrery.cluster import resource_managers
from orrery.cluster.document import ConfigError, read_documents
from orrery.cluster.kubelets import API_VERSION, KIND, configured, kubelet_settings
from orrery.kernel import Fatal, Host
from orrery.node.csi import KUBELET
from orrery.node.kubelet.api.configz import written_configuration
from orrery.node.kubelet.config import KubeletConfig

KUBELET_FILE = f"{KUBELET}/config.yaml"
_ALWAYS = ("apiVersion", "kind", "authentication", "authorization", "clusterDNS", "clusterDomain")
_DEFAULTS = written_configuration(KubeletConfig(node_name="", pod_cidr=""))


class KubeletFile:
    """Writes the file for a new node. ``bare``: its configuration without the settings; ``config``: with them."""

    def __init__(self, host: Host, bare: KubeletConfig, config: KubeletConfig) -> None:
        self._host, self._config = host, config
        self._bare = replace(bare, taints=config.taints)  # kubeadm passes them as a flag
        self._written = _as_yaml(orjson.dumps(_document(replace(config, taints=()))))
        host.disk.install(KUBELET_FILE, self._written)

    def read(self) -> KubeletConfig:
        """What the file says now. Raises Fatal if a kubelet cannot start with it."""
        content = self._host.disk.read(KUBELET_FILE)
        if content == self._written:
            return self._config
        if content is None:
            raise _unreadable(
                f'failed to read kubelet config file "{KUBELET_FILE}", error: open {KUBELET_FILE}: '
                "no such file or directory"
            )
        try:
            documents = read_documents(content.decode(errors="replace"))
            if not documents:
                raise ConfigError(f'kubelet config file "{KUBELET_FILE}" was empty')
            documents[0].need("apiVersion", API_VERSION).choice(API_VERSION)
            documents[0].need("kind", KIND).choice(KIND)
            config = configured(self._bare, kubelet_settings(documents[0]))
        except ConfigError as error:
            raise _unreadable(str(error)) from None
        if problem := resource_managers.node_problem(config):
            raise Fatal(f"failed to run Kubelet: {problem}")
        return config


def _document(config: KubeletConfig) -> dict[str, object]:
    """As in kubeadm's file, most defaults are left out, so that a setting can be appended."""
    whole = written_configuration(config)
    found = {key: value for key, value in whole.items() if key in _ALWAYS or value != _DEFAULTS.get(key)}
    if "nodeStatusUpdateFrequency" in found:  # it would be the default of the other
        found["nodeStatusReportFrequency"] = whole["nodeStatusReportFrequency"]
    return found


@lru_cache(maxsize=16)
def _as_yaml(document: bytes) -> bytes:
    """Most nodes have the same file, and writing YAML is slow."""
    return yaml.safe_dump(orjson.loads(document)).encode()


def _unreadable(problem: str) -> Fatal:
    return Fatal(
        f"failed to load kubelet config file, path: {KUBELET_FILE}, error: failed to load Kubelet config file "
        f"{KUBELET_FILE}, error {problem}"
    )
