"""The reasons that members give for their votes, in the third person and ready for translation.

`orrery.raft.node` writes a reason in the first person ("I voted for …"). An unknown reason is shown unchanged.
"""

import re
from collections.abc import Callable

from orrery.kernel import LocalizedText, localized
from orrery.records.base import Words
from orrery.records.texts import words

_REASONS: tuple[tuple[re.Pattern[str], Callable[..., LocalizedText]], ...] = tuple(
    (re.compile(pattern), make)
    for pattern, make in (
        (
            r"I still hear (\S+)",
            lambda a: localized(
                "it still hears from the leader {leader}", "아직 리더 {leader}의 하트비트를 받고 있음", leader=a
            ),
        ),
        (
            r"a lease may count on me from before I started",
            lambda: localized(
                "it has just restarted, and may have confirmed a leader's lease before the restart",
                "재시작 전에 리더의 리스에 응답했을 수 있음",
            ),
        ),
        (
            r"my term (\d+) is newer",
            lambda a: localized("its own term {term} is newer", "자신의 임기가 {term}번으로 더 최신", term=a),
        ),
        (
            r"I voted for (\S+)",
            lambda a: localized(
                "it has already voted for {member} in this term", "이 임기에는 이미 {member}에 투표함", member=a
            ),
        ),
        (
            r"(\S+) leads this term",
            lambda a: localized("{member} is the leader for this term", "이 임기의 리더는 이미 {member}", member=a),
        ),
        (
            r"its log ends at (\d+) of term (\d+), mine at (\d+) of term (\d+)",
            lambda a, b, c, d: localized(
                "the candidate's log ends at {its_last} (term {its_term}), but the voter's ends at {last} (term "
                "{term})",
                "후보의 로그는 {its_last}번(임기 {its_term})까지, 자신의 로그는 {last}번(임기 {term})까지",
                its_last=a,
                its_term=b,
                last=c,
                term=d,
            ),
        ),
        (
            r"its log is at least as up-to-date as mine",
            lambda: localized(
                "the candidate's log is at least as up-to-date as the voter's",
                "후보의 로그가 자신의 것만큼 최신임",
            ),
        ),
    )
)


def reason_of(reason: str) -> str:
    """The reason for a vote, in the third person."""
    for pattern, make in _REASONS:
        found = pattern.fullmatch(reason)
        if found:
            return make(*(value.partition("/")[0] for value in found.groups()))
    return reason


def reason_words(reason: str) -> Words:
    """`reason_of` in both languages, as a record's text."""
    return words(reason_of(reason))
