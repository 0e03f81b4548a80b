"""How users name objects: TYPE, TYPE/NAME, TYPE NAME, TYPE.VERSION.GROUP, lists with commas, short names, ``all``."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from orrery.machinery.resources import RESOURCES, Resource
from orrery.machinery.serving.served import ServedKinds
from orrery.terminal.kubectl.errors import Failure, error
from orrery.terminal.kubectl.kinds import named

NAME_TWICE = (
    "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form "
    "(e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
)


class NamedObject(NamedTuple):
    """One requested object, or without a name all of the type."""

    resource: Resource
    name: str = ""
    namespace: str = ""  # if a manifest names the object


def resource_of(word: str, kinds: ServedKinds) -> Resource:
    """The resource type for a word. Failure if the server has none."""
    found = named(word, kinds)
    if found is None and "." in word:
        plural, _, rest = word.lower().partition(".")
        version, _, group = rest.partition(".")
        plain = named(plural, kinds)
        if plain is not None:
            found = kinds.lookup(group, version, plain.plural) or kinds.lookup(rest, plain.version, plain.plural)
    if found is None:
        raise error(f'the server doesn\'t have a resource type "{word}"')
    return found


def types_of(word: str, kinds: ServedKinds) -> list[Resource]:
    """The resource types for a word: several with commas, or a category such as ``all``."""
    found: list[Resource] = []
    for part in word.split(","):
        category = [resource for resource in (*RESOURCES, *kinds.custom) if part.lower() in resource.categories]
        found += category or [resource_of(part, kinds)]
    return list(dict.fromkeys(found))


def parse_names(arguments: Sequence[str], kinds: ServedKinds) -> list[NamedObject]:
    """The requested objects; empty without arguments."""
    if not arguments:
        return []
    if any("/" in argument for argument in arguments):
        return [_pair(argument, kinds) for argument in arguments]
    resources = types_of(arguments[0], kinds)
    names = arguments[1:]
    if not names:
        return [NamedObject(resource) for resource in resources]
    if any(not name for name in names):
        raise error("resource name may not be empty")
    return [NamedObject(resource, name) for resource in resources for name in names]


def _pair(argument: str, kinds: ServedKinds) -> NamedObject:
    if "/" not in argument:
        raise error(NAME_TWICE)
    kind, _, name = argument.partition("/")
    if not kind or not name or "/" in name:
        raise Failure(
            "error: arguments in resource/name form must have a single resource and name" if kind and name else
            f"error: there is no resource type or name in {argument!r}"
        )
    return NamedObject(resource_of(kind, kinds), name)


def printed_name(resource: Resource, name: str) -> str:
    """The name as kubectl prints it: ``pod/web``, ``deployment.apps/web``."""
    return f"{resource.singular}.{resource.group}/{name}" if resource.group else f"{resource.singular}/{name}"


def quoted_name(resource: Resource, name: str) -> str:
    """``deployment.apps "web"``, as in the output of ``delete``."""
    kind = f"{resource.singular}.{resource.group}" if resource.group else resource.singular
    return f'{kind} "{name}"'
