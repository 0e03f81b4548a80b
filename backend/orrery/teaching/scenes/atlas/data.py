"""DATA: what etcd keeps."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "DATA-01", "etcd-store",
        localized("Key-value model"),
        localized("etcd knows nothing about Kubernetes. It stores keys and values; the API server gives them meaning."),
    ),
    AtlasEntry(
        "DATA-02", "etcd-store",
        localized("Hierarchical keys"),
        localized(
            "The key space is flat, but keys follow the pattern /registry/KIND/NAMESPACE/NAME, so clients can read or "
            "watch everything under a prefix.",
        ),
    ),
    AtlasEntry(
        "DATA-03", "etcd-store",
        localized("Versions and history"),
        localized(
            "Each write increments the store's revision and the key's version. Past revisions remain readable until "
            "they are compacted.",
        ),
    ),
    AtlasEntry(
        "DATA-04", "lease-expiry",
        localized("TTL (leases)"),
        localized("A key attached to a lease is deleted if the lease is not renewed in time."),
    ),
    AtlasEntry(
        "DATA-05", "atomic-claim",
        localized("Transactions"),
        localized(
            "A transaction checks key revisions and writes new values in one atomic step. The API server writes every "
            "object this way.",
        ),
    ),
    AtlasEntry(
        "DATA-06", "etcd-compaction",
        localized("Compaction and defragmentation"),
        localized(
            "Compaction removes versions older than a given revision, and defragmentation frees the disk space. The "
            "API servers compact etcd every five minutes.",
        ),
    ),
    AtlasEntry(
        "DATA-07", "etcd-backup",
        localized("Snapshots"),
        localized(
            "A member sends a point-in-time copy of its entire database while it continues to serve requests. You can "
            "restore a real etcd cluster from the file.",
        ),
    ),
    AtlasEntry(
        "DATA-08", "etcd-archive",
        localized("Incremental backup"),
        localized(
            "etcd itself saves only full snapshots. To back up just the changes, use a watch to record every revision "
            "after the snapshot.",
        ),
    ),
    AtlasEntry(
        "DATA-09", "etcd-point-in-time",
        localized("Point-in-time recovery"),
        localized(
            "With a snapshot and the change archive, you can restore any later revision, such as the one just before "
            "a mistake.",
        ),
    ),
    AtlasEntry(
        "DATA-10", "etcd-mirror",
        localized("Replication between clusters"),
        localized(
            "make-mirror copies keys and values to another etcd cluster as they change. It does not preserve "
            "revisions or leases, and it always lags slightly behind.",
        ),
    ),
    AtlasEntry(
        "DATA-11", "etcd-disaster",
        localized("Disaster recovery"),
        localized(
            "If a majority of members lose their disks, the cluster cannot recover on its own. You restore every "
            "member from the same snapshot to form a new cluster.",
        ),
    ),
    AtlasEntry(
        "DATA-12", "etcd-backup",
        localized("Integrity checks"),
        localized(
            "A snapshot is rejected if its SHA-256 checksum does not match. If members report different hashes "
            "(hashkv) for the same revision, one of them has corrupt data.",
        ),
    ),
)
