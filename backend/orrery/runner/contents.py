"""Declares what a route's handler reads or returns as plain bytes, which its signature cannot show."""

from collections.abc import Callable
from typing import Any, NamedTuple

from orrery.runner.refusals import JSON


class Content(NamedTuple):
    """The body of a request or a response. `model` is its type, if it has one. Without `media_type` it is empty."""

    model: Any = None
    media_type: str = JSON


def reads[F: Callable[..., Any]](model: Any = None, media_type: str = JSON) -> Callable[[F], F]:
    return _declaring("reads", Content(model, media_type))


def returns[F: Callable[..., Any]](model: Any = None, media_type: str = JSON) -> Callable[[F], F]:
    return _declaring("returns", Content(model, media_type))


def declared(handler: Callable[..., Any], name: str) -> Content | None:
    """Returns what the handler has declared with the decorator of this name."""
    return getattr(handler, name, None)


def _declaring[F: Callable[..., Any]](name: str, content: Content) -> Callable[[F], F]:
    def declare(handler: F) -> F:
        setattr(handler, name, content)
        return handler

    return declare
