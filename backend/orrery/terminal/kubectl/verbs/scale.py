"""``kubectl scale`` and ``patch``"""

from __future__ import annotations

import orjson

from orrery.kernel import SECOND, sleep
from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.objects import dig
from orrery.terminal.kubectl import dryrun, manifests, recording
from orrery.terminal.kubectl.errors import error
from orrery.terminal.kubectl.finding import ALL, SELECTOR, Found
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter, for_each, patched
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.generators import require


async def scale(kubectl: Kubectl) -> int:
    require(kubectl, "replicas")
    replicas = kubectl.flags["replicas"]
    if replicas < 0:
        raise error("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        wanted = kubectl.flags["current-replicas"]
        present = dig(item.object, "spec", "replicas", default=0)
        if wanted != -1 and wanted != present:
            raise error(f"Expected replicas to be {wanted}, was {present}")
        obj = item.object
        if teller.dry != "client":
            patch = {"spec": {"replicas": replicas}}
            await patched(teller, item, patch, kind="merge", subresource="scale")
            if kubectl.flags["timeout"] and teller.dry == "none":
                await _wait_for_replicas(kubectl, item, replicas)
            if kubectl.flags["output"]:
                obj = await kubectl.api.get(item.resource, item.name, item.namespace)
        teller.tell(item.printed, "scaled", obj)

    return await for_each(kubectl, act)


async def _wait_for_replicas(kubectl: Kubectl, item: Found, replicas: int) -> None:
    """Until the Pods exist, ready or not, or until somebody else has changed their number."""
    end_ns = kubectl.process.now_ns + kubectl.flags["timeout"]
    while True:
        found = await kubectl.api.ask("GET", f"{item.resource.path(item.namespace, item.name)}/scale")
        wanted, present = (dig(found, part, "replicas", default=0) for part in ("spec", "status"))
        if wanted != replicas or present == replicas:
            return
        if kubectl.process.now_ns >= end_ns:
            raise error(f'timed out waiting for "{item.name}" to be synced')
        await sleep(SECOND)


async def patch(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if flags["type"] not in ("json", "merge", "strategic"):
        raise error(f'--type must be one of [json merge strategic], not "{flags["type"]}"')
    if not flags["patch"] and not flags["patch-file"]:
        raise error("must specify --patch or --patch-file containing the contents of the patch")
    content = _patch_content(flags["patch"] or await manifests.read_text(kubectl.invocation, flags["patch-file"]))
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        obj = await patched(
            teller, item, content, kind=flags["type"], subresource=flags["subresource"], manager="kubectl-patch"
        )
        changed = obj["metadata"].get("resourceVersion") != item.object["metadata"].get("resourceVersion")
        printed = formats.name_line(obj) if flags["subresource"] == "scale" else item.printed
        teller.tell(printed, "patched" if changed or teller.dry != "none" else "patched (no change)", obj)

    return await for_each(kubectl, act)


def _patch_content(text: str) -> object:
    """YAML or JSON; other text is sent unchanged, and the server reports the error."""
    try:
        return orjson.loads(text)
    except orjson.JSONDecodeError:
        pass
    try:
        documents = read_documents(text)
    except DocumentError:
        if text.lstrip().startswith(("{", "[")):
            return text.encode()
        raise error(f'unable to parse "{text}": yaml: could not find expected \':\'') from None
    return documents[0] if documents and isinstance(documents[0], dict | list) else text.encode()


SCALE = Verb(
    "scale", "Set a new size for a deployment, replica set, or replication controller",
    "[--resource-version=version] [--current-replicas=count] --replicas=COUNT (-f FILENAME | TYPE NAME)", scale,
    writes=True, completes="resource",
    flags=(
        *manifests.FILES, SELECTOR, ALL, formats.OUTPUT, dryrun.FLAG, recording.FLAG,
        Flag("replicas", 0, "The new desired number of replicas. Required.", "int"),
        Flag("current-replicas", -1, "Precondition for current size.", "int"),
        Flag("timeout", 0, "The length of time to wait for the replicas; zero means don't wait.", "duration"),
    ),
    examples="""
# Scale a deployment named 'web' to 3
kubectl scale --replicas=3 deployment/web

# If the deployment named mysql's current size is 2, scale mysql to 3
kubectl scale --current-replicas=2 --replicas=3 deployment/mysql
""",
)
PATCH = Verb(
    "patch", "Update fields of a resource", "(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE]", patch,
    writes=True, completes="resource",
    flags=(
        *manifests.FILES, formats.OUTPUT, dryrun.FLAG, recording.FLAG,
        Flag("patch", "", "The patch to be applied to the resource JSON file.", short="p"),
        Flag("patch-file", "", "A file containing a patch to be applied to the resource."),
        Flag("type", "strategic", "The type of patch being provided; one of [json merge strategic]"),
        Flag("subresource", "", "If specified, patch will operate on the subresource of the requested object."),
    ),
    examples="""
# Partially update a node using a strategic merge patch, specifying the patch as JSON
kubectl patch node k8s-node-1 -p '{"spec":{"unschedulable":true}}'
""",
)
