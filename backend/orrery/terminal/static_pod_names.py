"""Accepts the lecture's names of static Pods, such as etcd-master1.

A static Pod is named after its Node. In the lecture the control planes are called master1, master2 …, which are aliases
of the hosts here. kubectl gets the Node's name instead, with a notice.
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.cluster import ClusterConfig

_COMPONENTS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")


def replaced(config: ClusterConfig, words: tuple[str, ...], say: Callable[[str, str], object]) -> tuple[str, ...]:
    """Replaces aliases in the names of static Pods, up to a --. Calls ``say(alias, name)`` once for each alias."""
    names = {alias: host.name for host in config.control_planes for alias in host.aliases}
    found: list[str] = []
    suggested: list[str] = []
    for place, word in enumerate(words):
        if word == "--":
            return (*found, *words[place:])
        kind, slash, pod = word.rpartition("/")
        component = next((one for one in _COMPONENTS if pod.startswith(f"{one}-")), None)
        other = pod.removeprefix(f"{component}-")
        if component is None or kind not in ("", "pod", "pods") or other not in names:
            found.append(word)
            continue
        found.append(f"{kind}{slash}{component}-{names[other]}")
        if other not in suggested:
            suggested.append(other)
            say(other, names[other])
    return tuple(found)
