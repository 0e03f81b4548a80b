"""A prepared input: the cluster, the objects to create in it, and what had to be assumed or left out."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from orrery.check.input import dump
from orrery.check.input.default_cluster import with_others
from orrery.check.input.documents import GivenObject
from orrery.check.input.old_versions import RemovedVersion
from orrery.check.input.places import CoverageEntry, FilePlace, Treatment, UncheckedPart
from orrery.check.input.routes import InputRoute, RouteBackend
from orrery.check.input.settings import CheckSettings
from orrery.cluster import ClusterConfig
from orrery.images.catalogue import USUAL_STARTUP_NS, AssumedImages
from orrery.kernel import RandomStream
from orrery.machinery.objects import Document, Object
from orrery.run.trials.layout import PlacedWorkload

# What others refer to is created first, as Helm does.
_FIRST = (
    "CustomResourceDefinition", "Namespace", "PriorityClass", "ResourceQuota", "LimitRange", "ServiceAccount", "Secret",
    "ConfigMap", "StorageClass", "PersistentVolume", "PersistentVolumeClaim", "ClusterRole", "ClusterRoleBinding",
    "Role",
    "RoleBinding", "IngressClass", "Service", "PodDisruptionBudget", "DaemonSet",
)


def service_key(name: str) -> str:
    """Turns a Service's "namespace/name" into "namespace/Service/name"."""
    return name.replace("/", "/Service/", 1)


def in_order(objects: Iterable[Document]) -> list[Document]:
    """Sorts objects into the order in which they are created."""
    return sorted(objects, key=lambda obj: _FIRST.index(obj["kind"]) if obj["kind"] in _FIRST else len(_FIRST))


@dataclass(frozen=True, slots=True)
class OwnApplication:
    """The user's application, without any secrets. Objects are identified by "namespace/Kind/name"."""

    name: str
    config: ClusterConfig  # includes the objects of a dump, except for its Nodes
    settings: CheckSettings

    # What the input contains
    given: Mapping[str, GivenObject] = field(default_factory=dict)
    usual_namespace: str = "default"  # for objects that name none
    removed: Mapping[str, RemovedVersion] = field(default_factory=dict)
    invalid: Mapping[str, str] = field(default_factory=dict)  # why the API server would reject an object
    unknown: Mapping[str, list[str]] = field(default_factory=dict)  # fields that an object's kind does not have
    autoscalers: Mapping[str, str] = field(default_factory=dict)  # by workload
    routes: Mapping[str, InputRoute] = field(default_factory=dict)
    startups: Mapping[str, Mapping[str, int]] = field(default_factory=dict)  # declared, by workload and container
    has_workloads: bool = True
    has_own_nodes: bool = False  # the nodes come from a dump or from --config
    has_own_placement: bool = False  # the Pods come from a dump
    knows_budgets: bool = True  # the input would contain the disruption budgets if there were any

    # What is simulated
    nodes: Mapping[str, Object] = field(default_factory=dict)
    created: tuple[Document, ...] = ()  # after the cluster has booted
    late: tuple[Document, ...] = ()  # webhooks and Helm's last Jobs, created when the rest has settled
    extras: tuple[Document, ...] = ()  # CronJobs, autoscalers and custom resources, created only for playback
    patches: tuple[Document, ...] = ()  # of fixes, applied to the settled cluster
    nodes_like: tuple[str, ...] = ()  # nodes that fixes duplicate
    added_services: tuple[str, ...] = ()  # stand for all members of a store
    keeps_leases: bool = True
    longest_wait_ns: int = 0

    # What the report must disclose
    assumptions: tuple[str, ...] = ()
    failed_starts: Mapping[str, PlacedWorkload] = field(default_factory=dict)  # as they were without stand-ins
    files: tuple[CoverageEntry, ...] = ()
    unchecked_paths: tuple[UncheckedPart, ...] = ()
    not_given: tuple[CoverageEntry, ...] = ()  # objects of the input that are not in `given`
    left_out: Mapping[str, Treatment] = field(default_factory=dict)  # objects in `given` that are not simulated
    unchecked: Mapping[str, str] = field(default_factory=dict)  # workloads that need something the input lacks

    def place_of(self, key: str, path: str = "") -> FilePlace:
        """Locates a field of an object. Anything that is not in the input is located at the input's first object."""
        if given := self.given.get(key):
            return given.origin.place_of(path)
        return next((each.origin.place_of() for each in self.given.values()), FilePlace(self.name, 1))

    def document_of(self, key: str) -> Object:
        """Returns an object as the user wrote it, or an empty one if the input lacks it."""
        return self.given[key].document if key in self.given else {}

    def valid_objects(self, *kinds: str) -> dict[str, Document]:
        """Returns the input's objects whose fields have the right types, optionally only those of some kinds."""
        return {
            key: each.document for key, each in self.given.items()
            if key not in self.invalid and (not kinds or each.document["kind"] in kinds)
        }

    def backends_at(self, service: str) -> dict[str, RouteBackend]:
        """Returns the routes that forward to a Service, each with its backend."""
        return {key: each for key, route in self.routes.items() for each in route.backends if each.service == service}

    def config_for(self, placement: int) -> ClusterConfig:
        """Returns the cluster's configuration, with the nodes as busy as the placement requires."""
        config, others = self.config, list[Document]()
        if not self.has_own_nodes:
            workers, others = with_others(config.workers, placement)
            config = config.replace(workers=workers)
        nodes = dump.stored_nodes(config, self.nodes)
        return config.replace(objects=(*nodes, *config.objects, *dump.as_stored(others)))

    def created_for(self, placement: int) -> list[Document]:
        """Returns the objects to create. From the second placement on, the workloads are shuffled."""
        random = RandomStream(placement, "order")
        return in_order(sorted(self.created, key=lambda _: random.unit()) if placement > 1 else self.created)

    def assuming(self, *assumptions: str) -> OwnApplication:
        """Returns a copy with further assumptions."""
        return replace(self, assumptions=(*self.assumptions, *assumptions))

    def with_stand_ins(self, repositories: Sequence[str], startup_ns: int = USUAL_STARTUP_NS) -> OwnApplication:
        """Returns a copy in which plain stand-ins replace these images. Earlier start-up times take precedence."""
        plain = dict.fromkeys(repositories, startup_ns) | dict(self.config.images.assumed.plain)
        assumed = AssumedImages(exist=True, plain=tuple(plain.items()))
        return replace(self, config=self.config.replace(images=replace(self.config.images, assumed=assumed)))
