"""MySQL and MariaDB, whose ``server`` has passwords and replicas, and the image that copies their data."""

from __future__ import annotations

from typing import Any

from orrery.images.apps.databases.mysql.clients import TOOLS
from orrery.images.apps.databases.mysql.server import answer, load
from orrery.images.apps.databases.protocol import FIRST_SCRIPTS, database, switches_to
from orrery.images.building import entry_point, server_image, shell_image
from orrery.kernel import MILLISECOND
from orrery.userland.container_image import ContainerImage, Imitation, NeededFolder, ServerUsage, StartConditions


def _server(usage: ServerUsage) -> Imitation:
    unread = (FIRST_SCRIPTS, "/etc/my.cnf", "/etc/my.cnf.d", "/etc/mysql/my.cnf", "/etc/mysql/mysql.conf.d")
    return database(
        answer, speaks_first=True, usage=usage, load=load, unread_files=unread, port_variable="MYSQL_TCP_PORT"
    )


def _image(name: str, mib: int, cmd: str, ready_ms: int, prefix: str, **more: Any) -> ContainerImage:
    needs = tuple(f"{prefix}_{each}" for each in ("ROOT_PASSWORD", "ALLOW_EMPTY_PASSWORD", "RANDOM_ROOT_PASSWORD"))
    complaint = (
        "[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n"
        "    You need to specify one of the following as an environment variable:\n"
        + "\n".join(f"    - {each}" for each in needs)
    )
    if prefix == "MARIADB":
        needs += tuple(f"MYSQL_{each.partition('_')[2]}" for each in needs)
    log = (
        f"{{time}} 0 [System] [MY-010116] [Server] /usr/sbin/{cmd} ({cmd} {{version}}) starting as process 1",
        f"{{time}} 0 [System] [MY-010931] [Server] /usr/sbin/{cmd}: ready for connections. port: 3306",
    )
    return server_image(
        name, mib, cmd, (3306,), ready_ms, needs=needs, complaint=complaint, log=log, logs_to_stderr=True,
        leaves_root=True, own_files=entry_point(cmd), **more,
    )


IMAGES = (
    _image(
        "mysql", 237, "mysqld", 9000, "MYSQL", stop_ns=1800 * MILLISECOND, tools=("mysqladmin", "mysql", "gosu"),
        account="mysql 999 999 /var/lib/mysql /bin/bash", tags="5.5-7.6-62 8.0.0-50 8.1-4.0-12 9.0-7+.0-5",
        imitation=_server(ServerUsage(390, 180, 8, 2000)), own_tools=TOOLS,
        packages=dict.fromkeys(("default-mysql-client", "mysql-client", "mariadb-client"), ("mysql", "mysqladmin")),
        conditions=StartConditions(
            (NeededFolder(("/var/run/mysqld", "/var/run", "/run"), True,
                         "[ERROR] [Server] Could not create unix socket lock file /var/run/mysqld/mysqld.sock.lock."),),
            switches_to("mysql"),
            "[ERROR] [MY-010262] [Server] Can't start server: Bind on TCP/IP port: Address already in use",
        ),
    ),
    _image(
        "mariadb", 122, "mariadbd", 6000, "MARIADB", stop_ns=1200 * MILLISECOND,
        tools=("mariadb-admin", "mariadb", "mysql", "gosu"), account="mysql 999 999 /home/mysql /bin/sh",
        tags="5.5.40-70 10.0-11.0-60 11.0-8.0-20 12+.0-3+.0-10",
        imitation=_server(ServerUsage(110, 60, 4, 2000)),
        conditions=StartConditions(
            (NeededFolder(("/run/mysqld", "/run", "/var/run"), True,
                          "[ERROR] Can't start server : Bind on unix socket: {problem}"),),
            switches_to("mysql"),
        ),
    ),
    shell_image("gcr.io/google-samples/xtrabackup", 90, "bash", "", tools=("xtrabackup", "xbstream", "ncat", "mysql")),
)
