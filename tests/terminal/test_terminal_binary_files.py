"""kubectl keeps the bytes of a file that is no text."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster import parse
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration


def test_secrets_and_config_maps_keep_binary_files() -> None:
    cluster = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1")
    terminal = TerminalClient(Simulation(7, cluster))
    terminal.run(r"printf '\xff\x00\x80' > key; printf é > word")
    files = "--from-file=key --from-file=word -o jsonpath="
    assert terminal.run(f"kubectl create secret generic s {files}'{{.data.key}} {{.data.word}}'") == "/wCA w6k="
    assert terminal.run(f"kubectl create configmap c {files}'{{.binaryData.key}} {{.data.word}}'") == "/wCA é"
