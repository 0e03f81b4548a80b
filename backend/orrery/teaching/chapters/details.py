"""What the picture of a task says besides the state of each Pod. It only reads the run."""

from collections.abc import Callable, Collection, Iterable, Iterator
from itertools import islice

from orrery.machinery.objects import Document, dig, labels_of, uid_of
from orrery.machinery.resources import (
    CONFIGMAPS,
    NAMESPACES,
    NODES,
    PERSISTENTVOLUMES,
    PODS,
    ROLEBINDINGS,
    ROLES,
    SECRETS,
    SERVICEACCOUNTS,
    SERVICES,
)
from orrery.records.chapters import DetailsRecord, RelatedObject
from orrery.records.exercises import PodDetail
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.lessons.pod_contents import file_text
from orrery.teaching.pictures.things import shortened
from orrery.teaching.scenes.scene import SceneRun

MOST_PODS, MOST_RELATED, MOST_LINES, LONGEST_LINE = 60, 6, 4, 48
_GENERATED_LABELS = ("pod-template-hash", "controller-revision-hash", "pod-template-generation")


def details_of(run: SceneRun, wanted: Collection[PodDetail]) -> DetailsRecord:
    def own(stored: Iterable[Stored]) -> list[Stored]:
        return list(islice((each for each in stored if not each.namespace.startswith("kube-")), MOST_PODS))

    objects = run.projections.objects
    pods = own(objects.all_of(PODS))
    lines = {
        _address(pod): _cut([line for name in wanted for line in _OF_POD.get(name, _nothing)(run, pod.document)])
        for pod in pods
    }
    if "labels" in wanted:
        for service in own(objects.all_of(SERVICES)):
            lines[_address(service)] = _cut(_pairs(dig(service.document, "spec", "selector", default={})))
    if "resources" in wanted:
        lines |= {f"host:{node.name}": _cut(_own_labels(node.document)) for node in own(objects.all_of(NODES))}
    related: list[RelatedObject] = []
    if "config" in wanted:
        related += _configuration(own([*objects.all_of(CONFIGMAPS), *objects.all_of(SECRETS)]), pods)
    if "access" in wanted:
        related += _access(*(own(objects.all_of(each)) for each in (SERVICEACCOUNTS, ROLEBINDINGS, ROLES)))
    if "disks" in wanted:
        related += _free_disks(own(objects.all_of(PERSISTENTVOLUMES)))
    spaces = [each.name for each in objects.all_of(NAMESPACES) if "namespace" in wanted]
    return DetailsRecord(
        lines=lines, related=tuple(related[:MOST_RELATED]),
        namespaces=tuple(name for name in spaces if not name.startswith("kube-"))[:MOST_RELATED],
    )


def _address(stored: Stored) -> str:
    return f"pod:{uid_of(stored.document)}" if stored.resource is PODS else f"object:{stored.id}"


def _cut(lines: list[str]) -> tuple[str, ...]:
    return tuple(shortened(line, LONGEST_LINE) for line in lines[:MOST_LINES] if line)


def _pairs(values: Document) -> list[str]:
    return [f"{key}={value}" for key, value in values.items() if key not in _GENERATED_LABELS]


def _own_labels(document: Document) -> list[str]:
    return [each for each in _pairs(labels_of(document)) if "kubernetes.io/" not in each]


def _nothing(run: SceneRun, pod: Document) -> list[str]:
    return []


def _containers(pod: Document) -> list[Document]:
    return list(dig(pod, "spec", "containers", default=()))


def _sources(pod: Document) -> Iterator[tuple[str, str]]:
    """The kinds and names of the ConfigMaps and Secrets that a Pod uses."""
    for container in _containers(pod):
        for each in (*container.get("envFrom", ()), *(one.get("valueFrom", {}) for one in container.get("env", ()))):
            for key, source in each.items():
                if key.startswith(("configMap", "secret")):
                    yield "Secret" if key.startswith("secret") else "ConfigMap", source.get("name", "")
    for volume in dig(pod, "spec", "volumes", default=()):
        yield "ConfigMap", dig(volume, "configMap", "name", default="")
        yield "Secret", dig(volume, "secret", "secretName", default="")


def _variables(run: SceneRun, pod: Document) -> list[str]:
    """Those that a ConfigMap has given the running container: they stay when it changes."""
    namespace, objects = dig(pod, "metadata", "namespace"), run.projections.objects
    maps = (objects.get(CONFIGMAPS, namespace, name) for kind, name in _sources(pod) if kind == "ConfigMap")
    keys = {key for each in maps if each is not None for key in each.document.get("data") or ()}
    variables = file_text(run, [pod], "/proc/1/environ").split("\0") if keys else ()
    return [each for each in variables if each.partition("=")[0] in keys]


def _resources(run: SceneRun, pod: Document) -> list[str]:
    given = ((part, dig(each, "resources", part)) for each in _containers(pod) for part in ("requests", "limits"))
    return [f"{part} {','.join(_pairs(amounts))}" for part, amounts in given if amounts]


def _related(stored: Stored, lines: list[str], users: list[str]) -> RelatedObject:
    return RelatedObject(
        address=_address(stored), kind=stored.resource.kind, name=stored.name, namespace=stored.namespace,
        lines=_cut(lines), users=tuple(users),
    )


def _configuration(sources: list[Stored], pods: list[Stored]) -> Iterator[RelatedObject]:
    for each in (each for each in sources if each.name != "kube-root-ca.crt"):
        data, named = each.document.get("data") or {}, (each.resource.kind, each.name)
        users = [_address(pod) for pod in pods if pod.namespace == each.namespace and named in _sources(pod.document)]
        yield _related(each, _pairs(dict.fromkeys(data, "•••") if each.resource is SECRETS else data), users)


def _free_disks(volumes: list[Stored]) -> Iterator[RelatedObject]:
    for each, spec in ((each, each.document["spec"]) for each in volumes if "claimRef" not in each.document["spec"]):
        size, modes = dig(spec, "capacity", "storage", default=""), ",".join(spec.get("accessModes", ()))
        yield _related(each, [f"{size} {modes}", f"StorageClass {spec.get('storageClassName') or '-'}"], [])


def _access(accounts: list[Stored], bindings: list[Stored], roles: list[Stored]) -> Iterator[RelatedObject]:
    def named(binding: Stored, kind: str) -> list[tuple[str, str]]:
        given = (binding.document["roleRef"], *(binding.document.get("subjects") or ()))
        return [(each.get("namespace") or binding.namespace, each["name"]) for each in given if each["kind"] == kind]

    def users(kind: str, namespace: str, name: str) -> list[str]:
        return [_address(each) for each in bindings if (namespace, name) in named(each, kind)]

    for account in (each for each in accounts if each.name != "default"):
        yield _related(account, [], users("ServiceAccount", account.namespace, account.name))
    for binding in bindings:
        given = (binding.document["roleRef"], *(binding.document.get("subjects") or ()))
        yield _related(binding, [f"{each['kind']} {each['name']}" for each in given], [])
    for role in roles:
        rules = [
            f"{','.join(rule.get('verbs', ()))} {','.join(rule.get('resources', ()))}"
            for rule in role.document.get("rules") or ()
        ]
        yield _related(role, rules, users("Role", role.namespace, role.name))
    wanted = {each for binding in bindings for each in named(binding, "Role")}
    for namespace, name in sorted(wanted - {(role.namespace, role.name) for role in roles}):
        yield RelatedObject(
            address=f"missing:{namespace}/{name}", kind="Role", name=name, namespace=namespace, lines=(),
            users=tuple(users("Role", namespace, name)), is_missing=True,
        )


_OF_POD: dict[PodDetail, Callable[[SceneRun, Document], list[str]]] = {
    "labels": lambda run, pod: _own_labels(pod),
    "node": lambda run, pod: [dig(pod, "spec", "nodeName", default="")],
    "image": lambda run, pod: [each.get("image", "") for each in _containers(pod)],
    "address": lambda run, pod: [dig(pod, "status", "podIP", default="")],
    "config": _variables, "resources": _resources,
}
