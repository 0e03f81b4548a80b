"""Writes all stored objects of a kind again, so that they have today's version and encryption.

Of several migrations of one kind the oldest runs first. A CustomResourceDefinition then lists only its present version
in ``status.storedVersions``, and the others can be removed. Source: Kubernetes, pkg/controller/storageversionmigrator.
"""

from __future__ import annotations

from typing import Any

from orrery.controllers.controller import Controller
from orrery.kernel import localized
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.kinds.customresourcedefinitions import stored_version
from orrery.machinery.kinds.storageversionmigrations import FAILED, RUNNING, SUCCEEDED, migrated
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    conditions_of,
    dig,
    meta,
    name_of,
    namespace_of,
    set_condition,
)
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, RESOURCES, STORAGEVERSIONMIGRATIONS, Resource
from orrery.machinery.wire import StatusError

MIGRATING = "StorageMigrating"
_AGAIN = (429, 500, 503, 504)  # answers after which the migration is tried again


class StorageMigrationController(Controller):
    """Keys are kinds: ``deployments.apps``."""

    name = "storage-version-migrator"
    compares = localized("requested migrations vs. completed migrations")
    workers = 1

    def start(self) -> None:
        self._migrations = self.informers.of(STORAGEVERSIONMIGRATIONS)
        self._migrations.add_handlers(self._added, None, self._added)

    def _added(self, migration: Document) -> None:
        self.queue.add(migrated(migration))

    async def sync(self, key: str) -> None:
        waiting = [one for one in self._migrations.cache.list() if migrated(one) == key and not _has_ended(one)]
        for migration in sorted(waiting, key=lambda one: (meta(one).get("creationTimestamp", ""), name_of(one))):
            await self._migrate(key, migration)

    async def _migrate(self, key: str, migration: Document) -> None:
        definition = await self._definition(key)
        kind = next((one for one in RESOURCES if one.group_resource == key), None)
        if definition is not None:
            kind = next(iter(kinds_of(definition)), None)
            message = f"Migration {name_of(migration)} is running"
            await self._mark(definition, "True", "MigrationRunning", message)
        if kind is None:
            await self._write(migration, (FAILED, "StorageVersionMigrationFailed",
                                          "migration encountered unhandled error: unable to obtain GVR from discovery"))
            return
        objects, version = await self.api.list(kind)
        progress = (RUNNING, "StorageVersionMigrationInProgress", f"0/{len(objects)} migrated")
        migration = await self._write(migration, progress, version)
        problem = await self._rewrite(kind, objects)
        ended = (SUCCEEDED, "StorageVersionMigrationSucceeded", "Migration completed")
        if problem:
            ended = FAILED, "StorageVersionMigrationFailed", f"migration encountered unhandled error: {problem}"
        if definition is not None:
            await self._finish(definition, succeeded=not problem)
        await self._write(migration, ended)
        self.acted(
            key, observed=localized("a migration was requested"),
            difference=localized("objects may be stored in an old format"),
            actions=[localized("rewrote the objects ({count} in total)", count=len(objects))],
        )

    async def _rewrite(self, kind: Resource, objects: list[Document]) -> str:
        """Sends each object an empty patch; returns the error that ends the migration."""
        for obj in objects:
            patch = {"apiVersion": kind.api_version, "kind": kind.kind,
                     "metadata": {"resourceVersion": meta(obj)["resourceVersion"]}}
            try:
                await self.api.patch(kind, name_of(obj), patch, namespace_of(obj))
            except StatusError as error:
                if error.code in _AGAIN:
                    raise
                if error.code not in (404, 409):  # otherwise somebody has written or deleted it since
                    return str(error)
        return ""

    async def _write(self, migration: Document, state: tuple[str, str, str], version: str = "") -> Document:
        """Adds a condition; the end of a migration also ends ``Running``."""
        kind, reason, message = state
        now, conditions = self.process.timestamp(), conditions_of(migration)
        if kind != RUNNING:
            completed = {"type": RUNNING, "status": "False", "reason": "MigrationCompleted",
                         "message": "Migration completed"}
            conditions = set_condition(conditions, completed, now)
        conditions = set_condition(
            conditions, {"type": kind, "status": "True", "reason": reason, "message": message}, now
        )
        status = {"resourceVersion": version, **(migration.get("status") or {}), "conditions": conditions}
        new = {**migration, "status": {name: value for name, value in status.items() if value}}
        return await self.api.update(STORAGEVERSIONMIGRATIONS, new, "status")

    # -- custom resources

    async def _definition(self, key: str) -> Document | None:
        try:
            return await self.api.get(CUSTOMRESOURCEDEFINITIONS, key)
        except StatusError as error:
            if error.code == 404:
                return None
            raise

    async def _mark(self, definition: Document, status: str, reason: str, message: str, **more: Any) -> None:
        condition = {"type": MIGRATING, "status": status, "reason": reason, "message": message,
                     "observedGeneration": meta(definition).get("generation")}
        conditions = set_condition(conditions_of(definition), condition, self.process.timestamp())
        patch = {"metadata": {"resourceVersion": meta(definition)["resourceVersion"]},
                 "status": {"conditions": conditions, **more}}
        await self.api.patch(CUSTOMRESOURCEDEFINITIONS, name_of(definition), patch, subresource="status")

    async def _finish(self, before: Document, *, succeeded: bool) -> None:
        now = await self.api.get(CUSTOMRESOURCEDEFINITIONS, name_of(before))
        if not succeeded:
            await self._mark(now, "False", "MigrationFailed", "The migration has failed")
        elif dig(now, "metadata", "generation") != dig(before, "metadata", "generation"):
            why = "but the stored versions have not been updated due to a generation mismatch"
            await self._mark(now, "False", "MigrationSucceeded", f"The migration has succeeded {why}")
        else:
            message = "The migration has succeeded and the stored versions have been updated"
            await self._mark(now, "False", "MigrationSucceeded", message, storedVersions=[stored_version(now)])


def _has_ended(migration: Document) -> bool:
    return condition_is_true(migration, SUCCEEDED) or condition_is_true(migration, FAILED)
