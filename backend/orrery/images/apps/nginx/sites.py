"""What a container with nginx serves, according to its configuration files: ports, TLS, folders, fixed answers, and
addresses to which it passes requests on. Pure functions; other directives have no effect."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise
from posixpath import join
from typing import NamedTuple

from orrery.userland.files.container import ContainerFiles

MAIN, FOLDER = "/etc/nginx/nginx.conf", "/etc/nginx/conf.d"
_TOKEN = re.compile(r"""\s+|#[^\n]*|([;{}])|"((?:\\.|[^"])*)"|'((?:\\.|[^'])*)'|([^\s;{}]+)""")
_LISTEN = re.compile(r"(?:\S*:)?(\d{1,5})")
_DEPTH = 10


class NginxDirective(NamedTuple):
    words: tuple[str, ...]
    block: tuple[NginxDirective, ...] = ()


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

    def file(self, path: str) -> str:
        """The path in the container for that of a request."""
        return self.alias + path.removeprefix(self.path) if self.alias else self.root.rstrip("/") + path


class Site(NamedTuple):
    """A ``server`` block. ``ports``: whether each speaks TLS."""

    ports: dict[int, bool]
    locations: tuple[Location, ...]

    def location(self, path: str) -> Location:
        """The exact one, or the one with the longest prefix."""
        fitting = [one for one in self.locations if (path == one.path if one.is_exact else path.startswith(one.path))]
        return max(fitting, key=lambda each: (each.is_exact, len(each.path)))


def main_file(argv: Sequence[str]) -> str:
    """The configuration file of a command line."""
    return next((join("/etc/nginx", path) for flag, path in pairwise(argv) if flag == "-c"), MAIN)


def sites_of(files: ContainerFiles, argv: Sequence[str] = ()) -> tuple[Site, ...]:
    """The sites of a container."""
    main = files.read(main_file(argv)) or ""
    others = files.entries(FOLDER) if "conf.d" in main or not main else ()
    texts = [files.read(f"{FOLDER}/{name}") or "" for name in others if name.endswith(".conf")]
    return _sites("\n".join((main, *texts)))


def site_at(files: ContainerFiles, port: int, argv: Sequence[str] = ()) -> Site | None:
    """The site at a port."""
    return next((site for site in sites_of(files, argv) if port in site.ports), None)


@lru_cache(maxsize=64)
def _sites(text: str) -> tuple[Site, ...]:
    top = _parse(text)
    every = [*top, *(inner for each in top if each.words[:1] == ("http",) for inner in each.block)]
    upstreams = {
        each.words[1]: next((one.words[1] for one in each.block if one.words[0] == "server" and len(one.words) > 1), "")
        for each in every if each.words[0] == "upstream" and len(each.words) > 1
    }
    usual = _location(Location("/"), tuple(every), upstreams)
    return tuple(_site(each.block, usual, upstreams) for each in every if each.words == ("server",))


def _site(block: tuple[NginxDirective, ...], usual: Location, upstreams: dict[str, str]) -> Site:
    ports = {
        int(found[1]): "ssl" in each.words
        for each in block if each.words[0] == "listen" and len(each.words) > 1
        for found in [_LISTEN.fullmatch(each.words[1])] if found is not None
    }
    locations = [top := _location(usual, block, upstreams)]
    locations += [
        _location(top._replace(path=each.words[-1], is_exact=each.words[1] == "="), each.block, upstreams)
        for each in block if each.words[0] == "location" and len(each.words) in (2, 3) and each.words[1][:1] != "~"
    ]
    return Site(ports or {80: False}, tuple(reversed(locations)))


def _location(outer: Location, block: tuple[NginxDirective, ...], upstreams: dict[str, str]) -> Location:
    """With the directives of a block. Some are inherited from the block around it."""
    root, alias, lists = ("".join(_value(block, name)[:1]) for name in ("root", "alias", "autoindex"))
    return outer._replace(
        answer=_value(block, "return"), passes_to=_target(block, upstreams), tries=_value(block, "try_files"),
        root=join("/etc/nginx", root or outer.root), alias=alias, indexes=_value(block, "index") or outer.indexes,
        lists=lists == "on" if lists else outer.lists,
    )


def _value(block: tuple[NginxDirective, ...], name: str) -> tuple[str, ...]:
    return next((each.words[1:] for each in block if each.words[0] == name), ())


def _target(block: tuple[NginxDirective, ...], upstreams: dict[str, str]) -> str:
    url = next(iter(_value(block, "proxy_pass")), "")
    scheme, mark, rest = url.partition("://")
    host, slash, path = rest.partition("/")
    return f"{scheme}{mark}{upstreams.get(host, host)}{slash}{path}"


def _parse(text: str) -> tuple[NginxDirective, ...]:
    """The directives of a file; what follows a syntax error is left out."""
    stack: list[list[NginxDirective]] = [[]]
    heads: list[tuple[str, ...]] = []
    words: list[str] = []
    for found in _TOKEN.finditer(text):
        sign = found[1]
        if sign == ";" and words:
            stack[-1].append(NginxDirective(tuple(words)))
        elif sign == "{" and words and len(stack) < _DEPTH:
            heads.append(tuple(words))
            stack.append([])
        elif sign == "}" and heads:
            block = tuple(stack.pop())
            stack[-1].append(NginxDirective(heads.pop(), block))
        if sign:
            words = []
        elif found[0].strip() and not found[0].startswith("#"):
            words.append(next(each for each in (found[2], found[3], found[4]) if each is not None))
    return tuple(stack[0])
