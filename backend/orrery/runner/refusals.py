"""Replies to HTTP requests, and refusals: a status code, one sentence, and the wrong field of the request."""

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Any, NamedTuple

from orrery.kernel import LocalizedText, in_korean, localized
from orrery.kernel.localized import Part
from orrery.records.actions import ErrorDetail, ErrorReply
from orrery.records.texts import localize

JSON = "application/json"
TEXT = "text/plain; charset=utf-8"
LONGEST_QUOTE = 400

UNEXPECTED = localized("an unexpected error occurred; see the server's log")
NO_HELP_IN_EXAM = localized("an exam has no hints or aids")
PAUSED_FOR_VOTE = localized("your branch is paused while the class votes; it will resume when the answer is shown")
NO_CLASS = localized("this server has no class")
_INVALID = localized("the value is missing or has the wrong format")
# By the types of pydantic's errors.
_REMEDIES = {
    "string_too_short": localized("enter at least {min_length} characters"),
    "string_too_long": localized("enter at most {max_length} characters"),
    "too_long": localized("give at most {max_length} items"),
    "greater_than": localized("enter a number above {gt}"),
    "greater_than_equal": localized("enter a number of at least {ge}"),
    "less_than": localized("enter a number below {lt}"),
    "less_than_equal": localized("enter a number of at most {le}"),
    "literal_error": localized("choose one of {expected}"),
    "int_parsing_size": localized("enter a smaller whole number"),
    **dict.fromkeys(("int_type", "int_parsing", "int_from_float"), localized("enter a whole number")),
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
        localized("flow {flow} is no longer in the recording or has not started yet", flow=flow),
        "flow",
    )


def cannot_answer(error: Exception) -> str:
    return localized("the run cannot respond: {error}", error=str(error))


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
    if error["type"] in _REMEDIES:
        remedy = _REMEDIES[error["type"]].filled({name: str(limit) for name, limit in error.get("ctx", {}).items()})
    else:  # pydantic's own message is more exact, but has no translation
        remedy = LocalizedText.of(error["msg"], in_korean(_INVALID))
    subject = place or localized("the request")
    return refuse(422, localized("{subject}: {remedy}", subject=subject, remedy=remedy), place)
