"""What the kubelet and the attach-detach controller both know about FlexVolume drivers."""

from __future__ import annotations

from typing import Protocol

import orjson

from orrery.machinery.objects import Object, dig


class FlexFailed(Exception):
    """A driver is missing or has failed; the message is Kubernetes'."""


class FlexCaller(Protocol):
    """Runs the drivers that are installed on one machine."""

    async def about(self, driver: str) -> Object | None:
        """The driver's answer to ``init``; None if it cannot be used."""

    async def call(self, driver: str, command: str, *arguments: str) -> Object | None:
        """The driver's answer; None if it does not support the command. Raises FlexFailed."""


def attaches(about: Object) -> bool:
    """Whether a driver's volumes have to be attached: yes, unless its answer to ``init`` denies it."""
    return dig(about, "capabilities", "attach") is not False


def flex_disk(source: Object, name: str) -> str:
    """By which a Node's status names a volume. ``name``: that of the PersistentVolume, or the one in a Pod's spec."""
    return f"{source.get('driver')}/{name}"


def flex_options(source: Object, name: str, *, is_read_only: bool, more: Object | None = None) -> str:
    """The JSON argument of a driver's commands. ``more``: further options of Kubernetes' own."""
    own = {"fsType": source.get("fsType") or "", "readwrite": "ro" if is_read_only else "rw", "pvOrVolumeName": name}
    options = {f"kubernetes.io/{key}": value for key, value in {**own, **(more or {})}.items()}
    return orjson.dumps(options | (source.get("options") or {}), option=orjson.OPT_SORT_KEYS).decode()
