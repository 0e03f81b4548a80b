"""What a rule can see: one field, the object that it belongs to, and the rest of the input."""

from collections.abc import Callable, Iterator, Mapping
from functools import cached_property
from typing import Any, NamedTuple

from orrery.check.input.pod_specs import containers_in, template_of
from orrery.machinery import selectors
from orrery.machinery.objects import Object, controller_of, dig, labels_of, name_of, namespace_of, uid_of
from orrery.machinery.resources import by_kind
from orrery.machinery.workloads.image_references import split_tag
from orrery.machinery.workloads.references import CONFIG_MAP, config_references
from orrery.run.facts.traffic.named_services import MOST_TEXT, addresses_in, services_at, variable_texts

LOOPBACK = ("127.0.0.1", "localhost", "::1")


class InputWorkload:
    """An object, with the Pod template that it has. For other kinds, `pod` and `labels` are empty."""

    def __init__(self, document: Object) -> None:
        template = template_of(document) or {}
        self.document = document
        self.kind: str = document["kind"]
        self.name, self.namespace = name_of(document), namespace_of(document)
        self.pod: Object = template.get("spec") or {}
        self.labels = labels_of(template)
        self.is_exported = bool(uid_of(document))

    @cached_property
    def running(self) -> list[Object]:
        """Returns the containers that keep running, including native sidecars."""
        sidecars = (each for each in self.pod.get("initContainers", ()) if each.get("restartPolicy") == "Always")
        return [*self.pod.get("containers", ()), *sidecars]

    @cached_property
    def ports(self) -> list[Object]:
        """Returns the ports that the running containers declare."""
        return [port for each in self.running for port in each.get("ports", ())]

    @cached_property
    def settings(self) -> str:
        """Returns the command lines and variables of all containers."""
        return "\n".join(map(settings_of, containers_in(self.pod)))[:MOST_TEXT]


class InputIndex:
    """Looks up the objects of an input by namespace, kind and labels."""

    def __init__(self, objects: Mapping[str, Object]) -> None:
        self.objects = objects
        self.workloads: dict[str, list[InputWorkload]] = {}  # by namespace
        self.node_ports: dict[int, list[Object]] = {}  # the Services that ask for each
        self._by_kind: dict[tuple[str, str], list[Object]] = {}
        self._by_label: dict[tuple[str, str, str], list[InputWorkload]] = {}
        for obj in objects.values():
            namespace = namespace_of(obj)
            self._by_kind.setdefault((namespace, obj["kind"]), []).append(obj)
            if not is_built_in(obj):
                continue
            for port in dig(obj, "spec", "ports", default=()) if obj["kind"] == "Service" else ():
                self.node_ports.setdefault(port.get("nodePort", 0), []).append(obj)
            if template_of(obj) is not None and not self.has_owner_of(obj):
                workload = InputWorkload(obj)
                self.workloads.setdefault(namespace, []).append(workload)
                for label, value in workload.labels.items():
                    self._by_label.setdefault((namespace, label, value), []).append(workload)

    def has_owner_of(self, obj: Object) -> bool:
        """Returns whether the input has the workload from whose template the object was created."""
        owner, namespace = controller_of(obj) or {}, namespace_of(obj)
        kind, name = owner.get("kind", ""), owner.get("name", "")
        found = self.find(namespace, kind, name)
        if not found and kind == "ReplicaSet":
            found = self.find(namespace, "Deployment", name.rpartition("-")[0])
        return bool(found) and template_of(found) is not None

    def find(self, namespace: str, kind: str, name: str) -> Object:
        """Returns a built-in object, or an empty mapping if the input lacks it."""
        found = self.objects.get(f"{namespace}/{kind}/{name}")
        return found if found is not None and is_built_in(found) else {}

    def all_of(self, namespace: str, kind: str) -> list[Object]:
        """Returns the objects of one kind in a namespace."""
        return self._by_kind.get((namespace, kind), [])

    def matching(self, namespace: str, selector: Object | None) -> list[InputWorkload]:
        """Returns the workloads whose Pods match a label selector. An invalid selector matches nothing."""
        try:
            parsed = selectors.from_object(selector)
        except ValueError:
            return []
        labels = dig(selector, "matchLabels", default={})
        candidates = [self._by_label.get((namespace, label, value), []) for label, value in labels.items()]
        fewest = min(candidates, key=len, default=self.workloads.get(namespace, []))
        return [each for each in fewest if parsed.matches(each.labels)]

    def behind(self, service: Object) -> list[InputWorkload]:
        """Returns the workloads whose Pods a Service selects."""
        labels = dig(service, "spec", "selector")
        return self.matching(namespace_of(service), {"matchLabels": labels}) if labels else []

    def services_of(self, workload: InputWorkload) -> list[Object]:
        """Returns the Services that select a workload's Pods."""
        return [
            each for each in self.all_of(workload.namespace, "Service") if is_built_in(each)
            and (labels := dig(each, "spec", "selector")) and labels.items() <= workload.labels.items()
        ]

    def autoscalers_of(self, workload: InputWorkload) -> list[Object]:
        """Returns the HorizontalPodAutoscalers that scale a workload."""
        target = {"kind": workload.kind, "name": workload.name}
        return [
            each for each in self.all_of(workload.namespace, "HorizontalPodAutoscaler")
            if is_built_in(each) and dig(each, "spec", "scaleTargetRef", default={}).items() >= target.items()
        ]

    def services_named_in(self, text: str, namespace: str) -> Iterator[str]:
        """Yields the names of the input's Services that a text uses as addresses."""
        for key in (key for each in addresses_in(text) for key in services_at(each.host, namespace)):
            if key.replace("/", "/Service/") in self.objects:
                yield key.partition("/")[2]

    def configuration_of(self, workload: InputWorkload) -> str:
        """Returns a workload's command lines and variables, followed by the contents of the ConfigMaps it reads."""
        names = dict.fromkeys(each.name for each in config_references(workload.pod, CONFIG_MAP))
        maps = (self.find(workload.namespace, "ConfigMap", name).get("data", {}) for name in names)
        return "\n".join((workload.settings, *(value[:MOST_TEXT] for each in maps for value in each.values())))


class UsedField(NamedTuple):
    """One field of an object. For a list of objects, `value` is a single item. `parent` is the mapping that holds the
    field, and `container` is the container that the field is in, if any."""

    name: str
    value: Any
    parent: Object
    container: Object
    owner: InputWorkload
    input: InputIndex
    has_declared_startup: bool

    @property
    def container_name(self) -> str:
        """Returns the name of the container that the field is in."""
        return str(self.container.get("name", ""))


class RoutineRemark(NamedTuple):
    """A fixed sentence about a field that most sound workloads use."""

    sentence: str


Remark = str | RoutineRemark | None  # a string is a specific reason for doubt
FieldRule = Callable[[UsedField], Remark]


def is_built_in(obj: Object) -> bool:
    """Returns whether the object's types were checked. A custom resource may share its name with a built-in kind."""
    return by_kind(obj["apiVersion"], obj["kind"]) is not None


def command_of(container: Object) -> list[str]:
    """Returns a container's command, followed by its arguments."""
    return [*container.get("command", ()), *container.get("args", ())]


def settings_of(container: Object) -> str:
    """Returns a container's command line, followed by one NAME=value line for each variable."""
    variables = {each.get("name", ""): each.get("value", "") for each in container.get("env", ())}
    return "\n".join((" ".join(command_of(container)), *variable_texts(variables)))[:MOST_TEXT]


def handler_command(handler: Object | None) -> str:
    """Returns the command line of a probe or hook, or "" if it does not run a command."""
    return " ".join(dig(handler, "exec", "command", default=()))[:MOST_TEXT]


def program_of(container: Object) -> str:
    """Returns the last part of the name of a container's image, without its tag."""
    return split_tag(container.get("image", ""))[0].rpartition("/")[2]
