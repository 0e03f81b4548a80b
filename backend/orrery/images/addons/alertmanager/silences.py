"""Silences: alerts with these labels are not reported for a while."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from orrery.images.addons.alertmanager.matchers import Labels, Matcher, checked, match_all
from orrery.kernel import SECOND
from orrery.machinery.time import format_micro_time, parse_time

MAX_SILENCES = 1_000
_KEPT_NS = 120 * 3600 * SECOND  # after its end
_ORDER = {"active": 0, "pending": 1, "expired": 2}


@dataclass(frozen=True, slots=True)
class Silence:
    id: str
    matchers: tuple[Matcher, ...]
    starts_ns: int
    ends_ns: int
    updated_ns: int
    creator: str
    comment: str

    def state(self, now_ns: int) -> str:
        return "expired" if self.ends_ns <= now_ns else "pending" if now_ns < self.starts_ns else "active"


class Silences:
    """``now_ns``: the clock; ``new_id`` makes ids."""

    def __init__(self, now_ns: Callable[[], int], new_id: Callable[[], str]) -> None:
        self._now_ns = now_ns
        self._new_id = new_id
        self._known: dict[str, Silence] = {}

    def get(self, silence_id: str) -> Silence | None:
        return self._known.get(silence_id)

    def all(self) -> list[Silence]:
        """The active ones first, those that end soonest before the others."""
        now_ns = self._now_ns()

        def rank(one: Silence) -> tuple[int, int]:
            state = one.state(now_ns)
            return _ORDER[state], one.starts_ns if state == "pending" else one.ends_ns * (-1) ** (state == "expired")

        return sorted(self._known.values(), key=rank)

    def of(self, labels: Labels) -> list[str]:
        """The ids of the silences that an alert with these labels has now."""
        now_ns = self._now_ns()
        return [one.id for one in self._known.values()
                if one.state(now_ns) == "active" and match_all(one.matchers, labels)]

    def put(self, document: Mapping[str, Any]) -> str:
        """Creates a silence, or with the id of an old one changes that. Returns its id. Raises ValueError, and KeyError
        if there is none with this id."""
        now_ns, old_id = self._now_ns(), str(document.get("id") or "")
        made = self._read(document, now_ns)
        if old_id:
            old = self._known[old_id]
            if old.state(now_ns) == "active" and (old.matchers, old.starts_ns) == (made.matchers, made.starts_ns):
                self._known[old_id] = replace(made, id=old_id)
                return old_id
            if old.state(now_ns) != "expired":
                self.expire(old_id)
        made = replace(made, starts_ns=max(made.starts_ns, now_ns), id=self._new_id())
        self._known = {each: one for each, one in self._known.items() if now_ns - one.ends_ns < _KEPT_NS}
        if len(self._known) >= MAX_SILENCES:
            raise ValueError(f"exceeded maximum number of silences: {len(self._known)} (limit: {MAX_SILENCES})")
        self._known[made.id] = made
        return made.id

    def expire(self, silence_id: str) -> None:
        """Ends a silence now. Raises KeyError."""
        now_ns, old = self._now_ns(), self._known[silence_id]
        if old.state(now_ns) != "expired":
            self._known[silence_id] = replace(old, starts_ns=min(old.starts_ns, now_ns), ends_ns=now_ns,
                                              updated_ns=now_ns)

    def _read(self, document: Mapping[str, Any], now_ns: int) -> Silence:
        found = tuple(map(_matcher, document.get("matchers") or ()))
        if not found:
            raise ValueError("invalid silence: at least one matcher required")
        if all(one.matches({}) for one in found):
            raise ValueError("invalid silence: at least one matcher must not match the empty string")
        starts_ns, ends_ns = (parse_time(str(document.get(field) or "")) for field in ("startsAt", "endsAt"))
        if starts_ns >= ends_ns:
            raise ValueError("Failed to create silence: start time must be before end time")
        if ends_ns < now_ns:
            raise ValueError("Failed to create silence: end time can't be in the past")
        return Silence("", found, starts_ns, ends_ns, now_ns, str(document.get("createdBy") or ""),
                       str(document.get("comment") or ""))


def _matcher(document: Mapping[str, Any]) -> Matcher:
    sign = ("=" if document.get("isEqual", True) else "!") + ("~" if document.get("isRegex") else "")
    return checked(Matcher(str(document["name"]), "!=" if sign == "!" else sign, str(document["value"])))


def shown_silence(silence: Silence, now_ns: int) -> dict[str, Any]:
    """A silence as JSON for ``/api/v2/silences``."""
    return {
        "id": silence.id, "status": {"state": silence.state(now_ns)},
        "updatedAt": format_micro_time(silence.updated_ns),
        "comment": silence.comment, "createdBy": silence.creator, "endsAt": format_micro_time(silence.ends_ns),
        "startsAt": format_micro_time(silence.starts_ns),
        "matchers": [{"isEqual": one.sign in ("=", "=~"), "isRegex": "~" in one.sign, "name": one.label,
                      "value": one.value} for one in silence.matchers],
    }
