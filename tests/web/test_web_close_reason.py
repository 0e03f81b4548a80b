"""The reason in a websocket's close frame, which the page's terminal prints."""

from orrery.kernel import LocalizedText
from orrery.server.web.terminals import close_reason


def test_a_long_reason_ends_after_a_word_and_shows_that_it_is_cut() -> None:
    error = LookupError(LocalizedText.of("stopped " * 20, "중지했습니다 " * 20))
    assert close_reason(error, "en") == "stopped " * 14 + "…"
    assert close_reason(error, "ko") == "중지했습니다 " * 6 + "…"
    assert close_reason(LookupError(LocalizedText.of("it has ended", "끝났습니다.")), "en") == "it has ended"
