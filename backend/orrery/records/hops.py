"""The messages that the Overview draws."""

from typing import Literal

from orrery.records.base import DisplayText, Model, ProtocolName


class HopRecord(Model):
    """The messages of one kind between two roles, in one flow. A role is "kubectl", a component of the control plane
    without its host ("etcd"), or one of a worker with its host ("worker-1/kubelet")."""
    type: Literal["hop"] = "hop"
    id: str
    flow: int
    source: str
    target: str
    protocol: ProtocolName
    label: DisplayText          # "create Pod", "201 Created"
    count: int
    failed: bool
    last_ns: int
    event: int                  # the first of these messages
    controller: DisplayText = ""  # within a controller manager, the one that has sent or acted on the latest


class WatchesRecord(Model):
    """The watches that a role has open."""
    type: Literal["watches"] = "watches"
    id: str                     # "watches/worker-1/kubelet"
    role: str
    count: int
