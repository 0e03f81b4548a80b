"""FLOW: the Pod-creation sequence."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "FLOW-01", "pod-creation",
        localized("The sixteen messages of a Pod's creation", "Pod 생성의 열여섯 메시지"),
        localized(
            "The lecture's messages from kubectl's request to Running in etcd, found in the trace by their causes. The "
            "two watch requests (6, 11) are in fact made long before.",
            "kubectl의 요청에서 Running이 저장되기까지, 강의의 16단계 메시지를 트레이스에서 원인의 사슬로 찾아 보낸 "
            "이, 받은 이, 순서를 확인합니다. 두 watch 요청(6, 11)은 실제로는 훨씬 전에 열립니다.",
        ),
    ),
)
