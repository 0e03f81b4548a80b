"""Requests with values that the server's parsers accept, but that cannot be computed with or sent on."""

import json

import pytest
from fake_runs import FakeRuns, application, browse

from orrery.records.lessons import RecordRequest
from orrery.runner.api.routes import LARGEST, Routes

HUGE = 10**400


def test_a_handler_of_the_run_gets_integers_of_at_most_64_bits():
    routes, replies = Routes(), []

    @routes.post("/{number}")
    def echo(number: int, asked: RecordRequest, near: int) -> list[int]:
        return [number, near, asked.from_ns, asked.steps[0].t_ns]

    body = {"title": "a", "from_ns": 7, "steps": [{"say": "a", "t_ns": HUGE, "view": "", "subject": ""}]}
    routes.answer(None, "POST", f"/{HUGE}", f"near=-{HUGE}", json.dumps(body).encode(), replies.append)
    assert json.loads(replies[0].body) == [LARGEST, -LARGEST, 7, LARGEST]


@pytest.fixture(scope="module")
def post():
    app = application(FakeRuns())

    def send(body):
        answers = []

        async def visit(client):
            headers = {"content-type": "application/json"}
            answers.append(await client.post("/api/access/code", content=body, headers=headers))

        browse(app, visit, "http://127.0.0.1:8000")
        return answers[0]

    return send


@pytest.mark.integration
@pytest.mark.parametrize("body", [
    b'{"code": "\\ud800"}', b'{"code": "\xe9"}', b"[" * 100_000, b"9" * 5_000,
], ids=["surrogate", "latin-1", "deep", "long number"])
def test_a_body_that_cannot_be_read_is_refused_as_invalid_json(body, post):
    refused = post(body)
    assert refused.status_code == 422 and refused.json()["error"]["message"].startswith("the request: Invalid JSON: ")


@pytest.mark.integration
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_body_may_have_the_encodings_that_windows_writes(encoding, post):
    assert "not valid for this class" in post('{"code": "코드"}'.encode(encoding)).json()["error"]["message"]
