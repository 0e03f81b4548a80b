"""What an exercise keeps from its student: the aids that are not allowed, and its preparation."""

from orrery.host.live_run import LiveRun
from orrery.host.refusals import Refusal
from orrery.kernel import localized
from orrery.records.exercises import Aid

_NOT_TAKEN: dict[Aid, str] = {
    "why": localized(
        "Why? and stories count as a hint in this exercise: take this aid in the exercise's panel first",
        "이 실습에서는 '왜?'와 스토리가 힌트로 계산됩니다. 먼저 실습 패널에서 이 도움을 받으세요.",
    ),
    "pictures": localized(
        "pictures count as a hint in this exercise: take this aid in the exercise's panel first",
        "이 실습에서는 그림이 힌트로 계산됩니다. 먼저 실습 패널에서 이 도움을 받으세요.",
    ),
}


def need_aid(live_run: LiveRun, aid: Aid) -> None:
    """Raises Refusal."""
    if live_run.attempt is not None and aid not in live_run.attempt.allowed:
        raise Refusal(403, _NOT_TAKEN[aid], "aid")
