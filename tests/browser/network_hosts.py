"""A laptop and a phone on a network of their own: two network namespaces that a virtual cable joins."""

import os
import shlex
import subprocess
from contextlib import ExitStack, contextmanager
from typing import NamedTuple

import programs


class NetworkHost(NamedTuple):
    namespace: str
    address: str

    def command(self, *arguments):
        """Return the command that runs a program on this host."""
        return ["ip", "netns", "exec", self.namespace, *arguments]

    def launcher(self, program, folder):
        """Write a script that runs the program on this host, and return its path."""
        script = folder / self.namespace
        script.write_text(f'#!/bin/sh\nexec {shlex.join(self.command(program))} "$@"\n')
        script.chmod(0o700)
        return str(script)


def _ip(line):
    subprocess.run([programs.program("ip"), *line.split()], check=True, capture_output=True)


@contextmanager
def laptop_and_phone():
    """Neither host has a route to anything but the other."""
    laptop = NetworkHost(f"orrery-laptop-{os.getpid()}", "192.168.77.1")
    phone = NetworkHost(f"orrery-phone-{os.getpid()}", "192.168.77.2")
    with ExitStack() as cleanup:
        for host in (laptop, phone):
            try:
                _ip(f"netns add {host.namespace}")
            except subprocess.CalledProcessError:
                programs.lacks("netns", "only root can make network namespaces")
            cleanup.callback(_ip, f"netns delete {host.namespace}")
        _ip(f"link add wlan0 netns {laptop.namespace} type veth peer name wlan0 netns {phone.namespace}")
        for host in (laptop, phone):
            for line in (f"address add {host.address}/24 dev wlan0", "link set wlan0 up", "link set lo up"):
                _ip(f"-n {host.namespace} {line}")
        yield laptop, phone
