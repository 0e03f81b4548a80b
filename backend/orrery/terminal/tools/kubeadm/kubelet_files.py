"""The kubelet's config.yaml: the settings with which the node was created, and what people have changed since then in
the ConfigMap kubelet-config. As with the real kubeadm, changes that were made only in the file are lost."""

from __future__ import annotations

from typing import NamedTuple

import yaml

from orrery.client import ApiClient
from orrery.cluster.joining import kubelet_configuration
from orrery.cluster.kubelet_setup import KubeletSetup
from orrery.machinery.encoding.documents import read_document
from orrery.machinery.objects import Document
from orrery.node.system.kubelet_package import KUBEADM_FLAGS, SETTINGS
from orrery.terminal.tools.kubeadm.call import KubeadmCall, stored_document


class KubeletSettingChanges(NamedTuple):
    changed: Document
    removed: list[str]


async def changes(call: KubeadmCall, api: ApiClient) -> KubeletSettingChanges:
    first, now = kubelet_configuration(call.config), await stored_document(api, "kubelet-config", "kubelet")
    return KubeletSettingChanges(
        {key: value for key, value in now.items() if first.get(key) != value}, [key for key in first if key not in now]
    )


def setup_of(call: KubeadmCall) -> KubeletSetup:
    return call.shell.services.pods.nodes[call.host.name].machine.parts[KubeletSetup]


def write(call: KubeadmCall, settings: KubeletSettingChanges) -> None:
    call.say(
        f'[kubelet-start] Writing kubelet environment file with flags to file "{KUBEADM_FLAGS}"',
        f'[kubelet-start] Writing kubelet configuration to file "{SETTINGS}"',
    )
    flags = call.host.disk.read(KUBEADM_FLAGS)
    setup_of(call).write_settings()
    if flags is not None:
        call.host.disk.install(KUBEADM_FLAGS, flags)
    if settings.changed or settings.removed:
        own = read_document(call.host.disk.read(SETTINGS) or b"")
        kept = {key: value for key, value in own.items() if key not in settings.removed}
        call.write(SETTINGS, yaml.safe_dump(kept | settings.changed))
