"""CONF: configuration."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CONF-01", "lecture-cluster",
        localized("kubeadm's ClusterConfiguration"),
        localized(
            "The cluster starts from an unmodified kubeadm file that specifies external etcd, the endpoint, the "
            "version, subnets, certificate SANs and the audit log. Certificate file paths are checked but have no "
            "effect.",
        ),
    ),
)
