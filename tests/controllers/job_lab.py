"""The lab of workload controllers for Jobs: its kubelet ends the containers."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import kube
from rollout_lab import Document, RolloutLab

from orrery.client import ApiClient
from orrery.controllers.garbage.garbage_collector import GarbageCollector
from orrery.controllers.workloads.cronjob import CronJobController
from orrery.controllers.workloads.job import JobController
from orrery.controllers.workloads.ttl_after_finished import TtlAfterFinishedController
from orrery.kernel import SECOND, sleep
from orrery.machinery.objects import labels_of, name_of
from orrery.machinery.resources import JOBS, PODS
from orrery.machinery.wire import StatusError

INDEX = "batch.kubernetes.io/job-completion-index"


def job(name: str = "pi", **spec: Any) -> Document:
    """A Job whose Pods are not restarted."""
    pod = {"restartPolicy": "Never", "containers": [kube.container()]}
    return kube.thing("Job", name, version="batch/v1", spec={"template": {"spec": pod}, **spec})


class JobLab(RolloutLab):
    """``exits`` gives the exit code of a Pod's container, which ends a second after it became ready; None if it keeps
    running."""

    def __init__(self, exits: Callable[[Document], int | None] = lambda pod: 0) -> None:
        self.exits = exits
        super().__init__(kinds=(JobController, CronJobController, TtlAfterFinishedController, GarbageCollector))

    async def _begin(self, api: ApiClient, one: Document) -> None:
        await super()._begin(api, one)
        code = self.exits(one)
        if code is None or self.broken(one):
            return
        await sleep(SECOND)
        ended = {"exitCode": code, "finishedAt": api.process.timestamp()}
        status = {
            "phase": "Failed" if code else "Succeeded",
            "conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": ended["finishedAt"]}],
            "containerStatuses": [{"name": "main", "state": {"terminated": ended}}],
        }
        try:
            await api.patch(PODS, name_of(one), {"status": status}, "default", type="strategic", subresource="status")
        except StatusError:
            pass  # it was deleted in the meantime

    def status(self, name: str = "pi") -> Document:
        found: Document = self.get(JOBS, name).get("status") or {}
        return found

    def conditions(self, name: str = "pi") -> list[tuple[str, str]]:
        """(type, reason) of the conditions that are true."""
        found = self.status(name).get("conditions", ())
        return [(one["type"], one["reason"]) for one in found if one["status"] == "True"]

    def ended(self, name: str = "pi") -> str:
        """Runs until the Job has ended; gives the reason."""
        self.until(lambda: any(kind in ("Complete", "Failed") for kind, _ in self.conditions(name)), 1500)
        return self.conditions(name)[-1][1]

    def indexes(self) -> list[str]:
        """The completion indexes of the Pods."""
        return sorted(labels_of(pod)[INDEX] for pod in self.list(PODS))
