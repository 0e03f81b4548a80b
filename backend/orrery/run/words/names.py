"""What actors and things are called."""

import re

from orrery.kernel import LocalizedText, in_korean, localized
from orrery.machinery.resources import by_name

YOU = localized("You")
CLUSTER = localized("The cluster")
API_SERVER = localized("API server")
SCHEDULER = localized("Scheduler")
NODE_CONTROLLER = localized("Node controller")
TAINT_EVICTION = localized("Taint eviction controller")
DELETED = localized("deleted {what}", what="")

LONGEST = 48
_NAME_FIRST = re.compile(r"[a-z]+[-/\d]")
_HASH = re.compile(r"-[a-z0-9]{8,10}(-[a-z0-9]{5})$")
_ROLES = {
    "kube-apiserver": API_SERVER,
    "kube-scheduler": SCHEDULER,
    "kube-controller-manager": localized("Controller manager"),
    "cloud-controller-manager": localized("Cloud controller manager"),
    "load-balancer": localized("Load balancer"),
}
_CONTROLLERS = {
    "node-lifecycle": NODE_CONTROLLER,
    "taint-eviction": TAINT_EVICTION,
    "horizontal-pod-autoscaler": localized("Pod autoscaler"),
    "ttl-after-finished": localized("TTL controller"),
    "garbage-collector": localized("Garbage collector"),
    "pod-garbage-collector": localized("Pod garbage collector"),
    "persistentvolume-binder": localized("Volume binder"),
    "attachdetach": localized("Attach/detach controller"),
    "disruption": localized("Disruption controller"),
    "csi-provisioner": localized("CSI provisioner"),
}


def cut(text: str, most: int = LONGEST) -> str:
    return text if len(text) <= most else text[: most - 1] + "…"


def pod_name(name: str) -> str:
    """Without its namespace and the hash of its ReplicaSet."""
    return cut(_HASH.sub(r"\1", name.rpartition("/")[2]))


def capitalized(text: str) -> str:
    """Returns English text with a capital letter, unless it begins with a name such as worker-2 or kube-proxy."""
    return text if _NAME_FIRST.match(text) else text[:1].upper() + text[1:]


def object_name(path: str) -> str:
    """ "Deployment web" for "deployments/web"."""
    plural, _, name = path.partition("/")
    resource = by_name(plural)
    if resource is None:
        return cut(path)
    return f"{resource.kind} {pod_name(name) if resource.kind == 'Pod' and '/' not in name else cut(name)}".strip()


def title_of(kind: str, name: str) -> str:
    """Returns "Deployment web" for an object of this kind and name."""
    return f"{kind} {pod_name(name) if kind == 'Pod' else cut(name)}"


def said_of(actor: str, text: str, end: str = "") -> str:
    """Returns a predicate with its subject."""
    return localized("{actor} {text}{end}", actor=actor, text=text, end=end)


def did(actor: str, text: str) -> str:
    """Returns a clause in which an actor has done something."""
    return localized("{actor} {text}", actor=actor, text=text)


def with_article(actor: str) -> str:
    """Returns "the scheduler" for the actor "Scheduler". Kinds and abbreviations keep their capitals."""
    first, *rest = actor.removeprefix("The ").split()
    is_name = first != "Node" and (by_name(first.lower()) is not None or first[1:] != first[1:].lower())
    english = " ".join(("the", first if is_name else first.lower(), *rest))
    return LocalizedText.of(english, in_korean(actor))


def role_of(component: str) -> str:
    """ "Scheduler" for "cp-1/kube-scheduler"."""
    name = component.partition("/")[2] or component
    return _ROLES.get(name, name)


def component_name(component: str) -> str:
    """A component with its host; a host stays as it is."""
    host, _, name = component.partition("/")
    return localized("{name} on {host}", name=name, host=host) if name else host


def controller_name(name: str) -> str:
    resource = by_name(name)
    return _CONTROLLERS.get(name) or localized(
        "{kind} controller", kind=resource.kind if resource is not None else name
    )


def unknown_resource(name: str) -> LocalizedText:
    """Says that no resource has this name."""
    return localized("there is no resource '{resource}'", resource=name)
