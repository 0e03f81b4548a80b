"""Redis: ``server`` keeps texts, numbers and lists, ``settings`` reads its configuration, ``replica`` follows a leader,
and ``wire`` is its own protocol."""

from __future__ import annotations

from orrery.images.apps.databases.protocol import database, switches_to
from orrery.images.apps.databases.redis.client import redis_cli
from orrery.images.apps.databases.redis.replica import follow_leader
from orrery.images.apps.databases.redis.server import PORT, answer
from orrery.images.apps.databases.redis.settings import configure, load
from orrery.images.apps.databases.redis.wire import RedisConnection
from orrery.images.building import SAMPLES, anywhere, entry_point, server_image
from orrery.userland.container_image import ServerUsage, StartConditions

_LOG = (
    "1:C {time} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", "1:M {time} * Running mode=standalone, port=6379.",
    "1:M {time} * Server initialized", "1:M {time} * Ready to accept connections tcp",
)
_ACCOUNT = "redis 999 999 /home/redis /bin/sh"
_REDIS = database(
    answer, RedisConnection, hangs_up=(PORT,), on_start=follow_leader, usage=ServerUsage(8, 3, 2, 50),
    titles=(("redis-server", f"redis-server *:{PORT}"),), options=None, configure=configure, load=load,
)

IMAGES = (
    server_image(
        "redis", 45, "redis-server", (PORT,), 300, tools=("redis-cli", "gosu"), account=_ACCOUNT,
        log=(_LOG[0], "1:C {time} * Redis version={version}, bits=64, pid=1, just started", *_LOG[1:]),
        own_tools={"redis-cli": redis_cli}, packages={"redis-tools": ("redis-cli",)},
        own_files=entry_point("redis-server"), leaves_root=True, imitation=_REDIS, tags=(
            "2.6-8.0-24 3.0.0-7 3.2.0-13 4.0.0-14 5.0.0-15 6.0.0-20 6.2.0-24 7.0.0-15 7.2.0-16 7.4.0-12 "
            "8.0-8+.0-12"
        ),
        conditions=StartConditions((), switches_to("redis"), (
            "Warning: Could not create server TCP listening socket *:{port}: bind: Address already in use"
        )),
    ),
    *(server_image(
        f"{where}/gb-redis-follower", 45, f"redis-server --replicaof redis-leader {PORT}", (PORT,), 300,
        tools=("redis-cli",), log=_LOG, account=_ACCOUNT, imitation=_REDIS,
    ) for where in SAMPLES),
    anywhere("valkey", imitation=_REDIS),
)
