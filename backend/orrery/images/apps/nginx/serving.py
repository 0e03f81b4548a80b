"""How nginx answers a request: with a fixed answer, with that of another server, or with a file."""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from functools import partial
from html import escape
from http import HTTPStatus
from posixpath import normpath
from urllib.parse import quote

from orrery.images.apps.nginx.sites import Location, Site, site_at, sites_of
from orrery.kernel import SECOND
from orrery.machinery.ip_families import without_port
from orrery.machinery.pki.tls import VERSIONS
from orrery.machinery.portable import utc_time
from orrery.node.proxy.rules import is_in
from orrery.userland.container_image import ServerContainer
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.identity import Identity
from orrery.userland.http import NO_TLS_VERSION, HttpPage, Request
from orrery.userland.web_files import WebServer, path_of, status_text

_CODES = frozenset(str(each.value) for each in HTTPStatus if each >= 200)
_MAX_REDIRECTS = 10  # inside nginx
_NO_RANGE = HttpPage(code=501, text="[orrery] requests with a Range header are not simulated\n")
_STATUS = "Active connections: 1 \nserver accepts handled requests\n {0} {0} {0} \nReading: 0 Writing: 1 Waiting: 0 \n"


def _error(name: str, code: int, location: str) -> str:
    status = status_text(code)
    return (
        f"<html>\n<head><title>{status}</title></head>\n<body>\n<center><h1>{status}</h1></center>\n"
        f"<hr><center>{name}</center>\n</body>\n</html>\n"
    )


def _listing(path: str, names: list[str]) -> str:
    items = "".join(f'<a href="{quote(name)}">{escape(name)}</a>\n' for name in names if name[0] != ".")
    return (
        f"<html>\n<head><title>Index of {escape(path)}</title></head>\n<body>\n<h1>Index of {escape(path)}</h1><hr>"
        f'<pre><a href="../">../</a>\n{items}</pre><hr></body>\n</html>\n'
    )


def _server(name: str) -> WebServer:
    return WebServer(name, partial(_error, name))


def finish(request: Request, first: HttpPage, output: str | None) -> HttpPage:
    """The response to a proxied request; ``output`` is the upstream's body followed by its status."""
    return replace(first, code=int(output[-3:]), text=output[:-3]) if output else _server(first.server).refusal(502)


def _tls_versions(site: Site, version: str) -> tuple[str, ...]:
    """TLS 1.3 has been on by default since nginx 1.23.4."""
    is_old = tuple(map(int, version.split("."))) < (1, 23, 4)
    return site.location("/").protocols or (VERSIONS[:3] if is_old else VERSIONS[2:])


@dataclass(slots=True)
class Loaded:
    """What nginx has read at its start or its last reload. ``addresses``: of the upstream hosts, as they were then."""

    sites: tuple[Site, ...]
    addresses: dict[str, str] = field(default_factory=dict)
    requests: int = 0


def loaded_by(container: ServerContainer) -> Loaded:
    if not isinstance(container.state, Loaded):
        container.state = Loaded(sites_of(container.files, container.behaviour.argv))
    return container.state


def answer(container: ServerContainer, port: int, request: Request) -> HttpPage:
    """Also writes the access log."""
    files, root, is_own = container.files, container.image.root, without_port(request.source) == container.ip
    loaded = loaded_by(container)
    version, default = container.image.version_of("nginx"), site_at(loaded.sites, port)
    accepted = _tls_versions(default, version) if request.secure and default and default.ports[port] else ()
    if accepted and not any(each in accepted for each in request.tls_versions):
        return HttpPage(code=NO_TLS_VERSION, text="")
    loaded.requests += 1
    site = site_at(loaded.sites, port, without_port(request.host).lower()) or Site({}, (Location("/", root=root),))
    place = site.location(path_of(request))
    worker = Identity(101, 101) if files.user.uid == 0 and place.user != "root" else files.user
    nginx = _server("nginx" if place.tokens == ("off",) else f"nginx/{version}")
    seen = replace(request, source="127.0.0.1:0") if is_own else request
    page = replace(_page(nginx, files.seen_by(worker), site, seen, loaded), server=nginx.name, checks_tls=True)
    page = replace(page, headers=tuple((one[0].lower(), one[1]) for one in place.headers if page.code < 400 or one[2:]))
    now = utc_time(container.host.wall_ns() // SECOND)
    container.log.write(
        f'{without_port(request.source)} - - [{now:%d/%b/%Y:%H:%M:%S} +0000] "{request.method} {request.path} '
        f'HTTP/1.1" {page.code} {len(page.text)} "-" "{request.agent or "-"}" "-"\n'
    )
    return page


def _page(
    nginx: WebServer, files: ContainerFiles, site: Site, request: Request, loaded: Loaded,
    redirects: int = _MAX_REDIRECTS,
) -> HttpPage:
    path = path_of(request)
    place = site.location(path)
    if place.answer and place.answer[0] in _CODES:
        code, text = int(place.answer[0]), "".join(place.answer[1:2])
        moved = text if 300 <= code < 400 else ""
        return HttpPage(code=code, text="" if moved else text.replace("\\n", "\n"), location=moved)
    fitting = (rule[0] for rule in place.rules if rule[-1] == "all" or is_in(without_port(request.source), rule[-1]))
    if next(fitting, "") == "deny":
        return nginx.refusal(403)
    if place.shows_status:
        return HttpPage(code=200, text=_STATUS.format(loaded.requests))
    if place.passes_to:
        url = place.passes_to + request.path.removeprefix(place.path if place.passes_to.count("/") > 2 else "")
        further = [word for name, value in request.headers for word in ("-H", f"{name}: {value}")]
        further += ["-X", request.method, "--data-raw", request.body] * (request.method not in ("GET", "HEAD"))
        host = re.split("[:/]", place.passes_to.partition("://")[2])[0]
        if ip := loaded.addresses.get(host):
            url = url.replace(f"//{host}", f"//[{ip}]" if ":" in ip else f"//{ip}", 1)
        asks = ("curl", "-s", "-g", "-k", "-w", "%{http_code}", "-H", f"Host: {request.host}", *further, url)
        return HttpPage(code=200, text="", asks=asks)
    if place.tries:
        *tried, last = (each.replace("$uri", path) for each in place.tries)
        found = next((each for each in tried if _is_there(files, place.file(each))), "")
        if not found and last.startswith("="):
            return nginx.refusal(int(last[1:]) if last[1:] in _CODES else 500)
        if not found:
            again = replace(request, path=quote(last, safe="/?"))
            return _page(nginx, files, site, again, loaded, redirects - 1) if redirects else nginx.refusal(500)
        path = path if found.rstrip("/") == path.rstrip("/") else found
    server = nginx._replace(no_index=_listing) if place.lists else nginx
    page = server.page(files, place.file(path), request, place.indexes)
    if request.method not in ("GET", "HEAD") and (request.method != "POST" or page.code == 200):
        return nginx.refusal(405)
    return _NO_RANGE if "range" in request.all_headers and page.code == 200 else page


def _is_there(files: ContainerFiles, path: str) -> bool:
    """For ``try_files``: a folder if the path ends with a slash, otherwise a file."""
    return files.exists(normpath(path)) and files.is_folder(normpath(path)) == path.endswith("/")
