"""Reads the extenders of a configuration: webhooks that take part in scheduling.

Source: kube-scheduler ``config/v1`` (Extender) and ``apis/config/validation`` (validateExtenders).
"""

from __future__ import annotations

from collections.abc import Sequence
from urllib.parse import urlsplit

from orrery.machinery.validation.names import qualified
from orrery.scheduler.config import EXTENDER_TIMEOUT_NS, ExtenderConfig
from orrery.scheduler.configuration.document import Value


def read_extenders(found: Value | None) -> tuple[ExtenderConfig, ...]:
    """Parses the ``extenders`` of a KubeSchedulerConfiguration. Raises ConfigurationError."""
    if found is None:
        return ()
    extenders = tuple(_extender(each) for each in found.list())
    binders = [each.url_prefix for each in extenders if each.bind_verb]
    if len(binders) > 1:
        raise found.error(f"{len(binders)} extenders have a bindVerb, but only one is allowed; remove the others")
    _check_managed_once(found.list(), extenders)
    return extenders


def _check_managed_once(places: Sequence[Value], extenders: Sequence[ExtenderConfig]) -> None:
    seen: dict[str, None] = {}
    for place, extender in zip(places, extenders, strict=True):
        for name, _ in extender.managed:
            if name in seen:
                raise place.error(f"managedResources lists {name}, which is already managed; remove one of them")
            seen[name] = None


def _extender(each: Value) -> ExtenderConfig:
    verbs = {verb: each.get(f"{verb}Verb") for verb in ("filter", "prioritize", "preempt", "bind")}
    texts = {f"{verb}_verb": found.text() if found is not None and found.value else "" for verb, found in verbs.items()}
    timeout, weight, managed = each.get("httpTimeout"), each.get("weight"), each.get("managedResources")
    capable, ignorable = each.get("nodeCacheCapable"), each.get("ignorable")
    each.ignore("enableHTTPS", "tlsConfig")
    url = _url(each.need("urlPrefix", "http://extender.kube-system.svc:8888/scheduler"))
    each.done()
    if weight is None and texts["prioritize_verb"]:
        raise each.error("weight is missing; an extender with a prioritizeVerb needs a positive one, such as weight: 1")
    return ExtenderConfig(
        url,
        **texts,
        weight=weight.integer(1 if texts["prioritize_verb"] else 0) if weight is not None else 1,
        timeout_ns=timeout.span_ns(high_ns=None) or EXTENDER_TIMEOUT_NS if timeout is not None else EXTENDER_TIMEOUT_NS,
        node_cache_capable=capable.flag() if capable is not None else False,
        ignorable=ignorable.flag() if ignorable is not None else False,
        managed=tuple(_managed(item) for item in managed.list()) if managed is not None else (),
    )


def _url(found: Value) -> str:
    try:
        parts = urlsplit(found.text())
        usable = parts.scheme in ("http", "https") and bool(parts.hostname) and (parts.port or 1) > 0
    except ValueError:
        usable = False
    if not usable:
        raise found.error(
            f"{found.value!r} is not a URL; for example, write http://extender.example.com:8888/scheduler"
        )
    return found.text().rstrip("/")


def _managed(resource: Value) -> tuple[str, bool]:
    name, ignored = resource.need("name", "example.com/gpu"), resource.get("ignoredByScheduler")
    resource.done()
    text = name.text()
    for problem in qualified(text):
        raise name.error(f"{text!r} is invalid: {problem}")
    if "/" not in text or text.split("/", 1)[0].endswith("kubernetes.io") or text.startswith("requests."):
        raise name.error(f"{text} is not an extended resource; its name needs a domain, such as example.com/gpu")
    return text, ignored.flag() if ignored is not None else False
