"""Transactions of etcd: their conditions, and the keys that they write if all of these hold."""

from orrery.etcd.requests.kv import Compare, Txn, TxnResponse
from orrery.kernel import localized
from orrery.records.figures import Arrow, Box, Figure, Graph, Line
from orrery.run.facts.etcd.activity import ClientCall
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_state import last_part, text
from orrery.teaching.pictures.etcd.etcd_values import value_lines
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import shortened

MOST_TRANSACTIONS, MOST_PARTS = 2, 2


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "key:KEY" (or an object or Pod) for the last transactions that write it. "part:requests" leaves out how
    they ended."""
    wanted = [key.encode() for key in etcd_state.keys_asked(run, asked)]
    found = [
        (call, call.request) for call in etcd_state.calls(run, asked.since_ns)
        if isinstance(call.request, Txn) and call.request.compare
        and any(not wanted or write.key in wanted for write in etcd_state.writes_of(call.request))
    ][-MOST_TRANSACTIONS:]
    if not found:
        raise NothingToDraw(localized("There are no recent transactions. Create or change an object."))
    ended = "requests" not in asked.all("part")
    written = [[write.key for write in etcd_state.writes_of(txn)[:MOST_PARTS]] for _, txn in found]
    shared = [key for key in written[0] if len(written) > 1 and key in written[-1]]
    # Keys that both write stand between those of each.
    keys = list(dict.fromkeys([*(key for key in written[0] if key not in shared), *shared, *written[-1]]))
    boxes, arrows = [], []
    for number, ((call, txn), own) in enumerate(zip(found, written, strict=True)):
        box = _transaction(f"transaction {number}", call, txn, shared, ended=ended)
        boxes.append(box)
        arrows += [
            Arrow(source=box.id, target=f"key:{text(key)}", tone=box.tone, refused=box.tone == "bad",
                  dashed=box.tone == "wait")
            for key in own
        ]
    checked = [each.key for _, txn in found for each in txn.compare[:MOST_PARTS] if each.key not in keys]
    guards = tuple(_guard(run, key) for key in dict.fromkeys(checked))
    arrows += [
        Arrow(source=f"key:{text(each.key)}", target=box.id, head=False, dashed=True, tone=box.tone)
        for box, (_, txn) in zip(boxes, found, strict=True) for each in txn.compare[:MOST_PARTS] if each.key in checked
    ]
    columns = (guards, tuple(boxes), tuple(_key(run, key, ended=ended) for key in keys))
    return figure(Graph(columns=columns, arrows=tuple(arrows)))


def _transaction(name: str, call: ClientCall, txn: Txn, shared: list[bytes], *, ended: bool) -> Box:
    """Of several conditions, those on keys that the other transaction writes too are shown."""
    conditions = [each for each in txn.compare if each.key in shared] or txn.compare[:MOST_PARTS]
    client = etcd_state.client_box(call.client)
    box = Box(
        id=name, kind=localized("transaction"), title=client.title, symbol=client.symbol, tone="wait",
        lines=tuple(Line(text=_condition(each)) for each in conditions),
    )
    if not ended or not (call.answer or call.error):
        return box
    if isinstance(call.answer, TxnResponse) and call.answer.succeeded:
        return Box(**{**dict(box), "tone": "ok", "state": localized("written")})
    return Box(**{**dict(box), "tone": "bad", "state": localized("nothing written")})


def _condition(compare: Compare) -> str:
    name = last_part(text(compare.key))
    if compare.op == "=" and compare.operand == 0 and compare.target != "lease":
        return localized("if {name} is free", name=name)
    if compare.op == "=" and compare.target == "mod":
        return localized("if {name} has revision {number}", name=name, number=str(compare.operand))
    operand = shortened(text(compare.operand), 16) if isinstance(compare.operand, bytes) else compare.operand
    return f"{compare.target}({name}) {compare.op} {operand}"


def _guard(run: PictureRun, key: bytes) -> Box:
    """A key that is only checked."""
    kv = etcd_state.newest_member(run).machine.store.get(key)
    state = etcd_words.revision(kv.mod_revision) if kv else ""
    return Box(id=f"key:{text(key)}", title=last_part(text(key)), symbol="key", state=state, tone="teal",
               missing=kv is None)


def _key(run: PictureRun, key: bytes, *, ended: bool) -> Box:
    box = Box(id=f"key:{text(key)}", kind=etcd_state.kind_of(text(key)), title=last_part(text(key)), missing=True)
    if not ended:
        return box
    kv = etcd_state.newest_member(run).machine.store.get(key)
    if kv is None:
        return Box(**{**dict(box), "tone": "unknown", "state": etcd_words.ABSENT})
    lines = tuple(Line(text=line, mono=True) for line in value_lines(kv.value)[:1])
    return Box(**{**dict(box), "tone": "green", "missing": False, "lines": lines})


PICTURE = Picture(
    localized("etcd transactions"),
    localized("See the latest transactions, with their conditions and the keys they wrote."),
    _draw, etcd_state.key_subjects,
)
