"""``kubectl debug``: a container for debugging, in a running Pod, in a copy of it, or on a node."""

from __future__ import annotations

from orrery.machinery import patch
from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.objects import Document
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import manifests
from orrery.terminal.kubectl.errors import ErrorList, error
from orrery.terminal.kubectl.finding import Found, find
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.attach import attach_when_started
from orrery.terminal.kubectl.verbs.debug_profiles import (
    KEEPS,
    PROFILES,
    Target,
    container_of,
    copied_pod,
    node_pod,
)
from orrery.userland.image import parse_reference

_LEGACY = (
    "--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a "
    'profile, for example "--profile=general".'
)
_FIXED = ("name", "command", "image", "lifecycle", "volumeDevices")  # that a custom profile may not set


async def run(kubectl: Kubectl) -> int:
    flags, words = kubectl.flags, kubectl.arguments
    names = words if flags.dash_at < 0 else words[: flags.dash_at]
    command = [] if flags.dash_at < 0 else words[flags.dash_at :]
    _check(kubectl, names, command)
    custom = await _custom(kubectl)
    if flags["target"] and not flags["quiet"]:
        kubectl.line(
            f"Targeting container \"{flags['target']}\". If you don't see processes from this container it may be "
            "because the container runtime doesn't support this feature."
        )
    if flags["profile"] == "legacy":
        kubectl.err(f"{_LEGACY}\n")
    things = [name if "/" in name else f"pods/{name}" for name in names]
    found, errors = await find(kubectl, things)
    for each in found:
        if each.resource is NODES:
            pod, name = await _on_node(kubectl, each, command, custom)
        elif each.resource is not PODS:
            raise error(f'"{each.resource.group_kind}" not supported by debug')
        elif flags["copy-to"]:
            pod, name = await _in_copy(kubectl, each, command, custom)
        else:
            pod, name = await _in_pod(kubectl, each, command, custom)
        if name and (flags["attach"] if flags.given("attach") else flags["stdin"]):
            await attach_when_started(kubectl, pod, name)
    if errors:
        raise ErrorList(errors)
    return 0


def _check(kubectl: Kubectl, names: list[str], command: list[str]) -> None:
    """Refuses what kubectl refuses. Failure."""
    flags = kubectl.flags
    image, images = flags["image"], _pairs(kubectl, "set-image")
    if flags["attach"] and not image and not flags["container"]:
        raise error("you must specify --container or create a new container using --image in order to attach.")
    if flags["copy-to"]:
        if not image and not images and not command:
            raise error("you must specify --image, --set-image or command arguments.")
        if command and not flags["container"] and not image:
            raise error("you must specify an existing container or a new image when specifying args.")
        if flags["target"]:
            raise error("--target is incompatible with --copy-to. Use --share-processes instead.")
    else:
        for name in ("replace", "same-node", "set-image"):
            if flags[name]:
                raise error(f"--{name} may only be used with --copy-to.")
        if not image:
            raise error("you must specify --image when not using --copy-to.")
    for each in (image, *images.values()):
        try:
            parse_reference(each or "any")
        except ValueError as problem:
            raise error(f'invalid image name "{each}": {problem}') from None
    if not names and not flags["filename"]:
        raise error("NAME or filename is required for debug")
    if flags["image-pull-policy"] not in ("", "Always", "IfNotPresent", "Never"):
        raise error(f"invalid image pull policy: {flags['image-pull-policy']}")
    if flags["tty"] and not flags["stdin"]:
        raise error("-i/--stdin is required for containers with -t/--tty=true")
    if flags["profile"] not in PROFILES:
        raise error(f"unknown profile: {flags['profile']}")


def _pairs(kubectl: Kubectl, name: str) -> dict[str, str]:
    """The values of a flag that takes NAME=VALUE."""
    pairs = [text.partition("=") for text in kubectl.flags[name]]
    if wrong := next((before for before, equals, _ in pairs if not equals), ""):
        raise error(f'invalid argument "{wrong}" for "--{name}" flag: {wrong} must be formatted as key=value')
    return {before: after for before, _, after in pairs}


async def _custom(kubectl: Kubectl) -> Document:
    """The container of ``--custom``."""
    path = kubectl.flags["custom"]
    if not path:
        return {}
    try:
        documents = read_documents(await manifests.read_text(kubectl.invocation, path))
    except DocumentError as problem:
        raise error(f"{path} does not contain a valid container spec: {problem}") from None
    if len(documents) != 1 or not isinstance(documents[0], dict):
        raise error(f"{path} does not contain a valid container spec")
    if any(documents[0].get(name) for name in _FIXED):
        raise error("name, command, image, lifecycle and volume devices are not modifiable via custom profile")
    return documents[0]


# -- the container


def _new_name(kubectl: Kubectl, spec: Document) -> str:
    flags = kubectl.flags
    if flags["container"]:
        return str(flags["container"])
    kinds = ("containers", "initContainers", "ephemeralContainers")
    taken = {each["name"] for kind in kinds for each in spec.get(kind) or ()}
    name = ""
    while not name or name in taken:
        name = f"debugger-{kubectl.process.random.suffix()}"
    if not flags["quiet"]:
        kubectl.line(f"Defaulting debug container name to {name}.")
    return name


def _container(kubectl: Kubectl, container: Document, command: list[str], target: Target, custom: Document) -> Document:
    """The container with what the flags and the profile say."""
    flags, changed = kubectl.flags, dict(container)
    if command:
        changed["args" if flags["arguments-only"] else "command"] = command
        if not flags["arguments-only"]:
            changed.pop("args", None)
    if flags["env"]:
        changed["env"] = [{"name": name, "value": value} for name, value in _pairs(kubectl, "env").items()]
    for name, value in (("image", flags["image"]), ("imagePullPolicy", flags["image-pull-policy"])):
        if value:
            changed[name] = value
    changed |= {"stdin": flags["stdin"], "tty": flags["tty"]}
    changed = container_of(flags["profile"], changed, target)
    if not custom:
        return changed
    whole = {"spec": {"containers": [changed]}}
    change = {"spec": {"containers": [{**custom, "name": changed["name"]}]}}
    try:
        merged = patch.apply(patch.STRATEGIC_MERGE_PATCH, whole, change, "v1", "Pod")
    except StatusError as problem:
        raise error(problem.message) from None
    result: Document = merged["spec"]["containers"][0]
    return result


async def _in_pod(kubectl: Kubectl, pod: Found, command: list[str], custom: Document) -> tuple[Document, str]:
    """Adds an ephemeral container."""
    spec = pod.object["spec"]
    name = _new_name(kubectl, spec)
    container = _container(
        kubectl, {"name": name, "terminationMessagePolicy": "File"}, command, "ephemeral", custom
    )
    if kubectl.flags["target"]:
        container["targetContainerName"] = kubectl.flags["target"]
    change = {"spec": {"ephemeralContainers": [*(spec.get("ephemeralContainers") or ()), container]}}
    new = await kubectl.api.patch(
        PODS, pod.name, change, pod.namespace, type="strategic", subresource="ephemeralcontainers"
    )
    return new, name


async def _in_copy(kubectl: Kubectl, pod: Found, command: list[str], custom: Document) -> tuple[Document, str]:
    """Creates a copy of the Pod with a new or a changed container."""
    flags, old = kubectl.flags, pod.object
    metadata: Document = {"name": flags["copy-to"], "namespace": pod.namespace}
    metadata |= {name: old["metadata"][name] for name in ("labels", "annotations") if old["metadata"].get(name)}
    spec = {name: value for name, value in old["spec"].items() if name != "ephemeralContainers"}
    if flags.given("share-processes"):
        spec["shareProcessNamespace"] = flags["share-processes"]
    if not flags["same-node"]:
        spec.pop("nodeName", None)
    images = _pairs(kubectl, "set-image")
    spec["containers"] = [
        {**each, "image": images.get(each["name"], images.get("*", each["image"]))} for each in spec["containers"]
    ]
    copy: Document = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
    name = ""
    if flags["image"] or command:
        name = _new_name(kubectl, spec) if flags["image"] else flags["container"]
        if all(each["name"] != name for each in spec["containers"]):
            if not flags["image"]:
                raise error("you must specify image when creating new container")
            spec["containers"].append({"name": name, "terminationMessagePolicy": "File"})
        copy = copied_pod(flags["profile"], copy, {each: flags[f"keep-{each}"] for each in KEEPS})
        copy["spec"] = {**copy["spec"], "containers": [
            _container(kubectl, each, command, "copy", custom) if each["name"] == name else each
            for each in copy["spec"]["containers"]
        ]}
    new = await kubectl.api.create(PODS, copy, pod.namespace)
    if flags["replace"]:
        await kubectl.api.delete(PODS, pod.name, pod.namespace, grace_period_s=0)
    return new, name


async def _on_node(kubectl: Kubectl, node: Found, command: list[str], custom: Document) -> tuple[Document, str]:
    """Creates a Pod on the node that sees the node's processes, network and files."""
    flags = kubectl.flags
    container = flags["container"] or "debugger"
    name = f"node-debugger-{node.name}-{kubectl.process.random.suffix()}"
    if not flags["quiet"]:
        kubectl.line(f"Creating debugging pod {name} with container {container} on node {node.name}.")
    empty = {"name": container, "terminationMessagePolicy": "File"}
    pod: Document = {
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": name, "labels": {"app.kubernetes.io/managed-by": "kubectl-debug"}},
        "spec": {
            "containers": [_container(kubectl, empty, command, "node", custom)],
            "nodeName": node.name, "restartPolicy": "Never", "tolerations": [{"operator": "Exists"}],
            **node_pod(flags["profile"]),
        },
    }
    return await kubectl.api.create(PODS, pod, kubectl.namespace), container


def _keep(name: str, what: str, default: bool = False) -> Flag:
    return Flag(f"keep-{name}", default, f"With --copy-to: keep the {what} of the original pod.", "bool")


VERB = Verb(
    "debug", "Create debugging sessions for troubleshooting workloads and nodes",
    "(POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ]", run, writes=True, completes="pod",
    flags=(
        manifests.FILENAME,
        Flag("image", "", "Container image to use for debug container."),
        Flag("container", "", "Container name to use for debug container.", short="c"),
        Flag("target", "", "When using an ephemeral container, target processes in this container name."),
        Flag("copy-to", "", "Create a copy of the target Pod with this name."),
        Flag("set-image", (), "With --copy-to: a list of name=image pairs for changing container images.", "pairs"),
        Flag("replace", False, "With --copy-to: delete the original Pod.", "bool"),
        Flag("same-node", False, "With --copy-to: schedule the copy of target Pod on the same node.", "bool"),
        Flag("share-processes", True, "With --copy-to: enable process namespace sharing in the copy.", "bool"),
        _keep("labels", "labels"), _keep("annotations", "annotations"), _keep("liveness", "liveness probes"),
        _keep("readiness", "readiness probes"), _keep("startup", "startup probes"),
        _keep("init-containers", "init containers", default=True),
        Flag("env", (), "Environment variables to set in the container.", "pairs"),
        Flag("image-pull-policy", "", "The image pull policy for the container."),
        Flag("profile", "general", f"One of {', '.join(PROFILES)}."),
        Flag("custom", "", "A file with a partial container spec that customizes the profile."),
        Flag("arguments-only", False, "Pass everything after -- to the container as args, not as its command.", "bool"),
        Flag("stdin", False, "Keep stdin open on the container, even if nothing is attached.", "bool", "i"),
        Flag("tty", False, "Allocate a TTY for the debugging container.", "bool", "t"),
        Flag("attach", False, "Attach to the container when it runs.", "bool"),
        Flag("quiet", False, "Suppress informational messages.", "bool", "q"),
    ),
    examples="""
# Add a container with busybox to a running pod, and see the processes of its container 'app'
kubectl debug mypod -i --image=busybox --target=app

# Create a copy of mypod with other images
kubectl debug mypod --copy-to=my-debugger --set-image=*=busybox

# Create a pod in the host namespaces of a node, with its files in /host
kubectl debug node/mynode -i --image=busybox
""",
)
