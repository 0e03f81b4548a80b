"""The interface of admission plugins, and the write that they are given."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Container, Mapping
from dataclasses import dataclass, field
from typing import Any

from orrery.apiserver.admission_config import AdmissionConfig
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.extensions.static_manifests import StaticManifests
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.machinery.objects import Document, meta, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.wire import StatusError

CREATE, UPDATE, DELETE, CONNECT = "CREATE", "UPDATE", "DELETE", "CONNECT"


@dataclass(frozen=True, slots=True)
class PluginTools:
    """What the plugins of one server may use. ``static`` has the policies and webhooks from files, ``node_labels`` the
    labels that the cluster's configuration gives to Nodes, ``state`` what plugins remember, by their names."""

    config: AdmissionConfig
    registry: ObjectRegistry
    authorizer: Authorizer
    caller: RemoteCaller
    static: StaticManifests
    node_labels: Container[tuple[str, str]]
    state: dict[str, Any] = field(default_factory=dict)


@dataclass(slots=True)
class Write:
    """One write under admission. ``new`` is None for a deletion, ``old`` for a creation; a plugin may set ``new``.
    For a subresource they are its own documents: a Scale, or the options of ``exec`` (operation CONNECT).
    ``changed``: a webhook changed the object, so that the plugins run ``again``. ``left`` has the object as each
    webhook or policy left it that wants to be asked again. ``version`` is that of the documents, if not the
    request's."""

    tools: PluginTools
    exchange: Exchange
    operation: str
    new: Document | None
    old: Document | None = None
    changed: bool = False
    again: bool = False
    left: dict[tuple[str, ...], Document | None] | None = None
    version: Resource | None = None

    def is_due(self, key: tuple[str, ...]) -> bool:
        """Whether a mutating webhook or policy is asked now: a second time only after changes by others."""
        return not self.again or (self.left is not None and self.left.get(key, self.new) != self.new)

    def note_asked(self, key: tuple[str, ...], settings: Mapping[str, Any]) -> None:
        """Remembers what a mutating webhook or policy has made of the object."""
        if settings.get("reinvocationPolicy") == "IfNeeded":
            self.left = {**(self.left or {}), key: self.new}

    @property
    def cacher(self) -> Cacher:
        """The watch cache, in which plugins look up other objects."""
        return self.tools.registry.cacher

    @property
    def resource(self) -> Resource:
        """The kind in the version of the documents."""
        return self.version or self.exchange.resource

    @property
    def obj(self) -> Document:
        """The object to be stored."""
        assert self.new is not None
        return self.new

    def refusal(self, why: str) -> StatusError:
        """The error with which a plugin refuses this write. Before a name is generated, it has the name's prefix."""
        name = name_of(self.obj) or str(meta(self.obj).get("generateName") or "")
        return StatusError.forbidden(self.exchange.resource, name, why)


@dataclass(frozen=True, slots=True)
class AdmissionPlugin:
    """``handles`` selects the writes that the plugin is called for, by operation and ``pods`` or ``pods/status``.
    ``default``: whether it is on without --enable-admission-plugins. ``needs``: the plural of a kind without whose
    objects the plugin has nothing to do."""

    name: str
    handles: Callable[[str, str], bool]
    admit: Callable[[Write], Awaitable[None]] | None = None
    validate: Callable[[Write], Awaitable[None]] | None = None
    default: bool = True
    needs: str = ""
