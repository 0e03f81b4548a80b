"""``kubectl run``: one Pod."""

from __future__ import annotations

from orrery.machinery import patch
from orrery.machinery.apply.client_apply import with_last_applied
from orrery.machinery.objects import Document
from orrery.machinery.resources import PODS, SERVICES
from orrery.machinery.wire import StatusError
from orrery.machinery.yaml import parse_json
from orrery.terminal.kubectl import attaching, dryrun
from orrery.terminal.kubectl.errors import Failure, error, usage
from orrery.terminal.kubectl.finding import Found
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.attach import attach_when_started, wait_for_state
from orrery.terminal.kubectl.verbs.delete import WEEK_NS, wait_gone
from orrery.terminal.kubectl.verbs.generators import create_from_flags, require


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    require(kubectl, "image")
    if not flags["image"]:
        raise error("--image is required")
    words = kubectl.arguments
    if not words:
        raise usage("run", "NAME is required for run")
    attaches = _attaches(kubectl)
    if flags["restart"] not in ("Always", "OnFailure", "Never"):
        known = "Always, OnFailure, Never"
        raise error(f"invalid restart policy: {flags['restart']}, valid values are: {known}")
    if flags["expose"] and not flags["port"]:
        raise error("--port must be set when exposing a service")
    name = words[0]
    container: Document = {"image": flags["image"], "name": name, "resources": {}}
    if words[1:]:
        container["command" if flags["command"] else "args"] = words[1:]
    if flags["env"]:
        container["env"] = [_variable(text) for text in flags["env"]]
    if flags["port"]:
        container["ports"] = [{"containerPort": _port(flags["port"])}]
    if flags["privileged"]:
        container["securityContext"] = {"privileged": True}
    if flags["stdin"]:
        container |= {"stdin": True} if flags["leave-stdin-open"] else {"stdin": True, "stdinOnce": True}
    if flags["tty"]:
        container["tty"] = True
    if flags["image-pull-policy"]:
        container["imagePullPolicy"] = flags["image-pull-policy"]
    labels = dict(pair.partition("=")[::2] for pair in flags["labels"].split(",")) if flags["labels"] else {"run": name}
    metadata: Document = {"labels": labels, "name": name}
    if flags["annotations"]:
        metadata["annotations"] = dict(pair.partition("=")[::2] for pair in flags["annotations"])
    pod: Document = {
        "apiVersion": "v1", "kind": "Pod", "metadata": metadata,
        "spec": {"containers": [container], "dnsPolicy": "ClusterFirst", "restartPolicy": flags["restart"]},
        "status": {},
    }
    pod = _overridden(pod, flags["overrides"])
    if attaches:
        pod = with_last_applied(pod) if flags["save-config"] else pod
        pod = await kubectl.api.create(PODS, pod, kubectl.namespace, query={"fieldManager": "kubectl-run"})
    else:
        await create_from_flags(kubectl, PODS, pod)
    if flags["expose"]:
        if flags["output"] == "yaml" and not attaches:
            kubectl.line("---")
        await create_from_flags(kubectl, SERVICES, _service(name, labels, _port(flags["port"])))
    if not attaches:
        return 0
    try:
        await attach_when_started(kubectl, pod, pod["spec"]["containers"][0]["name"])
        code = await _exit_code(kubectl, pod)
    except Failure:
        await _remove(kubectl, pod)
        raise
    await _remove(kubectl, pod)
    if code:
        kubectl.err(f"pod {kubectl.namespace}/{name} terminated (Error)\n")
    return code


def _service(name: str, labels: dict[str, str], port: int) -> Document:
    """That of ``--expose``."""
    return {
        "apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
        "spec": {"ports": [{"port": port, "protocol": "TCP", "targetPort": port}], "selector": labels},
        "status": {"loadBalancer": {}},
    }


def _attaches(kubectl: Kubectl) -> bool:
    """Whether kubectl stays connected to the new container. Failure if the flags contradict each other."""
    flags = kubectl.flags
    attaches = bool(flags["attach"] if flags.given("attach") else flags["stdin"])
    if flags["tty"] and not flags["stdin"]:
        raise usage("run", "-i/--stdin is required for containers with -t/--tty=true")
    if flags["rm"] and not attaches:
        raise usage("run", "--rm should only be used for attached containers")
    if attaches and dryrun.strategy(kubectl) != "none":
        raise usage("run", "--dry-run=[server|client] can't be used with attached containers options "
                    "(--attach, --stdin, or --tty)")
    return attaches


async def _exit_code(kubectl: Kubectl, pod: Document) -> int:
    """That of a container that is not started again; else 0."""
    if pod["spec"]["restartPolicy"] != "Never" or kubectl.flags["leave-stdin-open"]:
        return 0
    state = await wait_for_state(kubectl, pod, pod["spec"]["containers"][0]["name"], "terminated")
    return int(state["terminated"]["exitCode"])


async def _remove(kubectl: Kubectl, pod: Document) -> None:
    """Deletes the Pod, with ``--rm``."""
    if kubectl.flags["rm"]:
        name = pod["metadata"]["name"]
        if kubectl.flags["expose"]:
            await kubectl.api.delete(SERVICES, name, kubectl.namespace)
        await kubectl.api.delete(PODS, name, kubectl.namespace)
        if not kubectl.flags["quiet"]:
            kubectl.line(f'pod "{name}" deleted from {kubectl.namespace} namespace')
        await wait_gone(kubectl, [(Found(PODS, kubectl.namespace, name, pod), pod["metadata"]["uid"])], WEEK_NS)


def _overridden(pod: Document, overrides: str) -> Document:
    """The Pod with the JSON of ``--overrides`` merged in."""
    if not overrides:
        return pod
    try:
        merged: Document = patch.apply(patch.MERGE_PATCH, pod, parse_json(overrides), "v1", "Pod")
    except (ValueError, StatusError) as problem:
        raise error(f"Invalid JSON Patch: {problem}") from None
    return merged


def _port(text: str) -> int:
    try:
        return int(text)
    except ValueError:
        raise error(f'strconv.Atoi: parsing "{text}": invalid syntax') from None


def _variable(text: str) -> Document:
    name, equals, value = text.partition("=")
    if not equals:
        raise error(f"invalid env: {text}")
    return {"name": name, "value": value} if value else {"name": name}


VERB = Verb(
    "run", "Run a particular image on the cluster",
    'NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] '
    "[--command] -- [COMMAND] [args...]",
    run, writes=True,
    flags=(
        formats.OUTPUT, dryrun.FLAG,
        Flag("image", "", "The image for the container to run."),
        Flag("port", "", "The port that this container exposes."),
        Flag("expose", False, "Also create a ClusterIP service for the pod. Needs --port.", "bool"),
        Flag("env", (), "Environment variables to set in the container.", "array"),
        Flag("labels", "", "Comma separated labels to apply to the pod.", short="l"),
        Flag("annotations", (), "Annotations to apply to the pod.", "array"),
        Flag("overrides", "", "An inline JSON override for the generated object."),
        Flag("privileged", False, "Run the container in privileged mode.", "bool"),
        Flag("restart", "Always", "The restart policy for this Pod: Always, OnFailure, Never."),
        Flag("command", False, "Use the arguments as the command rather than as its arguments.", "bool"),
        Flag("save-config", False, "Save the configuration in an annotation.", "bool"),
        Flag("image-pull-policy", "", "The image pull policy for the container."),
        *attaching.FLAGS,
        Flag("attach", False, "Attach to the container when it runs. The default with --stdin.", "bool"),
        Flag("leave-stdin-open", False, "Keep stdin open after the first attach has ended.", "bool"),
        Flag("rm", False, "Delete the pod after it exits. Only valid when attaching to the container.", "bool"),
    ),
    examples="""
# Start a nginx pod
kubectl run nginx --image=nginx

# Start a shell in a new pod, and delete the pod afterwards
kubectl run test -it --rm --image=busybox --restart=Never

# Dry run; print the corresponding API objects without creating them
kubectl run nginx --image=nginx --dry-run=client -o yaml
""",
)
