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
            "Keys are flat, but named /registry/KIND/NAMESPACE/NAME, so that a prefix can be read or watched as one "
            "range.",
            "키는 평평하지만 /registry/종류/네임스페이스/이름으로 지어, 앞부분이 같은 범위를 한 번에 읽고 watch할 수 "
            "있습니다.",
        ),
    ),
    AtlasEntry(
        "DATA-03", "etcd-store",
        localized("Versions and history", "버전 관리와 히스토리"),
        localized(
            "Each write raises the store's revision and the key's version. Past revisions can be read until they are "
            "compacted.",
            "쓸 때마다 저장소 전체의 리비전이 하나 오르고 키의 버전도 오릅니다. 압축되기 전까지는 지난 리비전의 값을 "
            "읽을 수 있습니다.",
        ),
    ),
    AtlasEntry(
        "DATA-04", "lease-expiry",
        localized("TTL (leases)", "TTL (리스)"),
        localized(
            "A key under a lease is deleted when nobody renews the lease.",
            "키를 리스에 걸어 두면, 갱신이 끊겨 리스가 다할 때 키도 함께 지워집니다.",
        ),
    ),
    AtlasEntry(
        "DATA-05", "atomic-claim",
        localized("Transactions", "트랜잭션 처리"),
        localized(
            "'If these keys have these revisions, write those', in one step. Every write of an API server has this "
            "form.",
            "'이 키들의 리비전이 이렇다면 이것들을 쓴다'를 한 번에 처리합니다. 오브젝트를 쓰는 요청은 모두 이 "
            "형태입니다.",
        ),
    ),
    AtlasEntry(
        "DATA-06", "etcd-compaction",
        localized("Compaction and defragmentation", "압축과 조각 모음"),
        localized(
            "Compaction removes versions older than a revision. Defragmentation gives the space back. API servers "
            "compact etcd every five minutes.",
            "압축은 한 리비전보다 오래된 버전을 잊고, 조각 모음은 그렇게 빈 자리를 파일에서 없앱니다. API 서버는 "
            "5분마다 압축을 시킵니다.",
        ),
    ),
    AtlasEntry(
        "DATA-07", "etcd-backup",
        localized("Snapshots", "스냅샷 백업"),
        localized(
            "A running member sends its whole database as it is at one moment, and keeps answering. A real etcd can "
            "start from the file.",
            "돌고 있는 멤버 하나가 데이터베이스 전체를 그 순간 그대로 내줍니다. 다른 요청은 기다리지 않습니다. 파일은 "
            "진짜 etcd가 읽는 bbolt 파일입니다.",
        ),
    ),
    AtlasEntry(
        "DATA-08", "etcd-archive",
        localized("Incremental backup", "증분 백업"),
        localized(
            "etcd itself saves only full snapshots. A watch that records every later revision costs only as much as "
            "the changes.",
            "etcd가 스스로 하는 것은 전체 스냅샷뿐입니다. 스냅샷 뒤의 모든 리비전을 watch로 받아 적어 두면 바뀐 만큼만 "
            "백업합니다.",
        ),
    ),
    AtlasEntry(
        "DATA-09", "etcd-point-in-time",
        localized("Point-in-time recovery", "특정 시점 복구"),
        localized(
            "A snapshot plus the archive gives the state at any revision: for example just before a mistake.",
            "스냅샷에 기록을 원하는 리비전이나 시각까지만 이어 붙이면 그 순간의 스냅샷이 됩니다. 실수하기 직전으로 "
            "돌아갑니다.",
        ),
    ),
    AtlasEntry(
        "DATA-10", "etcd-mirror",
        localized("Replication between clusters", "클러스터 간 복제"),
        localized(
            "make-mirror copies keys and values to another etcd as they change: no revisions, no leases, and always a "
            "little late.",
            "make-mirror가 다른 etcd에 키와 값을 따라 씁니다. 리비전과 리스는 옮기지 않고, 복제본은 늘 조금 "
            "뒤따라갑니다.",
        ),
    ),
    AtlasEntry(
        "DATA-11", "etcd-disaster",
        localized("Disaster recovery", "재해 복구"),
        localized(
            "If a majority loses its disks, the cluster never recovers by itself. All members get new data from one "
            "snapshot, and start a new cluster.",
            "과반의 디스크를 잃으면 클러스터는 돌아오지 않습니다. 같은 스냅샷으로 모든 멤버의 데이터를 새로 만들고 새 "
            "클러스터로 시작합니다.",
        ),
    ),
    AtlasEntry(
        "DATA-12", "etcd-backup",
        localized("Integrity checks", "데이터 무결성 검사"),
        localized(
            "A snapshot with a wrong SHA-256 is rejected. If the hashes of all keys (hashkv) differ between members, "
            "one of them has damaged data.",
            "스냅샷 끝의 SHA-256이 맞지 않으면 복원을 거절하고, 멤버들의 키 해시(hashkv)가 서로 다르면 잃은 것이 "
            "있다는 뜻입니다.",
        ),
    ),
)
