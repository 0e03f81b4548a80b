"""Writes the manual's HTTP reference from the server's OpenAPI description."""

from collections import Counter

from fake_runs import FakeRuns, application

from orrery.server.web.openapi.document import COMMON_PARAMETERS, document_of

LEAST_COMMON = 5  # an error of this many routes is listed once


def http_reference():
    document = document_of(application(FakeRuns()))
    schemas = document["components"]["schemas"]
    routes = [
        (f"{'WEBSOCKET' if 'x-websocket' in operation else method.upper()} {path}", operation)
        for path, methods in sorted(document["paths"].items()) for method, operation in methods.items()
    ]
    counts = Counter(error for _, operation in routes for error in _errors(operation))
    common = [error for error, count in counts.items() if count >= LEAST_COMMON]
    parts = [
        "# HTTP API",
        "<!-- `make docs` writes this page from /openapi.json. -->",
        "A running server has the complete description, with all schemas, at `/openapi.json`. "
        "[Script a run](../workloads/script.md#control-a-server-from-python) has an example.",
        *document["info"]["description"].split("\n\n")[:2],
        "Many routes share these parameters and errors:",
        "\n".join([
            *(f"- `{name}`: {meaning}" for name, meaning in COMMON_PARAMETERS.items()),
            *(f"- {each}" for each in _by_status(common)),
        ]),
    ]
    for tag in document["tags"]:
        parts += [f"## {tag['name'].capitalize()}", tag["description"]]
        for title, operation in routes:
            if tag["name"] in operation["tags"]:
                facts = "\n".join(f"- {each}" for each in _facts(operation, schemas, common))
                parts += [f"### `{title}`", f"{operation['summary']} {operation['description']}", facts]
    return "\n\n".join(filter(None, parts)) + "\n"


def _errors(operation):
    """Yields each status other than a success, once for each sentence of its description."""
    for status, response in operation["responses"].items():
        if int(status) >= 300:
            yield from ((status, f"{each.removesuffix('.')}.") for each in response["description"].split(". "))


def _facts(operation, schemas, common):
    for parameter in operation["parameters"]:
        name, meaning = parameter["name"], parameter["description"]
        said = "" if meaning in ("", COMMON_PARAMETERS.get(name)) else f": {meaning}"
        yield f"Parameter `{name}`{' (required)' if parameter['required'] else ''}{said}"
    if "requestBody" in operation:
        yield f"Body: {_content(operation['requestBody']['content'], schemas)}"
    if content := operation["responses"].get("200", {}).get("content"):
        yield f"Result: {_content(content, schemas)}"
    yield from _by_status(error for error in _errors(operation) if error not in common)


def _by_status(errors):
    meanings = {}
    for status, meaning in errors:
        meanings.setdefault(status, []).append(meaning)
    return [f"{status}: {' '.join(meanings[status])}" for status in sorted(meanings)]


def _content(content, schemas):
    """Names the fields of a JSON object, or else the media type."""
    ((media_type, described),) = content.items()
    name = described.get("schema", {}).get("$ref", "").rpartition("/")[2]
    fields = schemas.get(name, {}).get("properties")
    return f"{name}, with {', '.join(f'`{each}`' for each in fields)}" if fields else f"`{media_type}`"
