"""Requests that schemathesis makes from the server's own OpenAPI documents get an answer, and never a 5xx."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any

import pytest
import schemathesis
from apiserver_lab import Lab
from hypothesis import HealthCheck, Phase, given, seed, settings

from orrery.machinery.resources import SERVED
from orrery.machinery.yaml import parse_json

ROOT = ("root", ("system:masters",))  # nothing that a request deletes takes its permissions away
EVERY = 9  # a document has an operation for each verb and path: only each ninth is tested every time
DOCUMENTS = ("api/v1", "apis/apps/v1", "apis/batch/v1")
GROUPS = sorted({f"apis/{each.group}/{each.version}" for each in SERVED if each.group} - {*DOCUMENTS})


def operations(lab: Lab, path: str, every_nth: int) -> Iterator[Any]:
    schema = schemathesis.openapi.from_dict(lab.ok("GET", path, who=ROOT))
    every = [result.ok() for result in schema.get_all_operations()]
    yield from [operation for operation in every if "/watch/" not in operation.path][::every_nth]


@pytest.mark.integration
@pytest.mark.parametrize("document", DOCUMENTS)
def test_no_request_of_the_schema_causes_a_server_error(document: str) -> None:
    send_all(document, EVERY, examples=2)


@pytest.mark.integration
@pytest.mark.parametrize("document", [*DOCUMENTS, *GROUPS])
def test_no_request_of_any_schema_causes_a_server_error(document: str) -> None:
    send_all(document, 1, examples=5)


def send_all(document: str, every_nth: int, *, examples: int) -> None:
    lab = Lab()
    codes: list[int] = []
    for operation in operations(lab, f"/openapi/v3/{document}", every_nth):

        @seed(1)
        @settings(
            max_examples=examples,
            deadline=None,
            database=None,
            phases=[Phase.generate],
            suppress_health_check=list(HealthCheck),
        )
        @given(case=operation.as_strategy())
        def send(case: Any) -> None:
            query = {key: str(value) for key, value in (case.query or {}).items() if key not in ("watch", "follow")}
            given_body = isinstance(case.body, dict | list)
            body = parse_json(json.dumps(case.body)) if given_body else None  # as clients' bodies are read
            answer = lab.call(
                case.method.upper(),
                case.formatted_path,
                body,
                query=query,
                content_type=case.media_type or "",
                who=ROOT,
            )
            assert answer.code < 500, (case.method, case.formatted_path, query, body, answer)
            codes.append(answer.code)

        send()
    assert len(codes) >= 4
