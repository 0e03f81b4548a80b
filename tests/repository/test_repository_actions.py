"""The workflows use no action that is built for Node 20, which GitHub has deprecated."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The first major version for Node 24, from each one's action.yml.
OLDEST = {
    "actions/checkout": 5, "actions/setup-python": 6, "actions/upload-artifact": 6, "actions/download-artifact": 7,
    "actions/upload-pages-artifact": 5, "actions/deploy-pages": 5, "astral-sh/setup-uv": 7,
}


def test_every_action_runs_on_node_24():
    text = "".join(path.read_text("utf-8") for path in (ROOT / ".github/workflows").glob("*.yml"))
    used = re.findall(r"uses: (\S+)@v(\d+)", text)
    assert used and [(name, major) for name, major in used if int(major) < OLDEST[name]] == []
