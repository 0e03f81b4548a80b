"""curl; texts and exit codes are those of curl 8.5. It shows no progress meter."""

from __future__ import annotations

import math
import re
from base64 import b64encode
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import replace
from itertools import product, zip_longest
from urllib.parse import quote_plus

from orrery.client.tls import TlsError
from orrery.kernel import SECOND, ConnectionRefused, ConnectionReset, RpcError, TimeoutExpired, Unreachable, sleep
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.ip_families import canonical, with_port
from orrery.userland import http_client as http
from orrery.userland.http_client import FORM, HttpAnswer, HttpTarget, header_of, parse
from orrery.userland.network import TIMED_OUT, connect_error
from orrery.userland.options import UsageError
from orrery.userland.resolver import Unresolved, is_address
from orrery.userland.tools.network import tls_options
from orrery.userland.tools.network.client import NetCall, client, family_asked, span_ns

MAX_URLS = 1000  # of one pattern
_MAX_REDIRECTS = 50
_GLOB = re.compile(r"(\{[^{}]*\}|\[[^\[\]:]+\]|\[\w+-\w+:[0-9]+\])")
_RANGE = re.compile(r"\[([0-9]{1,9})-([0-9]{1,9})\]")
_VARIABLE = re.compile(r"%\{(\w+)\}")
_BODIES = ("data", "data-raw", "data-binary", "data-urlencode", "json")
_TRANSIENT = (408, 429, 500, 502, 503, 504)
_NOT_CONNECTED = "Failed to connect to {host} port {port} after {ms} ms: Couldn't connect to server"
_FAILURES: dict[type[RpcError], tuple[int, str]] = {
    Unresolved: (6, "Could not resolve host: {host}"),
    ConnectionRefused: (7, _NOT_CONNECTED),
    http.NotHttp: (1, "Received HTTP/0.9 when not allowed"),
    http.NotTls: (35, "OpenSSL/3.0.13: error:0A00010B:SSL routines::wrong version number"),
    http.SelfSigned: (60, "SSL certificate problem: self-signed certificate in certificate chain"),
    http.UnknownAuthority: (60, "SSL certificate problem: unable to get local issuer certificate"),
    http.NoReply: (52, "Empty reply from server"),
    ConnectionReset: (56, "Recv failure: Connection reset by peer"),
}


@client(
    "--ipv4|-4 --ipv6|-6 -s|--silent -S|--show-error -v|--verbose -i|--include -I|--head -f|--fail --fail-with-body "
    "-L|--location -m|--max-time= --connect-timeout= -X|--request= -H|--header= -A|--user-agent= -u|--user= -d|--data= "
    "--data-raw= --data-binary= --data-urlencode= --json= -G|--get -o|--output= -O|--remote-name -D|--dump-header= "
    "-w|--write-out= -g|--globoff --url= --resolve= --retry= --retry-delay= --retry-connrefused --retry-all-errors "
    f"-V|--version {tls_options.OPTIONS}",
    harmless="-q|--disable -N|--no-buffer --no-progress-meter --compressed --noproxy=", status=2,
    diagnostics="--trace= --trace-ascii= --trace-time -#|--progress-bar",
)
async def curl(call: NetCall) -> int:
    given = call.given
    if "version" in given:
        version = call.shell.context.image.version_of("curl")
        call.io.out(f"curl {version} (x86_64-pc-linux-gnu) libcurl/{version} OpenSSL/3.0.13\nProtocols: http https\n")
        return 0
    if given.last("tls-max", "default") not in ("default", "1.0", "1.1", "1.2", "1.3"):
        raise UsageError("option --tls-max: is badly used here")
    if not (patterns := [*given.rest, *given.all("url")]):
        raise UsageError("(2) no URL specified")
    outputs = [value if name == "output" else None for name, value in given.order if name in ("output", "remote-name")]
    parts = [await _data(call, name, value) for name, value in given.order if name in _BODIES]
    body, code = "&".join(parts) if parts else None, 0
    for pattern, output in zip_longest(patterns, outputs[: len(patterns)], fillvalue="-"):
        urls = [str(pattern)] if "globoff" in given else _expanded(str(pattern))
        if not urls:
            return _Transfer(call, "", output).fail(3, f"bad range in URL: {pattern}")
        for url in urls:
            code = await _with_retries(call, url, body, output)
    return code


async def _data(call: NetCall, option: str, value: str) -> str:
    """One part of the body. Raises UsageError."""
    if option == "data-urlencode":
        name, equals, text = value.partition("=")
        if "@" in name:
            raise UsageError("--data-urlencode from a file is not simulated")
        return f"{name}={quote_plus(bytes_of(text))}".removeprefix("=") if equals else quote_plus(bytes_of(name))
    if option == "data-raw" or not value.startswith("@"):
        return value
    read = await call.io.stdin.rest() if value == "@-" else call.read(value[1:])
    if read is None:
        raise UsageError(f"Failed to open {value[1:]}")
    return re.sub("[\r\n]", "", read) if option == "data" else read


def _expanded(pattern: str) -> list[str]:
    """The URLs of a pattern with ``[1-8]`` or ``{a,b}``; none if a range is wrong. Raises UsageError."""
    choices = list[Sequence[object]]()
    for place, part in enumerate(_GLOB.split(pattern)):
        if place % 2 and re.fullmatch(r"\[([a-zA-Z]-[a-zA-Z]|0[0-9]+-[0-9]+|.*:.*)\]", part):
            raise UsageError(f"the range {part} is not simulated; use one like [1-8]")
        if place % 2 and part[0] == "[":
            choices.append(range(int(ends[1]), int(ends[2]) + 1) if (ends := _RANGE.fullmatch(part)) else ())
        else:
            choices.append(part[1:-1].split(",") if place % 2 else [part])
    count = math.prod(map(len, choices))
    if count > MAX_URLS:
        raise UsageError(f"the simulation accepts at most {MAX_URLS} URLs from one pattern; use a shorter range")
    return ["".join(map(str, parts)) for parts in product(*choices)] if count else []


async def _with_retries(call: NetCall, url: str, body: str | None, output: str | None) -> int:
    given = call.given
    left, fixed_ns, wait_ns = given.number("retry", 0), span_ns(given, "retry-delay"), SECOND
    while True:
        transfer = _Transfer(call, url, output)
        code = await transfer.run(body)
        problem = (
            ": timeout" if code in (6, 28) else ": connection refused" if code == 7 and "retry-connrefused" in given
            else ": HTTP error" if code in (0, 22) and transfer.answer.code in _TRANSIENT
            else "(retrying all errors)" if code and "retry-all-errors" in given else ""
        )
        if left <= 0 or not problem:
            transfer.write_out(code)
            return code
        wait_ns = fixed_ns or wait_ns
        transfer.warn(f"Problem {problem}. Will retry in {wait_ns // SECOND} seconds. {left} retries left.")
        await sleep(wait_ns)
        left, wait_ns = left - 1, min(2 * wait_ns, 600 * SECOND)


class _Transfer:
    """One try to download a URL, with its redirects. ``output`` None: to a file with the name in the URL."""

    def __init__(self, call: NetCall, url: str, output: str | None) -> None:
        self.answer = HttpAnswer(0, "")
        self._call, self._given, self._url, self._output = call, call.given, url, output
        self._begin_ns = call.now_ns
        self._times = dict.fromkeys(("namelookup", "connect", "starttransfer"), 0)
        self._ip, self._heads = "", list[str]()
        if unknown := [name for name in _VARIABLE.findall(call.given.last("write-out")) if name not in self._values(0)]:
            raise UsageError(f"%{{{unknown[0]}}} is unknown or not simulated; -w supports: {' '.join(self._values(0))}")

    @property
    def _spent_ns(self) -> int:
        return self._call.now_ns - self._begin_ns

    async def run(self, body: str | None) -> int:
        """Returns the exit code."""
        given, wanted = self._given, None
        if "get" in given and body is not None:
            self._url, body = f"{self._url}{'&' if '?' in self._url else '?'}{body}", None
        try:
            wanted = self._target(body, "")
            path, first = wanted.path.rpartition("/")[2] if self._output is None else self._output, wanted.host
            if not path:
                return self.fail(23, "Failed writing received data to disk/application")
            while (await self._fetch(wanted)).is_redirect and "location" in given:
                if len(self._heads) > _MAX_REDIRECTS:
                    return self.fail(47, f"Maximum ({_MAX_REDIRECTS}) redirects followed")
                self._url, body = self.answer.moved_from(self._url), body if self.answer.code > 303 else None
                wanted = self._target(body, first)
        except (RpcError, TimeoutExpired) as error:
            code, words = self._failure(error)
            host, port = (wanted.host, wanted.port) if wanted is not None else ("", 0)
            return self.fail(code, words.format(host=host, port=port, ms=self._spent_ns // 1_000_000))
        return self._show(path, wanted.method)

    def _target(self, body: str | None, first_host: str) -> HttpTarget:
        """``first_host``: the one before any redirects; only it gets the credentials. Raises CurlFailure."""
        given = self._given
        try:
            url = parse(self._url)
        except ValueError:
            raise tls_options.CurlFailure(3, "URL rejected: Malformed input to a URL function") from None
        self._url = url._replace(path=url.path or "/").geturl()
        headers = {"accept": "application/json" if "json" in given else "*/*"}
        if login := given.last("user") or url.netloc.rpartition("@")[0]:
            headers["authorization"] = f"Basic {b64encode(bytes_of(login)).decode()}"
        if body is not None:
            headers["content-type"] = "application/json" if "json" in given else FORM
        headers |= map(header_of, given.all("header"))
        private = ("authorization", "cookie", "host") if first_host not in ("", url.hostname) else ()
        method = given.last("request") or ("HEAD" if "head" in given else "GET" if body is None else "POST")
        agent = f"curl/{self._call.shell.context.image.version_of('curl')}"
        wanted = HttpTarget(
            url, method, given.last("user-agent", agent), body=body or "", family=family_asked(given),
            headers={name: value for name, value in headers.items() if value and name not in private},
        )
        for entry in given.all("resolve"):
            host, port, ip = (*entry.split(":", 2), "", "")[:3]
            if not is_address(ip.strip("[]")):
                raise tls_options.CurlFailure(49, f"Couldn't parse CURLOPT_RESOLVE entry '{entry}'")
            if host in (wanted.host, "*") and port == str(wanted.port):
                wanted = replace(wanted, address=canonical(ip.strip("[]")))
        return tls_options.secured(wanted, given, self._call.read)

    async def _fetch(self, wanted: HttpTarget) -> HttpAnswer:
        process, self._ip, self._times["connect"] = self._call.sockets.process, "", 0

        def trying(ip: str) -> None:
            self._ip, self._times["namelookup"] = ip, self._spent_ns
            self._verbose("*", [f"  Trying {with_port(ip, wanted.port)}..."])

        def connected(ip: str) -> None:
            self._times["connect"] = self._spent_ns or 1
            connecting.close()
            self._verbose("*", [f"Connected to {wanted.host} ({ip}) port {wanted.port}"])
            self._verbose(">", [f"{line}\r" for line in (*wanted.head, "")])

        with ExitStack() as whole, ExitStack() as connecting:
            if limit_ns := span_ns(self._given, "max-time"):
                whole.enter_context(process.timeout(max(1, limit_ns - self._spent_ns)))
            if limit_ns := span_ns(self._given, "connect-timeout"):
                connecting.enter_context(process.timeout(limit_ns))
            self.answer = await self._call.fetch(wanted, trying, connected)
        self._times["starttransfer"] = self._spent_ns
        self._heads.append("".join(f"{line}\r\n" for line in (*self.answer.head, "")))
        self._verbose("<", self._heads[-1].split("\n")[:-1])
        return self.answer

    def _failure(self, error: BaseException) -> tuple[int, str]:
        """The exit code, and the pattern of the message."""
        if isinstance(error, TimeoutExpired):
            if self._times["connect"]:
                return 28, "Operation timed out after {ms} milliseconds with 0 bytes received"
            return 28, f"{'Connection' if self._ip else 'Resolving'} timed out after {{ms}} milliseconds"
        if isinstance(error, Unreachable):
            return 28 if connect_error(error) == TIMED_OUT else 7, _NOT_CONNECTED
        if isinstance(error, TlsError):
            return tls_options.failure(error)
        other = 56, tls_options.escaped(error)
        return next((pair for kind, pair in _FAILURES.items() if isinstance(error, kind)), other)

    # -- what is shown

    def fail(self, code: int, words: str) -> int:
        if "silent" not in self._given or "show-error" in self._given:
            self._call.io.err(f"curl: ({code}) {words}\n")
        return code

    def warn(self, words: str) -> None:
        if "silent" not in self._given:
            self._call.io.err(f"Warning: {words}\n")

    def _verbose(self, sign: str, lines: Sequence[str]) -> None:
        if "verbose" in self._given:
            self._call.io.err("".join(f"{sign} {line}\n" for line in lines))

    def _show(self, path: str, method: str) -> int:
        given, heads = self._given, "".join(self._heads)
        has_failed = self.answer.code >= 400 and ("fail" in given or "fail-with-body" in given)
        if method == "HEAD" or (has_failed and "fail" in given):
            self.answer = replace(self.answer, text="")
        text = heads * ("include" in given or "head" in given) + self.answer.text
        for name, content in ((given.last("dump-header"), heads), (path if text or not has_failed else "", text)):
            if name and (problem := self._call.write(name, content)):
                self.warn(f"Failed to open the file {name}: {problem}")
                return self.fail(23, "Failure writing output to destination")
        return self.fail(22, f"The requested URL returned error: {self.answer.code}") if has_failed else 0

    def _values(self, code: int) -> dict[str, object]:
        answer, times = self.answer, {**self._times, "total": self._spent_ns}
        return {
            "http_code": f"{answer.code:03}", "response_code": f"{answer.code:03}", "exitcode": code,
            "remote_ip": self._ip, "size_download": len(bytes_of(answer.text)), "url_effective": self._url,
            "num_redirects": max(0, len(self._heads) - 1),
            "redirect_url": answer.moved_from(self._url) if answer.is_redirect else "",
            **{f"time_{name}": f"{spent_ns / SECOND:.6f}" for name, spent_ns in times.items()},
        }

    def write_out(self, code: int) -> None:
        if text := self._given.last("write-out").replace("\\n", "\n").replace("\\t", "\t").replace("\\r", "\r"):
            self._call.io.out(_VARIABLE.sub(lambda found: str(self._values(code)[found[1]]), text))
