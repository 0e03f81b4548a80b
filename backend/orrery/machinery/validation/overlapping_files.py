"""Warnings of volumes that put two files at one path, or a file where a folder must be."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from orrery.machinery.objects import Object


class _File(NamedTuple):
    path: str
    source: str = ""

    def __str__(self) -> str:
        return f'"{self.path}" ({self.source})' if self.source else f'"{self.path}"'


def warnings(volumes: Sequence[Object]) -> Iterator[str]:
    """For the volumes of a Pod."""
    for volume in volumes:
        for kind, title, name in (("configMap", "ConfigMap", "name"), ("secret", "Secret", "secretName")):
            source = volume.get(kind) or {}
            yield from _overlaps(volume, f'{title} "{source.get(name) or ""}"', _items(source))
        yield from _overlaps(volume, "DownwardAPI", _items(volume.get("downwardAPI") or {}))
        files: list[_File] = []
        for source in (volume.get("projected") or {}).get("sources") or ():
            if not any(part is not None for part in source.values()):
                yield f'volume "{volume.get("name")}" (Projected) has no sources provided'
            files += _projected(source)
        yield from _overlaps(volume, "Projected", files)


def _items(source: Object, title: str = "") -> list[_File]:
    return [_File(str(item.get("path") or ""), title) for item in source.get("items") or ()]


def _projected(source: Object) -> list[_File]:
    """The files that one source of a projected volume makes."""
    for kind, title in (("configMap", "ConfigMap"), ("secret", "Secret")):
        if (source.get(kind) or {}).get("items"):
            return _items(source[kind], f'{title} "{source[kind].get("name") or ""}"')
    if (source.get("downwardAPI") or {}).get("items"):
        return _items(source["downwardAPI"], "DownwardAPI")
    token, bundle, certificate = (
        source.get(kind) for kind in ("serviceAccountToken", "clusterTrustBundle", "podCertificate")
    )
    if token is not None:
        return [_File(str(token.get("path") or ""), "ServiceAccountToken")]
    if bundle is not None:
        name = bundle.get("name") if bundle.get("name") is not None else bundle.get("signerName")
        return [_File(str(bundle.get("path") or ""), f'ClusterTrustBundle "{name or ""}"')]
    parts = (("certificateChainPath", "chain"), ("keyPath", "key"), ("credentialBundlePath", "credential bundle"))
    return [
        _File(str(certificate[field]), f"PodCertificate {what}")
        for field, what in parts if certificate is not None and certificate.get(field)
    ]


def _overlaps(volume: Object, title: str, files: Sequence[_File]) -> Iterator[str]:
    """Each file is compared with those before it."""
    cleaned = [_File(file.path.rstrip("/"), file.source) for file in files]
    for index, file in enumerate(cleaned):
        for other in cleaned[:index]:
            one, two = f"{file.path}/", f"{other.path}/"
            if file.path and other.path and (one.startswith(two) or two.startswith(one)):
                yield f'volume "{volume.get("name")}" ({title}): overlapping paths: {file} with {other}'
