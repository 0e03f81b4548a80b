"""What the run knows about one instant: the stored objects, the Events about them, and the steps so far."""

from functools import cached_property

from orrery.cluster import Cluster
from orrery.machinery.objects import Object, dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import EVENTS, Resource
from orrery.run.projections import Projections
from orrery.run.projections.object_versions import ObjectTimeline, StoredVersion
from orrery.run.stories.steps import StoryStep


class RunEvidence:
    def __init__(self, cluster: Cluster, projections: Projections, at_ns: int) -> None:
        self.cluster = cluster
        self.at_ns = at_ns
        self._versions = projections.object_versions
        self._log = projections.stories.log

    def get(self, resource: Resource, namespace: str, name: str) -> Object | None:
        past = self._versions.past(resource, namespace, name)
        version = past.at(self.at_ns) if past is not None else None
        return self._versions.document(past, version) if past is not None and version is not None else None

    def all_of(self, resource: Resource, namespace: str | None = None) -> list[Object]:
        """Oldest first. Without `namespace`, those of all namespaces."""
        return [
            self._versions.document(past, version) for past, version in self._stored
            if past.resource is resource and namespace in (None, past.namespace)
        ]

    def events(self, about: Object, reason: str) -> list[tuple[int, Object]]:
        """The Events about a Pod or a node, each with the time of its last write."""
        found = [
            (version.time_ns, self._versions.document(past, version)) for past, version in self._stored
            if past.resource is EVENTS and past.name.startswith(f"{name_of(about)}.")
            and namespace_of(about) in ("", past.namespace)
        ]
        return [
            (time_ns, event) for time_ns, event in found
            if event.get("reason") == reason and dig(event, "involvedObject", "uid") in (uid_of(about), name_of(about))
        ]

    def steps(self, pod: Object, *kinds: str) -> list[StoryStep]:
        """A Pod's steps, oldest first; with `kinds`, only of those."""
        return [step for step in self._log.of(f"pod:{uid_of(pod)}", self.at_ns) if not kinds or step.kind in kinds]

    @cached_property
    def _stored(self) -> list[tuple[ObjectTimeline, StoredVersion]]:
        return list(self._versions.at(self.at_ns))
