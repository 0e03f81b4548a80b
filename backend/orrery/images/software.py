"""The releases of the software in the built-in images, and the commands that print a version."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.userland.program import Launch
from orrery.userland.versions import SYSTEM_SOFTWARE, Software, VersionCommand, version_for

SOFTWARE: Mapping[str, Software] = {
    **SYSTEM_SOFTWARE,
    "alertmanager": Software("0.29.0 0.28.1", commands=(
        VersionCommand("alertmanager amtool", "--version", "{command}, version {version}"),
    )),
    "coredns": Software("1.14.2", commands=(
        VersionCommand("coredns", "-version --version", "CoreDNS-{version}"),
    )),
    "golang": Software("1.25.4 1.24.10 1.23.12 1.22.12 1.21.13", "GOLANG_VERSION", (
        VersionCommand("go", "version", "go version go{version} linux/amd64"),
    )),
    "haproxy": Software("3.2.8 2.9.15", "HAPROXY_VERSION", (
        VersionCommand("haproxy", "-v", "HAProxy version {version}"),
    )),
    "hello-app": Software("1.0.0"),
    "httpd": Software("2.4.65 2.2.34", "HTTPD_VERSION", (
        VersionCommand("httpd apachectl", "-v", "Server version: Apache/{version} (Unix)"),
    )),
    "kubernetes-bootcamp": Software("1"),
    "memcached": Software("1.6.39 1.5.22 1.4.39", "MEMCACHED_VERSION", (
        VersionCommand("memcached", "-V --version", "memcached {version}"),
    )),
    "mongo": Software("8.2.1 8.0.15 7.0.25 6.0.26 5.0.31 4.4.29 3.6.23", "MONGO_VERSION", (
        VersionCommand("mongod", "--version", "db version v{version}"),
    )),
    "mysql": Software("9.5.0 8.4.7=lts 8.0.44 5.7.44 5.6.51 5.5.62", "MYSQL_VERSION", (
        VersionCommand("mysql mysqld mysqladmin", "-V --version",
                       "{command}  Ver {version} for Linux on x86_64 (MySQL Community Server - GPL)"),
    )),
    "mariadb": Software("12.0.2 11.8.3=lts 11.4.8 10.11.14 10.6.23 5.5.64", "MARIADB_VERSION", (
        VersionCommand("mariadb mariadbd mariadb-admin mysql", "-V --version",
                       "{command}  Ver {version}-MariaDB for debian-linux-gnu on x86_64"),
    )),
    "nginx": Software(
        "1.29.3 1.28.0=stable 1.27.5 1.26.3 1.25.5 1.23.4 1.22.1 1.21.6 1.20.2 1.19.10 1.17.10 1.16.1 1.15.12 1.14.2 "
        "1.13.12 1.12.2 1.11.13 1.10.3 1.9.15 1.8.1 1.7.12", "NGINX_VERSION",
    ),
    "node": Software("25.2.1 24.11.1=lts 22.21.1 20.19.5 18.20.8 16.20.2 14.21.3", "NODE_VERSION", (
        VersionCommand("node", "-v --version", "v{version}"),
    )),
    "postgres": Software("18.1 17.7 16.11 15.15 14.20 13.23 12.22 11.16 10.21 9.6.24", "PG_VERSION", (
        VersionCommand("postgres psql pg_dump pg_isready", "-V --version", "{command} (PostgreSQL) {version}"),
    )),
    "prometheus": Software("3.7.0 2.55.1", commands=(
        VersionCommand("prometheus promtool", "--version", "{command}, version {version}"),
    )),
    "rabbitmq": Software("4.2.0 3.13.7 3.12.14", "RABBITMQ_VERSION", (
        VersionCommand("rabbitmqctl", "version", "{version}"),
    )),
    "redis": Software("8.2.3 7.4.7 7.2.12 7.0.15 6.2.21 6.0.20 5.0.14 4.0.14 3.2.12", "REDIS_VERSION", (
        VersionCommand("redis-cli", "-v --version", "redis-cli {version}"),
        VersionCommand("redis-server", "-v --version", "Redis server v={version} sha=00000000:0 bits=64"),
    )),
    "tomcat": Software("11.0.13 10.1.48 9.0.111 8.5.100", "TOMCAT_VERSION", (
        VersionCommand("catalina.sh", "version", "Server version: Apache Tomcat/{version}"),
    )),
    "traefik": Software("3.6.1 2.11.31 1.7.34", commands=(
        VersionCommand("traefik", "version", "Version:      {version}"),
    )),
}


def launched_version(launch: Launch, software: str) -> str:
    """The version of a container's main program."""
    return version_for(SOFTWARE[software], launch.tag)
