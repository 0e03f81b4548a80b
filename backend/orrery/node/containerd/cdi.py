"""Devices of the Container Device Interface: what a driver adds to the containers that use one.

A driver writes a file for each device into ``/var/run/cdi``. The runtime finds it by the device's name
(``gpu.orrery.dev/gpu=NAME``) and adds its environment variables, device files and mounted files.
Source: the CDI specification.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

import orjson

from orrery.kernel import RpcFailure
from orrery.kernel.kept_json import kept_json
from orrery.userland.files.folders import Folder

FOLDER = "/var/run/cdi/"


def device_file(kind: str, name: str) -> str:
    """Where the device ``KIND=NAME`` is described."""
    return f"{FOLDER}{kind.replace('/', '-')}_{name}.json"


def description(
    kind: str, name: str, variables: Mapping[str, str], nodes: Sequence[str], mounts: Mapping[str, str]
) -> str:
    """The content of that file. ``nodes``: device files. ``mounts``: files of the node, by path in the container."""
    edits = {
        "env": [f"{key}={value}" for key, value in variables.items()],
        "deviceNodes": [{"path": path} for path in nodes],
        "mounts": [{"hostPath": own, "containerPath": path, "options": ["ro", "bind"]} for path, own in mounts.items()],
    }
    document = {"cdiVersion": "0.8.0", "kind": kind, "devices": [{"name": name, "containerEdits": edits}]}
    return kept_json(document).decode()


def with_devices(config: Mapping[str, Any], node: Folder | None) -> Mapping[str, Any]:
    """A CreateContainer request with what its devices add. RpcFailure if one is not described."""
    wanted: Sequence[str] = config.get("cdi_devices") or ()
    if not wanted:
        return config
    variables, files = dict(config.get("env") or ()), dict(config.get("files") or ())
    missing = []
    for each in wanted:
        kind, _, name = each.partition("=")
        text = None if node is None else node.get(device_file(kind, name))
        if node is None or text is None:
            missing.append(each)
            continue
        edits = orjson.loads(text)["devices"][0]["containerEdits"]
        for variable in edits["env"]:
            key, _, value = variable.partition("=")
            variables[key] = f"{variables[key]},{value}" if key in variables else value
        files |= {device["path"]: "" for device in edits["deviceNodes"]}
        files |= {mount["containerPath"]: node.get(mount["hostPath"]) or "" for mount in edits.get("mounts", ())}
    if missing:
        names = ", ".join(missing)
        raise RpcFailure(
            "Unknown", f"failed to generate spec: CDI device injection failed: unresolvable CDI devices {names}"
        )
    return {**config, "env": tuple(variables.items()), "files": tuple(files.items())}
