"""The definition of a kind. Each kind is defined in a module of ``kinds``."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from orrery.machinery.custom.kind import CustomKind
from orrery.machinery.definitions import Schema, schema_of
from orrery.machinery.objects import Document, Object
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, name_and_age
from orrery.machinery.validation import names
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

Reader = Callable[[Mapping[str, Any]], str]  # one field of an object, for field selectors

CRUD_VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "update", "watch")
WITHOUT_COLLECTION_DELETE = tuple(verb for verb in CRUD_VERBS if verb != "deletecollection")
PROXY_VERBS = ("create", "delete", "get", "patch", "update")
STORAGE_ROOT = "/registry"


@dataclass(frozen=True, slots=True)
class Subresource:
    """A path below a named object, as ``pods/status``; group, version and kind are those of its documents."""

    name: str
    kind: str
    verbs: tuple[str, ...]
    group: str = ""
    version: str = ""


class Conversion(NamedTuple):
    """How the objects of an older version differ from those in etcd: functions in both directions."""

    stored: Callable[[Document], Document]
    served: Callable[[Document], Document]


@dataclass(frozen=True, slots=True)
class Resource:
    """One kind of object: its names, where it is stored, and everything that is particular to it.

    ``storage_prefix`` is the directory in etcd, where it is not the plural. ``name_rule`` lists what is wrong with a
    name. ``defaults`` fills in a document in place. ``validate`` lists what is wrong beyond the schema,
    ``validate_new`` what matters only when an object is created, ``validate_update`` (new, old) what may not change,
    ``validate_status`` (new, old) what is wrong with a new status.
    ``columns`` and ``cells`` (object, unix seconds) are what ``kubectl get`` prints, sorted by ``row_key`` if any.
    ``selectable_fields`` are the field selectors besides name and namespace. ``strategy`` says how it is stored.
    ``custom`` is set for the kinds of custom resources, ``conversion`` for older versions of built-in ones.
    ``served_by`` is the Service (namespace, name, port) whose Pods have the kind instead of the API server.
    """

    group: str
    version: str
    plural: str
    singular: str
    kind: str
    namespaced: bool
    storage_prefix: str = ""
    short_names: tuple[str, ...] = ()
    categories: tuple[str, ...] = ()
    verbs: tuple[str, ...] = CRUD_VERBS
    subresources: tuple[Subresource, ...] = ()
    api_version: str = field(init=False)
    list_kind: str = field(init=False)
    group_resource: str = field(init=False)
    name_rule: Callable[[str], list[str]] = field(default=names.subdomain, compare=False, repr=False)
    defaults: Callable[[Document], None] | None = field(default=None, compare=False, repr=False)
    validate: Callable[[Object], list[StatusCause]] | None = field(default=None, compare=False, repr=False)
    validate_new: Callable[[Object], list[StatusCause]] | None = field(default=None, compare=False, repr=False)
    validate_update: Callable[[Object, Object], list[StatusCause]] | None = field(
        default=None, compare=False, repr=False
    )
    validate_status: Callable[[Object, Object], list[StatusCause]] | None = field(
        default=None, compare=False, repr=False
    )
    columns: tuple[Column, ...] = field(default=(NAME, AGE), compare=False, repr=False)
    cells: Callable[[Object, int], Cells] = field(default=name_and_age, compare=False, repr=False)
    row_conditions: Callable[[Object], list[dict[str, Any]] | None] | None = field(
        default=None, compare=False, repr=False
    )
    row_key: Callable[[Object], tuple[int, str]] | None = field(default=None, compare=False, repr=False)
    selectable_fields: Mapping[str, Reader] = field(default_factory=dict, compare=False, repr=False)
    strategy: type[Strategy] = field(default=Strategy, compare=False, repr=False)
    custom: CustomKind | None = field(default=None, repr=False)
    conversion: Conversion | None = field(default=None, compare=False, repr=False)
    served_by: tuple[str, str, int] | None = None

    def __post_init__(self) -> None:
        qualified = f"{self.group}/{self.version}" if self.group else self.version
        object.__setattr__(self, "storage_prefix", self.storage_prefix or self.plural)
        object.__setattr__(self, "api_version", qualified)
        object.__setattr__(self, "list_kind", self.custom.list_kind if self.custom else f"{self.kind}List")
        object.__setattr__(self, "group_resource", f"{self.plural}.{self.group}" if self.group else self.plural)

    @property
    def group_kind(self) -> str:
        """The kind as error messages name it: ``Pod``, ``Deployment.apps``."""
        return f"{self.kind}.{self.group}" if self.group else self.kind

    @property
    def root(self) -> str:
        """The path of this resource's group and version: ``/api/v1``, ``/apis/apps/v1``."""
        return f"/apis/{self.group}/{self.version}" if self.group else f"/api/{self.version}"

    def path(self, namespace: str = "", name: str = "", subresource: str = "") -> str:
        """The request path of a collection, an object or one of its subresources."""
        parts = [self.root]
        if self.namespaced and namespace:
            parts.append(f"namespaces/{namespace}")
        parts.append(self.plural)
        if name:
            parts.append(name)
        if subresource:
            parts.append(subresource)
        return "/".join(parts)

    def key(self, namespace: str = "", name: str = "") -> str:
        """The key in etcd of one object."""
        if self.namespaced and namespace:  # as in `key_prefix`
            return f"{STORAGE_ROOT}/{self.storage_prefix}/{namespace}/{name}"
        return f"{STORAGE_ROOT}/{self.storage_prefix}/{name}"

    def key_prefix(self, namespace: str = "") -> str:
        """The prefix in etcd, with its slash, of all objects or of those in one namespace."""
        if self.namespaced and namespace:
            return f"{STORAGE_ROOT}/{self.storage_prefix}/{namespace}/"
        return f"{STORAGE_ROOT}/{self.storage_prefix}/"

    @property
    def schema(self) -> Schema | None:
        """The published schema of its objects."""
        return self.custom.schema if self.custom else schema_of(self.group, self.version, self.kind)

    @property
    def is_converted(self) -> bool:
        """Whether etcd may have another version of its objects."""
        return self.custom is not None or self.conversion is not None

    def stored(self, obj: Document) -> Document:
        """An object as etcd has it."""
        if self.conversion is not None:
            return self.conversion.stored(obj)
        return {**obj, "apiVersion": self.custom.stored_version} if self.custom else obj

    def served(self, obj: Document) -> Document:
        """An object from etcd as this version shows it."""
        if self.conversion is not None:
            return self.conversion.served(obj)
        return self.custom.served(obj) if self.custom else obj

    def subresource(self, name: str) -> Subresource | None:
        """The subresource of this name, or None."""
        for candidate in self.subresources:
            if candidate.name == name:
                return candidate
        return None


def status_of(kind: str) -> Subresource:
    """The ``status`` of a kind."""
    return Subresource("status", kind, ("get", "patch", "update"))


SCALE = Subresource("scale", "Scale", ("get", "patch", "update"), "autoscaling", "v1")
