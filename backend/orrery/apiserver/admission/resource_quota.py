"""ResourceQuota: refuses objects that would exceed a quota of their namespace.

What an object uses is added to the quota's status in a transaction, before the object is stored, so that requests at
the same time cannot exceed it together. The quota controller corrects the status when objects go. Source:
``staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota``.

The plugin's configuration (``limitedResources``) can forbid the use of a resource where no quota limits it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.storage.store import Changed
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, name_of, namespace_of
from orrery.machinery.policies import quotas
from orrery.machinery.resources import RESOURCEQUOTAS
from orrery.machinery.wire import StatusError

NAME, LIMITED = "ResourceQuota", "limitedResources"
TRIES = 20
_UPDATED = (  # a new version may use more
    "services", "persistentvolumeclaims", "persistentvolumeclaims/status", "resourceclaims", "pods", "pods/resize",
)

Usage = Mapping[str, str]


async def _validate(write: Write) -> None:
    exchange = write.exchange
    if not exchange.resource.namespaced or not exchange.info.namespace:
        return
    limits = write.tools.config.of(NAME).get(LIMITED, ())
    found = write.cacher.listed(RESOURCEQUOTAS, exchange.info.namespace)
    if not (found or limits) or not _counts(write):
        return
    charges = _charges(write, found, limits)
    for quota, asked in charges:
        _charged(write, quota, asked)
    for quota, asked in charges if not exchange.dry_run else ():
        await _charge(write, quota, asked)


def _counts(write: Write) -> bool:
    """A new version of a Pod counts anew only if it has got a deadline or lost it, since quotas can select by that."""
    if write.exchange.info.admitted != "pods" or write.old is None:
        return True
    return len({dig(pod, "spec", "activeDeadlineSeconds") is None for pod in (write.old, write.obj)}) == 2


def _charges(
    write: Write, found: Sequence[Document], limits: Sequence[Mapping[str, Any]]
) -> list[tuple[Document, Usage]]:
    """What the write uses of each quota. Raises StatusError 403 if a quota or the configuration forbids it."""
    resource, now_ns = write.exchange.resource, write.exchange.process.wall_ns()
    covered: set[str] = set()
    matching = []
    for quota in found:
        names = quotas.limited_names(quota, resource)
        if not names or not quotas.matches(quota, resource, write.obj):
            continue
        if resource.group_resource == "pods" and (missing := quotas.missing_amounts(names, write.obj)):
            raise write.refusal(f"failed quota: {name_of(quota)}: {missing}")
        if any(name not in dig(quota, "status", "used", default={}) for name in names):
            raise write.refusal(f"status unknown for quota: {name_of(quota)}, resources: {','.join(names)}")
        covered.update(names)
        matching.append((quota, names))
    new = quotas.usage_of(resource, write.obj, now_ns)
    before = quotas.usage_of(resource, write.old, now_ns) if write.old is not None else {}
    more = {name: quantity.subtract(amount, before.get(name, "0")) for name, amount in new.items()}
    charges: list[tuple[Document, Usage]] = []
    uses_more = {} if matching else _positive(more)
    for quota, names in matching:
        known = write.old is not None and quotas.matches(quota, resource, write.old)
        asked = _positive(more if known else new)
        uses_more = uses_more or asked
        if own := {name: asked[name] for name in names if name in asked}:
            charges.append((quota, own))
    if limits and uses_more:
        _check_limits(write, found, limits, {name: amount for name, amount in new.items() if name not in covered})
    return charges


def _positive(amounts: Usage) -> Usage:
    return {name: amount for name, amount in amounts.items() if quantity.compare(amount, "0") > 0}


def _check_limits(
    write: Write, found: Sequence[Document], limits: Sequence[Mapping[str, Any]], uncovered: Usage
) -> None:
    """Refuses what the configuration allows only under a quota. Raises StatusError 403, and 500 for scopes, as
    Kubernetes."""
    resource = write.exchange.resource
    own = [each for each in limits if (each.get("apiGroup", ""), each["resource"]) == (resource.group, resource.plural)]
    texts = [text for each in own for text in each.get("matchContains") or ()]
    names = [name for name in sorted(_positive(uncovered)) if any(text in name for text in texts)]
    if names:
        raise write.refusal(f"insufficient quota to consume: {','.join(names)}")
    chosen = [
        scope["scopeName"] for quota in found for scope in quotas.scopes_of(quota)
        if quotas.in_scope(scope, resource, write.obj)
    ]
    missing = [
        f"{{{scope['scopeName']} {scope['operator']} [{' '.join(scope.get('values') or ())}]}}"
        for each in limits for scope in each.get("matchScopes") or ()
        if quotas.in_scope(scope, resource, write.obj) and scope["scopeName"] not in chosen
    ]
    if missing:
        raise StatusError.of(500, "", f"insufficient quota to match these scopes: [{' '.join(missing)}]")


async def _charge(write: Write, quota: Document, asked: Usage) -> None:
    """Adds what the object uses to the quota. Raises StatusError 403 if that is too much by now, 409 if others keep
    changing it."""
    current: Document | None = quota
    for _ in range(TRIES):
        if current is None:
            return
        charged = _charged(write, current, asked)
        try:
            await write.tools.registry.storage.replace(
                RESOURCEQUOTAS, namespace_of(quota), name_of(quota), current, charged, quiet=write.exchange.quiet
            )
            return
        except Changed as changed:
            current = changed.current
    raise StatusError.conflict(RESOURCEQUOTAS, name_of(quota))


def _charged(write: Write, quota: Document, asked: Usage) -> Document:
    name, hard = name_of(quota), dig(quota, "status", "hard", default={})
    used = dig(quota, "status", "used", default={})
    total = {**used, **{each: quantity.add(used.get(each, "0"), amount) for each, amount in asked.items()}}
    over = quotas.exceeded_by(quota, asked)
    if over and write.exchange.info.subresource != "status":
        parts = ("requested", asked), ("used", used), ("limited", hard)
        texts = (f"{word}: {','.join(f'{each}={amounts[each]}' for each in over)}" for word, amounts in parts)
        raise write.refusal(f"exceeded quota: {name}, {', '.join(texts)}")
    return {**quota, "status": {**quota["status"], "used": total}}


def _handles(operation: str, what: str) -> bool:
    if operation == UPDATE:
        return what in _UPDATED
    return operation == CREATE and "/" not in what and what != "events"


PLUGIN = AdmissionPlugin(NAME, _handles, validate=_validate)
