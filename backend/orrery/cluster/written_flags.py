"""Writes the settings of a ``ClusterConfig`` as flags and files: the opposite of ``component_flags``. Only what differs
from the defaults is written."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import orjson
import yaml

from orrery.apiserver.access_config import AccessConfig, WebhookService
from orrery.apiserver.admission import image_policy
from orrery.apiserver.admission_config import AdmissionConfig
from orrery.apiserver.audit.auditor import STANDARD_OUTPUT
from orrery.apiserver.audit.policy import USUAL, AuditPolicy
from orrery.apiserver.authorization.abac import API_VERSION as ABAC_VERSION
from orrery.apiserver.background.coordinated_election import GATE as COORDINATED
from orrery.apiserver.extensions.egress import EgressConfig
from orrery.cluster import admission_flags, audit_policies, egress_flags, encryption
from orrery.cluster.access_flags import OIDC_FLAGS
from orrery.cluster.component_flags import AUDIT_NUMBERS, IN_FLIGHT, MANAGER_SPANS
from orrery.cluster.config import AuditConfig, ClusterConfig, default_config
from orrery.cluster.program_flags import API_SERVER, CONTROLLER_MANAGER, SCHEDULER
from orrery.cluster.scheduling import CONFIG_PATH
from orrery.machinery.pki.tls import VERSION_FLAGS
from orrery.machinery.policies.admission_manifests import GATE as MANIFESTS_GATE
from orrery.machinery.time import go_duration
from orrery.node.containerd.host_root import CONFIGURATION
from orrery.node.kubelet.manifests.static_pods import HostMount
from orrery.userland.files.folders import normal, parent_of

_DEFAULTS = default_config()


@dataclass(slots=True)
class WrittenFlags:
    """The flags of one component, beginning with its extraArgs; the files that they name, and the mounts for them."""

    flags: dict[str, str]
    files: dict[str, str] = field(default_factory=dict)
    mounts: list[HostMount] = field(default_factory=list)

    def add(self, flag: str, value: str, *, unless: bool = False) -> None:
        if not unless:
            self.flags.setdefault(flag, value)

    def add_file(self, flag: str, name: str, content: object) -> None:
        """At the path that the flag has already, or else under this name."""
        given = self.flags.get(flag, "")
        self.flags[flag] = self.put(flag, given if given.startswith("/") else f"{CONFIGURATION}/{name}", content)

    def put(self, volume: str, path: str, content: object) -> str:
        is_text = isinstance(content, str)
        self.files[normal(path)] = str(content) if is_text else yaml.safe_dump(
            orjson.loads(orjson.dumps(content)), sort_keys=False, allow_unicode=True
        )
        self.mounts.append(HostMount(volume, normal(path), "File"))
        return path


def written_flags(config: ClusterConfig, component: str, host: str) -> WrittenFlags:
    written = WrittenFlags({**config.extra_args.get(component, {})})
    if component == API_SERVER:
        _api_server(written, config)
        if host in config.access_of:
            written.flags["authorization-mode"] = ",".join(config.access_of[host].modes)
        _access(written, config.access_of.get(host, config.access))
    elif component == CONTROLLER_MANAGER:
        for flag, name in MANAGER_SPANS.items():
            span_ns = getattr(config, name)
            written.add(flag, go_duration(span_ns), unless=span_ns == getattr(_DEFAULTS, name))
        most = config.terminated_pod_gc_threshold
        written.add("terminated-pod-gc-threshold", str(most), unless=most == _DEFAULTS.terminated_pod_gc_threshold)
    elif component == SCHEDULER and config.scheduler is not None:
        written.flags["config"] = written.put("config", CONFIG_PATH, dict(config.scheduler))
    written.add("feature-gates", f"{COORDINATED}=true", unless=component not in config.coordinated)
    return written


def _api_server(written: WrittenFlags, config: ClusterConfig) -> None:
    _audit(written, config.audit)
    _admission(written, config.admission)
    if config.encryption:
        written.add_file("encryption-provider-config", "enc/enc.yaml", _encryption(config))
    if config.egress is not None or "egress-selector-config-file" in written.flags:
        written.add_file("egress-selector-config-file", "egress-selector.yaml", _egress(config.egress))
    gates = [f"{gate}=true" for gate in sorted(config.features)]
    gates += [f"{MANIFESTS_GATE}=false"] * (not config.admission.reserves_names)
    written.add("feature-gates", ",".join(gates), unless=not gates)
    versions = ",".join(f"{version}=true" for version in sorted(config.api_versions))
    written.add("runtime-config", versions, unless=not versions)
    least = next(flag for flag, version in VERSION_FLAGS.items() if version == config.tls.least)
    written.add("tls-min-version", least, unless=config.tls.least == _DEFAULTS.tls.least)
    written.add("tls-cipher-suites", ",".join(config.tls.suites), unless=config.tls.suites == _DEFAULTS.tls.suites)
    seats = config.requests_in_flight
    if seats != _DEFAULTS.requests_in_flight and not any(flag in written.flags for flag in IN_FLIGHT):
        written.flags |= dict(zip(IN_FLIGHT, (str(seats - seats // 3), str(seats // 3)), strict=True))


def _audit(written: WrittenFlags, audit: AuditConfig) -> None:
    for flag, name in {"audit-log-path": "path", **AUDIT_NUMBERS}.items():
        written.add(flag, str(getattr(audit, name)), unless=getattr(audit, name) == getattr(_DEFAULTS.audit, name))
    if (path := written.flags.get("audit-log-path", STANDARD_OUTPUT)).startswith("/"):
        written.mounts.append(HostMount("audit-log", parent_of(normal(path)), is_writable=True))
    if audit.policy != USUAL:
        written.add_file("audit-policy-file", "audit-policy.yaml", _policy(audit.policy))


def _given(fields: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value}


def _policy(policy: AuditPolicy) -> dict[str, Any]:
    rules = [_given({
        "level": rule.level, "users": rule.users, "userGroups": rule.groups, "verbs": rule.verbs,
        "resources": [
            {"group": each.group, **_given({"resources": each.resources, "resourceNames": each.names})}
            for each in rule.resources
        ],
        "namespaces": rule.namespaces, "nonResourceURLs": rule.paths, "omitStages": rule.omitted,
        "omitManagedFields": rule.omits_managed_fields,
    }) for rule in policy.rules]
    head = {"apiVersion": audit_policies.API_VERSION, "kind": audit_policies.KIND}
    return _given({**head, "omitStages": policy.omitted, "rules": rules})


def _encryption(config: ClusterConfig) -> dict[str, Any]:
    rules = [
        {"resources": rule.resources, "providers": [{one.kind: _given({"keys": one.keys})} for one in rule.providers]}
        for rule in config.encryption
    ]
    return {"apiVersion": encryption.API_VERSION, "kind": encryption.KIND, "resources": rules}


def _egress(egress: EgressConfig | None) -> dict[str, Any]:
    connection: dict[str, Any] = {"proxyProtocol": "Direct"}
    if egress is not None:
        tcp = {"tcp": {"url": f"https://{egress.host}:{egress.port}"}}
        transport = {"uds": {"udsName": egress.socket}} if egress.socket else tcp
        connection = {"proxyProtocol": egress.protocol, "transport": transport}
    selections = [{"name": "cluster", "connection": connection}]
    return {"apiVersion": egress_flags.VERSIONS[0], "kind": egress_flags.KIND, "egressSelections": selections}


def _webhook(service: WebhookService) -> dict[str, Any]:
    server = f"https://{service.name}.{service.namespace}.svc:{service.port}{service.path}"
    return {
        "apiVersion": "v1", "kind": "Config", "clusters": [{"name": "webhook", "cluster": {"server": server}}],
        "contexts": [{"name": "webhook", "context": {"cluster": "webhook"}}], "current-context": "webhook",
    }


def _access(written: WrittenFlags, access: AccessConfig) -> None:
    written.add("authorization-mode", ",".join(access.modes))
    written.add("anonymous-auth", "false", unless=access.anonymous or "AlwaysAllow" in access.modes)
    if access.policies:
        lines = (orjson.dumps({"apiVersion": ABAC_VERSION, "kind": "Policy", "spec": each}) for each in access.policies)
        written.add_file("authorization-policy-file", "abac.jsonl", "".join(f"{line.decode()}\n" for line in lines))
    for flag, service in (
        ("authorization-webhook", access.authorizer), ("authentication-token-webhook", access.authenticator),
    ):
        if service is not None:
            written.add_file(f"{flag}-config-file", f"{flag}.yaml", _webhook(service))
    for flag, name in OIDC_FLAGS.items() if access.oidc is not None else ():
        written.add(flag, getattr(access.oidc, name), unless=not getattr(access.oidc, name))


def _admission(written: WrittenFlags, admission: AdmissionConfig) -> None:
    enabled = [name for name in admission.enabled if name not in admission.disabled]
    written.add("enable-admission-plugins", ",".join(enabled), unless=not enabled)
    written.add("disable-admission-plugins", ",".join(admission.disabled), unless=not admission.disabled)
    plugins = {name: dict(settings) for name, settings in admission.settings.items()}
    if (images := plugins.get(image_policy.NAME)) is not None:
        path = written.put("image-policy", f"{CONFIGURATION}/image-policy.yaml", _webhook(images.pop("service")))
        plugins[image_policy.NAME] = {"imagePolicy": {"kubeConfigFile": path, **images}}
    for name, folder in admission.manifest_folders.items():
        plugins[name] = {"staticManifestsDir": folder.path}
        written.files |= folder.files
        written.mounts.append(HostMount(name.lower(), normal(folder.path)))
    if plugins or "admission-control-config-file" in written.flags:
        listed = [{"name": name, "configuration": settings} for name, settings in plugins.items()]
        document = {"apiVersion": admission_flags.API_VERSION, "kind": admission_flags.KIND, "plugins": listed}
        written.add_file("admission-control-config-file", "admission.yaml", document)
