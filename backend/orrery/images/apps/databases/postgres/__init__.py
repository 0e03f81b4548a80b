"""PostgreSQL: roles, passwords and databases in ``server``; ``wire`` is its own protocol."""

from __future__ import annotations

from orrery.images.apps.databases.postgres.clients import TOOLS
from orrery.images.apps.databases.postgres.server import answer, initialize
from orrery.images.apps.databases.postgres.wire import PostgresConnection
from orrery.images.apps.databases.protocol import FIRST_SCRIPTS, database, switches_to
from orrery.images.building import entry_point, server_image
from orrery.kernel import MILLISECOND
from orrery.userland.container_image import NeededFolder, ServerUsage, StartConditions

_NO_PASSWORD = (
    "Error: Database is uninitialized and superuser password is not specified.\n"
    "       You must specify POSTGRES_PASSWORD to a non-empty value for the\n"
    '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".'
)

IMAGES = (
    server_image(
        "postgres", 156, "postgres", (5432,), 3500, stop_ns=900 * MILLISECOND, logs_to_stderr=True,
        log=("{time} [1] LOG:  starting PostgreSQL {version} on x86_64-pc-linux-gnu",
             "{time} [1] LOG:  listening on IPv4 address, port 5432",
             "{time} [1] LOG:  database system is ready to accept connections"),
        tools=(*TOOLS, "gosu"), complaint=_NO_PASSWORD, own_files=entry_point("postgres"),
        needs=("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"), tags="8.4.0-22 9.0-6.0-25 10-19+.0-25",
        account="postgres 999 999 /var/lib/postgresql /bin/bash", leaves_root=True, own_tools=TOOLS,
        packages=dict.fromkeys(("postgresql-client", "postgresql"), (*TOOLS,)),
        imitation=database(
            answer, PostgresConnection, hangs_up=(5432,), usage=ServerUsage(45, 20, 3, 2000), on_start=initialize,
            unread_files=(FIRST_SCRIPTS, "/etc/postgresql"), unread_variables=r"POSTGRES_(INITDB_\w+|\w+_FILE)",
            port_variable="PGPORT",
        ),
        conditions=StartConditions(
            (NeededFolder(("/var/run/postgresql", "/var/run", "/run"), True,
                          'FATAL:  could not create lock file "/var/run/postgresql/.s.PGSQL.5432.lock": {problem}'),),
            switches_to("postgres"), 'LOG:  could not bind IPv4 address "0.0.0.0": Address already in use',
            as_root='"root" execution of the PostgreSQL server is not permitted.',
        ),
    ),
)
