"""The default FlowSchemas and priority levels, and the condition that says whether the level of a schema exists."""

from __future__ import annotations

from functools import partial

from orrery.apiserver.background.reconciling import reconcile
from orrery.apiserver.flow_control.control import FlowControl
from orrery.apiserver.flow_control.matching import level_of
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import Changed
from orrery.machinery.kinds.flowschemas import DANGLING
from orrery.machinery.objects import Document, annotations_of, find_condition, name_of
from orrery.machinery.resources import FLOWSCHEMAS, PRIORITYLEVELCONFIGURATIONS, Resource
from orrery.machinery.serving.flow_control import AUTO_UPDATE, CATCH_ALL, EXEMPT, FLOW_SCHEMAS, PRIORITY_LEVELS
from orrery.machinery.writing.defaults import apply_defaults


def default_objects(now: str) -> list[tuple[Resource, Document]]:
    """What every new cluster has, the levels first."""
    levels = [(PRIORITYLEVELCONFIGURATIONS, level) for level in PRIORITY_LEVELS.values()]
    schemas = [(FLOWSCHEMAS, _with_condition(schema, exists=True, now=now)) for schema in FLOW_SCHEMAS.values()]
    return [*levels, *schemas]


def damaged(cacher: Cacher) -> list[tuple[Resource, str]]:
    """The default objects that are missing, or whose specification is not the default one. That is allowed, except for
    ``exempt`` and ``catch-all``, if the annotation ``apf.kubernetes.io/autoupdate-spec`` is ``false``."""
    found: list[tuple[Resource, str]] = []
    for kind, defaults in ((PRIORITYLEVELCONFIGURATIONS, PRIORITY_LEVELS), (FLOWSCHEMAS, FLOW_SCHEMAS)):
        for name, default in defaults.items():
            stored = cacher.find(kind, "", name)
            if stored is not None:
                own = annotations_of(stored).get(AUTO_UPDATE) == "false" and name not in (EXEMPT, CATCH_ALL)
                if own or stored["spec"] == apply_defaults(kind, {**stored, "spec": default["spec"]})["spec"]:
                    continue
            found.append((kind, name))
    return found


async def follow_changes(registry: ObjectRegistry, control: FlowControl) -> None:
    """Applies changes of schemas and levels, and keeps the condition ``Dangling`` of every schema up to date."""
    kinds = (FLOWSCHEMAS, PRIORITYLEVELCONFIGURATIONS)
    await reconcile(registry.process, registry.cacher, kinds, partial(_update, registry, control))


async def _update(registry: ObjectRegistry, control: FlowControl) -> None:
    control.configure()
    levels = {name_of(level): None for level in registry.cacher.listed(PRIORITYLEVELCONFIGURATIONS)}
    for schema in registry.cacher.listed(FLOWSCHEMAS):
        exists = level_of(schema) in levels
        if (find_condition(schema, DANGLING) or {}).get("status") == ("False" if exists else "True"):
            continue
        new = _with_condition(schema, exists=exists, now=registry.process.timestamp())
        try:
            await registry.storage.replace(FLOWSCHEMAS, "", name_of(schema), schema, new)
        except Changed:
            pass  # another server was faster, or the next event brings the newer version


def _with_condition(schema: Document, *, exists: bool, now: str) -> Document:
    found = "and it exists" if exists else "but there is no such object"
    condition = {
        "type": DANGLING,
        "status": "False" if exists else "True",
        "lastTransitionTime": now,
        "reason": "Found" if exists else "NotFound",
        "message": "This FlowSchema references the PriorityLevelConfiguration object named "
                   f'"{level_of(schema)}" {found}',
    }
    return {**schema, "status": {"conditions": [condition]}}
