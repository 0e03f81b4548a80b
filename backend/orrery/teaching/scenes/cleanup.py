"""Clean-up before a scene: it starts in a healthy cluster without objects of earlier scenes.

Only objects that scenes created are deleted. Where a person has created or broken something (`is_free`), the scene
plays on another cluster.
"""

from collections.abc import Iterable

from orrery.kernel import MINUTE
from orrery.machinery.objects import dig, labels_of, owners_of, pod_is_ready, pod_is_terminal
from orrery.machinery.resources import (
    CONFIGMAPS,
    CSINODES,
    ENDPOINTS,
    ENDPOINTSLICES,
    EVENTS,
    LEASES,
    NODES,
    PERSISTENTVOLUMES,
    PODS,
    SERVICEACCOUNTS,
    Resource,
)
from orrery.machinery.serving.api_services import AUTOMANAGED
from orrery.run.facts.objects.custom_kinds import label_of
from orrery.run.facts.objects.stored import Stored
from orrery.teaching.scenes import scene_actions, state
from orrery.teaching.scenes.scene import Do, SceneRun, Step, Wait
from orrery.teaching.scenes.scene_run import PlayableRun

ObjectName = tuple[Resource, str]  # kind and name; in the namespace "default" if the kind is namespaced

_SYSTEM_KINDS = (EVENTS, LEASES, ENDPOINTS, ENDPOINTSLICES, CSINODES, NODES, PERSISTENTVOLUMES)


def _delete_scene_objects(*, system: bool) -> tuple[Step, ...]:
    where = " in kube-system" if system else ""

    def delete(run: SceneRun) -> None:
        for stored in scene_actions.left_by_scenes(run.projections.objects, system=system):
            run.actions.delete(label_of(stored.resource), stored.namespace, stored.name)

    return (
        Do(f"delete objects of earlier scenes{where}", delete),
        Wait(f"they are gone{where}",
             lambda run: scene_actions.is_clean(run.projections.objects, system=system), 3 * MINUTE, aside=True),
    )


def _is_healthy(run: SceneRun) -> bool:
    """Whether nothing is broken, all leaders are elected, and every node is Ready and schedulable."""
    return (
        _none_cordoned(run) and state.etcd_leader(run) is not None
        and all(state.leader_of(run, name) for name in ("kube-scheduler", "kube-controller-manager"))
        and all(state.node_readiness(run, node) == "True" for node in state.workers(run))
        and _nothing_is_broken(run)  # last: it takes longest
    )


def _has_started(run: SceneRun) -> bool:
    """Whether CoreDNS and the other add-ons are ready. In a cluster where one cannot start, a minute must do."""
    pods = [stored.document for stored in run.projections.objects.all_of(PODS) if stored.namespace != "default"]
    return all(pod_is_ready(pod) or pod_is_terminal(pod) for pod in pods) or run.kernel.now_ns > MINUTE


CLEANUP: tuple[Step, ...] = (
    Wait("the cluster is healthy", _is_healthy, 5 * MINUTE, aside=True),
    *_delete_scene_objects(system=False),
    *_delete_scene_objects(system=True),  # last: deleting the rest may need them, such as a CSI driver
    Wait("the cluster's own Pods have started", _has_started, 2 * MINUTE, aside=True),
)
"""These steps are over at once in a clean cluster."""


def delete_first(*objects: ObjectName) -> tuple[Step, ...]:
    """Deletes objects that would disturb the next steps."""
    return (
        Do("delete objects", lambda run: _delete(run, objects)),
        Wait("they are gone", lambda run: _are_gone(run, objects), 2 * MINUTE, aside=True),
    )


def _delete(run: SceneRun, objects: Iterable[ObjectName]) -> None:
    for resource, name in objects:
        if state.stored(run, resource, name) is not None:
            run.actions.delete(resource.plural, "default" if resource.namespaced else "", name)


def _are_gone(run: SceneRun, objects: Iterable[ObjectName]) -> bool:
    return all(state.stored(run, resource, name) is None for resource, name in objects)


def is_free(run: PlayableRun, *, cleaning_up: bool = False) -> bool:
    """Whether a scene may play here: no person has created an object, broken anything or cordoned a node.
    `cleaning_up`: a scene was just stopped here, and may not have uncordoned its nodes yet."""
    objects = run.projections.objects
    return (
        _nothing_is_broken(run) and (cleaning_up or _none_cordoned(run))
        and not any(_is_of_a_person(stored) for key, stored in objects.by_key.items() if key not in run.booted)
    )


def _none_cordoned(run: PlayableRun | SceneRun) -> bool:
    nodes = run.projections.objects.all_of(NODES)
    return not any(dig(stored.document, "spec", "unschedulable") for stored in nodes)


def _is_of_a_person(stored: Stored) -> bool:
    """Whether it was created neither by a scene nor by a controller nor by the cluster itself."""
    return not (
        stored.resource in _SYSTEM_KINDS or scene_actions.is_marked(stored) or owners_of(stored.document)
        or AUTOMANAGED in labels_of(stored.document)
        or (stored.resource, stored.name) in ((SERVICEACCOUNTS, "default"), (CONFIGMAPS, "kube-root-ca.crt"))
    )


def _nothing_is_broken(run: PlayableRun | SceneRun) -> bool:
    return next(run.projections.active_faults.present(), None) is None
