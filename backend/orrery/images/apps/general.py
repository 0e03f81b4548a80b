"""Distributions, languages and collections of tools: images that run commands and scripts."""

from __future__ import annotations

from orrery.images.building import anywhere, shell_image
from orrery.userland.container_image import ContainerImage

_APPLETS = "wget nslookup"
_OF_NETSHOOT = "bash ss jq vim tcpdump tshark mtr nmap iperf3 socat dig host ip ping nc fortio ab"

IMAGES = (
    shell_image(  # the copies in Google's registries are old, whatever their tag
        "busybox", 2, "sh", _APPLETS, base="busybox", system="busybox", tags="1.21-38+.0-5", old_tools=("nslookup",),
        new_references=r"^(?!(registry\.k8s|k8s\.gcr)\.io/busybox|gcr\.io/google.containers/|.*:1\.(1?\d|2[0-8])\b)",
    ),
    shell_image(
        "docker.io/radial/busyboxplus", 5, "sh", f"curl {_APPLETS}", base="busybox", system="busybox",
        old_tools=("nslookup",),
    ),
    shell_image(
        "registry.k8s.io/e2e-test-images/jessie-dnsutils", 108, "bash", "nslookup", tools=("dig", "host"),
        old_tools=("dig",),
    ),
    shell_image("alpine", 4, "sh", _APPLETS, base="busybox", tags="2.6-7 3.1-24+.0-12"),
    shell_image("debian", 49, "bash", "", tags="6-13+.0-13"),
    shell_image("registry.k8s.io/build-image/debian-base", 27, "sh", ""),
    shell_image(
        "ubuntu", 30, "bash", "", tools=("ps", "top", "free", "pgrep", "pkill", "pidof", "uptime", "watch"),
        system="ubuntu", account="ubuntu 1000 1000 /home/ubuntu /bin/bash", tags="12-27+.04 12-27+.10",
    ),
    shell_image("fedora", 80, "bash", "curl", system="fedora", tags="20-44+"),
    shell_image("perl", 340, "perl", "curl wget", tags="5.18-44+.0-4"),
    shell_image("python", 360, "python3", "curl wget", tools=("python",), tags="2.7.7-18 3.2-15+.0-25"),
    shell_image(
        "node", 390, "node", "curl wget", account="node 1000 1000 /home/node /bin/bash",
        tags="0.8-12.0-48 4-26+.0-26.0-12",
    ),
    shell_image("golang", 300, "bash", "curl wget", tags="1.2-26+.0-17"),
    shell_image("bash", 6, "bash", _APPLETS, base="busybox", tools=("bash",)),
    shell_image(
        "docker.io/curlimages/curl", 9, "curl", f"curl {_APPLETS}", base="busybox", user="curl_user",
        account="curl_user 100 101 /home/curl_user /bin/sh",
    ),
    shell_image(
        "docker.io/nicolaka/netshoot", 200, "bash", f"curl {_APPLETS}", base="busybox", tools=(*_OF_NETSHOOT.split(),)
    ),
    shell_image("docker.io/polinux/stress", 4, "stress", _APPLETS, base="busybox", tools=("stress",)),
    shell_image("docker.io/vish/stress", 4, "", "", entrypoint=("/stress",), base="scratch", tools=("stress",)),
    ContainerImage(
        "docker.io/library/hello-world", 10 * 1024, cmd=("/hello",), server=False, ready_ns=0, base="scratch",
        log=("", "Hello from Docker!", "This message shows that your installation appears to be working correctly."),
    ),
    anywhere("artifact", own_files={"/dir/file": "1\n", "/file": "2\n"}),
)
