"""Names of public images, and how their versions are written, to tell a misspelt reference from one's own.

Versions are written in words like ``1.7-31+.0-13``: major version 1, its minor versions 7 to 31, each with patches 0 to
13. ``+`` means that newer ones appear regularly, so ``NEWER`` more of them are accepted. The first word that covers a
version's major and minor decides. A leading ``v`` belongs to the tag; ``v?``: with or without.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import product
from typing import NamedTuple

from orrery.userland.image import Reference, digest_of
from orrery.userland.versions import NUMBERED_TAG

NEWER = 4

# Besides those that have tags in the catalogue.
NAMES = frozenset("""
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
registry.k8s.io/kube-scheduler registry.k8s.io/kube-state-metrics/kube-state-metrics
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


def has_version(versions: str, tag: str) -> bool:
    """Whether an image with these versions has a tag; ``tag`` is a version such as ``1.27`` or ``v3.1.2``."""
    prefix, parts = ("v", tag[1:].split(".")) if tag.startswith("v") else ("", tag.split("."))
    numbers = [int(part) for part in parts[:3]]
    for line in _lines(versions):
        covers = all(number in each for number, each in zip(numbers[:2], line.ranges, strict=False))
        if covers and (not line.padded or len(parts) == 1 or len(parts[1]) == 2):
            fits = len(numbers) <= len(line.ranges) and all(map(_contains, line.ranges, numbers, strict=False))
            return prefix in line.prefixes and fits
    return False


@lru_cache(maxsize=256)
def version_tag(versions: str, reference: Reference) -> str:
    """The tag that determines an image's version. A digest from the simulated registry takes precedence over the tag.
    A number that the software never had, as in ``me/nginx:v2``, counts as ``latest``."""
    if reference.digest:
        for number, variant in product(("stable", "lts", *_numbered_tags(versions)), ("", "-alpine", "-slim")):
            if digest_of(reference._replace(tag=number + variant, digest="")) == reference.digest:
                return number + variant
    numbered = NUMBERED_TAG.match(reference.tag)
    return "latest" if versions and numbered and not has_version(versions, numbered[0]) else reference.tag


def _numbered_tags(versions: str) -> Iterator[str]:
    for line in _lines(versions):
        for length in range(1, len(line.ranges) + 1):
            for prefix, numbers in product(line.prefixes, product(*line.ranges[:length])):
                yield prefix + ".".join(str(number).zfill(2 * line.padded) for number in numbers)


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
