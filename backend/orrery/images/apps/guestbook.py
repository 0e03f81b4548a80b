"""The frontend of the guestbook tutorial. ``guestbook.php`` writes to the Redis leader and reads from a follower."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from http import HTTPStatus
from urllib.parse import parse_qsl

import orjson

from orrery.images.apps.databases.protocol import COMMAND
from orrery.images.apps.databases.redis.server import PORT
from orrery.images.building import SAMPLES, server_image
from orrery.userland.container_image import Imitation, ServerContainer
from orrery.userland.http import HttpPage, Request

PAGE = """<html>
<head><title>Guestbook</title></head>
<body><h2>Guestbook</h2>
<form><input name="msg" placeholder="Messages"><button>Submit</button></form>
<pre></pre>
<script>
let messages = [];
const show = () => { document.querySelector("pre").textContent = messages.join("\\n"); };
fetch("guestbook.php?cmd=get").then((answer) => answer.json()).then(({data}) => {
  messages = data ? data.split(",") : [];
  show();
});
document.forms[0].onsubmit = (event) => {
  event.preventDefault();
  messages.push(event.target.msg.value);
  event.target.reset();
  fetch("guestbook.php?cmd=set&value=" + encodeURIComponent(messages.join(","))).then(show);
};
</script></body>
</html>
"""
_KEY = "guestbook"


def query(variables: Mapping[str, str], path: str) -> tuple[str, ...]:
    """The command of the machine that asks Redis; empty for a page that does not need it."""
    script, _, rest = path.partition("?")
    given = dict(parse_qsl(rest, keep_blank_values=True))
    if script != "/guestbook.php" or "cmd" not in given:
        return ()
    writes = given["cmd"] == "set"
    role, words = ("leader", ["SET", _KEY, given.get("value", "")]) if writes else ("follower", ["GET", _KEY])
    by_address = variables.get("GET_HOSTS_FROM") == "env"
    host = variables.get(f"REDIS_{role.upper()}_SERVICE_HOST", "localhost") if by_address else f"redis-{role}"
    return COMMAND, host, str(PORT), " ".join(words[:2]), orjson.dumps({"words": words}).decode()


def answer(host: str, reply: str | None) -> tuple[int, str]:
    """The status and text of the script. ``reply``: that of Redis at ``host``; None if there was none. PHP shows its
    errors in a page with the status 200."""
    try:
        found = orjson.loads(reply or "")
    except orjson.JSONDecodeError:
        found = None
    if not isinstance(found, dict):
        return HTTPStatus.OK, _fatal(f"Connection\\ConnectionException: Connection refused [tcp://{host}:{PORT}]")
    if "value" not in found:
        return HTTPStatus.OK, _fatal(f"Response\\ServerException: {found.get('error')}")
    if isinstance(found["value"], dict):
        return HTTPStatus.OK, '{"message": "Updated"}'
    return HTTPStatus.OK, f'{{"data": "{found["value"] or ""}"}}'


def _fatal(text: str) -> str:
    return f"<br />\n<b>Fatal error</b>:  Uncaught Predis\\{text}<br />\n"


def _page(container: ServerContainer, port: int, request: Request) -> HttpPage:
    asks = query(container.launch.environment, request.path)
    return HttpPage(code=200, text="" if asks else PAGE, asks=asks)


def _finish(request: Request, first: HttpPage, reply: str | None) -> HttpPage:
    code, text = answer(first.asks[1], reply)
    return replace(first, code=int(code), text=text)


IMAGES = tuple(
    server_image(
        f"{where}/gb-frontend", 140, "apache2-foreground", (80,), 900, imitation=Imitation(answer=_page, finish=_finish)
    ) for where in SAMPLES
)
