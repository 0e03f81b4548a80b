"""Finds the Services that a text may name as an address. Pure functions."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Object, annotations_of, dig, key_of, namespace_of
from orrery.machinery.workloads.commands import command_line
from orrery.node.kubelet.containers.environment import expanded, referenced

MEMBER_OF = "orrery.dev/member-of"  # on a Service for one member of a store: the name of the Service for all members
MOST_TEXT = 64 << 10  # characters of one variable or file that are searched
_HOST = r"[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?"
_END = r"(?![-\w.])"
SETTING = r"(?i:(?:host|hostname|addr|address|url|uri|server|service|endpoint|broker|upstream|backend)e?s?)"
_PORT = r"(?![^\s/@]{0,200}@)(?P<port>:(?:\d{1,5}(?![\d$]))?)?"  # what stands before an @ is a login
# A bare word is an address only after the name of such a setting: MYSQL_DATABASE=wordpress names no Service.
_ADDRESSES = (
    re.compile(rf"(?:(?P<scheme>\bhttps?:)?//|@)(?P<host>{_HOST}){_END}{_PORT}"),
    re.compile(rf"(?<![-\w./])(?P<host>{_HOST})(?P<port>:\d{{2,5}})(?![-\w.@$])"),
    re.compile(rf"(?:(?<=\._tcp\.)|(?<![-\w.]))(?P<host>{_HOST}\.svc)(?![-\w])"),
    re.compile(rf"""{SETTING}["']?[=: ]{{1,8}}["']?(?P<host>{_HOST}){_END}"""),
)
_VARIABLE = re.compile(r"\$[({]?([A-Z0-9_]{1,63})_SERVICE_HOST\b")  # the kubelet sets it to the Service's address
_SCRIPT = re.compile(r"\b(?:b?a|da)?sh(?: -\w{1,9}){0,3} -\w{0,5}c")
_SHELL_VARIABLE = re.compile(r"(?<![$\\])\$(?:(\w+)|\{(\w+)(?::?[-=][^{}]{0,500})?\})")
_QUOTED_OR_COMMENT = re.compile(r"""("[^"\n]*"|'[^'\n]*')|(?<!\S)#.*""")
_ORDINAL = re.compile(r".+-\d+")
_USUAL_PORTS = {"http:": 80, "https:": 443}


class NamedAddress(NamedTuple):
    """`port` 0: it is not written there."""

    host: str
    port: int = 0
    is_http: bool = False
    is_looked_up: bool = True


def addresses_in(text: str) -> Iterator[NamedAddress]:
    """`text`: "NAME=value", a command line, or a file."""
    for found in (each.groupdict() for pattern in _ADDRESSES for each in pattern.finditer(text[:MOST_TEXT])):
        scheme, port = found.get("scheme") or "", found.get("port")
        yield NamedAddress(found["host"], int(port[1:] or 0) if port else _USUAL_PORTS.get(scheme, 0), bool(scheme))
    for name in _VARIABLE.findall(text[:MOST_TEXT]):
        yield NamedAddress(name.lower().replace("_", "-"), is_looked_up=False)


def without_comments(text: str) -> str:
    """Returns the searched part of a script or a configuration file, without its # comments."""
    return _QUOTED_OR_COMMENT.sub(r"\1", text[:MOST_TEXT])


def variable_texts(variables: Mapping[str, str]) -> Iterator[str]:
    """Each as "NAME=value". DB_HOST=db and DB_PORT=8080 are one address."""
    for name, value in variables.items():
        port = variables.get(f"{name.removesuffix('HOST')}PORT", "") if name.endswith("HOST") else ""
        yield f"{name}={value}:{port}" if is_decimal(port) and ":" not in value else f"{name}={value}"


def expanded_settings(container: Object, namespace: str, variables: Mapping[str, str]) -> tuple[str, dict[str, str]]:
    """Returns a container's command line and `variables`, with each $(NAME) replaced whose value is the same in every
    Pod, and likewise each $NAME in a shell script, whose comments are dropped. The replacements add at most
    MOST_TEXT characters."""
    own, room = [each for each in container.get("env") or () if each.get("name")], MOST_TEXT
    names = {each["name"] for each in own}
    known = {name: value for name, value in variables.items() if name not in names}

    def expand(text: str) -> str:
        nonlocal room
        room -= sum(len(known.get(name, "")) for name in referenced(text[:MOST_TEXT]))
        return expanded(text[:MOST_TEXT], known) if room >= 0 else text

    for each in own:
        if dig(each, "valueFrom", "fieldRef", "fieldPath") == "metadata.namespace":
            known[each["name"]] = namespace
        elif value := expand(each["value"]) if each.get("value") else variables.get(each["name"]):
            known[each["name"]] = value
    if _SCRIPT.search(line := command_line(container)[:MOST_TEXT]):
        line = without_comments(line)
        line = _SHELL_VARIABLE.sub(lambda one: f"$({name})" if (name := one[1] or one[2]) in known else one[0], line)
    return expand(line), {name: value and known.get(name, "") for name, value in variables.items()}


def variable_of(service: str) -> str:
    """The name of the variable with a Service's address."""
    return f"{service.partition('/')[2].upper().replace('-', '_')}_SERVICE_HOST"


def stores_among(named: Iterable[tuple[str, Object]]) -> dict[str, str]:
    """Maps Services to their store's Service if one setting lists several members of that store. Such a client needs
    no particular member. `named` pairs each Service with the setting that names it; HOST_1 and HOST_2 count as one."""
    lists: dict[tuple[str, str], dict[str, None]] = {}
    for setting, service in named:
        if (store := annotations_of(service).get(MEMBER_OF)) and "/" not in store:
            key = re.sub(r"\d", "", setting), f"{namespace_of(service)}/{store}"
            lists.setdefault(key, {})[key_of(service)] = None
    return {member: store for (_, store), members in lists.items() if len(members) > 1 for member in members}


def member_at(host: str, service: str) -> str:
    """The Pod that a name such as "db-0.db" means; "" if it means the whole Service."""
    first, *rest = host.split(".")
    return first if rest[:1] == [service.partition("/")[2]] and _ORDINAL.fullmatch(first) else ""


def services_at(host: str, namespace: str) -> tuple[str, ...]:
    """The Services, as "namespace/name", that a Pod in a namespace may reach by a host name; the likeliest first."""
    labels = host.removesuffix(".").split(".")
    if "svc" in labels[2:]:
        end = labels.index("svc", 2)
        return (f"{labels[end - 1]}/{labels[end - 2]}",)
    if len(labels) == 1:
        return (f"{namespace}/{labels[0]}",)
    if len(labels) > 3 or labels[-1].isdigit():
        return ()
    of_a_pod = (f"{namespace}/{labels[1]}",) if len(labels) == 2 else ()  # db-0.db
    return (f"{labels[-1]}/{labels[-2]}", *of_a_pod)
