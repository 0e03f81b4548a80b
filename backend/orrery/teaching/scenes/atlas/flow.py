"""FLOW: the Pod-creation sequence."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "FLOW-01", "pod-creation",
        localized("Pod creation in sixteen messages"),
        localized(
            "These messages are taken from the trace by following cause and effect, from kubectl's request until the "
            "Running status is stored in etcd. The two watch requests (6 and 11) are actually made much earlier.",
        ),
    ),
)
