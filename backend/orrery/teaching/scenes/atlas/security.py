"""SEC: securing communication."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "SEC-01", "tls-links",
        localized("TLS on every link", "모든 통신 구간의 TLS"),
        localized(
            "TLS protects the connections from components to the API servers and from the API servers to etcd. The "
            "simulation verifies certificates but does not encrypt traffic.",
            "컴포넌트와 API 서버, API 서버와 etcd 사이가 모두 TLS입니다. 시뮬레이션에서는 인증서만 확인하고 "
            "암호화는 하지 않습니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-02", "kubelet-certificate",
        localized("Mutual TLS", "상호 TLS 인증"),
        localized(
            "The API server and its client each present a certificate. The simulation verifies identities but does "
            "not encrypt traffic.",
            "API 서버와 클라이언트가 서로 인증서를 제시합니다. 여기서는 암호화 없이 신원만 확인합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-03", "certificate-request",
        localized("Identity from certificates", "인증서의 신원"),
        localized(
            "A certificate's common name is the user name, and its organization fields are the groups. There is no "
            "user database.",
            "인증서의 CN이 사용자이고 O가 그룹입니다. 다른 사용자 목록은 없습니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-04", "kubelet-certificate",
        localized("Automatic renewal", "인증서 자동 갱신"),
        localized(
            "A kubelet requests a new certificate when 70 to 90% of the old one's lifetime has passed.",
            "kubelet은 유효 기간의 70~90%가 지나면 새 인증서를 요청합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-05", "cipher-policy",
        localized("Cipher policy", "암호화 스위트 정책"),
        localized(
            "Flags set the minimum TLS version and the cipher suites that a server accepts. A client that does not "
            "meet these requirements cannot connect.",
            "서버가 받아들일 최소 TLS 버전과 암호화 스위트를 플래그로 정합니다. 맞는 것이 없는 클라이언트는 연결하지 "
            "못합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-06", "kubelet-certificate",
        localized("The TLS handshake", "TLS 핸드셰이크"),
        localized(
            "The two sides agree on a version and a cipher suite, present their certificates and prove that they hold "
            "the private keys. You can open each message to inspect it.",
            "양쪽이 버전과 암호 방식을 정하고, 인증서를 제시하고, 개인 키를 가졌음을 증명합니다. 메시지마다 열어 볼 "
            "수 있습니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-07", "certificate-request",
        localized("Client certificates", "클라이언트 인증서"),
        localized(
            "A user submits a CertificateSigningRequest, an administrator approves it, and the controller manager "
            "signs the certificate. API servers reject certificates that have expired or were signed by an untrusted "
            "CA.",
            "인증서 서명 요청을 보내면 관리자가 승인하고 컨트롤러 매니저가 서명합니다. API 서버는 만료된 인증서와 "
            "다른 인증 기관의 인증서를 거부합니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-08", "service-account",
        localized("ServiceAccount tokens", "서비스 어카운트 토큰"),
        localized(
            "A signed ServiceAccount token is mounted into each Pod as a file. The kubelet renews the token before it "
            "expires. The token becomes invalid when the Pod is deleted.",
            "Pod마다 ServiceAccount의 서명된 토큰이 파일로 들어갑니다. 토큰은 만료되기 전에 kubelet이 갱신하고, Pod가 "
            "없어지면 무효가 됩니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-09", "identity-providers",
        localized("OpenID Connect", "OIDC(OpenID Connect)"),
        localized(
            "An identity provider signs a token containing the user's name and groups. The API server verifies it "
            "with the provider's public key.",
            "ID 공급자가 이름과 그룹이 적힌 토큰에 서명하고, API 서버가 그 공개 키로 확인합니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-10", "identity-providers",
        localized("Webhook token authentication", "웹훅 토큰 인증"),
        localized(
            "When the API server does not recognize a token, it sends a TokenReview to your server. The response "
            "identifies the user.",
            "API 서버가 모르는 토큰을 TokenReview로 보내면 웹훅이 사용자를 알려 줍니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-11", "identity-providers",
        localized("Authenticating proxy", "인증 프록시"),
        localized(
            "A proxy authenticates users and identifies them in the X-Remote-User and X-Remote-Group headers. The API "
            "server trusts these headers only if the proxy's certificate is signed by a dedicated CA.",
            "프록시가 사용자를 인증하고 X-Remote-User와 X-Remote-Group 헤더에 적습니다. 전용 인증 기관의 인증서가 "
            "있어야 헤더가 인정됩니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-12", "who-may",
        localized("Anonymous requests", "익명 요청 처리"),
        localized(
            "A request without credentials is treated as coming from system:anonymous. That user can read the health "
            "endpoints, but not Pods.",
            "자격 증명이 없는 요청은 system:anonymous로 처리됩니다. 헬스 체크 엔드포인트는 볼 수 있지만 Pod는 볼 수 "
            "없습니다.",
        ),
    ),
    AtlasEntry(
        "SEC-13", "who-may",
        localized("RBAC", "RBAC"),
        localized(
            "Roles define which verbs are allowed on which resources, and bindings grant roles to users and groups. "
            "This cluster includes the default Kubernetes roles.",
            "Role이 동사와 리소스를 허용하고, 바인딩이 Role을 사용자나 그룹에 줍니다. 여기에는 쿠버네티스가 처음부터 "
            "만들어 두는 Role들이 있습니다.",
        ),
    ),
    AtlasEntry(
        "SEC-14", "authorizers",
        localized("ABAC", "ABAC"),
        localized(
            "Each line in a policy file allows a user or group to make certain requests. API servers read the file "
            "only at startup.",
            "파일의 줄마다 사용자나 그룹에게 허용하는 요청을 적습니다. API 서버는 시작할 때만 이 파일을 읽습니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-15", "authorizers",
        localized("Webhook authorizer", "웹훅 권한 부여"),
        localized(
            "The API server sends a SubjectAccessReview to another server and caches the response for up to a few "
            "minutes.",
            "API 서버가 다른 서버에 SubjectAccessReview를 보내고, 응답을 길게는 몇 분 동안 캐시합니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-16", "who-may",
        localized("Node authorizer", "노드 권한 부여"),
        localized(
            "The Node authorizer limits a kubelet to the requests it needs, such as listing the Pods on its own node. "
            "The NodeRestriction admission plugin rejects changes to other Nodes.",
            "Node authorizer는 kubelet에 필요한 요청만 허용합니다. Pod는 자기 노드의 것만 볼 수 있습니다. 다른 노드를 "
            "수정하지 못하게 하는 것은 승인 플러그인 NodeRestriction입니다.",
        ),
    ),
    AtlasEntry(
        "SEC-17", "always",
        localized("Always allow, always deny", "항상 허용, 항상 거부"),
        localized(
            "AlwaysAllow lets anyone do anything, while AlwaysDeny allows nothing. Both are intended only for testing.",
            "AlwaysAllow는 누구에게나 모든 것을 허용하고, AlwaysDeny는 아무것도 허용하지 않습니다. 둘 다 "
            "테스트용입니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-18", "admission",
        localized("Mutating admission", "변형 승인 컨트롤러"),
        localized(
            "Adds a ServiceAccount, a priority and 300-second tolerations to a Pod. The API server stores the "
            "modified Pod rather than the one that was submitted.",
            "Pod에 ServiceAccount, 우선순위, 300초 톨러레이션을 채워 넣습니다. 저장되는 것은 보낸 것이 아니라 채워진 "
            "것입니다.",
        ),
    ),
    AtlasEntry(
        "SEC-19", "admission-webhook",
        localized("Validating admission", "검증 승인 컨트롤러"),
        localized(
            "Runs after all mutations and can only accept or reject the object. If any plugin rejects it, nothing is "
            "stored.",
            "모든 변경이 끝난 뒤에 오브젝트를 허용하거나 거부하기만 합니다. 하나라도 거부하면 저장되지 않습니다.",
        ),
        step="validating admission",
    ),
    AtlasEntry(
        "SEC-20", "admission-webhook",
        localized("Admission webhooks", "승인 웹훅"),
        localized(
            "The API server sends an AdmissionReview to a webhook, which allows, rejects or patches the object. "
            "failurePolicy determines what happens if the webhook does not respond.",
            "API 서버가 Service에 AdmissionReview를 보내면 웹훅이 허용하거나 거부하거나 수정합니다. 답이 없을 때는 "
            "failurePolicy를 따릅니다.",
        ),
        step="mutating admission",
    ),
    AtlasEntry(
        "SEC-21", "admission-policy",
        localized("Policies (CEL)", "정책 기반 승인(CEL)"),
        localized(
            "A ValidatingAdmissionPolicy contains CEL expressions that the API server evaluates itself. A binding "
            "specifies where the policy applies.",
            "ValidatingAdmissionPolicy는 API 서버가 직접 계산하는 CEL 식입니다. 바인딩이 적용할 곳을 정합니다.",
        ),
        step="validating admission",
    ),
    AtlasEntry(
        "SEC-22", "quota",
        localized("Resource quotas", "리소스 쿼터"),
        localized(
            "A quota caps the total resource requests, limits and object counts in a namespace. Anything that would "
            "exceed it is rejected with 403.",
            "네임스페이스 안의 요청량, 제한량, 오브젝트 수의 합을 제한합니다. 넘는 것은 403으로 거부됩니다.",
        ),
        step="validating admission",
    ),
)
