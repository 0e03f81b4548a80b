"""FLOW: the Pod-creation sequence."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "FLOW-01", "pod-creation",
        localized("Pod creation in sixteen messages", "Pod 생성의 열여섯 메시지"),
        localized(
            "These messages are taken from the trace by following cause and effect, from kubectl's request until the "
            "Running status is stored in etcd. The two watch requests (6 and 11) are actually made much earlier.",
            "kubectl의 요청부터 etcd에 Running이 저장될 때까지의 메시지를 트레이스에서 인과 관계를 따라 찾습니다. 두 "
            "watch 요청(6, 11)은 실제로는 훨씬 전에 열립니다.",
        ),
    ),
)
