"""At which names a server answers, and which address clients get."""

from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx
import pytest
from cryptography import x509
from fake_runs import FakeRuns, application, browse

from orrery.server.web.access.hosts import HostNames, canonical, host_in, loopback_for
from orrery.server.web.pki import credentials

PUBLIC = "0.0.0.0"


@pytest.mark.parametrize(("host", "name", "reached", "accepted"), [
    ("127.0.0.1", "localhost", "127.0.0.1", True),
    ("127.0.0.1", "evil.example", "127.0.0.1", False),
    ("127.0.0.1", "10.0.0.5", "10.0.0.5", False),
    (PUBLIC, "10.0.0.5", "10.0.0.5", True),
    (PUBLIC, "10.0.0.5", "::ffff:10.0.0.5", True),
    (PUBLIC, "10.0.0.6", "10.0.0.5", False),
    (PUBLIC, "evil.example", "10.0.0.5", False),
    (PUBLIC, "evil.example", "evil.example", False),
    (PUBLIC, "", "", False),
    (PUBLIC, "class.example", "10.0.0.5", True),
    (PUBLIC, "CLASS.example.", "10.0.0.5", True),
    ("10.0.0.5", "10.0.0.5", "10.0.0.5", True),
    ("10.0.0.5", "other.example", "10.0.0.5", False),
])
def test_a_server_answers_only_at_its_own_names(host: str, name: str, reached: str, accepted: bool) -> None:
    assert HostNames(host, ("class.example",)).accepts(name, reached) is accepted


@pytest.mark.parametrize(("host", "name", "given"), [
    (PUBLIC, "10.0.0.5", "10.0.0.5"),
    (PUBLIC, "localhost", "127.0.0.1"),
    ("10.0.0.5", "localhost", "10.0.0.5"),
    ("::", "fe80::1", "[fe80::1]"),
    ("127.0.0.1", "127.0.0.1", "127.0.0.1"),
])
def test_a_client_gets_the_address_that_it_has_used(host: str, name: str, given: str) -> None:
    assert HostNames(host).for_clients(name) == given


def test_names_are_read_from_any_host_header() -> None:
    assert [host_in(text) for text in ("A.example:80", "[::1]:8000", "[", "")] == ["a.example", "::1", "", ""]
    assert canonical("0:0::1") == "::1"
    assert loopback_for("0.0.0.0") == "127.0.0.1" and loopback_for("127.0.0.2") == "127.0.0.2"


def test_a_foreign_website_that_takes_the_servers_address_gets_nothing() -> None:
    app = application(FakeRuns(), PUBLIC)

    async def visit(client: httpx.AsyncClient) -> None:
        assert (await client.get("/api/kubeconfig")).text == "for 10.0.0.5"
        refused = await client.get("/api/kubeconfig", headers={"host": "evil.example"})
        assert refused.status_code == 421
        assert "--allow-host evil.example" in refused.json()["error"]["message"]

    browse(app, visit, "http://10.0.0.5:8000")


def test_a_new_certificate_keeps_the_names_that_kubeconfigs_already_contain(tmp_path: Path) -> None:
    credentials(tmp_path, ["localhost", "10.0.0.5"])
    made = credentials(tmp_path, ["localhost", "class.example"])
    certificate = x509.load_pem_x509_certificate(made.certificate_file.read_bytes())
    names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    assert [str(name.value) for name in names] == ["localhost", "class.example", "10.0.0.5"]


def test_the_running_server_uses_a_certificate_with_the_clients_address(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    from orrery.server.web.kubernetes_port import ServerCertificate

    monkeypatch.setenv("ORRERY_STATE", str(tmp_path))
    loaded: list[tuple[Path, Path]] = []
    config: Any = SimpleNamespace(ssl=SimpleNamespace(load_cert_chain=lambda *files: loaded.append(files)))
    certificate = ServerCertificate(["localhost"])
    certificate.used_by(config)
    certificate.cover("localhost")
    assert loaded == []
    certificate.cover("10.0.0.5")
    assert loaded == [(tmp_path / "server.crt", tmp_path / "server.key")]
