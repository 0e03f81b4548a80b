"""/openapi.json describes every route, and says what its handlers really read."""

import ast
import inspect
import re
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest
from fake_runs import FakeRuns, application, browse

from orrery.server import web
from orrery.server.web.openapi.docstrings import Description, description_of
from orrery.server.web.openapi.document import COMMON_PARAMETERS
from orrery.server.web.openapi.handlers import handlers_of
from orrery.server.web.routes import ROUTES

# Generating the schemas of all models takes about a second.
pytestmark = pytest.mark.integration

KEYS = [key for key in ROUTES if not key.startswith("GATEWAY")]


@pytest.fixture(scope="module")
def handlers():
    return handlers_of(application(FakeRuns()))


@pytest.fixture(scope="module")
def document():
    found = {}

    async def visit(client):
        found.update((await client.get("/openapi.json")).raise_for_status().json())

    browse(application(FakeRuns()), visit, "http://127.0.0.1:8000")
    return found


def operation_of(document, key):
    method, path = key.split()
    return document["paths"][path]["post" if method == "POST" else "get"]


def source_of(function):
    """The function's syntax tree."""
    return ast.parse(textwrap.dedent(inspect.getsource(function))).body[0]


def test_the_document_is_valid_openapi(document):
    import schemathesis
    from jsonschema import Draft202012Validator

    assert document["openapi"] == "3.1.0"
    schemathesis.openapi.from_dict(document).validate()
    for schema in document["components"]["schemas"].values():
        Draft202012Validator.check_schema(schema)
    assert {*re.findall(r"#/components/schemas/([^']+)'", str(document))} == {*document["components"]["schemas"]}
    ids = [operation_of(document, key)["operationId"] for key in KEYS]
    assert len(ids) == len({*ids})


def test_it_has_exactly_the_routes_of_the_table(document):
    operations = [operation for methods in document["paths"].values() for operation in methods.values()]
    assert len(operations) == len(KEYS)
    assert [f"GATEWAY {name}" for name in document["x-gateways"]] == [key for key in ROUTES if key not in KEYS]


def test_the_role_and_the_body_limit_come_from_the_table(document):
    fork = document["paths"]["/api/fork"]["post"]
    assert (fork["x-role"], fork["x-max-body-bytes"]) == ("make-branch", ROUTES["POST /api/fork"].most_bytes)
    assert fork["description"].endswith("Allowed for the presenter and participants.")
    assert "Your role" in fork["responses"]["403"]["description"]
    assert "403" not in document["paths"]["/api/faults"]["get"]["responses"]


def test_a_route_of_the_run_has_its_own_parameters_and_the_branch(document):
    flow = document["paths"]["/api/story/flow/{number}"]["get"]
    assert [(each["name"], each["in"], each["required"], each["schema"]) for each in flow["parameters"]] == [
        ("number", "path", True, {"type": "integer"}), ("at_ns", "query", False, {"type": "integer", "minimum": 0}),
        ("branch", "query", False, {"type": "string", "default": ""}),
    ]
    assert flow["responses"]["200"]["content"]["application/json"]["schema"] == {"$ref": "#/components/schemas/Story"}


@pytest.mark.parametrize("key", KEYS)
def test_a_route_is_described(key, document, handlers):
    operation, handler = operation_of(document, key), handlers[key]
    assert re.fullmatch(r"[A-Z].{10,115}\.", operation["summary"]), "begin the docstring with one short sentence"
    described, read = {*handler.description.parameters}, {*handler.parameters}
    assert described <= read, "the docstring describes a parameter that the handler does not have"
    assert read <= described | {*COMMON_PARAMETERS}, "describe each parameter in the docstring"
    assert re.findall(r"{(\w+)}", key) == [each["name"] for each in operation["parameters"] if each["in"] == "path"]


@pytest.mark.parametrize("key", KEYS)
def test_a_handler_reads_and_refuses_what_is_described(key, document, handlers):
    handler = handlers[key]
    for function in handler.functions:
        tree = source_of(function)
        used = {node.id for statement in tree.body for node in ast.walk(statement) if isinstance(node, ast.Name)}
        assert {each.arg for each in tree.args.args} <= used, "the handler does not use all its parameters"
        refused = re.findall(r"(?:Refusal|HTTPException)\((\d+)", ast.unparse(tree))
        assert {*refused} <= {*operation_of(document, key)["responses"]}, "add the status to the docstring"
    if handler.functions and "request.body()" in inspect.getsource(handler.functions[-1]):
        assert handler.body is not None, "declare the body with @reads"


def test_only_the_guard_reads_a_query_that_no_signature_shows():
    folder = Path(web.__file__).parent
    readers = {path.name for path in folder.rglob("*.py") if "query_params." in path.read_text()}
    with_a_signature = {"starting_page.py", "secret_values.py"}  # the parameters of GET /, and of GET /api/run
    assert readers == {"guard.py", *with_a_signature}


def test_the_routes_that_the_description_mentions_exist(document):
    texts = [operation_of(document, key) for key in KEYS]
    mentioned = {*re.findall(r"\b(?:GET|POST) /[\w/{}-]*", str([texts, document["info"], document["x-gateways"]]))}
    assert mentioned and mentioned <= {*ROUTES}


def test_a_docstring_is_split_into_its_parts():
    def handler():
        """Returns a
        chapter.

        It may be large.

        `number`: The chapter's
            number.
        404: It is gone.
        """

    assert description_of(handler) == Description(
        "Returns a chapter.", "It may be large.", {"number": "The chapter's number."}, {404: "It is gone."}
    )


@pytest.mark.parametrize(("module", "unwanted"), [
    ("orrery.server.web.server", "orrery.server.web.openapi.document"), ("orrery.runner.api", "starlette"),
])
def test_the_description_adds_nothing_to_the_start_of_a_process(module, unwanted):
    code = f"import sys, {module}; sys.exit({unwanted!r} in sys.modules)"
    assert subprocess.run([sys.executable, "-c", code], check=False).returncode == 0
