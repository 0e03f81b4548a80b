"""Checks of the files that a volume makes of ConfigMaps, Secrets, fields of the Pod, tokens and certificates."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.encoding.internal_json import internal
from orrery.machinery.validation import names, references
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
from orrery.machinery.validation.metadata import user_annotations
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.validation.references import no_backsteps
from orrery.machinery.wire import StatusCause

Source = Mapping[str, Any]

TOKEN_S = (600, 1 << 32)  # how long a token may be valid
_CERTIFICATE_S, _OWN_CERTIFICATE_S = (3600, 91 * 24 * 3600), (3600, 24 * 3600)
KEY_TYPES = ("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519")
_MODE = "must be a number between 0 and 0777 (octal), both inclusive"
_USER = "must be between 0 and 2147483647, inclusive"


def certificate_s(signer: str) -> tuple[int, int]:
    """How long a certificate of this signer may be valid, at least and at most."""
    return _OWN_CERTIFICATE_S if f".{signer.partition('/')[0]}".endswith(".kubernetes.io") else _CERTIFICATE_S


def relative_path(field: str, text: str) -> list[StatusCause]:
    """A path below the volume's root."""
    return ([invalid(field, text, "must be a relative path")] if text.startswith("/") else []) + no_backsteps(
        field, text
    )


def file_path(field: str, text: str) -> list[StatusCause]:
    """A relative path; names that begin with ``..`` are kept for the kubelet."""
    causes = relative_path(field, text)
    reserved = text.startswith("..") and not text.startswith("../")
    return [*causes, invalid(field, text, "must not start with '..'")] if reserved else causes


def _numbers(given: Source, path: str, mode: str, user: str) -> list[StatusCause]:
    """The mode and the owner of files."""
    causes: list[StatusCause] = []
    if given.get(mode) is not None and not 0 <= given[mode] <= 0o777:
        causes.append(invalid(f"{path}.{mode}", given[mode], _MODE))
    if given.get(user) is not None and not 0 <= given[user] < 1 << 31:
        causes.append(invalid(f"{path}.{user}", given[user], _USER))
    return causes


def items(given: Source, path: str) -> list[StatusCause]:
    """Keys of a ConfigMap or Secret, and the paths of their files."""
    causes = _numbers(given, path, "defaultMode", "defaultUser")
    for index, item in enumerate(given.get("items") or ()):
        where = f"{path}.items[{index}]"
        causes += [required(f"{where}.{field}") for field in ("key", "path") if not item.get(field)]
        causes += file_path(f"{where}.path", str(item.get("path") or "")) + _numbers(item, where, "mode", "user")
    return causes


def downward(given: Source, path: str) -> list[StatusCause]:
    """Fields and amounts of the Pod."""
    causes = _numbers(given, path, "defaultMode", "defaultUser")
    for item in given.get("items") or ():
        text, amount = str(item.get("path") or ""), item.get("resourceFieldRef")
        causes += file_path(f"{path}.path", text) if text else [required(f"{path}.path")]
        if item.get("fieldRef") is not None:
            causes += references.field(item["fieldRef"], f"{path}.fieldRef", references.IN_FILES)
            if amount is not None:
                detail = "fieldRef and resourceFieldRef can not be specified simultaneously"
                causes.append(invalid(path, "resource", detail))
        elif amount is not None:
            causes += references.amount(amount, f"{path}.resourceFieldRef", of_container=True)
        else:
            causes.append(required(path, "one of fieldRef and resourceFieldRef is required"))
        causes += _numbers(item, path, "mode", "user")
    return causes


def projected(given: Source, path: str) -> list[StatusCause]:
    """Several sources in one folder."""
    causes = _numbers(given, path, "defaultMode", "defaultUser")
    taken: set[str] = set()
    for index, part in enumerate(given.get("sources") or ()):
        where = f"{path}.sources[{index}]"
        kinds = [kind for kind in _PARTS if part.get(kind) is not None]
        for kind in kinds:
            causes += _PARTS[kind](part[kind], f"{where}.{kind}", path)
            for text in _paths(kind, part[kind]):
                if text in taken:
                    shown = part[kind].get("name", "") if kind in ("configMap", "secret") else text
                    causes.append(invalid(path, shown, "conflicting duplicate paths"))
                taken.add(text)
        if len(kinds) > 1:
            causes.append(forbidden(where, "may not specify more than 1 volume type per source"))
    return causes


def _paths(kind: str, part: Source) -> list[str]:
    if kind == "serviceAccountToken":
        return []
    if kind == "podCertificate":
        return [part[field] for field in _CERTIFICATE_PATHS if part.get(field)]
    return [part.get("path") or ""] if kind == "clusterTrustBundle" else [
        item["path"] for item in part.get("items") or () if item.get("path")
    ]


def _named(part: Source, path: str, volume: str) -> list[StatusCause]:
    return ([] if part.get("name") else [required(f"{path}.name")]) + items(part, path)


def _token(part: Source, path: str, volume: str) -> list[StatusCause]:
    causes, lasts_s = list[StatusCause](), part.get("expirationSeconds")
    if lasts_s is None:
        causes.append(required(f"{path}.expirationSeconds"))
    elif lasts_s < TOKEN_S[0]:
        detail = "may not specify a duration less than 10 minutes"
        causes.append(invalid(f"{path}.expirationSeconds", lasts_s, detail))
    elif lasts_s > TOKEN_S[1]:
        detail = "may not specify a duration larger than 2^32 seconds"
        causes.append(invalid(f"{path}.expirationSeconds", lasts_s, detail))
    text, field = str(part.get("path") or ""), f"{volume}.path"
    causes += file_path(field, text) if text else [required(field)]
    return causes + _numbers(part, path, "", "user")


def _authorities(part: Source, path: str, volume: str) -> list[StatusCause]:
    name, signer, selector = part.get("name"), part.get("signerName"), part.get("labelSelector")
    causes: list[StatusCause] = []
    if name is not None and signer is not None:
        shown = internal(part, "ClusterTrustBundleProjection")
        causes.append(invalid(path, shown, "only one of name and signerName may be used"))
    elif name is not None:
        causes += [] if name else [required(f"{path}.name", "must be a valid object name")]
        for problem in names.subdomain(name.rpartition(":")[2]):  # before that: a signer
            causes.append(invalid(f"{path}.name", name, f"not a valid clustertrustbundlename: {problem}"))
        if selector is not None:
            detail = "labelSelector must be unset if name is specified"
            causes.append(invalid(f"{path}.labelSelector", selector, detail))
    elif signer is not None:
        causes += [] if signer else [required(f"{path}.signerName", "must be a valid signer name")]
        causes += names.signer(f"{path}.signerName", signer) + label_selector(selector, f"{path}.labelSelector")
    else:
        causes.append(required(path, "either name or signerName must be specified"))
    text = str(part.get("path") or "")
    causes += file_path(f"{path}.path", text) if text else [required(f"{path}.path")]
    return causes + _numbers(part, path, "", "user")


_CERTIFICATE_PATHS = ("credentialBundlePath", "keyPath", "certificateChainPath")


def _certificate(part: Source, path: str, volume: str) -> list[StatusCause]:
    kind, lasts_s = part.get("keyType", ""), part.get("maxExpirationSeconds")
    signer = str(part.get("signerName") or "")
    causes = names.signer(f"{path}.signerName", signer)
    causes += user_annotations(part.get("userAnnotations") or {}, f"{path}.userAnnotations")
    causes += _numbers(part, path, "", "user")
    causes += [] if kind in KEY_TYPES else [not_supported(f"{path}.keyType", kind, KEY_TYPES)]
    shortest_s, longest_s = certificate_s(signer)
    if lasts_s is not None and not shortest_s <= lasts_s <= longest_s:
        bound = f">= {shortest_s}" if lasts_s < shortest_s else f"<= {longest_s}"
        detail = f"if provided, maxExpirationSeconds must be {bound}"
        causes.append(invalid(f"{path}.maxExpirationSeconds", lasts_s, detail))
    given = [field for field in _CERTIFICATE_PATHS if part.get(field)]
    if not given:
        detail = "specify at least one of credentialBundlePath, keyPath, and certificateChainPath"
        causes.append(required(path, detail))
    return causes + [cause for field in given for cause in file_path(f"{path}.{field}", part[field])]


_PARTS = {
    "secret": _named, "configMap": _named, "downwardAPI": lambda part, path, volume: downward(part, path),
    "serviceAccountToken": _token, "clusterTrustBundle": _authorities, "podCertificate": _certificate,
}
