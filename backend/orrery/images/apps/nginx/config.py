"""Reads nginx's configuration files, and finds what is wrong or not simulated in them. Errors are in nginx's words."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from functools import lru_cache
from posixpath import join, split
from typing import NamedTuple

from orrery.machinery.pki.tls import VERSIONS
from orrery.userland.files.interface import MISSING, FileSystem
from orrery.userland.options import UsageError

MAX_DEPTH, MAX_FILES = 10, 200  # of blocks and includes in each other; of included files
PROTOCOLS = {"sslv2": "", "sslv3": "", **dict(zip(("tlsv1", "tlsv1.1", "tlsv1.2", "tlsv1.3"), VERSIONS, strict=True))}
_TOKEN = re.compile(r"""\s+|#[^\n]*|([;{}])|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|((?:\$\{|\\.|[^\s;{])+)""", re.S)
_SHIPPED = re.compile(r"/etc/nginx/(mime\.types|fastcgi\.conf|(fastcgi|scgi|uwsgi)_params)|.*[*?].*")  # may be absent
_BLOCKS = ("events", "http", "server", "upstream", "location", "if", "limit_except")  # others do not hold directives
_PLACES = {
    **dict.fromkeys(("events", "http", "stream", "user", "pid", "worker_processes", "daemon"), ("",)),
    **dict.fromkeys(("listen", "server_name"), ("server",)), "server": ("http", "upstream"), "upstream": ("http",),
    **dict.fromkeys(("location", "try_files"), ("server", "location")), "worker_connections": ("events",),
    "proxy_pass": ("location", "if", "limit_except"), "alias": ("location",), "return": ("server", "location", "if"),
}
_COUNTS = {  # of arguments
    **dict.fromkeys((
        "root", "alias", "autoindex", "proxy_pass", "allow", "deny", "auth_basic", "pid", "worker_processes", "gzip",
        "worker_connections", "sendfile", "default_type", "upstream", "include", "ssl_certificate", "server_tokens",
    ), (1,)), **dict.fromkeys(("return", "user", "location", "keepalive_timeout"), (1, 2)),
    "add_header": (2, 3), "proxy_set_header": (2,), "stub_status": (0, 1), "events": (0,), "http": (0,),
}
_LISTEN = re.compile(r"default(_server)?|ssl|http2|quic|bind|deferred|reuseport|proxy_protocol|\w+=.*")
_PORT = re.compile(r"(?!unix:)(?:.*:)?(?=[0-9])0*+([0-9]*)")
_QUIET = re.compile(  # the other directives that are followed, and those that change no answer here
    r"index|error_log|log_(format|not_found)|worker_\w+|use|multi_accept|tcp_no(push|delay)|keepalive(_requests)?|"
    r"(?!proxy_)\w+_timeout|\w+_(temp_path|buffers|buffer_size|hash_(max|bucket)_size)|gzip_\w+|proxy_(buffering|http_version)|"
    r"ssl_(certificate_key|protocols|prefer_server_ciphers|session_\w+)"
)
_REAL = re.compile(  # the rest, by the beginning of their names
    r"(if|set|map|geo|ssi|aio|env|etag|hash|zone|types|break|mail|slice|http[23]|flv|mp4|random|sticky)(_\w+)?$|"
    r"proxy_(?!pass\w?$)|(absolute|access|accept|add|addition|auth|autoindex|chunked|client|connection|create|dav|"
    r"debug|directio|disable|empty|fastcgi|geoip|grpc|ignore|image|ip|js|keepalive|large|least|limit|lingering|load|"
    r"lock|log|master|max|memcached|merge|min|msie|open|otel|override|pcre|perl|port|post|postpone|quic|read|real|"
    r"recursive|referer|request|reset|scgi|secure|send|sendfile|server_name|source|split|ssl|sub|subrequest|thread|"
    r"timer|underscores|uninitialized|uwsgi|valid|working|xslt)_|"
    r"charset|directio|error_page|expires|gunzip|internal|mirror|resolver|rewrite|satisfy|ssl$|userid"
)


class NginxDirective(NamedTuple):
    words: tuple[str, ...]
    place: str  # file and line
    block: tuple[NginxDirective, ...] = ()
    has_block: bool = False


Block = tuple[NginxDirective, ...]


def read_config(files: FileSystem, main: str) -> Block:
    """The directives, with those of included files. The ``include`` of a missing file stays. Raises UsageError."""
    read: list[str] = []

    def expanded(block: Block, depth: int) -> Iterator[NginxDirective]:
        for each in block:
            if depth > MAX_DEPTH or len(read) > MAX_FILES:
                raise UsageError(f"this many nested blocks or included files are not simulated in {each.place}")
            if each.words[0] != "include" or len(each.words) != 2:
                yield each._replace(block=(*expanded(each.block, depth + 1),)) if each.block else each
                continue
            folder, name = split(path := join("/etc/nginx", each.words[1]))
            names = [one for one in files.entries(folder) if one[0] != "."] if "*" in name else [name]
            for file in (join(folder, one) for one in names if fnmatchcase(one, name)):
                read.append(file)
                if (text := files.read(file)) is not None:
                    yield from expanded(_parse(text, file), depth + 1)
                elif not _SHIPPED.fullmatch(path):
                    yield each._replace(words=("include", path))

    return (*expanded((NginxDirective(("include", main), ""),), 0),)


@lru_cache(maxsize=64)
def _parse(text: str, path: str) -> Block:
    stack, words, line = [(NginxDirective((), ""), list[NginxDirective]())], list[str](), 1
    for found in _TOKEN.finditer(text):
        sign, line = found[1], line + found[0].count("\n")
        if not sign:
            words += [each for each in found.groups() if each is not None]
            continue
        if (sign == "}") == bool(words) or (sign == "}" and len(stack) == 1):
            raise UsageError(f'unexpected "{sign}" in {path}:{line}')
        directive, words = NginxDirective(tuple(words), f"{path}:{line}", has_block=sign == "{"), []
        if sign == "}":
            head, block = stack.pop()
            directive = head._replace(block=tuple(block) if head.words[0] in _BLOCKS else ())
        if sign == "{":
            stack.append((directive, []))
        else:
            stack[-1][1].append(directive)
    if words or len(stack) > 1:
        raise UsageError("unexpected end of file, expecting " + '";" or ' * bool(words) + f'"}}" in {path}:{line}')
    return tuple(stack[0][1])


def not_simulated(block: Block, *, is_known: bool, outer: str = "") -> Iterator[str]:
    """What has no effect here. Raises UsageError. An image that is not known may have more files and modules."""
    for each in block:
        name, shown = each.words[0], " ".join(each.words)
        is_followed = name in _COUNTS or name in _PLACES or _QUIET.fullmatch(name) is not None
        if problem := _problem(each, outer, is_real=is_followed or _REAL.match(name) is not None or not is_known):
            raise UsageError(f"{problem} in {each.place}")
        if name == "include" and is_known:
            raise UsageError(f'open() "{each.words[1]}" failed (2: {MISSING}) in {each.place}'.removesuffix(" in "))
        if re.match(r"include|location [~@]|listen (127\.|localhost|\[::1]|unix:)|return (444|\D)|gzip on", shown) or (
            name in ("return", "add_header", "proxy_pass", "root", "alias") and "$" in shown
        ) or (name == "listen" and "proxy_protocol" in each.words) or (
            name == outer == "location"
        ) or (outer == "upstream" and name == "server" and each is not block[0]):
            yield shown
        elif not is_followed or name in ("stream", "auth_basic", "proxy_set_header", "default_type"):
            yield name
        yield from not_simulated(each.block, is_known=is_known, outer=name)


def _problem(directive: NginxDirective, outer: str, *, is_real: bool) -> str:
    name, *rest = directive.words
    opens = name in (*_BLOCKS, "stream") and outer != "upstream"
    if not is_real:
        return f'unknown directive "{name}"'
    if outer not in _PLACES.get(name, (outer,)):
        return f'"{name}" directive is not allowed here'
    if directive.has_block != opens and (name in _COUNTS or name in _PLACES or name == "index"):
        return f'directive "{name}" ' + ('has no opening "{"' if opens else 'is not terminated by ";"')
    if len(rest) not in _COUNTS.get(name, (len(rest),)) or (name in _PLACES and not rest and not opens):
        return f'invalid number of arguments in "{name}" directive'
    if name == "ssl_protocols":
        return next((f'invalid value "{word}"' for word in rest if word.lower() not in PROTOCOLS), "")
    if name == "listen" and (port := _PORT.fullmatch(rest[0])) and not 0 < int(port[1][:6] or 0) < 65536:
        return f'invalid port in "{rest[0]}" of the "listen" directive'
    wrong = [word for word in rest[1:] if name == "listen" and not _LISTEN.fullmatch(word)]
    return f'invalid parameter "{wrong[0]}"' if wrong else ""
