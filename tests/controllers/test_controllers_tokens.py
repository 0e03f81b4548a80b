"""Bootstrap tokens sign the cluster's address until they expire; then they are deleted.

Source: "Authenticating with Bootstrap Tokens" in Kubernetes' documentation.
"""

import base64
import hashlib
import hmac

import pytest
from apart import booted
from controllers_lab import World

from orrery.controllers.identity.token_cleaner import expiry_ns
from orrery.machinery.objects import name_of
from orrery.machinery.resources import CONFIGMAPS, SECRETS


@pytest.mark.parametrize(("text", "expires"), [("", None), ("2026-01-01T00:00:00Z", True), ("soon", 0)])
def test_an_unreadable_expiration_counts_as_expired(text: str, expires: object) -> None:
    found = expiry_ns({"data": {"expiration": base64.b64encode(text.encode()).decode()}})
    assert (found is not None and found > 0) if expires is True else found == expires


@pytest.mark.integration
def test_a_bootstrap_token_is_deleted_when_it_expires() -> None:
    world = booted(World)
    for name, end in (("old", "2020-01-01T00:00:00Z"), ("soon", "2026-01-01T00:05:00Z"), ("kept", "")):
        made = {"metadata": {"name": f"bootstrap-token-{name}", "namespace": "kube-system"},
                "type": "bootstrap.kubernetes.io/token", "stringData": {"expiration": end}}
        world.ask(lambda api, made=made: api.create(SECRETS, made))

    def left() -> set[str]:
        names = {name_of(one) for one in world.objects(SECRETS, "kube-system")}
        return {name for name in names if name.startswith("bootstrap-token-")}

    world.run(10)
    assert left() == {"bootstrap-token-soon", "bootstrap-token-kept"}
    world.run(330)
    assert left() == {"bootstrap-token-kept"}


@pytest.mark.integration
def test_the_address_of_the_cluster_is_signed_by_every_token() -> None:
    world = booted(World)

    def info() -> dict[str, str]:
        found = next(one for one in world.objects(CONFIGMAPS, "kube-public") if name_of(one) == "cluster-info")
        return dict(found["data"])

    for name, end, use in (("abcdef", "2026-01-01T00:05:00Z", "true"), ("ghijkl", "", "false")):
        data = {"token-id": name, "token-secret": "0123456789abcdef", "expiration": end, "usage-bootstrap-signing": use}
        made = {"metadata": {"name": f"bootstrap-token-{name}", "namespace": "kube-system"},
                "type": "bootstrap.kubernetes.io/token", "stringData": data}
        world.ask(lambda api, made=made: api.create(SECRETS, made))
    world.run(5)
    signed = info()
    kubeconfig = signed.pop("kubeconfig")
    ((key, signature),) = signed.items()
    header, content, code = signature.split(".")
    assert (key, content) == ("jws-kubeconfig-abcdef", "")
    assert base64.urlsafe_b64decode(header + "==") == b'{"alg":"HS256","kid":"abcdef"}'
    payload = base64.urlsafe_b64encode(kubeconfig.encode()).decode().rstrip("=")
    wanted = hmac.new(b"0123456789abcdef", f"{header}.{payload}".encode(), hashlib.sha256).digest()
    assert base64.urlsafe_b64decode(code + "=") == wanted
    world.run(330)
    assert info() == {"kubeconfig": kubeconfig}
