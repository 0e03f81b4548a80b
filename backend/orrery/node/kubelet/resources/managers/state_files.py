"""The files in which the managers keep what they have allocated.

As in Kubernetes 1.37, a file has the state twice: as fields for older kubelets, and as the text ``data``, which counts.
"""

from __future__ import annotations

import zlib
from collections.abc import Mapping
from typing import Any

import orjson

from orrery.kernel import DiskFull, Fatal, Process
from orrery.node.csi import KUBELET

_TITLES = {"cpu": "CPU manager", "memory": "memory manager"}
STATE_FILES = {resource: f"{KUBELET}/{resource}_manager_state" for resource in _TITLES}
_OPTIONAL = ("entries", "podEntries")


def save(process: Process, resource: str, policy: str, state: Mapping[str, Any]) -> None:
    data = {"policyName": policy, **{key: value for key, value in state.items() if value or key not in _OPTIONAL}}
    older, text = {key: value for key, value in data.items() if key != "podEntries"}, orjson.dumps(data)
    older["checksum"] = zlib.crc32(orjson.dumps(older))
    whole = older | {"data": text.decode(), "dataChecksum": zlib.crc32(text)}
    try:
        process.host.disk.install(STATE_FILES[resource], orjson.dumps(whole))
    except DiskFull:
        process.log('"Failed to save checkpoint" err="no space left on device"', level="error")


def load(process: Process, resource: str, policy: str) -> Mapping[str, Any]:
    """The saved state; empty without a file. Raises Fatal if the kubelet cannot use it."""
    path = STATE_FILES[resource]
    content = process.host.disk.read(path)
    if content is None:
        return {}
    state = _checked(content)
    if state is not None and state.get("policyName") == policy:
        return state
    problem = "checkpoint is corrupted" if state is None else (
        f'configured policy "{policy}" differs from state checkpoint policy "{state.get("policyName")}"'
    )
    raise Fatal(
        f"Failed to start ContainerManager: start {resource} manager error: could not restore state from checkpoint: "
        f'{problem}, please drain this node and delete the {_TITLES[resource]} checkpoint file "{path}" before '
        "restarting Kubelet"
    )


def _checked(content: bytes) -> Mapping[str, Any] | None:
    try:
        whole = orjson.loads(content)
        state = orjson.loads(whole["data"]) if zlib.crc32(whole["data"].encode()) == whole["dataChecksum"] else None
    except (ValueError, TypeError, KeyError, AttributeError):
        return None
    return state if isinstance(state, dict) else None
