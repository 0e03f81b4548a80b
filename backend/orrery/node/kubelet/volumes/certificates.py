"""Certificates in projected volumes: those that a signer issues to a Pod, which are renewed in time, and the bundles of
authorities that it trusts (``pkg/kubelet/podcertificate``, ``clustertrustbundle``)."""

from __future__ import annotations

import base64
import re
from typing import NamedTuple

from orrery.client import ApiClient
from orrery.machinery.kinds.podcertificaterequests import ISSUED, state_of
from orrery.machinery.objects import Object, conditions_of, dig, labels_of, name_of, namespace_of, node_name_of, uid_of
from orrery.machinery.pki import der, ed25519, p256, x509
from orrery.machinery.pki.engine import engine
from orrery.machinery.resources import CLUSTERTRUSTBUNDLES, NODES, PODCERTIFICATEREQUESTS, SERVICEACCOUNTS
from orrery.machinery.selectors import from_object
from orrery.machinery.time import parse_time
from orrery.machinery.wire import StatusError

_BLOCK = re.compile(r"-----BEGIN CERTIFICATE-----\n.*?-----END CERTIFICATE-----", re.DOTALL)
_CURVE = der.sequence(der.identifier("1.2.840.10045.2.1"), der.identifier("1.2.840.10045.3.1.7"))


class _Credentials(NamedTuple):
    """``request`` is the name of the PodCertificateRequest; ``chain`` "": it has not been answered."""

    key: bytes  # PKCS #8
    request: str
    chain: str = ""
    renew_ns: int = 0


class PodCertificates:
    """The certificates of one kubelet's Pods."""

    def __init__(self, api: ApiClient) -> None:
        self._api = api
        self._known: dict[tuple[str, str], _Credentials] = {}  # by the Pod's UID and the source's paths
        self._next: dict[tuple[str, str], _Credentials] = {}  # that are to replace them

    async def files(self, pod: Object, source: Object) -> dict[str, str] | None:
        """The files of one source by path; None until the signer has answered. Raises LookupError with the reason why
        there is no certificate, StatusError, RpcError."""
        paths = [str(source.get(each) or "") for each in ("credentialBundlePath", "keyPath", "certificateChainPath")]
        place, now_ns = (uid_of(pod), "\n".join(paths)), self._api.process.wall_ns()
        known = self._known.get(place)
        if known is None or known.renew_ns <= now_ns:
            pending = self._next.get(place) or await self._ask(pod, source)
            self._next[place] = pending
            answered = await self._answered(pod, pending)
            if answered is not None:
                known = self._known[place] = answered
                del self._next[place]
        if known is None:
            return None
        key = x509.pem("PRIVATE KEY", known.key)
        found = dict(zip(paths, (key + known.chain, key, known.chain), strict=True))
        return {path: text for path, text in found.items() if path}

    async def _ask(self, pod: Object, source: Object) -> _Credentials:
        key, signed = _new_key(str(source.get("keyType")), self._api.process.random.hex(64))
        account, node = str(dig(pod, "spec", "serviceAccountName") or "default"), node_name_of(pod) or ""
        made = await self._api.create(PODCERTIFICATEREQUESTS, {
            "apiVersion": PODCERTIFICATEREQUESTS.api_version, "kind": PODCERTIFICATEREQUESTS.kind,
            "metadata": {"namespace": namespace_of(pod), "generateName": f"req-{name_of(pod)[:40]}-"},
            "spec": {
                "signerName": source.get("signerName"), "podName": name_of(pod), "podUID": uid_of(pod),
                "serviceAccountName": account,
                "serviceAccountUID": uid_of(await self._api.get(SERVICEACCOUNTS, account, namespace_of(pod))),
                "nodeName": node, "nodeUID": uid_of(await self._api.get(NODES, node)),
                "maxExpirationSeconds": source.get("maxExpirationSeconds"),
                "unverifiedUserAnnotations": source.get("userAnnotations"),
                "stubPKCS10Request": base64.b64encode(signed).decode(),
            },
        })
        return _Credentials(key, name_of(made))

    async def _answered(self, pod: Object, pending: _Credentials) -> _Credentials | None:
        found = await self._api.get(PODCERTIFICATEREQUESTS, pending.request, namespace_of(pod), quiet=True)
        state = state_of(found)
        if state == "Pending":
            return None
        if state != ISSUED:
            why = "; ".join(str(each.get("message") or each.get("reason")) for each in conditions_of(found))
            raise LookupError(f"PodCertificateRequest {pending.request} was {state.lower()}: {why}")
        begin, chain = dig(found, "status", "beginRefreshAt"), dig(found, "status", "certificateChain")
        leaf = x509.read_certificate(next(iter(x509.pem_blocks(chain))).data)
        ahead_ns = x509.clock_ahead_ns(leaf, self._api.process.kernel.outside_ahead_ns)
        return pending._replace(chain=chain, renew_ns=parse_time(begin) - ahead_ns if begin else 1 << 62)

    def forget(self, pod: Object) -> None:
        for known in (self._known, self._next):
            for place in [place for place in known if place[0] == uid_of(pod)]:
                del known[place]


async def trust_bundle(api: ApiClient, source: Object) -> dict[str, str]:
    """The file of a ``clusterTrustBundle`` source. Raises LookupError, StatusError, RpcError."""
    name, signer, selector = source.get("name"), source.get("signerName"), source.get("labelSelector")
    try:
        found = [await api.get(CLUSTERTRUSTBUNDLES, str(name))] if name else [
            each for each in (await api.list(CLUSTERTRUSTBUNDLES))[0]
            if dig(each, "spec", "signerName") == signer and selector is not None
            and from_object(selector).matches(labels_of(each))
        ]
    except StatusError as error:
        if error.reason != "NotFound":
            raise
        found = []
    if not found and not source.get("optional"):
        raise LookupError(f'clustertrustbundle "{name}" not found' if name else (
            "combination of signerName and labelSelector matched zero ClusterTrustBundles"))
    blocks = {block for each in found for block in _BLOCK.findall(str(dig(each, "spec", "trustBundle") or ""))}
    return {str(source["path"]): "".join(f"{block}\n" for block in sorted(blocks))}


def _new_key(kind: str, seed: str) -> tuple[bytes, bytes]:
    """A private key, and a request that is signed with it. Raises LookupError."""
    if kind == "ED25519":
        return ed25519.private_key_info(bytes.fromhex(seed)), engine().ed25519_request(bytes.fromhex(seed))
    if kind != "ECDSAP256":
        raise LookupError("the simulation supports only ECDSAP256 and ED25519 keys")
    key = p256.key_from(seed)
    return _pkcs8(key), x509.request(x509.CertificateSubject(""), key)


def _pkcs8(key: p256.PrivateKey) -> bytes:
    """A private key as PrivateKeyInfo (RFC 5958)."""
    own = der.sequence(der.integer(1), der.element(der.OCTET_STRING, key.secret.to_bytes(32, "big")))
    return der.sequence(der.integer(0), _CURVE, der.element(der.OCTET_STRING, own))
