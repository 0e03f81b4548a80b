"""Plugins that few Pods concern, those of volumes and devices: they skip the others, and are called node by node."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from orrery.machinery.objects import Document
from orrery.scheduler.columns.column import FilterColumn, PluginColumns, ScoreColumn
from orrery.scheduler.columns.table import Table
from orrery.scheduler.framework import SKIP, Plugin, Status
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot


class SeldomUsed(PluginColumns):
    """``concerns``: whether a Pod with this spec concerns the plugin."""

    def __init__(self, plugin: type[Plugin], concerns: Callable[[Document], bool]) -> None:
        self.plugin = plugin
        self._concerns = concerns

    def filters(self, plugin: Any, pod: PodInfo, table: Table, snapshot: Snapshot) -> FilterColumn | Status | None:
        return None if self._concerns(pod.spec) else SKIP

    def scores(self, plugin: Any, pod: PodInfo, table: Table, snapshot: Snapshot) -> ScoreColumn | Status | None:
        return None if self._concerns(pod.spec) else SKIP
