"""Watches and leases on the members of a cluster."""

from __future__ import annotations

from typing import Any

import pytest
from etcd_cluster import Cluster, error_message

from orrery.etcd.errors import EtcdError
from orrery.kernel import SECOND, sleep


async def take(stream: Any, count: int) -> list[tuple[str, bytes, int]]:
    found: list[tuple[str, bytes, int]] = []
    while len(found) < count:
        response = await stream.next()
        found += [(event.type, event.kv.key, event.kv.mod_revision) for event in response.events]
    return found


def test_a_watch_from_an_old_revision_gets_every_event_once(cluster: Cluster) -> None:
    async def story() -> list[tuple[str, bytes, int]]:
        for number in range(3):
            await cluster.client.put(b"/p/%d" % number, b"")
            await cluster.client.put(b"/other", b"")
        stream = await cluster.client.watch(b"/p/", b"/p0", start_revision=3)
        for number in range(3):
            await cluster.client.put(b"/p/%d" % number, b"")
        await cluster.client.delete(b"/p/", b"/p0")
        return await take(stream, 8)

    found = cluster.run(story())
    assert [revision for _, _, revision in found] == [4, 6, 8, 9, 10, 11, 11, 11]
    assert [kind for kind, _, _ in found] == ["PUT"] * 5 + ["DELETE"] * 3


def test_a_watch_from_a_compacted_revision_is_cancelled(cluster: Cluster) -> None:
    async def story() -> Any:
        for number in range(5):
            await cluster.client.put(b"a", b"%d" % number)
        await cluster.client.compact(5)
        stream = await cluster.client.watch(b"a", start_revision=3)
        return await stream.next()

    assert cluster.run(story()).compact_revision == 5
    with pytest.raises(EtcdError, match="required revision has been compacted"):
        cluster.run(cluster.client.range(b"a", revision=3))


def test_a_watch_reports_its_progress_on_request(cluster: Cluster) -> None:
    async def story() -> Any:
        stream = await cluster.client.watch(b"a", start_revision=0)
        await cluster.client.put(b"b", b"")
        stream.request_progress()
        return await stream.next()

    response = cluster.run(story())
    assert (response.progress, response.revision, response.events) == (True, 2, ())


def test_a_watch_at_a_member_without_a_leader_ends(cluster: Cluster) -> None:
    leader = cluster.leader()
    survivor = next(host for host in cluster.hosts if host != leader)

    async def story() -> None:
        stream = await cluster.new_client(survivor).watch(b"a", start_revision=0)
        await stream.next()

    task = cluster.client_process.spawn(error_message(story()), name="watch")
    cluster.wait(0.1)
    for host in cluster.hosts:
        if host != survivor:
            cluster.crash(host)
    cluster.wait(8)
    assert task.result == "etcdserver: no leader"
    task = cluster.client_process.spawn(error_message(story()), name="a new watch there")
    cluster.wait(0.1)
    assert task.result == "etcdserver: no leader"



def test_a_closed_watch_is_removed_from_the_server(cluster: Cluster) -> None:
    async def story() -> None:
        stream = await cluster.new_client("etcd-1").watch(b"a", start_revision=0)
        await sleep(SECOND // 10)
        assert len(cluster.members["etcd-1"].server.watches) == 1
        stream.close()
        await sleep(SECOND // 10)
        assert len(cluster.members["etcd-1"].server.watches) == 0

    cluster.run(story())


# ------------------------------------------------------------------------------------- leases


def test_the_keys_of_an_expired_lease_are_deleted(cluster: Cluster) -> None:
    lease = cluster.run(cluster.client.lease_grant(5))
    cluster.run(cluster.client.put(b"a", b"1", lease=lease))
    cluster.wait(4)
    assert cluster.run(cluster.client.range(b"a")).count == 1
    cluster.wait(2)
    assert cluster.run(cluster.client.range(b"a")).count == 0


def test_a_lease_can_be_renewed_through_any_member_and_after_a_leader_change(cluster: Cluster) -> None:
    lease = cluster.run(cluster.client.lease_grant(5))
    cluster.run(cluster.client.put(b"a", b"1", lease=lease))
    for host in cluster.hosts:
        cluster.wait(3)
        assert cluster.run(cluster.new_client(host).lease_keep_alive(lease)) == 5
    cluster.crash(cluster.leader())
    cluster.wait_for_leader()
    cluster.wait(3)
    assert cluster.run(cluster.client.lease_keep_alive(lease)) == 5
    assert cluster.run(cluster.client.range(b"a")).count == 1
    cluster.run(cluster.client.lease_revoke(lease))
    assert cluster.run(cluster.client.range(b"a")).count == 0


def test_with_checkpoints_a_new_leader_keeps_the_remaining_ttl_of_a_long_lease() -> None:
    cluster = Cluster(lease_checkpoints=True)
    cluster.wait_for_leader()
    lease = cluster.run(cluster.client.lease_grant(1000))
    cluster.wait(310)  # a checkpoint every five minutes
    cluster.crash(cluster.leader())
    cluster.wait_for_leader()
    assert 600 < cluster.run(cluster.client.lease_time_to_live(lease)).ttl_s <= 700
