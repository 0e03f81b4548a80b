"""A server with a class, its presenter, and students with their cookies."""

import re
from pathlib import Path
from typing import Any

import httpx
from http_clients import http_client
from live_server import LiveServer
from waiting import until

CLASS = ("--class", "--host", "127.0.0.1")


def start(folder: Path, *arguments: str, **options: Any) -> LiveServer:
    return LiveServer(folder, *CLASS, *arguments, **options)


def secret_of(server: LiveServer) -> str:
    return until(lambda: re.findall(r"#present=([\w-]+)", server.log.read_text()))[-1]


class Member:
    """Somebody who has opened the page."""

    def __init__(self, server: LiveServer, *, presents: bool = False) -> None:
        self.http = http_client(server.address)
        self.http.get("/")
        if presents:
            self.http.post("/api/access/presenter", json={"secret": secret_of(server)}).raise_for_status()

    @property
    def lesson(self) -> Any:
        return self.http.get("/api/lesson").json()["playing"]

    def send(self, action: str, **fields: Any) -> Any:
        return self.http.post("/api/lesson", json={"action": action, **fields}).raise_for_status().json()["playing"]

    def arrive(self, step: int) -> Any:
        """Hurries as a program would, until the lesson waits at a step and has its live copy."""
        def arrived() -> Any:
            playing = self.lesson
            assert playing["problem"] is None, playing["problem"]
            if playing["branch"] and not playing["waits"]:
                self.http.post(f"/api/scene/hurry?branch={playing['branch']}", json={})
            assert playing["branch"] or playing["is_preparing"]
            return playing["step"] == step and playing["waits"] and not playing["is_preparing"] and playing

        return until(arrived)

    def vote(self, option: int, **changed: Any) -> httpx.Response:
        question = self.lesson["question"]
        asked = {"question": question["id"], "round": question["round"], "option": option, **changed}
        return self.http.post("/api/lesson/vote", json=asked)
