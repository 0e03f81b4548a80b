"""What the commands that change objects share: printing each result, and continuing after an error."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from typing import Any

from orrery.client.api import PATCH_MEDIA_TYPES, PatchType
from orrery.machinery.objects import Document
from orrery.machinery.patch import apply
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl import dryrun
from orrery.terminal.kubectl.errors import ErrorList, Failure
from orrery.terminal.kubectl.finding import Found, find
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.recording import recorded
from orrery.terminal.kubectl.verb import Kubectl

Act = Callable[[Found], Awaitable[None]]


class ResultPrinter:
    """Prints the result for each object: a line, or the object as ``-o`` asks."""

    def __init__(self, kubectl: Kubectl) -> None:
        self.kubectl = kubectl
        self.dry = dryrun.strategy(kubectl) if kubectl.flags.get("dry-run") is not None else "none"
        self._printer = formats.printer(kubectl.flags, allowed=formats.FOR_CHANGES)

    @property
    def query(self) -> dict[str, str]:
        return dryrun.query(self.dry)

    def tell(self, printed: str, what: str, obj: Document) -> None:
        """``printed`` is the object's TYPE/NAME."""
        if self._printer is not None:
            self.kubectl.out(self._printer(obj))
        else:
            self.kubectl.line(f"{printed} {what}{dryrun.SUFFIX[self.dry]}")


async def for_each(kubectl: Kubectl, act: Act, arguments: Sequence[str] | None = None, *, fetch: bool = True) -> int:
    """Calls the action for every object that the command names. Errors are reported at the end. Several."""
    found, errors = await find(kubectl, arguments, fetch=fetch)
    for item in found:
        try:
            await act(item)
        except (StatusError, Failure) as problem:
            errors.append(problem)
    if errors:
        raise ErrorList(errors)
    return 0


async def patched(
    teller: ResultPrinter,
    item: Found,
    patch: Any,
    *,
    kind: PatchType = "strategic",
    subresource: str = "",
    manager: str = "",
) -> Document:
    """The object after a patch, or as it would be with ``--dry-run=client``."""
    if isinstance(patch, dict) and not subresource:
        patch = recorded(teller.kubectl, patch)
    elif note := recorded(teller.kubectl, {}):
        await patched(teller, item, note, kind="merge", manager=manager)
    if teller.dry == "client":
        types = item.resource.api_version, item.resource.kind
        return item.object if subresource == "scale" else apply(PATCH_MEDIA_TYPES[kind], item.object, patch, *types)
    query = {**teller.query, **({"fieldManager": manager} if manager else {})}
    return await teller.kubectl.api.patch(
        item.resource, item.name, patch, item.namespace, type=kind, query=query, subresource=subresource
    )
