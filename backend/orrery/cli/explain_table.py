"""Prints decisions as tables: the results of each plugin for each node, the scores, the reason, causes and fixes.

Tables are a hundred columns wide. Styles are added after widths are computed; `click.echo` removes them if the output
is not a terminal.
"""

import textwrap
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

import click

from orrery.scheduler.decision import Decision, Preemption
from orrery.scheduler.explainer.cluster import OfflineCluster
from orrery.scheduler.explainer.decisions import PodDecision
from orrery.scheduler.node_verdict import NodeVerdict, PluginScore
from orrery.scheduler.remedies.fix import Fix
from orrery.scheduler.reporting.describe import common_end
from orrery.scheduler.state.nodeinfo import PodInfo

WIDTH = 100
INDENT = "  "
NODE_WIDTH = 26
NAME_WIDTH = 14
MAX_ROWS = 16
GROUPED_FROM = 3
SHORT = {
    "NodeUnschedulable": "Cordon", "NodeName": "Name", "TaintToleration": "Taints", "NodeAffinity": "Affinity",
    "NodePorts": "Ports", "NodeResourcesFit": "Fit", "VolumeRestrictions": "VolUse", "NodeVolumeLimits": "VolMax",
    "VolumeBinding": "VolBind", "VolumeZone": "VolZone", "PodTopologySpread": "Spread", "InterPodAffinity": "PodAff",
    "DynamicResources": "Devices",
    "NodeResourcesBalancedAllocation": "Balance", "ImageLocality": "Image",
}
WHY_NOT = {
    "budget-violations": "violates more budgets", "highest-priority": "evicts a higher-priority Pod",
    "priority-sum": "a higher sum of priorities", "victim-count": "more victims",
    "start-time": "evicts Pods that started earlier", "order": "equal, but later in the list",
}
"""The criterion by which a node lost to the one where Pods are evicted."""


@dataclass(frozen=True, slots=True)
class Symbols:
    """Symbols for terminals with Unicode."""

    yes: str = "✓"
    no: str = "✗"
    to: str = "→"
    cut: str = "…"
    times: str = "×"
    dash: str = "—"


class AsciiSymbols(Symbols):
    """Symbols for terminals with only ASCII."""

    def __init__(self) -> None:
        super().__init__("+", "x", "->", "~", "x", "-")


def paragraphs(
    cluster: OfflineCluster, decided_pods: Sequence[PodDecision], signs: Symbols | None = None
) -> Iterator[str]:
    """One text per Pod, each with an empty line after it; for several Pods a summary at the end."""
    used: dict[str, None] = {}
    end = common_end([node["metadata"]["name"] for node in cluster.nodes])
    for number, decided in enumerate(decided_pods, start=1):
        page = _Page(decided, signs or Symbols(), used, end)
        yield "\n".join([*page.lines(number, len(decided_pods)), ""])
    if len(decided_pods) > 1:
        yield "\n".join(_summary(decided_pods, signs or Symbols(), end))
    if used:
        scored = any(node.total is not None for decided in decided_pods for node in decided.decision.nodes)
        yield click.style("\n".join(_legend(used, end, several=len(decided_pods) > 1, scored=scored)), dim=True)


class _Page:
    """The output for one Pod."""

    def __init__(self, decided: PodDecision, signs: Symbols, used: dict[str, None], end: str) -> None:
        self.decision = decided.decision
        self.pod = decided.pod
        self.decided = decided
        self.signs = signs
        self.used = used
        self.end = end

    def _short_of(self, text: str) -> str:
        """The text with short node names."""
        return text.replace(self.end, "")

    def lines(self, number: int, of: int) -> Iterator[str]:
        decision = self.decision
        yield self._heading(number, of)
        yield from _wrapped(self._short_of(decision.document()["why"]), INDENT)
        looked_at = [node for node in decision.nodes if node.filters]
        if looked_at:
            yield ""
            yield from self._filters(looked_at)
        scored = [node for node in decision.nodes if node.total is not None]
        if scored:
            yield ""
            yield from self._scores(sorted(scored, key=lambda node: -(node.total or 0)))
        if decision.preemption is not None:
            yield ""
            yield from self._evictions(decision.preemption)
        if decision.causes:
            yield ""
            yield click.style(f"{INDENT}CAUSES", bold=True)
            for cause in decision.causes:
                first, *rest = _wrapped(self._short_of(cause.sentence), " " * 5)
                yield from (f"{INDENT} - {first.lstrip()}", *rest)
        if decision.fixes:
            yield ""
            yield from self._fixes(decision.fixes)

    def _heading(self, number: int, of: int) -> str:
        decision, pod, signs = self.decision, self.pod, self.signs
        waiting = _state(decision) if decision.preemption is None else f"evicts for {decision.preemption.node}"
        outcome = self._short_of(decision.selected or waiting)
        right = f"priority {pod.priority:,}" + (f"   {number} of {of}" if of > 1 else "")
        if self.decided.scheduler != "default-scheduler":
            right = f"{self.decided.scheduler}   {right}"
        space = WIDTH - len(pod.key) - len(outcome) - len(right) - len(signs.to) - 2
        colour = "green" if decision.selected else "yellow" if decision.preemption else "red"
        left = f"{click.style(pod.key, bold=True)} {signs.to} {click.style(outcome, fg=colour, bold=True)}"
        if space < 3:  # long names: one below the other
            left = left.replace(f" {signs.to} ", f"\n{INDENT}{signs.to} ")
            space = max(3, WIDTH - len(INDENT) - len(outcome) - len(right) - len(signs.to) - 1)
        return f"{left}{' ' * space}{click.style(right, dim=True)}"

    # -- filters

    def _filters(self, nodes: Sequence[NodeVerdict]) -> Iterator[str]:
        skipped = [plugin for point, plugin in self.decision.skipped if point == "Filter"]
        plugins = list(dict.fromkeys(v.plugin for node in nodes for v in node.filters if v.plugin not in skipped))
        rows = self._rows(nodes)
        first = min(NODE_WIDTH, max(len("FILTER"), *(len(label) for label, _ in rows)))
        plugins, passed = self._fitting(plugins, nodes, WIDTH - len(INDENT) - first)
        names = self._short(plugins)
        heads = "".join(f"  {name:^{self._width(name)}}" for name in names)
        yield click.style(f"{INDENT}{'FILTER':{first}}{heads}".rstrip(), bold=True)
        for label, node in rows:
            yield from self._filter_row(_cut(label, first, self.signs), node, plugins, names, first)
        for what, which in (("every node passes: ", passed), ("skipped for this Pod: ", skipped)):
            lines = _wrapped(what + ", ".join(which), INDENT) if which else ()
            yield from (click.style(line, dim=True) for line in lines)

    def _fitting(self, plugins: list[str], nodes: Sequence[NodeVerdict], max_width: int) -> tuple[list[str], list[str]]:
        """The plugins that get columns; and those that do not, because every node passes them and the table would be
        too wide."""
        refusing = [each.plugin for node in nodes for each in node.filters if each.code not in ("Success", "Skip")]
        shown, passed = list(plugins), []
        for plugin in plugins:
            if sum(2 + self._width(SHORT.get(each, each[:NAME_WIDTH])) for each in shown) <= max_width:
                break
            if plugin not in refusing:
                shown.remove(plugin)
                passed.append(plugin)
        return shown, passed

    def _rows(self, nodes: Sequence[NodeVerdict]) -> list[tuple[str, NodeVerdict]]:
        """Nodes that pass, the best first, then the rejected ones; many with the same reason share a row."""
        passed = sorted((node for node in nodes if node.passed), key=lambda node: -(node.total or 0))
        alike: dict[tuple[object, ...], list[NodeVerdict]] = {}
        for node in nodes:
            if not node.passed:
                alike.setdefault((node.filters[-1].plugin, _refusal_text(node)), []).append(node)
        rows = [(self._short_of(node.node), node) for node in passed[:MAX_ROWS]]
        if len(passed) > MAX_ROWS:
            rows.append((f"and {len(passed) - MAX_ROWS:,} more", passed[-1]))
        for group in alike.values():
            if len(group) >= GROUPED_FROM:
                rows.append((f"{self._short_of(group[0].node)} and {len(group) - 1:,} more", group[0]))
            else:
                rows += [(self._short_of(node.node), node) for node in group]
        return rows

    def _filter_row(
        self, label: str, node: NodeVerdict, plugins: Sequence[str], names: Sequence[str], first: int
    ) -> Iterator[str]:
        verdicts = {verdict.plugin: verdict for verdict in node.filters}
        line, plain = f"{INDENT}{label:{first}}", len(INDENT) + first
        for plugin, name in zip(plugins, names, strict=True):
            verdict, width = verdicts.get(plugin), self._width(name)
            if verdict is not None and verdict.code not in ("Success", "Skip"):
                yield from self._refusal(line, plain, width, _refusal_text(node))
                return
            sign = self.signs.yes if verdict is not None else ""
            cell = f"  {sign:^{width}}"
            line += click.style(cell.rstrip() if plugin == plugins[-1] else cell, fg="green")
            plain += len(cell)
        yield line

    def _refusal(self, line: str, plain: int, width: int, reason: str) -> Iterator[str]:
        """The end of a rejected node's row: the reason, on lines of its own if it is long."""
        mark = "  " + " " * ((width - 1) // 2) + self.signs.no
        text = f"{line}{click.style(mark, fg='red', bold=True)}"
        if plain + len(mark) + 2 + len(reason) <= WIDTH:
            yield f"{text}  {click.style(reason, fg='red')}"
            return
        yield text
        yield from (click.style(each, fg="red") for each in _wrapped(reason, INDENT * 2))

    # -- scores

    def _scores(self, nodes: Sequence[NodeVerdict]) -> Iterator[str]:
        shown = nodes[:MAX_ROWS]
        plugins = [each.plugin for each in nodes[0].scores]
        weights = [each.weight for each in nodes[0].scores]
        heads = [
            name if weight == 1 else f"{name}{self.signs.times}{weight}"
            for name, weight in zip(self._short(plugins), weights, strict=True)
        ]
        first = min(NODE_WIDTH, max(len("SCORE"), *(len(self._short_of(node.node)) for node in shown)))
        for raw in (True, False):
            cells = [[_cell(each, raw=raw) for each in node.scores] for node in shown]
            widths = [max(len(head), *(len(row[place]) for row in cells)) for place, head in enumerate(heads)]
            if len(INDENT) + first + 9 + sum(2 + width for width in widths) <= WIDTH:
                break
        else:
            heads = [head[: max(3, *(len(row[place]) for row in cells))] for place, head in enumerate(heads)]
            widths = [max(len(head), *(len(row[place]) for row in cells)) for place, head in enumerate(heads)]
        titles = "".join(f"  {head:>{width}}" for head, width in zip(heads, widths, strict=True))
        yield click.style(f"{INDENT}{'SCORE':{first}}  {'TOTAL':>7}{titles}", bold=True)
        for node, row in zip(shown, cells, strict=True):
            won = node.node == self.decision.selected
            values = "".join(f"  {cell:>{width}}" for cell, width in zip(row, widths, strict=True))
            head = f"{_cut(self._short_of(node.node), first, self.signs):{first}}  {node.total or 0:>7,}"
            yield f"{INDENT}{click.style(head, fg='green', bold=True) if won else head}{values}"
        if len(nodes) > len(shown):
            rest = f"{INDENT}and {len(nodes) - len(shown):,} more with {shown[-1].total:,} or less"
            yield click.style(rest, dim=True)

    # -- who has to go

    def _evictions(self, preemption: Preemption) -> Iterator[str]:
        yield click.style(f"{INDENT}EVICTS  the cheapest way to make room", bold=True)
        rows = [(preemption.node, "", preemption.victims, preemption.budget_violations)]
        others = [each for each in preemption.candidates if each.node != preemption.node]
        rows += [(each.node, each.why_not, each.victims, each.budget_violations) for each in others[:MAX_ROWS]]
        rows = [(self._short_of(node), why_not, victims, violations) for node, why_not, victims, violations in rows]
        first = min(NODE_WIDTH, max(len(node) for node, *_ in rows))
        for node, why_not, victims, violations in rows:
            names = ", ".join(f"{victim.pod} ({victim.priority:,})" for victim in victims) or "nobody"
            text = names + (f"; against {violations} budgets" if violations > 1 else "; violates a budget" * violations)
            text += f" {self.signs.dash} not chosen: {WHY_NOT.get(why_not, why_not)}" if why_not else ""
            label = f"{_cut(node, first, self.signs):{first}}  "
            lines = textwrap.wrap(text, WIDTH - len(INDENT) - len(label), break_on_hyphens=False)
            yield f"{INDENT}{label if why_not else click.style(label, fg='yellow', bold=True)}{lines[0]}"
            yield from (f"{INDENT}{' ' * len(label)}{line}" for line in lines[1:])
        if preemption.reprieved:
            spared = ", ".join(victim.pod for victim in preemption.reprieved)
            yield from _wrapped(f"may stay: {spared}", INDENT)

    # -- what would help

    def _fixes(self, fixes: Iterable[Fix]) -> Iterator[str]:
        yield click.style(f"{INDENT}FIXES  each one was tested and works", bold=True)
        for number, fix in enumerate(fixes, start=1):
            where = "" if fix.node in fix.sentence else f"  {self.signs.to} {fix.node}"
            lines = list(_wrapped(self._short_of(f"{fix.sentence}{where}"), " " * 5))
            yield f"{INDENT}{number:>2} {lines[0].lstrip()}"
            yield from lines[1:]
            yield from (click.style(f"{' ' * 7}$ {each}", dim=True) for each in fix.commands)

    def _short(self, plugins: Iterable[str]) -> list[str]:
        names = list(plugins)
        self.used.update(dict.fromkeys(name for name in names if name in SHORT))
        return [SHORT.get(name, name[:NAME_WIDTH]) for name in names]

    @staticmethod
    def _width(name: str) -> int:
        return max(3, len(name))


def _state(decision: Decision) -> str:
    return "pending" if decision.admitted else "refused"


def _cell(score: PluginScore, *, raw: bool) -> str:
    return f"{score.weighted:,} ({score.raw:,})" if raw and score.raw != score.normalized else f"{score.weighted:,}"


def _refusal_text(node: NodeVerdict) -> str:
    """The reasons of the rejection, with the taints: Kubernetes' message does not name them."""
    last = node.filters[-1]
    taints = [
        str(dict(each.arguments).get("taint", "not Ready")) for each in node.remedies
        if each.plugin == "TaintToleration" and each.kind in ("tolerate", "relieve", "recover")
    ]
    reasons = ", ".join(last.reasons)
    unnamed = last.plugin == "TaintToleration" and "{" not in reasons  # before v1.35 it names one
    return f"{reasons}: {', '.join(taints)}" if taints and unnamed else reasons


def _cut(text: str, width: int, signs: Symbols) -> str:
    """The beginning and the end of a long text: node names often differ only at the end."""
    if len(text) <= width:
        return text
    left = (width - len(signs.cut)) // 3
    return text[:left] + signs.cut + text[len(text) - (width - left - len(signs.cut)) :]


def _wrapped(text: str, indent: str) -> Iterator[str]:
    yield from textwrap.wrap(
        text, WIDTH, initial_indent=indent, subsequent_indent=indent, break_on_hyphens=False, break_long_words=False
    )


# -- all of them


def _legend(used: Iterable[str], end: str, *, several: bool, scored: bool) -> Iterator[str]:
    if several:
        yield ""
    if end:
        yield from _wrapped(f"All node names share this suffix, which is omitted: {end}", "")
    if scored:
        yield "Scores are weighted. The raw score is in brackets if it differs from the normalized one."
    line = ""
    for each in (f"{SHORT[name]} = {name}" for name in used):
        if line and len(line) + 3 + len(each) > WIDTH:
            yield line
            line = ""
        line += f"   {each}" if line else each
    yield line


def _summary(decided_pods: Sequence[PodDecision], signs: Symbols, end: str) -> Iterator[str]:
    placed = sum(1 for decided in decided_pods if decided.decision.selected is not None)
    evicting = sum(1 for decided in decided_pods if decided.decision.preemption is not None)
    refused = sum(1 for decided in decided_pods if not decided.decision.admitted)
    words = [f"{placed:,} scheduled", f"{len(decided_pods) - placed - evicting - refused:,} pending"]
    if refused:
        words.append(f"{refused:,} rejected")
    if evicting:
        words.insert(1, f"{evicting:,} evicting others")
    yield click.style(f"{len(decided_pods):,} Pods, in queue order: {', '.join(words)}", bold=True)
    key_width = min(44, max(len(decided.pod.key) for decided in decided_pods))
    for number, decided in enumerate(decided_pods, start=1):
        key = f"{_cut(decided.pod.key, key_width, signs):{key_width}}"
        yield f"{number:>4}  {key}  {_outcome(decided.decision, decided.pod, signs, WIDTH - key_width - 8, end)}"


def _outcome(decision: Decision, pod: PodInfo, signs: Symbols, max_width: int, end: str) -> str:
    """The Pod's node; for a pending Pod the first fix."""
    if decision.selected is not None:
        return f"{pod.priority:>7,}  {signs.to} {click.style(decision.selected.removesuffix(end), fg='green')}"
    if decision.preemption is not None:
        node, victims = decision.preemption.node, len(decision.preemption.victims)
        return f"{pod.priority:>7,}  {signs.to} {click.style(node.removesuffix(end), fg='yellow')}, evicting {victims}"
    advice = decision.fixes[0].sentence.replace(end, "") if decision.fixes else ""
    text = f"{pod.priority:>7,}  {signs.dash} {click.style(_state(decision), fg='red')}"
    return f"{text}  {_begun(advice, max_width - len('  1,000  - pending  '), signs)}".rstrip()


def _begun(text: str, width: int, signs: Symbols) -> str:
    """As much of a sentence as fits."""
    return text if len(text) <= width else f"{text[: width - len(signs.cut)].rstrip()}{signs.cut}"
