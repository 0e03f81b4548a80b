"""Actions of people: faults, chaos, apply, scale, delete."""

from typing import Any

from pydantic import TypeAdapter, ValidationError

from orrery.kernel import localized
from orrery.kernel.faults import FAULTS, BadArgument, find_fault
from orrery.records.actions import (
    Accepted,
    ApplyReply,
    ApplyRequest,
    ApplyResult,
    ChaosRequest,
    DeleteRequest,
    FaultRequest,
    RepeatRequest,
    ScaleRequest,
)
from orrery.records.texts import localize
from orrery.runner.api.routes import Routes
from orrery.runner.clients import outside_clock
from orrery.runner.contents import returns
from orrery.runner.pasted_documents import read_before, read_objects
from orrery.runner.process.demo import add_shop
from orrery.runner.process.live_run import ANSWER_S, LiveRun
from orrery.runner.process.promises import Promise
from orrery.runner.refusals import HttpReply, Refusal

OK, ACCEPTED = 200, 202
LENIENT: dict[str | None, TypeAdapter[Any]] = {
    "time": TypeAdapter(float), "share": TypeAdapter(float), "flag": TypeAdapter(bool),
}


routes = Routes()


@routes.post("/fault")
def fault(request: FaultRequest, live_run: LiveRun) -> Accepted:
    """Injects a fault, or repairs one.

    Put the arguments next to the name, as in `{"fault": "crash-host", "host": "worker-1"}`. GET /api/faults lists all
    faults and their arguments.
    """
    if live_run.player is not None:
        live_run.player.interrupt()
    try:
        flow = live_run.actions.fault(request.fault, **fault_arguments(request))
    except BadArgument as error:
        raise Refusal(422, error.args[0], error.argument) from None
    live_run.poke()
    return Accepted(flow=flow)


@routes.post("/chaos")
def chaos(request: ChaosRequest, live_run: LiveRun) -> Accepted:
    """Starts or stops random faults."""
    flow = live_run.actions.chaos(on=request.on, seed=request.seed, wild=request.wild)
    live_run.poke()
    return Accepted(flow=flow)


@routes.post("/repeat")
def repeat(request: RepeatRequest, live_run: LiveRun) -> Accepted:
    """Schedules faults and drains, each after its delay."""
    if live_run.player is not None:
        live_run.player.interrupt()
    try:
        live_run.trials.repeat(request.steps)
    except BadArgument as error:
        raise Refusal(422, error.args[0], error.argument) from None
    live_run.poke()
    return Accepted(flow=0)


@routes.post("/apply")
@returns(ApplyReply)
async def apply(request: ApplyRequest, live_run: LiveRun) -> HttpReply:
    """Applies objects, as `kubectl apply` does.

    It waits up to 20 seconds for the cluster. If `results` is empty, `message` says why.

    202: The clock is paused. The action takes effect when the run resumes.
    """
    documents = read_objects(request.text)
    outside_clock.note_content(live_run, request.text)
    return await _results(live_run, live_run.actions.apply(documents, read_before(request.before, documents)))


@routes.post("/shop")
@returns(ApplyReply)
async def shop(live_run: LiveRun) -> HttpReply:
    """Applies the demo shop.

    It waits up to 20 seconds for the cluster. If `results` is empty, `message` says why.

    202: The clock is paused. The action takes effect when the run resumes.
    """
    return await _results(live_run, add_shop(live_run))


@routes.post("/scale")
@returns(ApplyReply)
async def scale(request: ScaleRequest, live_run: LiveRun) -> HttpReply:
    """Sets the number of a Deployment's replicas.

    It waits up to 20 seconds for the cluster. If `results` is empty, `message` says why.

    202: The clock is paused. The action takes effect when the run resumes.
    """
    flow = live_run.actions.scale(request.namespace, request.name, request.replicas)
    return await _results(live_run, flow)


@routes.post("/delete")
@returns(ApplyReply)
async def delete(request: DeleteRequest, live_run: LiveRun) -> HttpReply:
    """Deletes an object.

    It waits up to 20 seconds for the cluster. If `results` is empty, `message` says why.

    202: The clock is paused. The action takes effect when the run resumes.
    """
    flow = live_run.actions.delete(request.resource, request.namespace, request.name)
    return await _results(live_run, flow)


async def _results(live_run: LiveRun, flow: int) -> HttpReply:
    """Waits for the results of an action. If there are none yet, the message says why. With a paused clock the status
    is 202, and it waits only if a page shows the run, because somebody may step on."""
    answered: Promise[list[ApplyResult]] = Promise()
    live_run.actions.on_results(flow, answered.resolve)
    live_run.poke()
    if live_run.is_playing or live_run.audience.viewers:
        await live_run.timers.within(ANSWER_S, answered, [])
    if answered.done:
        return HttpReply(ApplyReply(flow=flow, results=tuple(answered.result())).model_dump_json().encode())
    message = localized(
        "the cluster has not responded yet: the action is recorded and may still take effect",
    ) if live_run.is_playing else localized(
        "the clock is paused: the action is recorded and will take effect when the run resumes",
    )
    reply = ApplyReply(flow=flow, results=(), message=localize(message))
    return HttpReply(reply.model_dump_json().encode(), status=OK if live_run.is_playing else ACCEPTED)


def fault_arguments(request: FaultRequest) -> dict[str, Any]:
    """The arguments that the fault takes; what only other faults take is left out."""
    takes = {argument.request_name: argument.kind for argument in find_fault(request.fault).parameters}
    known = {argument.request_name for fault in FAULTS.values() for argument in fault.parameters}
    given = {name: value for name, value in (request.model_extra or {}).items() if value is not None}
    return {name: _typed(takes.get(name), value) for name, value in given.items() if name in takes or name not in known}


def _typed(kind: str | None, value: Any) -> Any:
    """Shell scripts send numbers and flags as text, such as "5" or "true"."""
    if not isinstance(value, str) or kind not in LENIENT:
        return value
    try:
        return LENIENT[kind].validate_python(value)
    except ValidationError:
        return value
