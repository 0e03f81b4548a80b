"""``kubectl set``: image, env, resources, selector, serviceaccount."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase

from orrery.machinery import selectors
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import SERVICES
from orrery.terminal.kubectl import dryrun, manifests
from orrery.terminal.kubectl.errors import ErrorList, error
from orrery.terminal.kubectl.finding import ALL, SELECTOR, Found, find
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter, for_each, patched
from orrery.terminal.kubectl.verb import Kubectl, Verb


def _path(item: Found) -> tuple[str, ...]:
    return ("spec",) if item.resource.kind == "Pod" else ("spec", "template", "spec")


def _patch(item: Found, spec: Document) -> Document:
    for step in reversed(_path(item)):
        spec = {step: spec}
    return spec


def _containers(item: Found, kind: str = "containers") -> list[Document]:
    return list(dig(item.object, *_path(item), kind, default=()))


def _chosen(kubectl: Kubectl, item: Found) -> list[Document]:
    """The containers that fit ``--containers``. Failure if none does."""
    pattern = kubectl.flags["containers"]
    if chosen := [container for container in _containers(item) if fnmatchcase(container["name"], pattern)]:
        return chosen
    raise error(f"unable to find container named {pattern}")


def _split(words: Sequence[str], noun: str) -> tuple[list[str], list[str]]:
    """The resources, and the changes after them (``a=b``, and for variables ``a-``). Failure."""
    first = next((at for at, word in enumerate(words) if _is_change(word, noun)), len(words))
    late = next((word for word in words[first:] if not _is_change(word, noun)), None)
    if late is not None:
        raise error(f"all resources must be specified before {noun} changes: {late}")
    return list(words[:first]), list(words[first:])


def _is_change(word: str, noun: str) -> bool:
    return "=" in word or (noun == "environment" and word.endswith("-") and word != "-")


async def _only_find(kubectl: Kubectl, resources: list[str]) -> None:
    """Reports resources that do not exist, if the command names any."""
    if resources or kubectl.flags["filename"]:
        _, errors = await find(kubectl, resources)
        if errors:
            raise ErrorList(errors)


async def image(kubectl: Kubectl) -> int:
    resources, pairs = _split(kubectl.arguments, "image")
    if not pairs and resources:
        await _only_find(kubectl, resources)
        raise error("at least one image update is required")
    wanted = [tuple(pair.split("=", 1)) for pair in pairs]
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        spec: Document = {}
        problems: list[Exception] = []
        for name, reference in wanted:
            found = False
            for kind in ("initContainers", "containers"):
                for container in _containers(item, kind):
                    if name not in ("*", container["name"]):
                        continue
                    found = True
                    if container.get("image") != reference:
                        spec.setdefault(kind, []).append({"name": container["name"], "image": reference})
            if not found:
                problems.append(error(f'unable to find container named "{name}"'))
        if problems:
            raise problems[0] if len(problems) == 1 else ErrorList(problems)
        if spec:
            obj = await patched(teller, item, _patch(item, spec), manager="kubectl-set")
            teller.tell(item.printed, "image updated", obj)

    return await for_each(kubectl, act, resources)


async def env(kubectl: Kubectl) -> int:
    resources, changed = _split(kubectl.arguments, "environment")
    removed = [word[:-1] for word in changed if "=" not in word]
    pairs = [word for word in changed if "=" in word]
    if not changed and not kubectl.flags["list"]:
        await _only_find(kubectl, resources)
        return 0
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        if kubectl.flags["list"]:
            _list_env(kubectl, item)
            return
        changes: list[Document] = [
            {"name": name, "value": value} for name, value in (pair.split("=", 1) for pair in pairs)
        ]
        changes += [{"$patch": "delete", "name": name} for name in removed]
        patch = [{"name": container["name"], "env": changes} for container in _chosen(kubectl, item)]
        obj = await patched(teller, item, _patch(item, {"containers": patch}), manager="kubectl-set")
        teller.tell(item.printed, "env updated", obj)

    return await for_each(kubectl, act, resources)


def _list_env(kubectl: Kubectl, item: Found) -> None:
    for container in _chosen(kubectl, item):
        kubectl.line(f"# {item.resource.plural} {item.name}, container {container['name']}")
        for variable in container.get("env") or ():
            kubectl.line(f"{variable['name']}={variable.get('value', '')}")


async def resources(kubectl: Kubectl) -> int:
    flags = kubectl.flags
    if not flags["limits"] and not flags["requests"]:
        raise error("you must specify an update to requests or limits (in the form of --requests/--limits)")
    for pair in filter(None, f"{flags['limits']},{flags['requests']}".split(",")):
        if "=" not in pair:
            raise error(f"invalid argument syntax {pair}, expected <resource>=<value>")
    amounts = {
        field: dict(pair.partition("=")[::2] for pair in flags[field].split(",")) for field in ("limits", "requests")
        if flags[field]
    }
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        patch = [{"name": container["name"], "resources": amounts} for container in _chosen(kubectl, item)]
        obj = await patched(teller, item, _patch(item, {"containers": patch}), manager="kubectl-set")
        teller.tell(item.printed, "resource requirements updated", obj)

    return await for_each(kubectl, act)


async def selector(kubectl: Kubectl) -> int:
    if not kubectl.arguments:
        raise error("one or more resources must be specified as <resource> <name> or <resource>/<name>")
    try:
        wanted = selectors.to_object(selectors.parse_label_selector(kubectl.arguments[-1])).get("matchLabels") or {}
    except ValueError as problem:
        raise error(str(problem)) from None
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        if item.resource is not SERVICES:
            raise error("setting a selector is only supported for Services")
        gone = dict.fromkeys(dig(item.object, "spec", "selector", default={}))
        patch = {"spec": {"selector": {**gone, **wanted}}}
        obj = await patched(teller, item, patch, kind="merge", manager="kubectl-set")
        teller.tell(item.printed, "selector updated", obj)

    return await for_each(kubectl, act, kubectl.arguments[:-1])


async def service_account(kubectl: Kubectl) -> int:
    if not kubectl.arguments:
        raise error("serviceaccount is required")
    *resources, name = kubectl.arguments
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        patch = _patch(item, {"serviceAccountName": name, "serviceAccount": name})
        teller.tell(item.printed, "serviceaccount updated", await patched(teller, item, patch, manager="kubectl-set"))

    return await for_each(kubectl, act, resources)


_FLAGS = (*manifests.FILES, SELECTOR, ALL, formats.OUTPUT, dryrun.FLAG)
_CONTAINERS = Flag("containers", "*", "The names of containers in the selected pod templates to change.", short="c")
SET = Verb(
    "set", "Configure application resources", "SUBCOMMAND",
    verbs=(
        Verb("set env", "Update environment variables on a pod template", "RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N",
             env, (*_FLAGS, _CONTAINERS, Flag("list", False, "If true, display the environment.", "bool")), writes=True,
             completes="resource"),
        Verb("set image", "Update the image of a pod template",
             "(-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N",
             image, _FLAGS, writes=True, completes="resource",
             examples="# Set a deployment's nginx container image\n"
                      "kubectl set image deployment/nginx busybox=busybox nginx=nginx:1.9.1"),
        Verb("set resources", "Update resource requests/limits on objects with pod templates",
             "(-f FILENAME | TYPE NAME)  ([--limits=LIMITS & --requests=REQUESTS]", resources,
             (*_FLAGS, _CONTAINERS, Flag("limits", "", "The resource requirement limits for this container."),
              Flag("requests", "", "The resource requirement requests for this container.")), writes=True,
             completes="resource"),
        Verb("set selector", "Set the selector on a resource", "(-f FILENAME | TYPE NAME) EXPRESSIONS", selector,
             _FLAGS, writes=True, completes="resource"),
        Verb("set serviceaccount", "Update the service account of a resource",
             "(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT", service_account, _FLAGS, aliases=("sa",), writes=True,
             completes="resource"),
    ),
)
