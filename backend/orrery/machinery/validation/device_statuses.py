"""Checks of ``status.devices`` of a ResourceClaim: what drivers report about the allocated devices."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.objects import Object
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, too_long, too_many
from orrery.machinery.validation.devices import any_object, driver, each, pool_name, repeated, share_id
from orrery.machinery.validation.statuses import conditions
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.resource_claims import Share, results_of, share_of, statuses_of

_MAX_CONDITIONS, _MAX_ADDRESSES = 8, 16
_LONGEST_BYTES = {"interfaceName": 256, "hardwareAddress": 128}


def check(claim: Object) -> list[StatusCause]:
    """Each entry is about another one of the allocated devices."""
    allocated, listed = [share_of(result) for result in results_of(claim)], statuses_of(claim)
    causes = [
        cause for index, status in enumerate(listed) for cause in _status(status, f"status.devices[{index}]", allocated)
    ]
    shares = [share_of(status) for status in listed]
    return causes + [
        duplicate(f"status.devices[{index}]", _shown(share))
        for index, share in enumerate(shares) if share in shares[:index]
    ]


def _shown(share: Share) -> dict[str, str]:
    return dict(zip(("Driver", "Pool", "Device", "ShareID"), share, strict=True))


def _status(status: Object, path: str, allocated: Sequence[Share]) -> list[StatusCause]:
    share, listed = share_of(status), status.get("conditions") or ()
    causes = driver(share[0], f"{path}.driver") + pool_name(share[1], f"{path}.pool")
    causes += by_rule(f"{path}.device", share[2], names.label) + share_id(status, path)
    if share not in allocated:
        causes.append(invalid(path, _shown(share), "must be an allocated device in the claim"))
    if len(listed) > _MAX_CONDITIONS:
        causes.append(too_many(f"{path}.conditions", len(listed), _MAX_CONDITIONS))
    causes += conditions(listed, f"{path}.conditions")
    if status.get("data") is not None:
        causes += any_object(status["data"], f"{path}.data")
    return causes + _network(status.get("networkData") or {}, f"{path}.networkData")


def _network(network: Object, path: str) -> list[StatusCause]:
    causes = [
        too_long(f"{path}.{field}", most)
        for field, most in _LONGEST_BYTES.items() if len((network.get(field) or "").encode()) > most
    ]
    ips, path = network.get("ips") or (), f"{path}.ips"
    causes += each(ips, path, _MAX_ADDRESSES, lambda text, at: by_rule(at, text, addresses.interface_address))
    return causes + repeated(ips, path)
