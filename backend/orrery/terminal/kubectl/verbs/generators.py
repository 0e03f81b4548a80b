"""``kubectl create KIND``: objects made from flags."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable

from orrery.machinery import selectors
from orrery.machinery.apply.client_apply import with_last_applied
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding import byte_text
from orrery.machinery.objects import Document
from orrery.machinery.priorities import PREEMPT_LOWER
from orrery.machinery.resources import (
    CONFIGMAPS,
    DEPLOYMENTS,
    INGRESSES,
    NAMESPACES,
    PODDISRUPTIONBUDGETS,
    PRIORITYCLASSES,
    SERVICEACCOUNTS,
    SERVICES,
    Resource,
)
from orrery.machinery.validation import names
from orrery.machinery.wire import StatusError
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl import dryrun
from orrery.terminal.kubectl.errors import Failure, error, usage
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import printed_name
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter
from orrery.terminal.kubectl.verb import Kubectl, Run, Verb
from orrery.terminal.kubectl.verbs.create_ingress import ingress

Make = Callable[[Kubectl, str], Document]

FIELD_MANAGER = "kubectl-create"
MAX_PORT = 65535


async def create_from_flags(kubectl: Kubectl, resource: Resource, obj: Document, noun: str = "") -> int:
    """Creates an object made from flags, and prints the result. Failure."""
    teller = ResultPrinter(kubectl)
    if kubectl.flags.get("save-config"):
        obj = with_last_applied(obj)
    namespace = kubectl.namespace if resource.namespaced else ""
    if resource.namespaced and (teller.dry != "client" or kubectl.flags.given("namespace")):
        obj = {**obj, "metadata": {**obj["metadata"], "namespace": namespace}}
    if teller.dry != "client":
        query = {**teller.query, "fieldManager": FIELD_MANAGER}
        try:
            obj = await kubectl.api.create(resource, obj, namespace, query=query)
        except StatusError as problem:
            if not noun:
                raise
            colon = "" if noun == "secret" else ":"
            raise Failure(f"error: failed to create {noun}{colon} {problem.message}") from None
    teller.tell(printed_name(resource, obj["metadata"]["name"]), "created", obj)
    return 0


def runner(resource: Resource, make: Make, command: str, noun: str = "") -> Run:
    """A command that creates the object that ``make`` builds from the flags. ``noun``: the kind's name in errors."""

    async def run(kubectl: Kubectl) -> int:
        return await create_from_flags(kubectl, resource, make(kubectl, _name(kubectl, command)), noun)

    return run


def require(kubectl: Kubectl, *names: str) -> None:
    """Failure if a required flag is missing."""
    missing = [name for name in names if not kubectl.flags.given(name)]
    if missing:
        quoted = ", ".join(f'"{name}"' for name in missing)
        raise error(f"required flag(s) {quoted} not set")


def _name(kubectl: Kubectl, command: str) -> str:
    words = kubectl.arguments
    if kubectl.flags.dash_at >= 0:
        words = words[:kubectl.flags.dash_at]
    if command == "create deployment":
        require(kubectl, "image")
    if len(words) != 1:
        raise usage(command, f"exactly one NAME is required, got {len(words)}")
    return words[0]


def _deployment(kubectl: Kubectl, name: str) -> Document:
    flags = kubectl.flags
    images, command = list(flags["image"]), kubectl.arguments[1:]
    if len(images) > 1 and command:
        raise error("cannot specify multiple --image options and command")
    containers = []
    for image in images:
        container: Document = {"image": image, "name": container_name(image), "resources": {}}
        if command:
            container["command"] = command
        if flags["port"] >= 0:
            container["ports"] = [{"containerPort": flags["port"]}]
        containers.append(container)
    labels = {"app": name}
    return {
        "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"labels": labels, "name": name},
        "spec": {
            "replicas": flags["replicas"], "selector": {"matchLabels": labels}, "strategy": {},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": containers}},
        },
        "status": {},
    }


def container_name(image: str) -> str:
    """The last part of an image's name, without tag and digest."""
    last = image.partition("@")[0].rpartition("/")[2].partition(":")[0]
    return re.sub(r"[^-a-z0-9]", "-", last.lower())


def _namespace(kubectl: Kubectl, name: str) -> Document:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}, "spec": {}, "status": {}}


def _service_account(kubectl: Kubectl, name: str) -> Document:
    return {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}}


def pairs(kubectl: Kubectl, data: dict[str, str]) -> dict[str, str]:
    """Adds the data of ``--from-literal``, ``--from-file`` and ``--from-env-file`` to ``data``, and returns it."""
    flags, files = kubectl.flags, kubectl.invocation.files
    whose = f'ConfigMap "{kubectl.arguments[0]}"' if kubectl.verb.word == "configmap" else ""
    for literal in flags["from-literal"]:
        key, equals, value = literal.partition("=")
        if not equals or not key:
            raise error(f"invalid literal source {literal}, expected key=value")
        data[_unused(data, key, whose)] = value
    for source in flags["from-file"]:
        key, equals, path = source.partition("=")
        path = path if equals else key
        inside = files.in_directory(path, recursive=False) if path and isinstance(files, ReadableFiles) else None
        if inside is not None and equals:
            raise error("cannot give a key name for a directory path")
        for each in [path] if inside is None else inside:
            data[_unused(data, key if equals else each.rpartition("/")[2], whose)] = _file(kubectl, each)
    for path in flags["from-env-file"]:
        for line in _file(kubectl, path).splitlines():
            key, equals, value = line.strip().partition("=")
            if key and not key.startswith("#") and equals:
                data[_unused(data, key, whose)] = value
    return data


def _unused(data: dict[str, str], key: str, whose: str) -> str:
    if key in data:
        shown, where = (f'"{key}"', f" in Data for {whose}") if whose else (key, "")
        raise error(f"cannot add key {shown}, another key by that name already exists{where}")
    return key


def _file(kubectl: Kubectl, path: str) -> str:
    text = text_of(kubectl, path)
    if text is None:
        raise error(f"error reading {path}: no such file or directory")
    return text


def text_of(kubectl: Kubectl, path: str) -> str | None:
    """A file in the working directory or on the machine's disk; None if there is none."""
    text = kubectl.invocation.files.get(path.removeprefix("./"))
    if text is None:
        data = kubectl.process.disk.read(path)
        text = None if data is None else byte_text.text_of(data)
    return text


def _config_map(kubectl: Kubectl, name: str) -> Document:
    made: Document = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}}
    for key, value in pairs(kubectl, {}).items():
        content = byte_text.bytes_of(value)
        try:
            text = content.decode()
        except UnicodeDecodeError:
            made.setdefault("binaryData", {})[key] = base64.b64encode(content).decode()
        else:
            made.setdefault("data", {})[key] = text
    return made


def _budget(kubectl: Kubectl, name: str) -> Document:
    flags = kubectl.flags
    least, most = flags["min-available"], flags["max-unavailable"]
    if not flags["selector"]:
        raise Failure("error: a selector must be specified")
    if least and most:
        raise Failure("error: min-available and max-unavailable cannot be both specified")
    if not least and not most:
        raise Failure("error: one of min-available or max-unavailable must be specified")
    field, share = ("minAvailable", least) if least else ("maxUnavailable", most)
    try:
        selector = selectors.to_object(selectors.parse_label_selector(flags["selector"]))
    except ValueError as problem:
        raise Failure(f"error: {problem}") from None
    spec = {field: int(share) if is_decimal(share) else share, "selector": selector}
    return {
        "apiVersion": PODDISRUPTIONBUDGETS.api_version, "kind": "PodDisruptionBudget", "metadata": {"name": name},
        "spec": spec,
    }


def _priority_class(kubectl: Kubectl, name: str) -> Document:
    flags = kubectl.flags
    made = {
        "apiVersion": PRIORITYCLASSES.api_version, "kind": "PriorityClass", "metadata": {"name": name},
        "value": flags["value"], "preemptionPolicy": flags["preemption-policy"],
    }
    if flags["global-default"]:
        made["globalDefault"] = True
    if flags["description"]:
        made["description"] = flags["description"]
    return made


def _service(kind: str) -> Make:
    def make(kubectl: Kubectl, name: str) -> Document:
        flags = kubectl.flags
        labels = {"app": name}
        spec: Document = {"type": kind, "selector": labels}
        if kind == "ExternalName":
            require(kubectl, "external-name")
            spec["externalName"] = flags["external-name"]
        ports = [_tcp(text) for text in flags["tcp"]]
        if not ports and kind not in ("ExternalName",) and flags.get("clusterip") != "None":
            raise error("at least one tcp port specifier must be provided")
        if flags.get("clusterip"):
            spec["clusterIP"] = flags["clusterip"]
        if flags.get("node-port"):
            ports = [{**port, "nodePort": flags["node-port"]} for port in ports]
        if ports:
            spec["ports"] = ports
        return {
            "apiVersion": "v1", "kind": "Service", "metadata": {"labels": labels, "name": name}, "spec": spec,
            "status": {"loadBalancer": {}},
        }

    return make


def _tcp(text: str) -> Document:
    port, colon, target = text.partition(":")
    if not is_decimal(port) or int(port) > MAX_PORT:
        why = "value out of range" if is_decimal(port) else "invalid syntax"
        raise error(f'strconv.ParseUint: parsing "{port}": {why}')
    number, target = int(port), target.partition(":")[0]
    problems = names.port_name(target) if colon and not is_decimal(target) else []
    if problems:
        raise error(",".join(problems))
    aim: int | str = (int(target) if is_decimal(target) else target) if colon else number
    return {"name": text.replace(":", "-"), "port": number, "protocol": "TCP", "targetPort": aim}


COMMON = (formats.OUTPUT, dryrun.FLAG, Flag("save-config", False, "Save the configuration in an annotation.", "bool"))
DATA = (
    Flag("from-literal", (), "Specify a key and literal value (i.e. mykey=somevalue).", "array"),
    Flag("from-file", (), "A file (its name becomes the key), key=file, or a directory of files.", "strings"),
    Flag("from-env-file", (), "A file to read lines of key=val pairs from.", "strings"),
)
_TCP = Flag("tcp", (), "Port pairs can be specified as '<port>:<targetPort>'.", "strings")


def _service_verb(word: str, kind: str, *flags: Flag) -> Verb:
    article = "an" if kind == "ExternalName" else "a"
    return Verb(
        f"create service {word}", f"Create {article} {kind} service",
        "NAME [--tcp=<port>:<targetPort>] [--dry-run=...]",
        runner(SERVICES, _service(kind), f"create service {word}", f"{kind} service"), (*COMMON, _TCP, *flags),
        writes=True,
    )


VERBS: tuple[Verb, ...] = (
    Verb("create configmap", "Create a config map from a local file, directory or literal value",
         "NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none]",
         runner(CONFIGMAPS, _config_map, "create configmap", "configmap"), (*COMMON, *DATA), aliases=("cm",),
         writes=True),
    Verb("create deployment", "Create a deployment with the specified name",
         "NAME --image=image -- [COMMAND] [args...]",
         runner(DEPLOYMENTS, _deployment, "create deployment", "deployment"),
         (*COMMON, Flag("image", (), "Image names to run.", "strings"),
          Flag("replicas", 1, "Number of replicas to create.", "int", "r"),
          Flag("port", -1, "The containerPort that this deployment exposes.", "int")),
         aliases=("deploy",), writes=True),
    Verb("create ingress", "Create an ingress with the specified name",
         "NAME --rule=host/path=service:port[,tls[=secret]]",
         runner(INGRESSES, ingress, "create ingress", "ingress"),
         (*COMMON, Flag("rule", (), "Rule in format host/path=service:port[,tls=secretname].", "array"),
          Flag("class", "", "Ingress Class to be used."),
          Flag("default-backend", "", "Default service for backend, in format of svcname:port."),
          Flag("annotation", (), "Annotation to insert in the ingress, in the format key=value.", "array")),
         aliases=("ing",), writes=True),
    Verb("create namespace", "Create a namespace with the specified name", "NAME [--dry-run=server|client|none]",
         runner(NAMESPACES, _namespace, "create namespace"), COMMON, aliases=("ns",), writes=True),
    Verb("create poddisruptionbudget", "Create a pod disruption budget with the specified name",
         "NAME --selector=SELECTOR --min-available=N [--dry-run=server|client|none]",
         runner(PODDISRUPTIONBUDGETS, _budget, "create poddisruptionbudget", "poddisruptionbudgets"),
         (*COMMON, Flag("min-available", "", "How many of the Pods must be available, or which share of them."),
          Flag("max-unavailable", "", "How many of the Pods may be unavailable, or which share of them."),
          Flag("selector", "", "Which Pods the budget is for.")), aliases=("pdb",), writes=True),
    Verb("create priorityclass", "Create a priority class with the specified name",
         "NAME --value=VALUE --global-default=BOOL [--dry-run=server|client|none]",
         runner(PRIORITYCLASSES, _priority_class, "create priorityclass", "priorityclass"),
         (*COMMON, Flag("value", 0, "The number that Pods of the class get.", "int"),
          Flag("global-default", False, "Whether Pods that name no class are of this one.", "bool"),
          Flag("description", "", "What the class is for."),
          Flag("preemption-policy", PREEMPT_LOWER, "Whether its Pods may preempt other Pods.")),
         aliases=("pc",), writes=True),
    Verb("create service", "Create a service using a specified subcommand", "", aliases=("svc",), verbs=(
        _service_verb("clusterip", "ClusterIP", Flag("clusterip", "", "Assign your own ClusterIP or set to 'None'.")),
        _service_verb("externalname", "ExternalName", Flag("external-name", "", "External name of service")),
        _service_verb("loadbalancer", "LoadBalancer"),
        _service_verb("nodeport", "NodePort", Flag("node-port", 0, "Port used to expose the service on each node.",
                                                   "int")),
    )),
    Verb("create serviceaccount", "Create a service account with the specified name",
         "NAME [--dry-run=server|client|none]",
         runner(SERVICEACCOUNTS, _service_account, "create serviceaccount", "serviceaccount"), COMMON,
         aliases=("sa",), writes=True),
)
