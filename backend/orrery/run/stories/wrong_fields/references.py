"""ConfigMaps, Secrets and keys that a Pod names and that do not exist."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, name_of, namespace_of
from orrery.machinery.resources import CONFIGMAPS, SECRETS, Resource
from orrery.run.stories.evidence import RunEvidence
from orrery.run.stories.names import cut
from orrery.run.stories.wrong_fields.field import FieldPath, WrongField, containers_of, missing, with_existing

ROOT_CERTIFICATE = "kube-root-ca.crt"  # every namespace has it, and nobody means it


def of_obstacle(evidence: RunEvidence, pod: Object, obstacle: str) -> WrongField | None:
    """`obstacle`: the kubelet's message, which names the object or the key."""
    namespace = namespace_of(pod)
    for resource, path in _references(pod):
        reference = dig(pod, *path)
        if reference is None or reference.get("optional"):
            continue
        field = "secretName" if "secretName" in reference else "name"
        name = reference.get(field, "")
        found = evidence.get(resource, namespace, name)
        if found is None and f'{resource.singular} "{name}" not found' in obstacle:
            others = [each for each in evidence.all_of(resource, namespace) if name_of(each) != ROOT_CERTIFICATE]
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


def _references(pod: Object) -> Iterator[tuple[Resource, FieldPath]]:
    """The places at which the Pod may name one."""
    for resource, word in ((CONFIGMAPS, "configMap"), (SECRETS, "secret")):
        for index, volume in enumerate(dig(pod, "spec", "volumes", default=())):
            yield resource, ("spec", "volumes", index, word)
            for at in range(len(dig(volume, "projected", "sources", default=()))):
                yield resource, ("spec", "volumes", index, "projected", "sources", at, word)
        for path, container in containers_of(pod):
            for at in range(len(container.get("envFrom") or ())):
                yield resource, (*path, "envFrom", at, f"{word}Ref")
            for at in range(len(container.get("env") or ())):
                yield resource, (*path, "env", at, "valueFrom", f"{word}KeyRef")
