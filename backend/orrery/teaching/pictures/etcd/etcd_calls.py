"""Calls of etcd's clients, and the answers."""

from orrery.etcd.requests.kv import DeleteRange, Range, TxnResponse
from orrery.kernel import localized
from orrery.records.figures import Arrow, Box, Figure, Lanes
from orrery.run.facts.etcd.activity import ClientCall
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

MOST_CALLS = 5


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY" (or an object or Pod) for the keys whose last calls are shown."""
    keys = etcd_state.keys_asked(run, asked)
    calls = [call for call in etcd_state.calls(run, asked.since_ns) if _key(call) and (not keys or _key(call) in keys)]
    # An API server reads an object before it changes it.
    calls = [
        call for call, following in zip(calls, [*calls[1:], None], strict=False)
        if not (following and isinstance(call.request, Range) and not isinstance(following.request, Range)
                and (call.client, _key(call)) == (following.client, _key(following)))
    ][-MOST_CALLS:]
    if not calls:
        raise NothingToDraw(localized(
            "There are no recent etcd calls to show. Change an object or type an etcdctl command.",
        ))
    raised = (alarm.alarm for member in etcd_state.members(run) if etcd_state.is_running(member)
              for alarm in member.state.alarms.raised())
    alarms = ", ".join(dict.fromkeys(raised))
    etcd = Box(
        id="etcd", title="etcd", symbol="etcd", tone="bad" if alarms else "green",
        state=etcd_words.alarm(alarms) if alarms else "",
    )
    clients = {_lane(call): etcd_state.client_box(call.client, id=_lane(call)) for call in calls}
    first, *others = clients.values()
    return figure(Lanes(lanes=(first, etcd, *others), arrows=tuple(arrow for call in calls for arrow in _arrows(call))))


def _key(call: ClientCall) -> str:
    if isinstance(call.request, Range):
        return etcd_state.text(call.request.key)
    return next((etcd_state.text(write.key) for write in etcd_state.writes_of(call.request)), "")


def _lane(call: ClientCall) -> str:
    """The API servers share one."""
    return "kube-apiserver" if call.client.endswith("/kube-apiserver") else call.client


def _arrows(call: ClientCall) -> list[Arrow]:
    name, client = etcd_state.last_part(_key(call)), _lane(call)
    if isinstance(call.request, Range):
        label = localized("read {name}", name=name)
    elif isinstance(etcd_state.writes_of(call.request)[0], DeleteRange):
        label = localized("delete {name}", name=name)
    else:
        label = localized("write {name}", name=name)
    refusal = shortened(call.error.rpartition(": ")[2], 50)
    if isinstance(call.answer, TxnResponse) and not call.answer.succeeded:
        refusal = localized("condition failed")
    if refusal:
        return [
            Arrow(source=client, target="etcd", label=label, tone="bad", refused=True),
            Arrow(source="etcd", target="etcd", label=refusal, tone="bad"),
        ]
    answer = Arrow(source="etcd", target=client, label="OK", tone="ok", dashed=True)
    return [Arrow(source=client, target="etcd", label=label, tone="green"), *([answer] if call.answer else [])]


PICTURE = Picture(
    localized("Calls to etcd"),
    localized("See the latest reads and writes that clients sent to etcd, and how etcd responded."),
    _draw, etcd_state.key_subjects,
)
