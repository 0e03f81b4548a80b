"""wget as in busybox, the client in the smallest images."""

from __future__ import annotations

from dataclasses import replace
from getopt import GetoptError, gnu_getopt

from orrery.kernel import SECOND, ConnectionRefused, RpcError, TimeoutExpired, Unreachable
from orrery.node.programs import Command, Execution
from orrery.node.traffic.curl import header_of
from orrery.node.traffic.fetch import HttpAnswer, HttpTarget, NotTls, fetch, parse
from orrery.node.traffic.names import Unresolved, address_of
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.outcomes import reported

_USAGE = "Usage: wget [-qS] [-O FILE] [-T SEC] [--spider] URL...\n"
_LONG = ["spider", "timeout=", "output-document=", "header=", "post-data=", "no-check-certificate", "quiet"]
_LATE_NS = 900 * SECOND


def wget(network: PodNetwork) -> Command:
    """The command, in the Pods of one network."""

    async def run(execution: Execution) -> int:
        try:
            found, urls = gnu_getopt(list(execution.arguments), "cqSO:T:U:Y:", _LONG)
            options = {{"--timeout": "-T", "--output-document": "-O"}.get(name, name): value for name, value in found}
            limit_ns = int(options.get("-T", "0")) * SECOND or _LATE_NS
            body = options.get("--post-data", "")
            method = "HEAD" if "--spider" in options else "POST" if body else "GET"
            headers = dict(header_of(value) for name, value in found if name == "--header")
            wanted = HttpTarget(parse(urls[0]), method, "Wget", trusting=True, headers=headers, body=body)
        except (GetoptError, ValueError, IndexError):
            execution.stderr(_USAGE)
            return 1
        tried = [wanted.host]

        def show(ip: str) -> None:
            tried.append(ip)
            if "-q" not in options:
                execution.stderr(f"Connecting to {wanted.host} ({ip}:{wanted.port})\n")

        try:
            with reported(execution, wanted) as attempt:
                ip = await address_of(network, execution, wanted.host)  # -T does not limit the lookup
                with execution.process.timeout(limit_ns):
                    answer = await fetch(network, execution, replace(wanted, address=ip), trying=show)
                attempt.code = answer.code
        except (RpcError, TimeoutExpired) as error:
            execution.stderr(f"wget: {_failure(error, wanted, tried[-1])}\n")
            return 1
        return _show(execution, answer, options, wanted)

    return run


def _failure(error: BaseException, wanted: HttpTarget, ip: str) -> str:
    if isinstance(error, Unresolved):
        return f"bad address '{wanted.url.netloc}'"
    if isinstance(error, ConnectionRefused):
        return f"can't connect to remote host ({ip}): Connection refused"
    if isinstance(error, Unreachable):
        reason = "No route to host" if "no route" in str(error) else "Connection timed out"
        return f"can't connect to remote host ({ip}): {reason}"
    if isinstance(error, TimeoutExpired):
        return "download timed out"
    return "TLS error from peer" if isinstance(error, NotTls) else "error getting response"


def _show(execution: Execution, answer: HttpAnswer, options: dict[str, str], wanted: HttpTarget) -> int:
    if answer.code >= 400:
        execution.stderr(f"wget: server returned error: HTTP/{answer.version} {answer.code} {answer.reason}\n")
        return 1
    if "--spider" in options:
        if "-q" not in options:
            execution.stderr("remote file exists\n")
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
    if "-q" not in options:
        execution.stderr(f"saving to '{path}'\n'{path}' saved\n")
    return 0
