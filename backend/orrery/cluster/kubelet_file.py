"""``/var/lib/kubelet/config.yaml``: the settings of one node. Its kubelet reads them whenever it starts."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

import orjson
import yaml

from orrery.cluster import resource_managers
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.kubelets import API_VERSION, KIND, configured, given_setting, kubelet_settings, with_flags
from orrery.node.kubelet.api.configz import written_configuration
from orrery.node.kubelet.config import KubeletConfig

_ALWAYS = (
    "apiVersion", "kind", "authentication", "authorization", "clusterDNS", "clusterDomain", "containerRuntimeEndpoint",
    "staticPodPath",
)
_USUAL = KubeletConfig(node_name="", pod_cidr="")
_DEFAULTS = written_configuration(_USUAL)
_FIXED = {"cgroupDriver": "systemd", "healthzBindAddress": "127.0.0.1", "healthzPort": 10248,
          "rotateCertificates": True}  # kubeadm writes them; other values are not simulated
_PATHS = {
    "staticPodPath": ("static_pod_path", ""), "authentication.x509.clientCAFile": ("client_ca_file", ""),
    "containerRuntimeEndpoint": ("runtime_endpoint", _USUAL.runtime_endpoint),
}  # the field of KubeletConfig, and its value without the setting
_SECTIONS = ("authentication", "authorization", "anonymous", "webhook", "x509", "crashLoopBackOff")


class KubeletFile:
    """``bare``: a node's configuration without the settings; ``config``: with them. ``written``: the file for a new
    node."""

    def __init__(self, bare: KubeletConfig, config: KubeletConfig) -> None:
        self._config = config
        self._bare = replace(bare, taints=config.taints)  # kubeadm passes them as a flag
        self.written = _as_yaml(orjson.dumps(_document(replace(config, taints=()))))

    def read(
        self, path: str, text: str | None, flags: Mapping[str, str], warn: Callable[[str], object]
    ) -> KubeletConfig:
        """What a file says, with the flags that replace settings. ``path``: "" without a file. ``warn`` gets each
        setting that has no effect. Raises ConfigError if a kubelet cannot start with it."""
        if text == self.written and not flags:
            return self._config
        try:
            document = with_flags(_decoded(path, text) if path else Field({}), flags)
            config = configured(self._bare, kubelet_settings(document) | _of_this_node(document))
        except ConfigError as error:
            raise ConfigError(
                f"failed to load kubelet config file, path: {path}, error: failed to load Kubelet config file {path}, "
                f"error {error}"
            ) from None
        if problem := resource_managers.node_problem(config):
            raise ConfigError(f"failed to run Kubelet: {problem}")
        for name in _without_effect(document):
            warn(name)
        return config


def _decoded(path: str, text: str | None) -> Field:
    if text is None:
        raise ConfigError(f'failed to read kubelet config file "{path}", error: open {path}: no such file or directory')
    documents = read_documents(text.encode(errors="replace").decode())
    if not documents:
        raise ConfigError(f'kubelet config file "{path}" was empty')
    documents[0].need("apiVersion", API_VERSION).choice(API_VERSION)
    documents[0].need("kind", KIND).choice(KIND)
    return documents[0]


def _of_this_node(document: Field) -> dict[str, Any]:
    """The settings that name the node's files. Without ``clusterDNS``, Pods get no name server of the cluster."""
    found = {
        name: otherwise if (field := given_setting(document, key)) is None else field.text()
        for key, (name, otherwise) in _PATHS.items()
    }
    return found if given_setting(document, "clusterDNS") is not None else found | {"dns.server": ""}


def _without_effect(section: Field, prefix: str = "") -> Iterator[str]:
    """The settings that nothing has read."""
    fixed = {**_FIXED, "apiVersion": API_VERSION, "kind": KIND, "authentication.webhook.enabled": True}
    for name, field in section.items():
        path = f"{prefix}{name}"
        if name in _SECTIONS and isinstance(field.value, dict):
            yield from _without_effect(field, f"{path}.")
        elif not section.has_read(name) and field.value != fixed.get(path):
            yield path


def _document(config: KubeletConfig) -> dict[str, object]:
    """As in kubeadm's file, most defaults are left out, so that a setting can be appended."""
    whole = written_configuration(config)
    found = {key: value for key, value in whole.items() if key in _ALWAYS or value != _DEFAULTS.get(key)}
    if "nodeStatusUpdateFrequency" in found:  # it would be the default of the other
        found["nodeStatusReportFrequency"] = whole["nodeStatusReportFrequency"]
    return found | _FIXED


@lru_cache(maxsize=16)
def _as_yaml(document: bytes) -> str:
    """Most nodes have the same file, and writing YAML is slow."""
    return yaml.safe_dump(orjson.loads(document))
