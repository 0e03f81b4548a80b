"""The page that shows how far the server's start has come, and then makes way for the real one."""

import secrets
from pathlib import Path
from typing import Literal

import jinja2
from starlette.requests import Request
from starlette.responses import HTMLResponse
from starlette.types import Receive, Scope, Send

from orrery.server.web.preferences import preferences

StartStep = Literal["loading", "booting", "shop"]

TEMPLATE = Path(__file__).parent / "templates" / "starting.html"
STEP_HEADER = "orrery-starting"


class StartingPage:
    """`prefix` is the path of the page behind a proxy, without its last slash."""

    def __init__(self, *, has_shop: bool = False, prefix: str = "") -> None:
        self.step: StartStep = "loading"
        self._steps = ("loading", "booting", "shop") if has_shop else ("loading", "booting")
        self._paths = ("/", f"{prefix}/")
        self._template = jinja2.Environment(autoescape=True).from_string(TEMPLATE.read_text("utf-8"))

    def reach(self, step: StartStep) -> None:
        self.step = step

    def answers(self, scope: Scope) -> bool:
        return bool(scope["type"] == "http" and scope["method"] == "GET" and scope["path"] in self._paths)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        request, nonce = Request(scope), secrets.token_urlsafe()
        language, theme = preferences(request, *(request.query_params.get(name, "") for name in ("lang", "theme")))
        text = self._template.render(
            steps=self._steps, step=self.step, header=STEP_HEADER, language=language, theme=theme, nonce=nonce
        )
        policy = f"default-src 'none'; script-src 'nonce-{nonce}'; style-src 'nonce-{nonce}'; connect-src 'self'"
        headers = {STEP_HEADER: self.step, "cache-control": "no-store", "content-security-policy": policy}
        await HTMLResponse(text, headers=headers)(scope, receive, send)
