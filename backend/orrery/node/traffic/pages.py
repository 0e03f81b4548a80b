"""HTTP answers of containers, as their images give them."""

from __future__ import annotations

from dataclasses import replace
from http import HTTPStatus

from orrery.node.containerd.running import Running
from orrery.userland.http import CALLS, NOT_HTTP, QUERY, SCRIPT, HttpPage, Request
from orrery.userland.web_files import status_text

_TLS_FLAGS = ("--tls-cert-file", "--auto-generate-certificates")


def page(running: Running, port: int, request: Request) -> HttpPage | None:
    """The answer of a container; None: it closes the connection without one."""
    answer = _answer(running, port, request)
    if answer is not None and not answer.asks:
        _report(running, request, answer)
    if answer is not None and running.ignores:
        answer = replace(answer, note=f"[orrery] {running.launch.pod}: {running.ignores}\n{answer.note}")
    return encrypted(running, port, request, answer)


def speaks_tls(running: Running, port: int) -> bool | None:
    """Whether the server at a port speaks TLS. None: its program is not known, and answers either way."""
    image = running.image
    if port in running.sites:
        return False
    if any(word.startswith(_TLS_FLAGS) for word in running.behaviour.argv):
        return True
    if running.behaviour.program:
        return port in running.behaviour.tls_ports
    if image.imitation.speaks_tls is not None:
        return image.imitation.speaks_tls(running, port)
    return False if port in running.scripts or (image.described and image.server) else None


def encrypted(running: Running, port: int, request: Request, answer: HttpPage | None) -> HttpPage | None:
    """The answer with the name in the server's certificate, if client and server speak TLS."""
    if answer is None or answer.certificate or not request.secure or speaks_tls(running, port) is False:
        return answer
    return replace(answer, certificate=request.host.partition(":")[0])


def passed_on(running: Running, request: Request, first: HttpPage, output: str | None) -> HttpPage:
    """The answer of a server that has passed a request on; ``output`` None: that failed."""
    answer = _finished(running, request, first, output)
    _report(running, request, answer)
    return answer


def _report(running: Running, request: Request, answer: HttpPage) -> None:
    if (on_answer := running.image.imitation.on_answer) is not None and request.method != QUERY:
        on_answer(running, request, answer)


def _finished(running: Running, request: Request, first: HttpPage, output: str | None) -> HttpPage:
    if first.asks[0] == CALLS:
        return replace(first, asks=()) if output == "" else replace(first, code=500, text=output or "", asks=())
    finish = running.image.imitation.finish
    if finish is not None and first.asks[0] != SCRIPT:
        return replace(finish(request, first, output), asks=(), note=first.note)
    code, text = (first.code, output) if output is not None else (502, "502 Bad Gateway\n")
    return replace(first, code=code, text=text, asks=())


def _answer(running: Running, port: int, request: Request) -> HttpPage | None:
    imitation, name = running.image.imitation, running.image.short_name
    if request.method == QUERY:
        if port in running.scripts:
            return HttpPage(code=200, text="", asks=(SCRIPT, running.scripts[port]))
        return imitation.query(running, request.body) if imitation.query is not None and request.body else None
    if port not in running.sites and (port in imitation.hangs_up or imitation.speaks_first):
        return HttpPage(code=NOT_HTTP, text="") if imitation.speaks_first else None
    code = running.http_status(port, request.path)
    if code != HTTPStatus.OK:
        return None if code is None else HttpPage(code=code, text=f"{status_text(code)}\n", server=name)
    found = running.sites[port](request) if port in running.sites else imitation.answer(running, port, request)
    return found and replace(found, server=found.server or name)
