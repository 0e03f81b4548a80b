"""Runs the Pods of a StatefulSet, each with its own name and storage.

``statefulset_plan`` decides, ``revisions`` keeps the templates. Claims are created before their Pod, and stay after it
unless the retention policy says otherwise. Source: Kubernetes, pkg/controller/statefulset.
"""

from __future__ import annotations

from orrery.client.reasons import ObjectRef, brief
from orrery.controllers.common import reports
from orrery.controllers.common.lookups import claimable
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.common.ownership import claim
from orrery.controllers.controller import Controller, cached, follow_owned, is_of_terminating_namespace
from orrery.controllers.workloads import reasons, revisions
from orrery.controllers.workloads import statefulset_plan as plan
from orrery.controllers.workloads.pod_control import PodControl
from orrery.controllers.workloads.pods import available_in_ns
from orrery.kernel import localized
from orrery.machinery.objects import (
    Document,
    dig,
    is_deleting,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    owners_of,
    pod_phase,
    put,
    uid_of,
)
from orrery.machinery.resources import CONTROLLERREVISIONS, PERSISTENTVOLUMECLAIMS, PODS, STATEFULSETS
from orrery.machinery.wire import StatusError


class StatefulPodControl(PodControl):
    """Creates and deletes Pods, with the event messages of the StatefulSet controller."""

    def success_text(self, owner: Document, verb: str, pod: str) -> str:
        return f"{verb.title()} Pod {pod} in StatefulSet {name_of(owner)} successful"

    def failure_text(self, owner: Document, verb: str, pod: str, error: Exception) -> str:
        return f"{verb.title()} Pod {pod} in StatefulSet {name_of(owner)} failed error: {error}"

    def report(self, owner: Document, verb: str, pod: str, error: Exception | None = None) -> None:
        if not (isinstance(error, StatusError) and error.reason == "AlreadyExists"):
            super().report(owner, verb, pod, error)


class StatefulSetController(Controller):
    """Keys are StatefulSets."""

    name = "statefulset"
    resource = STATEFULSETS
    compares = localized("a StatefulSet's replicas and template vs. its Pods and claims")

    def start(self) -> None:
        self._sets = self.informers.of(STATEFULSETS)
        self._pods = self.informers.of(PODS)
        self._claims = self.informers.of(PERSISTENTVOLUMECLAIMS)
        self._revisions = self.informers.of(CONTROLLERREVISIONS)
        self._control = StatefulPodControl(self, self._pods)
        self._written_sets = OwnWrites(self._sets)
        self._written_revisions = OwnWrites(self._revisions)
        self._sets.add_handlers(self.enqueue, lambda _, new: self.enqueue(new), self.enqueue)
        follow_owned(self._pods, self._of_a_set)
        self._revisions.add_handlers(self._of_a_set, lambda _, new: self._of_a_set(new), self._of_a_set)

    # -- which sets to sync

    def _of_a_set(self, obj: Document) -> None:
        if len(self._sets.cache):
            self.enqueue_owner(obj, "StatefulSet", self._sets.cache)

    # -- one set

    async def sync(self, key: str) -> None:
        stateful_set = cached(self._sets.cache, key)
        if stateful_set is None:
            return
        stateful_set = {"apiVersion": "apps/v1", "kind": "StatefulSet", **stateful_set}
        if not all(each.are_seen(key) for each in (self._control.written, self._written_sets, self._written_revisions)):
            self.look_again(key)
            return
        members = [pod for pod in claimable(self._pods.cache, stateful_set) if plan.is_member(stateful_set, pod)]
        pods = await claim(self, STATEFULSETS, stateful_set, PODS, members)
        if any(uid_of(pod) in self._control.deleted for pod in pods):
            self.look_again(key)
            return
        kept = claimable(self._revisions.cache, stateful_set)
        known = await claim(self, STATEFULSETS, stateful_set, CONTROLLERREVISIONS, kept)
        rollout = await self._rollout(key, stateful_set, known)
        failure: Exception | None = None
        if not is_deleting(stateful_set):
            failure = await self._manage(key, stateful_set, pods, rollout)
        await self._update_status(key, stateful_set, pods, rollout)
        if failure is not None:
            raise failure
        used = {labels_of(pod).get(revisions.HASH, "") for pod in pods}
        used |= {name_of(rollout.current), name_of(rollout.update)}
        await revisions.forget(self, stateful_set, known, used, count_used=False)

    async def _rollout(self, key: str, stateful_set: Document, known: list[Document]) -> plan.Rollout:
        update = await revisions.keep(self, STATEFULSETS, stateful_set, known)
        self._written_revisions.note(key, update)
        name = dig(stateful_set, "status", "currentRevision")
        return plan.Rollout(next((each for each in known if name_of(each) == name), update), update)

    async def _manage(
        self, key: str, stateful_set: Document, pods: list[Document], rollout: plan.Rollout
    ) -> Exception | None:
        now_ns = self.process.wall_ns()
        for pod, whole in plan.to_correct(stateful_set, pods, rollout, now_ns):
            await self._correct(key, stateful_set, pod, whole=whole)
        steps = plan.steps(stateful_set, pods, rollout, now_ns)
        about = ObjectRef.of(STATEFULSETS, stateful_set)
        if not steps:
            self.waits(key, about, steps.reason)
            return None
        self.acted(
            key,
            observed=reports.has_pods(len(pods)),
            difference=localized("up-to-date Pods needed: {count}", count=len(plan.ordinals(stateful_set))),
            actions=[
                *(localized("create {pod}", pod=name_of(pod)) for pod in steps.create),
                *(localized("delete {pod}", pod=name_of(pod)) for pod in steps.delete),
            ],
            reason=steps.reason,
        )
        ready: list[Document] = []
        refusal: Exception | None = None
        for pod in steps.create:
            if any(plan.is_stale(found, pod) for _, found in self._claims_of(stateful_set, pod) if found):
                self.look_again(key)
            elif problem := await self._create_claims(stateful_set, pod):
                refusal = StatusError.of(409, "Conflict", problem)
                self.waits(key, about, reasons.CreationRefused(PERSISTENTVOLUMECLAIMS.kind, brief(problem)))
                self._control.report(stateful_set, "create", name_of(pod), refusal)
            else:
                ready.append(pod)
        failure = await self._control.create(key, stateful_set, ready)
        if isinstance(failure, StatusError):
            self.waits(key, about, reasons.CreationRefused(PODS.kind, brief(failure)))
        return failure or refusal or await self._control.delete(stateful_set, steps.delete)

    async def _correct(self, key: str, stateful_set: Document, pod: Document, *, whole: bool) -> None:
        """Corrects the claims of an existing Pod, and if ``whole``, its labels."""
        is_pending = pod_phase(pod) == "Pending"
        if is_pending and plan.ordinal_of(pod) in plan.ordinals(stateful_set):
            await self._create_claims(stateful_set, pod)
        has_changed = await self._set_claim_owners(key, stateful_set, pod) and not is_pending
        labels = plan.missing_labels(pod) if whole else {}
        if labels:
            self.acted(
                key, observed=name_of(pod),
                difference=localized("its identity labels are missing or wrong"),
                actions=[localized("restored {labels}", labels=[*labels])],
            )
            patch = {"metadata": {"uid": uid_of(pod), "labels": labels}}
            written = await self.api.patch(PODS, name_of(pod), patch, namespace_of(pod), type="merge")
            self._control.written.note(key, written)
        if labels or (whole and has_changed):
            self._control.report(stateful_set, "update", name_of(pod))

    # -- claims

    def _claims_of(self, stateful_set: Document, pod: Document) -> list[tuple[Document, Document | None]]:
        """Each claim that the Pod needs, and the existing one."""
        wanted = plan.claims_for(stateful_set, pod)
        return [(each, self._claims.cache.get(namespace_of(each), name_of(each))) for each in wanted]

    async def _set_claim_owners(self, key: str, stateful_set: Document, pod: Document) -> bool:
        """Gives the Pod's claims the owners of the retention policy. Gives whether any has changed."""
        has_changed = False
        for _, found in self._claims_of(stateful_set, pod):
            if found is None or (owners := plan.claim_owners(stateful_set, pod, found)) == owners_of(found):
                continue
            if plan.has_other_controller(stateful_set, pod, found):
                self.recorder.event(
                    stateful_set, "Warning", "ConflictingController",
                    f"PersistentVolumeClaim {name_of(found)} has a conflicting OwnerReference that acts as a manging "
                    "controller, the retention policy is ignored for this claim",  # the spelling is Kubernetes'
                )
            self.acted(
                key,
                observed=localized("the claim {claim}", claim=name_of(found)),
                difference=localized("its owners do not match the retention policy"),
                actions=[localized("changed its owners")],
            )
            await self.api.update(PERSISTENTVOLUMECLAIMS, put(found, "metadata", "ownerReferences", value=owners))
            has_changed = True
        return has_changed

    async def _create_claims(self, stateful_set: Document, pod: Document) -> str:
        """Creates the Pod's missing claims. Gives why it cannot use its claims; "" if it can."""
        problems: list[str] = []
        for wanted, found in self._claims_of(stateful_set, pod):
            if found is None:
                try:
                    await self._create_claim(stateful_set, pod, wanted)
                except StatusError as error:
                    if is_of_terminating_namespace(error) or uid_of(pod):
                        raise
                    problems.append(f"failed to create PVC {name_of(wanted)}: {error}")
            elif is_deleting(found):
                problems.append(f"pvc {name_of(found)} is being deleted")
        return f"[{', '.join(problems)}]" if len(problems) > 1 else "".join(problems)

    async def _create_claim(self, stateful_set: Document, pod: Document, wanted: Document) -> None:
        what, whose = f"Create Claim {name_of(wanted)}", f"Pod {name_of(pod)} in StatefulSet {name_of(stateful_set)}"
        if uid_of(pod):  # for a new Pod, this is part of its creation
            self.acted(
                key_of(stateful_set), observed=localized("{pod} exists", pod=name_of(pod)),
                difference=reports.NO_CLAIM, actions=[reports.created_claim(name_of(wanted))],
            )
        owners = plan.claim_owners(stateful_set, pod, wanted)
        try:
            await self.api.create(
                PERSISTENTVOLUMECLAIMS, put(wanted, "metadata", "ownerReferences", value=owners) if owners else wanted
            )
        except StatusError as error:
            if error.reason == "AlreadyExists":
                return  # the cache is behind
            self.recorder.event(stateful_set, "Warning", "FailedCreate", f"{what} for {whose} failed error: {error}")
            raise
        self.recorder.event(stateful_set, "Normal", "SuccessfulCreate", f"{what} {whose} success")

    # -- status

    async def _update_status(
        self, key: str, stateful_set: Document, pods: list[Document], rollout: plan.Rollout
    ) -> None:
        now_ns = self.process.wall_ns()
        status = plan.status_of(stateful_set, pods, rollout, now_ns)
        if status != stateful_set.get("status"):
            written = await self.api.update(STATEFULSETS, {**stateful_set, "status": status}, "status")
            self._written_sets.note(key, written)
        least_s = int(dig(stateful_set, "spec", "minReadySeconds", default=0))
        waits_ns = [wait_ns for pod in pods if (wait_ns := available_in_ns(pod, least_s, now_ns))]
        if waits_ns:
            self.queue.add_after(key, min(waits_ns))
