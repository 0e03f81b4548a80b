"""POST /api/explain: scheduling decisions about objects that a user gives. No run is looked at or changed.

The request: ``{"objects": TEXT, "config": TEXT, "scheduler": NAME, "documents": true}``. ``objects`` is YAML or JSON,
several documents and Lists too, as ``kubectl get -o yaml`` prints them; ``config`` a KubeSchedulerConfiguration, empty
for Kubernetes' default; ``scheduler`` names the one whose Pods are decided, empty for all. The answer is an
``ExplainReply``; its ``pods`` are for programs (``_document``) and are left out where ``documents`` is false.

Input that cannot be read is a 422 whose ``field`` is ``objects``, ``config`` or ``scheduler``. Bytes, objects, Pods,
listed nodes and seconds are limited; the warnings say what was cut for that.
"""

import time
from collections.abc import Mapping
from dataclasses import asdict
from typing import Annotated, Any

import orjson
from pydantic import BaseModel, ConfigDict, Field

from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.machinery.objects import name_of
from orrery.records.scheduling import ExplainedPod, ExplainReply
from orrery.run.facts.scheduling.decisions import explained_pod
from orrery.runner.api.routes import Routes
from orrery.runner.contents import returns
from orrery.runner.refusals import HttpReply, Refusal
from orrery.scheduler.explainer.cluster import ObjectError, read_cluster
from orrery.scheduler.explainer.decisions import ExplainOptions, PodDecision, decide_pending
from orrery.scheduler.explainer.parsing import parse_objects
from orrery.scheduler.explainer.problems import problems_of
from orrery.scheduler.explainer.profiles import ExplainedProfile, configuration, profiles_of, with_scheduler
from orrery.scheduler.remedies.kinds import is_advice
from orrery.scheduler.reporting.describe import common_end
from orrery.scheduler.reporting.document import document_of
from orrery.scheduler.reporting.excerpt import excerpt, summary_of

MAX_TEXT = 4 << 20
MAX_VALUES = 500_000
MAX_OBJECTS = 20_000
MAX_PODS = 500
MAX_ROWS = 20_000
WALL_S = 8.0
FIXES_S = 5.0


class ExplainRequest(BaseModel):
    """The body of POST /api/explain."""

    model_config = ConfigDict(extra="forbid")
    objects: Annotated[str, Field(max_length=MAX_TEXT)]
    config: Annotated[str, Field(max_length=MAX_TEXT)] = ""
    scheduler: Annotated[str, Field(max_length=253)] = ""
    documents: bool = True


routes = Routes()


@routes.post("/explain")
@returns(ExplainReply)
def explain(request: ExplainRequest) -> HttpReply:
    """Explains where the scheduler would place each unscheduled Pod among the given objects.

    `objects` is YAML or JSON, as kubectl prints it. `config` is an optional KubeSchedulerConfiguration. No run is read
    or changed.

    413: There are too many objects.
    503: Too many requests are waiting.
    """
    begun_s = time.monotonic()
    profiles = _profiles(request)
    try:
        objects = parse_objects(request.objects, most=MAX_VALUES)
        if len(objects) > MAX_OBJECTS:
            message = localized(
                "there are {count} objects, but the limit is {most}; 'orrery explain' on the command line has no limit",
                count=f"{len(objects):,}",
                most=f"{MAX_OBJECTS:,}",
            )
            raise Refusal(413, message, "objects")
        cluster = read_cluster(objects)
    except ObjectError as error:
        raise Refusal(422, error_message(error), "objects") from None
    for extender in configuration(request.config if request.config.strip() else None).extenders:
        cluster.warn(
            f"The extender at {extender.url_prefix} is ignored here; 'orrery explain' on the command line calls it."
        )
    late = begun_s + FIXES_S
    options = ExplainOptions(profiles, clock=time.perf_counter_ns, out_of_time=lambda: time.monotonic() > late)
    decisions: list[ExplainedPod] = []
    documents: list[dict[str, Any]] = []
    rows = MAX_ROWS
    pending = len(cluster.pending)
    for decided in decide_pending(cluster, options, request.scheduler or None):
        if len(decisions) == MAX_PODS or rows <= 0 or time.monotonic() - begun_s > WALL_S:
            cluster.warn(
                f"Only the first {len(decisions):,} of {pending:,} unscheduled Pods were evaluated before the time or "
                "size limit was reached.",
            )
            break
        profile = profiles.get(decided.scheduler)
        problems = problems_of(decided.pod, cluster.wrong_values.get(decided.pod.uid, ()))
        explained = explained_pod(
            decided.pod, decided.decision, profile.framework if profile is not None else None, problems
        )
        decisions.append(explained)
        if request.documents:
            documents.append(_document(decided, explained))
        rows -= len(explained.nodes)
    if time.monotonic() > late and any(each.selected is None for each in decisions):
        cluster.warn("There was not enough time to try all fixes for the last Pods.")
    reply = ExplainReply(
        decisions=tuple(decisions), pods=tuple(documents), warnings=tuple(cluster.warnings),
        name_end=common_end([name_of(node) for node in cluster.nodes]),
    )
    return HttpReply(orjson.dumps(reply.model_dump(), option=orjson.OPT_NON_STR_KEYS))


def _profiles(request: ExplainRequest) -> Mapping[str, ExplainedProfile]:
    try:
        profiles = profiles_of(request.config if request.config.strip() else None)
    except ValueError as error:
        raise Refusal(422, error_message(error), "config") from None
    if not request.scheduler:
        return profiles
    try:
        return with_scheduler(profiles, request.scheduler, configured=bool(request.config.strip()))
    except ValueError as error:
        raise Refusal(422, str(error), "scheduler") from None


def _document(decided: PodDecision, explained: ExplainedPod) -> dict[str, Any]:
    """What ``orrery explain -o json`` prints, and more: the format for programs. All that is about nodes covers those
    that are listed, ``refusals`` all of them."""
    decision, pod = decided.decision, decided.pod
    listed = excerpt(decision.nodes, summary_of(decision.nodes), decision.selected)
    same = explained.model_dump(include={
        "priority", "gates", "failed", "refused_by", "all_nodes", "feasible", "tied", "problems", "refusals", "timings",
        "weights",
    })
    return {
        **document_of(decision, listed),
        **same,
        "preemption": asdict(decision.preemption) if decision.preemption is not None else None,
        "fixes": [{**fix.document(), "edits": [asdict(edit) for edit in fix.edits]} for fix in decision.fixes],
        "uid": pod.uid,
        "scheduler": decided.scheduler,
        "priority_class": pod.spec.get("priorityClassName") or "",
        "requests": {each.resource: each.amount for each in explained.requests},
        "constraints": [[each.field, each.text] for each in explained.constraints],
        "nominated": decision.nominated or "",
        "remedies": {
            node.node: [{"plugin": each.plugin, "kind": each.kind, "arguments": dict(each.arguments)}
                        for each in node.remedies]
            for node in listed if node.remedies and is_advice(node.remedies)
        },
        "listed_nodes": len(listed),
        "filters": [each.plugin for each in explained.filters],
        "scorers": list(explained.weights),
        "skipped": {
            point: [plugin for where, plugin in decision.skipped if where == point] for point in ("Filter", "Score")
        },
    }
