"""HTTP answers of containers: well-known images answer as in reality, others name their Pod.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from http import HTTPStatus
from typing import TYPE_CHECKING

from orrery.images.apps import access_reviews, admission, extension, guestbook, httpbin, wordpress
from orrery.images.apps.databases import QUERY
from orrery.images.apps.databases import answer as answer_of_database
from orrery.images.apps.databases.protocol import COMMAND
from orrery.images.apps.nginx import error_page, is_nginx, site_at
from orrery.kernel import SECOND
from orrery.machinery.ip_families import without_port
from orrery.machinery.portable import http_phrase
from orrery.node.containerd.log import go_log_time
from orrery.node.traffic.encryption import speaks_tls
from orrery.userland.http import NOT_HTTP, SCRIPT, HttpPage, Request
from orrery.userland.image import Reference, parse_reference

if TYPE_CHECKING:
    from orrery.node.containerd.machine import Running

Make = Callable[["Running", Reference, Request], str]


def page(running: Running, port: int, request: Request) -> HttpPage | None:
    """The answer of a container; None: it closes the connection without one."""
    answer = _answer(running, port, request)
    if answer is not None and is_nginx(running.interior.image):
        now = datetime.fromtimestamp(running.host.wall_ns() // SECOND, UTC)
        running.log.write(
            f'{without_port(request.source)} - - [{now:%d/%b/%Y:%H:%M:%S} +0000] "{request.method} {request.path} '
            f'HTTP/1.1" {answer.code} {len(answer.text)} "-" "{request.agent or "-"}" "-"\n'
        )
    return encrypted(running, port, request, answer)


def speaks_http(name: str, port: int) -> bool:
    """Whether the server of an image does at this port. ``name``: the last part of the image's."""
    return name not in _SPEAKS_FIRST and port not in _HANGS_UP.get(name, ())


def encrypted(running: Running, port: int, request: Request, answer: HttpPage | None) -> HttpPage | None:
    """The answer with the name in the server's certificate, if client and server speak TLS."""
    if answer is None or answer.certificate or not request.secure or speaks_tls(running, port) is False:
        return answer
    return replace(answer, certificate=request.host.partition(":")[0])


def passed_on(running: Running, request: Request, first: HttpPage, output: str | None) -> HttpPage:
    """The answer of a server that has passed a request on; ``output`` None: that failed."""
    code, text, location = (first.code, output, "") if output is not None else (502, "502 Bad Gateway\n", "")
    if first.server == wordpress.IMAGE:
        code, text, location = wordpress.answer(request.path, request.host, output)
    if first.server == guestbook.IMAGE:
        code, text = guestbook.answer(first.asks[1], output)
    return replace(first, code=int(code), text=text, location=location, asks=())


def _queried(running: Running, port: int, name: str, request: Request) -> HttpPage | None:
    """The answer of a database, or of a script that serves a port."""
    if port in running.scripts:
        return HttpPage(code=200, text="", asks=(SCRIPT, running.scripts[port]))
    reply = answer_of_database(running, name, request.body) if request.body else None
    if reply is None:
        return None
    tells = tuple((COMMAND, host, port, "replicate", body) for host, port, body in reply.tells)
    return HttpPage(code=200, text=reply.text, tells=tells)


def _configured(running: Running, port: int, request: Request) -> HttpPage | None:
    """What nginx answers without reading a file; None otherwise."""
    site = site_at(running.interior.files, port)
    place = site.location(request.path) if site is not None else None
    if place is not None and place.passes_to:
        url = place.passes_to if place.passes_to.count("/") > 2 else f"{place.passes_to}{request.path}"
        further = (word for name, value in request.headers for word in ("-H", f"{name}: {value}"))
        asks = ("curl", "-s", "-k", "-H", f"Host: {request.host}", *further, url)
        return HttpPage(code=200, text="", server="nginx", asks=asks)
    if place is None or not place.answer:
        return None
    code, text = place.answer[0], place.answer[1] if len(place.answer) > 1 else ""
    if not code.isdecimal() or not 200 <= int(code) <= 599 or int(code) not in {each.value for each in HTTPStatus}:
        return None
    moved = text if code.startswith("3") else ""
    return HttpPage(code=int(code), text="" if moved else text.replace("\\n", "\n"), server="nginx", location=moved)


def _answer(running: Running, port: int, request: Request) -> HttpPage | None:
    reference = parse_reference(running.launch.image)
    name = reference.repository.rpartition("/")[2]
    if request.method == QUERY:
        return _queried(running, port, name, request)
    if name in _HANGS_UP and port in _HANGS_UP[name]:
        return None
    if name in _SPEAKS_FIRST:
        return HttpPage(code=NOT_HTTP, text="")
    code = running.http_status(port, request.path)
    if code is None:
        return None
    if is_nginx(running.interior.image) and (configured := _configured(running, port, request)) is not None:
        return configured
    if name in httpbin.IMAGES:
        code = httpbin.status(request.path, f"{running.host.kernel.now_ns} {request.source}")
        text = _unknown(running, reference, request)
        return HttpPage(code=code, text=text, server=name, delay_ns=httpbin.delay_ns(request.path))
    if code != HTTPStatus.OK:
        text = f"{code} {http_phrase(code)}"
        page_text = error_page(text) if is_nginx(running.interior.image) else f"{text}\n"
        return HttpPage(code=code, text=page_text, server=name)
    if name == wordpress.IMAGE and _needs_database(request.path):
        return HttpPage(code=code, text="", server=name, asks=wordpress.query(running.interior.environment, running.ip))
    if name == guestbook.IMAGE and (asks := guestbook.query(running.interior.environment, request.path)):
        return HttpPage(code=code, text="", server=name, asks=asks)
    if name == extension.IMAGE:
        code, text = extension.answer(running.behaviour.argv, request.path)
        return HttpPage(code=code, text=text, server=name)
    if request.body and (name in (admission.IMAGE, access_reviews.WEBHOOK) or name not in _PAGES):
        answers = access_reviews if name == access_reviews.WEBHOOK else admission
        answer = answers.reviewed(running.behaviour.argv, request.body)
        if answer is not None:
            return HttpPage(code=code, text=answer, server=name)
    written = running.served(request.path) if running.interior.image.root else None
    if written is not None:
        return HttpPage(code=code, text=written, server=name)
    return HttpPage(code=code, text=_PAGES.get(name, _unknown)(running, reference, request), server=name)


def _needs_database(path: str) -> bool:
    """Whether a page is made by PHP, and is not a plain file."""
    return path.partition("?")[0].rpartition("/")[2].partition(".")[2] in ("", "php")


def _unknown(running: Running, reference: Reference, request: Request) -> str:
    return f"{running.launch.image} in the Pod {running.launch.pod} answers {request.method} {request.path}\n"


def _hello_app(running: Running, reference: Reference, request: Request) -> str:
    path = request.path.partition("?")[0]
    running.log.write_error(f"{go_log_time(running.host.wall_ns())} Serving request: {path}\n")
    version = reference.tag if reference.tag[:1].isdigit() else "1.0"
    return f"Hello, world!\nVersion: {version}.0\nHostname: {running.launch.pod}\n"


def _bootcamp(running: Running, reference: Reference, request: Request) -> str:
    version = reference.tag.removeprefix("v") if reference.tag.startswith("v") else "1"
    return f"Hello Kubernetes bootcamp! | Running on: {running.launch.pod} | v={version}\n"


def _http_echo(running: Running, reference: Reference, request: Request) -> str:
    for place, word in enumerate(running.behaviour.argv):
        flag, equals, text = word.lstrip("-").partition("=")
        if flag == "text":
            return f"{text if equals else ' '.join(running.behaviour.argv[place + 1:place + 2])}\n"
    return "hello-world\n"


def _agnhost(running: Running, reference: Reference, request: Request) -> str:
    if request.path == "/hostname" or "serve-hostname" in running.behaviour.argv:
        return running.launch.pod
    return request.source if request.path == "/clientip" else f"NOW: {running.launch.pod}"


def _serve_hostname(running: Running, reference: Reference, request: Request) -> str:
    return f"{running.launch.pod}\n"


def _whoami(running: Running, reference: Reference, request: Request) -> str:
    return (
        f"Hostname: {running.launch.pod}\nIP: 127.0.0.1\nIP: {running.ip}\n"
        + f"IP: {running.ip6}\n" * bool(running.ip6) + f"RemoteAddr: {request.source}\n"
        f"{request.method} {request.path} HTTP/1.1\n"
        + "".join(f"{name.title()}: {value}\n" for name, value in request.all_headers.items())
    )


def _echoserver(running: Running, reference: Reference, request: Request) -> str:
    return (
        f"CLIENT VALUES:\nclient_address={request.source.rpartition(':')[0]}\ncommand={request.method}\n"
        f"real path={request.path}\n\nHEADERS RECEIVED:\n"
        + "".join(f"{name}={value}\n" for name, value in sorted(request.all_headers.items()))
        + f"BODY:\n{request.body or '-no body in request-'}"
    )


def _issuer(running: Running, reference: Reference, request: Request) -> str:
    host = running.host
    return access_reviews.issuer_page(
        running.behaviour.argv, request.path, host.kernel.seed, host.wall_ns() // SECOND
    )


_HANGS_UP = {"redis": (6379,), "postgres": (5432,), "rabbitmq": (5672,)}
_SPEAKS_FIRST = ("mysql", "mariadb", "memcached")
_PAGES: dict[str, Make] = {
    access_reviews.ISSUER: _issuer,
    "hello-app": _hello_app, "hello-go-gke": lambda running, reference, request: '{"message":"Hello"}\n',
    "node-hello": lambda running, reference, request: "Hello Kubernetes!",
    guestbook.IMAGE: lambda running, reference, request: guestbook.PAGE,
    "kubernetes-bootcamp": _bootcamp, "http-echo": _http_echo, "agnhost": _agnhost, "whoami": _whoami,
    "serve_hostname": _serve_hostname, "echoserver": _echoserver,
}
