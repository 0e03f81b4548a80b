"""curl with its common options; texts and exit codes are those of curl 8.5."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import replace
from getopt import GetoptError, gnu_getopt

from orrery.client.tls import TlsError
from orrery.kernel import SECOND, ConnectionRefused, ConnectionReset, RpcError, TimeoutExpired, Unreachable, timeout
from orrery.machinery.ip_families import canonical, with_port
from orrery.node.traffic import tls_options
from orrery.node.traffic.connection import NO_NETWORK
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.outcomes import reported
from orrery.userland.http_client import (
    HttpAnswer,
    HttpTarget,
    NoReply,
    NotHttp,
    NotTls,
    SelfSigned,
    UnknownAuthority,
    header_of,
    parse,
)
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import Unresolved, family_asked

AGENT = "curl/8.5.0"
_SHORT = "46gksSviIfLOm:H:X:o:w:E:d:"
_LONG = {
    "insecure": "-k", "silent": "-s", "show-error": "-S", "verbose": "-v", "include": "-i", "head": "-I", "fail": "-f",
    "location": "-L", "max-time=": "-m", "header=": "-H", "request=": "-X", "output=": "-o", "remote-name": "-O",
    "write-out=": "-w", "ipv4": "-4", "ipv6": "-6", "globoff": "-g",
    "data=": "-d", "data-raw=": "-d", "data-binary=": "-d", "json=": "--json", "resolve=": "--resolve",
    "cert=": "-E", "cacert=": "--cacert", "key=": "--key",
    "connect-timeout=": "--connect-timeout", **tls_options.LONG,
}
_HELP = "curl: try 'curl --help' or 'curl --manual' for more information\n"
MAX_RANGE = 1000
_RANGE = re.compile(r"\[(\d{1,9})-(\d{1,9})\]")
_VARIABLE = re.compile(r"%\{(\w+)\}")

# Exit codes and messages for failed requests.
_FAILURES: dict[type[RpcError], tuple[int, str]] = {
    Unresolved: (6, "Could not resolve host: {host}"),
    ConnectionRefused: (7, "Failed to connect to {host} port {port} after {ms} ms: Couldn't connect to server"),
    NotHttp: (1, "Received HTTP/0.9 when not allowed"),
    NotTls: (35, "OpenSSL/3.0.13: error:0A00010B:SSL routines::wrong version number"),
    SelfSigned: (60, "SSL certificate problem: self-signed certificate in certificate chain"),
    UnknownAuthority: (60, "SSL certificate problem: unable to get local issuer certificate"),
    NoReply: (52, "Empty reply from server"),
    ConnectionReset: (56, "Recv failure: Connection reset by peer"),
}


class _Options:
    """The options of a curl command. Raises GetoptError."""

    def __init__(self, arguments: tuple[str, ...]) -> None:
        found, self.urls = gnu_getopt(list(arguments), _SHORT, list(_LONG))
        names = {f"--{long.rstrip('=')}": short for long, short in _LONG.items()}
        self._values = {names.get(name, name): value for name, value in found}
        kind = {"content-type": "application/json"} if "--json" in self._values else {}
        self.headers = kind | dict(header_of(value) for name, value in found if names.get(name, name) == "-H")
        self.addresses = {
            f"{host}:{port}": canonical(ip.strip("[]")) for name, value in found if name == "--resolve"
            for host, port, ip in [(*value.split(":", 2), "", "")[:3]]
        }

    def __contains__(self, name: object) -> bool:
        return name in self._values

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def get(self, name: str, otherwise: str = "") -> str:
        return self._values.get(name, otherwise)

    def span_ns(self, name: str) -> int | None:
        """Raises GetoptError if it is not a number."""
        value = self.get(name)
        try:
            return int(float(value) * SECOND) if value else None
        except ValueError:
            raise GetoptError(f"option {name}: expected a proper numerical parameter", name) from None


def curl(network: PodNetwork) -> Command:
    """The command, on the machines and in the Pods of one network."""

    async def run(execution: Execution) -> int:
        try:
            options = _Options(execution.arguments)
            limit_ns = options.span_ns("-m")
            connect_ns = options.span_ns("--connect-timeout")
        except GetoptError as error:
            execution.stderr(f"curl: {error.msg.replace('not recognized', 'is unknown')}\n{_HELP}")
            return 2
        if not options.urls:
            execution.stderr(f"curl: (2) no URL specified\n{_HELP}")
            return 2
        code = 0
        for url in [each for given in options.urls for each in ([given] if "-g" in options else _expanded(given))]:
            code = await _Transfer(network, execution, options).run(url, limit_ns, connect_ns)
        return code

    return run


def _expanded(url: str) -> list[str]:
    """A URL for each number of a range such as ``[1-8]``."""
    found = _RANGE.search(url)
    if found is None:
        return [url]
    numbers = range(int(found[1]), min(int(found[2]), int(found[1]) + MAX_RANGE) + 1)
    return [each for number in numbers for each in _expanded(f"{url[:found.start()]}{number}{url[found.end():]}")]


class _Transfer:
    """The download of one URL."""

    def __init__(self, network: PodNetwork, execution: Execution, options: _Options) -> None:
        self._network = network
        self._execution = execution
        self._options = options
        self._begin_ns = execution.process.now_ns
        self._ip = ""
        self._connected = False
        self._connecting: timeout | None = None  # runs until there is a connection

    @property
    def _ms(self) -> int:
        return (self._execution.process.now_ns - self._begin_ns) // 1_000_000

    async def run(self, text: str, limit_ns: int | None, connect_ns: int | None, redirects: int = 50) -> int:
        options, process = self._options, self._execution.process
        try:
            url = parse(text)
        except ValueError:
            return self._fail(3, "URL rejected: Malformed input to a URL function")
        method = options.get("-X", "HEAD" if "-I" in options else "POST" if {"-d", "--json"} & {*options} else "GET")
        wanted = HttpTarget(
            url, method, AGENT, trusting="-k" in options or "--cacert" in options,
            headers=options.headers, body=options.get("-d") or options.get("--json"), family=family_asked(options),
        )
        wanted = replace(wanted, address=options.addresses.get(f"{wanted.host}:{wanted.port}", ""))
        try:
            if url.scheme == "https":
                trusted, certificate = tls_options.certificates(options.get, self._execution.read)
                wanted = replace(wanted, trusted="" if "-k" in options else trusted, certificate=certificate)
            hello = tls_options.client_hello(options.get, options.__contains__, wanted.host)
            wanted = replace(wanted, hello=hello, checks_name="-k" not in options)
            with reported(self._execution, wanted) as attempt, ExitStack() as guards:
                if limit_ns is not None:
                    guards.enter_context(process.timeout(limit_ns))
                if connect_ns is not None:
                    self._connecting = guards.enter_context(process.timeout(connect_ns))
                answer = await fetch(
                    self._network, self._execution, wanted, trying=lambda ip: self._try(ip, wanted),
                    connected=lambda ip: self._connect(ip, wanted),
                )
                attempt.code = answer.code
        except TimeoutExpired:
            return self._too_late()
        except Unreachable as error:
            code = 7 if "no route" in str(error) or str(error) == NO_NETWORK else 28
            return self._fail(code, _FAILURES[ConnectionRefused][1], wanted)
        except TlsError as error:
            return self._fail(*tls_options.failure(error), wanted)
        except RpcError as error:
            code, words = next((pair for kind, pair in _FAILURES.items() if isinstance(error, kind)), (56, str(error)))
            return self._fail(code, words, wanted)
        if answer.location and "-L" in options and redirects:
            return await self.run(answer.location, limit_ns, connect_ns, redirects - 1)
        return self._show(answer, wanted)

    def _too_late(self) -> int:
        if self._connected:
            return self._fail(28, f"Operation timed out after {self._ms} milliseconds with 0 bytes received")
        return self._fail(28, f"{'Connection' if self._ip else 'Resolving'} timed out after {self._ms} milliseconds")

    def _fail(self, code: int, words: str, wanted: HttpTarget | None = None) -> int:
        if "-s" not in self._options or "-S" in self._options:
            host, port = (wanted.host, wanted.port) if wanted is not None else ("", 0)
            self._execution.stderr(f"curl: ({code}) {words.format(host=host, port=port, ms=self._ms)}\n")
        self._write_out("000")
        return code

    # -- what is shown

    def _try(self, ip: str, wanted: HttpTarget) -> None:
        self._ip = ip
        self._print_verbose(f"*   Trying {with_port(ip, wanted.port)}...")

    def _connect(self, ip: str, wanted: HttpTarget) -> None:
        self._connected = True
        if self._connecting is not None:
            self._connecting.over = True
        self._print_verbose(f"* Connected to {wanted.host} ({ip}) port {wanted.port}")
        self._print_verbose(
            f"> {wanted.method} {wanted.path} HTTP/1.1\n> Host: {wanted.headers.get('host') or wanted.url.netloc}\n> "
            f"User-Agent: {AGENT}\n> "
        )

    def _print_verbose(self, text: str) -> None:
        if "-v" in self._options:
            self._execution.stderr(f"{text}\n")

    def _show(self, answer: HttpAnswer, wanted: HttpTarget) -> int:
        options, out = self._options, self._execution.stdout
        head = _head(answer)
        self._print_verbose("".join(f"< {line}\n" for line in head) + "< ")
        if "-f" in options and answer.code >= 400:
            return self._fail(22, f"The requested URL returned error: {answer.code}")
        path = options.get("-o") or (wanted.path.rpartition("/")[2] if "-O" in options else "")
        if path not in ("", "/dev/null") and self._execution.write(path, answer.text):
            return self._fail(23, "Failure writing output to destination")
        if not path:
            if "-i" in options or "-I" in options:
                out("".join(f"{line}\n" for line in head) + "\n")
            if wanted.method != "HEAD":
                out(answer.text)
        self._write_out(f"{answer.code:03d}", len(answer.text))
        return 0

    def _write_out(self, code: str, size: int = 0) -> None:
        values = {
            "http_code": code, "response_code": code, "remote_ip": self._ip, "size_download": str(size),
            "time_total": f"{(self._execution.process.now_ns - self._begin_ns) / SECOND:.6f}",
        }
        text = self._options.get("-w").replace("\\n", "\n").replace("\\t", "\t")
        if text:
            self._execution.stdout(_VARIABLE.sub(lambda found: values.get(found[1], ""), text))


def _head(answer: HttpAnswer) -> list[str]:
    status = f"HTTP/{answer.version} {answer.code} {'' if answer.version == '2' else answer.reason}"
    server = [f"Server: {answer.server}"] if answer.server else []
    location = [f"Location: {answer.location}"] if answer.location else []
    written = str.lower if answer.version == "2" else str.title
    further = [f"{written(name)}: {value}" for name, value in answer.headers.items()]
    return [status, *server, *further, f"Content-Length: {len(answer.text.encode())}", *location]
