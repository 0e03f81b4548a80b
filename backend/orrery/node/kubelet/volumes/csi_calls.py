"""The calls that a kubelet makes to a CSI driver for a volume, with the kubelet's error messages.

Source: Kubernetes, pkg/volume/csi (csi_attacher.go, csi_mounter.go, expander.go).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.kernel import RpcError
from orrery.node.csi import grpc_error_text
from orrery.node.kubelet.resources.plugins import NotRegistered, Plugins


class CsiStep(NamedTuple):
    """``title``: the operation. The others are prefixes of errors: the driver is missing, does not report its
    capabilities, or the call fails."""

    kind: str
    title: str
    missing: str
    unable: str | None  # None: capabilities are not requested
    failed: str = ""


STAGE = CsiStep(
    "NodeStageVolume", "MountVolume.MountDevice failed",
    "attacher.MountDevice failed to create newCsiDriverClient", "",
)
PUBLISH = CsiStep(
    "NodePublishVolume", "MountVolume.SetUp failed", "mounter.SetUpAt failed to get CSI client",
    "mounter.SetUpAt failed to check for STAGE_UNSTAGE_VOLUME capability",
)
EXPAND = CsiStep(
    "NodeExpandVolume", "MountVolume.NodeExpandVolume failed", "Expander.NodeExpand failed to get CSI client",
    "Expander.NodeExpand failed to check if node supports expansion", "Expander.NodeExpand failed to expand the volume",
)
UNPUBLISH = CsiStep(
    "NodeUnpublishVolume", "UnmountVolume.TearDown failed", "Unmounter.TearDownAt failed to get CSI client", None,
    "Unmounter.TearDownAt failed",
)
UNSTAGE = CsiStep(
    "NodeUnstageVolume", "UnmountDevice failed", "attacher.UnmountDevice failed to create newCsiDriverClient",
    "attacher.UnmountDevice failed to check whether STAGE_UNSTAGE_VOLUME set", "attacher.UnmountDevice failed",
)


class CsiCallFailed(Exception):
    """A step failed; the message is the kubelet's, and ``why`` its end."""

    def __init__(self, step: CsiStep, volume: str, why: str) -> None:
        super().__init__(f'{step.title} for volume "{volume}" : {why}')
        self.why = why


async def call_driver(plugins: Plugins, driver: str, step: CsiStep, volume: str, body: Mapping[str, Any]) -> None:
    """Asks a driver to perform a step with a volume. Raises CsiCallFailed."""
    lead = step.unable
    try:
        if lead is not None:
            await plugins.call(driver, "NodeGetCapabilities", {})
        lead = step.failed
        await plugins.call(driver, step.kind, body)
    except NotRegistered as error:
        raise CsiCallFailed(step, volume, f"kubernetes.io/csi: {step.missing}: {error}") from None
    except RpcError as error:
        why = f"kubernetes.io/csi: {lead}: {grpc_error_text(error)}" if lead else grpc_error_text(error)
        raise CsiCallFailed(step, volume, why) from None
