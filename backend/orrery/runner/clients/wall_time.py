"""Shifts times, because the cluster's clock pauses, slows down and speeds up while the clients' clocks do not.

All times in an answer are shifted by the same number of seconds, so that something that happened N seconds ago for the
cluster also happened N seconds ago for the client. Times in requests are shifted back. The published schemas tell which
fields are times; other text is not changed. docs/decisions lists the exceptions.
"""

import re
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from functools import lru_cache
from math import floor
from typing import Any

from orrery.machinery.definitions import META, Schema, definition_name, definitions, reference_of, reference_to, resolve

TIME = "time"
ANY = "*"  # every key of a map
STALE_S = 3.0  # how wrong ages may be before the offset changes, so that successive answers agree
SPARE_S = 0.5  # so that it does not change with each frame
NO_TIME = ("0001-01-01T", "1970-01-01T00:00:00")  # Go's zero time, and the kubelet's for a container that never started
NODE_LEASES = "kube-node-lease"
BY_THEIR_OWN_CLOCKS = ("Lease", "LeaseCandidate")
SIGNED_TIMES = ("notBefore", "notAfter", "beginRefreshAt")  # of a PodCertificateRequest: they must fit its certificate

Fields = Mapping[str, Any] | str
"""Where the times of a type are: TIME, or the fields by name. For a list: those of its items."""

_STAMP = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d")
_LINE = re.compile(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?=\.\d+Z )", re.M)


class Offset:
    """The difference between the clients' clock and the cluster's, in whole seconds. `exact_s` gives the exact one."""

    def __init__(self, exact_s: Callable[[], float]) -> None:
        self._exact_s = exact_s
        self._offset_s = 0

    def now(self) -> int:
        """Never more than the exact difference, so that no time is in the future."""
        exact_s = self._exact_s()
        if not 0 <= exact_s - self._offset_s < STALE_S:
            self._offset_s = floor(exact_s - SPARE_S)
        return self._offset_s


def answer(body: Any, offset_s: int) -> Any:
    """A document from the cluster with shifted times; the same object if it has none."""
    if not isinstance(body, dict) or not offset_s:
        return body
    api_version, kind = str(body.get("apiVersion", "")), str(body.get("kind", ""))
    if kind == "Table":
        return {**body, "rows": [_row(row, offset_s) for row in body.get("rows") or ()]}
    if kind.endswith("List") and isinstance(body.get("items"), list):
        single = kind.removesuffix("List")
        return {**body, "items": [_object(item, api_version, single, offset_s) for item in body["items"]]}
    return _object(body, api_version, kind, offset_s)


def log(text: str, offset_s: int) -> str:
    """Lines of a log that begin with their time, shifted."""
    return _LINE.sub(lambda match: _shift(match[0], offset_s), text)


def moved(value: Any, within: Fields, offset_s: int) -> Any:
    """A copy of a value with the times in these fields shifted."""
    if isinstance(value, list):
        return [item if isinstance(item, list) else moved(item, within, offset_s) for item in value]
    if isinstance(within, str):
        return _shift(value, offset_s) if isinstance(value, str) else value
    if not isinstance(value, dict):
        return value
    changes = {}
    for key in value if ANY in within else within:
        inner = value.get(key)
        if inner is not None:
            new = moved(inner, within.get(key) or within[ANY], offset_s)
            if new is not inner:
                changes[key] = new
    return {**value, **changes} if changes else value


def fields(api_version: str, kind: str, namespace: str) -> Fields:
    """Where the times of a document are. Those of a Lease's spec are not shifted: its holder compares them with its own
    clock. Nor are those that repeat the dates of a certificate."""
    found = _fields_of_kind(api_version, kind)
    if kind == "PodCertificateRequest" and "status" in found:
        return {**found, "status": {key: each for key, each in found["status"].items() if key not in SIGNED_TIMES}}
    by_their_own = kind in BY_THEIR_OWN_CLOCKS and namespace != NODE_LEASES
    return {"metadata": found["metadata"]} if by_their_own else found


def _object(document: Any, api_version: str, kind: str, offset_s: int) -> Any:
    namespace = (document.get("metadata") or {}).get("namespace", "")
    return moved(document, fields(api_version, kind, namespace), offset_s)


@lru_cache(maxsize=512)
def _fields_of_kind(api_version: str, kind: str) -> Mapping[str, Any]:
    """For a kind without a published schema: only the metadata."""
    group, _, version = api_version.rpartition("/")
    name = definition_name(group, version, kind)
    metadata = {"metadata": _fields(reference_to(f"{META}ObjectMeta"), ())}
    found = _fields(definitions()[name], (name,)) if name is not None else None
    return {**metadata, **found} if isinstance(found, Mapping) else metadata


def _fields(schema: Schema, above: tuple[str, ...]) -> Fields | None:
    """None if it contains no times. `above`: the types around it, because some types contain themselves."""
    name = reference_of(schema)
    if name in (f"{META}Time", f"{META}MicroTime"):
        return TIME
    if name is not None:
        if name in above:
            return None
        above = (*above, name)
    resolved = resolve(schema)
    if "items" in resolved:
        return _fields(resolved["items"], above)
    inside = dict(resolved.get("properties", {}))
    if isinstance(resolved.get("additionalProperties"), dict):
        inside[ANY] = resolved["additionalProperties"]
    found = {key: within for key, each in inside.items() if (within := _fields(each, above)) is not None}
    return found or None


def _row(row: Any, offset_s: int) -> Any:
    inner = row.get("object")
    return row if inner is None else {**row, "object": answer(inner, offset_s)}


@lru_cache(maxsize=4096)
def _shift(text: str, offset_s: int) -> str:
    """The time of the other clock in the same format: zone and fractions stay."""
    if _STAMP.match(text) is None or text.startswith(NO_TIME):
        return text
    try:
        shifted = datetime.fromisoformat(text[:19]) + timedelta(seconds=offset_s)
    except (ValueError, OverflowError):
        return text
    return shifted.isoformat() + text[19:]
