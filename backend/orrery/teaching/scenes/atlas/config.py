"""CONF: configuration."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "CONF-01", "lecture-cluster",
        localized("kubeadm's ClusterConfiguration", "kubeadm의 ClusterConfiguration"),
        localized(
            "The cluster starts from an unmodified kubeadm file that specifies external etcd, the endpoint, the "
            "version, subnets, certificate SANs and the audit log. Certificate file paths are checked but have no "
            "effect.",
            "kubeadm 설정 파일을 수정 없이 그대로 씁니다. 외부 etcd, 엔드포인트, 버전, 서브넷, 인증서 SAN, 감사 "
            "로그가 적용됩니다. 인증서 파일 경로는 검사만 하고 쓰지 않습니다.",
        ),
    ),
)
