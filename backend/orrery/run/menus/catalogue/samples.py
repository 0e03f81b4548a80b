"""Actions that run a small workload of another kind than a Deployment."""

from orrery.kernel import localized
from orrery.machinery.resources import CRONJOBS, DAEMONSETS, JOBS, STATEFULSETS, Resource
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


def _stateful_set(it: MenuSubject, _: Values) -> str:
    container = {
        "name": "db", "image": "redis:7.2", "ports": [{"containerPort": 6379}],
        "volumeMounts": [{"name": "data", "mountPath": "/data"}],
    }
    disk = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return apply(workload(
        STATEFULSETS, name := _name(it, STATEFULSETS, "db"), {"containers": [container]}, replicas=3, serviceName=name,
        volumeClaimTemplates=[{"metadata": {"name": "data"}, "spec": disk}],
    ))


ACTIONS = (
    MenuAction(
        "run-job", localized("Run a Job", "Job 실행"), ON, "rocket", need="faults",
        line=lambda it, _: kubectl(it, "create", "job", _name(it, JOBS, "report"), *_BATCH),
    ),
    MenuAction(
        "run-cron-job", localized("Run a CronJob", "CronJob 실행"), ON, "clock", need="faults",
        line=lambda it, _: kubectl(it, "create", "cronjob", _name(it, CRONJOBS, "tick"), "--schedule=* * * * *",
                                   *_BATCH),
    ),
    MenuAction(
        "trigger", localized("Run it now", "지금 실행"), ("cronjobs",), "play", place="usual",
        line=lambda it, _: kubectl(
            it, "create", "job", it.view.free_name(JOBS, it.namespace, f"{it.name}-now"), f"--from={it.reference}"
        ),
    ),
    MenuAction(
        "run-daemon-set", localized("Run a DaemonSet", "DaemonSet 실행"), ON, "node", need="faults", line=_daemon_set
    ),
    MenuAction(
        "run-stateful-set", localized("Run a StatefulSet", "StatefulSet 실행"), ON, "disk", need="faults",
        line=_stateful_set,
    ),
)
