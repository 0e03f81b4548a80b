"""PodNodeSelector: the Pods of a namespace run only on the nodes that its annotation, or the plugin's configuration,
selects.

Source: ``plugin/pkg/admission/podnodeselector``.
"""

from __future__ import annotations

from collections.abc import Mapping

from orrery.apiserver.admission.namespace_lifecycle import find_namespace
from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.objects import annotations_of, dig, put
from orrery.machinery.resources import NAMESPACES
from orrery.machinery.wire import StatusError

NAME = "PodNodeSelector"
ANNOTATION = "scheduler.alpha.kubernetes.io/node-selector"
SETTINGS, DEFAULT = "podNodeSelectorPluginConfig", "clusterDefaultNodeSelector"
Labels = Mapping[str, str]


async def _admit(write: Write) -> None:
    wanted, own = await _of_namespace(write), dig(write.obj, "spec", "nodeSelector", default={})
    if any(own.get(key, value) != value for key, value in wanted.items()):
        raise write.refusal("pod node label selector conflicts with its namespace node label selector")
    if wanted:
        write.new = put(write.obj, "spec", "nodeSelector", value={**own, **wanted})


async def _validate(write: Write) -> None:
    own, wanted = dig(write.obj, "spec", "nodeSelector", default={}), await _of_namespace(write)
    if any(own.get(key, value) != value for key, value in wanted.items()):
        raise write.refusal("pod node label selector conflicts with its namespace node label selector")
    allowed = labels_in(_configured(write).get(write.exchange.info.namespace, ""))
    if allowed and any(allowed.get(key) != value for key, value in own.items()):
        raise write.refusal("pod node label selector labels conflict with its namespace whitelist")


def _configured(write: Write) -> Labels:
    return write.tools.config.of(NAME).get(SETTINGS) or {}


async def _of_namespace(write: Write) -> Labels:
    name = write.exchange.info.namespace
    namespace = await find_namespace(write, name)
    if namespace is None:
        raise StatusError.not_found(NAMESPACES, name)
    given = annotations_of(namespace).get(ANNOTATION)
    try:
        return labels_in(_configured(write).get(DEFAULT, "") if given is None else given)
    except ValueError as error:
        raise StatusError.of(500, "", str(error)) from None


def labels_in(text: str) -> Labels:
    """The labels in ``a=b,c=d``. Raises ValueError."""
    labels: dict[str, str] = {}
    for part in filter(None, text.split(",")):
        key, equals, value = part.partition("=")
        if not equals:
            raise ValueError(f"invalid selector: {text}")
        labels[key.strip()] = value.strip()
    return labels


PLUGIN = AdmissionPlugin(
    NAME, lambda operation, what: (operation, what) == (CREATE, "pods"), admit=_admit, validate=_validate, default=False
)
