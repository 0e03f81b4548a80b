"""Starts `orrery serve` as a fork of a template process, because importing takes most of a server's start.

Each test process has one template, which runs this file. The first process of the server's runs is a fork too.
"""

import gc
import json
import os
import select
import signal
import socket
import subprocess
import sys
import threading
from contextlib import suppress
from functools import cache
from pathlib import Path
from types import SimpleNamespace

SMALL_CLUSTER_FILE = Path(__file__).with_name("small-cluster.yaml")


class ForkedServer:
    """Has the parts of `subprocess.Popen` that tests use. The server writes its output to the open file `log`."""

    def __init__(self, arguments, environment, log):
        self._connection, theirs = socket.socketpair()
        with theirs:
            socket.send_fds(_template(), [b"!"], [theirs.fileno(), log.fileno()])
        self._connection.sendall(json.dumps([arguments, environment, os.getcwd()]).encode() + b"\n")
        self.pid, self.returncode = self._read_number(), None

    def wait(self, timeout=None):
        if self.returncode is None:
            if not select.select([self._connection], [], [], timeout)[0]:
                raise subprocess.TimeoutExpired("orrery serve", timeout)
            self.returncode = self._read_number()
            self._connection.close()
        return self.returncode

    def poll(self):
        try:
            return self.wait(0)
        except subprocess.TimeoutExpired:
            return None

    def send_signal(self, number):
        if self.poll() is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def terminate(self):
        self.send_signal(signal.SIGTERM)

    def kill(self):
        self.send_signal(signal.SIGKILL)

    def _read_number(self):
        data = self._connection.recv(4, socket.MSG_WAITALL)
        assert data, "the template of the servers has ended"
        return int.from_bytes(data, signed=True)


@cache
def _template():
    """Starts the template, and returns the connection to it. It ends when that closes."""
    ours, theirs = socket.socketpair()
    with theirs:
        environment = os.environ | {"PYTHONUNBUFFERED": "1", "OPENBLAS_NUM_THREADS": "1"}
        subprocess.Popen([sys.executable, __file__], env=environment, stdin=theirs, stdout=subprocess.DEVNULL)
    return ours


def _serve_requests():
    gc.disable()
    import orrery.cli.commands.serve
    import orrery.runner.process
    import orrery.server.web.server  # noqa: F401
    from orrery.cluster import parse
    from orrery.run.simulation import Simulation

    _booted = Simulation(0, parse(SMALL_CLUSTER_FILE.read_text()))  # loads what every first boot would load
    gc.freeze()
    gc.enable()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    requests = socket.socket(fileno=0)
    while descriptors := socket.recv_fds(requests, 1, 2)[1]:
        if os.fork() == 0:
            os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
            _supervise(socket.socket(fileno=descriptors[0]), descriptors[1])
        for each in descriptors:
            os.close(each)
    os._exit(0)


def _supervise(connection, log):
    """Forks the server, and tells the test its process number and later its exit code."""
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    with connection.makefile() as lines:
        request = json.loads(lines.readline())
    if (server := os.fork()) == 0:
        connection.close()
        os.dup2(log, 1)
        os.dup2(log, 2)
        _become_server(*request)
    try:
        connection.sendall(server.to_bytes(4))
        connection.sendall(os.waitstatus_to_exitcode(os.waitpid(server, 0)[1]).to_bytes(4, signed=True))
    finally:
        os._exit(0)


def _become_server(arguments, environment, folder):
    from orrery.cli import main
    from orrery.server.branches import first_process

    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    sys.argv[1:] = arguments
    first_process.start_child = _fork_first_process
    main()


def _fork_first_process(command, *, env, **options):
    from orrery.runner import process
    from orrery.system.connections import LocalAddress

    if threading.active_count() > 1:  # a replacement for one that has ended
        return subprocess.Popen(command, env=env, **options)
    if (child := os.fork()) == 0:
        os.closerange(3, os.sysconf("SC_OPEN_MAX"))
        os.environ.update(env)
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        signal.signal(signal.SIGTERM, signal.SIG_DFL)
        try:
            process.main(LocalAddress.from_environment(), command[-2])
        except SystemExit as ending:
            os._exit(ending.code)
        except BaseException:  # it must not return into the server's code
            sys.excepthook(*sys.exc_info())
            os._exit(1)
    return SimpleNamespace(poll=lambda: os.waitid(os.P_PID, child, os.WEXITED | os.WNOHANG | os.WNOWAIT))


if __name__ == "__main__":
    _serve_requests()
