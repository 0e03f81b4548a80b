"""Internal connections accept only those who know the secret."""

import asyncio
import socket
import ssl
import sys
from contextlib import closing, suppress

import grpc.aio
import pytest
from waiting import HANG_S, until_async

from orrery.server.web.etcd.private_ports import PrivatePorts
from orrery.system import connections, listener
from orrery.system.connections import connect, open_socket
from orrery.system.listener import LocalListener
from orrery.system.sockets import check_free, new_event_loop


class Receiver(asyncio.Protocol):
    data, is_lost = b"", False

    def data_received(self, data):
        self.data += data

    def connection_lost(self, error):
        self.is_lost = True


@pytest.fixture(params=sorted({False, connections.HAS_UNIX_SOCKETS}), ids=lambda unix: "unix" if unix else "tcp")
def visit(request, monkeypatch):
    """Returns a function that lets a client visit a listener, and returns what got through to the server."""
    monkeypatch.setattr(connections, "HAS_UNIX_SOCKETS", request.param)

    async def serve(client):
        receivers = []
        with closing(LocalListener()) as server:
            await server.serve(lambda: receivers.append(Receiver()) or receivers[-1])
            await asyncio.to_thread(client, server.address)
            await until_async(lambda: all(each.is_lost for each in receivers))
        return [each.data for each in receivers]

    def run(client):
        with asyncio.Runner(loop_factory=new_event_loop) as runner:
            return runner.run(serve(client))

    return run


def greet(address):
    with connect(address) as connection:
        connection.sendall(b"hello")


def assert_is_dropped(connection):
    connection.settimeout(HANG_S)
    with suppress(ConnectionError):
        assert connection.recv(100) == b""


def test_only_a_client_with_the_secret_is_heard(visit):
    def clients(address):
        for sent in (address.server_secret, address.client_secret[:-1] + "x", "x" + address.client_secret):
            with open_socket(address.place) as stranger:
                stranger.sendall(sent.encode())
                assert_is_dropped(stranger)
        greet(address)

    assert visit(clients) == [b"hello"]


def test_a_client_refuses_a_server_with_another_secret(visit):
    with pytest.raises(ConnectionRefusedError):
        visit(lambda address: greet(address._replace(server_secret="x" * 32)))


def test_silent_strangers_do_not_lock_a_client_out(visit, monkeypatch):
    def clients(address):
        with open_socket(address.place) as stranger:
            greet(address)
            assert_is_dropped(stranger)

    monkeypatch.setattr(listener, "MOST_UNCHECKED", 1)
    monkeypatch.setattr(listener, "SECRET_WITHIN_S", 2 * HANG_S)
    assert visit(clients) == [b"hello"]


@pytest.mark.skipif(sys.platform != "win32", reason="only Windows reports a lost client as an error of the listener")
def test_a_client_that_vanishes_while_being_accepted_does_not_close_the_port(visit, monkeypatch):
    accept, errors = asyncio.IocpProactor.accept, [OSError(0, "the network name is gone", None, 64)]

    def failing_once(proactor, port):
        if errors:
            raise errors.pop()
        return accept(proactor, port)

    monkeypatch.setattr(asyncio.IocpProactor, "accept", failing_once)
    assert visit(greet) == [b"hello"] and not errors


@pytest.mark.integration
@pytest.mark.portable
def test_the_private_grpc_port_speaks_only_to_the_holder_of_the_key(monkeypatch):
    async def connect_twice():
        server, holder, stranger = grpc.aio.server(), Receiver(), Receiver()
        connect_with_key = PrivatePorts().add(server, "0")
        await server.start()
        transport, _ = await connect_with_key(holder)
        keyless = ssl._create_unverified_context()
        keyless.set_alpn_protocols(["h2"])
        with suppress(OSError):
            place = transport.get_extra_info("peername")
            await asyncio.get_running_loop().create_connection(lambda: stranger, *place, ssl=keyless)
            await until_async(lambda: stranger.is_lost or stranger.data)
        await until_async(lambda: holder.data, "gRPC sends its settings")
        transport.abort()
        await server.stop(0)
        return stranger.data

    monkeypatch.setattr(connections, "HAS_UNIX_SOCKETS", False)
    assert asyncio.run(connect_twice()) == b""


@pytest.mark.parametrize("host", ["127.0.0.1", "0.0.0.0"])
def test_a_port_that_a_local_program_uses_is_not_free(host):
    with socket.create_server(("127.0.0.1", 0)) as other, pytest.raises(OSError):
        check_free(host, other.getsockname()[1])
