"""The kubeconfig with which real clients reach the gateway.

Each branch has an address and a token of its own, so that the clients of several people do not meet in one. The address
without a branch leads to the branch that real clients use (see `RunManager.attach`).
"""

import base64
import hmac
from dataclasses import replace

import yaml

from orrery.server.web.pki import Credentials

BRANCHES = "/branches/"


def kubeconfig(
    server: str, credentials: Credentials, branch: str = "", owner: str = "",
    certificate: tuple[bytes, bytes] | None = None,
) -> str:
    """The file's text: one cluster, one user and one context of the same name. `server` is the API's https address.
    `certificate`: with its key, for a class."""
    shown = {} if certificate is None else {
        "client-certificate-data": base64.b64encode(certificate[0]).decode(),
        "client-key-data": base64.b64encode(certificate[1]).decode(),
    }
    name = f"orrery-{branch}" if branch else "orrery"
    document = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [{
            "name": name,
            "cluster": {
                "server": f"{server}{BRANCHES}{branch}" if branch else server,
                "certificate-authority-data": base64.b64encode(credentials.ca_pem).decode(),
            },
        }],
        "users": [{"name": name, "user": {"token": token_for(branch, credentials.token, owner), **shown}}],
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
        "current-context": name,
    }
    return yaml.safe_dump(document, sort_keys=False)


def for_a_class(credentials: Credentials) -> Credentials:
    """Returns the credentials of a class. A server without one gives its token to everybody who can open its page."""
    return replace(credentials, token=hmac.digest(credentials.token.encode(), b"/class", "sha256").hex())


def person_name(branch: str, owner: str) -> str:
    """The common name in the certificate with which a member of a class reaches a branch."""
    return f"orrery:{branch}:{owner}"


def token_for(branch: str, token: str, owner: str = "") -> str:
    """The token for a branch alone; `token` is the one for the whole server. That of a participant's branch is not
    valid for a branch with the same id in a later class."""
    return hmac.digest(token.encode(), f"{branch} {owner}".strip().encode(), "sha256").hex() if branch else token
