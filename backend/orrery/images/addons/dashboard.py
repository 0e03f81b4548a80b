"""The dashboard: pages made from answers of the API server, with the rights of the user who signed in.

``--enable-skip-login`` allows to go on without a token, with the rights of the dashboard's own ServiceAccount. A client
stays signed in by its address.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from html import escape
from urllib.parse import parse_qs, quote, urlsplit

import yaml

from orrery.client import ApiClient
from orrery.images.addons import html
from orrery.images.addons.events import DashboardPageServed, DashboardStarted
from orrery.images.addons.html import HtmlLink
from orrery.images.building import program_image
from orrery.kernel import Process, RpcError
from orrery.machinery.encoding.bodies import ObjectDumper
from orrery.machinery.ip_families import without_port
from orrery.machinery.objects import name_of, namespace_of
from orrery.machinery.resources import (
    CONFIGMAPS,
    DAEMONSETS,
    DEPLOYMENTS,
    EVENTS,
    JOBS,
    NAMESPACES,
    NODES,
    PODS,
    SERVICES,
    STATEFULSETS,
    Resource,
)
from orrery.machinery.wire import ApiResponse
from orrery.userland.container_image import Executable
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

HTTP, HTTPS = 9090, 8443
TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
KINDS = (DEPLOYMENTS, STATEFULSETS, DAEMONSETS, JOBS, PODS, SERVICES, CONFIGMAPS, EVENTS, NODES, NAMESPACES)
_NAME = "Kubernetes Dashboard"
_ROWS_TRACED = 6


@dataclass(frozen=True, slots=True)
class _Content:
    """What a page shows. ``code``: the API server's answer, 0 if there was none."""

    title: str
    code: int
    error: str = ""
    columns: Sequence[str] = ()
    rows: Sequence[Sequence[str | HtmlLink]] = ()
    manifest: str = ""

    def html(self) -> str:
        if self.error:
            return html.paragraph(f"{self.code}: {self.error}" if self.code else self.error)
        return f"<pre>{escape(self.manifest)}</pre>" if self.manifest else html.table(self.columns, self.rows)


class Dashboard:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch) -> None:
        self._process = process
        self._api = api
        self._launch = launch
        self._clients: dict[str, ApiClient] = {}  # by the address of the user's browser

    async def run(self) -> None:
        secure = self._has("auto-generate-certificates")
        port = int(self._launch.flag("port") or HTTPS) if secure else int(self._launch.flag("insecure-port") or HTTP)
        self._launch.serve(port, self.answer)
        self._process.log(f"Serving {'' if secure else 'in'}securely on HTTP{'S' if secure else ''} port: {port}")
        self._process.emit(DashboardStarted(port=port, secure=secure), follow=False)
        await self._process.event().wait()

    def _has(self, flag: str) -> bool:
        return f"--{flag}" in self._launch.arguments

    async def answer(self, request: Request) -> HttpPage:
        parts = urlsplit(request.path)
        query = {key: values[-1].strip() for key, values in parse_qs(parts.query).items()}
        who = without_port(request.source)
        if query.get("token"):
            self._clients[who] = self._with_token(query["token"])
        elif "skip" in query and self._has("enable-skip-login"):
            self._clients[who] = self._api
        elif "logout" in query:
            self._clients.pop(who, None)
        api, namespace = self._clients.get(who), query.get("namespace", "")
        if api is None:
            return HttpPage(code=200, text=self._login())
        wanted = parts.path.strip("/") or DEPLOYMENTS.plural
        kind = next((kind for kind in KINDS if kind.plural == wanted), None)
        if kind is None:
            return HttpPage(code=404, text=_page("Not found", namespace))
        show = self._object if query.get("name") else self._list
        try:
            content = await show(api, kind, namespace, query.get("name", ""))
        except RpcError as error:
            content = _Content("Error", 0, f"The API server is not responding: {error}")
        self._process.emit(DashboardPageServed(
            client=who, path=f"/{wanted}", user=api.user or "token", code=content.code,
            heading=content.error or content.title, columns=[*content.columns], count=len(content.rows),
            rows=[[*map(_text, row)] for row in content.rows[:_ROWS_TRACED]],
        ), follow=False)
        return HttpPage(code=200 if content.code else 500, text=_page(content.title, namespace, content.html()))

    def _with_token(self, token: str) -> ApiClient:
        headers = {"authorization": f"Bearer {token}"}
        return ApiClient(self._process, self._api.server, user="", user_agent="dashboard", headers=headers)

    def _login(self) -> str:
        skip = [html.paragraph("Or continue with the dashboard's own permissions:"),
                '<p><a href="deployments?skip=1">Skip</a></p>'] if self._has("enable-skip-login") else []
        text = html.paragraph("Enter a token, for example from: kubectl create token NAME")
        return html.document(_NAME, (), "Sign in", text, html.form("deployments", "token", "Sign in"), *skip)

    async def _list(self, api: ApiClient, kind: Resource, namespace: str, _: str) -> _Content:
        answer = await api.send("GET", kind.path(namespace if kind.namespaced else ""), accept=TABLE)
        if not answer.ok:
            return _refusal(kind.kind, answer)
        body = answer.body
        assert isinstance(body, dict)
        shown = [place for place, column in enumerate(body["columnDefinitions"]) if not column.get("priority")]
        titles = [body["columnDefinitions"][place]["name"] for place in shown]
        rows = []
        for row in body.get("rows") or ():
            name, inside = name_of(row["object"]), namespace_of(row["object"])
            cells = [str(row["cells"][place]) for place in shown]
            address = f"{kind.plural}?namespace={inside}&name={quote(name)}"
            rows.append([inside, *(HtmlLink(address, cell) if cell == name else cell for cell in cells)])
        return _Content(f"{kind.kind}s", answer.code, columns=["Namespace", *titles], rows=rows)

    async def _object(self, api: ApiClient, kind: Resource, namespace: str, name: str) -> _Content:
        answer = await api.send("GET", kind.path(namespace if kind.namespaced else "", name))
        if not answer.ok:
            return _refusal(name, answer)
        text = yaml.dump(answer.body, Dumper=ObjectDumper, sort_keys=False, allow_unicode=True)
        return _Content(f"{kind.kind} {name}", answer.code, manifest=text)


def _text(cell: str | HtmlLink) -> str:
    return cell.text if isinstance(cell, HtmlLink) else cell


def _page(title: str, namespace: str, *parts: str) -> str:
    links = [HtmlLink(f"{kind.plural}?namespace={namespace}", f"{kind.kind}s") for kind in KINDS]
    return html.document(_NAME, [*links, HtmlLink("deployments?logout=1", "Sign out")], title, *parts)


def _refusal(title: str, answer: ApiResponse) -> _Content:
    message = answer.body.get("message", "") if isinstance(answer.body, dict) else str(answer.body)
    return _Content(title, answer.code, message or "refused")


async def _main(process: Process, launch: Launch) -> int:
    await Dashboard(process, launch.client(process, "dashboard"), launch).run()
    return 0


IMAGES = (
    program_image("docker.io/kubernetesui/dashboard", 72, Executable(
        "dashboard", _main, (9090, 8443),
        flags="auto-generate-certificates port insecure-port enable-skip-login namespace",
    ), user="1001"),
)
