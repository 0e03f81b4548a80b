"""What a container with nginx serves, according to its configuration files: ports, TLS, folders, fixed answers, and
addresses to which it passes requests on. Pure functions."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fnmatch import fnmatchcase
from functools import lru_cache
from itertools import pairwise
from posixpath import join
from typing import NamedTuple

from orrery.images.apps.nginx.config import PROTOCOLS, Block, read_config
from orrery.userland.files.interface import FileSystem
from orrery.userland.options import UsageError

MAIN, FOLDER = "/etc/nginx/nginx.conf", "/etc/nginx/conf.d"
_LISTEN = re.compile(r"(?:\S*:)?([0-9]{1,5})")


class Location(NamedTuple):
    """``answer``: the arguments of ``return``. ``passes_to``: the URL of ``proxy_pass``."""

    path: str
    answer: tuple[str, ...] = ()
    passes_to: str = ""
    is_exact: bool = False
    root: str = "/etc/nginx/html"
    alias: str = ""
    indexes: tuple[str, ...] = ("index.html",)
    tries: tuple[str, ...] = ()  # the arguments of ``try_files``
    lists: bool = False  # ``autoindex on``
    rules: tuple[tuple[str, ...], ...] = ()  # ``allow`` and ``deny``
    headers: tuple[tuple[str, ...], ...] = ()  # ``add_header``
    shows_status: bool = False
    user: str = ""  # of the workers
    tokens: tuple[str, ...] = ()  # ``server_tokens``
    protocols: tuple[str, ...] = ()  # ``ssl_protocols``

    def file(self, path: str) -> str:
        """The path in the container for that of a request."""
        return self.alias + path.removeprefix(self.path) if self.alias else self.root.rstrip("/") + path


class Site(NamedTuple):
    """A ``server`` block. ``ports``: whether each speaks TLS."""

    ports: dict[int, bool]
    locations: tuple[Location, ...]
    names: tuple[str, ...] = ()
    is_default: bool = False

    def location(self, path: str) -> Location:
        """The exact one, or the one with the longest prefix."""
        fitting = [one for one in self.locations if (path == one.path if one.is_exact else path.startswith(one.path))]
        return max(fitting, key=lambda each: (each.is_exact, len(each.path)))


def main_file(argv: Sequence[str]) -> str:
    """The configuration file of a command line."""
    return next((join("/etc/nginx", path) for flag, path in pairwise(argv) if flag == "-c"), MAIN)


def sites_of(files: FileSystem, argv: Sequence[str] = ()) -> tuple[Site, ...]:
    """The sites of a container; none if its configuration cannot be read."""
    try:
        return _sites(read_config(files, main_file(argv)))
    except UsageError:
        return ()


def site_at(sites: Sequence[Site], port: int, host: str = "") -> Site | None:
    """The site at a port that has the host's name, else one whose wildcard matches it, else the default."""
    return max((site for site in sites if port in site.ports), default=None, key=lambda site: (
        host in site.names, any(fnmatchcase(host, name) for name in site.names), site.is_default
    ))


@lru_cache(maxsize=64)
def _sites(top: Block) -> tuple[Site, ...]:
    every = tuple(inner for each in top if each.words == ("http",) for inner in each.block)
    upstreams = {each.words[-1]: "".join(_value(each.block, "server")[:1]) for each in _all(every, "upstream")}
    usual = _location(Location("/", user="".join(_value(top, "user")[:1])), every, upstreams)
    return tuple(_site(each.block, usual, upstreams) for each in _all(every, "server"))


def _site(block: Block, usual: Location, upstreams: dict[str, str]) -> Site:
    listens = [each.words for each in _all(block, "listen") if each.words[1:]]
    ports = {int(found[1]): "ssl" in words for words in listens if (found := _LISTEN.fullmatch(words[1]))}
    locations = [top := _location(usual, block, upstreams)]
    locations += [
        _location(top._replace(path=each.words[-1], is_exact=each.words[1] == "="), each.block, upstreams)
        for each in _all(block, "location") if len(each.words) in (2, 3) and each.words[1][:1] != "~"
    ]
    names = tuple(name.lower() for each in _all(block, "server_name") for name in each.words[1:])
    return Site(ports or {80: False}, (*reversed(locations),), names, any("default_server" in one for one in listens))


def _location(outer: Location, block: Block, upstreams: dict[str, str]) -> Location:
    """With the directives of a block. Some are inherited from the block around it."""
    root, alias, lists, url = ("".join(_value(block, key)[:1]) for key in ("root", "alias", "autoindex", "proxy_pass"))
    protocols = tuple(PROTOCOLS.get(word.lower(), "") for one in _all(block, "ssl_protocols") for word in one.words[1:])
    return outer._replace(
        answer=outer.answer or _value(block, "return"), tries=_value(block, "try_files"),
        passes_to=re.sub(r"(?<=://)[^/]+", lambda host: upstreams.get(host[0], host[0]), url, count=1),
        root=join("/etc/nginx", root or outer.root), alias=alias, indexes=_value(block, "index") or outer.indexes,
        lists=lists == "on" if lists else outer.lists, shows_status=bool(_all(block, "stub_status")),
        rules=tuple(each.words for each in _all(block, "allow", "deny")) or outer.rules,
        headers=tuple(each.words[1:] for each in _all(block, "add_header") if each.words[2:]) or outer.headers,
        tokens=_value(block, "server_tokens") or outer.tokens, protocols=protocols or outer.protocols,
    )


def _all(block: Block, *names: str) -> Block:
    return tuple(each for each in block if each.words[0] in names)


def _value(block: Block, name: str) -> tuple[str, ...]:
    return next((each.words[1:] for each in _all(block, name)), ())
