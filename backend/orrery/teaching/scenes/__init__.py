"""Scenes: scripts that show one topic of the lecture on a live cluster, for people and in tests.

To add a scene, write a file in its chapter's folder in `scripts/`, named like the scene's id, and add the id to
CHAPTERS.

    scene      what a scene is: captions, actions, waits and checks. Begin here
    player     plays a scene on the page; `headless` without one
    scene_run  the run as a scene uses it; `scene_actions` records what a scene changes, to undo it
    scripts/   the scenes, one folder for each chapter
    atlas/     the lecture's concepts, each with the scene that shows it

Steps read the cluster with `state` and `trace`, act with `api`, `terminal` and `manifests`, and choose their picture
with `focus`. Set-ups that several scenes share, such as `full_nodes`, stand beside these.

A scene changes a cluster only through the inbox, and reads it through projections and the trace.
"""

from importlib import import_module

from orrery.kernel import LocalizedText, localized
from orrery.teaching.scenes.cleanup import is_free
from orrery.teaching.scenes.headless import PlayResult, play_paced, run_headless
from orrery.teaching.scenes.player import ScenePlayer
from orrery.teaching.scenes.scene import Chapter, Scene, SceneFailed


def _chapter(chapter_id: str, title: LocalizedText, *scene_ids: str) -> Chapter:
    return Chapter(chapter_id, title, tuple(_scene(chapter_id, scene_id) for scene_id in scene_ids))


def _scene(chapter_id: str, scene_id: str) -> Scene:
    scene: Scene = import_module(f"orrery.teaching.scenes.scripts.{chapter_id}.{scene_id.replace('-', '_')}").SCENE
    assert scene.id == scene_id, f"{scene_id}: the file is named differently from its scene, {scene.id}"
    return scene


CHAPTERS: tuple[Chapter, ...] = (
    _chapter(
        "whole", localized("The whole cluster"),
        "first-deployment", "pod-creation", "self-healing", "rolling-update", "service", "traffic",
    ),
    _chapter(
        "failure", localized("Failure and recovery"),
        "leader-crash", "quorum-loss", "partition", "worker-crash", "apiserver-crash", "scheduler-failover",
        "slow-link", "drain",
    ),
    _chapter(
        "api", localized("The API server"),
        "rest-api", "networking-api", "custom-resource", "aggregated-api", "watch", "relist", "two-writers",
    ),
    _chapter(
        "network", localized("The network"),
        "cluster-dns", "ingress", "load-balancer", "network-policy", "session-affinity", "ipvs", "userspace",
        "windows-node",
    ),
    _chapter(
        "security", localized("Security"),
        "who-may", "roles", "service-account", "certificate-request", "kubelet-certificate", "tls-links",
        "cipher-policy", "identity-providers", "authorizers", "always", "api-flood", "admission", "admission-webhook",
        "admission-policy", "quota",
    ),
    _chapter(
        "etcd", localized("etcd"),
        "etcd-store", "etcd-compaction", "etcd-full", "cluster-settings", "sealed-secret", "mutual-tls",
        "atomic-claim", "lease-expiry", "unsafe-lock", "four-members", "five-members", "etcd-members", "etcd-corrupt",
        "etcd-backup", "etcd-archive", "etcd-disaster", "etcd-force-new", "etcd-point-in-time", "etcd-mirror",
    ),
    _chapter(
        "scheduler", localized("The scheduler"),
        "scheduler-decision", "taints", "node-affinity", "pod-affinity", "topology-spread", "priority-classes",
        "preemption", "volume-claim", "custom-scheduler", "extender", "scheduler-plugin",
    ),
    _chapter(
        "nodes", localized("Controllers and nodes"),
        "job", "garbage-collection", "namespace-deletion", "pod-life", "exec", "image-pull", "crash-loop", "probes",
        "resource-limits", "security-context", "device-plugin", "gpu-claim", "csi-hang", "container-runtimes",
        "sandboxed-runtime", "autoscaling", "monitoring", "alertmanager", "dashboard",
    ),
    _chapter(
        "lecture", localized("Configuring and inspecting a cluster"),
        "lecture-cluster", "commands",
    ),
)

SCENES: dict[str, Scene] = {scene.id: scene for chapter in CHAPTERS for scene in chapter.scenes}

# Ids of scenes that have become part of another one.
MERGED: dict[str, str] = {"one-door": "first-deployment"}

__all__ = [
    "CHAPTERS", "MERGED", "SCENES", "Chapter", "PlayResult", "Scene", "SceneFailed", "ScenePlayer", "is_free",
    "play_paced", "run_headless",
]
