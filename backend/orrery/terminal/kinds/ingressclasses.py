"""IngressClasses."""

from __future__ import annotations

from orrery.machinery.objects import Object, dig
from orrery.machinery.resources import INGRESSCLASSES
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.described(obj)
    writer.line(0, f"Controller:\t{dig(obj, 'spec', 'controller', default='')}")
    parameters = dig(obj, "spec", "parameters")
    if parameters is not None:
        writer.line(0, "Parameters:")
        if parameters.get("apiGroup") is not None:
            writer.line(1, f"APIGroup:\t{parameters['apiGroup']}")
        writer.line(1, f"Kind:\t{parameters.get('kind', '')}")
        writer.line(1, f"Name:\t{parameters.get('name', '')}")
    writer.events(events)
    return writer.text()


DISPLAY = Display(
    INGRESSCLASSES, describe=_describe, summary=lambda obj: str(dig(obj, "spec", "controller", default=""))
)
