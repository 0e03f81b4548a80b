"""RAFT: consensus and cluster topology."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "RAFT-01", "leader-crash",
        localized("Leader election", "리더 선출"),
        localized(
            "Election timeouts are randomized, so one member usually times out before the others. After a pre-vote, "
            "it needs a majority of the votes to become leader.",
            "선거 타이머는 무작위라 대개 한 멤버가 먼저 후보가 됩니다. 예비 투표를 거쳐 과반의 표를 얻으면 리더입니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-02", "etcd-store",
        localized("Log replication", "로그 복제"),
        localized(
            "The leader sends its entries to the followers. Once a majority has saved them to disk, they are "
            "committed, and all members apply them in the same order.",
            "리더가 엔트리를 로그에 적어 팔로워에게 보내고, 과반의 디스크에 있으면 커밋됩니다. 모든 멤버가 같은 순서로 "
            "적용합니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-03", "partition",
        localized("Safety", "안전성(Safety)"),
        localized(
            "There is at most one leader per term, and no two members apply different entries at the same index, even "
            "during a network partition.",
            "한 임기에 리더는 많아야 하나이고, 같은 인덱스에 다른 엔트리를 적용하는 멤버는 없습니다. 네트워크 분할 "
            "중에도 그렇습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-04", "quorum-loss",
        localized("Liveness", "활성도(Liveness)"),
        localized(
            "As long as a majority of members can communicate, they elect a leader and writes continue. Without a "
            "majority, writes stop. That is the price of safety.",
            "과반이 서로 통신할 수 있으면 리더가 선출되고 쓰기가 계속됩니다. 과반이 없으면 멈춥니다. 안전성을 위해 "
            "치르는 대가입니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-05", "partition",
        localized("Partition tolerance", "분할 내성(Partition Tolerance)"),
        localized(
            "During a partition, the majority keeps working. Once reconnected, the minority catches up with the "
            "majority's log.",
            "네트워크 분할 중에도 과반 쪽은 계속 동작합니다. 다시 연결되면 소수 쪽이 과반의 로그를 따라잡습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-06", "partition",
        localized("Strong consistency", "강한 일관성"),
        localized(
            "Once a write is acknowledged, every later read sees it. By default, members in a minority do not serve "
            "stale values.",
            "성공한 쓰기는 그 뒤의 모든 읽기에서 보입니다. 기본 설정에서는 소수 쪽도 오래된 값을 반환하지 않습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-07", "five-members",
        localized("Odd member counts", "홀수 개 멤버"),
        localized(
            "A majority is more than half. A five-member cluster needs three, so two can fail. A six-member cluster "
            "needs four, so it also tolerates only two failures.",
            "과반은 절반을 넘는 수입니다. 다섯이면 셋이므로 둘을 잃어도 됩니다. 여섯이면 넷이라 역시 둘까지입니다.",
        ),
        page="/raft/sizes",
    ),
    AtlasEntry(
        "RAFT-08", "quorum-loss",
        localized("Quorum decisions", "쿼럼 기반 의사결정"),
        localized(
            "Writes succeed as long as two of the three members are up. A single member cannot win an election.",
            "셋 중 둘이 살아 있으면 쓰기가 되고, 하나만 남으면 되지 않습니다. 남은 하나는 후보가 되어도 이길 수 "
            "없습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-09", "etcd-store",
        localized("Leader and follower roles", "리더-팔로워 역할 분담"),
        localized(
            "Only the leader decides the order of entries. Followers store what it sends and do not start an election "
            "as long as they keep hearing from it.",
            "순서를 정하는 것은 리더뿐입니다. 팔로워는 받은 대로 적고, 하트비트가 오는 동안은 나서지 않습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-10", "leader-crash",
        localized("Failover", "장애 조치"),
        localized(
            "The new leader appends an empty entry for its own term. Committing that entry also commits any entries "
            "left over from earlier terms.",
            "새 리더는 앞 임기의 엔트리를 자기 임기의 빈 엔트리와 함께 커밋하고 나서 일을 이어받습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-11", "partition",
        localized("Network partitions", "네트워크 분할 처리"),
        localized(
            "A leader on the minority side of a partition stops hearing from a majority and steps down.",
            "소수 쪽에 갇힌 리더는 과반의 응답이 끊긴 것을 알고 스스로 물러납니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-12", "etcd-members",
        localized("Adding and removing members at runtime", "멤버의 동적 추가와 제거"),
        localized(
            "Membership changes are recorded in the log and made one at a time. A new member can join as a non-voting "
            "learner and be promoted once it has caught up.",
            "멤버 변경은 로그에 기록되며 한 번에 하나씩만 합니다. 새 멤버는 투표권 없는 러너로 들어와 로그를 따라잡은 "
            "뒤 승격될 수 있습니다.",
        ),
    ),
)
