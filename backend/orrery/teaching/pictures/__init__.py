"""Pictures of single ideas, such as certificates or etcd's revisions. Scenes share them, and people open them on a live
cluster (`#/pictures/NAME`).

A picture is a function from a run and its subjects to a figure (`orrery.records.figures`). It only reads: projections,
recent events, and the state of simulated components. It knows no scene. To add one, write a file with `PICTURE` in
the folder of a topic, and add its name to TOPICS. The topics are `cluster/`, `api/`, `etcd/`, `scheduling/`, `nodes/`,
`network/` and `security/`.

picture        what a picture is
things         boxes for Pods, nodes and components, so that they look the same in all pictures
ghosts         keeps what a step has removed in its place, crossed out
shared_words   labels that several pictures have
api_calls      what people have asked the API
"""

from importlib import import_module
from typing import NamedTuple

from orrery.kernel import LocalizedText, localized
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun


class Topic(NamedTuple):
    folder: str
    title: LocalizedText
    pictures: tuple[str, ...]


TOPICS = (
    Topic("cluster", localized("The whole cluster"), (
        "story", "pod-creation", "control-loop", "watchers", "reported", "replicas", "configuration",
    )),
    Topic("api", localized("The API"), (
        "watch", "writers", "api-groups",
    )),
    Topic("security", localized("Security"), (
        "certificates", "handshake", "request", "authentication", "authorizers", "access", "admission", "quota",
        "priority-levels", "audit",
    )),
    Topic("etcd", localized("etcd and Raft"), (
        "keys", "revisions", "members", "copies", "snapshots", "transactions", "etcd-leases", "etcd-calls", "key-path",
    )),
    Topic("scheduling", localized("Scheduling"), (
        "placement", "decision", "schedulers", "volumes", "devices",
    )),
    Topic("nodes", localized("Nodes and metrics"), (
        "resources", "metrics", "monitoring", "dashboard", "pod-timeline", "pod-inside", "pod-connection",
        "runtime-calls", "runtimes", "images", "node-list",
    )),
    Topic("network", localized("The network"), (
        "service-rules", "endpoints", "cloud", "connections", "links",
    )),
)

PICTURES: dict[str, Picture] = {
    name: import_module(f"orrery.teaching.pictures.{topic.folder}.{name.replace('-', '_')}").PICTURE
    for topic in TOPICS for name in topic.pictures
}

__all__ = ["PICTURES", "TOPICS", "Asked", "NothingToDraw", "Picture", "PictureRun"]
