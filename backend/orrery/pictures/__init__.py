"""Pictures of single ideas, such as certificates or etcd's revisions. Scenes share them, and people open them on a live
cluster (`#/pictures/NAME`).

A picture is a function from a run and its subjects to a figure (`orrery.records.figures`). It only reads: projections,
recent events, and the state of simulated components. It knows no scene. To add one, write a file with `PICTURE`, and
add its name to NAMES.

picture   what a picture is
things    boxes for Pods, nodes and components, so that they look the same in all pictures
"""

from importlib import import_module

from orrery.pictures.picture import Asked, NothingToDraw, Picture, PictureRun

NAMES = (
    "pod-creation",
    "replicas",
    "configuration",
    "api-groups",
    "watch",
    "writers",
    "copies",
    "etcd-calls",
    "etcd-leases",
    "key-path",
    "keys",
    "revisions",
    "snapshots",
    "transactions",
    "members",
    "reported",
    "control-loop",
    "endpoints",
    "service-rules",
    "cloud",
    "watchers",
    "request",
    "resources",
    "metrics",
    "monitoring",
    "dashboard",
    "pod-timeline",
    "pod-inside",
    "pod-connection",
    "runtime-calls",
    "runtimes",
    "images",
    "story",
    "placement",
    "decision",
    "schedulers",
    "volumes",
    "devices",
    "authentication",
    "authorizers",
    "access",
    "admission",
    "quota",
    "priority-levels",
    "certificates",
    "handshake",
)

PICTURES: dict[str, Picture] = {
    name: import_module(f"orrery.pictures.{name.replace('-', '_')}").PICTURE for name in NAMES
}

__all__ = ["PICTURES", "Asked", "NothingToDraw", "Picture", "PictureRun"]
