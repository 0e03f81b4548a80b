"""The watch cache keeps the objects that components wrote, instead of decoding them again: nobody may change them."""

from typing import Any

import pytest
from terminal_client import TerminalClient

from orrery.apiserver.storage import store as storage
from orrery.cluster import default_config
from orrery.etcd.requests.kv import KeyValue
from orrery.run.simulation import Simulation


@pytest.mark.integration
def test_cached_objects_stay_what_etcd_stores_while_a_cluster_works(monkeypatch: pytest.MonkeyPatch) -> None:
    cached: dict[tuple[int, bytes], tuple[bytes, dict[str, Any]]] = {}
    decode = storage.Storage.decode_for_cache

    def remember(self: storage.Storage, kv: KeyValue) -> dict[str, Any]:
        obj = decode(self, kv)
        cached[id(self), kv.key] = self.encryption.decrypt(kv.key.decode(), kv.value)[0], obj
        return obj

    monkeypatch.setattr(storage.Storage, "decode_for_cache", remember)
    terminal = TerminalClient(Simulation(3, default_config()))
    for command in (
        "kubectl create deployment web --image=nginx --replicas=3", "kubectl expose deployment web --port=80",
        "kubectl set image deployment/web nginx=nginx:1.27", "kubectl scale deployment web --replicas=5",
        "kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- date",
        "kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --force", "kubectl uncordon worker-1",
    ):
        terminal.run(command, limit_s=120)
        terminal.wait(30)
    changed = [key for (_, key), (text, obj) in cached.items() if storage.encode(obj) != text]
    assert len(cached) > 200 and not changed
