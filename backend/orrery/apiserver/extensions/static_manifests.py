"""The admission policies and webhooks that an API server reads from folders of its own machine.

It does not start if a file is wrong. Later it reads a folder again whenever it changes; if a file is wrong then, the
objects stay as they were. Source: ``apiserver/pkg/admission/plugin/policy/manifest/source``.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping

from orrery.apiserver.admission_config import ManifestFolder
from orrery.kernel import MILLISECOND, SECOND, Fatal, Process
from orrery.machinery.objects import Document
from orrery.machinery.policies.admission_manifests import KINDS, BadAdmissionManifest, content_hash, is_manifest, load
from orrery.machinery.serving.metrics import Counter, Labels, Metrics

_SETTLE_NS = 100 * MILLISECOND  # a file is often written in several steps
_METRIC = "apiserver_manifest_admission_config_controller_"


class StaticManifests:
    """``objects``: by plural and name, without kinds that have none."""

    def __init__(self, process: Process, folders: Mapping[str, ManifestFolder], metrics: Metrics) -> None:
        self.objects: dict[str, dict[str, Document]] = {}
        self._metrics = metrics
        self._process = process
        self._folders = folders
        self._hashes: dict[str, str] = {}  # of the files in force, by plugin
        self._due: dict[str, None] = {}
        self._reloads = Counter()
        self._reloaded_s: dict[Labels, float] = {}
        self._id = f"sha256:{hashlib.sha256(f'apiserver-{self._process.host.name}'.encode()).hexdigest()}"

    def start(self) -> None:
        """Loads all folders. Raises Fatal."""
        if self._folders:
            self._add_metrics()
        for plugin in self._folders:
            try:
                self._load(plugin)
            except BadAdmissionManifest as error:
                raise Fatal(f"failed to initialize admission: {plugin}: {error}") from None
            what = "admission policy" if plugin.endswith("Policy") else "webhook"
            count = len(self.objects.get(KINDS[plugin][0].plural, ()))
            self._process.log(f'"Loaded manifest-based {what} configurations" plugin="{plugin}" count={count}')

    def file_changed(self, path: str) -> None:
        """To be called for each change on the machine's disk below one of the folders."""
        for plugin, folder in self._folders.items():
            if path.startswith(folder.prefix) and plugin not in self._due and plugin in self._hashes:
                self._due[plugin] = None
                self._process.call_later(_SETTLE_NS, self._reload, plugin)

    def _reload(self, plugin: str) -> None:
        del self._due[plugin]
        where = f'plugin="{plugin}" dir="{self._folders[plugin].path}"'
        try:
            if self._load(plugin):
                self._process.log(f'"reloaded manifest config" {where}')
        except BadAdmissionManifest as error:
            self._count("failure", plugin)
            escaped = " ".join(str(error).replace('"', '\\"').split())
            self._process.log(f'"reloading manifest config" err="{escaped}" {where}', "error")

    def _load(self, plugin: str) -> bool:
        """Whether the files have changed. Raises BadAdmissionManifest."""
        disk, prefix = self._process.disk, self._folders[plugin].prefix
        paths = [path for path in disk.list(prefix) if is_manifest(path.removeprefix(prefix))]
        files = {path: (disk.read(path) or b"").decode("utf-8", "replace") for path in paths}
        if content_hash(files) == self._hashes.get(plugin):
            return False
        self.objects = {plural: named for plural, named in (self.objects | load(plugin, files)).items() if named}
        self._hashes[plugin] = content_hash(files)
        self._count("success", plugin)
        return True

    def _count(self, status: str, plugin: str) -> None:
        self._reloads.add(status, plugin, self._id)
        self._reloaded_s[status, plugin, self._id] = self._process.wall_ns() / SECOND

    def _add_metrics(self) -> None:
        metrics, labels = self._metrics, ("status", "plugin", "apiserver_id_hash")
        split = "admission manifest configuration split by status, plugin, and apiserver identity."
        self._reloads = metrics.counter(
            f"{_METRIC}automatic_reloads_total", f"Total number of automatic reloads of {split}", *labels
        )
        metrics.gauge(
            f"{_METRIC}automatic_reload_last_timestamp_seconds", f"Timestamp of the last automatic reload of {split}",
            *labels, read=lambda: self._reloaded_s,
        )
        metrics.gauge(
            f"{_METRIC}last_config_info", "Information about the last applied admission manifest configuration.",
            *labels[1:], "hash", read=lambda: {(plugin, self._id, text): 1 for plugin, text in self._hashes.items()},
        )
