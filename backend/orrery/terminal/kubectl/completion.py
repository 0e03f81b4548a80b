"""Tab completion: commands, flags, resource types, and the names of objects in the cluster."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence

from orrery.kernel import RpcError
from orrery.machinery.resources import NAMESPACES, NODES, PODS, RESOURCES, Resource, by_name
from orrery.machinery.serving.served import BUILT_IN, ServedKinds
from orrery.terminal.command import Invocation
from orrery.terminal.kubectl import config
from orrery.terminal.kubectl.api import Api
from orrery.terminal.kubectl.errors import WORDED
from orrery.terminal.kubectl.flags import GLOBAL, Flag, Flags
from orrery.terminal.kubectl.kinds import KnownKinds, named
from orrery.terminal.kubectl.output.formats import ALLOWED
from orrery.terminal.kubectl.registry import VERBS
from orrery.terminal.kubectl.verb import Verb
from orrery.userland.options import UsageError

_ONLY = {"node": NODES, "pod": PODS}


async def complete(invocation: Invocation, words: Sequence[str]) -> list[str]:
    """The possible completions of the last word. ``words`` follow ``kubectl``; the last one is "" if it is not
    started."""
    *before, last = list(words) or [""]
    verbs: Sequence[Verb] = VERBS
    verb: Verb | None = None
    rest, leading, known = list(before), list[str](), {flag.name: flag for flag in GLOBAL}
    while rest:
        if rest[0].startswith("-") and verbs:  # a flag before the verb
            count = 2 if _waiting(rest[:1], known) else 1
            leading, rest = leading + rest[:count], rest[count:]
            continue
        inner = next((one for one in verbs if rest[0] in (one.word, *one.aliases)), None)
        if inner is None:
            break
        verb, verbs, rest = inner, inner.verbs, rest[1:]
    known |= {flag.name: flag for flag in (verb.flags if verb else ())}
    if last.startswith("-") and "=" not in last:
        return _beginning(last, sorted(f"--{name}" for name in known))
    flag = _waiting(before, known)
    if flag is not None:
        return _beginning(last, await _values(invocation, flag))
    if verb is None or (verb.verbs and not rest):
        return _beginning(last, [one.word for one in verbs]) if not rest else []
    return await _arguments(invocation, verb, leading + rest, last)


def _beginning(last: str, words: Sequence[str]) -> list[str]:
    return [word for word in words if word.startswith(last)]


def _waiting(before: Sequence[str], known: dict[str, Flag]) -> Flag | None:
    """The flag whose value the last word is."""
    if not before or not before[-1].startswith("-") or "=" in before[-1]:
        return None
    word = before[-1].lstrip("-")
    flag = known.get(word) or next((flag for flag in known.values() if flag.short == word), None)
    return flag if flag is not None and flag.kind != "bool" and flag.without is None else None


async def _values(invocation: Invocation, flag: Flag) -> list[str]:
    if flag.name == "namespace":
        return await _names(invocation, NAMESPACES, "")
    if flag.name == "output":
        return list(ALLOWED)
    return sorted(invocation.files) if flag.name == "filename" else []


async def _arguments(invocation: Invocation, verb: Verb, words: Sequence[str], last: str) -> list[str]:
    flags = Flags((*GLOBAL, *verb.flags))
    try:
        flags.parse(words)
    except UsageError:
        return []
    given = flags.arguments
    namespace = str(flags["namespace"])
    if verb.completes in _ONLY:
        return _beginning(last, await _names(invocation, _ONLY[verb.completes], namespace))
    if verb.completes not in ("resource", "type"):
        return []
    if "/" in last:
        kind = last.partition("/")[0]
        resource = by_name(kind) or named(kind, await _served(invocation))
        names = await _names(invocation, resource, namespace) if resource is not None else []
        return _beginning(last, [f"{kind}/{name}" for name in names])
    if not given:
        custom = (await _served(invocation)).custom
        own = [one.plural if by_name(one.plural) is None else one.group_resource for one in custom]
        return _beginning(last, sorted({*(resource.plural for resource in RESOURCES), *own}))
    kind = given[0].rpartition(",")[2]
    resource = by_name(kind) or named(kind, await _served(invocation))
    if resource is None or verb.completes == "type":
        return []
    return [name for name in _beginning(last, await _names(invocation, resource, namespace)) if name not in given[1:]]


async def _names(invocation: Invocation, resource: Resource, namespace: str) -> list[str]:
    async def names(api: Api) -> list[str]:
        items = await api.items(resource, (namespace or api.access.namespace) if resource.namespaced else "")
        return sorted(item["metadata"]["name"] for item in items)

    return await _asked(invocation, names) or []


async def _served(invocation: Invocation) -> ServedKinds:
    """The kinds that the server has now."""

    async def kinds(api: Api) -> ServedKinds:
        known = KnownKinds(api)
        await known.learn()
        return known.served

    return await _asked(invocation, kinds) or BUILT_IN


async def _asked[T](invocation: Invocation, question: Callable[[Api], Awaitable[T]]) -> T | None:
    """The server's answer; None if it cannot be reached or refuses."""
    flags = Flags(GLOBAL)
    api = None
    try:
        access = config.access(config.load(invocation, flags), flags, invocation.files)
        api = Api(invocation.process, access, "kubectl", lambda text: None)
        return await question(api)
    except (*WORDED, RpcError):
        return None
    finally:
        if api is not None:
            api.close()
