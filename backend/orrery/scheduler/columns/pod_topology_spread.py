"""PodTopologySpread in columns: the number of matching Pods in each domain, as running sums."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any

import numpy as np
from numpy.typing import NDArray

from orrery.machinery.workloads.tolerations import NO_EXECUTE, NO_SCHEDULE, in_effect
from orrery.scheduler.columns.column import ALL, NOTHING, FilterColumn, PluginColumns, ScoreColumn
from orrery.scheduler.columns.pod_groups import PodGroups
from orrery.scheduler.columns.selection import matching, tolerated
from orrery.scheduler.columns.table import Codes, Ints, Mask, Table
from orrery.scheduler.framework import MAX_NODE_SCORE, Status, unresolvable, unschedulable
from orrery.scheduler.plugins.pod_topology_spread import NO_LABEL, REASON, PodTopologySpread
from orrery.scheduler.pod_requirements.spreading import HOSTNAME, MUST, SHOULD, Constraint, constraints_of
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

_MAX_PATTERNS = 16


class _Rule:
    """One constraint: the domain of each row, the nodes that count, and the number of matching Pods in each domain.

    Nodes without the label form the domain of the empty value, as in Kubernetes. If all labels are required, they do
    not count.
    """

    def __init__(self, rule: Constraint, pod: PodInfo, table: Table, counting: Mask, *, by_row: bool = False) -> None:
        self.rule = rule
        self.namespace = pod.namespace
        self.label: Codes = table.label(rule.key)
        self.there: Mask = self.label.codes > 0
        self.by_row = by_row
        included = counting.copy()
        if not by_row and rule.honor_affinity:
            included &= matching(table, pod.spec)
        if not by_row and rule.honor_taints:
            included &= tolerated(table, in_effect(pod.tolerations, rule.compares), (NO_SCHEDULE, NO_EXECUTE))
        self.included = np.ones(len(table.nodes), np.bool_) if by_row else included
        self.counts: Ints = np.zeros(len(table.nodes) if by_row else len(self.label.values), np.int64)
        self.self_match = int(rule.selector.matches(pod.labels))
        self.codes: Ints = self.label.codes.astype(np.int64)
        self.places: Ints = np.arange(len(table.nodes)) if by_row else self._places()
        self.domains: Ints = self.domains_of(included).nonzero()[0]
        self.fewest = self.lowest = self.limit = 0
        self.unsettled = True  # the domains with too many Pods may have changed

    def _places(self) -> Ints:
        empty = self.label.places.get("", 0)
        return np.where(self.there, self.codes, empty) if empty else self.codes

    def domains_of(self, rows: Mask) -> Mask:
        """The domains of these rows."""
        found = np.zeros(len(self.counts), np.bool_)
        found[self.places[rows]] = True
        return found

    def counts_as(self, pod: PodInfo) -> bool:
        """Whether that Pod matches."""
        selector = self.rule.selector
        if selector.is_empty or pod.namespace != self.namespace or pod.is_deleting:
            return False
        return selector.matches(pod.labels)

    def add(self, rows: dict[int, int]) -> None:
        """Adds this many Pods on each of the rows."""
        where = np.fromiter(rows.keys(), np.int64, len(rows))
        more = np.fromiter(rows.values(), np.int64, len(rows)) * self.included[where]
        np.add.at(self.counts, self.places[where], more)

    def add_one(self, row: int, more: int) -> None:
        """One Pod more or less on that row. The minimum stays while any of the ``lowest`` domains is left."""
        place = self.places.item(row)
        before = self.counts.item(place)
        after = self.counts[place] = before + more
        self.lowest -= before <= self.fewest
        if more < 0 or not self.lowest or before <= self.limit < after:
            self.unsettled = True

    def too_many(self) -> Mask:
        """The domains with too many more Pods than the one with the fewest."""
        counts, rule = self.counts, self.rule
        there = counts[self.domains]
        few = len(there) < rule.min_domains or not len(there)
        self.fewest = 0 if few else int(there.min())
        self.lowest = -1 if few else int(np.count_nonzero(there == self.fewest))
        self.limit = rule.max_skew + self.fewest - self.self_match
        self.unsettled = False
        return counts > self.limit


class _Rules:
    """The constraints of one Pod, updated as Pods are added and deleted."""

    def __init__(self, plugin: PodTopologySpread, action: str, table: Table) -> None:
        self.plugin = plugin
        self.action = action
        self.table = table
        self.rules: list[_Rule] = []
        self._read: list[Constraint] | None = None
        self._selectors: object = None
        self._landscape = -1
        self._seen = 0
        self._kinds: list[tuple[_Rule, ...]] = []
        self._population: PodGroups | None = None

    def refresh(self, pod: PodInfo, snapshot: Snapshot, strict: bool, by_row: Sequence[str] = ()) -> bool:
        """Whether anything changed."""
        changed = False
        if self._selectors is not snapshot.selectors:
            self._selectors = snapshot.selectors
            read = constraints_of(pod, snapshot.selectors, self.plugin.defaults, self.action, self.plugin.compares)
            if read != self._read:
                self._read, self._landscape = read, -1
        if self._landscape != self.table.label_version:
            self._landscape = self.table.label_version
            self._recount(pod, strict, by_row)
            changed = True
        return self._follow() or changed

    def _recount(self, pod: PodInfo, strict: bool, by_row: Sequence[str]) -> None:
        table, read = self.table, self._read or []
        self.rules, self._kinds = [], []
        if not read:
            return
        counting = np.ones(len(table.nodes), np.bool_)
        for each in read if strict else ():
            counting &= table.label(each.key).codes > 0
        self.counting = counting
        self.rules = [_Rule(each, pod, table, counting, by_row=each.key in by_row) for each in read]
        self._population = pod_groups = table.pod_groups("pods")
        self._seen = len(pod_groups.log)
        for group, rows in enumerate(pod_groups.rows):
            for rule in self._counted_by(pod_groups, group) if rows else ():
                rule.add(rows)

    def _counted_by(self, pod_groups: PodGroups, group: int) -> tuple[_Rule, ...]:
        kinds = self._kinds
        while len(kinds) <= group:
            specimen = pod_groups.examples[len(kinds)]
            kinds.append(tuple(rule for rule in self.rules if rule.counts_as(specimen)))
        return kinds[group]

    def _follow(self) -> bool:
        pod_groups = self._population
        if not self.rules or pod_groups is None or self._seen == len(pod_groups.log):
            return False
        changed = False
        for row, group, more in pod_groups.log[self._seen :]:
            for rule in self._counted_by(pod_groups, group):
                if rule.included[row]:
                    rule.add_one(row, more)
                    changed = True
        self._seen = len(pod_groups.log)
        return changed


class _Filter(FilterColumn):
    def __init__(self, table: Table, plugin: PodTopologySpread) -> None:
        super().__init__(table)
        self.rules = _Rules(plugin, MUST, table)
        self._over: tuple[bytes, ...] = ()
        self._rules: list[_Rule] | None = None  # from the last update; new after every change of labels
        self._known: dict[tuple[bytes, ...], NDArray[np.int16]] = {}

    def update(self, pod: PodInfo, snapshot: Snapshot, rows: list[int]) -> int:
        if not self.rules.refresh(pod, snapshot, strict=True):
            return NOTHING
        rules = self.rules.rules
        self.skips = not rules
        renewed = self._rules is not rules
        if not renewed and not any(rule.unsettled for rule in rules):
            return NOTHING
        over = [rule.too_many() for rule in rules]
        seen = tuple([each.tobytes() for each in over])
        if seen == self._over and not renewed:
            return NOTHING
        self._over, self._rules = seen, rules
        if renewed or len(self._known) >= _MAX_PATTERNS:
            self._known.clear()
        known = self._known.get(seen)  # the same few results alternate
        if known is None:
            known = self._known[seen] = self._refusals_of(over)
        self.codes = known
        return ALL

    def _refusals_of(self, over: list[Mask]) -> NDArray[np.int16]:
        """The rejection of each row, given the domains with too many Pods for each constraint."""
        no_label, refused = self.code_of(unresolvable(NO_LABEL)), self.code_of(unschedulable(REASON))
        found = np.zeros(len(self.table.nodes), np.int16)
        for rule, bad in zip(reversed(self.rules.rules), reversed(over), strict=True):
            codes = np.where(bad, refused, 0).astype(np.int16)
            codes[0] = no_label
            rule_codes = codes.take(rule.codes)
            found = np.where(rule_codes != 0, rule_codes, found)
        return found


class _Score(ScoreColumn):
    def __init__(self, table: Table, plugin: PodTopologySpread, pod: PodInfo) -> None:
        super().__init__(table)
        self.rules = _Rules(plugin, SHOULD, table)
        self.strict = bool(pod.spec.get("topologySpreadConstraints")) or not plugin.has_system_defaults
        self.half = 0.5 if plugin.rounded else 0.0
        self.normalized = np.zeros(len(table.nodes), np.int64)
        self._landscape = -1
        self._counted: Mask = np.zeros(0, np.bool_)
        self._scaled = b""
        self._raw: Ints | None = None

    def update(self, pod: PodInfo, snapshot: Snapshot, rows: list[int], feasible: Mask, moved: bool) -> int:
        changed = self.rules.refresh(pod, snapshot, self.strict, (HOSTNAME,))
        rules = self.rules.rules
        self.skips = not rules
        if self.skips or not (changed or moved):
            return ALL if changed else NOTHING
        if self.strict and len(rules) == 1 and not rules[0].by_row:
            return self._by_domain(rules[0], feasible, moved)
        counted = feasible & self.rules.counting
        total = np.zeros(len(self.table.nodes), np.float64)
        for rule in rules:
            weight = math.log(_size(rule, counted) + 2)
            worth = rule.counts * weight + (rule.rule.max_skew - 1)
            if rule.by_row:
                total += np.where(rule.there, worth, 0.0)
            else:
                worth[0] = 0.0
                total += worth[rule.label.codes]
        self._raw = None
        self.raw[:] = np.floor(total + self.half)
        self.normalized[:] = _scaled(self.raw, counted)
        if self.strict:
            ignored = ~self.rules.counting
            self.raw[ignored] = 0
            self.normalized[ignored] = 0
        return ALL

    def _by_domain(self, rule: _Rule, feasible: Mask, moved: bool) -> int:
        """With one constraint, all rows of a domain have the same score."""
        relabelled = self._landscape != self.table.label_version
        if moved or relabelled:
            self._landscape = self.table.label_version
            self._counted = rule.domains_of(feasible & self.rules.counting)
        weight = math.log(int(np.count_nonzero(self._counted)) + 2)
        raw = np.floor(rule.counts * weight + (rule.rule.max_skew - 1) + self.half).astype(np.int64)
        scaled = _scaled(raw, self._counted)
        raw[0] = scaled[0] = 0  # where the label is missing
        self._raw = raw
        before, self._scaled = self._scaled, scaled.tobytes()
        if self._scaled == before and not relabelled:
            return NOTHING
        self.normalized = scaled.take(rule.codes)
        return ALL

    def finish(self) -> None:
        if self._raw is not None:
            self._raw.take(self.rules.rules[0].codes, out=self.raw, mode="clip")
            self._raw = None


def _scaled(raw: Ints, counted: Mask) -> Ints:
    """The fewer matching Pods, the better: scaled between the highest and the lowest score of the rows that count."""
    known = raw[counted]
    highest, lowest = (int(known.max()), int(known.min())) if len(known) else (0, 0)
    if not highest:
        return np.full(len(raw), MAX_NODE_SCORE)
    return MAX_NODE_SCORE * (highest + lowest - raw) // highest


def _size(rule: _Rule, counted: Mask) -> int:
    """The number of domains of the constraint."""
    if rule.by_row:
        return int(np.count_nonzero(counted))
    return int(np.count_nonzero(rule.domains_of(counted)))


class PodTopologySpreadColumns(PluginColumns):
    plugin = PodTopologySpread

    def filters(self, plugin: Any, pod: PodInfo, table: Table, snapshot: Snapshot) -> FilterColumn | Status | None:
        return _Filter(table, plugin)

    def scores(self, plugin: Any, pod: PodInfo, table: Table, snapshot: Snapshot) -> ScoreColumn | Status | None:
        return _Score(table, plugin, pod)
