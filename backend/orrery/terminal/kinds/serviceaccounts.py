"""ServiceAccounts."""

from __future__ import annotations

from orrery.machinery.objects import Object
from orrery.machinery.resources import (
    SERVICEACCOUNTS,
)
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.described(obj)
    for title, field in (("Image pull secrets", "imagePullSecrets"), ("Mountable secrets", "secrets")):
        names = [one.get("name", "") for one in (obj.get(field) or ())]
        if names or field == "imagePullSecrets":
            writer.write(0, f"{title}:\t" + "\n\t".join(names or ["<none>"]) + "\n")
    writer.events(events)
    return writer.text()


DISPLAY = Display(SERVICEACCOUNTS, describe=_describe)
