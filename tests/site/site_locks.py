"""The lock files of `orrery site`, as excerpts of the project's own. `make lock` runs this file."""

import json
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "backend" / "orrery" / "site" / "locks"
WHEELS = (
    "aetcd", "annotated-doc", "annotated-types", "anyio", "cel-python", "fastapi", "idna", "lark", "msgpack",
    "opentelemetry-api", "protobuf", "pydantic", "pydantic-core", "starlette", "typing-extensions", "typing-inspection",
    "tzdata",
)


def locks() -> dict[str, str]:
    entry = rf"^((?:{'|'.join(WHEELS)})==\S+).*\\\n((?:.*\\\n)*.*\n)"
    found = re.findall(entry, (ROOT / "requirements" / "run.txt").read_text(), re.MULTILINE)
    known = json.loads((ROOT / "frontend" / "package-lock.json").read_text())["packages"]
    pyodide = known["node_modules/pyodide"]
    package = {"name": "orrery-site", "private": True, "dependencies": {"pyodide": pyodide["version"]}}
    packages = {
        name: {key: value for key, value in known[name].items() if key != "dev"}
        for name in (f"node_modules/{each}" for each in ("pyodide", *pyodide["dependencies"]))
    }
    lock = {"name": package["name"], "lockfileVersion": 3, "packages": {"": package, **packages}}
    return {
        "wheels.txt": "".join(f"{name} \\\n{hashes}" for name, hashes in found),
        "package.json": json.dumps(package, indent=2) + "\n", "package-lock.json": json.dumps(lock, indent=2) + "\n",
    }


if __name__ == "__main__":
    FOLDER.mkdir(exist_ok=True)
    for name, text in locks().items():
        (FOLDER / name).write_text(text)
