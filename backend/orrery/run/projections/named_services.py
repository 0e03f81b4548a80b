"""Finds the Services that a text may name as an address. Pure functions."""

import re
from collections.abc import Iterator

MOST_TEXT = 64 << 10  # characters of one variable or file that are searched
_HOST = r"[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?"
_END = r"(?![-\w.])"
_SETTING = r"(?i:(?:host|hostname|addr|address|url|uri|server|service|endpoint|broker|upstream|backend)e?s?)"
# A bare word is an address only after the name of such a setting: MYSQL_DATABASE=wordpress names no Service.
_ADDRESSES = (
    re.compile(rf"(?://|@)({_HOST}){_END}"),
    re.compile(rf"(?<![-\w./])({_HOST}):\d{{2,5}}(?![-\w.])"),
    re.compile(rf"(?<![-\w.])({_HOST}\.svc)(?![-\w])"),
    re.compile(rf"""{_SETTING}["']?[=: ]{{1,8}}["']?({_HOST}){_END}"""),
)


def hosts_in(text: str) -> Iterator[str]:
    """`text`: "NAME=value", a command line, or a file."""
    for pattern in _ADDRESSES:
        yield from pattern.findall(text[:MOST_TEXT])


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
