"""Replaces the manifests of a control plane one at a time, and puts all back if a component does not come up.

The new ones follow from the ConfigMap kubeadm-config. As with the real kubeadm, changes that were made only in a
manifest are lost.
"""

from __future__ import annotations

from contextlib import suppress

from orrery.client import ApiClient
from orrery.cluster.packages import KubernetesVersion
from orrery.cluster.static_pods import manifest_text, static_pods
from orrery.cluster.uploads import cluster_configuration
from orrery.kernel import MINUTE, SECOND, RpcError, sleep
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.objects import Document, annotations_of, dig, pod_is_ready
from orrery.machinery.portable import utc_time
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError
from orrery.node.containerd.host_root import MANIFESTS
from orrery.terminal.tools.kubeadm import certs
from orrery.terminal.tools.kubeadm.call import SYSTEM, KubeadmCall, KubeadmFailure
from orrery.userland.options import UsageError

_PATIENCE_NS = 5 * MINUTE
_HASH = "kubernetes.io/config.hash"
_SECTIONS = {
    "etcd": ("etcd", "local"), "kube-apiserver": ("apiServer",), "kube-controller-manager": ("controllerManager",),
    "kube-scheduler": ("scheduler",),
}
_CERTIFICATES = {
    "etcd": ("etcd-server", "etcd-peer", "etcd-healthcheck-client"),
    "kube-apiserver": ("apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"),
    "kube-controller-manager": ("controller-manager.conf",), "kube-scheduler": ("scheduler.conf",),
}


def path_of(component: str) -> str:
    return f"{MANIFESTS}/{component}.yaml"


def manifests(call: KubeadmCall, document: Document, target: KubernetesVersion) -> dict[str, str]:
    """The new ones by component, for a ClusterConfiguration."""
    assert call.control_plane is not None
    first, now = _settings(cluster_configuration(call.config)), _settings(document)
    if changed := [name for name in first | now if first.get(name) != now.get(name)]:
        raise UsageError(
            f"changing {changed[0]} in the ConfigMap kubeadm-config is not simulated (only extraArgs can change); undo "
            f"it"
        )
    arguments = {component: _extra_args(dig(document, *place, "extraArgs")) for component, place in _SECTIONS.items()}
    config = call.config.replace(kubernetes_version=str(target), extra_args=arguments)
    skipped = () if call.is_on("etcd-upgrade", default=True) else ("etcd",)
    try:
        pods = static_pods(config, call.control_plane)
    except ValueError as error:
        raise KubeadmFailure(f"invalid extraArgs in the kubeadm-config ConfigMap: {error}") from None
    return {pod.component: manifest_text(pod) for pod in pods if pod.component not in skipped}


def _settings(document: Document, prefix: str = "") -> dict[str, object]:
    """Those that an upgrade cannot change here, by their paths."""
    found: dict[str, object] = {}
    for key, value in document.items():
        if key not in ("kubernetesVersion", "extraArgs") and value is not None:
            found |= _settings(value, f"{prefix}{key}.") if isinstance(value, dict) else {f"{prefix}{key}": value}
    return found


def _extra_args(listed: object) -> dict[str, str]:
    items = listed or []
    if not isinstance(items, list) or not all(isinstance(each, dict) and "name" in each for each in items):
        raise KubeadmFailure("extraArgs in the kubeadm-config ConfigMap must be a list of names and values")
    return {str(each["name"]): str(each.get("value", "")) for each in items}


async def upgrade(call: KubeadmCall, api: ApiClient, new: dict[str, str], target: KubernetesVersion) -> None:
    call.phase, renews = "control-plane", call.is_on("certificate-renewal", default=True)
    call.say(f'[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "{target}" '
             "(timeout: 5m0s)...")
    now = utc_time(call.process.wall_ns() // SECOND)
    folder, replaced = f"kubeadm-backup-manifests-{now:%Y-%m-%d-%H-%M-%S}", dict[str, str]()
    try:
        for component, text in new.items():
            call.say(f'[upgrade/staticpods] Preparing for "{component}" upgrade')
            path = path_of(component)
            if (old := call.shell.files.text(path)) is None:
                raise KubeadmFailure(f"open {path}: no such file or directory")
            if _is_same(old, text):
                call.say(f"[upgrade/staticpods] Current and new manifests of {component} are equal, skipping upgrade")
                continue
            before = annotations_of(await api.find(PODS, f"{component}-{call.host.name}", SYSTEM) or {}).get(_HASH)
            for name in _CERTIFICATES[component] if renews else ():
                if name != "apiserver-etcd-client" or not call.config.etcd:
                    call.say(f"[upgrade/staticpods] Renewing {name} certificate")
                    certs.renew_one(call, name)
            backup, replaced[path] = call.back_up(folder, f"{component}.yaml", old), old
            call.write(path, text)
            call.say(f'[upgrade/staticpods] Moving new manifest to "{path}" and backing up old manifest to "{backup}"')
            await _wait_for(call, api, component, before)
    except (KubeadmFailure, StatusError, RpcError) as error:
        for path, old in replaced.items():
            call.write(path, old)
        raise KubeadmFailure(
            "couldn't complete the static pod upgrade: couldn't upgrade control plane. kubeadm has tried to recover "
            f"everything into the earlier state. Errors faced: {error}"
        ) from None
    if renews:
        certs.renew_one(call, "admin.conf")
    call.say("[upgrade/control-plane] The control plane instance for this node was successfully upgraded!")


def _is_same(old: str, new: str) -> bool:
    try:
        return bool(read_document(old.encode()) == read_document(new.encode()))
    except DocumentError:
        return False


async def _wait_for(call: KubeadmCall, api: ApiClient, component: str, before: str | None) -> None:
    """Until the mirror Pod is that of the new manifest, and ready. The API may be away meanwhile."""
    call.say("[upgrade/staticpods] Waiting for the kubelet to restart the component",
             "[upgrade/staticpods] This can take up to 5m0s")
    end_ns = call.process.now_ns + _PATIENCE_NS
    while call.process.now_ns < end_ns:
        await sleep(SECOND)
        with suppress(StatusError, RpcError):
            pod = await api.get(PODS, f"{component}-{call.host.name}", SYSTEM, quiet=True)
            if annotations_of(pod).get(_HASH) != before and pod_is_ready(pod):
                call.say(f'[upgrade/staticpods] Component "{component}" upgraded successfully!')
                return
    raise KubeadmFailure(f"failed to obtain static Pod hash for component {component} on Node {call.host.name}: "
                         "context deadline exceeded")
