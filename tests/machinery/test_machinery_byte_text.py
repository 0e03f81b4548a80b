"""Text that stands for any bytes."""

import pytest

from orrery.machinery.encoding.byte_text import ByteReader, bytes_of, text_of

SAMPLES = (
    b"", b"plain\r\n", "é한글\U0001f680".encode(), bytes(range(256)) * 3, b"\xff\xfe\xc3", "a\uf780\uf7ffb".encode(),
    b"\xef\x9e\x80\xef", b"\xed\xa0\x80",
)


@pytest.mark.parametrize("data", SAMPLES)
def test_bytes_survive_as_text_that_json_can_hold(data: bytes) -> None:
    text = text_of(data)
    text.encode()  # no surrogates
    assert bytes_of(text) == data


def test_utf8_stays_readable_even_if_a_character_arrives_in_two_pieces() -> None:
    assert text_of("é한".encode()) == "é한"
    reader = ByteReader()
    assert [reader.read(b"a\xc3"), reader.read(b"\xa9b\xff", last=True)] == ["a", "éb\uf7ff"]


@pytest.mark.parametrize("data", SAMPLES)
def test_pieces_of_any_size_give_the_same_bytes(data: bytes) -> None:
    reader = ByteReader()
    pieces = [reader.read(data[at:at + 1]) for at in range(len(data))]
    assert bytes_of("".join(pieces) + reader.read(b"", last=True)) == data
