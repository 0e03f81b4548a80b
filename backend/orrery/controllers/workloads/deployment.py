"""Scales a Deployment's ReplicaSets step by step until the current template has all replicas, keeping enough Pods
available.

One sync takes one step and writes the status. The watch event of that write triggers the next sync. The arithmetic is
in ``deployment_plan``, the texts of the status in ``deployment_status``. Source: Kubernetes, pkg/controller/deployment.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, Reason, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import WORKLOADS, claimable, controlled_by
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.common.ownership import adoption, check_may_adopt, release, report_adoption, report_release
from orrery.controllers.controller import Controller, cached, follow_owned, is_of_terminating_namespace
from orrery.controllers.workloads import deployment_plan as plan
from orrery.controllers.workloads import deployment_status, reasons
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    annotations_of,
    conditions_of,
    controller_of,
    dig,
    find_condition,
    is_controlled_by,
    is_deleting,
    key_of,
    labels_of,
    meta,
    name_of,
    namespace_of,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import DEPLOYMENTS, PODS, REPLICASETS
from orrery.machinery.selectors import from_object
from orrery.machinery.wire import StatusError


class DeploymentController(Controller):
    """Keys are Deployments."""

    name = "deployment"
    resource = DEPLOYMENTS
    compares = localized("a Deployment's template and replicas vs. its ReplicaSets")

    def start(self) -> None:
        self._deployments = self.informers.of(DEPLOYMENTS)
        self._sets = self.informers.of(REPLICASETS)
        self._pods = self.informers.of(PODS)
        self._written = OwnWrites(self._deployments)
        self._written_sets = OwnWrites(self._sets)
        self._deployments.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        follow_owned(self._sets, self._set_changed)
        self._pods.add_handlers(on_delete=self._pod_deleted)

    def _set_changed(self, replica_set: Document) -> None:
        self.enqueue_owner(replica_set, "Deployment", self._deployments.cache)

    def _pod_deleted(self, pod: Document) -> None:
        """The strategy Recreate waits until no old Pod is left."""
        for deployment in WORKLOADS.selecting(self._deployments.cache, pod):
            if not plan.is_rolling(deployment):
                self.enqueue(deployment)

    # -- one Deployment

    async def sync(self, key: str) -> None:
        deployment = cached(self._deployments.cache, key)
        if deployment is None:
            return
        if not (self._written.are_seen(key) and self._written_sets.are_seen(key)):
            self.look_again(key)
            return
        deployment = _typed(deployment)
        sets = await self._claim(deployment)
        new, old = plan.new_and_old(deployment, sets)
        if is_deleting(deployment):
            await self._update_status(deployment, new, old)
            return
        deployment = await self._update_pause_condition(deployment)
        if dig(deployment, "spec", "paused") or plan.is_scaling(deployment, sets):
            await self._scale(key, deployment, new, old)
        elif plan.is_rolling(deployment):
            await self._roll(key, deployment, new, old)
        else:
            await self._recreate(key, deployment, new, old)

    async def _claim(self, deployment: Document) -> list[Document]:
        """The ReplicaSets of this Deployment: those it owns, and orphans that match its selector, which it adopts.
        Owned sets that no longer match are released."""
        selector = from_object(dig(deployment, "spec", "selector"))
        claimed = []
        adopts = False
        for rs in claimable(self._sets.cache, deployment):
            matches = selector.matches(labels_of(rs))
            if is_controlled_by(rs, deployment):
                if matches:
                    claimed.append(rs)
                elif not is_deleting(deployment):
                    report_release(self, deployment, rs)
                    await self._patch_set(deployment, rs, release(rs, deployment))
            elif matches and controller_of(rs) is None and not is_deleting(rs) and not is_deleting(deployment):
                if not adopts:
                    await check_may_adopt(self.api, DEPLOYMENTS, deployment)
                    adopts = True
                report_adoption(self, deployment, rs)
                claimed.append(await self._patch_set(deployment, rs, adoption(rs, deployment)))
        return claimed

    def _report_update(self, deployment: Document, rs: Document) -> None:
        self.acted(
            key_of(deployment),
            observed=localized("{name} is revision {number}", name=name_of(rs), number=plan.revision(rs)),
            difference=localized("its annotations or minReadySeconds are out of date"),
            actions=[localized("updated it")],
        )

    async def _patch_set(self, deployment: Document, rs: Document, patch: Document) -> Document:
        changed = await self.api.patch(REPLICASETS, name_of(rs), patch, namespace_of(rs), type="strategic")
        self._written_sets.note(key_of(deployment), changed)
        return changed

    async def _update_set(self, deployment: Document, rs: Document) -> Document:
        changed = await self.api.update(REPLICASETS, rs)
        self._written_sets.note(key_of(deployment), changed)
        return changed

    async def _scale(self, key: str, deployment: Document, new: Document | None, old: list[Document]) -> None:
        """Scales the ReplicaSets without a rollout: the number of replicas changed, or the rollout is paused."""
        if new is not None:
            deployment, new = await self._renew(deployment, new, old)
        sizes = plan.proportional_sizes(deployment, new, old)
        wanted = plan.scale_annotations(deployment)
        sets = [*old, *([new] if new is not None else [])]
        checked = wanted if sum(plan.replicas(rs) > 0 for rs in sets) > 1 else (plan.DESIRED,)
        is_paused = bool(dig(deployment, "spec", "paused"))
        why = reasons.ScaledFirst(plan.replicas(deployment)) if plan.total(old) and not is_paused else None
        for rs in sets:
            if name_of(rs) in sizes:
                await self._resize(key, deployment, rs, sizes[name_of(rs)], why)
            elif plan.replicas(rs) and any(annotations_of(rs).get(name) != wanted[name] for name in checked):
                self._report_update(deployment, rs)
                await self._patch_set(deployment, rs, {"metadata": {"annotations": wanted}})
        if is_paused:
            await self._forget_history(deployment, old)
        self._report(deployment, reasons.RolloutPaused(plan.total(old)) if is_paused else _holdup(deployment, new, old))
        await self._update_status(deployment, new, old)

    async def _roll(self, key: str, deployment: Document, new: Document | None, old: list[Document]) -> None:
        deployment, new = await self._ensure_new(key, deployment, new, old)
        size = plan.new_size(deployment, [new, *old], plan.replicas(new))
        if plan.replicas(new) > plan.replicas(deployment):
            size = plan.replicas(deployment)
        why = reasons.RolloutStep(*plan.limits(deployment)) if plan.total(old) else None
        if size != plan.replicas(new):
            new = await self._resize(key, deployment, new, size, why)
        else:
            sizes = plan.scale_down_old(deployment, new, old)
            old = [
                await self._resize(key, deployment, rs, sizes[name_of(rs)], why) if name_of(rs) in sizes else rs
                for rs in old
            ]
        await self._finish(deployment, new, old)

    async def _recreate(self, key: str, deployment: Document, new: Document | None, old: list[Document]) -> None:
        if new is not None:
            deployment, new = await self._renew(deployment, new, old)
        with_replicas = [rs for rs in old if plan.replicas(rs) > 0]
        for rs in with_replicas:
            await self._resize(key, deployment, rs, 0, reasons.TemplateChanged())
        if running := with_replicas or [rs for rs in old if self._has_pods(rs)]:
            self._report(deployment, reasons.OldPodsAwaited(tuple(map(name_of, running))))
            await self._update_rollout_status(deployment, new, old)
            return
        deployment, new = await self._ensure_new(key, deployment, new, old)
        if plan.replicas(new) != plan.replicas(deployment):
            new = await self._resize(key, deployment, new, plan.replicas(deployment), None)
        await self._finish(deployment, new, old)

    def _has_pods(self, rs: Document) -> bool:
        if plan.count(rs, "replicas"):
            return True
        return any(not pod_is_terminal(pod) for pod in controlled_by(self._pods.cache, rs))

    async def _finish(self, deployment: Document, new: Document, old: list[Document]) -> None:
        if deployment_status.is_complete(deployment, deployment.get("status") or {}):
            await self._forget_history(deployment, old)
        self._report(deployment, _holdup(deployment, new, old))
        await self._update_rollout_status(deployment, new, old)

    def _report(self, deployment: Document, reason: Reason | None) -> None:
        self.waits(key_of(deployment), ObjectRef.of(DEPLOYMENTS, deployment), reason)

    # -- ReplicaSets

    async def _ensure_new(
        self, key: str, deployment: Document, new: Document | None, old: list[Document]
    ) -> tuple[Document, Document]:
        """The ReplicaSet of the current template, created if it is missing, with the highest revision."""
        if new is not None:
            return await self._renew(deployment, new, old)
        new = await self._create_set(key, deployment, old, max((plan.revision(rs) for rs in old), default=0) + 1)
        message = f'Created new replica set "{name_of(new)}"'
        condition = deployment_status.progressing("True", "NewReplicaSetCreated", message, self.process.timestamp())
        return await self._write_revision(deployment, plan.revision(new), condition), new

    async def _renew(self, deployment: Document, new: Document, old: list[Document]) -> tuple[Document, Document]:
        """Updates an existing ReplicaSet of the current template: revision, annotations and minReadySeconds."""
        annotations = plan.set_annotations(deployment, new, max((plan.revision(rs) for rs in old), default=0) + 1)
        least_s = dig(deployment, "spec", "minReadySeconds", default=0)
        if annotations != annotations_of(new) or dig(new, "spec", "minReadySeconds", default=0) != least_s:
            self._report_update(deployment, new)
            new = await self._update_set(deployment, {
                **new, "metadata": {**meta(new), "annotations": annotations},
                "spec": {**new["spec"], "minReadySeconds": least_s},
            })
        condition = None
        if deployment_status.condition_in(conditions_of(deployment), deployment_status.PROGRESSING) is None:
            message = f'Found new replica set "{name_of(new)}"'
            condition = deployment_status.progressing("True", "FoundNewReplicaSet", message, self.process.timestamp())
        return await self._write_revision(deployment, plan.revision(new), condition), new

    async def _write_revision(self, deployment: Document, number: int, condition: Document | None) -> Document:
        """Adds the revision and the initial conditions to the Deployment. They are written together with the status,
        since a separate write of the annotation would raise the generation."""
        conditions = conditions_of(deployment)
        if condition is not None and deployment_status.has_deadline(deployment):
            conditions = deployment_status.put_condition(conditions, condition)
        numbered = annotations_of(deployment).get(plan.REVISION) == str(number)
        if numbered and conditions is conditions_of(deployment):
            return deployment
        annotations = {**annotations_of(deployment), plan.REVISION: str(number)}
        return await self._update({
            **deployment, "metadata": {**meta(deployment), "annotations": annotations},
            "status": {**(deployment.get("status") or {}), "conditions": conditions},
        })

    async def _create_set(self, key: str, deployment: Document, old: list[Document], number: int) -> Document:
        wanted = plan.new_set(deployment, old, number)
        name, size = name_of(wanted), plan.replicas(wanted)
        self.acted(
            key,
            observed=localized("no ReplicaSet has the current template"),
            difference=reports.ONE_IS_NEEDED,
            actions=[
                localized("created {name} (replicas: {count})", name=name, count=size)
            ],
            reason=reasons.TemplateChanged() if old else None,
        )
        try:
            made = await self.api.create(REPLICASETS, wanted)
        except StatusError as error:
            if error.code == 409:
                await self._note_collision(deployment, name)
                raise
            if not is_of_terminating_namespace(error):
                self._report(deployment, reasons.CreationRefused(REPLICASETS.kind, brief(error)))
                await self._report_failed_creation(deployment, f'Failed to create new replica set "{name}": {error}')
            raise
        self._written_sets.note(key, made)
        if size:
            self._record_scaling(deployment, name, 0, size)
        return made

    async def _note_collision(self, deployment: Document, name: str) -> None:
        """If the set of another template has the name, the collision count is raised, which changes the hash. Our own
        set is not in the cache yet, which after a restore of etcd lasts minutes: a write now would only start the next
        sync."""
        there = await self.api.get(REPLICASETS, name, namespace_of(deployment))
        template = dig(deployment, "spec", "template", default={})
        ours = is_controlled_by(there, deployment)
        if not (ours and plan.same_template(dig(there, "spec", "template", default={}), template)):
            status = deployment.get("status") or {}
            await self._write_status(deployment, {**status, "collisionCount": status.get("collisionCount", 0) + 1})

    async def _resize(self, key: str, deployment: Document, rs: Document, size: int, why: Reason | None) -> Document:
        before = plan.replicas(rs)
        self.acted(
            key,
            observed=localized("{name} has a replica count of {count}", name=name_of(rs), count=before),
            difference=localized("this rollout step needs a replica count of {count}", count=size),
            actions=[localized("scaled it to {count}", count=size)],
            reason=why,
        )
        annotations = {**annotations_of(rs), **plan.scale_annotations(deployment)}
        changed = await self._update_set(deployment, {
            **rs, "metadata": {**meta(rs), "annotations": annotations}, "spec": {**rs["spec"], "replicas": size},
        })
        self._record_scaling(deployment, name_of(rs), before, size)
        return changed

    async def _forget_history(self, deployment: Document, old: list[Document]) -> None:
        for rs in plan.surplus_history(deployment, old):
            self.acted(
                key_of(deployment), observed=reports.old_revisions(len(old)), difference=reports.BEYOND_HISTORY,
                actions=[reports.deleted(name_of(rs))],
            )
            await self.api.delete(REPLICASETS, name_of(rs), namespace_of(rs), uid=uid_of(rs))

    # -- events and status

    def _record_scaling(self, deployment: Document, name: str, before: int, after: int) -> None:
        way = "up" if after > before else "down"
        message = f"Scaled {way} replica set {name} from {before} to {after}"
        self.recorder.event(deployment, "Normal", "ScalingReplicaSet", message)

    async def _report_failed_creation(self, deployment: Document, message: str) -> None:
        self.recorder.event(deployment, "Warning", "ReplicaSetCreateError", message)
        if deployment_status.has_deadline(deployment):
            condition = deployment_status.progressing(
                "False", "ReplicaSetCreateError", message, self.process.timestamp()
            )
            conditions = deployment_status.put_condition(conditions_of(deployment), condition)
            await self._write_status(deployment, {**(deployment.get("status") or {}), "conditions": conditions})

    async def _update_pause_condition(self, deployment: Document) -> Document:
        condition = deployment_status.pause_condition(deployment, self.process.timestamp())
        if condition is None:
            return deployment
        conditions = deployment_status.put_condition(conditions_of(deployment), condition)
        return await self._write_status(deployment, {**(deployment.get("status") or {}), "conditions": conditions})

    async def _update_status(self, deployment: Document, new: Document | None, old: list[Document]) -> None:
        await self._write_status(
            deployment, deployment_status.status_of(deployment, new, old, self.process.timestamp())
        )

    async def _update_rollout_status(self, deployment: Document, new: Document | None, old: list[Document]) -> None:
        now_ns = self.process.wall_ns()
        status = deployment_status.rollout_status_of(deployment, new, old, now_ns, self.process.timestamp())
        await self._write_status(deployment, status)
        again_ns = deployment_status.recheck_in_ns(deployment, status, now_ns)
        is_idle = self.process.kernel.parking.is_on and deployment_status.was_rolled_out(status)
        if again_ns is not None and not is_idle:
            self.queue.add_after(key_of(deployment), again_ns)

    async def _write_status(self, deployment: Document, status: Document) -> Document:
        """Writes the status if it has changed."""
        if deployment.get("status") == status:
            return deployment
        return await self._update({**deployment, "status": status})

    async def _update(self, deployment: Document) -> Document:
        changed = await self.api.update(DEPLOYMENTS, deployment, "status")
        self._written.note(key_of(deployment), changed)
        return _typed(changed)


def _holdup(deployment: Document, new: Document | None, old: list[Document]) -> Reason | None:
    """Returns what keeps the ReplicaSets at their present sizes, unless the Deployment has all that it wants."""
    if new is None:
        return None
    wanted, available = plan.replicas(deployment), plan.available(new)
    progress = find_condition(deployment, deployment_status.PROGRESSING) or {}
    if plan.total(old):
        is_overdue = progress.get("reason") == "ProgressDeadlineExceeded"
        return reasons.RolloutHeld(
            name_of(new), plan.replicas(new), available, plan.total(old), sum(map(plan.available, old)),
            *plan.limits(deployment), is_overdue,
        )
    if available < wanted:
        is_rollout = progress.get("reason") != "NewReplicaSetAvailable"
        return reasons.ReplicasAwaited(name_of(new), wanted, available, is_rollout)
    return None


def _typed(deployment: Document) -> Document:
    return {"apiVersion": "apps/v1", "kind": "Deployment", **deployment}
