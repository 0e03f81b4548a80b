"""Replies to HTTP requests, and refusals: a status code, one sentence, and the wrong field of the request."""

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Any, NamedTuple

from orrery.kernel import LocalizedText, localized
from orrery.kernel.localized import Part
from orrery.records.actions import ErrorDetail, ErrorReply
from orrery.records.texts import localize

JSON = "application/json"
TEXT = "text/plain; charset=utf-8"
LONGEST_QUOTE = 400

UNEXPECTED = localized(
    "an unexpected error occurred; see the server's log",
    "서버에 예기치 못한 오류가 났습니다. 자세한 내용은 서버 로그에 있습니다.",
)
NO_HELP_IN_EXAM = localized("an exam has no hints or aids", "시험에서는 힌트나 도움을 받을 수 없습니다.")
PAUSED_FOR_VOTE = localized(
    "your branch is paused while the class votes; it will resume when the answer is shown",
    "투표하는 동안에는 내 브랜치가 멈춥니다. 수업에서 정답이 나오면 계속됩니다.",
)
NO_CLASS = localized("this server has no class", "수업 모드로 시작한 서버가 아닙니다.")
# In English and Korean, by the types of pydantic's errors.
_REMEDIES = {
    "string_too_short": ("enter at least {min_length} characters", "{min_length}자 이상으로 입력하세요."),
    "string_too_long": ("enter at most {max_length} characters", "{max_length}자 이하로 입력하세요."),
    "too_long": ("give at most {max_length} items", "항목은 {max_length}개까지 입력할 수 있습니다."),
    "greater_than": ("enter a number above {gt}", "{gt}보다 큰 수를 입력하세요."),
    "greater_than_equal": ("enter a number of at least {ge}", "{ge} 이상의 수를 입력하세요."),
    "less_than": ("enter a number below {lt}", "{lt}보다 작은 수를 입력하세요."),
    "less_than_equal": ("enter a number of at most {le}", "{le} 이하의 수를 입력하세요."),
    "literal_error": ("choose one of {expected}", "다음 중에서 고르세요: {expected}"),
    "int_parsing_size": ("enter a smaller whole number", "더 작은 정수를 입력하세요."),
    **dict.fromkeys(("int_type", "int_parsing", "int_from_float"), ("enter a whole number", "정수를 입력하세요.")),
}


class HttpReply(NamedTuple):
    """What an HTTP client gets."""

    body: bytes
    kind: str = JSON
    status: int = 200
    headers: Mapping[str, str] = MappingProxyType({})


class Refusal(Exception):
    """A request that is refused with a status code and one sentence; `field` names the wrong part of the request."""

    def __init__(self, code: int, message: str, field: str = "") -> None:
        super().__init__(message)
        self.code = code
        self.message = message
        self.field = field


def unknown_flow(flow: int) -> Refusal:
    return Refusal(
        404,
        localized(
            "flow {flow} is no longer in the recording or has not started yet",
            "{flow}번 흐름은 기록에서 지워졌거나 아직 시작되지 않았습니다.",
            flow=flow,
        ),
        "flow",
    )


def cannot_answer(error: Exception) -> str:
    return localized("the run cannot respond: {error}", "실행이 응답할 수 없습니다: {error}", error=str(error))


def refuse(code: int, message: str, field: str = "") -> HttpReply:
    if isinstance(message, LocalizedText) and message.parts:
        message = message.filled({name: _shortened(part) for name, part in message.parts.items()})
    detail = ErrorDetail(
        message=str(message), told=localize(message) if isinstance(message, LocalizedText) else "", field=field
    )
    return HttpReply(ErrorReply(error=detail).model_dump_json().encode(), status=code)


def _shortened(part: Part) -> Part:
    """Cuts a very long value that a sentence quotes, so that the rest of the sentence can be seen."""
    return f"{part[:LONGEST_QUOTE]}…" if type(part) is str and len(part) > LONGEST_QUOTE else part


def refuse_field(path: Sequence[object], error: Mapping[str, Any]) -> HttpReply:
    """Refuses a request for the first error that pydantic has found in it, in both languages."""
    place = ".".join(map(str, path))
    english, korean = error["msg"], "값이 없거나 형식이 올바르지 않습니다."
    if error["type"] in _REMEDIES:
        english, korean = (each.format_map(error.get("ctx", {})) for each in _REMEDIES[error["type"]])
    message = LocalizedText.of(f"{place or 'the request'}: {english}", f"{place or '요청'}: {korean}")
    return refuse(422, message, place)
