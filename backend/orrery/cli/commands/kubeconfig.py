"""`orrery kubeconfig`."""

import http.client
import sys
import urllib.error
import urllib.parse
import urllib.request

import click

from orrery.cli.options import server_option

TIMEOUT_S = 10
MAX_TEXT = 1 << 20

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
    keep it secret.

    \b
      orrery kubeconfig > orrery.kubeconfig
      kubectl --kubeconfig orrery.kubeconfig get nodes -o wide

    If no server responds, the exit code is 2. Redirected output then contains a kubeconfig that makes kubectl fail
    immediately, because an empty file would make kubectl fall back to localhost:8080.
    """
    try:
        text = _download(host, port, branch)
    except click.ClickException as error:
        if not sys.stdout.isatty():
            click.echo(FAILED.format(message=error.message), nl=False)
        raise
    click.echo(text, nl=False)


def _download(host: str, port: int, branch: str) -> str:
    address = f"http://{host}:{port}"
    query = f"?{urllib.parse.urlencode({'branch': branch})}" if branch else ""
    try:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))  # without a proxy
        with opener.open(f"{address}/api/kubeconfig{query}", timeout=TIMEOUT_S) as response:
            text: str = response.read(MAX_TEXT).decode()
    except urllib.error.HTTPError as error:
        if branch and error.code == 404:
            raise click.ClickException(f"{address} has no branch '{branch}' that is ready.") from None
        if error.code == 403:
            raise click.ClickException(
                f"{address} is hosting a class: download your branch's kubeconfig from the top of the page."
            ) from None
        raise click.ClickException(
            f"{address} returned {error.code}: it is not an Orrery server, or it runs a different version."
        ) from None
    except (OSError, ValueError, http.client.HTTPException):
        raise click.ClickException(
            f"no Orrery server is responding at {address}: start one with 'orrery serve', or specify its port with "
            "--port."
        ) from None
    if not text.startswith("apiVersion: v1"):
        raise click.ClickException(
            f"the program at {address} is not an Orrery server: specify the correct port with --port."
        )
    return text
