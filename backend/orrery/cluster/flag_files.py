"""The API server's flags that name a file on the control planes. A configuration from a real cluster comes without
these files and must still start, so such a flag only counts if its file is beside the configuration."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from orrery.cluster.admission_flags import NEED_SETTINGS
from orrery.cluster.document import Field
from orrery.cluster.named_files import FilesBeside

# Each flag, and the entries of another flag that need its file.
_FLAGS: dict[str, tuple[str, tuple[str, ...]]] = {
    "admission-control-config-file": ("enable-admission-plugins", NEED_SETTINGS),
    "audit-policy-file": ("", ()),
    "authentication-token-webhook-config-file": ("", ()),
    "authorization-policy-file": ("authorization-mode", ("ABAC",)),
    "authorization-webhook-config-file": ("authorization-mode", ("Webhook",)),
    "egress-selector-config-file": ("", ()),
}
_OWN = (
    "advertise-address", "allocate-node-cidrs", "cluster-cidr", "etcd-cafile", "etcd-certfile", "etcd-keyfile",
    "etcd-servers", "kubeconfig", "kubelet-client-certificate", "kubelet-client-key", "master", "secure-port",
    "proxy-client-cert-file", "proxy-client-key-file", "service-account-key-file", "service-account-signing-key-file",
    "service-cluster-ip-range", "tls-cert-file", "tls-private-key-file",
)


def without_missing_files(arguments: Mapping[str, Field], files: FilesBeside) -> tuple[dict[str, Field], list[str]]:
    """The flags that count, and a warning for each of the others."""
    kept, warnings = dict(arguments), []
    for flag, (other, needing) in _FLAGS.items():
        found = kept.get(flag)
        name = Path(found.text()).name if found is not None else ""
        if found is None or files.has(found):
            continue
        del kept[flag]
        warnings.append(str(found.error(f"the flag has no effect without its file; put {name} beside this file")))
        listed = kept.pop(other, None)
        if listed is not None and (rest := [each for each in listed.text().split(",") if each.strip() not in needing]):
            kept[other] = Field(",".join(rest), listed.line, listed.path)
    return kept, warnings


def without_own_flags(arguments: Mapping[str, Field]) -> tuple[dict[str, Field], list[str]]:
    """Likewise for the flags whose values belong to the machines of another cluster."""
    own = [found for flag, found in arguments.items() if flag in _OWN]
    warnings = [str(found.error("the flag has no effect here: the simulated machines determine it")) for found in own]
    return {flag: found for flag, found in arguments.items() if flag not in _OWN}, warnings
