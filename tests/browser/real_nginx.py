"""The machine's nginx, with its files in a folder of the test."""

import re
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from programs import program
from waiting import HANG_S, until

from orrery.bench.ports import free_port


@contextmanager
def running_nginx(folder: Path, port: int, settings: str) -> Iterator[None]:
    """`settings`: the contents of its `http` block, with a server on the `port`."""
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    paths = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in kinds)
    (folder / "nginx.conf").write_text(
        f"daemon off; master_process off; pid {folder}/pid; events {{}} http {{ access_log off; {paths} {settings} }}"
    )
    process = subprocess.Popen([program("nginx"), "-e", "stderr", "-c", folder / "nginx.conf"])

    def listens() -> bool:
        assert process.poll() is None
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    try:
        until(listens)
        yield
    finally:
        process.terminate()
        process.wait(HANG_S)


@contextmanager
def hosted_by_nginx(site: Path, folder: Path) -> Iterator[str]:
    """The address of the `site`, as a subfolder. Types and compression are those of a new installation."""
    built_with = subprocess.run([program("nginx"), "-V"], capture_output=True, text=True, check=True).stderr
    types, port = Path(re.findall(r"--conf-path=(\S+)", built_with)[0]).with_name("mime.types"), free_port()
    unpacked = Path(program("nginx")).parents[2] / types.relative_to("/")  # by .ci/run
    types = unpacked if unpacked.exists() else types
    defaults = f"include {types}; default_type application/octet-stream; sendfile on; gzip on;"
    with running_nginx(folder, port, f"{defaults} server {{ listen 127.0.0.1:{port}; root {site.parent}; }}"):
        yield f"http://127.0.0.1:{port}/{site.name}/"
