"""What the kubelet tells a CSI driver about a volume, as its CSIDriver object asks for it.

Source: Kubernetes, pkg/volume/csi (csi_mounter.go, csi_attacher.go).
"""

from __future__ import annotations

import hashlib
from typing import Any, NamedTuple

import orjson

from orrery.client import ApiClient
from orrery.kernel import RpcError
from orrery.machinery.objects import Object, dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import CSIDRIVERS, SECRETS
from orrery.machinery.wire import StatusError
from orrery.node.csi import CONTEXT, TOKENS
from orrery.node.kubelet.view import Pod
from orrery.node.kubelet.volumes.csi_calls import PUBLISH, STAGE, CsiCallFailed, CsiStep
from orrery.node.kubelet.volumes.mounts import NotMounted
from orrery.node.kubelet.volumes.tokens import PodTokens


class CsiVolume(NamedTuple):
    """``spec``: that of its PersistentVolume, or the like for a volume in a Pod's spec (``is_inline``). ``settings``:
    the spec of its CSIDriver; None if there is none."""

    name: str
    spec: Object
    settings: Object | None
    is_read_only: bool
    is_inline: bool = False

    @property
    def takes_group(self) -> bool:
        """Whether the kubelet gives its files to a Pod's fsGroup."""
        policy = dig(self.settings, "fsGroupPolicy")
        if policy in ("File", "None"):
            return bool(policy == "File")
        has_one_node = any(mode.startswith("ReadWriteOnce") for mode in self.spec.get("accessModes") or ())
        return has_one_node and bool(self.spec["csi"].get("fsType"))


def inline_spec(pod: Pod, volume: Object) -> dict[str, Any]:
    """A ``csi`` volume of a Pod in the form of a PersistentVolume's spec."""
    handle = "csi-" + hashlib.sha256(f"{uid_of(pod)}{volume['name']}".encode()).hexdigest()
    return {"accessModes": ["ReadWriteOnce"], "csi": {**volume["csi"], "volumeHandle": handle}}


async def secret_data(api: ApiClient, pod: Pod, reference: Object | None) -> dict[str, str]:
    """The encoded values of the Secret that a volume names, if it names one. Raises StatusError, RpcError."""
    if not reference:
        return {}
    secret = await api.get(SECRETS, str(reference.get("name")), reference.get("namespace") or namespace_of(pod))
    return dict(secret.get("data") or {})


class CsiRequests:
    """Builds the requests of one kubelet."""

    def __init__(self, api: ApiClient) -> None:
        self._api = api
        self.tokens = PodTokens(api)

    async def settings_of(self, driver: str) -> Object | None:
        """The spec of a CSIDriver; None if there is none. Raises NotMounted if that is not known."""
        try:
            return dict((await self._api.get(CSIDRIVERS, driver))["spec"])
        except (StatusError, RpcError) as error:
            if isinstance(error, StatusError) and error.code == 404:
                return None
            raise NotMounted("") from None

    async def stage(self, pod: Pod, volume: CsiVolume) -> dict[str, Any]:
        """The fields of NodeStageVolume. Raises CsiCallFailed."""
        return {**_fields(volume), **await self._secrets(pod, volume, STAGE, "nodeStageSecretRef")}

    async def publish(self, pod: Pod, volume: CsiVolume) -> dict[str, Any]:
        """The fields of NodePublishVolume. Raises CsiCallFailed."""
        if problem := _lifecycle_problem(volume):
            why = f"kubernetes.io/csi: mounter.SetupAt failed to check volume lifecycle mode: {problem}"
            raise CsiCallFailed(PUBLISH, volume.name, why)
        request = {**_fields(volume), **await self._secrets(pod, volume, PUBLISH, "nodePublishSecretRef")}
        if dig(volume.settings, "podInfoOnMount"):
            about = {
                "pod.name": name_of(pod), "pod.namespace": namespace_of(pod), "pod.uid": uid_of(pod),
                "serviceAccount.name": dig(pod, "spec", "serviceAccountName", default=""),
                "ephemeral": str(volume.is_inline).lower(),
            }
            request["volume_context"] |= {CONTEXT + name: value for name, value in about.items()}
        if tokens := await self._tokens(pod, volume):
            field = "secrets" if dig(volume.settings, "serviceAccountTokenInSecrets") else "volume_context"
            request[field] = {**request.get(field, {}), TOKENS: orjson.dumps(tokens).decode()}
        return {**request, "readonly": volume.is_read_only}

    async def _tokens(self, pod: Pod, volume: CsiVolume) -> dict[str, dict[str, str]]:
        try:
            return {
                each.get("audience", ""): await self.tokens.for_driver(pod, volume.spec["csi"]["driver"], each)
                for each in dig(volume.settings, "tokenRequests", default=())
            }
        except (StatusError, RpcError) as error:
            why = f"kubernetes.io/csi: mounter.SetUpAt failed to get service accoount token attributes: {error}"
            raise CsiCallFailed(PUBLISH, volume.name, why) from None

    async def _secrets(self, pod: Pod, volume: CsiVolume, step: CsiStep, field: str) -> dict[str, Any]:
        reference = volume.spec["csi"].get(field)
        try:
            return {"secrets": await secret_data(self._api, pod, reference)} if reference else {}
        except (StatusError, RpcError) as error:
            namespace, name = reference.get("namespace") or namespace_of(pod), reference.get("name")
            raise CsiCallFailed(step, volume.name, (
                f"fetching N{field[1:]} {namespace}/{name} failed: kubernetes.io/csi: failed to find the secret "
                f"{name} in the namespace {namespace} with error: {error}"
            )) from None


def _fields(volume: CsiVolume) -> dict[str, Any]:
    spec, source = volume.spec, volume.spec["csi"]
    mount = {"fs_type": source.get("fsType") or "", "mount_flags": spec.get("mountOptions") or []}
    kind: Object = {"block": {}} if spec.get("volumeMode") == "Block" else {"mount": mount}
    return {
        "volume_id": source["volumeHandle"], "volume_context": dict(source.get("volumeAttributes") or {}),
        "volume_capability": {**kind, "access_mode": ",".join(spec.get("accessModes") or ())},
    }


def _lifecycle_problem(volume: CsiVolume) -> str:
    mode = "Ephemeral" if volume.is_inline else "Persistent"
    problem = f'volume mode "{mode}" not supported by driver {volume.spec["csi"]["driver"]}'
    if volume.settings is None:
        return f"{problem} (no CSIDriver object)" if volume.is_inline else ""
    modes = volume.settings.get("volumeLifecycleModes") or ()
    shown = " ".join(f'"{each}"' for each in modes)
    return "" if mode in modes else f"{problem} (only supports [{shown}])"
