"""Images are known in one place, and adding one is short."""

import ast
import re
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import pytest
from kubelet_lab import KubeletLab

import orrery
from orrery.images.building import ANYWHERE, program_image
from orrery.images.catalogue import BUILT_IN, Catalogue
from orrery.kernel import Process
from orrery.userland.container_image import Executable
from orrery.userland.program import Launch

PACKAGE = Path(orrery.__file__).parent
# Also the names of distributions, programs of any machine, or ordinary words: only their images' full names count.
AMBIGUOUS = frozenset("""
alpine bash busybox controller curl debian etcd fedora httpd kube-proxy kube-scheduler node pager pause perl python
stress ubuntu whoami
""".split())  # noqa: SIM905


def words_in(source: str) -> Iterator[str]:
    """The names and strings of code, without its docstrings."""
    nodes = [*ast.walk(ast.parse(source))]
    docstrings = {id(each.value) for each in nodes if isinstance(each, ast.Expr)}
    for node in nodes:
        if id(node) not in docstrings:
            yield from (value.lower() for _, value in ast.iter_fields(node) if isinstance(value, str))


def images_named(source: str) -> list[str]:
    names = {each.short_name for each in BUILT_IN} - AMBIGUOUS
    names |= {each.name.removeprefix("docker.io/") for each in BUILT_IN if not each.name.startswith(ANYWHERE)}
    named = re.compile(rf"(?<![a-z])(?:{'|'.join(map(re.escape, sorted(names)))})(?![a-z])")
    return sorted(set(named.findall("\n".join(words_in(source)))))


def test_the_name_of_an_image_is_found_in_code_but_not_in_prose() -> None:
    source = '"""Like mysql."""\n_NGINX_USER = 101  # or postgres\nx = name == "redis" or "registry.k8s.io/pause:3"\n'
    assert images_named(source) == ["nginx", "redis", "registry.k8s.io/pause"]


@pytest.mark.integration
def test_node_and_userland_know_no_image_by_name() -> None:
    files = [path for folder in ("node", "userland") for path in sorted((PACKAGE / folder).rglob("*.py"))]
    found = {str(path.relative_to(PACKAGE)): names for path in files if (names := images_named(path.read_text()))}
    found.pop("userland/network.py")  # the names of ports, as in /etc/services
    assert len(files) > 100
    assert found == {}


def test_the_catalogue_lists_every_module_that_defines_images() -> None:
    sources = [path for path in (PACKAGE / "images").rglob("*.py") if "\nIMAGES = " in path.read_text()]
    names = [".".join(path.relative_to(PACKAGE.parent).with_suffix("").parts) for path in sources]
    defined = [image for name in names for image in import_module(name.removesuffix(".__init__")).IMAGES]
    assert {each.name for each in defined} == {each.name for each in BUILT_IN}


async def whoami(process: Process, launch: Launch) -> int:
    process.log(f"{launch.flag('greeting')}, {launch.client(process, 'greeter').user}")
    return 3


def test_a_new_image_runs_its_program() -> None:
    lab = KubeletLab(images=Catalogue((*BUILT_IN, program_image("example.com/greeter", 5, Executable("hi", whoami)))))
    lab.pod("one", {"name": "main", "image": "example.com/greeter", "args": ["--greeting=hi"]}, restartPolicy="Never")
    lab.until("one", "Error")
    assert lab.container("one")["state"]["terminated"]["exitCode"] == 3
    assert "hi, system:serviceaccount:default:default" in lab.lines("one")[0]
