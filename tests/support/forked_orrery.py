"""Runs `orrery` as a fork of a template process, because importing and booting take most of a command's time.

Each test process has one template, which runs this file. The first process of a server's runs is a fork too.
"""

import gc
import json
import os
import select
import signal
import socket
import subprocess
import sys
import tempfile
import threading
from contextlib import ExitStack, suppress
from functools import cache
from types import SimpleNamespace

from booted_clusters import BootedClusters
from waiting import HANG_S

HAS_FORKS = sys.platform == "linux"  # elsewhere they are not safe
AS_USERS_DO = ("-m", "orrery.cli")
FIRST_PROCESS = "first process"  # in place of a command


def run_orrery(*arguments, text="", cwd=None, env=None):
    """Runs a command to its end, like `subprocess.run`. `text` is its standard input."""
    if not HAS_FORKS:
        command = [sys.executable, *AS_USERS_DO, *arguments]
        return subprocess.run(command, input=text, cwd=cwd, env=env, capture_output=True, text=True, timeout=HANG_S)
    with ExitStack() as files:
        given, printed, errors = (files.enter_context(tempfile.TemporaryFile("w+")) for _ in range(3))
        given.write(text or "")
        given.seek(0)
        process = ForkedOrrery(arguments, env or os.environ, given, printed, errors, cwd)
        files.callback(process.kill)
        status = process.wait(HANG_S)
        printed.seek(0)
        errors.seek(0)
        return subprocess.CompletedProcess(arguments, status, printed.read(), errors.read())


def start_first_process(command, *, env, **options):
    """Replaces `start_child` for a server in the test's own process, unless the test changes how Python starts."""
    if "PYTHONPATH" in env:
        return subprocess.Popen(command, env=env, **options)
    with open(os.devnull, "r+") as nothing:
        return ForkedOrrery([FIRST_PROCESS, command[-2]], env, nothing, nothing, sys.__stderr__)


class ForkedOrrery:
    """Has the parts of `subprocess.Popen` that tests use. Its three standard streams are open files."""

    def __init__(self, arguments, environment, stdin, stdout, stderr, cwd=None):
        self._connection, theirs = socket.socketpair()
        with theirs:
            socket.send_fds(_template(), [b"!"], [each.fileno() for each in (theirs, stdin, stdout, stderr)])
        request = [[*map(str, arguments)], dict(environment), os.path.abspath(cwd or ".")]
        self._connection.sendall(json.dumps(request).encode() + b"\n")
        self.pid, self.returncode = self._read_number(), None

    def wait(self, timeout=None):
        if self.returncode is None:
            if not select.select([self._connection], [], [], timeout)[0]:
                raise subprocess.TimeoutExpired("orrery", timeout)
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
        assert data, "the template has ended"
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
    _load_what_commands_need()
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    requests, clusters = socket.socket(fileno=0), BootedClusters()
    while descriptors := socket.recv_fds(requests, 1, 4)[1]:
        with socket.socket(fileno=descriptors[0]) as connection:
            with connection.makefile() as lines:
                arguments, environment, folder = json.loads(lines.readline())
            if arguments[0] == "serve":
                clusters.boot_for(arguments)
            gc.freeze()
            if os.fork() == 0:
                for standard, given in enumerate(descriptors[1:]):
                    os.dup2(given, standard)
                _fork_and_supervise(connection)
                requests.detach()
                _become_command(arguments, environment, folder, clusters)
        for each in descriptors[1:]:
            os.close(each)
    os._exit(0)


def _load_what_commands_need():
    import orrery.cli.commands.check
    import orrery.cli.commands.serve
    import orrery.machinery.cel.grammar
    import orrery.runner.main
    import orrery.server.web.server  # noqa: F401
    from orrery.run.release import recording_release, release
    from orrery.server.classroom.library import LessonLibrary
    from orrery.teaching.exercises.library import built_in_exercises
    from orrery.teaching.lessons.library import built_in_exams

    library = LessonLibrary()
    for load in (release, recording_release, built_in_exercises, built_in_exams, library.all, library.courses):
        load()


def _fork_and_supervise(connection):
    """Returns in a fork. This process tells the test the fork's process number, and later its exit code."""
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    if (command := os.fork()) == 0:
        connection.close()
        return
    try:
        connection.sendall(command.to_bytes(4))
        connection.sendall(os.waitstatus_to_exitcode(os.waitpid(command, 0)[1]).to_bytes(4, signed=True))
    finally:
        os._exit(0)


def _become_command(arguments, environment, folder, clusters):
    from orrery.cli import main
    from orrery.server.branches import first_process
    from orrery.server.classroom import preparing

    os.environ.clear()
    os.environ.update(environment)
    os.chdir(folder)
    sys.argv[1:] = arguments
    if arguments[0] == FIRST_PROCESS:
        _become_first_process(arguments[1])
    if arguments[0] == "serve":
        clusters.lend()
        first_process.start_child = _fork_first_process
        preparing.IN_BACKGROUND = 0  # it records only the sections of a lesson that the test waits for
    gc.enable()
    main()


def _fork_first_process(command, *, env, **options):
    if threading.active_count() > 1:  # a replacement for one that has ended
        return subprocess.Popen(command, env=env, **options)
    if (child := os.fork()) == 0:
        os.environ.update(env)
        _become_first_process(command[-2])
    return SimpleNamespace(poll=lambda: os.waitid(os.P_PID, child, os.WEXITED | os.WNOHANG | os.WNOWAIT))


def _become_first_process(key):
    from orrery.runner import main
    from orrery.system.connections import LocalAddress

    os.closerange(3, os.sysconf("SC_OPEN_MAX"))
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    try:
        main.main(LocalAddress.from_environment(), key)
    except SystemExit as ending:
        os._exit(ending.code)
    except BaseException:  # it must not return into the server's code
        sys.excepthook(*sys.exc_info())
        os._exit(1)


if __name__ == "__main__":
    _serve_requests()
