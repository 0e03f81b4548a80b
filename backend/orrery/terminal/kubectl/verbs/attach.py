"""``kubectl attach``, and attaching to a container that ``run`` or ``debug`` has just created."""

from __future__ import annotations

from orrery.client.api import failure
from orrery.kernel import SECOND, TimeoutExpired
from orrery.machinery.objects import Document, dig, name_of, namespace_of
from orrery.machinery.resources import PODS
from orrery.terminal.kubectl import attaching
from orrery.terminal.kubectl.errors import Failure, error, usage
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.logs import default_container, pod_of

START_NS = 60 * SECOND
_CONTAINERS = ("containers", "initContainers", "ephemeralContainers")
_STATUSES = ("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses")


async def run(kubectl: Kubectl) -> int:
    if not kubectl.arguments:
        raise usage("attach", "at least 1 argument is required for attach")
    pod = await pod_of(kubectl, "/".join(kubectl.arguments))
    if (phase := dig(pod, "status", "phase")) in ("Succeeded", "Failed"):
        raise error(f"cannot attach a container in a completed pod; current phase is {phase}")
    return await _attach(kubectl, pod, kubectl.flags["container"] or default_container(kubectl, pod))


async def attach_when_started(kubectl: Kubectl, pod: Document, container: str) -> None:
    """Prints what a new container has logged, and attaches to it if it still runs. Raises Failure, StatusError."""
    state = await wait_for_state(kubectl, pod, container, "running", "terminated")
    logged = await _log(kubectl, pod, container)
    kubectl.out(logged)
    if "running" in state:
        try:
            await _attach(kubectl, pod, container)
        except Failure:
            await wait_for_state(kubectl, pod, container, "terminated")  # it has ended meanwhile
            kubectl.out((await _log(kubectl, pod, container)).removeprefix(logged))


async def wait_for_state(kubectl: Kubectl, pod: Document, container: str, *wanted: str) -> Document:
    """The container's state, as soon as it is one of these. Raises Failure, StatusError."""
    path, query = PODS.path(namespace_of(pod)), {"fieldSelector": f"metadata.name={name_of(pod)}"}
    try:
        with kubectl.process.timeout(START_NS):
            while True:
                async with kubectl.api.changes(path, query) as changes:
                    async for change in changes:
                        if change.type == "DELETED":
                            raise error(f'pod "{name_of(pod)}" was deleted')
                        state: Document = _named(change.object, "status", _STATUSES, container).get("state") or {}
                        if any(name in state for name in wanted):
                            return state
    except TimeoutExpired:
        raise error("timed out waiting for the condition") from None


async def _attach(kubectl: Kubectl, pod: Document, container: str) -> int:
    spec, flags = _named(pod, "spec", _CONTAINERS, container), kubectl.flags
    if not spec:
        raise error(f"cannot attach to the container: container {container} not found in pod {name_of(pod)}")
    if not flags["quiet"]:
        if flags["tty"] and not spec.get("tty"):
            kubectl.err(f"error: Unable to use a TTY - container {container} did not allocate one\n")
        kubectl.err("If you don't see a command prompt, try pressing enter.\n")
    return await attaching.converse(kubectl, pod, container, tty=bool(spec.get("tty")))


async def _log(kubectl: Kubectl, pod: Document, container: str) -> str:
    answer = await kubectl.api.send("GET", PODS.path(namespace_of(pod), name_of(pod), "log"), {"container": container})
    if not answer.ok:
        raise failure(answer)
    return str(answer.body or "")


def _named(pod: Document, part: str, lists: tuple[str, ...], name: str) -> Document:
    """The entry of a container in one of these lists; empty if there is none."""
    return next((one for key in lists for one in dig(pod, part, key, default=()) if one["name"] == name), {})


VERB = Verb(
    "attach", "Attach to a running container", "(POD | TYPE/NAME) -c CONTAINER", run, writes=True, completes="pod",
    flags=(Flag("container", "", "Container name.", short="c"), *attaching.FLAGS), takes=2,
    examples="""
# Get output from running pod mypod
kubectl attach mypod

# Type commands for the shell that is the main program of mypod
kubectl attach mypod -it
""",
)
