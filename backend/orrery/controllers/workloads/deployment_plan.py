"""The arithmetic of rollouts: pure functions of a Deployment and its ReplicaSets.

Source: Kubernetes, pkg/controller/deployment (rolling.go, sync.go) and util/deployment_util.go.
"""

from __future__ import annotations

from orrery.controllers.workloads.pods import resolve, template_hash
from orrery.machinery.apply.client_apply import LAST_APPLIED
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    labels_of,
    meta,
    name_of,
    namespace_of,
    owner_reference,
)

HASH = "pod-template-hash"
REVISION = "deployment.kubernetes.io/revision"
REVISION_HISTORY = "deployment.kubernetes.io/revision-history"
MAX_HISTORY = 2000  # in characters
DESIRED = "deployment.kubernetes.io/desired-replicas"
MAXIMUM = "deployment.kubernetes.io/max-replicas"
NOT_COPIED = (LAST_APPLIED, REVISION, REVISION_HISTORY, DESIRED, MAXIMUM)


def replicas(obj: Document) -> int:
    """The desired number of replicas."""
    return int(dig(obj, "spec", "replicas", default=1))


def count(obj: Document, name: str) -> int:
    """A count of the status, such as readyReplicas."""
    return int(dig(obj, "status", name, default=0))


def available(rs: Document) -> int:
    """The number of available Pods of a set, at most its desired size: right after it was scaled down, the status still
    counts Pods that are about to be deleted."""
    return min(count(rs, "availableReplicas"), replicas(rs))


def total(sets: list[Document]) -> int:
    return sum(replicas(rs) for rs in sets)


def is_rolling(deployment: Document) -> bool:
    return str(dig(deployment, "spec", "strategy", "type", default="RollingUpdate")) == "RollingUpdate"


def limits(deployment: Document) -> tuple[int, int]:
    """(max surge, max unavailable) in Pods. If both are zero, one may be unavailable."""
    wanted = replicas(deployment)
    if not is_rolling(deployment):
        return 0, 0
    rolling = dig(deployment, "spec", "strategy", "rollingUpdate", default={})
    surge = resolve(rolling.get("maxSurge", "25%"), wanted, up=True)
    unavailable = resolve(rolling.get("maxUnavailable", "25%"), wanted, up=False)
    if surge == 0 and unavailable == 0:
        unavailable = 1
    return surge, min(unavailable, wanted)


def same_template(one: Document, other: Document) -> bool:
    """Whether two Pod templates are equal except for the hash label."""
    return _without_hash(one) == _without_hash(other)


def _without_hash(template: Document) -> Document:
    labels = {key: value for key, value in labels_of(template).items() if key != HASH}
    metadata = {k: v for k, v in (template.get("metadata") or {}).items() if k not in ("labels", "creationTimestamp")}
    return {**template, "metadata": {**metadata, "labels": labels}}


def by_age(sets: list[Document]) -> list[Document]:
    """Oldest first, then by name."""
    return sorted(sets, key=lambda rs: (meta(rs).get("creationTimestamp", ""), name_of(rs)))


def new_and_old(deployment: Document, sets: list[Document]) -> tuple[Document | None, list[Document]]:
    """The ReplicaSet of the Deployment's current template (the oldest if there are several), and the others."""
    ordered = by_age(sets)
    template = dig(deployment, "spec", "template", default={})
    new = next((rs for rs in ordered if same_template(dig(rs, "spec", "template", default={}), template)), None)
    return new, [rs for rs in ordered if rs is not new]


def revision(obj: Document) -> int:
    """A ReplicaSet's number in the Deployment's history; 0 if it has none."""
    return _number(annotations_of(obj).get(REVISION))


def set_annotations(deployment: Document, rs: Document, number: int) -> Document:
    """The annotations of the new ReplicaSet: the Deployment's own, and the revision, which never decreases.

    A set that is used again records its earlier revision as history: ``kubectl rollout history`` shows the new one.
    """
    annotations = {**annotations_of(rs), **copied_annotations(deployment)}
    former = annotations.get(REVISION)
    if revision(rs) < number:
        annotations[REVISION] = str(number)
        if former:
            history = [h for h in annotations.get(REVISION_HISTORY, "").split(",") if h]
            while history and len(",".join([*history, former])) > MAX_HISTORY:
                del history[0]
            annotations[REVISION_HISTORY] = ",".join([*history, former])
    return annotations


def surplus_history(deployment: Document, old: list[Document]) -> list[Document]:
    """The old ReplicaSets beyond ``revisionHistoryLimit`` that are certainly empty, lowest revision first."""
    alive = [rs for rs in old if not is_deleting(rs)]
    limit = int(dig(deployment, "spec", "revisionHistoryLimit", default=10))
    return [
        rs for rs in sorted(alive, key=revision)[: max(0, len(alive) - limit)]
        if not replicas(rs) and not count(rs, "replicas")
        and count(rs, "observedGeneration") >= meta(rs).get("generation", 0)
    ]


def scale_annotations(deployment: Document) -> Document:
    surge, _ = limits(deployment)
    wanted = replicas(deployment)
    return {DESIRED: str(wanted), MAXIMUM: str(wanted + surge)}


def copied_annotations(deployment: Document) -> Document:
    return {key: value for key, value in annotations_of(deployment).items() if key not in NOT_COPIED}


def new_set(deployment: Document, old: list[Document], number: int) -> Document:
    """A new ReplicaSet for the current template, with revision ``number``."""
    template = dig(deployment, "spec", "template", default={})
    digest = template_hash(template, dig(deployment, "status", "collisionCount"))
    labels = {**labels_of(template), HASH: digest}
    selector = dig(deployment, "spec", "selector", default={})
    return {
        "apiVersion": "apps/v1", "kind": "ReplicaSet",
        "metadata": {
            "name": f"{name_of(deployment)}-{digest}", "namespace": namespace_of(deployment), "labels": labels,
            "annotations": {
                **copied_annotations(deployment), REVISION: str(number), **scale_annotations(deployment),
            },
            "ownerReferences": [owner_reference(deployment)],
        },
        "spec": {
            "replicas": new_size(deployment, old, 0),
            "minReadySeconds": dig(deployment, "spec", "minReadySeconds", default=0),
            "selector": {**selector, "matchLabels": {**(selector.get("matchLabels") or {}), HASH: digest}},
            "template": {**template, "metadata": {**(template.get("metadata") or {}), "labels": labels}},
        },
    }


def new_size(deployment: Document, sets: list[Document], new_replicas: int) -> int:
    """The largest size that the new ReplicaSet may have now without exceeding the surge."""
    wanted = replicas(deployment)
    if not is_rolling(deployment):
        return wanted
    surge, _ = limits(deployment)
    headroom = wanted + surge - total(sets)
    return new_replicas if headroom <= 0 else new_replicas + min(headroom, wanted - new_replicas)


def scale_down_old(deployment: Document, new: Document, old: list[Document]) -> dict[str, int]:
    """New sizes of the old ReplicaSets, by name, that keep enough Pods available. Unhealthy Pods go first."""
    _, max_unavailable = limits(deployment)
    least_available = replicas(deployment) - max_unavailable
    new_unavailable = replicas(new) - available(new)
    most = total([new, *old]) - least_available - new_unavailable
    if total(old) == 0 or most <= 0:
        return {}
    sizes = {name_of(rs): replicas(rs) for rs in old}
    left = most
    for rs in by_age(old):
        unhealthy = min(left, replicas(rs) - available(rs))
        sizes[name_of(rs)] -= unhealthy
        left -= unhealthy
    spare = sum(available(rs) for rs in [new, *old]) - least_available
    for rs in by_age(old):
        gone = max(0, min(sizes[name_of(rs)], spare))
        sizes[name_of(rs)] -= gone
        spare -= gone
    return {name_of(rs): sizes[name_of(rs)] for rs in old if sizes[name_of(rs)] != replicas(rs)}


def is_scaling(deployment: Document, sets: list[Document]) -> bool:
    """Whether the number of replicas changed since the active ReplicaSets were last sized."""
    return any(
        replicas(rs) > 0 and annotations_of(rs).get(DESIRED) not in (None, str(replicas(deployment))) for rs in sets
    )


def proportional_sizes(deployment: Document, new: Document | None, old: list[Document]) -> dict[str, int]:
    """New sizes, by name, when the Deployment is scaled: a single active set takes the difference, several share it in
    proportion."""
    wanted = replicas(deployment)
    sets = [*old, *([new] if new is not None else [])]
    active = [rs for rs in sets if replicas(rs) > 0]
    if len(active) <= 1:
        chosen = active[0] if active else (new or (by_age(old)[-1] if old else None))
        return {} if chosen is None or replicas(chosen) == wanted else {name_of(chosen): wanted}
    if new is not None and _is_saturated(deployment, new):
        return {name_of(rs): 0 for rs in old if replicas(rs) > 0}
    if not is_rolling(deployment):
        return {}
    return _shares(deployment, active)


def _shares(deployment: Document, active: list[Document]) -> dict[str, int]:
    """The difference, shared in proportion to the sizes; the largest set gets the rounding error. Of equally large sets
    the newer grows first and the older shrinks first."""
    surge, _ = limits(deployment)
    allowed = replicas(deployment) + surge if replicas(deployment) else 0
    change = allowed - total(active)
    if change == 0:
        return {}
    aged = by_age(active)
    largest_first = sorted(aged[::-1] if change > 0 else aged, key=lambda rs: -replicas(rs))
    sizes = {}
    left = change
    for rs in largest_first:
        share = _share(deployment, rs, allowed)
        part = min(share, left) if change > 0 else max(share, left)
        sizes[name_of(rs)] = replicas(rs) + part
        left -= part
    sizes[name_of(largest_first[0])] += left
    return {name_of(rs): max(0, sizes[name_of(rs)]) for rs in active if sizes[name_of(rs)] != replicas(rs)}


def _share(deployment: Document, rs: Document, allowed: int) -> int:
    """By how much a set grows or shrinks to keep its proportion, rounded to the nearest."""
    if replicas(deployment) == 0:
        return -replicas(rs)
    before = _number(annotations_of(rs).get(MAXIMUM)) or count(deployment, "replicas")
    return (2 * replicas(rs) * allowed + before) // (2 * before) - replicas(rs) if before else 0


def _is_saturated(deployment: Document, new: Document) -> bool:
    wanted = replicas(deployment)
    desired = annotations_of(new).get(DESIRED)
    return replicas(new) == wanted and desired == str(wanted) and count(new, "availableReplicas") == wanted


def _number(text: str | None) -> int:
    return int(text) if text is not None and is_decimal(text) else 0
