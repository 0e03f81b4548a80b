"""wget: that of GNU in the images of Debian, Ubuntu and Fedora, and that of busybox in all others."""

from __future__ import annotations

import re
from dataclasses import replace
from datetime import UTC, datetime
from getopt import GetoptError, gnu_getopt

from orrery.kernel import SECOND, ConnectionRefused, RpcError, TimeoutExpired, Unreachable
from orrery.machinery.ip_families import with_port
from orrery.node.traffic.connection import NO_NETWORK
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.outcomes import reported
from orrery.userland.http_client import HttpAnswer, HttpTarget, NotTls, header_of, parse
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import Unresolved, family_asked

_USAGE = "Usage: wget [-qS] [-O FILE] [-T SEC] [--spider] URL...\n"
_LONG = ["spider", "timeout=", "output-document=", "header=", "post-data=", "no-check-certificate", "quiet"]
_SHORT = {"--timeout": "-T", "--output-document": "-O", "--quiet": "-q"}
_LATE_NS = 900 * SECOND


def wget(network: PodNetwork) -> Command:
    """The command, in the Pods of one network."""

    async def run(execution: Execution) -> int:
        try:
            found, urls = gnu_getopt(list(execution.arguments), "46cqSO:T:U:Y:", _LONG)
            options = {_SHORT.get(name, name): value for name, value in found}
            limit_ns = int(options.get("-T", "0")) * SECOND or _LATE_NS
            body = options.get("--post-data", "")
            method = "HEAD" if "--spider" in options else "POST" if body else "GET"
            headers = dict(header_of(value) for name, value in found if name == "--header")
            wanted = HttpTarget(parse(urls[0]), method, "Wget", trusting=True, headers=headers, body=body)
        except (GetoptError, ValueError, IndexError):
            execution.stderr(_USAGE)
            return 1
        is_gnu = re.search("^ID=(debian|ubuntu|fedora)$", execution.read("/etc/os-release") or "", re.MULTILINE)
        report = (_GnuReport if is_gnu else _Report)(execution, wanted, is_quiet="-q" in options)
        try:
            with reported(execution, wanted) as attempt:
                ip = await address_of(network, execution, wanted.host, family_asked(options))  # -T does not limit it
                with execution.process.timeout(limit_ns):
                    answer = await fetch(network, execution, replace(wanted, address=ip), trying=report.trying)
                attempt.code = answer.code
        except (RpcError, TimeoutExpired) as error:
            return report.failed(error)
        return report.answered(answer) or _keep(execution, answer, options, wanted, report)

    return run


class _Report:
    """What busybox prints. The methods with a result give the exit code."""

    def __init__(self, execution: Execution, wanted: HttpTarget, *, is_quiet: bool) -> None:
        self._execution = execution
        self._wanted = wanted
        self._ip = wanted.host
        self.tell = len if is_quiet else execution.stderr

    def trying(self, ip: str) -> None:
        self._ip = ip
        self.tell(f"Connecting to {self._wanted.host} ({with_port(ip, self._wanted.port)})\n")

    def failed(self, error: BaseException) -> int:
        if isinstance(error, Unresolved):
            text = f"bad address '{self._wanted.url.netloc}'"
        elif isinstance(error, ConnectionRefused | Unreachable):
            text = f"can't connect to remote host ({self._ip}): {_not_connected(error)}"
        elif isinstance(error, TimeoutExpired):
            text = "download timed out"
        else:
            text = "TLS error from peer" if isinstance(error, NotTls) else "error getting response"
        self._execution.stderr(f"wget: {text}\n")
        return 1

    def answered(self, answer: HttpAnswer) -> int:
        if answer.code < 400:
            return 0
        self._execution.stderr(f"wget: server returned error: HTTP/{answer.version} {answer.code} {answer.reason}\n")
        return 1

    def saved(self, path: str, size: int) -> None:
        self.tell(f"saving to '{path}'\n'{path}' saved\n")


class _GnuReport(_Report):
    """What GNU wget prints, without its progress bar. With ``-q`` it does not even print errors."""

    @property
    def _now(self) -> str:
        return f"{datetime.fromtimestamp(self._execution.process.wall_ns() // SECOND, UTC):%Y-%m-%d %H:%M:%S}"

    def _begin(self, result: str) -> None:
        host = self._wanted.host
        self.tell(f"--{self._now}--  {self._wanted.url.scheme}://{self._wanted.url.netloc}{self._wanted.path}\n")
        if result != host:
            self.tell(f"Resolving {host} ({host})... {result}\n")

    def trying(self, ip: str) -> None:
        host = self._wanted.host
        self._begin(ip)
        self.tell(f"Connecting to {ip if ip == host else f'{host} ({host})|{ip}|'}:{self._wanted.port}... ")

    def failed(self, error: BaseException) -> int:
        if isinstance(error, Unresolved):
            why = "Name or service not known" if error.answered else "Temporary failure in name resolution"
            self._begin(f"failed: {why}.")
            self.tell(f"wget: unable to resolve host address '{self._wanted.host}'\n")
        elif isinstance(error, ConnectionRefused | Unreachable | TimeoutExpired):
            self.tell(f"failed: {_not_connected(error)}.\n")
        else:
            why = "Unable to establish SSL connection." if isinstance(error, NotTls) else "No data received."
            self.tell(f"connected.\n{why}\n")
        return 4

    def answered(self, answer: HttpAnswer) -> int:
        self.tell(f"connected.\nHTTP request sent, awaiting response... {answer.code} {answer.reason}\n")
        if answer.code < 400:
            return 0
        self.tell(f"{self._now} ERROR {answer.code}: {answer.reason}.\n\n")
        return 8

    def saved(self, path: str, size: int) -> None:
        self.tell(f"Saving to: '{path}'\n\n{self._now} - '{path}' saved [{size}/{size}]\n\n")


def _not_connected(error: BaseException) -> str:
    if isinstance(error, ConnectionRefused):
        return "Connection refused"
    if str(error) == NO_NETWORK:
        return "Network is unreachable"
    return "No route to host" if "no route" in str(error) else "Connection timed out"


def _keep(
    execution: Execution, answer: HttpAnswer, options: dict[str, str], wanted: HttpTarget, report: _Report
) -> int:
    """Prints or saves the answer."""
    if "--spider" in options:
        report.tell("remote file exists\n")
        return 0
    if options.get("-O") == "-":
        execution.stdout(answer.text)
        return 0
    path = options.get("-O") or wanted.path.rpartition("/")[2] or "index.html"
    exists = "-O" not in options and execution.read(path) is not None
    problem = "File exists" if exists else "" if path == "/dev/null" else execution.write(path, answer.text)
    if problem:
        execution.stderr(f"wget: can't open '{path}': {problem}\n")
        return 1
    report.saved(path, len(answer.text.encode()))
    return 0
