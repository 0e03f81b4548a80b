"""`orrery kubeconfig`."""

import sys
import urllib.parse

import click

from orrery.cli.options import server_option
from orrery.cli.running_server import Refused, RunningServer

# Printed when `orrery kubeconfig > FILE` fails. Without a server in its file kubectl may ask localhost:8080; with this
# one it stops before it connects, and names the file that it cannot read.
FAILED = """\
# {message}
apiVersion: v1
kind: Config
clusters:
- name: failed
  cluster:
    server: https://127.0.0.1:6443
    certificate-authority: /orrery-kubeconfig-failed--run-it-again-while-the-server-runs
contexts:
- name: failed
  context:
    cluster: failed
current-context: failed
"""


@click.command()
@server_option
@click.option(
    "--branch",
    default="",
    metavar="ID",
    help="Connect to a specific branch, such as b2.  [default: the branch selected on the page for real clients]",
)
def command(host: str, port: int, branch: str) -> None:
    """Print the kubeconfig of the running server, for kubectl, helm and client libraries.

    It contains the address of the server's Kubernetes API, its certificate authority and an administrator's token, so
    keep it secret. If the server is still starting or replaying the branch, the command waits for it.

    \b
      orrery kubeconfig > orrery.kubeconfig
      kubectl --kubeconfig orrery.kubeconfig get nodes -o wide

    If no server responds, the exit code is 2. Redirected output then contains a kubeconfig that makes kubectl fail
    immediately, because an empty file would make kubectl fall back to localhost:8080.
    """
    try:
        text = _download(RunningServer(host, port), branch)
    except click.ClickException as error:
        if not sys.stdout.isatty():
            click.echo(FAILED.format(message=error.message), nl=False)
        raise
    click.echo(text, nl=False)


def _download(server: RunningServer, branch: str) -> str:
    try:
        text = _when_ready(server, branch)
        if not text.startswith("apiVersion: v1"):
            raise server.not_orrery()
        if not branch:  # kubectl would be refused until then
            _when_ready(server, next((each["id"] for each in server.json("/api/branches") if each["clients"]), ""))
    except Refused as error:
        if error.status == 403:
            raise click.ClickException(
                f"{server.address} is hosting a class: download your branch's kubeconfig from the top of the page."
            ) from None
        raise
    return text


def _when_ready(server: RunningServer, branch: str) -> str:
    """Asks for a branch's kubeconfig. The first request starts the branch if it has no process."""
    path = f"/api/kubeconfig?{urllib.parse.urlencode({'branch': branch})}"
    try:
        return server.text(path)
    except Refused as error:
        if error.status != 503 or not branch:
            raise
    server.wait_for(branch)
    return server.text(path)
