"""Actions that run a small workload of another kind than a Deployment."""

from collections.abc import Iterator

from orrery.images.addons.manifests import documents
from orrery.kernel import localized
from orrery.machinery.objects import Document, drop, name_of, namespace_of
from orrery.machinery.resources import CRONJOBS, DAEMONSETS, JOBS, STATEFULSETS, STORAGECLASSES, Resource, by_kind
from orrery.run.menus.catalogue.cluster import ON
from orrery.run.menus.catalogue.definition import MenuAction, Values
from orrery.run.menus.catalogue.lines import apply, kubectl, workload
from orrery.run.menus.catalogue.subject import MenuSubject

_BATCH = ("--image=busybox:1.36", "--", "sh", "-c", "date; sleep 20; echo done")


def _name(it: MenuSubject, resource: Resource, name: str) -> str:
    return it.view.free_name(resource, "default", name)


def _daemon_set(it: MenuSubject, _: Values) -> str:
    pod = {"containers": [{"name": "agent", "image": "nginx:1.27"}]}
    return apply(workload(DAEMONSETS, _name(it, DAEMONSETS, "agent"), pod))


def _missing(it: MenuSubject, *objects: Document) -> Iterator[Document]:
    """Yields the objects that the cluster lacks, so that applying them overwrites nothing."""
    for each in objects:
        resource = by_kind(each["apiVersion"], each["kind"])
        if resource is None or it.view.get(resource, namespace_of(each), name_of(each)) is None:
            yield each


def _stateful_set(it: MenuSubject, _: Values) -> str:
    """Runs a database on zonal disks, and installs their CSI driver without changing the default class."""
    add_on = documents("storage")
    driver = [each for each in add_on if each["kind"] != STORAGECLASSES.kind]
    [zonal] = (drop(each, "metadata", "annotations") for each in add_on if each["kind"] == STORAGECLASSES.kind)
    container = {
        "name": "db", "image": "redis:7.2", "ports": [{"containerPort": 6379}],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    disk = {
        "storageClassName": name_of(zonal), "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "1Gi"}},
    }
    database = workload(
        STATEFULSETS, name := _name(it, STATEFULSETS, "db"), {"containers": [container]}, replicas=3, serviceName=name,
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": disk}],
    )
    return apply(*_missing(it, zonal), database, *_missing(it, *driver))


ACTIONS = (
    MenuAction(
        "run-job", localized("Run a Job"), ON, "rocket", need="faults",
        line=lambda it, _: kubectl(it, "create", "job", _name(it, JOBS, "report"), *_BATCH),
    ),
    MenuAction(
        "run-cron-job", localized("Run a CronJob"), ON, "clock", need="faults",
        line=lambda it, _: kubectl(it, "create", "cronjob", _name(it, CRONJOBS, "tick"), "--schedule=* * * * *",
                                   *_BATCH),
    ),
    MenuAction(
        "trigger", localized("Run it now"), ("cronjobs",), "play", place="usual",
        line=lambda it, _: kubectl(
            it, "create", "job", it.view.free_name(JOBS, it.namespace, f"{it.name}-now"), f"--from={it.reference}"
        ),
    ),
    MenuAction(
        "run-daemon-set", localized("Run a DaemonSet"), ON, "node", need="faults", line=_daemon_set
    ),
    MenuAction(
        "run-stateful-set", localized("Run a StatefulSet"), ON, "disk", need="faults",
        line=_stateful_set,
    ),
)
