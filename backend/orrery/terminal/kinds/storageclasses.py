"""StorageClasses."""

from __future__ import annotations

from orrery.machinery.objects import (
    Object,
    annotations_of,
)
from orrery.machinery.resources import (
    STORAGECLASSES,
)
from orrery.machinery.serving.columns import UNSET
from orrery.machinery.storage.volumes import is_default_class
from orrery.terminal.kinds.display import Display
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import printed_bool


async def _describe(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj, namespaced=False)
    writer.line(0, f"IsDefaultClass:\t{'Yes' if is_default_class(obj) else 'No'}")
    annotations = annotations_of(obj)
    writer.line(
        0, "Annotations:\t" + (",".join(f"{key}={annotations[key]}" for key in sorted(annotations)) or "<none>")
    )
    writer.line(0, f"Provisioner:\t{obj.get('provisioner', '')}")
    parameters = obj.get("parameters") or {}
    writer.line(0, "Parameters:\t" + (",".join(f"{key}={parameters[key]}" for key in sorted(parameters)) or "<none>"))
    expansion = obj.get("allowVolumeExpansion")
    writer.line(0, f"AllowVolumeExpansion:\t{UNSET if expansion is None else printed_bool(expansion)}")
    options = obj.get("mountOptions") or ()
    writer.line(0, "MountOptions:" + ("" if options else "\t<none>"))
    for option in options:
        writer.line(1, option)
    writer.line(0, f"ReclaimPolicy:\t{obj.get('reclaimPolicy') or UNSET}")
    writer.line(0, f"VolumeBindingMode:\t{obj.get('volumeBindingMode') or UNSET}")
    terms = obj.get("allowedTopologies") or ()
    if terms:
        writer.line(0, "AllowedTopologies:\t")
    for number, term in enumerate(terms):
        writer.write(1, f"Term {number}:\t")
        for place, expression in enumerate(term.get("matchLabelExpressions") or ()):
            if place:
                writer.write(1, "\t")
            writer.write(0, f"{expression.get('key')} in [{', '.join(expression.get('values') or ())}]\n")
    writer.events(events)
    return writer.text()


DISPLAY = Display(STORAGECLASSES, describe=_describe)
