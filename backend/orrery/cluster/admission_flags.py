"""kube-apiserver's flags for admission plugins, from kubeadm's extraArgs: which are on, and the file with their
configurations (``AdmissionConfiguration``)."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from orrery.apiserver.admission import PLUGINS, pod_security, pod_toleration_restriction, resource_quota
from orrery.apiserver.admission import event_rate_limit as events
from orrery.apiserver.admission import image_policy as images
from orrery.apiserver.admission import pod_node_selector as selectors
from orrery.apiserver.admission_config import AdmissionConfig, ManifestFolder, Settings
from orrery.cluster.access_flags import webhook_service
from orrery.cluster.document import ConfigError, Field, read_documents
from orrery.cluster.feature_flags import stays_on
from orrery.cluster.named_files import NamedFiles
from orrery.machinery.policies import admission_manifests as manifests
from orrery.machinery.policies.pod_security import PREFIX, policies_of
from orrery.machinery.policies.quotas import SCOPES

KIND = "AdmissionConfiguration"
API_VERSION = "apiserver.config.k8s.io/v1"
_ENABLE, _DISABLE = "enable-admission-plugins", "disable-admission-plugins"
NEED_SETTINGS = (events.NAME, images.NAME)
_WITHOUT_EFFECT = ("AlwaysAdmit", "NodeDeclaredFeatureValidator", "PodGroupProtection")
_TTL_S = {"allowTTL": 300, "denyTTL": 30}


def admission_flags(arguments: Mapping[str, Field], base: AdmissionConfig, files: NamedFiles) -> AdmissionConfig:
    """The configuration with these flags. ``files`` has the files that they name. Raises ConfigError."""
    enabled, disabled = arguments.get(_ENABLE), arguments.get(_DISABLE)
    if enabled is not None:
        base = replace(base, enabled=_names(enabled, _ENABLE))
    if disabled is not None:
        base = replace(base, disabled=_names(disabled, _DISABLE))
        both = [name for name in base.disabled if enabled is not None and name in base.enabled]
        if both:
            raise disabled.error(f"{both[0]} is in {_ENABLE} too; remove it from one of them")
    file = arguments.get("admission-control-config-file")
    base = replace(base, reserves_names=stays_on(arguments, manifests.GATE))
    if file is not None:
        base = _with_file(base, file, files)
    for name in NEED_SETTINGS:
        if enabled is not None and name in base.enabled and name not in base.settings:
            raise enabled.error(f"{name} needs a configuration; specify a file in admission-control-config-file")
    return base


def _names(found: Field, flag: str) -> tuple[str, ...]:
    names = tuple(name.strip() for name in found.text().split(",") if name.strip())
    known = sorted((*(plugin.name for plugin in PLUGINS), *_WITHOUT_EFFECT))
    for name in names:
        if name == "AlwaysDeny":
            raise found.error(f"{name} refuses every write, so the cluster cannot start; leave it out")
        if name not in known:
            raise found.error(f'{flag} plugin "{name}" is unknown; the plugins are {", ".join(known)}')
    return names


def _with_file(base: AdmissionConfig, flag: Field, files: NamedFiles) -> AdmissionConfig:
    """With the configuration of each plugin: in the file itself, or in one that it names."""
    try:
        document = _only(files.text(flag))
        document.need("apiVersion", API_VERSION).choice(API_VERSION)
        document.need("kind", KIND).choice(KIND)
        plugins = document.need("plugins", "[{name: PodSecurity, configuration: {...}}]")
        document.done()
        found: dict[str, Settings] = {}
        folders: dict[str, ManifestFolder] = {}
        for item in plugins.list():
            name, path, content = item.need("name", "PodSecurity"), item.get("path"), item.get("configuration")
            item.done()
            if content is None and path is not None:
                content = _only(files.text(path))
            read = _READERS.get(name.text())
            if read is not None and content is not None:
                found[name.text()] = read(content, files)
            has_folder = name.text() in manifests.KINDS
            given = content.get("staticManifestsDir") if content is not None and has_folder else None
            if given is not None and given.text() and name.text() not in base.disabled:
                if not base.reserves_names:
                    raise given.error(f"staticManifestsDir requires the {manifests.GATE} feature gate to be enabled")
                folders[name.text()] = _manifest_folder(name.text(), given, files)
        return replace(base, settings=found, manifest_folders=folders)
    except ConfigError as error:
        raise flag.error(f"in {flag.value}, {error}") from None


def _manifest_folder(plugin: str, given: Field, files: NamedFiles) -> ManifestFolder:
    if not given.text().startswith("/") or Path(given.text()).name in ("", ".."):
        raise given.error("must be an absolute file path, such as /etc/kubernetes/admission/policies")
    return files.manifest_folder(plugin, given)


def _only(text: str) -> Field:
    documents = read_documents(text)
    if len(documents) != 1:
        raise ConfigError("the file must contain one document")
    return documents[0]


def _begin(document: Field) -> None:
    document.ignore("apiVersion", "kind")


def _pod_security(document: Field, files: NamedFiles) -> Settings:
    _begin(document)
    defaults, exemptions = document.get("defaults"), document.get("exemptions")
    document.done()
    given: dict[str, str] = defaults.plain() if defaults is not None else {}
    _, causes = policies_of({PREFIX + key: str(value) for key, value in given.items()})
    if causes and defaults is not None:
        raise defaults.error(f"{causes[0].field.removeprefix('metadata.labels')}: {causes[0].message}")
    return {"defaults": given, "exemptions": exemptions.plain() if exemptions is not None else {}}


def _event_limits(document: Field, files: NamedFiles) -> Settings:
    _begin(document)
    limits = document.need("limits", "[{type: Server, qps: 50, burst: 100}]")
    document.done()
    found = []
    for item in limits.list():
        size = item.get("cacheSize")
        found.append({
            "type": item.need("type", events.SERVER).choice(*events.TYPES),
            "qps": item.need("qps", "50").integer(1, 1 << 31), "burst": item.need("burst", "100").integer(1, 1 << 31),
            "cacheSize": 0 if size is None else size.integer(0, events.MAX_BUCKETS),
        })
        item.done()
    return {"limits": found}


def _image_policy(document: Field, files: NamedFiles) -> Settings:
    policy = document.need("imagePolicy", "{kubeConfigFile: /etc/kubernetes/images.yaml}")
    document.done()
    found: dict[str, Any] = {"service": webhook_service(policy.need("kubeConfigFile", "images.yaml"), files)}
    for name, default in _TTL_S.items():
        given = policy.get(name)
        found[name] = default if given is None else given.integer(1, 1800)
    allows = policy.get("defaultAllow")
    found["defaultAllow"] = allows is not None and allows.flag()
    policy.ignore("retryBackoff")
    policy.done()
    return found


def _node_selectors(document: Field, files: NamedFiles) -> Settings:
    given = document.need(selectors.SETTINGS, f"{{{selectors.DEFAULT}: disk=ssd}}")
    document.done()
    for _, text in given.items():
        try:
            selectors.labels_in(text.text())
        except ValueError as error:
            raise text.error(f"{error}; for example, write disk=ssd,zone=a") from None
    return {selectors.SETTINGS: given.plain()}


def _tolerations(document: Field, files: NamedFiles) -> Settings:
    _begin(document)
    found = {name: document.get(name) for name in ("default", "whitelist")}
    document.done()
    return {name: [one.plain() for one in given.list()] for name, given in found.items() if given is not None}


def _quota_limits(document: Field, files: NamedFiles) -> Settings:
    _begin(document)
    limits = document.get(resource_quota.LIMITED)
    document.done()
    found = []
    for item in limits.list() if limits is not None else ():
        group, texts, scopes = (item.get(name) for name in ("apiGroup", "matchContains", "matchScopes"))
        found.append({
            "apiGroup": "" if group is None else str(group.value or ""),
            "resource": item.need("resource", "pods").text(),
            "matchContains": [] if texts is None else [text.text() for text in texts.list()],
            "matchScopes": [] if scopes is None else [_scope(scope) for scope in scopes.list()],
        })
        item.done()
    return {resource_quota.LIMITED: found}


def _scope(scope: Field) -> dict[str, Any]:
    values = scope.get("values")
    found = {
        "scopeName": scope.need("scopeName", "PriorityClass").choice(*SCOPES),
        "operator": scope.need("operator", "In").choice("In", "NotIn", "Exists", "DoesNotExist"),
        "values": [] if values is None else [value.text() for value in values.list()],
    }
    scope.done()
    return found


_READERS: dict[str, Callable[[Field, NamedFiles], Settings]] = {
    pod_security.NAME: _pod_security, events.NAME: _event_limits, images.NAME: _image_policy,
    resource_quota.NAME: _quota_limits, selectors.NAME: _node_selectors, pod_toleration_restriction.NAME: _tolerations,
}
