"""The selection of objects that take part in the simulation, with a reason for each one that does not."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from orrery.check.input import storage
from orrery.check.input.application import OwnApplication
from orrery.check.input.dump import is_usable, without_state
from orrery.check.input.kinds import HELM_HOOK, MADE_BY_CLUSTER, PERMISSIONS, RBAC, RUNS_ONCE, deleted_by, is_hook
from orrery.check.input.places import Treatment
from orrery.check.input.pod_specs import template_of
from orrery.check.phrases import few
from orrery.kernel import localized
from orrery.machinery.budgets import covers
from orrery.machinery.objects import (
    Document,
    Object,
    annotations_of,
    controller_of,
    deep_copy,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import by_kind
from orrery.run.trials.actions import key_with_kind

WEBHOOKS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
_POLICIES = ("ValidatingAdmissionPolicy", "MutatingAdmissionPolicy")
_EXTRAS = ("CronJob", "HorizontalPodAutoscaler", "CustomResourceDefinition")
_SOON_S = 900  # a Job that is deleted within this time is gone before any failure is tried
_MINIMUMS = {"HorizontalPodAutoscaler": "minReplicas", "ScaledObject": "minReplicaCount"}
_OF_EVERY_CLUSTER = ("/Service/kubernetes", "/ConfigMap/kube-root-ca.crt")
_OVER = Treatment("irrelevant", localized("it has finished or is being deleted"))
_NODE_DOWN = Treatment("not-checked", localized("the node is not Ready, or is missing from the dump"))
_OPERATORS_BUDGET = Treatment("not-checked", localized(
    "this budget was skipped because its Pods are not recreated in the simulation; in your cluster it may block drains "
    "and upgrades",
))


class SelectedObjects(NamedTuple):
    """Copies of the input's objects, grouped as in `OwnApplication`. Only those that are stored as they are keep their
    UID."""

    main: list[Document]
    late: list[Document]
    extras: list[Document]


def select_objects(application: OwnApplication, kinds: Collection[str]) -> tuple[OwnApplication, SelectedObjects]:
    """Returns the objects to simulate, and an application that knows what was left out. `kinds` are those that the
    input contains, even if only as an empty list."""
    given = application.valid_objects()
    exported = [obj for obj in given.values() if uid_of(obj)]
    nodes = {name_of(obj): is_usable(obj) for obj in given.values() if obj["kind"] == "Node"}
    is_dump = bool(nodes) and any(obj["kind"] == "Pod" for obj in exported)
    is_complete = "PriorityClass" in kinds  # every cluster has some, and the guide's command exports them
    uids, left_out = dict.fromkeys(map(uid_of, exported)), dict[str, Treatment]()
    main, late, extras = SelectedObjects([], [], [])
    for key, written in given.items():
        obj = _suspended_if_short_lived(written)
        if treatment := _why_left_out(obj, nodes, uids, is_dump=is_dump):
            left_out[key] = treatment
        elif by_kind(obj["apiVersion"], obj["kind"]) is None or obj["kind"] in _EXTRAS:
            extras += [_as_manifest(obj)] if key not in application.removed else []
        elif obj["kind"] in WEBHOOKS or obj["kind"].startswith(_POLICIES) or _runs_afterwards(obj):
            late.append(_as_manifest(obj))
        elif obj["kind"] != "Job" or not uid_of(obj):
            main.append(deep_copy(obj) if is_dump or obj["kind"] == "Node" else _as_manifest(obj))
    main += _jobs_under_budgets(extras, main)
    left_out |= dict.fromkeys(_operators_budgets(main), _OPERATORS_BUDGET)
    scalers = _autoscalers(extras, main, application.usual_namespace)
    main = [_at_minimum(obj, scalers.get(key)) for obj in main if (key := key_with_kind(obj)) not in left_out]
    late = [_with_own_webhooks(obj, given) if obj["kind"] in WEBHOOKS else obj for obj in late]
    if any(map(template_of, exported)):
        application = application.assuming(*_export_notes(exported, is_complete or any(k in kinds for k in WEBHOOKS)))
    return replace(
        application, has_own_placement=is_dump, left_out=left_out, unchecked=dict(_lacking(application, main, kinds)),
        knows_budgets=not any(map(template_of, exported)) or is_complete or "PodDisruptionBudget" in kinds,
        autoscalers={key: key_with_kind(each) for key, each in scalers.items() if each["kind"] in _EXTRAS},
        keeps_leases=not any(map(_intercepts_heartbeats, late)),
    ), SelectedObjects(main, late, extras)


def _export_notes(exported: Sequence[Object], has_webhooks: bool) -> Iterator[str]:
    """Says which namespaces an export covers, and whether it lacks webhooks."""
    yield localized(
        "The export contains workloads from these namespaces: {names}. If any are missing, export it again with -A.",
        names=few(sorted({namespace_of(obj) for obj in exported if template_of(obj)}), 30),
    )
    if not has_webhooks:
        yield localized(
            "The input was exported without webhooks, so the check cannot tell whether a webhook would block recovery.",
        )


def _why_left_out(obj: Object, nodes: dict[str, bool], uids: Collection[str], *, is_dump: bool) -> Treatment | None:
    """Returns the reason not to simulate an object, if there is one. `nodes` tells which nodes are usable."""
    kind, owner = obj["kind"], controller_of(obj) or {}
    hook = str(dig(obj, "metadata", "annotations", HELM_HOOK, default="install"))
    if ("install" not in hook and "upgrade" not in hook) or (kind == "Pod" and is_hook(obj)):
        return RUNS_ONCE
    if is_deleting(obj) or (kind == "Pod" and pod_is_terminal(obj)):
        return _OVER
    if not uid_of(obj):
        return None
    if kind in RBAC and is_dump:
        return PERMISSIONS
    is_built_in = kind == "PriorityClass" and name_of(obj).startswith("system-")
    if is_built_in or key_with_kind(obj).endswith(_OF_EVERY_CLUSTER) or owner.get("kind") in ("Job", "CronJob"):
        return MADE_BY_CLUSTER
    node = name_of(obj) if kind == "Node" else node_name_of(obj) if kind == "Pod" and is_dump else ""
    if node and not nodes.get(node):
        return _NODE_DOWN
    if is_dump:
        return _OVER if kind == "ReplicaSet" and owner and not dig(obj, "spec", "replicas") else None
    is_owned = owner.get("uid") in uids or owner.get("kind") in ("ReplicaSet", "Node")
    return MADE_BY_CLUSTER if kind in ("Pod", "ReplicaSet") and is_owned else None


def _runs_afterwards(obj: Object) -> bool:
    """Tells whether an object is a Job that Helm runs after a release."""
    return obj["kind"] == "Job" and annotations_of(obj).get(HELM_HOOK, "").startswith("post-")


def _suspended_if_short_lived(obj: Document) -> Document:
    """Suspends a Job that is deleted soon after it ends. It is then still validated, but leaves no Pods behind."""
    is_deleted = (obj["apiVersion"], obj["kind"]) == ("batch/v1", "Job") and "spec" in obj and deleted_by(obj)
    if is_deleted and obj["spec"].get("ttlSecondsAfterFinished", 0) <= _SOON_S:
        return {**obj, "spec": {**obj["spec"], "suspend": True}}
    return obj


def _as_manifest(obj: Object) -> Document:
    """Copies an object without what a cluster has added to it. A bound volume becomes free for its claim again."""
    if not uid_of(obj):
        return deep_copy(obj)  # type: ignore[no-any-return]
    new: Document = deep_copy(without_state(obj))
    for field in ("uid", "ownerReferences"):
        new["metadata"].pop(field, None)
    if obj["kind"] == "Pod":
        for field in ("nodeName", "priority", "preemptionPolicy"):
            new["spec"].pop(field, None)
    elif obj["kind"] == "PersistentVolumeClaim":
        new["metadata"].pop("annotations", None)
    elif obj["kind"] == "PersistentVolume" and (claim := dig(obj, "spec", "claimRef")):
        new["spec"]["claimRef"] = {key: claim.get(key, "") for key in ("namespace", "name")}
    return new


def _jobs_under_budgets(extras: Sequence[Object], objects: Sequence[Object]) -> list[Document]:
    """Creates one run of each CronJob whose Pods a budget selects. Even finished Pods can make it block drains."""
    budgets = [obj for obj in objects if obj["kind"] == "PodDisruptionBudget"]
    return [
        {
            "apiVersion": "batch/v1", "kind": "Job", "spec": {"template": deep_copy(template)},
            "metadata": {"name": f"{name_of(obj)[:50]}-once", "namespace": namespace_of(obj)},
        }
        for obj in extras if obj["kind"] == "CronJob" and (template := template_of(obj)) is not None
        and any(namespace_of(each) == namespace_of(obj) and covers(each, labels_of(template)) for each in budgets)
    ]


def _autoscalers(extras: Sequence[Object], objects: Sequence[Object], usual_namespace: str) -> dict[str, Object]:
    """Returns the autoscaler of each workload that has one."""
    keys, found = {key_with_kind(obj) for obj in objects if "spec" in obj}, {}
    for scaler in (obj for obj in extras if obj["kind"] in _MINIMUMS):
        target = dig(scaler, "spec", "scaleTargetRef")
        kind = dig(target, "kind", default="Deployment")
        if (key := f"{namespace_of(scaler) or usual_namespace}/{kind}/{dig(target, 'name')}") in keys:
            found[key] = scaler
    return found


def _at_minimum(obj: Document, scaler: Object | None) -> Document:
    """Scales a hand-written workload down to its autoscaler's minimum, as it would be at night."""
    if scaler is None or uid_of(obj):
        return obj
    least = dig(scaler, "spec", _MINIMUMS[scaler["kind"]])
    return {**obj, "spec": {**obj["spec"], "replicas": max(1, least) if type(least) is int else 1}}


def server_of(webhook: Object) -> str:
    """Returns the key of the Service that a webhook calls."""
    service = dig(webhook, "clientConfig", "service")
    return f"{dig(service, 'namespace')}/Service/{dig(service, 'name')}"


def _with_own_webhooks(configuration: Document, given: Mapping[str, Object]) -> Document:
    """Keeps the webhooks whose Service is in the input. Their stand-ins allow everything and need no certificate."""
    return {**configuration, "webhooks": [
        {**each, "clientConfig": {"service": each["clientConfig"]["service"]}}
        for each in configuration.get("webhooks") or () if server_of(each) in given
    ]}


def _intercepts_heartbeats(obj: Object) -> bool:
    """Tells whether a webhook configuration may apply to Leases or Nodes."""
    rules = (rule for webhook in obj.get("webhooks") or () for rule in webhook.get("rules") or ())
    resources = (each.partition("/")[0] for rule in rules for each in rule.get("resources") or ())
    return any(each in ("*", "leases", "nodes") for each in resources)


def _lacking(
    application: OwnApplication, objects: Sequence[Object], kinds: Collection[str]
) -> Iterator[tuple[str, str]]:
    """Yields each workload whose owner or volume is missing from the input, with the reason."""
    known = {key_with_kind(obj): obj for obj in objects}
    unbound = dict.fromkeys(
        (namespace_of(obj), name_of(obj)) for obj in objects
        if obj["kind"] == "PersistentVolumeClaim" and storage.lacks_volume(obj, known)
    ) | storage.missing_claims(objects, known)
    owners = {uid_of(obj): obj for obj in objects if uid_of(obj)}
    for obj in (each for each in objects if template_of(each) is not None):
        top = obj
        while (
            owner := controller_of(top)
        ) is not None and owner.get("uid") in owners and top is not owners[owner["uid"]]:
            top = owners[owner["uid"]]
            if template_of(top) is None or top["kind"] in ("Deployment", "StatefulSet", "DaemonSet"):
                break
        key = key_with_kind(top)
        owner = controller_of(application.document_of(key)) if top["kind"] == "Pod" else None
        if owner is not None and not (owner["kind"] == "ReplicaSet" and "Deployment" in kinds):
            key = f"{namespace_of(obj)}/{owner['kind']}/{owner['name']}" if uid_of(obj) else key
            yield key, _why_ownerless(owner)
        elif claim := next((name for name in storage.claims_named_by(obj) if (namespace_of(obj), name) in unbound), ""):
            yield key, localized("the claim {claim} or its volume is missing from the input", claim=claim)


def _why_ownerless(owner: Object) -> str:
    """Explains why a Pod's owner does not run in the simulation."""
    if by_kind(owner.get("apiVersion", ""), owner["kind"]) is None:
        return localized("its operator does not run here")
    return localized("the input lacks its {kind}", kind=owner["kind"])


def _operators_budgets(objects: Sequence[Object]) -> list[str]:
    """Returns the budgets of Pods that only an operator would replace. Here they would block every drain."""
    uids = dict.fromkeys(map(uid_of, objects))
    foreign = [
        obj for obj in objects if obj["kind"] == "Pod" and (owner := controller_of(obj)) is not None
        and owner.get("uid") not in uids and owner["kind"] != "ReplicaSet"
    ]
    return [
        key_with_kind(obj) for obj in objects if obj["kind"] == "PodDisruptionBudget"
        and any(namespace_of(pod) == namespace_of(obj) and covers(obj, labels_of(pod)) for pod in foreign)
    ]
