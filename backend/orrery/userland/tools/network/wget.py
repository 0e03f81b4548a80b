"""wget: that of GNU, and that of busybox. Neither shows a progress bar."""

from __future__ import annotations

from contextlib import ExitStack
from itertools import count

from orrery.client.tls import AlertReceived
from orrery.kernel import SECOND, ConnectionRefused, RpcError, TimeoutExpired, Unreachable, sleep
from orrery.machinery.encoding.byte_text import bytes_of
from orrery.machinery.ip_families import with_port
from orrery.machinery.portable import utc_time
from orrery.userland.http_client import FORM, HttpAnswer, HttpTarget, NotTls, UnknownAuthority, header_of, parse
from orrery.userland.network import TIMED_OUT, connect_error
from orrery.userland.options import UsageError
from orrery.userland.resolver import Unresolved
from orrery.userland.tools.network.client import NetCall, client, family_asked, is_applet, span_ns

_NO_HANDSHAKE = (NotTls, AlertReceived)
_MAX_REDIRECTS = 20


@client(
    "-4 -6 -q|--quiet -nv|--no-verbose -S|--server-response -O|--output-document= -P|--directory-prefix= -T|--timeout= "
    "-t|--tries= -U|--user-agent= -c|--continue --spider --header= --post-data= --post-file= --no-check-certificate "
    "--ca-certificate=", harmless="-Y|--proxy= --no-proxy", diagnostics="-d|--debug -v|--verbose",
)
async def wget(call: NetCall) -> int:
    given, kind = call.given, _Busybox if is_applet(call.shell, "wget") else _Gnu
    if not given.rest:
        raise UsageError("missing URL")
    body = call.read(given.last("post-file")) if "post-file" in given else given.last("post-data")
    if body is None:
        raise UsageError(f"can't open '{given.last('post-file')}': No such file or directory")
    download, codes = kind(call), list[int]()
    for url in given.rest:
        codes.append(await download.run(url, body if "post-data" in given or "post-file" in given else None))
        if codes[-1] and kind is _Busybox:
            break
    return min(filter(None, codes), default=0)


class _Busybox:
    """The downloads of one call. The methods that print return the exit code."""

    agent, spider_method = "Wget", "GET"

    def __init__(self, call: NetCall) -> None:
        self._call, self._given = call, call.given
        self._tell = len if "quiet" in call.given else call.io.err
        self._ip, self._is_connected, self._try, self._is_moved = "", False, 1, False
        self._document = ""  # what the file of -O has got so far

    async def run(self, url: str, body: str | None) -> int:
        self._is_moved, path = False, ""
        for _ in range(_MAX_REDIRECTS + 1):
            wanted = self._target(url, body)
            path = path or wanted.path.rpartition("/")[2] or "index.html"
            for self._try in count(1):
                try:
                    answer = await self._fetch(wanted)
                    break
                except (RpcError, TimeoutExpired) as error:
                    if code := self._failed(wanted, error):
                        return code
                await sleep(min(self._try, 10) * SECOND)
            if (code := self._answered(wanted, answer)) or not answer.is_redirect:
                return code or (0 if "spider" in self._given else self._keep(wanted, path, answer.text))
            url, body = answer.moved_from(wanted.shown), body if answer.code > 303 else None
            self._is_moved = "://" not in answer.location  # on the same host
        raise UsageError("too many redirections")

    def _target(self, url: str, body: str | None) -> HttpTarget:
        given, authority = self._given, self._given.last("ca-certificate")
        method = "POST" if body is not None else self.spider_method if "spider" in given else "GET"
        headers = ({} if body is None else {"content-type": FORM}) | dict(map(header_of, given.all("header")))
        checks = "no-check-certificate" not in given and self._can_check()
        try:
            return HttpTarget(
                parse(url), method, given.last("user-agent", self.agent), trusting=not checks or bool(authority),
                headers=headers, body=body or "", family=family_asked(given),
                trusted=(self._call.read(authority) or "none") if checks and authority else "",
            )
        except ValueError:
            raise UsageError(f"not an http or https url: {url}") from None

    async def _fetch(self, wanted: HttpTarget) -> HttpAnswer:
        limit_ns, self._is_connected = span_ns(self._given, "timeout", 900), False

        def trying(ip: str) -> None:
            guards.enter_context(self._call.sockets.process.timeout(limit_ns))
            self._ip = ip
            self._trying(wanted)

        with ExitStack() as guards:
            return await self._call.fetch(wanted, trying, self._connected)

    def _keep(self, wanted: HttpTarget, name: str, text: str) -> int:
        given, files, size = self._given, self._call.shell.context.files, len(bytes_of(text))
        path = given.last("output-document") or f"{given.last('directory-prefix', '.')}/{name}".removeprefix("./")
        exists = files.exists(self._call.shell.path(path)) and not path.startswith("/dev/")
        if exists and "continue" in given:
            raise UsageError(f"resuming a download is not simulated; remove '{path}' first")
        if "output-document" not in given:
            path = self._other_name(path) if exists else path
        elif path != "-" and not path.startswith("/dev/"):
            text = self._document = self._document + text
        return self._save(wanted, path, text, size)

    def _can_check(self) -> bool:
        """Alpine adds a TLS client to busybox that checks certificates."""
        return self._call.shell.context.image.distribution == "alpine"

    def _other_name(self, path: str) -> str:
        raise UsageError(f"can't open '{path}': File exists")

    def _trying(self, wanted: HttpTarget) -> None:
        if not self._is_moved:
            self._tell(f"Connecting to {wanted.url.netloc} ({with_port(self._ip, wanted.port)})\n")

    def _connected(self, ip: str) -> None:
        self._is_connected = True

    def _failed(self, wanted: HttpTarget, error: BaseException) -> int:
        """0: it tries again."""
        if isinstance(error, Unresolved):
            raise UsageError(f"bad address '{wanted.url.netloc}'")
        if isinstance(error, ConnectionRefused | Unreachable):
            raise UsageError(f"can't connect to remote host ({self._ip}): {connect_error(error)}")
        if isinstance(error, UnknownAuthority):
            self._call.io.err("ssl_client: certificate verify failed\n")
        text = "TLS error from peer" if isinstance(error, _NO_HANDSHAKE) else "error getting response"
        raise UsageError("download timed out" if isinstance(error, TimeoutExpired) else text)

    def _answered(self, wanted: HttpTarget, answer: HttpAnswer) -> int:
        if "server-response" in self._given:
            lines = answer.head[:1] if answer.code >= 400 else [*answer.head, *[""] * (not answer.is_redirect)]
            self._call.io.err("".join(f"  {line}\n" for line in lines))
        if answer.code >= 400:
            raise UsageError(f"server returned error: HTTP/1.1 {answer.code} {answer.reason}")
        if "spider" in self._given and not answer.is_redirect:
            self._tell("remote file exists\n")
        return 0

    def _save(self, wanted: HttpTarget, path: str, text: str, size: int) -> int:
        self._tell("writing to stdout\n" * (path == "-"))
        if problem := self._call.write(path, text):
            raise UsageError(f"can't open '{path}': {problem}")
        self._tell("written to stdout\n" if path == "-" else f"saving to '{path}'\n'{path}' saved\n")
        return 0


class _Gnu(_Busybox):
    """With ``-q`` it does not even print errors, and with ``-nv`` only those and a line for each file."""

    agent, spider_method = "Wget/1.21.3", "HEAD"

    def __init__(self, call: NetCall) -> None:
        super().__init__(call)
        self._is_brief = "no-verbose" in call.given
        self._explain = len if self._is_brief else self._tell

    @property
    def _now(self) -> str:
        return f"{utc_time(self._call.shell.context.wall_ns() // SECOND):%Y-%m-%d %H:%M:%S}"

    def _can_check(self) -> bool:
        return True

    def _other_name(self, path: str) -> str:
        return next(name for number in count(1) if self._call.read(name := f"{path}.{number}") is None)

    def _begin(self, wanted: HttpTarget) -> None:
        self._explain("Spider mode enabled. Check if remote file exists.\n" * ("spider" in self._given))
        self._explain(f"--{self._now}--  {f'(try:{self._try:2})  ' * (self._try > 1)}{wanted.shown}\n")

    def _trying(self, wanted: HttpTarget) -> None:
        host, ip = wanted.host, self._ip
        self._begin(wanted)
        self._explain(f"Resolving {host} ({host})... {ip}\n" * (ip != host and self._try == 1 and not self._is_moved))
        self._explain(f"Connecting to {ip if ip == host else f'{host} ({host})|{ip}|'}:{wanted.port}... ")

    def _failed(self, wanted: HttpTarget, error: BaseException) -> int:
        if isinstance(error, Unresolved):
            why = "Name or service not known" if error.answered else "Temporary failure in name resolution"
            self._begin(wanted)
            self._explain(f"Resolving {wanted.host} ({wanted.host})... failed: {why}.\n")
            self._tell(f"wget: unable to resolve host address '{wanted.host}'\n")
            return 4
        if isinstance(error, (UnknownAuthority, *_NO_HANDSHAKE)):
            self._explain("connected.\n")
            self._tell("Unable to establish SSL connection.\n" if isinstance(error, _NO_HANDSHAKE) else
                       f"ERROR: The certificate of '{wanted.host}' is not trusted.\n")
            return 4 if isinstance(error, _NO_HANDSHAKE) else 5
        if not self._is_connected:
            self._tell(f"failed: {connect_error(error)}.\n")
            if connect_error(error) != TIMED_OUT:
                return 4
        else:
            self._explain("connected.\nHTTP request sent, awaiting response... ")
            is_late = isinstance(error, TimeoutExpired)
            self._tell(f"Read error ({TIMED_OUT}) in headers.\n" if is_late else "No data received.\n")
        is_last = self._try == self._given.number("tries", 20)
        self._explain("Giving up.\n\n" if is_last else "Retrying.\n\n")
        return 4 * is_last

    def _answered(self, wanted: HttpTarget, answer: HttpAnswer) -> int:
        given, status = self._given, f"{answer.code} {answer.reason}"
        shows_head = "server-response" in given
        self._explain(f"connected.\nHTTP request sent, awaiting response... {'' if shows_head else status}\n")
        if shows_head:
            self._call.io.err("".join(f"  {line}\n" for line in answer.head))
        if answer.code >= 400:
            self._tell(f"{wanted.shown}:\n" * self._is_brief)
            self._tell("Remote file does not exist -- broken link!!!\n" if "spider" in given else
                       f"{self._now} ERROR {answer.code}: {answer.reason}.\n")
            self._explain("\n")
            return 8
        size = len(bytes_of(answer.text))
        self._explain(f"Location: {answer.location} [following]\n" if answer.is_redirect else f"Length: {size}\n")
        if "spider" in given and not answer.is_redirect:
            self._tell(f"{self._now} URL: {wanted.shown} {status}\n" if self._is_brief else "Remote file exists.\n\n")
        return 0

    def _save(self, wanted: HttpTarget, path: str, text: str, size: int) -> int:
        self._explain(f"Saving to: '{'STDOUT' if path == '-' else path}'\n")
        if problem := self._call.write(path, text):
            self._call.io.err(f"{path}: {problem}\n")
            return 1 if "output-document" in self._given else 3
        done = "written to stdout" if path == "-" else f"'{path}' saved"
        self._tell(f'{self._now} URL:{wanted.shown} [{size}/{size}] -> "{path}" [1]\n' if self._is_brief else
                   f"\n{self._now} - {done} [{size}/{size}]\n\n")
        return 0
