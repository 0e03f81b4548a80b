"""Titles of the trace events of etcd and Raft; see `titles`."""

from collections.abc import Callable
from typing import Any

from orrery.etcd.events import (
    EtcdAlarm,
    EtcdApplied,
    EtcdCompacted,
    EtcdHandshake,
    EtcdMembershipChanged,
    EtcdRestored,
    EtcdWatchChanged,
    LeaseChanged,
    RaftLogChanged,
    RaftSnapshotInstalled,
    RaftStateChanged,
    RaftTimingChanged,
    VoteCast,
    VotesCounted,
)
from orrery.kernel import MILLISECOND, Part, TraceEvent, localized
from orrery.run.events.labels import host_of
from orrery.run.events.vote_reasons import reason_of

LISTED = 4

Parts = dict[str, Part]

# Words in the fields of events.
_WORDS: dict[str, str] = {
    word: word
    for word in (
        localized("follower", "팔로워"),
        localized("pre-candidate", "예비 후보"),
        localized("candidate", "후보"),
        localized("leader", "리더"),
        localized("granted", "발급"),
        localized("revoked", "회수"),
        localized("expired", "만료"),
    )
}
_OUTCOMES = {
    "pending": localized("still counting", "집계 중"),
    "won": localized("a majority", "과반 확보"),
    "lost": localized("no majority", "과반 실패"),
}


def some(items: list[str] | tuple[str, ...]) -> list[str]:
    return [*items[:LISTED], *(["…"] if len(items) > LISTED else [])]


def _applied(event: EtcdApplied) -> str:
    changes = [f"put {key}" for key, *_ in event.puts] + [f"delete {key}" for key in event.deletes]
    return localized(
        "revision {revision}: {changes}",
        "리비전 {revision}: {changes}",
        revision=event.revision, changes=some(changes),
    )


def _log(event: RaftLogChanged) -> str:
    if event.entries:
        first, last = event.entries[0][0], event.entries[-1][0]
        entries = f"{first}" if first == last else f"{first}–{last}"
        return localized(
            "appends {entries}, commit {commit}",
            "로그 {entries}번 추가, 커밋 {commit}번",
            entries=entries, commit=event.commit,
        )
    return localized("commit {commit}", "커밋 {commit}번", commit=event.commit)


def _counted(event: VotesCounted) -> str:
    have, outcome = len(event.granted), _OUTCOMES[event.outcome]
    facts: Parts = {"term": event.term, "have": have, "needed": event.needed, "outcome": outcome}
    if event.pre:
        return localized(
            "term {term}: {have} of {needed} would vote, {outcome}",
            "임기 {term} 예비 투표: 필요한 {needed}표 중 {have}표, {outcome}",
            **facts,
        )
    return localized(
        "term {term}: {have} of {needed} votes, {outcome}",
        "임기 {term}: 필요한 {needed}표 중 {have}표, {outcome}",
        **facts,
    )


def _cast(event: VoteCast) -> str:
    facts: Parts = {"term": event.term, "candidate": host_of(event.candidate), "reason": reason_of(event.reason)}
    if not event.granted:
        return localized(
            "term {term}: refuses to vote for {candidate} ({reason})", "임기 {term}: {candidate}에 반대({reason})",
            **facts,
        )
    if event.pre:
        return localized(
            "term {term}: would vote for {candidate} ({reason})",
            "임기 {term} 예비 투표: {candidate}에 찬성({reason})",
            **facts,
        )
    return localized(
        "term {term}: votes for {candidate} ({reason})", "임기 {term}: {candidate}에 찬성({reason})", **facts,
    )


def _membership(event: EtcdMembershipChanged) -> str:
    return f"{event.change}: {event.refused}" if event.refused else event.change


def _lease(event: LeaseChanged) -> str:
    return localized(
        "lease {lease} {change}",
        "리스 {lease} {change}",
        lease=event.lease, change=_WORDS.get(event.change, event.change),
    )


def _alarm(event: EtcdAlarm) -> str:
    if event.raised:
        return localized(
            "{alarm} alarm raised on {member}",
            "{member}의 {alarm} 알람 발생",
            alarm=event.alarm, member=host_of(event.of),
        )
    return localized(
        "{alarm} alarm disarmed on {member}",
        "{member}의 {alarm} 알람 해제",
        alarm=event.alarm, member=host_of(event.of),
    )


def _handshake(event: EtcdHandshake) -> str:
    if event.refused:
        return localized(
            "the TLS handshake with {peer} fails: {reason}",
            "{peer}의 TLS 핸드셰이크 실패: {reason}",
            peer=event.peer, reason=event.refused,
        )
    if not event.common_name:
        return localized("accepts {peer} without a certificate", "{peer}(을/를) 인증서 없이 받아들임", peer=event.peer)
    return localized(
        "accepts the certificate from {peer}: CN={name}",
        "{peer}의 인증서 확인: CN={name}",
        peer=event.peer, name=event.common_name,
    )


def _timing(event: RaftTimingChanged) -> str:
    return localized(
        "heartbeat {heartbeat:g} ms, election timeout {election:g} ms",
        "하트비트 간격 {heartbeat:g} ms, 선거 타임아웃 {election:g} ms",
        heartbeat=event.heartbeat_ns / MILLISECOND, election=event.election_ns / MILLISECOND,
    )


def watch_title(open_: bool, what: str, user: str) -> str:
    if open_:
        return localized("watch on {what} opened by {user}", "{user}의 {what} watch 시작", what=what, user=user)
    return localized("watch on {what} by {user} ended", "{user}의 {what} watch 종료", what=what, user=user)


ETCD_TITLES: dict[type[TraceEvent], Callable[[Any], str]] = {
    RaftStateChanged: lambda e: localized(
        "term {term}: {role}", "임기 {term}: {role}", term=e.term, role=_WORDS.get(e.role, e.role),
    ),
    RaftLogChanged: _log,
    RaftSnapshotInstalled: lambda e: localized(
        "installs the leader's snapshot, index {index}", "리더의 스냅샷을 받음: 인덱스 {index}", index=e.index,
    ),
    EtcdRestored: lambda e: localized(
        "starts with a different data directory, revision {revision}",
        "다른 데이터 디렉터리에서 시작: 리비전 {revision}",
        revision=e.revision,
    ),
    VoteCast: _cast,
    VotesCounted: _counted,
    EtcdApplied: _applied,
    EtcdCompacted: lambda e: localized(
        "compacted at revision {revision}", "리비전 {revision}까지 압축", revision=e.revision,
    ),
    EtcdAlarm: _alarm,
    EtcdMembershipChanged: _membership,
    RaftTimingChanged: _timing,
    LeaseChanged: _lease,
    EtcdHandshake: _handshake,
    EtcdWatchChanged: lambda e: watch_title(e.open, e.key.strip("\0") or localized("all keys", "모든 키"), e.peer),
}
