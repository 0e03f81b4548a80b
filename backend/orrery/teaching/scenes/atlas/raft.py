"""RAFT: consensus and cluster topology."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "RAFT-01", "leader-crash",
        localized("Leader election", "리더 선출"),
        localized(
            "Election timers are random, so usually one member is first. After a pre-vote it needs a majority of votes "
            "to become leader.",
            "선거 타이머는 무작위라 대개 한 멤버가 먼저 후보가 됩니다. 예비 투표를 거쳐 과반의 표를 얻으면 리더입니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-02", "etcd-store",
        localized("Log replication", "로그 복제"),
        localized(
            "The leader sends its entries to the followers. Once they are on the disks of a majority they are "
            "committed, and all members apply them in the same order.",
            "리더가 엔트리를 로그에 적어 팔로워에게 보내고, 과반의 디스크에 있으면 커밋됩니다. 모든 멤버가 같은 순서로 "
            "적용합니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-03", "partition",
        localized("Safety", "안전성(Safety)"),
        localized(
            "There is at most one leader per term, and no two members apply different entries at one index, even "
            "during a network partition.",
            "한 임기에 리더는 하나뿐이고, 같은 인덱스에 다른 것을 적용한 멤버는 없습니다. 네트워크가 갈라져 있는 "
            "동안에도 그렇습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-04", "quorum-loss",
        localized("Liveness", "활성도(Liveness)"),
        localized(
            "As long as a majority is connected, a leader is elected and writes go on. Without a majority they stop: "
            "that is the price of safety.",
            "과반이 살아 서로 통하면 결국 리더가 뽑히고 쓰기가 나아갑니다. 과반이 없으면 멈춥니다. 그것이 안전성의 "
            "값입니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-05", "partition",
        localized("Partition tolerance", "분할 내성(Partition Tolerance)"),
        localized(
            "During a partition the majority keeps working. Once reconnected, the minority receives the majority's "
            "log.",
            "갈라진 동안 과반 쪽은 계속 일합니다. 다시 이어지면 소수 쪽이 과반의 로그를 받아들입니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-06", "partition",
        localized("Strong consistency", "강한 일관성"),
        localized(
            "Every later read sees a confirmed write. The minority returns no old values.",
            "성공했다고 답한 쓰기는 그 뒤의 어떤 읽기에서도 보입니다. 소수 쪽에 묻더라도 옛 값이 나오지는 않습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-07", "five-members",
        localized("Odd member counts", "홀수 개 멤버"),
        localized(
            "A majority is more than half: three of five, so two may fail. Of six it is four, so again only two may "
            "fail.",
            "과반은 절반을 넘는 수입니다. 다섯이면 셋이므로 둘을 잃어도 됩니다. 여섯이면 넷이라 역시 둘까지입니다.",
        ),
        page="/raft/sizes",
    ),
    AtlasEntry(
        "RAFT-08", "quorum-loss",
        localized("Quorum decisions", "쿼럼 기반 의사결정"),
        localized(
            "With two of three members alive writes succeed. One alone cannot win an election.",
            "셋 중 둘이 살아 있으면 쓰기가 되고, 하나만 남으면 되지 않습니다. 남은 하나는 후보가 되어도 이길 수 "
            "없습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-09", "etcd-store",
        localized("The roles of leader and followers", "리더-팔로워 역할 분담"),
        localized(
            "Only the leader decides the order. Followers store what it sends, and start no election while they hear "
            "from it.",
            "순서를 정하는 것은 리더뿐입니다. 팔로워는 받은 대로 적고, 하트비트가 오는 동안은 나서지 않습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-10", "leader-crash",
        localized("Failover", "장애 조치"),
        localized(
            "The new leader commits what earlier terms left, together with an empty entry of its own term, and goes "
            "on.",
            "새 리더는 앞 임기의 엔트리를 자기 임기의 빈 엔트리와 함께 커밋하고 나서 일을 이어받습니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-11", "partition",
        localized("Network partitions", "네트워크 분할 처리"),
        localized(
            "A leader in the minority gets no answers from a majority, and steps down.",
            "소수 쪽에 갇힌 리더는 과반의 응답이 끊긴 것을 알고 스스로 물러납니다.",
        ),
    ),
    AtlasEntry(
        "RAFT-12", "etcd-members",
        localized("Adding and removing members live", "멤버의 동적 추가와 제거"),
        localized(
            "A membership change is an entry in the log, one at a time. A new member starts as a learner without a "
            "vote, and is promoted when it has caught up.",
            "멤버 변경은 로그의 엔트리이고 한 번에 하나씩만 합니다. 새 멤버는 투표권 없는 러너로 들어와 로그를 "
            "따라잡은 뒤 승격됩니다.",
        ),
    ),
)
