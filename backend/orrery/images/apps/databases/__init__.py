"""Databases in containers: they keep what clients write, in files of their container or its volumes.

sql     a small SQL engine (pure)
dialects    what differs between MySQL and PostgreSQL
mysql   MySQL and MariaDB: passwords, server ids, read-only replicas, replication
postgres    PostgreSQL: roles, passwords, databases
redis   Redis: texts, numbers and lists, its configuration, and replicas; ``redis_replica`` follows a leader
redis_wire, postgres_wire, mongo_wire   their own protocols, for real clients behind ``kubectl port-forward``
rabbitmq    RabbitMQ: queues of messages
saving      the limit of their data
zookeeper   ZooKeeper: a tree of texts, on all servers

Clients such as ``mysql`` and ``redis-cli`` (``shell/databases.py``, ``shell/postgres.py``, ``shell/queues.py``) send a
request with the method ``QUERY`` over the simulated network. Its body, and that of the answer, are JSON.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.images.apps.databases import mysql, postgres, rabbitmq, redis, zookeeper
from orrery.images.apps.databases.protocol import QUERY, DatabaseReply

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Running

__all__ = ["QUERY", "REDIS", "DatabaseReply", "answer"]

REDIS = ("redis", "gb-redis-follower", "valkey")  # the last parts of the names of its images


def answer(running: Running, name: str, body: str) -> DatabaseReply | None:
    """What the database in a container answers; None if the image has none. ``name``: the last part of the image's."""
    if name in REDIS:
        return redis.answer(running, body)
    if name == "rabbitmq":
        return rabbitmq.answer(running, body)
    if name in ("zookeeper", "kubernetes-zookeeper"):
        return zookeeper.answer(running, body)
    if name == "mongo":
        return DatabaseReply('{"ok": 1}') if '"mongo"' in body else None  # it only says that it is there
    if name == "postgres":
        return postgres.answer(running, body)
    return mysql.answer(running, body) if name in ("mysql", "mariadb") else None
