"""The options of a write in its query: ``dryRun``, ``fieldManager``, ``fieldValidation`` and ``force``."""

from __future__ import annotations

from orrery.apiserver.exchange import Exchange
from orrery.machinery.portable import is_printable
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required, too_long
from orrery.machinery.wire import StatusCause, StatusError
from orrery.machinery.writing.schema import IGNORE, STRICT, WARN

MANAGER_LONGEST = 128  # bytes

_KINDS = {
    "create": "CreateOptions", "update": "UpdateOptions", "patch": "PatchOptions", "delete": "DeleteOptions",
    "deletecollection": "DeleteOptions",
}
_VALIDATIONS = ("", IGNORE, STRICT, WARN)


def invalid_options(kind: str, *causes: StatusCause) -> StatusError:
    """The answer to wrong options, such as ``ListOptions``."""
    return StatusError.invalid_kind("meta.k8s.io", kind, "", causes)


def check(exchange: Exchange) -> None:
    """A misspelt option must not write. Raises StatusError 422."""
    kind = _KINDS.get(exchange.info.verb)
    if kind is None:
        return
    causes = _of_manager(exchange.query("fieldManager")) if kind != "DeleteOptions" else []
    dry_run, validation = exchange.query("dryRun"), exchange.query("fieldValidation")
    if dry_run not in ("", "All"):
        causes.append(not_supported("dryRun", [dry_run], ["All"]))
    if validation not in _VALIDATIONS and kind != "DeleteOptions":
        causes.append(not_supported("fieldValidation", validation, _VALIDATIONS))
    if causes:
        raise invalid_options(kind, *causes)


def _of_manager(manager: str) -> list[StatusCause]:
    causes = [too_long("fieldManager", MANAGER_LONGEST)] if len(manager.encode()) > MANAGER_LONGEST else []
    if is_printable(manager):
        return causes
    return causes + [
        invalid("fieldManager", manager, f"invalid character U+{ord(sign):04X} (at position {at})")
        for at, sign in enumerate(manager) if not is_printable(sign)
    ]


def check_patch(exchange: Exchange, *, applies: bool) -> None:
    """Only an apply can be forced, and it needs a manager. Raises StatusError 422."""
    if applies and not exchange.query("fieldManager"):
        raise invalid_options("PatchOptions", required("fieldManager", "is required for apply patch"))
    if not applies and exchange.query("force"):
        raise invalid_options("PatchOptions", forbidden("force", "may not be specified for non-apply patch"))
