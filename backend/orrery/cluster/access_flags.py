"""kube-apiserver's flags for authentication and authorization, from kubeadm's extraArgs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any
from urllib.parse import urlsplit

from orrery.apiserver.access_config import AccessConfig, OidcConfig, WebhookService
from orrery.apiserver.authorization.abac import API_VERSION as ABAC_VERSION
from orrery.cluster.document import Field
from orrery.cluster.named_files import NamedFiles
from orrery.machinery.encoding.documents import DocumentError, read_document, read_json

MODES = ("Node", "RBAC", "ABAC", "Webhook", "AlwaysAllow", "AlwaysDeny")
_OF_POLICIES = ("user", "group", "namespace", "resource", "apiGroup", "nonResourcePath")
OIDC_FLAGS = {
    "oidc-issuer-url": "issuer_url", "oidc-client-id": "client_id", "oidc-username-claim": "username_claim",
    "oidc-username-prefix": "username_prefix", "oidc-groups-claim": "groups_claim",
    "oidc-groups-prefix": "groups_prefix", "oidc-required-claim": "required_claim",
}


def access_flags(arguments: Mapping[str, Field], base: AccessConfig, files: NamedFiles) -> AccessConfig:
    """The configuration with these flags. ``files`` has the files that they name. Raises ConfigError."""
    anonymous = arguments.get("anonymous-auth")
    if anonymous is not None:
        if anonymous.text() not in ("true", "false"):
            raise anonymous.error(f'{anonymous.value!r} is neither "true" nor "false"')
        base = replace(base, anonymous=anonymous.text() == "true")
    for flag, attribute in (
        ("authorization-webhook-config-file", "authorizer"),
        ("authentication-token-webhook-config-file", "authenticator"),
    ):
        file = arguments.get(flag)
        if file is not None:
            changes: dict[str, Any] = {attribute: webhook_service(file, files)}
            base = replace(base, **changes)
    policies = arguments.get("authorization-policy-file")
    if policies is not None:
        base = replace(base, policies=_policies(policies, files))
    base = replace(base, oidc=_oidc(arguments) or base.oidc)
    modes = arguments.get("authorization-mode")
    return base if modes is None else replace(base, modes=_modes(modes, base))


def _modes(found: Field, config: AccessConfig) -> tuple[str, ...]:
    modes = tuple(found.text().split(","))
    for mode in modes:
        if mode not in MODES or modes.count(mode) > 1:
            raise found.error(f"{mode!r} is not valid here; list one or more of {', '.join(MODES)}, each once")
    if "ABAC" in modes and not config.policies:
        raise found.error("ABAC needs a policy file; add authorization-policy-file")
    if "Webhook" in modes and config.authorizer is None:
        raise found.error("Webhook needs the address of a Service; add authorization-webhook-config-file")
    return modes


def _policies(found: Field, files: NamedFiles) -> tuple[Mapping[str, Any], ...]:
    policies: list[Mapping[str, Any]] = []
    for number, line in enumerate(files.text(found).splitlines(), 1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        try:
            document = read_json(line)
        except DocumentError as error:
            why = error.parser.problem if error.parser else error
            raise found.error(f"line {number} of the file is not JSON: {why}") from None
        if not isinstance(document, dict) or document.get("apiVersion") != ABAC_VERSION:
            raise found.error(
                f'line {number} of the file is not a policy; write {{"apiVersion": "{ABAC_VERSION}", ...}}'
            )
        spec = document.get("spec") or {}
        if not isinstance(spec, dict) or not all(isinstance(spec.get(field, ""), str) for field in _OF_POLICIES):
            raise found.error(f'line {number} of the file has an invalid spec; for example, write {{"user": "jane"}}')
        if not isinstance(spec.get("readonly", False), bool):
            raise found.error(f"line {number} of the file: readonly must be true or false, without quotes")
        policies.append(spec)
    return tuple(policies)


def webhook_service(found: Field, files: NamedFiles) -> WebhookService:
    """The Service in a kubeconfig."""
    text = files.text(found)
    try:
        document = read_document(text)
    except DocumentError as error:
        raise found.error(f"in {found.value}, {error}") from None
    try:
        url = urlsplit(str(document["clusters"][0]["cluster"]["server"]))
        port = url.port
    except (KeyError, IndexError, TypeError, ValueError):
        raise found.error("the file is not a kubeconfig with a cluster and its server") from None
    name, _, rest = (url.hostname or "").partition(".")
    namespace, _, domain = rest.partition(".")
    if not name or not namespace or domain.partition(".")[0] != "svc":
        raise found.error("the server in the file must be a Service: https://NAME.NAMESPACE.svc:PORT/PATH")
    return WebhookService(name, namespace, port or 443, url.path or "/")


def _oidc(arguments: Mapping[str, Field]) -> OidcConfig | None:
    given = {attribute: arguments[flag].text() for flag, attribute in OIDC_FLAGS.items() if flag in arguments}
    if not given:
        return None
    for flag in ("oidc-issuer-url", "oidc-client-id"):
        if flag not in arguments:
            first = next(arguments[flag] for flag in OIDC_FLAGS if flag in arguments)
            raise first.error(f"needs {flag} as well")
    if "=" not in given.get("required_claim", "="):
        raise arguments["oidc-required-claim"].error("must be a claim and its value: dept=it")
    return OidcConfig(**given)
