"""The database files of etcd's members against their quota."""

from orrery.etcd.member import EtcdMember
from orrery.kernel import localized
from orrery.records.figures import Bar, Bars, Line, Pin, Stretch
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.etcd import etcd_state, etcd_words
from orrery.teaching.pictures.etcd.etcd_state import size_text
from orrery.teaching.pictures.picture import PictureRun

MOST_MEMBERS = 5
QUOTA_IN_SIGHT = 12  # it is drawn if it is at most this many times the largest file
LABELLED_SHARE = 0.1


def size_bars(run: PictureRun) -> Bars:
    running = [member for member in etcd_state.members(run) if etcd_state.is_running(member)][:MOST_MEMBERS]
    quota = etcd_state.newest_member(run).options.quota_bytes
    high = max(member.state.size_bytes for member in running)
    rules: tuple[Pin, ...] = ()
    if 0 < quota <= high * QUOTA_IN_SIGHT:
        high = max(high, quota)
        rules = (Pin(at=quota, label=localized("quota {size}", size=size_text(quota)), tone="orange"),)
    return Bars(rows=tuple(_row(member, high) for member in running), high=high * 1.03, rules=rules)


def _row(member: EtcdMember, high: int) -> Bar:
    store, used, size = member.machine.store, member.state.used_bytes, member.state.size_bytes
    old = store.size_bytes - sum(len(kv.key) + len(kv.value) for kv in etcd_state.stored_under(store, ""))
    parts = (
        Stretch(start=0, end=used - old, label=localized("data"), tone="green"),
        Stretch(start=used - old, end=used, label=localized("old versions"), tone="violet"),
        Stretch(start=used, end=size, label=shared_words.EMPTY, hollow=True),
    )
    alarms = ", ".join(dict.fromkeys(alarm.alarm for alarm in member.state.alarms.raised()))
    alarm = etcd_words.alarm(alarms)
    return Bar(
        title=etcd_state.host_of(member.name), address=f"component:{member.name}",
        kind=localized("{size} file", size=size_text(size)),
        stretches=tuple(
            part if part.start == 0 or part.end - part.start > high * LABELLED_SHARE
            else part.model_copy(update={"label": ""})
            for part in parts if part.end - part.start > high / 200
        ),
        result=Line(text=alarm, tone="bad") if alarms else None,
    )
