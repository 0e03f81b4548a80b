"""Image references, and the properties of the images they name."""

import pytest
from kubelet_lab import KubeletLab

from orrery.images.catalogue import BUILT_IN, Catalogue
from orrery.userland.image import digest_of, layers_of, parse_reference

why_missing = Catalogue().why_missing


@pytest.mark.parametrize(
    ("image", "full"),
    [
        ("nginx", "docker.io/library/nginx:latest"),
        ("nginx:1.27", "docker.io/library/nginx:1.27"),
        ("grafana/grafana", "docker.io/grafana/grafana:latest"),
        ("registry.k8s.io/pause:3.10.1", "registry.k8s.io/pause:3.10.1"),
        ("localhost:5000/shop/cart:v1", "localhost:5000/shop/cart:v1"),
        ("index.docker.io/redis", "docker.io/library/redis:latest"),
        ("Registry/shop", "Registry/shop:latest"),
        ("nginx@sha256:" + "a" * 64, "docker.io/library/nginx@sha256:" + "a" * 64),
    ],
)
def test_a_short_reference_is_expanded(image: str, full: str) -> None:
    assert str(parse_reference(image)) == full


@pytest.mark.parametrize("image", [
    "NGINX", "nginx:", "a//b", "nginx:a b", "", "nginx@sha256:abc", "nginx@md5:" + "a" * 32, "a..b/c", "-a.b/c",
    "a" * 64,
    "example.com/" + "a" * 256,
])
def test_an_invalid_reference_is_rejected(image: str) -> None:
    with pytest.raises(ValueError, match="invalid reference format|64-byte hexadecimal|255 characters|digest"):
        parse_reference(image)


def test_an_unknown_image_always_has_the_same_properties() -> None:
    one, other = (Catalogue().find(parse_reference("example.com/shop/cart:v1")) for _ in range(2))
    assert one == other
    assert one.size_bytes > 20 << 20
    assert one.size_bytes != Catalogue().find(parse_reference("example.com/shop/till:v1")).size_bytes


@pytest.mark.parametrize("image", [
    "nginx", "nginx:1.27", "nginx:1.14.2", "nginx:1.27.3-alpine-slim", "nginx:stable", "nginx:mainline-alpine3.20-perl",
    "busybox:1.28", "busybox:1.36.1-musl", "busybox:glibc", "redis:7", "redis:8.0.2", "redis:7.4-bookworm",
    "postgres:16.3-alpine", "postgres:9.6", "mysql:8.0.36-debian", "mysql:5.7", "mysql:lts", "mariadb:11",
    "mongo:7.0-jammy",
    "httpd:2.4", "python:3.12-slim-bookworm", "python:2.7", "python:3", "python:3.13-rc-alpine", "node:22-alpine3.19",
    "node:lts-iron", "node:20.11.1", "alpine:3.20", "alpine:edge", "ubuntu:24.04", "ubuntu:noble", "ubuntu:22.04",
    "debian:12-slim", "debian:bookworm-20240513-slim", "golang:1.22", "wordpress:6.5-php8.2-apache",
    "wordpress:4.8-apache",
    "tomcat:9.0-jdk17-temurin", "traefik:v3.1", "rabbitmq:3.13-management", "memcached:1.6", "haproxy:2.9",
    "perl:5.34.0", "fedora:40", "hello-world", "registry.k8s.io/pause:3.10.1", "registry.k8s.io/busybox:1.27.2",
    "registry.k8s.io/ingress-nginx/controller:v1.10.1", "registry.k8s.io/e2e-test-images/agnhost:2.40",
    "ghcr.io/acme/shop:2024-05-01", "quay.io/prometheus/node-exporter:v1.8.0", "bitnami/postgresql:16.3.0-debian-12-r9",
    "grafana/grafana:11.0.0", "myapp:v2", "shop:latest", "web:2", "acme/redis-shop:1", "localhost:5000/cart:dev",
    "polinux/stress", "gcr.io/google-samples/hello-app:2.0", "gcr.io/google-samples/kubernetes-bootcamp:v1",
    "docker.io/jocatalin/kubernetes-bootcamp:v2",
    "us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5",
    # images of the Kubernetes documentation
    "nginx:1.7.9", "nginx:1.16.1", "nginx:latest", "nginx:alpine", "busybox", "busybox:1.36", "redis:5.0.4",
    "docker.io/redis:6.0.5", "mysql:5.6", "mysql:8.0", "wordpress:6.2.1-apache", "perl:5.34", "python:3.8", "centos:7",
    "bash:5", "rabbitmq", "debian", "memcached:1.6.9", "httpd:2.4.53-alpine", "httpd:2", "ubuntu:18.04", "vish/stress",
    "registry.k8s.io/pause:2.0", "registry.k8s.io/pause:3.6", "registry.k8s.io/pause-amd64:3.0", "k8s.gcr.io/pause:3.5",
    "registry.k8s.io/nginx-slim:0.24", "registry.k8s.io/hpa-example", "registry.k8s.io/etcd:3.5.21-0",
    "registry.k8s.io/e2e-test-images/jessie-dnsutils:1.3", "registry.k8s.io/e2e-test-images/nginx:1.15-4",
    "registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10", "gcr.io/google-samples/cassandra:v13",
    "gcr.io/google-samples/xtrabackup:1.0", "quay.io/fluentd_elasticsearch/fluentd:v5.0.1",
    "registry.k8s.io/scheduler-plugins/kube-scheduler:v0.30.6", "registry.k8s.io/fluentd-gcp:1.30",
    "mcr.microsoft.com/windows/servercore:ltsc2019", "gcr.io/kuar-demo/kuard-amd64:blue",
    # images of public charts
    "public.ecr.aws/docker/library/redis:7.2.8-alpine", "quay.io/argoproj/argocd:v3.0.12", "traefik:v3.5.0",
    "quay.io/jetstack/cert-manager-webhook:v1.18.2", "grafana/grafana:12.1.1", "grafana/loki:3.5.3",
    "quay.io/prometheus/prometheus:v3.5.0", "prom/prometheus:v2.53.0", "quay.io/kiwigrid/k8s-sidecar:1.30.3",
    "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.16.0", "quay.io/minio/minio:RELEASE.2024-12-18T13-15-44Z",
    "docker.io/bitnami/mariadb-galera:11.4", "bitnamilegacy/postgresql:17.6.0-debian-12-r4", "bitnami/mongodb:8.0",
    "docker.elastic.co/elasticsearch/elasticsearch:8.5.1", "hashicorp/vault:1.20.1", "hashicorp/vault-k8s:1.7.0",
    "jenkins/jenkins:2.516.1-jdk21", "ghcr.io/dexidp/dex:v2.43.1", "haproxytech/haproxy-alpine:3.2.3",
    "nats:2.11.8-alpine", "natsio/nats-box:0.18.0", "openzipkin/zipkin-slim:3.5", "apache/superset:5.0.0",
    "docker.io/calico/typha:v3.30.2", "rancher/mirrored-pause:3.6", "istio/pilot:1.27.0", "postgres:18.1",
])
def test_real_images_and_custom_images_exist(image: str) -> None:
    assert why_missing(parse_reference(image)) == ""


def test_names_that_people_give_their_images_are_not_treated_as_misspelt() -> None:
    names = (
        "web app api shop store order orders user users cart carts catalogue payment frontend backend worker gateway "
        "auth login search mailer queue cache proxy hello helloworld demo test sample server client monitor raven host "
        "park link candy shift books reviews ratings details productpage"
    )
    assert [name for name in names.split() if why_missing(parse_reference(name))] == []


@pytest.mark.parametrize("image", [
    "ngnix", "nginxx:1.27", "nignx", "busybx", "bysybox", "redsi", "postgress", "ubunut", "pyhton:3", "alpne",
    "registry.k8s.io/busyboxx:1.27", "bitnami/ngnix", "regsitry.k8s.io/pause:3.9", "does-not-exist",
    "example.com/nosuch/thing", "nginx:latestt", "nginx:lastest", "shop:latst", "nginx:1.161", "busybox:9.99",
    "nginx:72", "gcr.io/google-samples/kubernetes-bootcamp:v10",
    "alpine:4", "alpine:3.200", "httpd:2.9", "nginx:1.27.99", "nginx:1.27.6", "nginx:127", "nginx:v1.27", "nginx:12345",
    "ubuntu:24.4", "ubuntu:2404", "python:3.99", "postgres:61", "redis:77", "node:222", "busybox:1.366",
    "prom/prometheus:2.53.0", "grafana/grafana:100.0.0", "registry.k8s.io/pause:3.100", "postgres:16.99",
    "docker.io/libary/nginx:1.27", "grafana/grafanna:10.0.0", "grafanna/grafana", "grafana/garfana", "bitnmai/kubectl",
    "prom/promethues:v2.53.0", "hashicorp/valut", "quay.io/prometheus/node-exportr", "elasticsaerch:8.5.1",
    "registry.k8s.io/ingress-nginx/controler:v1.10.1", "registry.k8s.io/ingres-nginx/controller:v1.10.1",
    "dokcer.io/library/nginx", "quay.oi/prometheus/prometheus", "gchr.io/acme/shop", "postgresql:16", "mongodb",
    "nodejs:22", "nginx:missing", "nginx:1.27-alpin", "redis:seven", "mysql:80", "ubuntu:nobel",
])
def test_misspelt_and_unreleased_images_do_not_exist(image: str) -> None:
    assert why_missing(parse_reference(image)) != ""


def test_the_registry_reports_errors_like_containerd() -> None:
    assert why_missing(parse_reference("ngnix")) == (
        "pull access denied, repository does not exist or may require authorization: server message: "
        "insufficient_scope: authorization failed"
    )
    assert why_missing(parse_reference("nginx:latestt")) == "docker.io/library/nginx:latestt: not found"
    assert "lookup regsitry.k8s.io: no such host" in why_missing(parse_reference("regsitry.k8s.io/pause"))


def test_a_strict_registry_has_only_catalogue_images() -> None:
    assert not Catalogue(unknown=False).why_missing(parse_reference("redis"))
    assert Catalogue(unknown=False).why_missing(parse_reference("example.com/shop"))


def test_images_with_a_well_known_name_have_its_properties() -> None:
    assert Catalogue().find(parse_reference("registry.k8s.io/busybox:1.27.2")).shell
    assert Catalogue().find(parse_reference("bitnami/redis")).ports == (6379,)
    assert not Catalogue().find(parse_reference("acme/node")).shell, "a custom program written in Node.js"


def test_the_layer_sizes_add_up_to_the_image_size() -> None:
    reference = parse_reference("nginx:1.27")
    profile = Catalogue().described(reference)
    assert profile is not None
    layers = layers_of(reference, profile.size_bytes)
    assert abs(sum(size for _, size in layers) - profile.size_bytes) <= len(layers)
    assert digest_of(reference) != digest_of(parse_reference("nginx:1.26"))


def test_catalogue_names_are_complete_and_unique() -> None:
    names = [image.name for image in BUILT_IN if image.described]
    assert len(names) == len(set(names))
    assert [name for name in names if parse_reference(name).name != name] == []


def test_windows_images_do_not_run_on_linux() -> None:
    lab = KubeletLab()
    lab.pod("site", {"name": "main", "image": "mcr.microsoft.com/windows/servercore/iis:ltsc2022"})
    lab.run(5)
    message = lab.container("site")["state"]["waiting"]["message"]
    assert message.endswith("no match for platform in manifest: not found")
