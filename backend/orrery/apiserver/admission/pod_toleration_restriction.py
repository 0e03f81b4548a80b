"""PodTolerationRestriction: Pods get the default tolerations of their namespace, and may only have those it allows.

Both are annotations with a list of tolerations; without one, the plugin's configuration applies. Source:
``plugin/pkg/admission/podtolerationrestriction``.
"""

from __future__ import annotations

from orrery.apiserver.admission.namespace_lifecycle import find_namespace
from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import annotations_of, dig, put
from orrery.machinery.resources import NAMESPACES
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.pod_resources import qos_class
from orrery.machinery.workloads.tolerations import Toleration, includes, merged
from orrery.machinery.yaml import ParseError, parse_json

NAME = "PodTolerationRestriction"
DEFAULTS = "scheduler.alpha.kubernetes.io/defaultTolerations"
ALLOWED = "scheduler.alpha.kubernetes.io/tolerationsWhitelist"
_MEMORY = {"key": "node.kubernetes.io/memory-pressure", "operator": "Exists", "effect": "NoSchedule"}


async def _admit(write: Write) -> None:
    added: list[Toleration] = []
    if write.operation == CREATE:
        found = await _of_namespace(write, DEFAULTS)
        added = list(_configured(write, "default") if found is None else found)
    if qos_class(write.obj) != "BestEffort":
        added.append(_MEMORY)
    if added:
        own = dig(write.obj, "spec", "tolerations", default=())
        write.new = put(write.obj, "spec", "tolerations", value=merged([*own, *added]))
    await _validate(write)


async def _validate(write: Write) -> None:
    own = dig(write.obj, "spec", "tolerations", default=())
    allowed, scope = await _of_namespace(write, ALLOWED), "namespace"
    if allowed is None:
        allowed, scope = _configured(write, "whitelist"), "cluster"
    if allowed and not all(any(includes(wide, one) for wide in allowed) for one in own):
        raise StatusError.of(500, "", (
            "pod tolerations (possibly merged with namespace default tolerations) conflict with its "
            f"{scope} whitelist"
        ))


def _configured(write: Write, field: str) -> list[Toleration]:
    return list(write.tools.config.of(NAME).get(field) or ())


async def _of_namespace(write: Write, annotation: str) -> list[Toleration] | None:
    """The tolerations in an annotation; None without it."""
    name = write.exchange.info.namespace
    namespace = await find_namespace(write, name)
    if namespace is None:
        raise StatusError.not_found(NAMESPACES, name)
    text = annotations_of(namespace).get(annotation)
    if not text:
        return None if text is None else []
    try:
        found = parse_json(text)
    except ParseError as error:
        raise StatusError.of(500, "", f"{annotation}: {error}") from None
    if not isinstance(found, list) or not all(isinstance(one, dict) for one in found):
        raise StatusError.of(500, "", f"{annotation}: must be a list of tolerations")
    return found


PLUGIN = AdmissionPlugin(
    NAME, lambda operation, what: operation in (CREATE, UPDATE) and what == "pods", admit=_admit, validate=_validate,
    default=False,
)
