"""``kubectl logs``"""

from __future__ import annotations

from orrery.client.api import failure
from orrery.machinery import selectors
from orrery.machinery.objects import Document, annotations_of, dig, pod_is_ready
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    JOBS,
    PODS,
    REPLICASETS,
    REPLICATIONCONTROLLERS,
    SERVICES,
    STATEFULSETS,
)
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl.errors import error, usage
from orrery.terminal.kubectl.finding import SELECTOR
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import NamedObject, parse_names
from orrery.terminal.kubectl.verb import Kubectl, Verb

_USAGE = (
    "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n"
    "POD or TYPE/NAME is a required argument for the logs command"
)
WITH_PODS = (DEPLOYMENTS, REPLICASETS, DAEMONSETS, STATEFULSETS, JOBS, REPLICATIONCONTROLLERS, SERVICES)
DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container"


async def run(kubectl: Kubectl) -> int:
    flags, words = kubectl.flags, kubectl.arguments
    if not words and not flags["selector"]:
        raise usage("logs", _USAGE)
    if words and flags["selector"]:
        raise usage("logs", "only a selector (-l) or a POD name is allowed")
    if flags["selector"]:
        pods = await kubectl.api.items(PODS, kubectl.namespace, labels=flags["selector"])
        if not pods:
            kubectl.err(f"No resources found in {kubectl.namespace} namespace.\n")
            return 0
    else:
        try:
            pods = await _pods_of(kubectl, words[0])
            pods = pods if flags["all-pods"] else [_first(kubectl, pods, names_choice=True)]
        except StatusError as problem:
            what = f"error from server ({problem.reason}): {problem.message}"
            raise error(f'{what} in namespace "{kubectl.namespace}"') from None
    container = flags["container"] or (words[1] if len(words) > 1 else "")
    for pod in pods if container else ():
        check_container(pod, container)
    query = _query(kubectl, by_selector=bool(flags["selector"]))
    logs = ((pod, name) for pod in pods for name in _containers(kubectl, pod, container))
    if flags["follow"] and (len(pods) > 1 or flags["all-containers"]):
        async with kubectl.process.task_group() as group:
            for pod, name in logs:
                group.spawn(print_log(kubectl, pod, name, query), name=f"log of {name}")
        return 0
    for pod, name in logs:
        await print_log(kubectl, pod, name, query)
    return 0


async def pod_of(kubectl: Kubectl, word: str, *, names_choice: bool = False) -> Document:
    """The Pod for POD or TYPE/NAME. ``names_choice``: says which one of several it is. Raises Failure, StatusError."""
    return _first(kubectl, await _pods_of(kubectl, word), names_choice=names_choice)


async def _pods_of(kubectl: Kubectl, word: str) -> list[Document]:
    thing = parse_names([word], kubectl.kinds.served)[0] if "/" in word else NamedObject(PODS, word)
    resource, name, _ = thing
    if resource is PODS:
        return [await kubectl.api.get(PODS, name, kubectl.namespace)]
    owner = await kubectl.api.get(resource, name, kubectl.namespace if resource.namespaced else "")
    if resource not in WITH_PODS:
        raise error(f"cannot get the logs from {resource.group_kind}: selector for {resource.group_kind} not "
                    "implemented")
    text = str(selectors.of_workload(owner))
    pods = await kubectl.api.items(PODS, kubectl.namespace, labels=text)
    if not pods:
        raise error("timed out waiting for the condition")
    pods.sort(key=lambda pod: (not pod_is_ready(pod), pod["metadata"].get("creationTimestamp", "")))
    return pods


def _first(kubectl: Kubectl, pods: list[Document], *, names_choice: bool) -> Document:
    if len(pods) > 1 and names_choice:
        kubectl.err(f"Found {len(pods)} pods, using pod/{pods[0]['metadata']['name']}\n")
    return pods[0]


def main_container(pod: Document) -> str:
    """The annotated default container, or the first one."""
    names = [str(one["name"]) for one in dig(pod, "spec", "containers", default=())]
    chosen = annotations_of(pod).get(DEFAULT_CONTAINER, "")
    return chosen if chosen in names else names[0]


def default_container(kubectl: Kubectl, pod: Document) -> str:
    """The Pod's main container; prints which it is if kubectl had to choose."""
    names = [str(one["name"]) for one in dig(pod, "spec", "containers", default=())]
    others = (("ephemeralContainers", "ephem"), ("initContainers", "init"))
    every = names + [f"{one['name']} ({kind})" for key, kind in others for one in dig(pod, "spec", key, default=())]
    name = main_container(pod)
    if len(every) > 1 and name != annotations_of(pod).get(DEFAULT_CONTAINER):
        kubectl.err(f'Defaulted container "{name}" out of: {", ".join(every)}\n')
    return name


def _containers(kubectl: Kubectl, pod: Document, container: str) -> list[str]:
    if kubectl.flags["all-containers"]:
        return container_names(pod)
    return [container or default_container(kubectl, pod)]


def container_names(pod: Document) -> list[str]:
    """All containers, in the order in which their logs are shown."""
    kinds = ("initContainers", "containers", "ephemeralContainers")
    return [str(one["name"]) for kind in kinds for one in dig(pod, "spec", kind, default=())]


def check_container(pod: Document, container: str) -> None:
    names = container_names(pod)
    if container not in names:
        name = pod["metadata"]["name"]
        raise error(f"container {container} is not valid for pod {name} out of: {', '.join(names)}")


def _query(kubectl: Kubectl, *, by_selector: bool) -> dict[str, str]:
    flags = kubectl.flags
    query: dict[str, str] = {}
    if flags["since"]:
        query["sinceSeconds"] = str(max(1, -(-flags["since"] // 10**9)))
    if flags["since-time"]:
        query["sinceTime"] = flags["since-time"]
    tail = flags["tail"] if flags.given("tail") else 10 if by_selector else -1
    if tail >= 0:
        query["tailLines"] = str(tail)
    if flags["limit-bytes"]:
        query["limitBytes"] = str(flags["limit-bytes"])
    for name in ("previous", "timestamps", "follow"):
        if flags[name]:
            query[name] = "true"
    return query


async def print_log(kubectl: Kubectl, pod: Document, container: str, query: dict[str, str]) -> None:
    name = pod["metadata"]["name"]
    path, asked = PODS.path(pod["metadata"]["namespace"], name, "log"), {"container": container, **query}
    prefix = f"[pod/{name}/{container}] " if kubectl.flags.get("prefix") or kubectl.flags.get("all-pods") else ""
    if "follow" in query:
        async with kubectl.api.follow("GET", path, asked) as texts:
            async for text in texts:
                kubectl.out(_prefixed(str(text), prefix))
        return
    answer = await kubectl.api.send("GET", path, asked, accept="application/json, */*")
    if not answer.ok:
        raise failure(answer)
    kubectl.out(_prefixed(str(answer.body or ""), prefix))


def _prefixed(text: str, prefix: str) -> str:
    return "".join(f"{prefix}{line}\n" for line in text.splitlines()) if prefix else text


VERB = Verb(
    "logs", "Print the logs for a container in a pod", "[-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]", run,
    completes="pod", takes=2,
    flags=(
        SELECTOR,
        Flag("follow", False, "Specify if the logs should be streamed.", "bool", "f"),
        Flag("previous", False, "If true, print the logs for the previous instance of the container.", "bool", "p"),
        Flag("container", "", "Print the logs of this container", short="c"),
        Flag("tail", -1, "Lines of recent log file to display.", "int"),
        Flag("since", 0, "Only return logs newer than a relative duration like 5s, 2m, or 3h.", "duration"),
        Flag("since-time", "", "Only return logs after a specific date (RFC3339)."),
        Flag("timestamps", False, "Include timestamps on each line in the log output.", "bool"),
        Flag("limit-bytes", 0, "Maximum bytes of logs to return.", "int"),
        Flag("all-containers", False, "Get all containers' logs in the pod(s).", "bool"),
        Flag("all-pods", False, "Get logs from all pod(s). Sets prefix to true.", "bool"),
        Flag("prefix", False, "Prefix each log line with the log source (pod name and container name).", "bool"),
    ),
    examples="""
# Return snapshot logs from pod nginx with only one container
kubectl logs nginx

# Begin streaming the logs of the ruby container in pod web-1
kubectl logs -f -c ruby web-1
""",
)
