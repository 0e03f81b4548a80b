"""``kubectl describe``"""

from __future__ import annotations

from orrery.machinery.wire import StatusError
from orrery.terminal.kinds import DISPLAYS
from orrery.terminal.kubectl import manifests
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.generic import describe_generic
from orrery.terminal.kubectl.errors import ErrorList, Failure
from orrery.terminal.kubectl.finding import ALL_NAMESPACES, SELECTOR, Found, find, namespace_for
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.naming import NamedObject, parse_names
from orrery.terminal.kubectl.verb import Kubectl, Verb

_NOTHING = (
    'error: You must specify the type of resource to describe. Use "kubectl api-resources" for a complete list of '
    "supported resources.\n"
)


async def run(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if not kubectl.arguments and not flags["filename"]:
        raise Failure(_NOTHING)
    found, errors = await find(kubectl, named=False)
    if errors and not found:
        found, errors = await _by_prefix(kubectl, errors)
    shows = bool(flags["show-events"]) and (len(found) <= 1 or flags.given("show-events"))
    context = DescribeContext(kubectl.api, show_events=shows)
    for number, item in enumerate(found):
        try:
            display = DISPLAYS.get(item.resource.group_resource)
            text = await (display.describe if display else describe_generic)(context, item.object)
        except StatusError as problem:
            errors.append(problem)
            continue
        kubectl.out(f"\n\n{text}" if number else text)
    if errors:
        raise ErrorList(errors)
    if not found:
        where = "" if flags["all-namespaces"] else f" in {kubectl.namespace} namespace."
        kubectl.err(f"No resources found{where}\n")
    return 0


def _things(kubectl: Kubectl) -> list[NamedObject]:
    return parse_names(kubectl.arguments, kubectl.kinds.served) if kubectl.arguments else []


async def _by_prefix(kubectl: Kubectl, errors: list[Exception]) -> tuple[list[Found], list[Exception]]:
    """No object has that name: describes those whose names start with it."""
    things = _things(kubectl)
    if len(things) != 1 or not things[0].name:
        return [], errors
    resource, prefix, _ = things[0]
    items = await kubectl.api.items(resource, namespace_for(kubectl, resource))
    found = [
        Found(resource, item["metadata"].get("namespace", ""), item["metadata"]["name"], item)
        for item in items if item["metadata"]["name"].startswith(prefix)
    ]
    return (found, []) if found else ([], errors)


VERB = Verb(
    "describe", "Show details of a specific resource or group of resources",
    "(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME)", run, completes="resource",
    flags=(
        *manifests.FILES, SELECTOR, ALL_NAMESPACES,
        Flag("show-events", True, "If true, display events related to the described object.", "bool"),
        Flag("chunk-size", 500, "Return large lists in chunks rather than all at once.", "int", harmless=True),
    ),
    examples="""
# Describe a node
kubectl describe nodes kubernetes-node-emt8.c.myproject.internal

# Describe a pod
kubectl describe pods/nginx

# Describe pods by label name=myLabel
kubectl describe pods -l name=myLabel
""",
)
