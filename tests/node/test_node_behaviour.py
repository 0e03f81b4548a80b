"""The main program of a container, and how it responds."""

import pytest

from orrery.images.catalogue import Catalogue
from orrery.node.behaviour import behaviour_of
from orrery.userland.image import parse_reference
from orrery.userland.program import Behaviour

SECOND = 1_000_000_000


def started(image: str, *argv: str, args: tuple[str, ...] = (), **environment: str) -> Behaviour:
    images = Catalogue()
    found = images.find(parse_reference(image))
    return behaviour_of(found, argv, args, environment=environment, executables=images.executables)


def test_a_server_runs_until_it_is_stopped_and_handles_sigterm() -> None:
    nginx = started("nginx")
    assert nginx.run_ns is None and not nginx.runs
    assert nginx.handles_sigterm
    assert nginx.stop_code == 0


def test_a_server_responds_once_it_is_up_and_only_on_its_port() -> None:
    nginx = started("nginx")
    assert nginx.http_status(80, "/", 0) is None
    assert nginx.http_status(80, "/", 2 * SECOND) == 200
    assert nginx.http_status(8080, "/", 2 * SECOND) is None


@pytest.mark.parametrize(
    ("image", "argv", "args"),
    [
        ("busybox", (), ()),
        ("busybox", ("sleep", "3600"), ()),
        ("registry.k8s.io/busybox:1.27.2", (), ("/bin/sh", "-c", "sleep 600")),
        ("quay.io/somebody/alpine:3.20", (), ("sleep", "600")),
        ("nginx", ("sh", "-c", "echo hi"), ()),
        ("nginx", (), ("/bin/bash", "-c", "echo hi")),
        ("debian", ("tail", "-f", "/dev/null"), ()),
    ],
)
def test_commands_run_in_a_shell_and_ignore_sigterm(image: str, argv: tuple[str, ...], args: tuple[str, ...]) -> None:
    behaviour = started(image, *argv, args=args)
    assert behaviour.runs and not behaviour.handles_sigterm


def test_nginx_ends_after_it_has_checked_its_configuration() -> None:
    assert started("nginx", args=("nginx", "-T")).runs
    assert not started("nginx", args=("nginx", "-g", "daemon off;")).runs


def test_arguments_are_passed_to_the_images_own_server() -> None:
    assert not started("mysql", args=("--skip-name-resolve",), MYSQL_ROOT_PASSWORD="x").runs
    assert started("hashicorp/http-echo", args=("-listen=:9090",)).ports == (9090,)


def test_a_database_without_a_password_exits_with_an_error() -> None:
    for image, variable in (("mysql", "MYSQL_ROOT_PASSWORD"), ("postgres:17", "POSTGRES_PASSWORD")):
        bare = started(image)
        assert (bare.exit_code, bare.run_ns is not None) == (1, True) and "password" in " ".join(bare.log)
        assert started(image, **{variable: "secret"}).run_ns is None


def test_the_liveness_example_becomes_unhealthy_after_ten_seconds() -> None:
    agnhost = started("registry.k8s.io/e2e-test-images/agnhost:2.40", args=("liveness",))
    assert agnhost.http_status(8080, "/healthz", 5 * SECOND) == 200
    assert agnhost.http_status(8080, "/healthz", 11 * SECOND) == 500


def test_netexec_logs_the_ports_of_its_servers() -> None:
    agnhost = started("registry.k8s.io/e2e-test-images/agnhost:2.53", "/agnhost", "netexec", "--http-port=8090")
    assert [line.partition("] ")[2] for line in agnhost.log] == [
        "Started HTTP server on port 8090", "Started UDP server on port  8081",
    ]
