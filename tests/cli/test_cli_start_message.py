"""What `orrery serve` prints about who can connect, and what they may do."""

import pytest
from fake_network import use_network

from orrery.cli.start_message import tell_addresses, tell_presenter
from orrery.server.web.server import ServerOptions


@pytest.mark.parametrize(("options", "said", "unsaid"), [
    (ServerOptions(), "http://127.0.0.1:8000", "Other machines"),
    (ServerOptions(host="0.0.0.0"), "http://10.0.0.5:8000. Everyone who does can change anything.", "present"),
    (ServerOptions(host="0.0.0.0", is_class=True), "can watch and work in their own branches", "orrery kubeconfig"),
    (ServerOptions(host="10.0.0.6"), "http://10.0.0.6:8000. Everyone", "10.0.0.5"),
    (ServerOptions(host="0.0.0.0", allowed_hosts=("class.example",)), "http://class.example:8000. ", "10.0.0.5"),
])
def test_it_says_who_can_connect_and_what_they_may_do(
    options: ServerOptions, said: str, unsaid: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    use_network(monkeypatch, {"eth0": "10.0.0.5"})
    tell_addresses(options, 3)
    out, err = capsys.readouterr()
    assert out.startswith("Orrery is at http://"), "scripts read the first line"
    assert said in out + err and unsaid not in out + err


def test_the_private_address_has_the_secret_after_the_hash(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    use_network(monkeypatch, {"eth0": "10.0.0.5"})
    private = tell_presenter(ServerOptions(host="0.0.0.0", is_class=True), "s3cret")
    assert private == "http://127.0.0.1:8000/#present=s3cret"
    err = capsys.readouterr().err
    assert private in err and "use 10.0.0.5 instead of 127.0.0.1" in err


def test_in_a_container_it_gives_advice_instead_of_the_containers_address(capsys, monkeypatch):
    use_network(monkeypatch, {"eth0": "172.17.0.2"}, isolation="container")
    options = ServerOptions(host="0.0.0.0", is_class=True)
    tell_addresses(options, 3)
    tell_presenter(options, "s3cret")
    err = capsys.readouterr().err
    assert "--allow-host" in err and "172.17" not in err
