"""ConfigMaps, Secrets and keys that a Pod names and that do not exist."""

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of
from orrery.machinery.resources import CONFIGMAPS, SECRETS
from orrery.machinery.workloads.references import CONFIG_MAP, SECRET, ConfigReference, config_references
from orrery.run.diagnosis.blockages.blockage import Blockage, FieldPath, containers_of, missing, with_existing
from orrery.run.diagnosis.blockages.evidence import Evidence
from orrery.run.facts.workloads.status import statuses
from orrery.run.words.names import cut

ROOT_CERTIFICATE = "kube-root-ca.crt"  # every namespace has it, and nobody means it


def of_pod(evidence: Evidence, pod: Object) -> Blockage | None:
    """The first one for which the Pod waits."""
    every = (*config_references(pod["spec"], CONFIG_MAP), *config_references(pod["spec"], SECRET))
    awaited = (each for each in every if not each.is_optional and _is_awaited(pod, each))
    return next(filter(None, (_lacking(evidence, pod, each) for each in awaited)), None)


def _is_awaited(pod: Object, reference: ConfigReference) -> bool:
    """The kubelet sets up the volumes before the first container, and reads the variables whenever it creates one."""
    name = reference.holder["name"]
    if not reference.is_volume:
        own = next((each for each in statuses(pod) if each["name"] == name), None)
        return bool(dig(own, "state", "waiting", "reason") == "CreateContainerConfigError")
    mounts = (mount["name"] for _, each in containers_of(pod) for mount in each.get("volumeMounts") or ())
    return name in mounts and has_not_begun(pod)


def has_not_begun(pod: Object) -> bool:
    """Whether its kubelet has reported it, but has not come to its containers."""
    reasons = [dig(each, "state", "waiting", "reason") for each in statuses(pod)]
    return bool(reasons) and all(each in ("ContainerCreating", "PodInitializing") for each in reasons)


def _lacking(evidence: Evidence, pod: Object, reference: ConfigReference) -> Blockage | None:
    resource, path = SECRETS if reference.kind == SECRET else CONFIGMAPS, ("spec", *reference.path)
    namespace, name, source = namespace_of(pod), reference.name, reference.source
    found = evidence.get(resource, namespace, name)
    if found is None:
        others = [one for one in evidence.all_of(resource, namespace) if name_of(one) != ROOT_CERTIFICATE]
        text = missing(resource.kind, name, others)
        if elsewhere := [namespace_of(one) for one in evidence.all_of(resource) if name_of(one) == name]:
            text = localized(
                "needs {kind} {name} in its own namespace, and cannot use the one in {other}",
                kind=resource.kind, name=cut(name), other=cut(elsewhere[0]),
            )
        return None if name == ROOT_CERTIFICATE else Blockage(pod, (*path, reference.name_field), text)
    keys = [*dig(found, "data", default=()), *dig(found, "binaryData", default=())]
    items: list[FieldPath] = [("items", index, "key") for index in range(len(source.get("items") or ()))]
    for place in () if "encrypted" in found else items or [("key",)]:
        if (key := dig(source, *place)) is not None and key not in keys:
            text = localized(
                "needs the key {key}, which {kind} {name} does not have",
                key=cut(key), kind=resource.kind, name=cut(name),
            )
            return Blockage(pod, (*path, *place), with_existing(text, keys, key))
    return None
