"""The certificate in a kubeconfig."""

from __future__ import annotations

import base64

from orrery.machinery.encoding.documents import read_document


def certificate_in(content: bytes | None) -> str:
    """The client certificate in a kubeconfig, as PEM; ``""`` if there is none."""
    try:
        document = read_document(content or b"")
        return base64.b64decode(document["users"][0]["user"]["client-certificate-data"]).decode()
    except (KeyError, IndexError, TypeError, ValueError):
        return ""
