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
            lambda a: localized("it still hears from the leader {leader}", leader=a),
        ),
        (
            r"a lease may count on me from before I started",
            lambda: localized("it has just restarted, and may have confirmed a leader's lease before the restart"),
        ),
        (
            r"my term (\d+) is newer",
            lambda a: localized("its own term {term} is newer", term=a),
        ),
        (
            r"I voted for (\S+)",
            lambda a: localized("it has already voted for {member} in this term", member=a),
        ),
        (
            r"(\S+) leads this term",
            lambda a: localized("{member} is the leader for this term", member=a),
        ),
        (
            r"its log ends at (\d+) of term (\d+), mine at (\d+) of term (\d+)",
            lambda a, b, c, d: localized(
                "the candidate's log ends at {its_last} (term {its_term}), but the voter's ends at {last} (term "
                "{term})",
                its_last=a,
                its_term=b,
                last=c,
                term=d,
            ),
        ),
        (
            r"its log is at least as up-to-date as mine",
            lambda: localized("the candidate's log is at least as up-to-date as the voter's"),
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
