"""RabbitMQ: queues of messages in ``server``, and its ``clients``."""

from __future__ import annotations

from orrery.images.apps.databases.protocol import database
from orrery.images.apps.databases.rabbitmq.clients import TOOLS
from orrery.images.apps.databases.rabbitmq.server import answer, load
from orrery.images.building import entry_point, server_image
from orrery.kernel import MILLISECOND
from orrery.userland.container_image import ServerUsage

IMAGES = (
    server_image(
        "rabbitmq", 104, "rabbitmq-server", (5672, 15672), 9000, stop_ns=2500 * MILLISECOND, leaves_root=True,
        account="rabbitmq 999 999 /var/lib/rabbitmq /bin/bash", tags="3.4-13.0-38 4.0-4+.0-20",
        own_files=entry_point("rabbitmq-server"), own_tools=TOOLS, packages={"amqp-tools": (*TOOLS,)},
        imitation=database(
            answer, load=load, hangs_up=(5672,), usage=ServerUsage(140, 70, 12, 500), unread_files=("/etc/rabbitmq",),
            unread_variables=r"RABBITMQ_(DEFAULT_VHOST|ERLANG_COOKIE|NODENAME|NODE_PORT|USE_LONGNAME|CONFIG_FILES?)",
        ),
    ),
)
