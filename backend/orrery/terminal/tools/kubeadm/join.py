"""kubeadm join, for a worker.

The token and the hash let machine and cluster trust each other: the token signs the public ConfigMap cluster-info, the
hash names the cluster's authority, and with the token the machine asks for a certificate of its own.
"""

from __future__ import annotations

import base64
import re

from orrery.client import ApiClient
from orrery.cluster import pki, pki_files
from orrery.controllers.identity.bootstrap_signer import KUBECONFIG, SIGNATURE, detached_signature
from orrery.kernel import MINUTE, SECOND, Address, RpcError, sleep
from orrery.machinery.encoding.documents import read_document
from orrery.machinery.objects import condition_is_true
from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.pem_files import private_key_pem
from orrery.machinery.resources import CONFIGMAPS, NODES
from orrery.machinery.wire import StatusError
from orrery.node.kubelet.registration import client_certificate
from orrery.node.system import kubelet_package
from orrery.terminal.tools.kubeadm import kubelet_files, tokens
from orrery.terminal.tools.kubeadm.call import KubeadmCall, KubeadmFailure
from orrery.terminal.tools.systemctl import restart_unit
from orrery.userland.options import UsageError

_CA_FILE = f"{pki.DIRECTORY}/ca.crt"
_HASHES, _UNSAFE = "discovery-token-ca-cert-hash", "discovery-token-unsafe-skip-ca-verification"
_DISCOVERY_NS, _RETRY_NS, _KUBELET_NS = 5 * MINUTE, 5 * SECOND, 4 * MINUTE
_UNKNOWN_SERVER = "couldn't validate the identity of the API Server"
_JOINED = """
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.
"""


async def join(call: KubeadmCall) -> None:
    server, discovery_token, token = _arguments(call)
    call.phase = "preflight"
    call.say("[preflight] Running pre-flight checks")
    call.check(await _problems(call))
    authority = await _discover(call, call.client(server), discovery_token)
    api = call.client(call.config.endpoint, {"authorization": f"Bearer {token}"})
    await call.cluster_configuration(api, "preflight")
    settings = await kubelet_files.changes(call, api)
    call.phase = "kubelet-start"
    name = call.host.name
    if (known := await api.find(NODES, name)) is not None and condition_is_true(known, "Ready"):
        raise KubeadmFailure(f'a Node with name "{name}" and status "Ready" already exists in the cluster. You must '
                             "delete the existing Node or change the name of the new joining Node")
    pki_files.restore_all(call.host)
    if call.shell.files.text(_CA_FILE) != authority:
        call.write(_CA_FILE, authority)
    kubelet_files.write(call, settings)
    call.say("[kubelet-start] Starting the kubelet",
             "[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap")
    await _bootstrap(call, api)
    await _start_kubelet(call)
    call.say(_JOINED)


def _arguments(call: KubeadmCall) -> tuple[Address, str, str]:
    """Where to ask, the token for that, and the token for the certificate."""
    options = call.options
    options.at_most(1)
    if "control-plane" in options or "certificate-key" in options or call.control_plane is not None:
        raise UsageError("joining a control plane is not simulated; only workers can join")
    call.require_node()
    if options.last("node-name", call.host.name) != call.host.name:
        raise UsageError(f"a name other than the host's is not simulated; write --node-name {call.host.name}")
    first, second = (options.last(name, options.last("token")) for name in ("discovery-token", "tls-bootstrap-token"))
    if not options.rest or not first:
        raise KubeadmFailure('discovery: Invalid value: "": bootstrapToken or file must be set')
    for token in (first, second or first):
        if not tokens.TOKEN.fullmatch(token):
            raise KubeadmFailure(
                f'discovery.bootstrapToken.token: Invalid value: "{token}": the bootstrap token is invalid'
            )
    if _HASHES not in options and not call.is_on(_UNSAFE, default=False):
        raise KubeadmFailure(
            'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be '
            f"unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --{_UNSAFE} flag to "
            "continue"
        )
    endpoint = re.fullmatch(r"([\w.-]+):([0-9]{1,5})", options.rest[0])
    if endpoint is None:
        raise KubeadmFailure(
            f'discovery.bootstrapToken.apiServerEndpoint: Invalid value: "{options.rest[0]}": must be host:port'
        )
    return Address(endpoint[1], int(endpoint[2])), first, second or first


async def _problems(call: KubeadmCall) -> dict[str, str]:
    found = {
        f"FileAvailable-{path.replace('/', '-')}": f"{path} already exists"
        for path in (kubelet_package.KUBECONFIG, _CA_FILE) if call.shell.files.text(path) is not None
    }
    if call.host.processes["kubelet"].alive and call.shell.files.text(kubelet_package.KUBECONFIG) is not None:
        found["Port-10250"] = "Port 10250 is in use"
    if call.shell.services.pods.nodes[call.host.name].machine.swaps:
        call.warn("\t[WARNING Swap]: swap is supported for cgroup v2 only. The kubelet must be properly configured to "
                  "use swap, or swap must be disabled on the node")
    try:
        await call.ask_runtime("Status")
    except RpcError as error:
        found["CRI"] = f"could not connect to the container runtime: {error}"
    return found


async def _discover(call: KubeadmCall, api: ApiClient, token: str) -> str:
    """The certificate of the cluster's authority."""
    identifier, _, secret = token.partition(".")
    pinned = [each.lower() for given in call.options.all(_HASHES) for each in given.split(",")]
    if wrong := next((each for each in pinned if not re.fullmatch("sha256:[0-9a-f]{64}", each)), None):
        raise KubeadmFailure(f'{_UNKNOWN_SERVER}: invalid discovery token CA certificate hash: invalid hash '
                             f'"{wrong}", expected "sha256:" and a 32 byte SHA-256 hash')
    api.server_name = ""  # the machine does not know the authority yet
    data = await _signed_cluster_info(call, api, identifier)
    if data[SIGNATURE + identifier] != detached_signature(data.get(KUBECONFIG, ""), identifier, secret):
        raise KubeadmFailure(f"{_UNKNOWN_SERVER}: failed to verify JWS signature of received cluster info object, "
                             "can't trust this API Server")
    try:
        cluster = read_document(data[KUBECONFIG].encode())["clusters"][0]["cluster"]
        authority = base64.b64decode(cluster["certificate-authority-data"]).decode()
        found = tokens.key_hash(authority)
    except (KeyError, IndexError, TypeError, ValueError):
        raise KubeadmFailure(
            f"{_UNKNOWN_SERVER}: couldn't parse the kubeconfig file in the cluster-info ConfigMap"
        ) from None
    if pinned and found not in pinned:
        raise KubeadmFailure(f"{_UNKNOWN_SERVER}: cluster CA found in cluster-info ConfigMap is invalid: none of the "
                             f'public keys "{found}" are pinned')
    return authority


async def _signed_cluster_info(call: KubeadmCall, api: ApiClient, identifier: str) -> dict[str, str]:
    """A token that has expired looks like one that has not signed yet, so this waits for both."""
    end_ns, is_verbose = call.process.now_ns + _DISCOVERY_NS, call.options.number("v", 0) > 0
    while True:
        try:
            data: dict[str, str] = (await api.get(CONFIGMAPS, "cluster-info", "kube-public")).get("data") or {}
            if SIGNATURE + identifier in data:
                return data
            problem = f'could not find a JWS signature in the cluster-info ConfigMap for token ID "{identifier}"'
        except (StatusError, RpcError) as error:
            problem = f"failed to request the cluster-info ConfigMap: {error}"
        if call.process.now_ns >= end_ns:
            raise KubeadmFailure(f"{_UNKNOWN_SERVER}: {problem}")
        if is_verbose:
            call.warn(f"[discovery] Retrying due to error: {problem}")
        await sleep(_RETRY_NS)


async def _bootstrap(call: KubeadmCall, api: ApiClient) -> None:
    """Gets the kubelet's certificate with the token, and writes its kubeconfig."""
    name, key = call.host.name, p256.key_from(call.process.random.hex(64))
    subject = x509.CertificateSubject(f"system:node:{name}", ("system:nodes",))
    try:
        certificate = await client_certificate.request(api, subject, key, _DISCOVERY_NS)
    except TimeoutError as error:
        raise KubeadmFailure(f"error waiting for the kubelet's certificate: {error}") from None
    call.write(client_certificate.FILE, certificate + private_key_pem(key))
    kubelet_files.setup_of(call).write_kubeconfig()


async def _start_kubelet(call: KubeadmCall) -> None:
    kubelet, began_ns = call.host.processes["kubelet"], call.process.now_ns
    restart_unit(call.shell, kubelet)
    call.say("[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to "
             "4m0s")
    while (waited_ns := call.process.now_ns - began_ns) < _KUBELET_NS:
        await sleep(SECOND)
        if kubelet.alive and kubelet.started_ns < call.process.now_ns:  # one that fails is alive for an instant
            call.say(f"[kubelet-check] The kubelet is healthy after {waited_ns // SECOND + 1}s")
            return
    raise KubeadmFailure("the kubelet is not healthy after 4m0s; see 'systemctl status kubelet' and "
                         "'journalctl -xeu kubelet'")
