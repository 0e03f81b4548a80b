"""Every code block in the README and the manual works.

`sh` blocks run in a shell next to a live server, whose ports replace the default ones. `text` blocks are typed into the
page's terminal. A guide's blocks are one example, and run one after the other. `# prints: TEXT` is checked. Files that
the examples use come from `examples/`, and from YAML blocks that begin with their name in a comment. Commands that
cannot run here are only read: see `command_lines`. `test_clients_docs_code` runs the guides that change Orrery.
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import click
import pytest
from command_lines import WrongLine, check
from live_server import LiveServer
from manual import BLOCK, BY_REAL_CLIENTS, DOCS, GUIDES, MANUAL, PRINTS, ROOT, blocks_of
from manual_session import type_example
from real_tools import tools
from waiting import HANG_S

from orrery.bench.ports import free_port
from orrery.cluster import parse
from orrery.images.addons.manifests import published
from orrery.images.addons.prometheus.config import configuration
from orrery.images.apps.defined import DefinedImages
from orrery.machinery.yaml import parse_yaml
from orrery.run.script import read_script

pytestmark = pytest.mark.integration

LISTS = "compatibility.md"  # its `text` blocks list names
CHECKED_WITH_OUTPUT = "orrery check examples/bookshop.yaml --fail-on never\n"  # by test_check_command.py
USES_A_SERVER = DOCS / "workloads" / "script.md"  # its Python example
CHANGE_ORRERY = ("add-a-controller.md", "add-an-image.md", "add-a-tool.md")

# These cannot run here: make (its targets are checked), what needs a Ray cluster, docker, and pip. `orrery serve` does
# not end; it, `grade`, `site` and clips have their own tests.
PREAMBLE = """
set -euo pipefail
make() { command make -n -C "$ROOT" "$@" > /dev/null; }
reads() { "$PYTHON" "$ROOT/tests/support/command_lines.py" "$@"; }
prints() { grep -F -- "$1" <<< "$2" || { echo "$2"; false; }; }
docker() { reads docker "$@"; }
uv() { reads uv "$@"; }
pip() { reads pip "$@"; }
ray() { reads ray "$@"; }
curl() { "$PYTHON" -c 'import sys, urllib.request as u; print(u.urlopen(sys.argv[-1]).read().decode())' "$@"; }
orrery() {
  case "$*" in
    serve*|grade*|site*|*--ray*|*.mp4*|*.gif*) reads orrery "$@";;
    "runs open"*|kubeconfig*) "$PYTHON" -m orrery.cli "$@" --port "$PORT";;
    *) "$PYTHON" -m orrery.cli "$@";;
  esac
}
"""
NODE = """
apiVersion: v1
kind: Node
metadata: {name: worker-1, labels: {kubernetes.io/hostname: worker-1}}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}, conditions: [{type: Ready, status: "True"}]}
"""
POD_SPEC = "{containers: [{name: web, image: nginx, resources: {requests: {cpu: 100m}}}]}"
DEPLOYMENT = f"""
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web, namespace: default}}
spec:
  selector: {{matchLabels: {{app: web}}}}
  template: {{metadata: {{labels: {{app: web}}}}, spec: {POD_SPEC}}}
"""
FILES = {
    "cluster.yaml": NODE,
    "folder/cluster.yaml": NODE,
    "new-pod.yaml": f"{{apiVersion: v1, kind: Pod, metadata: {{name: new, namespace: default}}, spec: {POD_SPEC}}}",
    "new-deployment.yaml": DEPLOYMENT,
    "web.yaml": DEPLOYMENT,
    "week-3.yaml": "",
    "scheduler.yaml": "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, "
    "profiles: [{schedulerName: batch}]}",
}


def blocks(language: str) -> list[Any]:
    """The manual's examples in that language, each with its page, as parameters of a test."""
    found = []
    for page in MANUAL:
        texts = [text for text in blocks_of(page, language) if text != CHECKED_WITH_OUTPUT]
        if language != "sh" and page.name in (LISTS, *CHANGE_ORRERY):
            continue
        is_example = page in GUIDES and language in ("sh", "text")
        for number, text in enumerate(["".join(texts)] if is_example and texts else texts, start=1):
            folder = "" if page.parent == ROOT else f"{page.parent.name}-"
            found.append(pytest.param(page, text, id=f"{folder}{page.stem}-{number}"))
    return found


def test_every_code_block_has_a_language_that_is_tested() -> None:
    for page in MANUAL:
        text = page.read_text()
        languages = [name for name, _ in BLOCK.findall(text)]
        # nginx: test_browser_proxy.py; output: test_check_command.py; powershell: test_cli_install.py
        assert {*languages} <= {"sh", "text", "yaml", "python", "nginx", "output", "powershell"}, page.name
        fences = re.findall(r"^```", text, re.MULTILINE)
        assert len(fences) == 2 * len(languages), f"{page.name}: a block has no language"


@pytest.mark.parametrize("line", [
    "orrery serve --clas", "orrery serve --port many", "orrery serve --config none.yaml", "orrery sreve",
    "pip install '.[rays]'", "pip install orrery", "uv run start.py --clas", "uv run stat.py",
    "docker build -f . -t orrery .", "docker run -p 8000:800 orrery",
    "docker run -v orrery:/data orrery", "docker run orrery serve --hots 0.0.0.0", "docker run orrrery",
])
def test_a_wrong_command_line_is_noticed(line: str) -> None:
    program, *arguments = shlex.split(line)
    with pytest.raises((click.ClickException, SystemExit, WrongLine)):
        check(program, arguments)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the files that the examples use."""
    made = tmp_path_factory.mktemp("docs")
    (made / "folder").mkdir()
    for name, text in FILES.items():
        (made / name).write_text(text)
    for text in (text for page in MANUAL for text in blocks_of(page, "yaml")):
        if named := re.match(r"# ([\w-]+\.yaml)\n", text):
            (made / named[1]).write_text(text)
    shutil.copytree(ROOT / "examples", made / "examples")
    shutil.copy(ROOT / "examples" / "scheduler_plugin.py", made / "my_plugin.py")
    shutil.copy(ROOT / "tests" / "compat" / "default.json", made / "run.json")
    return made


@pytest.fixture(scope="module")
def members() -> list[int]:
    return [free_port() for _ in range(3)]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory, members: list[int]) -> Iterator[LiveServer]:
    live = LiveServer(tmp_path_factory.mktemp("server"), "--etcd-ports", ",".join(map(str, members)))
    yield live
    live.close()


def ended_run(server: LiveServer) -> str:
    """The id of the server's main run, which ends because a new one begins."""
    ended = next(run["id"] for run in server.get("/api/runs")[1]["runs"] if run["branch"] == "main")
    assert server.post("/api/run", {"seed": 7})[0] == 200
    return str(ended)


IN_SENTENCES = [
    pytest.param(None, line.replace("{}", command), id=command) for command, line in BY_REAL_CLIENTS.items()
]


@pytest.mark.parametrize(("page", "text"), [*blocks("sh"), *IN_SENTENCES])
def test_a_shell_command_works(page: Path, text: str, server: LiveServer, members: list[int], folder: Path) -> None:
    for usual, port in zip((12379, 22379, 2379), (members[1], members[2], members[0]), strict=True):
        text = re.sub(rf"127\.0\.0\.1:{usual}\b", f"127.0.0.1:{port}", text)
    text = PRINTS.sub(lambda line: f'prints {shlex.quote(line[2])} "$({line[1]} 2>&1)"', text)
    if "orrery runs" in text:
        for example in ("5f2a", "07c1"):
            text = text.replace(example, ended_run(server))
    environment = {
        **os.environ, "ROOT": str(ROOT), "PYTHON": sys.executable, "PORT": str(server.port),
        "XDG_DATA_HOME": str(server.folder / "data"),
        "PYTHONPATH": str(ROOT / "backend"), "KUBECONFIG": str(server.kubeconfig),
        "PATH": f"{Path(sys.executable).parent}:{tools('1.37')}:{os.environ['PATH']}",
    }
    for number, link in enumerate(re.findall(r"https://\S+\.yaml", text)):  # nothing is downloaded
        (folder / f"link-{number}.yaml").write_text(published(link) or "")
        text = text.replace(link, f"link-{number}.yaml")
    endless = r"^(kubectl (?:port-forward .*|.* --watch$|logs .* --follow))(?: +#.*)?$"
    text = re.sub(endless, r"{ timeout 5 \1 || test $? = 124; }", text, flags=re.MULTILINE)
    done = subprocess.run(
        ["bash", "-c", PREAMBLE + text], cwd=folder, env=environment, capture_output=True, text=True, timeout=HANG_S,
        check=False,
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]


SERVERS = [
    line for page in MANUAL for line in re.findall(r"^orrery serve (--.*)$", page.read_text(), re.MULTILINE)
    if "--ray" not in line and "--public-url" not in line  # tests/remote and test_browser_proxy.py start these
]


@pytest.mark.parametrize("arguments", SERVERS)
def test_a_server_starts(arguments: str, folder: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(folder)
    live = LiveServer(tmp_path, *shlex.split(arguments, comments=True), "--host", "127.0.0.1")
    try:
        assert live.get("/api/info")[0] == 200
    finally:
        live.close()


@pytest.mark.parametrize(("page", "text"), blocks("text"))
def test_a_terminal_command_works(page: Path, text: str) -> None:
    if text.startswith("apiVersion: orrery.dev/v1\nkind: Image\n"):  # for the page's Paste YAML
        images = DefinedImages()
        assert not images.apply(parse_yaml(text)[0])
        assert images.apply(parse_yaml(text)[0]), "the first one has defined the image"
    else:
        type_example(text)


@pytest.mark.parametrize(("page", "text"), blocks("yaml"))
def test_a_yaml_example_is_valid(page: Path, text: str, folder: Path) -> None:
    if "scrape_configs" in text:
        assert configuration(text, {}, "/").jobs
    elif text.startswith("# .github/"):
        assert page.name == "check-in-ci.md"  # test_check_command.py runs actionlint on it
    elif isinstance(parse_yaml(text)[0], list):
        (folder / "script.yaml").write_text(text)
        assert read_script(folder / "script.yaml")
    elif re.search(r"(?m)^(apiVersion: v1|kind: Check)$", text):  # a command of the page must use their file
        assert text.split()[1] in "".join(blocks_of(page, "sh"))
    else:
        assert parse(text, base=folder).workers


def test_the_script_that_crashes_a_worker_prints_the_story(tmp_path: Path) -> None:
    (text,) = blocks_of(USES_A_SERVER, "python")
    live = LiveServer(tmp_path, "--demo")
    try:
        assert live.post("/api/control", {"action": "mode", "mode": "fastest"})[0] == 200
        script = text.replace("127.0.0.1:8000", f"127.0.0.1:{live.port}")
        done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, timeout=HANG_S)
    finally:
        live.close()
    assert done.returncode == 0, done.stderr
    titles = re.findall(r"(?m)^\d+s (.+)$", done.stdout)
    assert (titles[0], titles[-1]) == ("Power lost", "Recovered") and "NotReady" in titles


@pytest.mark.parametrize(("page", "text"), [each for each in blocks("python") if each.values[0] != USES_A_SERVER])
def test_a_python_example_runs(page: Path, text: str, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(folder)
    objects = [*parse_yaml(FILES["cluster.yaml"]), *parse_yaml(FILES["new-pod.yaml"])]
    names = {"objects": objects, "pod": "default/new"}
    exec(text, names)
    assert names["decision"].selected == "worker-1"
