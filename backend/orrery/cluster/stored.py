"""Checks the configuration in a run file, which somebody may have edited.

Its types are already known to be right. These checks are less strict than those of `load`, because `orrery check` and
earlier releases store configurations that a cluster file cannot describe.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from ipaddress import IPv4Network, IPv6Network
from typing import Any

from orrery.cluster import scheduling
from orrery.cluster.config import NODE_MASK, ClusterConfig
from orrery.cluster.document import ConfigError, Field
from orrery.cluster.load import checked
from orrery.cluster.static_pods import manifest_text, static_pods
from orrery.machinery.objects import dig
from orrery.machinery.pki.tls import VERSIONS
from orrery.machinery.workloads.runtimes import RUNTIMES
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.manifests.manifest_file import BadManifest, static_pod


class _StoredField(Field):
    """A value that is known only by its path."""

    __slots__ = ()

    def error(self, problem: str) -> ConfigError:
        return ConfigError(f"{self.path}: {problem}")


def _matching(pattern: str, example: str) -> Callable[[Field], None]:
    def check(field: Field) -> None:
        if not re.fullmatch(pattern, field.text()):
            raise field.error(f"{field.value[:100]!r} is not valid; for example, write {example}")

    return check


def _not_empty(field: Field) -> None:
    if not field.value:
        raise field.error("must not be empty")


def _kubelet_settings(settings: Field) -> None:
    for key, field in settings.value.items():
        usual: Any = KubeletConfig(node_name="", pod_cidr="")
        for name in key.split("."):
            if not hasattr(usual, name) or callable(usual := getattr(usual, name)):
                raise field.error("is not a setting of the kubelet")
        if isinstance(usual, int | float) and not isinstance(field.value, int | float | None):
            raise field.error(f"must be a value such as {usual}")


# By the pattern of a path. A check raises ValueError.
_CHECKS: Mapping[str, Callable[[Field], object]] = {
    r"control_planes": _not_empty,
    r"control_planes\[\d+]\.name": Field.name,
    r"(\w+\[\d+]|load_balancer|client|registry|cloud\.host)\.ip": Field.ip,
    r"workers\[\d+]\.(cpu|memory|storage)": Field.amount,
    r"workers\[\d+]\.runtime": lambda field: field.choice(*RUNTIMES),
    r"(workers\[\d+]\.)?kubelet": _kubelet_settings,
    r"kubernetes_version": _matching(r"(?a)\w[\w.+-]{0,127}", "v1.37.0"),
    r"pod_subnet": lambda field: next(IPv4Network(field.value).subnets(new_prefix=NODE_MASK)),
    r"service_subnet": Field.subnet,
    r"(pod|service)_subnet_ipv6": lambda field: field.value and IPv6Network(field.value),
    r"((latency|etcd_flags|proxy)\.)?\w+_ns": lambda field: field.integer(0, 2**63 - 1),
    r"etcd_flags\.metrics_urls": _matching(r"(\w+://[^,]*:[0-9]{1,5}(,|\Z))+", "http://127.0.0.1:2381"),
    r"tls\[0]": lambda field: field.choice(*VERSIONS),
}
_PATHS = re.compile("|".join(f"(?P<check{number}>{path})" for number, path in enumerate(_CHECKS)))


def check_stored(config: ClusterConfig, plain: Mapping[str, Any]) -> None:
    """Raises ConfigError if the cluster cannot be built. `plain`: the configuration as JSON, without its objects."""
    checks = {f"check{number}": check for number, check in enumerate(_CHECKS.values())}
    for field in _fields(_StoredField.of(plain)):
        if found := _PATHS.fullmatch(field.path):
            try:
                checks[found.lastgroup or ""](field)
            except ValueError as error:
                raise error if isinstance(error, ConfigError) else field.error(str(error)) from None
    if len(config.pod_cidrs()) < len(config.workers):
        raise ConfigError(f"pod_subnet: {config.pod_subnet} is too small for {len(config.workers)} workers")
    for number, each in enumerate(config.objects):
        if not all(isinstance(dig(each, *path), str) for path in (["apiVersion"], ["kind"], ["metadata", "name"])):
            raise ConfigError(f"objects[{number}]: must have an apiVersion, a kind and a name")
    if config.scheduler is not None and not config.scheduler_plugins:  # reading a run must not execute plugins
        scheduling.checked_document(_StoredField.of(config.scheduler, "scheduler"))
    checked(config)
    _check_manifests(config)


def _check_manifests(config: ClusterConfig) -> None:
    """Raises ConfigError if a setting, such as a port, makes a static Pod of the control plane invalid."""
    host = config.control_planes[0]
    for pod in static_pods(config, host) if config.control_plane_nodes else ():
        try:
            static_pod(manifest_text(pod).encode(), pod.path, host.name)
        except BadManifest as error:
            raise ConfigError(f"the settings of {pod.component} give an {error}") from None


def _fields(field: Field) -> Iterator[Field]:
    yield field
    inside = field.value.values() if isinstance(field.value, dict) else field.value
    for each in inside if isinstance(field.value, dict | list) else ():
        yield from _fields(each)
