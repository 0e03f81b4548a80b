"""Imitated programs report the version in their image's tag, and nginx negotiates the TLS version."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.images.catalogue import BUILT_IN, Catalogue
from orrery.images.published import has_version
from orrery.images.software import SOFTWARE
from orrery.run.simulation import Simulation
from orrery.userland.image import digest_of, parse_reference

PINNED, FOREIGN = digest_of(parse_reference("nginx:1.17")), f"sha256:{'a' * 64}"
START = f"""
alias k=kubectl
k run web --image=nginx:1.27-alpine; k run old --image=nginx@{PINNED}; k run apache --image=httpd:2.4.41
k run redis --image=redis:7; k run mongo --image=mongo:6; k run pg --image=postgres:16.2 --env=POSTGRES_PASSWORD=a
k run my --image=mysql:8.0-debian --env=MYSQL_ROOT_PASSWORD=a; k run once --image=redis:6 --restart=Never -- --version
k run py --image=python:3.12-slim-bookworm -- python -m http.server 80; k run bash --image=bash:4 -- sleep 9999
k run curl --image=curlimages/curl:8.1.2 -- sleep 9999; k run own --image=shop:1; k run go --image=golang:1.22 sleep 999
k run prom --image=prom/prometheus:v2.45.0 --restart=Never -- --version
k -n kube-system set image deploy/coredns coredns=registry.k8s.io/coredns/coredns:v1.11.1; sleep 70
at() {{ k get pod $1 -o jsonpath={{.status.podIP}}; }}
echo 'server {{ listen 443 ssl; ssl_protocols TLSv1.3; server_tokens off; }} server {{ listen 444 ssl; }}' > tls.conf
for pod in web old; do k cp tls.conf $pod:/etc/nginx/conf.d/tls.conf; k exec $pod -- nginx -s reload; done; sleep 2
"""


@pytest.mark.parametrize(("image", "software", "version"), [
    ("nginx", "nginx", "1.29.3"), ("nginx:alpine", "nginx", "1.29.3"), ("nginx:1", "nginx", "1.29.3"),
    ("nginx:1.27-alpine", "nginx", "1.27.5"), ("nginx:1.14.1", "nginx", "1.14.1"), ("nginx:1.24", "nginx", "1.24.0"),
    ("nginx:stable-alpine", "nginx", "1.28.0"), ("nginx:alpine3.20", "nginx", "1.29.3"),
    (f"nginx@{FOREIGN}", "nginx", "1.29.3"), (f"nginx:1.16@{FOREIGN}", "nginx", "1.16.1"),
    (f"nginx:1.16@{PINNED}", "nginx", "1.17.10"), ("nginxinc/nginx-unprivileged:1.25", "nginx", "1.25.5"),
    ("localhost:5000/nginx:1.26", "nginx", "1.26.3"), ("me/nginx:v2", "nginx", "1.29.3"),
    ("registry.k8s.io/nginx-slim:0.8", "nginx", "1.29.3"), ("bitnami/redis:7.2.4-debian-12", "redis", "7.2.4"),
    ("nginx:1.27", "curl", "8.5.0"), ("nginx:1.27-alpine3.20", "alpine", "3.20.8"), ("ubuntu:jammy", "ubuntu", "22.04"),
])
def test_the_tag_determines_the_version(image: str, software: str, version: str) -> None:
    assert Catalogue().find(parse_reference(image)).version_of(software) == version


def test_every_listed_release_can_be_pulled() -> None:
    images = [each for each in BUILT_IN if each.tags and each.short_name in SOFTWARE and each.short_name != "hello-app"]
    assert images and not [
        (image.name, version) for image in images for version in SOFTWARE[image.short_name].versions
        if not any(has_version(image.tags, prefix + version) for prefix in ("", "v"))
    ]


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    client = TerminalClient(Simulation(7, parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1}")))
    for line in START.strip().splitlines():
        client.run(line, limit_s=120)
    return client


@pytest.mark.parametrize(("line", "text"), [
    ("k exec web -- nginx -v", "nginx/1.27.5"), ("k exec old -- nginx -v", "nginx/1.17.10"),
    ("curl -sI $(at web)", "Server: nginx/1.27.5"), ("curl -s $(at old)/a", "<center>nginx/1.17.10<"),
    ("k logs web", "nginx/1.27.5"), ("k exec web -- env", "NGINX_VERSION=1.27.5"),
    ("curl -skI https://$(at web)", "Server: nginx\r"), ("curl -sI $(at apache)", "Server: Apache/2.4.41 (Unix)"),
    ("k exec apache -- httpd -v", "Apache/2.4.41"), ("k logs apache", "Apache/2.4.41"),
    ("k exec redis -- redis-server --version", "v=7.4.7"), ("k exec redis -- redis-cli info", "redis_version:7.4.7"),
    ("k logs redis", "version=7.4.7"), ("k logs once", "Redis server v=6.2.21"), ("k logs prom", "version 2.45.0"),
    ("k exec pg -- psql -V", "(PostgreSQL) 16.2"), ("k exec pg -- psql -U postgres -c 'select version()'", "SQL 16.2"),
    ("k exec my -- mysql -pa -e 'select version()'", "8.0.44\n"), ("k exec my -- mysql --version", "Ver 8.0.44"),
    ("k exec mongo -- mongosh --eval 'db.version()'", "6.0.26"), ("k exec py -- python -V", "Python 3.12.12"),
    ("curl -sI $(at py)", "Python/3.12.12"), ("k exec py -- cat /etc/os-release", "12 (bookworm)"),
    ("k exec bash -- bash -c 'echo $BASH_VERSION ${BASH_VERSINFO[2]}'", "4.4.23(1)-release 23"),
    ("k exec curl -- curl -V", "curl 8.1.2"), ("k -n kube-system logs deploy/coredns", "CoreDNS-1.11.1"),
    ("k exec go -- go version", "go1.22.12"), ("k exec go -- go build", "only printing the version is simulated"),
    ("k exec web -- python -V", "not found"),
])
def test_programs_report_that_version(terminal: TerminalClient, line: str, text: str) -> None:
    assert text in terminal.run(line)


@pytest.mark.parametrize(("line", "text", "code"), [
    ("curl -k --tls-max 1.2 https://$(at web)", "tlsv1 alert protocol version", 35),
    ("curl -k --tlsv1.3 https://$(at web)", "<html>", 0), ("curl -k --tls-max 1.2 https://$(at web):444", "<html>", 0),
    ("curl -k --tlsv1.3 https://$(at old):444", "tlsv1 alert protocol version", 35),
    ("curl -k --tls-max 12 https://$(at web)", "badly used", 2),
    ("curl -k --tls-max 1.2 https://$(at own)", "Not simulated for this server: the choice of TLS version", 0),
    ("curl -k --ciphers ECDHE-RSA-AES128-SHA https://$(at web)", "this server: the choice of ciphers", 0),
    ("k exec pg -- psql 'user=postgres sslmode=require' -c 'select 1'", "sslmode has no effect", 0),
    ("k exec my -- mysql -pa --ssl-mode=VERIFY_CA -e 'select 1'", "certificate is not simulated", 1),
])
def test_tls_options_take_effect_or_say_so(terminal: TerminalClient, line: str, text: str, code: int) -> None:
    printed = terminal.run(f"{line}; echo $?")
    assert text in printed and printed.split()[-1] == str(code)
