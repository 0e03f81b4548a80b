"""StorageVersionMigrations."""

from __future__ import annotations

from orrery.machinery.kinds.storageversionmigrations import migrated
from orrery.machinery.resources import STORAGEVERSIONMIGRATIONS
from orrery.terminal.kinds.display import Display
from orrery.terminal.kinds.status_rows import only_conditions
from orrery.terminal.kubectl.describe.generic import describe_generic

DISPLAY = Display(
    STORAGEVERSIONMIGRATIONS, describe=describe_generic, status_rows=only_conditions, summary=migrated,
    controllers=("storage-version-migrator",),
)
