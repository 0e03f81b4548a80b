"""SEC: securing communication."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "SEC-01", "tls-links",
        localized("TLS on every link", "모든 통신 구간의 TLS"),
        localized(
            "Components connect to API servers, and these to etcd, over TLS. In the simulation certificates are "
            "checked, but nothing is encrypted.",
            "컴포넌트와 API 서버, API 서버와 etcd 사이가 모두 TLS입니다. 시뮬레이션에서는 인증서만 확인하고 "
            "암호화는 하지 않습니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-02", "kubelet-certificate",
        localized("Mutual TLS", "상호 TLS 인증"),
        localized(
            "API servers and their clients both show a certificate. Here identities are checked, but nothing is "
            "encrypted.",
            "API 서버와 클라이언트가 서로 인증서를 보입니다. 여기서는 암호화 없이 신원만 확인합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-03", "certificate-request",
        localized("Identity from certificates", "인증서의 신원"),
        localized(
            "A certificate's common name is the user, its organizations are the groups. There is no list of users.",
            "인증서의 CN이 사용자이고 O가 그룹입니다. 다른 사용자 목록은 없습니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-04", "kubelet-certificate",
        localized("Automatic renewal", "인증서 자동 갱신"),
        localized(
            "A kubelet asks for a new certificate after 70 to 90 % of the old one's lifetime.",
            "kubelet은 유효 기간의 70~90%가 지나면 새 인증서를 요청합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-05", "cipher-policy",
        localized("Cipher policy", "암호화 스위트 정책"),
        localized(
            "Flags set the lowest TLS version and the cipher suites that a server accepts. A client that offers "
            "nothing else cannot connect.",
            "서버가 받아들일 최소 TLS 버전과 암호화 스위트를 플래그로 정합니다. 맞는 것이 없는 클라이언트는 연결하지 "
            "못합니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-06", "kubelet-certificate",
        localized("The TLS handshake", "TLS 핸드셰이크"),
        localized(
            "Both sides agree on a version and a cipher, show their certificates, and prove that they have the keys. "
            "Each message can be opened.",
            "양쪽이 버전과 암호 방식을 정하고, 인증서를 보이고, 개인 키를 가졌음을 증명합니다. 메시지마다 열어 볼 수 "
            "있습니다.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-07", "certificate-request",
        localized("Client certificates", "클라이언트 인증서"),
        localized(
            "Somebody sends a CertificateSigningRequest, an administrator approves it, and the controller manager "
            "signs the certificate. API servers reject expired certificates and those of other authorities.",
            "인증서 서명 요청을 보내면 관리자가 승인하고 컨트롤러 매니저가 서명합니다. API 서버는 만료된 인증서와 "
            "다른 인증 기관의 인증서를 거절합니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-08", "service-account",
        localized("Tokens of ServiceAccounts", "서비스 어카운트 토큰"),
        localized(
            "Each Pod gets a signed token of its ServiceAccount as a file. It expires, is renewed by the kubelet, and "
            "ends with the Pod.",
            "Pod마다 서비스 어카운트의 서명된 토큰이 파일로 들어갑니다. 토큰은 만료되기 전에 kubelet이 갱신하고, "
            "Pod가 없어지면 무효가 됩니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-09", "identity-providers",
        localized("OpenID Connect", "OIDC(OpenID Connect)"),
        localized(
            "An identity provider signs a token with name and groups. The API server checks it with the provider's "
            "public key.",
            "ID 공급자가 이름과 그룹이 적힌 토큰에 서명하고, API 서버가 그 공개 키로 확인합니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-10", "identity-providers",
        localized("Webhook token authentication", "웹훅 토큰 인증"),
        localized(
            "The API server sends an unknown token to a server of yours in a TokenReview. The answer names the user.",
            "API 서버가 모르는 토큰을 TokenReview로 보내면 웹훅이 사용자를 알려 줍니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-11", "identity-providers",
        localized("Authenticating proxy", "인증 프록시"),
        localized(
            "A proxy authenticates users and names them in the headers X-Remote-User and X-Remote-Group. Only a "
            "certificate of its own authority makes them count.",
            "프록시가 사용자를 인증하고 X-Remote-User와 X-Remote-Group 헤더에 적습니다. 전용 인증 기관의 인증서가 "
            "있어야 헤더가 인정됩니다.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-12", "who-may",
        localized("Anonymous requests", "익명 요청 처리"),
        localized(
            "A request without credentials is system:anonymous. It may read the health status, but no Pods.",
            "신원을 대지 않은 요청은 system:anonymous가 됩니다. 건강 상태는 볼 수 있지만 Pod는 볼 수 없습니다.",
        ),
    ),
    AtlasEntry(
        "SEC-13", "who-may",
        localized("RBAC", "RBAC"),
        localized(
            "Roles allow verbs on resources; bindings give roles to users and groups. This cluster has the roles that "
            "Kubernetes creates at the start.",
            "Role이 동사와 리소스를 허용하고, 바인딩이 Role을 사용자나 그룹에 줍니다. 여기에는 쿠버네티스가 처음부터 "
            "만들어 두는 Role들이 있습니다.",
        ),
    ),
    AtlasEntry(
        "SEC-14", "authorizers",
        localized("ABAC", "ABAC"),
        localized(
            "Each line of a file allows a user or group some requests. API servers read the file only when they start.",
            "파일의 줄마다 사용자나 그룹에게 허용하는 요청을 적습니다. API 서버는 시작할 때만 이 파일을 읽습니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-15", "authorizers",
        localized("Webhook authorizer", "웹훅 권한 부여"),
        localized(
            "The API server sends another server a SubjectAccessReview and remembers the answer for some minutes.",
            "API 서버가 다른 서버에 SubjectAccessReview를 보내 묻고, 답을 몇 분 동안 기억합니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-16", "who-may",
        localized("Node authorizer", "노드 권한 부여"),
        localized(
            "The Node authorizer allows a kubelet only the requests that it needs, such as listing the Pods of its own "
            "node. Changes to other Nodes are rejected by the admission plugin NodeRestriction.",
            "Node authorizer는 kubelet에 필요한 요청만 허용합니다. Pod는 자기 노드의 것만 볼 수 있습니다. 다른 노드를 "
            "고치지 못하게 하는 것은 승인 플러그인 NodeRestriction입니다.",
        ),
    ),
    AtlasEntry(
        "SEC-17", "always",
        localized("Always allow, always deny", "항상 허용, 항상 거부"),
        localized(
            "AlwaysAllow lets everybody do everything, AlwaysDeny allows nothing. Both are only for tests.",
            "AlwaysAllow는 누구에게나 모든 것을 허용하고, AlwaysDeny는 아무것도 허용하지 않습니다. 둘 다 "
            "테스트용입니다.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-18", "admission",
        localized("Mutating admission", "변형 승인 컨트롤러"),
        localized(
            "Adds service account, priority and tolerations of 300 s to a Pod. The completed Pod is stored, not the "
            "one that was sent.",
            "Pod에 서비스 어카운트, 우선순위, 300초 톨러레이션을 채워 넣습니다. 저장되는 것은 보낸 것이 아니라 채워진 "
            "것입니다.",
        ),
    ),
    AtlasEntry(
        "SEC-19", "admission-webhook",
        localized("Validating admission", "검증 승인 컨트롤러"),
        localized(
            "Runs after all changes, and can only accept or reject the object. If one plugin rejects it, nothing is "
            "stored.",
            "모든 변경이 끝난 뒤에 오브젝트를 허용하거나 거절하기만 합니다. 하나라도 거절하면 저장되지 않습니다.",
        ),
        step="validating admission",
    ),
    AtlasEntry(
        "SEC-20", "admission-webhook",
        localized("Admission webhooks", "승인 웹훅"),
        localized(
            "The API server sends an AdmissionReview to a Service, which allows, rejects or patches the object. "
            "failurePolicy decides what happens without an answer.",
            "API 서버가 서비스에 AdmissionReview를 보내면 웹훅이 허용하거나 거절하거나 고칩니다. 답이 없을 때는 "
            "failurePolicy를 따릅니다.",
        ),
        step="mutating admission",
    ),
    AtlasEntry(
        "SEC-21", "admission-policy",
        localized("Policies (CEL)", "정책 기반 승인(CEL)"),
        localized(
            "ValidatingAdmissionPolicy: an expression in CEL that the API server evaluates itself. A binding says "
            "where it applies.",
            "ValidatingAdmissionPolicy는 API 서버가 직접 계산하는 CEL 식입니다. 바인딩이 적용할 곳을 정합니다.",
        ),
        step="validating admission",
    ),
    AtlasEntry(
        "SEC-22", "quota",
        localized("Resource quotas", "리소스 쿼터"),
        localized(
            "Limits the sum of requests, limits and objects in a namespace. What would exceed it is rejected with 403.",
            "네임스페이스 안의 요청량, 제한량, 오브젝트 수의 합을 제한합니다. 넘는 것은 403으로 거절됩니다.",
        ),
        step="validating admission",
    ),
)
