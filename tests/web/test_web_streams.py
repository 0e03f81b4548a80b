"""The protocols of exec and port-forward: how their messages become those of a run, and back."""

import pytest

from orrery.server.web.streams.channels import CommandChannels
from orrery.server.web.streams.forwards import MAX_CONNECTIONS, ChannelForwards, SpdyForwards
from orrery.server.web.streams.spdy import MAX_FRAME, SYN_REPLY, SpdyConnection, SpdyError


def test_the_first_byte_of_a_message_is_its_channel() -> None:
    channels = CommandChannels()
    assert list(channels.received(b"\x00ls\n")) == [{"channel": 0, "data": b"ls\n"}]
    assert list(channels.received(b'\x04{"Width":100,"Height":30}')) == [
        {"channel": 4, "data": {"Width": 100, "Height": 30}}
    ]
    assert list(channels.received(b"\xff\x00")) == [{"channel": 255}]
    assert list(channels.received(b"")) == list(channels.received(b"\x09?")) == []
    assert list(channels.sent({"channel": 1, "data": b"out"})) == [b"\x01out"]
    assert list(channels.sent({"channel": 3, "data": {"status": "Success"}})) == [b'\x03{"status":"Success"}']
    with pytest.raises(ValueError, match="Width"):
        list(channels.received(b"\x04[]"))


def test_kubectl_forwards_connections_as_pairs_of_spdy_streams() -> None:
    kubectl, server = SpdyConnection(), SpdyForwards()
    request = {"port": "80", "requestID": "7"}
    opened = kubectl.open(1, {"streamType": "error", **request}) + kubectl.open(3, {"streamType": "data", **request})
    assert list(server.received(opened[:20])) == []
    assert list(server.received(opened[20:])) == [{"connection": 3, "port": 80}]
    replies = list(kubectl.feed(b"".join(server.replies)))
    assert [(frame.kind, frame.stream) for frame in replies] == [(SYN_REPLY, 1), (SYN_REPLY, 3)]
    assert list(server.received(kubectl.data(3, b"GET /"))) == [{"connection": 3, "channel": 0, "data": b"GET /"}]
    sent = [*server.sent({"connection": 3, "channel": 3, "data": b"refused"}),
            *server.sent({"connection": 3, "channel": 255, "data": b""})]
    frames = list(kubectl.feed(b"".join(sent)))
    assert [(frame.stream, frame.data, frame.is_last) for frame in frames] == [
        (1, b"refused", False), (1, b"", True), (3, b"", True),
    ]
    assert list(server.sent({"connection": 3, "channel": 0, "data": b"late"})) == []


def test_a_tunnel_outlasts_any_number_of_connections_that_kubectl_closes_by_half() -> None:
    kubectl, server = SpdyConnection(), SpdyForwards()
    for error in range(1, 4 * (MAX_CONNECTIONS + 10), 4):
        data, request = error + 2, {"port": "80", "requestID": str(error)}
        sent = kubectl.open(error, {"streamType": "error", **request}) + kubectl.data(error, b"", is_last=True)
        sent += kubectl.open(data, {"streamType": "data", **request}) + kubectl.data(data, b"GET", is_last=True)
        assert list(server.received(sent))[1:] == [
            {"connection": data, "channel": 0, "data": b"GET"}, {"connection": data, "channel": 255, "half": True},
        ]
        assert list(server.sent({"connection": data, "channel": 0, "data": b"OK"})) == [kubectl.data(data, b"OK")]
        assert len(list(server.sent({"connection": data, "channel": 255, "data": b""}))) == 2


@pytest.mark.parametrize("kind", ["error", "data"])
def test_open_streams_are_limited(kind: str) -> None:
    kubectl = SpdyConnection()
    sent = b"".join(kubectl.open(n, {"streamType": kind, "requestID": str(n)}) for n in range(MAX_CONNECTIONS + 1))
    with pytest.raises(ValueError, match="too many connections"):
        list(SpdyForwards().received(sent))


@pytest.mark.parametrize("data", [
    b"GET / HTTP/1.1\r\n\r\n", (1 << 31 | 3 << 16 | 1).to_bytes(4) + (12).to_bytes(4) + b"\0" * 12,
    (1).to_bytes(4) + (MAX_FRAME + 1).to_bytes(4),
])
def test_what_is_not_spdy_is_refused(data: bytes) -> None:
    with pytest.raises(SpdyError):
        list(SpdyConnection().feed(data))


def test_client_libraries_forward_each_port_as_two_channels() -> None:
    server = ChannelForwards("ports=80&ports=8080")
    assert server.replies == [b"\x00\x50\x00", b"\x01\x50\x00", b"\x02\x90\x1f", b"\x03\x90\x1f"]
    assert list(server.begin()) == [{"connection": 0, "port": 80}, {"connection": 1, "port": 8080}]
    assert list(server.received(b"\x02GET /")) == [{"connection": 1, "channel": 0, "data": b"GET /"}]
    assert list(server.sent({"connection": 1, "channel": 3, "data": b"refused"})) == [b"\x03refused"]
