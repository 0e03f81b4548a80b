"""EventRateLimit: limits how many Events are written: in all, and for each namespace, user or object.

Each limit is a token bucket. Source: ``plugin/pkg/admission/eventratelimit``.
"""

from __future__ import annotations

from typing import Any

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.kernel import SECOND
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import Document
from orrery.machinery.wire import StatusError

NAME = "EventRateLimit"
SERVER, NAMESPACE, USER, SOURCE = TYPES = ("Server", "Namespace", "User", "SourceAndObject")
MAX_BUCKETS = 4096  # of one limit, if cacheSize does not say another number
_INVOLVED = ("kind", "namespace", "name", "uid", "apiVersion")
Buckets = BoundedDict[str, tuple[float, int]]  # events left, and since when


async def _validate(write: Write) -> None:
    if write.exchange.dry_run:
        return
    limits = write.tools.config.of(NAME).get("limits") or ()
    empty = [Buckets(limit.get("cacheSize") or MAX_BUCKETS) for limit in limits]
    kept: list[Buckets] = write.tools.state.setdefault(NAME, empty)
    refused = ""
    for limit, buckets in zip(limits, kept, strict=True):
        key = _key(write, limit["type"])
        if not _accepts(limit, buckets, key, write.exchange.process.now_ns):
            refused = refused or f"limit reached on type {limit['type']} for key {key}"
    if refused:
        raise StatusError.of(429, "TooManyRequests", refused)


def _key(write: Write, kind: str) -> str:
    exchange = write.exchange
    if kind == NAMESPACE:
        return exchange.info.namespace
    if kind == USER:
        return exchange.identity.name
    return _subject(write.obj) if kind == SOURCE else ""


def _subject(event: Document) -> str:
    source, about = event.get("source") or {}, event.get("involvedObject") or event.get("regarding") or {}
    return "".join((
        source.get("component", ""), source.get("host", ""), *(str(about.get(field, "")) for field in _INVOLVED)
    ))


def _accepts(limit: dict[str, Any], buckets: Buckets, key: str, now_ns: int) -> bool:
    burst = float(limit["burst"])
    left, since_ns = buckets.get(key, (burst, now_ns))
    left = min(burst, left + limit["qps"] * (now_ns - since_ns) / SECOND)
    accepted = bool(left >= 1)
    buckets.renew(key, (left - accepted, now_ns))
    return accepted


PLUGIN = AdmissionPlugin(
    NAME, lambda operation, what: operation in (CREATE, UPDATE) and what == "events", validate=_validate,
    default=False,
)
