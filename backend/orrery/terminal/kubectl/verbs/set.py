"""``kubectl set``: image, env, resources, selector, serviceaccount, subject."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fnmatch import fnmatchcase

from orrery.machinery import selectors
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import SERVICES
from orrery.terminal.kubectl import dryrun, manifests, recording
from orrery.terminal.kubectl.errors import ErrorList, error
from orrery.terminal.kubectl.finding import ALL, SELECTOR, Found, find
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter, for_each, patched
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.create_access import SUBJECTS, subjects_of

_KEY_REFERENCES = {"ConfigMap": "configMapKeyRef", "Secret": "secretKeyRef"}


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
    changed += kubectl.flags["env"]
    if wrong := [word for word in changed if not _is_change(word, "environment")]:
        raise error(f"environment variables must be of the form key=value, but is {wrong[0]!r}")
    removed = [word[:-1] for word in changed if "=" not in word]
    pairs = (word.split("=", 1) for word in changed if "=" in word)
    given = [*({"name": name, "value": value} for name, value in pairs), *await _imported(kubectl)]
    prefix = kubectl.flags["prefix"]
    variables = [{**each, "name": prefix + each["name"]} for each in given]
    if not variables and not removed and not kubectl.flags["list"]:
        await _only_find(kubectl, resources)
        return 0
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        if kubectl.flags["list"]:
            _list_env(kubectl, item)
            return
        deletions = [{"$patch": "delete", "name": name} for name in removed]
        patch = [
            {"name": container["name"], "env": [*(_replacing(container, each) for each in variables), *deletions]}
            for container in _chosen(kubectl, item)
        ]
        obj = await patched(teller, item, _patch(item, {"containers": patch}), manager="kubectl-set")
        teller.tell(item.printed, "env updated", obj)

    return await for_each(kubectl, act, resources)


async def _imported(kubectl: Kubectl) -> list[Document]:
    """The variables that refer to the keys of the object in ``--from``. Raises Failure."""
    source, keys = kubectl.flags["from"], kubectl.flags["keys"]
    if not source:
        if keys:
            raise error("when specifying --keys, a configmap or secret must be provided with --from")
        return []
    found, errors = await find(kubectl, [source])
    if errors:
        raise ErrorList(errors)
    variables: list[Document] = []
    for item in found:
        if (reference := _KEY_REFERENCES.get(item.resource.kind)) is None:
            raise error("unsupported resource specified in --from")
        for key in sorted(each for each in item.object.get("data") or () if not keys or each in keys):
            name = re.sub("[^a-zA-Z0-9_]", "_", key).upper()
            variables.append({"name": name, "valueFrom": {reference: {"name": item.name, "key": key}}})
    if not variables:
        raise error("at least one environment variable must be provided")
    return variables


def _replacing(container: Document, variable: Document) -> Document:
    """The patch also removes the source that the container's variable of this name has had."""
    old: Document = next((each for each in container.get("env") or () if each["name"] == variable["name"]), {})
    patch = {**dict.fromkeys(old), **variable}
    if "valueFrom" in old and "valueFrom" in variable:
        patch["valueFrom"] = {**dict.fromkeys(old["valueFrom"]), **variable["valueFrom"]}
    return patch


def _list_env(kubectl: Kubectl, item: Found) -> None:
    for container in _chosen(kubectl, item):
        kubectl.line(f"# {item.resource.plural} {item.name}, container {container['name']}")
        for variable in container.get("env") or ():
            source = _source_of(variable.get("valueFrom") or {})
            name = variable["name"]
            kubectl.line(f"# {name} from {source}" if source else f"{name}={variable.get('value', '')}")


def _source_of(value_from: Document) -> str:
    for kind, reference in _KEY_REFERENCES.items():
        if reference in value_from:
            return f"{kind.lower()} {value_from[reference].get('name', '')}, key {value_from[reference]['key']}"
    if "fieldRef" in value_from:
        return f"field path {value_from['fieldRef']['fieldPath']}"
    if "resourceFieldRef" in value_from:
        return f"resource field {value_from['resourceFieldRef']['resource']}"
    return "invalid valueFrom" if value_from else ""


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


async def subject(kubectl: Kubectl) -> int:
    if not (added := subjects_of(kubectl)):
        raise error("you must specify at least one value of user, group or serviceaccount")
    teller = ResultPrinter(kubectl)

    async def act(item: Found) -> None:
        if not item.resource.kind.endswith("RoleBinding"):
            raise error("setting subjects is only supported for RoleBinding/ClusterRoleBinding")
        present = item.object.get("subjects") or []
        if new := [each for each in added if each not in present]:
            obj = await patched(teller, item, {"subjects": [*present, *new]}, manager="kubectl-set")
            teller.tell(item.printed, "subjects updated", obj)

    return await for_each(kubectl, act)


_FLAGS = (*manifests.FILES, SELECTOR, ALL, formats.OUTPUT, dryrun.FLAG, recording.FLAG)
_CONTAINERS = Flag("containers", "*", "The names of containers in the selected pod templates to change.", short="c")
_ENV_FLAGS = (
    Flag("env", (), "A variable to set, as KEY=VALUE.", "array", "e"),
    Flag("overwrite", True, "Allow variables to be overwritten.", "bool", fixed=True),
    Flag("list", False, "If true, display the environment.", "bool"),
    Flag("from", "", "A ConfigMap or Secret whose keys become variables, such as secret/login."),
    Flag("keys", (), "Only these keys of the object in --from.", "strings"),
    Flag("prefix", "", "Put before the name of each variable."),
)
SET = Verb(
    "set", "Configure application resources", "SUBCOMMAND",
    verbs=(
        Verb("set env", "Update environment variables on a pod template", "RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N",
             env, (*_FLAGS, _CONTAINERS, *_ENV_FLAGS), writes=True, completes="resource"),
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
        Verb("set subject", "Update the user, group, or service account in a role binding or cluster role binding",
             "(-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:name]",
             subject, (*_FLAGS, *SUBJECTS), writes=True, completes="resource"),
    ),
)
