"""Coordinated leader election: which of the LeaseCandidates for a Lease becomes its holder, and until when they count
(``pkg/controlplane/controller/leaderelection/election.go``).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from orrery.machinery.cel.kubernetes import Semver
from orrery.machinery.objects import Object, dig, meta, name_of
from orrery.machinery.time import parse_time

CANDIDATE_NS = 30 * 60 * 1_000_000_000  # a candidate counts for this time after it was renewed
_SECOND_NS = 1_000_000_000


def moment(obj: Object, field: str) -> int | None:
    """A time in the spec, in unix nanoseconds."""
    text = dig(obj, "spec", field)
    return None if text is None else parse_time(text)


def has_expired(lease: Object, now_ns: int) -> bool:
    """Whether the holder of a Lease has not renewed it in time."""
    renewed_ns, lasts_s = moment(lease, "renewTime"), dig(lease, "spec", "leaseDurationSeconds")
    return renewed_ns is None or lasts_s is None or renewed_ns + lasts_s * _SECOND_NS < now_ns


def is_gone(candidate: Object, now_ns: int) -> bool:
    """Whether a candidate has not been renewed for a long time."""
    renewed_ns = moment(candidate, "renewTime")
    return renewed_ns is None or renewed_ns + CANDIDATE_NS < now_ns


def strategy_of(candidates: Sequence[Object]) -> str:
    """The strategy of the newest candidates. Raises ValueError if they do not agree."""
    newest = max(_version(candidate, "binaryVersion") for candidate in candidates)
    found: dict[str, str] = {
        candidate["spec"]["strategy"]: name_of(candidate)
        for candidate in candidates if _version(candidate, "binaryVersion") == newest
    }
    if len(found) > 1:
        names, strategies = ", ".join(found.values()), ", ".join(found)
        raise ValueError(f"the candidates {names} have the same version, but different strategies: {strategies}")
    return next(iter(found))


def best(candidates: Sequence[Object]) -> Object | None:
    """The candidate that emulates the oldest version. So two releases that run side by side during an upgrade agree."""
    able = [candidate for candidate in candidates if dig(candidate, "spec", "emulationVersion")]
    return min(able, key=_rank, default=None)


def _rank(candidate: Object) -> tuple[Any, ...]:
    versions = (_version(candidate, field) for field in ("emulationVersion", "binaryVersion"))
    return (*versions, meta(candidate).get("creationTimestamp") or "")


def _version(candidate: Object, field: str) -> Any:
    return Semver(dig(candidate, "spec", field)).key
