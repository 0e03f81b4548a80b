"""``kubectl cluster-info dump``"""

from __future__ import annotations

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    EVENTS,
    NAMESPACES,
    NODES,
    PODS,
    REPLICASETS,
    REPLICATIONCONTROLLERS,
    SERVICES,
    Resource,
)
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl.finding import ALL_NAMESPACES
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.logs import print_log


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    printer = formats.printer(flags, allowed=formats.FOR_CHANGES)

    async def dump(resource: Resource, namespace: str = "") -> list[Document]:
        items = await kubectl.api.items(resource, namespace)
        listed = {"kind": f"{resource.kind}List", "apiVersion": resource.api_version, "metadata": {}, "items": items}
        kubectl.out(printer(listed) if printer else "")
        return items

    namespaces = flags["namespaces"] or dict.fromkeys(("kube-system", kubectl.namespace))
    if flags["all-namespaces"]:
        namespaces = [name_of(each) for each in await kubectl.api.items(NAMESPACES)]
    await dump(NODES)
    for namespace in namespaces:
        for resource in (EVENTS, REPLICATIONCONTROLLERS, SERVICES, DAEMONSETS, DEPLOYMENTS, REPLICASETS):
            await dump(resource, namespace)
        for pod in await dump(PODS, namespace):
            for container in (*dig(pod, "spec", "initContainers", default=()), *pod["spec"]["containers"]):
                title = f"logs for container {container['name']} of pod {namespace}/{name_of(pod)} ===="
                kubectl.line(f"==== START {title}")
                try:
                    await print_log(kubectl, pod, container["name"], {})
                except StatusError as problem:
                    kubectl.line(f"Request log error: {problem.message}")
                kubectl.line(f"==== END {title}")
    return 0


VERB = Verb(
    "cluster-info dump", "Dump relevant information for debugging and diagnosis", "[flags]", run,
    (Flag("output", "json", "Output format: json or yaml.", short="o"), ALL_NAMESPACES,
     Flag("namespaces", (), "A comma separated list of namespaces to dump.", "strings")), takes=0,
)
