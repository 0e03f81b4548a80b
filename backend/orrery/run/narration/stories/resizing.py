"""What the Deployment controller has last done to its ReplicaSets."""

from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, uid_of
from orrery.records.subjects import Reconciliation
from orrery.run.narration.stories.workload import FollowedWorkload
from orrery.run.narration.subjects.phrases import decided
from orrery.run.words.names import controller_name


class SetResizing:
    """Compares the sizes of a Deployment's ReplicaSets with those at the previous look."""

    def __init__(self, workload: FollowedWorkload) -> None:
        self._sizes = _sizes(workload)
        self._latest: Reconciliation | None = None

    def decision(self, workload: FollowedWorkload, current: Object | None) -> Reconciliation | None:
        """Returns the latest change, with the sizes before it. `current` is the ReplicaSet of the wanted template."""
        before, self._sizes = self._sizes, _sizes(workload)
        uid = uid_of(current) if current is not None else ""
        new, new_now = before.get(uid, 0), self._sizes.get(uid, 0)
        old, old_now = sum(before.values()) - new, sum(self._sizes.values()) - new_now
        if new_now > new:
            does = localized("adds {count} new", count=new_now - new)
        elif old_now < old:
            does = localized("removes {count} old", count=old - old_now)
        else:
            return self._latest
        self._latest = decided(
            controller_name("deployment"), localized("{count} new", count=workload.wanted),
            localized("{new} new, {old} old", new=new, old=old), does,
        )
        return self._latest


def _sizes(workload: FollowedWorkload) -> dict[str, int]:
    return {uid_of(each): dig(each, "spec", "replicas", default=0) for each in workload.sets}
