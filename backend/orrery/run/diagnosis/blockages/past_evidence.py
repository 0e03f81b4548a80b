"""The evidence of any instant for the diagnosis: the stored objects, the Events about them, and the facts so far."""

from functools import cached_property

from orrery.cluster import Cluster
from orrery.machinery.objects import Object
from orrery.machinery.resources import EVENTS, Resource
from orrery.run.diagnosis.blockages.evidence import facts_of, is_about, may_be_about
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.objects.versions import ObjectTimeline, ObjectVersions, StoredVersion


class RunEvidence:
    has_facts = True

    def __init__(self, cluster: Cluster, objects: Objects, versions: ObjectVersions, log: FactLog, at_ns: int) -> None:
        self.cluster = cluster
        self.at_ns = at_ns
        self._objects = objects
        self._versions = versions
        self._log = log

    def get(self, resource: Resource, namespace: str, name: str) -> Object | None:
        past = self._versions.past(resource, namespace, name)
        version = past.at(self.at_ns) if past is not None else None
        return self._document(past, version) if past is not None and version is not None else None

    def changed_ns(self, resource: Resource, namespace: str, name: str) -> int:
        past = self._versions.past(resource, namespace, name)
        version = past.at(self.at_ns) if past is not None else None
        return version.time_ns if version is not None else 0

    def all_of(self, resource: Resource, namespace: str | None = None) -> list[Object]:
        return [
            self._document(past, version) for past, version in self._stored
            if past.resource is resource and namespace in (None, past.namespace)
        ]

    def events(self, about: Object, reason: str) -> list[tuple[int, Object]]:
        found = [
            (version.time_ns, self._document(past, version)) for past, version in self._stored
            if past.resource is EVENTS and may_be_about(past.namespace, past.name, about)
        ]
        return [(time_ns, event) for time_ns, event in found if is_about(event, about, reason)]

    def facts(self, pod: Object, *kinds: str) -> list[CausalFact]:
        return facts_of(self._log, pod, kinds, self.at_ns)

    def _document(self, past: ObjectTimeline, version: StoredVersion) -> Object:
        """Returns a version, without unpacking it if it is still the latest."""
        stored = self._objects.get(past.resource, past.namespace, past.name)
        if stored is not None and stored.revision == version.revision:
            return stored.document
        return self._versions.document(past, version)

    @cached_property
    def _stored(self) -> list[tuple[ObjectTimeline, StoredVersion]]:
        return list(self._versions.at(self.at_ns))
