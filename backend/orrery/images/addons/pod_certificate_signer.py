"""pod-certificate-signer: answers the PodCertificateRequests of ``--signer-name``. Kubernetes has no such signer.

Each Pod gets a certificate with the user name of its ServiceAccount. The signer's authority is in a ClusterTrustBundle
with the label ``version: live``, so that Pods can check each other.
"""

from __future__ import annotations

from orrery.client import ApiClient, Informer
from orrery.images.building import program_image
from orrery.kernel import SECOND, Fatal, Process, RpcError, sleep
from orrery.machinery.kinds.podcertificaterequests import ISSUED, request_in, state_of
from orrery.machinery.objects import Document, key_of, namespace_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import BACKDATED_S, cluster_authority
from orrery.machinery.resources import CLUSTERTRUSTBUNDLES, PODCERTIFICATEREQUESTS
from orrery.machinery.time import format_time
from orrery.machinery.validation import names
from orrery.machinery.wire import StatusError
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch

_RETRY_NS = 10 * SECOND


class PodCertificateSigner:
    """``run`` is the main coroutine of the program. Raises Fatal."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch) -> None:
        self._process = process
        self._api = api
        self._name = launch.flag("signer-name") or ""
        if problems := names.signer("--signer-name", self._name):
            raise Fatal(str(problems[0]))
        self._authority = cluster_authority(process.kernel.seed, process.kernel.epoch_s, self._name[:64])
        self._requests = Informer(api, PODCERTIFICATEREQUESTS, field_selector=f"spec.signerName={self._name}")

    async def run(self) -> None:
        wake, is_published = self._process.event(), False
        self._requests.add_handlers(lambda request: wake.set())
        self._requests.start()
        while True:
            wake.clear()
            try:
                if not is_published:
                    await self._publish()
                    is_published = True
                for request in self._requests.cache.list():
                    if state_of(request) == "Pending":
                        await self._issue(request)
            except (StatusError, RpcError) as error:
                self._process.log(f'"Trying again" err="{error}"', "error")
                await sleep(_RETRY_NS)
            else:
                await wake.wait()

    async def _publish(self) -> None:
        name = f"{self._name.replace('/', ':')}:authority"
        if await self._api.find(CLUSTERTRUSTBUNDLES, name) is None:
            await self._api.create(CLUSTERTRUSTBUNDLES, {
                "apiVersion": CLUSTERTRUSTBUNDLES.api_version, "kind": CLUSTERTRUSTBUNDLES.kind,
                "metadata": {"name": name, "labels": {"version": "live"}},
                "spec": {"signerName": self._name, "trustBundle": self._authority.pem},
            })

    async def _issue(self, request: Document) -> None:
        """For as long as the request allows. The kubelet renews it after half of that time."""
        spec, now_s = request["spec"], self._process.wall_ns() // SECOND
        user = f"system:serviceaccount:{namespace_of(request)}:{spec['serviceAccountName']}"
        made = self._authority.sign(
            x509.CertificateSubject(user[:64]), request_in(request).key, now_s,
            spec["maxExpirationSeconds"] - BACKDATED_S, (x509.SERVER_AUTH, x509.CLIENT_AUTH),
        )
        leaf = x509.read_certificate(made)
        times = {
            "notBefore": leaf.not_before_s, "notAfter": leaf.not_after_s,
            "beginRefreshAt": (leaf.not_before_s + leaf.not_after_s) // 2,
        }
        condition = {
            "type": ISSUED, "status": "True", "reason": ISSUED, "message": f"for {user}",
            "lastTransitionTime": self._process.timestamp(),
        }
        status = {
            "conditions": [condition], "certificateChain": x509.pem(x509.CERTIFICATE, made),
            **{field: format_time(at_s * SECOND) for field, at_s in times.items()},
        }
        try:
            await self._api.update(PODCERTIFICATEREQUESTS, {**request, "status": status}, "status")
        except StatusError as error:
            if error.code not in (404, 409):  # it is gone, or has its answer
                raise
        else:
            self._process.log(f'"Issued a certificate" request="{key_of(request)}" pod="{spec["podName"]}"')


async def _main(process: Process, launch: Launch) -> int:
    await PodCertificateSigner(process, launch.client(process, "pod-certificate-signer"), launch).run()
    return 0


_PROGRAM = Executable("pod-certificate-signer", _main, flags="signer-name")
IMAGES = (program_image("orrery.dev/pod-certificate-signer", 12, _PROGRAM),)
