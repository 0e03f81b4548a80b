"""DATA: what etcd keeps."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "DATA-01", "etcd-store",
        localized("Key-value model", "키-값 저장 모델"),
        localized(
            "etcd knows nothing about Kubernetes. It stores keys and values; the API server gives them meaning.",
            "etcd는 쿠버네티스를 모릅니다. 키와 값이 있을 뿐이고, 뜻을 주는 것은 API 서버입니다.",
        ),
    ),
    AtlasEntry(
        "DATA-02", "etcd-store",
        localized("Hierarchical keys", "계층적 키 네임스페이스"),
        localized(
            "The key space is flat, but keys follow the pattern /registry/KIND/NAMESPACE/NAME, so clients can read or "
            "watch everything under a prefix.",
            "키에 실제 계층은 없지만 /registry/종류/네임스페이스/이름 형식이어서, 접두사가 같은 범위를 한 번에 읽고 "
            "watch할 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "DATA-03", "etcd-store",
        localized("Versions and history", "버전 관리와 히스토리"),
        localized(
            "Each write increments the store's revision and the key's version. Past revisions remain readable until "
            "they are compacted.",
            "쓸 때마다 저장소 전체의 리비전이 하나 오르고 키의 버전도 오릅니다. 압축되기 전까지는 지난 리비전의 값을 "
            "읽을 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "DATA-04", "lease-expiry",
        localized("TTL (leases)", "TTL (리스)"),
        localized(
            "A key attached to a lease is deleted if the lease is not renewed in time.",
            "키를 리스에 걸어 두면, 갱신이 끊겨 리스가 만료될 때 키도 함께 지워집니다.",
        ),
    ),
    AtlasEntry(
        "DATA-05", "atomic-claim",
        localized("Transactions", "트랜잭션 처리"),
        localized(
            "A transaction checks key revisions and writes new values in one atomic step. The API server writes every "
            "object this way.",
            "'이 키들의 리비전이 이렇다면 이것들을 쓴다'를 한 번에 처리합니다. 오브젝트를 쓰는 요청은 모두 이 "
            "형태입니다.",
        ),
    ),
    AtlasEntry(
        "DATA-06", "etcd-compaction",
        localized("Compaction and defragmentation", "압축과 조각 모음"),
        localized(
            "Compaction removes versions older than a given revision, and defragmentation frees the disk space. The "
            "API servers compact etcd every five minutes.",
            "압축은 지정한 리비전보다 오래된 버전을 삭제하고, 조각 모음은 그 공간을 반환합니다. API 서버는 5분마다 "
            "etcd를 압축합니다.",
        ),
    ),
    AtlasEntry(
        "DATA-07", "etcd-backup",
        localized("Snapshots", "스냅샷 백업"),
        localized(
            "A member sends a point-in-time copy of its entire database while it continues to serve requests. You can "
            "restore a real etcd cluster from the file.",
            "멤버가 요청을 계속 처리하면서 한 시점의 데이터베이스 전체를 보냅니다. 이 파일로 실제 etcd도 복원할 수 "
            "있습니다.",
        ),
    ),
    AtlasEntry(
        "DATA-08", "etcd-archive",
        localized("Incremental backup", "증분 백업"),
        localized(
            "etcd itself saves only full snapshots. To back up just the changes, use a watch to record every revision "
            "after the snapshot.",
            "etcd가 스스로 하는 것은 전체 스냅샷뿐입니다. 스냅샷 뒤의 모든 리비전을 watch로 받아 적어 두면 바뀐 만큼만 "
            "백업합니다.",
        ),
    ),
    AtlasEntry(
        "DATA-09", "etcd-point-in-time",
        localized("Point-in-time recovery", "특정 시점 복구"),
        localized(
            "With a snapshot and the change archive, you can restore any later revision, such as the one just before "
            "a mistake.",
            "스냅샷에 기록을 원하는 리비전이나 시각까지만 이어 붙이면 그 순간의 스냅샷이 됩니다. 실수하기 직전으로 "
            "돌아갑니다.",
        ),
    ),
    AtlasEntry(
        "DATA-10", "etcd-mirror",
        localized("Replication between clusters", "클러스터 간 복제"),
        localized(
            "make-mirror copies keys and values to another etcd cluster as they change. It does not preserve "
            "revisions or leases, and it always lags slightly behind.",
            "make-mirror가 다른 etcd에 키와 값을 따라 씁니다. 리비전과 리스는 옮기지 않고, 미러는 늘 조금 "
            "뒤따라갑니다.",
        ),
    ),
    AtlasEntry(
        "DATA-11", "etcd-disaster",
        localized("Disaster recovery", "재해 복구"),
        localized(
            "If a majority of members lose their disks, the cluster cannot recover on its own. You restore every "
            "member from the same snapshot to form a new cluster.",
            "과반의 디스크를 잃으면 클러스터는 돌아오지 않습니다. 같은 스냅샷으로 모든 멤버의 데이터를 새로 만들고 새 "
            "클러스터로 시작합니다.",
        ),
    ),
    AtlasEntry(
        "DATA-12", "etcd-backup",
        localized("Integrity checks", "데이터 무결성 검사"),
        localized(
            "A snapshot is rejected if its SHA-256 checksum does not match. If members report different hashes "
            "(hashkv) for the same revision, one of them has corrupt data.",
            "SHA-256 체크섬이 맞지 않는 스냅샷은 거부됩니다. 같은 리비전의 해시(hashkv)가 멤버마다 다르면 어느 한쪽의 "
            "데이터가 손상된 것입니다.",
        ),
    ),
)
