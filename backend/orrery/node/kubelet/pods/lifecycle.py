"""The life of a Pod on its node, as a table (``pkg/kubelet/pod_workers.go``).

A Pod is synced until it is deleted, evicted or completed. Then its containers are stopped, its resources are released,
and the worker ends.
"""

from __future__ import annotations

SYNC = "SyncPod"
TERMINATING = "TerminatingPod"
TERMINATED = "TerminatedPod"
FINISHED = "Finished"

LIFE: dict[tuple[str, str], str] = {
    (SYNC, "deleted"): TERMINATING,
    (SYNC, "removed"): TERMINATING,
    (SYNC, "completed"): TERMINATING,
    (SYNC, "rejected"): TERMINATING,
    (TERMINATING, "deleted"): TERMINATING,
    (TERMINATING, "removed"): TERMINATING,
    (TERMINATING, "stopped"): TERMINATED,
    (TERMINATED, "deleted"): TERMINATED,
    (TERMINATED, "removed"): TERMINATED,
    (TERMINATED, "cleaned"): FINISHED,
    (FINISHED, "deleted"): TERMINATED,
    (FINISHED, "removed"): TERMINATED,
}


def after(state: str, what: str) -> str:
    """The next phase. Raises KeyError if the event cannot happen in this one."""
    return LIFE[state, what]
