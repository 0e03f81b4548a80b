"""The kubelet's client certificate: read from the disk, and renewed with a CertificateSigningRequest when most of its
lifetime is over (``k8s.io/client-go/util/certificate``)."""

from __future__ import annotations

import base64

from orrery.client import ApiClient
from orrery.kernel import MINUTE, SECOND, DiskFull, Process, RpcError, sleep
from orrery.machinery.kinds.certificatesigningrequests import KUBELET_CLIENT
from orrery.machinery.objects import dig, name_of
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.pem_files import private_key_pem
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS
from orrery.machinery.serving.metrics import Counter
from orrery.machinery.wire import StatusError
from orrery.node.events import ClientCertificateLoaded

FILE = "/var/lib/kubelet/pki/kubelet-client-current.pem"
KEY = f"-----BEGIN {x509.PRIVATE_KEY}-----"  # follows the certificate in the file
PATIENCE_NS = 15 * MINUTE
RETRY_FIRST_NS, MAX_RETRY_NS = 2 * SECOND, 32 * SECOND


class ClientCertificate:
    """Gives the certificate to the kubelet's client, and renews it. Without a file the kubelet has none; one that
    its kubeconfig has given to the client is not renewed.
    ``errors`` counts renewals that failed."""

    def __init__(self, process: Process, api: ApiClient, errors: Counter) -> None:
        self._errors = errors
        self._process = process
        self._api = api

    def start(self) -> None:
        data = self._process.disk.read(FILE)
        if data is not None and not self._api.certificate:
            self._api.certificate = data.decode("ascii", "replace").partition(KEY)[0]
            self._process.spawn(self._renew(), name="certificate rotation")

    async def _renew(self) -> None:
        shown = ""
        while True:
            known = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, self._api.certificate))
            if shown != self._api.certificate:
                self._show(known.subject, known.not_after_s, renewed=bool(shown))
                shown = self._api.certificate
            lifetime_ns = (known.not_after_s - known.not_before_s) * SECOND
            # Between 70 and 90 percent of the lifetime, so that the kubelets do not all ask at once.
            due_ns = known.not_before_s * SECOND + lifetime_ns * (70 + self._process.random.below(20)) // 100
            await sleep(max(due_ns - self._process.wall_ns(), SECOND))
            renewed, key = await self._next(known.subject)
            self._api.certificate = renewed
            try:
                self._process.disk.write(FILE, (renewed + private_key_pem(key)).encode())
            except DiskFull:
                self._process.log('"Unable to write new cert/key pair" err="no space left on device"', "error")

    async def _next(self, subject: x509.CertificateSubject) -> tuple[str, p256.PrivateKey]:
        """A new certificate and its key; asks until it gets one."""
        pause_ns = RETRY_FIRST_NS
        while True:
            self._process.log('"Rotating certificates"')
            key = p256.key_from(self._process.random.hex(64))
            try:
                return await request(self._api, subject, key, PATIENCE_NS), key
            except (StatusError, RpcError, TimeoutError) as error:
                self._errors.add()
                self._process.log(f'"Failed while requesting a signed certificate" err="{error}"', "error")
            await sleep(pause_ns)
            pause_ns = min(2 * pause_ns, MAX_RETRY_NS)

    def _show(self, subject: x509.CertificateSubject, not_after_s: int, *, renewed: bool) -> None:
        process, server = self._process, self._api.server
        process.emit(ClientCertificateLoaded(
            server=f"https://{server.host}:{server.port}", user=subject.common_name, groups=[*subject.organizations],
            expires_ns=process.now_ns + not_after_s * SECOND - process.wall_ns(), renewed=renewed,
        ), follow=False)


async def request(api: ApiClient, subject: x509.CertificateSubject, key: p256.PrivateKey, patience_ns: int) -> str:
    """A new certificate for a new key. Raises TimeoutError if nobody signs it."""
    text = x509.pem(x509.REQUEST, x509.request(subject, key))
    made = await api.create(CERTIFICATESIGNINGREQUESTS, {
        "apiVersion": CERTIFICATESIGNINGREQUESTS.api_version, "kind": CERTIFICATESIGNINGREQUESTS.kind,
        "metadata": {"generateName": "csr-"},
        "spec": {
            "request": base64.b64encode(text.encode()).decode("ascii", "replace"), "signerName": KUBELET_CLIENT,
            "usages": ["digital signature", "client auth"],
        },
    })
    end_ns = api.process.now_ns + patience_ns
    while api.process.now_ns < end_ns:
        await sleep(SECOND)
        found = await api.get(CERTIFICATESIGNINGREQUESTS, name_of(made), quiet=True)
        issued = dig(found, "status", "certificate")
        if issued:
            return base64.b64decode(issued).decode("ascii", "replace")
    raise TimeoutError("timed out waiting for the condition")
