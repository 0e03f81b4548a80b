"""SEC: securing communication."""

from orrery.kernel import localized
from orrery.teaching.scenes.atlas.entry import AtlasEntry

ENTRIES = (
    AtlasEntry(
        "SEC-01", "tls-links",
        localized("TLS on every link"),
        localized(
            "TLS protects the connections from components to the API servers and from the API servers to etcd. The "
            "simulation verifies certificates but does not encrypt traffic.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-02", "kubelet-certificate",
        localized("Mutual TLS"),
        localized(
            "The API server and its client each present a certificate. The simulation verifies identities but does "
            "not encrypt traffic.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-03", "certificate-request",
        localized("Identity from certificates"),
        localized(
            "A certificate's common name is the user name, and its organization fields are the groups. There is no "
            "user database.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-04", "kubelet-certificate",
        localized("Automatic renewal"),
        localized("A kubelet requests a new certificate when 70 to 90% of the old one's lifetime has passed."),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-05", "cipher-policy",
        localized("Cipher policy"),
        localized(
            "Flags set the minimum TLS version and the cipher suites that a server accepts. A client that does not "
            "meet these requirements cannot connect.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-06", "kubelet-certificate",
        localized("The TLS handshake"),
        localized(
            "The two sides agree on a version and a cipher suite, present their certificates and prove that they hold "
            "the private keys. You can open each message to inspect it.",
        ),
        step="TLS",
    ),
    AtlasEntry(
        "SEC-07", "certificate-request",
        localized("Client certificates"),
        localized(
            "A user submits a CertificateSigningRequest, an administrator approves it, and the controller manager "
            "signs the certificate. API servers reject certificates that have expired or were signed by an untrusted "
            "CA.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-08", "service-account",
        localized("ServiceAccount tokens"),
        localized(
            "A signed ServiceAccount token is mounted into each Pod as a file. The kubelet renews the token before it "
            "expires. The token becomes invalid when the Pod is deleted.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-09", "identity-providers",
        localized("OpenID Connect"),
        localized(
            "An identity provider signs a token containing the user's name and groups. The API server verifies it "
            "with the provider's public key.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-10", "identity-providers",
        localized("Webhook token authentication"),
        localized(
            "When the API server does not recognize a token, it sends a TokenReview to your server. The response "
            "identifies the user.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-11", "identity-providers",
        localized("Authenticating proxy"),
        localized(
            "A proxy authenticates users and identifies them in the X-Remote-User and X-Remote-Group headers. The API "
            "server trusts these headers only if the proxy's certificate is signed by a dedicated CA.",
        ),
        step="authentication",
    ),
    AtlasEntry(
        "SEC-12", "who-may",
        localized("Anonymous requests"),
        localized(
            "A request without credentials is treated as coming from system:anonymous. That user can read the health "
            "endpoints, but not Pods.",
        ),
    ),
    AtlasEntry(
        "SEC-13", "who-may",
        localized("RBAC"),
        localized(
            "Roles define which verbs are allowed on which resources, and bindings grant roles to users and groups. "
            "This cluster includes the default Kubernetes roles.",
        ),
    ),
    AtlasEntry(
        "SEC-14", "authorizers",
        localized("ABAC"),
        localized(
            "Each line in a policy file allows a user or group to make certain requests. API servers read the file "
            "only at startup.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-15", "authorizers",
        localized("Webhook authorizer"),
        localized(
            "The API server sends a SubjectAccessReview to another server and caches the response for up to a few "
            "minutes.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-16", "who-may",
        localized("Node authorizer"),
        localized(
            "The Node authorizer limits a kubelet to the requests it needs, such as listing the Pods on its own node. "
            "The NodeRestriction admission plugin rejects changes to other Nodes.",
        ),
    ),
    AtlasEntry(
        "SEC-17", "always",
        localized("Always allow, always deny"),
        localized(
            "AlwaysAllow lets anyone do anything, while AlwaysDeny allows nothing. Both are intended only for testing.",
        ),
        step="authorization",
    ),
    AtlasEntry(
        "SEC-18", "admission",
        localized("Mutating admission"),
        localized(
            "Adds a ServiceAccount, a priority and 300-second tolerations to a Pod. The API server stores the "
            "modified Pod rather than the one that was submitted.",
        ),
    ),
    AtlasEntry(
        "SEC-19", "admission-webhook",
        localized("Validating admission"),
        localized(
            "Runs after all mutations and can only accept or reject the object. If any plugin rejects it, nothing is "
            "stored.",
        ),
        step="validating admission",
    ),
    AtlasEntry(
        "SEC-20", "admission-webhook",
        localized("Admission webhooks"),
        localized(
            "The API server sends an AdmissionReview to a webhook, which allows, rejects or patches the object. "
            "failurePolicy determines what happens if the webhook does not respond.",
        ),
        step="mutating admission",
    ),
    AtlasEntry(
        "SEC-21", "admission-policy",
        localized("Policies (CEL)"),
        localized(
            "A ValidatingAdmissionPolicy contains CEL expressions that the API server evaluates itself. A binding "
            "specifies where the policy applies.",
        ),
        step="validating admission",
    ),
    AtlasEntry(
        "SEC-22", "quota",
        localized("Resource quotas"),
        localized(
            "A quota caps the total resource requests, limits and object counts in a namespace. Anything that would "
            "exceed it is rejected with 403.",
        ),
        step="validating admission",
    ),
)
