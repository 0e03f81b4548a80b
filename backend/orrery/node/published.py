"""Names and versions of public images, to tell a misspelt reference from one's own image.

Versions are written in words like ``1.7-31+.0-13``: major version 1, its minor versions 7 to 31, each with patches 0 to
13. ``+`` means that newer ones appear regularly, so ``NEWER`` more of them are accepted. The first word that covers a
version's major and minor decides. A leading ``v`` belongs to the tag; ``v?``: with or without.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

NEWER = 4

VERSIONS = {
    "docker.io/library/alpine": "2.6-7 3.1-24+.0-12",
    "docker.io/library/busybox": "1.21-38+.0-5",
    "docker.io/library/debian": "6-13+.0-13",
    "docker.io/library/fedora": "20-44+",
    "docker.io/library/golang": "1.2-26+.0-17",
    "docker.io/library/haproxy": "1.4-9.0-32 2.0-9.0-36 3.0-4+.0-25",
    "docker.io/library/httpd": "2.2.29-34 2.4.10-72",
    "docker.io/library/mariadb": "5.5.40-70 10.0-11.0-60 11.0-8.0-20 12+.0-3+.0-10",
    "docker.io/library/memcached": "1.4.17-39 1.5.0-22 1.6.0-50",
    "docker.io/library/mongo": "2.2-6.0-12 3.0-7.0-23 4.0-4.0-30 5-7.0-3.0-40 8+.0-3+.0-30",
    "docker.io/library/mysql": "5.5-7.6-62 8.0.0-50 8.1-4.0-12 9.0-7+.0-5",
    "docker.io/library/nginx":
        "1.7.1-12 1.8.0-1 1.9.0-15 1.10.0-3 1.11.0-13 1.12.0-2 1.13.0-12 1.14.0-2 1.15.0-12 1.16.0-1 1.17.0-10 1.18.0 "
        "1.19.0-10 1.20.0-2 1.21.0-6 1.22.0-1 1.23.0-4 1.24.0 1.25.0-5 1.26.0-3 1.27.0-5 1.28-31+.0-12",
    "docker.io/library/node": "0.8-12.0-48 4-26+.0-26.0-12",
    "docker.io/library/perl": "5.18-44+.0-4",
    "docker.io/library/postgres": "8.4.0-22 9.0-6.0-25 10-19+.0-25",
    "docker.io/library/python": "2.7.7-18 3.2-15+.0-22",
    "docker.io/library/rabbitmq": "3.4-13.0-38 4.0-4+.0-20",
    "docker.io/library/redis": "2.6-8.0-24 3.0.0-7 3.2.0-13 4.0.0-14 5.0.0-15 6.0.0-20 6.2.0-24 7.0.0-15 7.2.0-16 "
                               "7.4.0-12 8.0-8+.0-12",
    "docker.io/library/tomcat": "6-8.0.16-53 8.5.0-100 9.0.0-130 10.0.0-27 10.1.0-70 11.0-1+.0-40",
    "docker.io/library/traefik": "v?1.0-7.0-34 v?2.0-11.0-50 v?3.0-7+.0-12",
    "docker.io/library/ubuntu": "12-27+.04 12-27+.10",
    "docker.io/library/wordpress": "3.9.1-3 4.0-9.0-29 5.0-9.0-12 6.0-9.0-9 7.0-4+.0-9",
    "docker.io/grafana/grafana": "2-4.0-6.0-7 5-8.0-5.0-29 9-13+.0-7.0-20",
    "docker.io/nginxinc/nginx-unprivileged": "1.12-31+.0-13",
    "docker.io/prom/alertmanager": "v0.1-29+.0-4",
    "docker.io/prom/prometheus": "v1.0-8.0-3 v2.0-55.0-9 v3.0-16+.0-9",
    "gcr.io/google-samples/hello-app": "1.0 2.0",
    "gcr.io/google-samples/kubernetes-bootcamp": "v1 v2",
    "gcr.io/k8s-minikube/kubernetes-bootcamp": "v1 v2",
    "docker.io/jocatalin/kubernetes-bootcamp": "v1 v2",
    "registry.k8s.io/coredns/coredns": "v1.6-14+.0-10",
    "registry.k8s.io/e2e-test-images/agnhost": "2.10-63+.0-2",
    "registry.k8s.io/pause": "0.8.0 1.0 2.0 3.0-10+.0-2",
}

NAMES = frozenset(VERSIONS) | frozenset("""
docker.io/library/adminer docker.io/library/almalinux docker.io/library/amazonlinux docker.io/library/archlinux
docker.io/library/bash docker.io/library/buildpack-deps docker.io/library/cassandra
docker.io/library/centos docker.io/library/chronograf docker.io/library/composer docker.io/library/consul
docker.io/library/couchbase docker.io/library/couchdb docker.io/library/docker docker.io/library/drupal
docker.io/library/eclipse-mosquitto docker.io/library/eclipse-temurin docker.io/library/elasticsearch
docker.io/library/erlang docker.io/library/fluentd docker.io/library/gradle docker.io/library/haskell
docker.io/library/influxdb docker.io/library/jenkins docker.io/library/joomla
docker.io/library/kibana docker.io/library/logstash docker.io/library/mediawiki docker.io/library/mongo-express
docker.io/library/nats docker.io/library/neo4j docker.io/library/nextcloud docker.io/library/openjdk
docker.io/library/oraclelinux docker.io/library/percona docker.io/library/phpmyadmin docker.io/library/redmine
docker.io/library/registry docker.io/library/rethinkdb docker.io/library/rockylinux docker.io/library/sonarqube
docker.io/library/telegraf docker.io/library/varnish docker.io/library/zookeeper
docker.io/apache/airflow docker.io/apache/kafka docker.io/argoproj/argocd docker.io/bitnami/kubectl
docker.io/calico/kube-controllers docker.io/calico/node docker.io/cilium/cilium docker.io/curlimages/curl
docker.io/fluent/fluent-bit docker.io/fluent/fluentd docker.io/gitea/gitea docker.io/grafana/agent
docker.io/grafana/alloy docker.io/grafana/loki docker.io/grafana/mimir docker.io/grafana/promtail
docker.io/grafana/tempo docker.io/hashicorp/consul docker.io/hashicorp/http-echo docker.io/hashicorp/vault
docker.io/istio/pilot docker.io/istio/proxyv2 docker.io/jaegertracing/all-in-one docker.io/jenkins/jenkins
docker.io/minio/minio docker.io/nicolaka/netshoot docker.io/polinux/stress docker.io/portainer/portainer
docker.io/prom/blackbox-exporter docker.io/prom/mysqld-exporter
docker.io/prom/node-exporter docker.io/prom/pushgateway docker.io/prom/statsd-exporter docker.io/rancher/rancher
docker.io/traefik/whoami docker.io/velero/velero
gcr.io/google-samples/cassandra gcr.io/google-samples/gb-frontend gcr.io/google-samples/xtrabackup
quay.io/argoproj/argocd quay.io/calico/node quay.io/cilium/cilium quay.io/coreos/etcd
quay.io/jetstack/cert-manager-controller
quay.io/prometheus/alertmanager quay.io/prometheus/node-exporter quay.io/prometheus/prometheus
registry.k8s.io/busybox registry.k8s.io/echoserver registry.k8s.io/etcd registry.k8s.io/hpa-example
registry.k8s.io/ingress-nginx/controller registry.k8s.io/kube-apiserver registry.k8s.io/kube-controller-manager
registry.k8s.io/kube-proxy registry.k8s.io/kube-scheduler registry.k8s.io/kube-state-metrics/kube-state-metrics
registry.k8s.io/metrics-server/metrics-server registry.k8s.io/nginx-slim
""".split())  # noqa: SIM905

# People try these names of products on Docker Hub, but the official image has another one or is in a namespace.
NOT_OFFICIAL = frozenset("""
alertmanager apache apache2 grafana java keycloak kubectl mongodb mysql-server nodejs postgresql prometheus python3
""".split())  # noqa: SIM905

_RANGE = re.compile(r"(\d+)(?:-(\d+))?(\+?)")


class _Line(NamedTuple):
    """Versions that one word covers: the range of each component, and the tag's prefix."""

    prefixes: tuple[str, ...]
    ranges: tuple[range, ...]
    padded: bool  # the minor version has two digits: 24.04


def has_version(name: str, tag: str) -> bool:
    """Whether this version of a public image exists; ``tag`` is a version such as ``1.27`` or ``v3.1.2``."""
    prefix, parts = ("v", tag[1:].split(".")) if tag.startswith("v") else ("", tag.split("."))
    numbers = [int(part) for part in parts[:3]]
    for line in _lines(VERSIONS[name]):
        covers = all(number in each for number, each in zip(numbers[:2], line.ranges, strict=False))
        if covers and (not line.padded or len(parts) == 1 or len(parts[1]) == 2):
            fits = len(numbers) <= len(line.ranges) and all(map(_contains, line.ranges, numbers))
            return prefix in line.prefixes and fits
    return False


def _contains(numbers: range, number: int) -> bool:
    return number in numbers


def _lines(text: str) -> Iterator[_Line]:
    for word in text.split():
        prefixes = ("", "v") if word.startswith("v?") else ("v",) if word.startswith("v") else ("",)
        parts = word.lstrip("v?").split(".")
        yield _Line(prefixes, tuple(map(_range, parts)), len(parts) > 1 and parts[1][:1] == "0" and len(parts[1]) == 2)


def _range(text: str) -> range:
    found = _RANGE.fullmatch(text)
    assert found is not None, text
    return range(int(found[1]), int(found[2] or found[1]) + (NEWER if found[3] else 0) + 1)
