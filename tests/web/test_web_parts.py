"""Pasted manifests, and the credentials of the Kubernetes gateway."""

import asyncio
import ssl
import threading
from pathlib import Path

import pytest
import yaml
from cryptography import x509

from orrery.runner.pasted_documents import PasteError, read_objects
from orrery.server.web.kubeconfig import kubeconfig
from orrery.server.web.pki import credentials
from orrery.server.web.reading import read_in_thread

POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n"


def test_several_documents_and_lists_are_read() -> None:
    text = POD + "---\n" + '{"apiVersion": "v1", "kind": "List", "items": [{"apiVersion": "v1", "kind": "Pod", ' \
        '"metadata": {"name": "b"}}]}'
    assert [document["metadata"]["name"] for document in read_objects(text)] == ["a", "b"]


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("", "nothing to apply"),
        ("a: [1", "line"),
        ("- 1\n- 2", "document 1 is not an object"),
        ("kind: Pod\nmetadata: {name: a}", "document 1 has no apiVersion"),
        (POD + "---\napiVersion: v1\nkind: Pod\nmetadata: {}", r"document 2 \(Pod\) has no metadata.name"),
        ("---\n".join([POD] * 101), "at most 100"),
    ],
)
def test_an_invalid_paste_is_rejected_in_a_sentence_that_names_the_position(text: str, sentence: str) -> None:
    with pytest.raises(PasteError, match=sentence):
        read_objects(text)


def test_credentials_are_kept_and_renewed_only_for_new_host_names(tmp_path: Path) -> None:
    first = credentials(tmp_path / "state", ["localhost", "127.0.0.1"])
    certificate = first.certificate_file.read_bytes()
    again = credentials(tmp_path / "state", ["127.0.0.1"])
    assert (again.token, again.ca_pem, again.certificate_file.read_bytes()) == (first.token, first.ca_pem, certificate)
    wider = credentials(tmp_path / "state", ["localhost", "example.org"])
    assert wider.certificate_file.read_bytes() != certificate and wider.ca_pem == first.ca_pem
    names = x509.load_pem_x509_certificate(wider.certificate_file.read_bytes()).extensions.get_extension_for_class(
        x509.SubjectAlternativeName
    )
    assert names.value.get_values_for_type(x509.DNSName) == ["localhost", "example.org"]


def test_only_the_owner_can_read_secret_files(tmp_path: Path) -> None:
    credentials(tmp_path / "state", ["localhost"])
    for name in ("ca.key", "server.key", "token"):
        assert (tmp_path / "state" / name).stat().st_mode & 0o077 == 0


def test_a_client_that_trusts_the_ca_accepts_the_certificate(tmp_path: Path) -> None:
    made = credentials(tmp_path, ["localhost"])
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(made.certificate_file, made.key_file)
    trusting = ssl.create_default_context(cadata=made.ca_pem.decode())
    incoming, outgoing, back, forth = (ssl.MemoryBIO() for _ in range(4))
    server = context.wrap_bio(incoming, outgoing, server_side=True)
    client = trusting.wrap_bio(back, forth, server_hostname="localhost")
    for _ in range(4):
        for side in (client, server):
            try:
                side.do_handshake()
            except ssl.SSLWantReadError:
                pass
            incoming.write(forth.read())
            back.write(outgoing.read())
    assert client.version() == "TLSv1.3"


def test_the_kubeconfig_contains_the_address_the_ca_and_the_token(tmp_path: Path) -> None:
    made = credentials(tmp_path, ["localhost"])
    document = yaml.safe_load(kubeconfig("https://127.0.0.1:6443", made))
    assert document["clusters"][0]["cluster"]["server"] == "https://127.0.0.1:6443"
    assert document["users"][0]["user"] == {"token": made.token}
    assert document["current-context"] == document["contexts"][0]["name"]


def test_pasted_text_is_parsed_outside_the_event_loop() -> None:
    async def read() -> str:
        return await read_in_thread(lambda text: f"{text} in {threading.current_thread().name}", "read")

    assert asyncio.run(read()).startswith("read in reading")


@pytest.mark.parametrize("damage", [b"", b"garbage\n", b"\xff\x00"])
def test_damaged_credentials_are_created_again(damage: bytes, tmp_path: Path) -> None:
    names = ["localhost"]
    first = credentials(tmp_path, names)
    assert credentials(tmp_path, names) == first
    for file in tmp_path.iterdir():
        file.write_bytes(damage)
    made = credentials(tmp_path, names)
    assert len(made.token) >= 43 and made.token != first.token
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(made.certificate_file, made.key_file)
    assert credentials(tmp_path, names) == made
