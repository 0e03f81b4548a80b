"""A cluster with clients and random faults from one seed, for tests that examine its trace."""

from __future__ import annotations

import random

from etcd_cluster import Cluster

from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.kernel import MILLISECOND, sleep

KEYS = (b"a", b"b")


async def read_and_write(client: Client, rand: random.Random, number: int) -> None:
    """Read and write until stopped."""
    count = 0
    while True:
        await sleep(rand.randint(20, 400) * MILLISECOND)
        key, count = rand.choice(KEYS), count + 1
        try:
            if rand.random() < 0.5:
                await client.range(key)
            else:
                await client.put(key, f"{number}.{count}".encode())
        except EtcdError:
            pass


def break_something(cluster: Cluster, rand: random.Random) -> None:
    a, b = rand.sample(cluster.hosts, 2)
    process = f"{a}/etcd"
    faults: list[tuple[str, dict[str, object]]] = [
        ("crash-host", {"host": a}),
        ("restart-host", {"host": a}),
        ("restart-process", {"component": process}),
        ("hang-process", {"component": process}),
        ("cut-link", {"a": a, "b": b, "one_way": rand.random() < 0.5}),
        ("slow-link", {"a": a, "b": b, "extra_ns": rand.randint(1, 800) * MILLISECOND}),
        ("drop-link", {"a": a, "b": b, "probability": 0.3}),
        ("partition", {"groups": [[a], [host for host in cluster.hosts if host != a]]}),
    ]
    name, arguments = rand.choice(faults)
    if name.startswith(("restart-process", "hang")) and not cluster.alive(a):
        name, arguments = "heal-all", {}
    cluster.fault(name, **arguments)


def cluster_after_faults(seed: int, seconds: int = 60) -> Cluster:
    """Inject a random fault every few seconds. Most are repaired soon, and all of them by the end."""
    rand = random.Random(seed)
    cluster = Cluster(seed, snapshot_entries=60)
    cluster.wait(3)
    users = []
    for number, host in enumerate((*cluster.hosts, cluster.hosts[0])):
        users.append(cluster.client_process.spawn(read_and_write(cluster.new_client(host), rand, number), name="user"))
    for _ in range(seconds // 4):
        break_something(cluster, rand)
        cluster.wait(rand.uniform(0.5, 3))
        if rand.random() < 0.7:
            cluster.fault("heal-all")
        cluster.wait(rand.uniform(0.5, 4))
    cluster.fault("heal-all")
    cluster.wait(10)
    for user in users:
        user.cancel()
    cluster.wait(10)
    return cluster
