"""A scheduling decision: the filter that refused each node, the scores of the others, and their totals."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.records.figures import Bar, Bars, Cell, Figure, Grid, GridRow, Line, Listing, Panel, Stretch, Tone
from orrery.run.words.scheduling import refusal_words, scorer_words
from orrery.scheduler.events import SchedulingDecision
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.scheduling import placing
from orrery.teaching.pictures.things import shortened

MOST_SCORED, MOST_REFUSALS, MOST_PLUGINS = 4, 4, 5


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "pod:UID", and "step:filter", "step:score" or "step:choice" for one part of the decision."""
    uid, step = asked.one("pod"), asked.one("step")
    decision = placing.last_decision(run, uid) if uid else next(
        reversed(run.projections.recent.of(SchedulingDecision)), None)
    if decision is None:
        raise NothingToDraw(localized("There is no recent decision to show. Run a Deployment."))
    pod = placing.pod_title(decision.pod)
    scored = sorted((node for node in decision.nodes if node.total is not None),
                    key=lambda node: (node.node != decision.selected, -(node.total or 0)))[:MOST_SCORED]
    scored.sort(key=lambda node: node.node)
    if decision.failed or not decision.nodes:
        return figure(Panel(body=Listing(lines=(Line(text=shortened(decision.message, 100), tone="bad"),)), title=pod))
    filters = Panel(body=_filters(decision, each_passed=bool(step) or not scored),
                    title=localized("Filters for {pod}", pod=pod))
    if step == "filter" or not scored:
        return figure(filters)
    if step == "score":
        return figure(Panel(body=_scores(scored), title=localized("Scores for {pod}", pod=pod)))
    totals = Panel(body=_totals(decision, scored), title=localized("Totals for {pod}", pod=pod))
    return figure(totals) if step == "choice" else figure(filters, totals)


def _names(first: str, count: int) -> str:
    return shortened(first, 24) + (f" +{count - 1}" if count > 1 else "")


def _filters(decision: SchedulingDecision, *, each_passed: bool) -> Grid:
    """One row for each distinct refusal, and a column for each filter that refused a node, in the filters' order."""
    refusals = []
    for each in sorted(decision.refusals, key=lambda each: -each.nodes)[:MOST_REFUSALS]:
        same = [node for node in decision.nodes if not node.passed
                and (node.filters[-1].plugin, node.filters[-1].reasons) == (each.plugin, each.reasons)]
        refusals += [(min(same, key=lambda node: node.node), each.nodes)] if same else []
    refusals.sort(key=lambda each: len(each[0].filters))
    plugins = list(dict.fromkeys(node.filters[-1].plugin for node, _ in refusals))
    passed = sorted((node for node in decision.nodes if node.passed), key=lambda node: node.node)
    if passed and (not each_passed or decision.feasible > MOST_SCORED):
        fitting = [(passed[0], decision.feasible)]
    else:
        fitting = [(node, 1) for node in passed]
    rows = [
        GridRow(cells=(Cell(text=_names(node.node, count)), *(_verdict(node, plugin) for plugin in plugins), Cell()))
        for node, count in refusals
    ]
    others = sum(each.nodes for each in decision.refusals) - sum(count for _, count in refusals)
    if others > 0:
        more = Cell(text=placing.more(others))
        rows.append(GridRow(cells=(more, *(Cell() for _ in plugins), Cell(tone="bad"))))
    rows += [
        GridRow(tone="ok", cells=(
            Cell(text=_names(node.node, count)), *(Cell(tone="ok") for _ in plugins),
            Cell(text=shared_words.FITS, tone="ok"),
        ))
        for node, count in fitting
    ]
    return Grid(heads=("", *(shortened(plugin, 24) for plugin in plugins), ""), rows=tuple(rows))


def _verdict(node: NodeVerdict, plugin: str) -> Cell:
    """Filters after the one that refused the node did not run."""
    if node.filters[-1].plugin == plugin:
        return Cell(text=refusal_words(node.filters[-1]), tone="bad")
    return Cell(tone="ok" if any(each.plugin == plugin for each in node.filters) else "plain")


def _scorers(nodes: list[NodeVerdict]) -> dict[str, tuple[str, Tone]]:
    """The plugins that gave points, with their words and colours. Those that tell the nodes apart come last."""
    given = dict.fromkeys(score.plugin for node in nodes for score in node.scores if score.weighted)

    def difference(plugin: str) -> int:
        points = [score.weighted for node in nodes for score in node.scores if score.plugin == plugin]
        return max(points) - min(points)

    return {plugin: scorer_words(plugin, place) for place, plugin in enumerate(sorted(given, key=difference))}


def _scores(nodes: list[NodeVerdict]) -> Grid:
    scorers = list(_scorers(nodes).items())[-MOST_PLUGINS:]
    rows = []
    for node in nodes:
        points = {score.plugin: score.normalized for score in node.scores}
        rows.append(GridRow(cells=(Cell(text=shortened(node.node, 24)), *(
            Cell(text=str(points.get(plugin, 0)), share=min(1.0, points.get(plugin, 0) / 100), tone=tone)
            for plugin, (_, tone) in scorers
        ))))
    weights = {score.plugin: score.weight for node in nodes for score in node.scores}
    heads = (localized("{name} ×{weight}", name=name, weight=weights[plugin]) for plugin, (name, _) in scorers)
    return Grid(heads=("", *heads), rows=tuple(rows))


def _totals(decision: SchedulingDecision, nodes: list[NodeVerdict]) -> Bars:
    scorers, rows = _scorers(nodes), []
    for node in nodes:
        points = {score.plugin: score.weighted for score in node.scores}
        stretches, start = [], 0
        for plugin, (name, tone) in scorers.items():
            if points.get(plugin):
                stretches.append(Stretch(start=start, end=start + points[plugin], label=name, tone=tone))
                start += points[plugin]
        wins = node.node == decision.selected
        result = str(node.total)
        if wins and decision.is_restored:
            result = localized("{total} restored", total=result)
        elif wins and decision.ties > 1:
            result = localized("{total} random pick", total=result)
        elif wins:
            result = localized("{total} wins", total=result)
        rows.append(Bar(title=shortened(node.node, 24), stretches=tuple(stretches), address=f"host:{node.node}",
                        result=Line(text=result, tone="ok" if wins else "plain")))
    return Bars(rows=tuple(rows), high=max(1, *(node.total or 0 for node in nodes)))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    latest = {each.uid: each.pod for each in reversed(run.projections.recent.of(SchedulingDecision))}
    for uid, pod in list(latest.items())[:placing.MOST_SUBJECTS]:
        yield f"pod:{uid}", pod


PICTURE = Picture(
    localized("Scheduling decision"),
    localized("See which filters ruled out nodes for a Pod and how the remaining nodes scored."),
    _draw, _subjects,
)
