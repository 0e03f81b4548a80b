"""Objects that the Pods of an input need, and that it lacks."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from orrery.check.input.pod_specs import containers_in, template_of
from orrery.check.input.secrets import NUMBERED, PLACEHOLDER, secret_data, values_of
from orrery.machinery.objects import Document, Object, namespace_of
from orrery.machinery.priorities import SYSTEM_CLASSES
from orrery.machinery.storage.volumes import mounted_names
from orrery.machinery.workloads.references import CONFIG_MAP, SECRET, config_references

_MADE_BY_THE_CLUSTER = ("ConfigMap/kube-root-ca.crt",)


class NeededObject(NamedTuple):
    """An object that a Pod refers to, with the keys that it asks for."""

    kind: str
    name: str
    keys: tuple[str, ...] = ()
    is_optional: bool = False


def references_in(spec: Object) -> Iterator[NeededObject]:
    """Yields a Pod's references to ConfigMaps and Secrets, except those in volumes that no container uses."""
    used = mounted_names(spec)
    mounts = [each for one in containers_in(spec) for each in one.get("volumeMounts") or ()]
    for each in (*config_references(spec, CONFIG_MAP), *config_references(spec, SECRET)):
        is_unused = each.is_volume and each.holder.get("name") not in used
        if not each.source or is_unused or each.path[0] == "ephemeralContainers":
            continue
        keys = [each.source["key"]] if "key" in each.source else []
        if each.is_volume:
            files = (one.get("subPath") for one in mounts if one.get("name") == each.holder.get("name"))
            named = [item.get("key", "") for item in each.source.get("items") or ()] or filter(None, files)
            keys = [key for key in named if "/" not in key]
        yield NeededObject(each.kind, each.name, tuple(keys), each.is_optional)


def account_of(spec: Object) -> NeededObject:
    """Returns the ServiceAccount that a Pod runs as."""
    return NeededObject("ServiceAccount", spec.get("serviceAccountName") or spec.get("serviceAccount") or "default")


def placeholders_for(objects: Sequence[Object], known: Mapping[str, object]) -> list[Document]:
    """Makes up the objects that are needed but not `known`, which has the input by "namespace/Kind/name"."""
    missing: dict[tuple[str, str, str], dict[str, None]] = {}
    for obj in objects:
        namespace, spec = namespace_of(obj), (template_of(obj) or {}).get("spec")
        wanted = [("", NeededObject("Namespace", namespace))]
        if spec is not None:
            wanted += ((namespace, each) for each in (*references_in(spec), account_of(spec)))
            if (priority := spec.get("priorityClassName")) not in SYSTEM_CLASSES:
                wanted.append(("", NeededObject("PriorityClass", priority or "", (str(spec.get("priority") or 0),))))
        for where, each in wanted:
            path = f"{each.kind}/{each.name}"
            is_there = f"{where}/{path}" in known or path in _MADE_BY_THE_CLUSTER
            if each.name and not each.is_optional and not is_there:
                missing.setdefault((each.kind, where, each.name), {}).update(dict.fromkeys(each.keys))
    password = next(_passwords_in(objects), PLACEHOLDER)
    return [_placeholder(*key, [*keys], password) for key, keys in missing.items()]


def _passwords_in(objects: Sequence[Object]) -> Iterator[str]:
    """Yields the placeholders of the input's passwords. A missing Secret may be the other side of such a login."""
    for obj in objects:
        spec = (template_of(obj) or {}).get("spec") or {}
        variables = (variable for each in containers_in(spec) for variable in each.get("env") or ())
        settings = [*((each.get("name"), each.get("value")) for each in variables)]
        for name, value in (*settings, *(values_of(obj) if obj["kind"] == "Secret" else ())):
            if "pass" in str(name).lower() and NUMBERED.fullmatch(str(value)):
                yield value


def _placeholder(kind: str, namespace: str, name: str, keys: list[str], password: str) -> Document:
    """Makes up one object. For a PriorityClass, `keys` are the priorities of its Pods."""
    obj: Document = {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}}
    if namespace:
        obj["metadata"]["namespace"] = namespace
    if kind == "PriorityClass":
        return {**obj, "apiVersion": "scheduling.k8s.io/v1", "value": max(map(int, keys))}
    if kind in ("ConfigMap", "Secret"):
        data = dict.fromkeys(keys, password if kind == "Secret" else PLACEHOLDER)
        obj["data"] = secret_data(data) if kind == "Secret" else data
    return obj
