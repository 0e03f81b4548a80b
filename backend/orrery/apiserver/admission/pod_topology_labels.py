"""PodTopologyLabels: a Pod gets the zone and the region of its node as labels, when it is bound or created on a node.

Source: ``plugin/pkg/admission/podtopologylabels``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.objects import labels_of, node_name_of, put
from orrery.machinery.resources import NODES

LABELS = frozenset(("topology.kubernetes.io/zone", "topology.kubernetes.io/region"))


async def _admit(write: Write) -> None:
    """Also admits Bindings, whose labels are copied to the Pod."""
    obj = write.obj
    name = (obj.get("target") or {}).get("name") if write.exchange.info.subresource else node_name_of(obj)
    if not name:
        return
    node = write.cacher.find(NODES, "", name)
    labels = labels_of(node or {})
    if not LABELS.isdisjoint(labels):
        found = {key: value for key, value in labels.items() if key in LABELS}
        write.new = put(obj, "metadata", "labels", value={**found, **labels_of(obj)})


PLUGIN = AdmissionPlugin(
    "PodTopologyLabels", lambda operation, what: operation == CREATE and what in ("pods", "pods/binding"), admit=_admit
)
