"""ConfigMaps, Secrets and keys that a Pod names and that do not exist."""


from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of
from orrery.machinery.resources import CONFIGMAPS, SECRETS
from orrery.machinery.workloads.references import CONFIG_MAP, SECRET, config_references
from orrery.run.stories.evidence import RunEvidence
from orrery.run.stories.names import cut
from orrery.run.stories.wrong_fields.field import FieldPath, WrongField, missing, with_existing

ROOT_CERTIFICATE = "kube-root-ca.crt"  # every namespace has it, and nobody means it


def of_obstacle(evidence: RunEvidence, pod: Object, obstacle: str) -> WrongField | None:
    """`obstacle`: the kubelet's message, which names the object or the key."""
    namespace = namespace_of(pod)
    for each in (*config_references(pod["spec"], CONFIG_MAP), *config_references(pod["spec"], SECRET)):
        if each.is_optional:
            continue
        resource, path = SECRETS if each.kind == SECRET else CONFIGMAPS, ("spec", *each.path)
        reference, field, name = each.source, each.name_field, each.name
        found = evidence.get(resource, namespace, name)
        if found is None and f'{resource.singular} "{name}" not found' in obstacle:
            others = [one for one in evidence.all_of(resource, namespace) if name_of(one) != ROOT_CERTIFICATE]
            return WrongField(pod, (*path, field), missing(resource.kind, name, others))
        keys = [*dig(found, "data", default=()), *dig(found, "binaryData", default=())]
        items: list[FieldPath] = [("items", index, "key") for index in range(len(reference.get("items") or ()))]
        for place in items or [("key",)]:
            key = dig(reference, *place)
            is_named = f"find key {key} in {resource.kind} {namespace}/{name}" in obstacle or (
                obstacle.endswith(f" key: {key}")
            )
            if found is not None and key not in keys and is_named:
                text = localized(
                    "needs the key {key}, which {kind} {name} does not have", "{kind} {name}에 {key} 키가 없습니다",
                    key=cut(key), kind=resource.kind, name=cut(name),
                )
                return WrongField(pod, (*path, *place), with_existing(text, keys, key))
    return None
