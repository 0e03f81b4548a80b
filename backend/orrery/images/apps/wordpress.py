"""WordPress before its installation: every page needs the database, and leads to the form that installs it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from http import HTTPStatus

import orjson

from orrery.images.apps.databases.protocol import COMMAND
from orrery.images.building import server_image
from orrery.userland.container_image import Imitation, ServerContainer, ServerUsage, names_its_pod
from orrery.userland.http import HttpPage, Request

_INSTALL = "/wp-admin/install.php"


def query(variables: Mapping[str, str], ip: str) -> tuple[str, ...]:
    """The command of the machine that asks the database."""
    host, _, port = variables.get("WORDPRESS_DB_HOST", "mysql").partition(":")
    body = {
        "text": "SHOW TABLES", "user": variables.get("WORDPRESS_DB_USER", "root"), "client": ip,
        "password": variables.get("WORDPRESS_DB_PASSWORD", ""),
        "database": variables.get("WORDPRESS_DB_NAME", "wordpress"),
    }
    return COMMAND, host, port or "3306", body["text"], orjson.dumps(body).decode()


def answer(path: str, host: str, reply: str | None) -> tuple[int, str, str]:
    """The status, text and location of a page. ``reply``: that of the database; None if there was none."""
    if not _succeeded(reply):
        return HTTPStatus.INTERNAL_SERVER_ERROR, _page("Database Error", "Error establishing a database connection"), ""
    if not path.startswith(_INSTALL):
        return HTTPStatus.FOUND, "", f"http://{host}{_INSTALL}"
    return HTTPStatus.OK, _page("WordPress &rsaquo; Installation", "WordPress"), ""


def _succeeded(reply: str | None) -> bool:
    try:
        found = orjson.loads(reply or "")
    except orjson.JSONDecodeError:
        return False
    return isinstance(found, dict) and found.get("error") == ""


def _page(title: str, heading: str) -> str:
    return f"<!DOCTYPE html>\n<html>\n<head><title>{title}</title></head>\n<body><h1>{heading}</h1></body>\n</html>\n"


def _begin(container: ServerContainer, port: int, request: Request) -> HttpPage:
    """Only the pages that PHP makes need the database, not plain files."""
    if request.path.partition("?")[0].rpartition("/")[2].partition(".")[2] not in ("", "php"):
        return names_its_pod(container, port, request)
    return HttpPage(code=200, text="", asks=query(container.launch.environment, container.ip))


def _finish(request: Request, first: HttpPage, reply: str | None) -> HttpPage:
    code, text, location = answer(request.path, request.host, reply)
    return replace(first, code=int(code), text=text, location=location)


IMAGES = (
    server_image(
        "wordpress", 240, "apache2-foreground", (80,), 1500,
        tags="3.9.1-3 4.0-9.0-29 5.0-9.0-12 6.0-9.0-9 7.0-4+.0-9",
        imitation=Imitation(
            answer=_begin, finish=_finish, usage=ServerUsage(60, 25, 1, 40_000),
            unread_files=("/var/www/html/wp-config.php", "/etc/apache2", "/usr/local/etc/php"),
            unread_variables=r"WORDPRESS_(DB_\w+_FILE|CONFIG_EXTRA)",
        ),
    ),
)
