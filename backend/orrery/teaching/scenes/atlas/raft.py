"""RAFT: consensus and cluster topology."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "RAFT-01", "leader-crash",
        localized("Leader election"),
        localized(
            "Election timeouts are randomized, so one member usually times out before the others. After a pre-vote, "
            "it needs a majority of the votes to become leader.",
        ),
    ),
    AtlasEntry(
        "RAFT-02", "etcd-store",
        localized("Log replication"),
        localized(
            "The leader sends its entries to the followers. Once a majority has saved them to disk, they are "
            "committed, and all members apply them in the same order.",
        ),
    ),
    AtlasEntry(
        "RAFT-03", "partition",
        localized("Safety"),
        localized(
            "There is at most one leader per term, and no two members apply different entries at the same index, even "
            "during a network partition.",
        ),
    ),
    AtlasEntry(
        "RAFT-04", "quorum-loss",
        localized("Liveness"),
        localized(
            "As long as a majority of members can communicate, they elect a leader and writes continue. Without a "
            "majority, writes stop. That is the price of safety.",
        ),
    ),
    AtlasEntry(
        "RAFT-05", "partition",
        localized("Partition tolerance"),
        localized(
            "During a partition, the majority keeps working. Once reconnected, the minority catches up with the "
            "majority's log.",
        ),
    ),
    AtlasEntry(
        "RAFT-06", "partition",
        localized("Strong consistency"),
        localized(
            "Once a write is acknowledged, every later read sees it. By default, members in a minority do not serve "
            "stale values.",
        ),
    ),
    AtlasEntry(
        "RAFT-07", "five-members",
        localized("Odd member counts"),
        localized(
            "A majority is more than half. A five-member cluster needs three, so two can fail. A six-member cluster "
            "needs four, so it also tolerates only two failures.",
        ),
        page="/raft/sizes",
    ),
    AtlasEntry(
        "RAFT-08", "quorum-loss",
        localized("Quorum decisions"),
        localized("Writes succeed as long as two of the three members are up. A single member cannot win an election."),
    ),
    AtlasEntry(
        "RAFT-09", "etcd-store",
        localized("Leader and follower roles"),
        localized(
            "Only the leader decides the order of entries. Followers store what it sends and do not start an election "
            "as long as they keep hearing from it.",
        ),
    ),
    AtlasEntry(
        "RAFT-10", "leader-crash",
        localized("Failover"),
        localized(
            "The new leader appends an empty entry for its own term. Committing that entry also commits any entries "
            "left over from earlier terms.",
        ),
    ),
    AtlasEntry(
        "RAFT-11", "partition",
        localized("Network partitions"),
        localized("A leader on the minority side of a partition stops hearing from a majority and steps down."),
    ),
    AtlasEntry(
        "RAFT-12", "etcd-members",
        localized("Adding and removing members at runtime"),
        localized(
            "Membership changes are recorded in the log and made one at a time. A new member can join as a non-voting "
            "learner and be promoted once it has caught up.",
        ),
    ),
)
