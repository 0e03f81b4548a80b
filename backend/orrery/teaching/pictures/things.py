"""Boxes for the things that many pictures have, so that they look the same in all."""

import re
from collections.abc import Mapping, Sequence
from typing import Any, cast, get_args

from orrery.kernel import localized
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import dig, is_deleting, name_of, pod_is_ready, uid_of
from orrery.machinery.resources import NODES
from orrery.records.figures import Border, Box, Symbol, Tone
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.run.words import names
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import PictureRun

_MOST_HOSTS = 9
_FAILING = re.compile("BackOff|Err|Failed|OOM|Invalid|Evicted")


def short_name(name: str) -> str:
    """A Pod's name without the hash of its ReplicaSet."""
    return names.pod_name(name)


def shortened(text: str, most: int) -> str:
    """Users' names and messages may be of any length."""
    return names.cut(text, most)


def role_name(name: str) -> str:
    """What people call a component such as "kube-apiserver"."""
    return names.role_of(name)


def pod_box(pod: Mapping[str, Any], **fields: Any) -> Box:
    """A Pod with its status in the API. `fields` replace or add fields of the box."""
    status = pod_status(dict(pod))
    tone: Tone = "bad" if _FAILING.search(status) else "ok" if pod_is_ready(pod) else "wait"
    if is_deleting(pod) or dig(pod, "status", "phase") == "Succeeded":
        tone = "unknown"
    state = localized("not ready") if status == "Running" and tone == "wait" else status
    address = f"pod:{uid_of(pod)}"
    return Box(**{
        "id": address, "address": address, "title": shortened(short_name(name_of(pod)), 32), "state": state,
        "tone": tone, **fields,
    })


def component_box(run: PictureRun, component: str, **fields: Any) -> Box:
    """A component such as "cp-1/etcd"; it is red if it does not run."""
    host, _, name = component.partition("/")
    process = run.kernel.hosts[host].processes.get(name) if host in run.kernel.hosts else None
    is_down = process is not None and not process.alive
    return Box(**{
        "id": f"component:{component}", "address": f"component:{component}", "title": role_name(name),
        "symbol": cast(Symbol, name if name in get_args(Symbol) else ""), **fields,
        **({"tone": "bad", "state": shared_words.DOWN} if is_down else {}),
    })


def program_on_hosts(name: str, hosts: Sequence[str]) -> Border:
    """A program that has received a watch's event, around the machines on which it did."""
    boxes = tuple(
        Box(id=f"{host}/{name}", title=shortened(host, 16), symbol="node", tone="teal")
        for host in sorted(hosts)[:_MOST_HOSTS]
    )
    more = len(hosts) - len(boxes)
    return Border(
        id=f"watcher:{name}", title=shortened(role_name(short_name(name)), 28), items=boxes, tone="teal", per_row=3,
        note=shared_words.AND_COUNT_MORE.filled({"count": more}) if more else "",
    )


def node_border(run: PictureRun, name: str, *items: Box | Border, **fields: Any) -> Border:
    """A node around things on it; it is red if it is off or not Ready."""
    stored = run.projections.objects.get(NODES, "", name)
    state = ""
    if name in run.kernel.hosts and not run.kernel.hosts[name].up:
        state = localized("off")
    elif stored is not None and readiness(stored.document) != "True":
        state = "NotReady"
    return Border(**{
        "id": f"host:{name}", "address": f"host:{name}", "title": name, "items": items, **fields,
        **({"tone": "bad", "state": state} if state else {}),
    })
