"""CONF: configuration."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CONF-01", "lecture-cluster",
        localized("The lecture's ClusterConfiguration", "강의의 ClusterConfiguration"),
        localized(
            "The lecture's YAML is used unchanged: external etcd, endpoint, version, subnets and audit log. "
            "Certificate files and SANs are read and checked, but have no effect.",
            "강의의 YAML을 한 글자도 고치지 않고 부팅합니다. 외부 etcd 셋, 엔드포인트, 버전, 서브넷, 감사 로그 경로가 "
            "그대로 적용됩니다. 인증서 경로와 SAN은 읽고 검사할 뿐 효과는 없습니다.",
        ),
    ),
)
