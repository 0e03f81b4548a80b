"""Image profiles: size, default command, ports, start and stop times.

Unknown images get a plausible profile with a size derived from their name. ``availability`` decides which images exist.
"""

from __future__ import annotations

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from orrery.machinery.workloads.image_references import Reference as Reference
from orrery.machinery.workloads.image_references import parse_reference as parse_reference
from orrery.userland.image_accounts import accounts
from orrery.userland.image_files import IMAGE_FILES, os_release

MIB = 1 << 20

_ONLY_BUSYBOX = ("busybox", "busyboxplus", "prometheus", "alertmanager")  # without a package manager
_OF_PROMETHEUS = "docker.io/prom", "quay.io/prometheus"
_LOAD_GENERATORS = {"hey": ("hey",), "fortio": ("fortio", "netshoot"), "ab": ("httpd", "netshoot")}  # their images


@dataclass(frozen=True, slots=True)
class ImageProfile:
    """What one repository holds.

    ``entrypoint`` and ``cmd``: the default command. ``server``: it runs until it is stopped; otherwise it ends at once.
    ``shell``: a general image in which common commands run. ``ports``: open after ``ready_ns``; ``paths``: HTTP paths
    that return 200 (empty: all). ``stop_ns``: time from SIGTERM to the end. ``log``: output at the start. ``clients``:
    which of curl, wget and nslookup it contains; None: all. ``base``: "debian", "busybox" or "scratch", which
    determines the installed programs; ``tools`` are additional ones. ``needs``: variables; if none of them is set, the
    container ends with ``complaint``.
    """

    name: str
    size_bytes: int
    entrypoint: tuple[str, ...] = ()
    cmd: tuple[str, ...] = ()
    server: bool = True
    shell: bool = False
    ports: tuple[int, ...] = ()
    paths: tuple[str, ...] = ()
    ready_ns: int = 500_000_000
    stop_ns: int = 100_000_000
    stop_code: int = 0
    log: tuple[str, ...] = ()
    clients: tuple[str, ...] | None = None
    base: str = "debian"
    tools: tuple[str, ...] = ()
    needs: tuple[str, ...] = ()
    complaint: str = ""
    root: str = ""  # the folder that it serves files from
    page: str = ""  # the files in it at the start
    user: str = ""  # the user that it runs as; "" is root
    logs_to_stderr: bool = False
    latency_ns: int = 0  # it waits this long before each answer, without using CPU
    error_percent: int = 0  # of its answers that are 500
    described: bool = True  # False: its contents are unknown

    def has_client(self, client: str) -> bool:
        """Whether it contains this client."""
        if client == "ping" and self.described:
            return self.base == "busybox"
        if client in ("dig", "host") and self.described:
            return self.name.endswith(("/agnhost", "dnsutils", "/netshoot"))
        if client in _LOAD_GENERATORS and self.described:
            return self.name.rpartition("/")[2] in _LOAD_GENERATORS[client]
        if client == "tcpdump":
            return client in self.tools
        if client == "getent":
            return self.base != "scratch" and not self.name.endswith("/busybox")
        return client in self.clients if self.clients is not None else self.base != "scratch"

    @property
    def programs(self) -> tuple[str, ...]:
        """The image's own programs that can run in it."""
        return tuple(words[0].rpartition("/")[2] for words in (self.entrypoint, self.cmd) if words)

    @property
    def files(self) -> dict[str, str]:
        """The files in the image."""
        own = {f"{self.root}/index.html": self.page} if self.root else {}
        release = os_release(self.distribution) if self.described else {}
        named = IMAGE_FILES.get(self.name.rpartition("/")[2], {})
        return {**own, **release, **accounts(self.name, self.distribution), **named}

    @property
    def distribution(self) -> str:
        """The distribution of Linux in it: "busybox" for only this program, "" for none."""
        name = self.name.rpartition("/")[2]
        if self.base == "scratch" or name in ("ubuntu", "fedora"):
            return name * (self.base != "scratch")
        return self.base if self.base != "busybox" or name in _ONLY_BUSYBOX else "alpine"

    @classmethod
    def of(cls, document: dict[str, Any]) -> ImageProfile:
        """A profile from its JSON."""
        values: dict[str, Any] = {}
        for key, value in document.items():
            values[key] = tuple(map(_frozen, value)) if isinstance(value, list) else value
        return cls(**values)


def _frozen(value: Any) -> Any:
    return tuple(value) if isinstance(value, list) else value


def _server(name: str, mib: int, cmd: str, ports: tuple[int, ...], ready_ms: int, **more: Any) -> ImageProfile:
    return ImageProfile(
        name, mib * MIB, cmd=tuple(cmd.split()), ports=ports, ready_ns=ready_ms * 1_000_000, **more,
    )


def _general(name: str, mib: int, cmd: str, clients: str, **more: Any) -> ImageProfile:
    return ImageProfile(
        name, mib * MIB, cmd=(cmd,), server=False, shell=True, ready_ns=0, clients=tuple(clients.split()), **more,
    )


_NGINX = (
    "<!DOCTYPE html>\n<html>\n<head><title>Welcome to nginx!</title></head>\n"
    "<body><h1>Welcome to nginx!</h1></body>\n</html>\n"
)
_POSTGRES = (
    "Error: Database is uninitialized and superuser password is not specified.\n"
    "       You must specify POSTGRES_PASSWORD to a non-empty value for the\n"
    '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".'
)


def _mysql(name: str, mib: int, cmd: str, ready_ms: int, prefix: str, **more: Any) -> ImageProfile:
    needs = tuple(f"{prefix}_{each}" for each in ("ROOT_PASSWORD", "ALLOW_EMPTY_PASSWORD", "RANDOM_ROOT_PASSWORD"))
    complaint = (
        "[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n"
        "    You need to specify one of the following as an environment variable:\n"
        + "\n".join(f"    - {each}" for each in needs)
    )
    if prefix == "MARIADB":
        needs += tuple(f"MYSQL_{each.partition('_')[2]}" for each in needs)
    log = (
        f"{{time}} 0 [System] [MY-010116] [Server] /usr/sbin/{cmd} starting as process 1",
        f"{{time}} 0 [System] [MY-010931] [Server] /usr/sbin/{cmd}: ready for connections. port: 3306",
    )
    return _server(name, mib, cmd, (3306,), ready_ms, needs=needs, complaint=complaint, log=log,
                   logs_to_stderr=True, **more)


_REDIS_LOG = (
    "1:C {time} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", "1:M {time} * Running mode=standalone, port=6379.",
    "1:M {time} * Server initialized", "1:M {time} * Ready to accept connections tcp",
)
_SAMPLES = ("gcr.io/google-samples", "us-docker.pkg.dev/google-samples/containers/gke")
PAUSE = "registry.k8s.io/pause:3.10.1"

CATALOGUE: tuple[ImageProfile, ...] = (
    ImageProfile("registry.k8s.io/pause", 320 * 1024, entrypoint=("/pause",), ready_ns=0, user="65535",
                 base="scratch"),
    _server("docker.io/library/nginx", 72, "nginx -g daemon_off", (80,), 350, paths=("/", "/index.html"),
            clients=("curl",), root="/usr/share/nginx/html", page=_NGINX, log=(
                "/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration",
                "/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/",
                "/docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh",
                "/docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh",
                "/docker-entrypoint.sh: Launching /docker-entrypoint.d/30-tune-worker-processes.sh",
                "/docker-entrypoint.sh: Configuration complete; ready for start up",
            )),
    _server("docker.io/library/httpd", 58, "httpd-foreground", (80,), 400, paths=("/", "/index.html"),
            logs_to_stderr=True,
            root="/usr/local/apache2/htdocs", page="<html><body><h1>It works!</h1></body></html>\n"),
    _server("docker.io/library/redis", 45, "redis-server", (6379,), 300, tools=("redis-cli", "gosu"), log=_REDIS_LOG),
    _server("docker.io/library/memcached", 32, "memcached", (11211,), 150, user="memcache"),
    _server("docker.io/library/postgres", 156, "postgres", (5432,), 3500, stop_ns=900_000_000, logs_to_stderr=True,
            log=("{time} [1] LOG:  starting PostgreSQL", "{time} [1] LOG:  listening on IPv4 address, port 5432",
                 "{time} [1] LOG:  database system is ready to accept connections"),
            tools=("pg_isready", "psql", "pg_dump", "createdb", "dropdb", "gosu"), complaint=_POSTGRES,
            needs=("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD")),
    _mysql("docker.io/library/mysql", 237, "mysqld", 9000, "MYSQL", stop_ns=1_800_000_000,
           tools=("mysqladmin", "mysql", "gosu")),
    _mysql("docker.io/library/mariadb", 122, "mariadbd", 6000, "MARIADB", stop_ns=1_200_000_000,
           tools=("mariadb-admin", "mariadb", "mysql", "gosu")),
    _server("docker.io/library/mongo", 290, "mongod", (27017,), 3000, stop_ns=700_000_000,
            tools=("mongo", "mongosh", "gosu"), log=(
                '{"t":{"$date":"{time}"},"s":"I","c":"NETWORK","ctx":"listener","msg":"Waiting for connections"}',
            )),
    _server("docker.io/library/rabbitmq", 104, "rabbitmq-server", (5672, 15672), 9000,
            stop_ns=2_500_000_000),
    _server("registry.k8s.io/fluentd-gcp", 87, "fluentd", (), 2000),
    ImageProfile("docker.io/library/job-wq-1", 45 * MIB, server=False, shell=True, ready_ns=0,  # built in a tutorial
                 cmd=("/bin/sh", "-c", "/usr/bin/amqp-consume --url=$BROKER_URL -q $QUEUE -c 1 /worker.py"),
                 tools=("amqp-consume", "python")),
    ImageProfile("docker.io/library/job-wq-2", 360 * MIB, server=False, shell=True, ready_ns=0,  # likewise
                 cmd=("/bin/sh", "/worker.sh"), tools=("redis-cli", "python")),
    _server("docker.io/library/traefik", 55, "traefik", (80, 8080), 600, base="busybox"),
    _server("docker.io/library/haproxy", 41, "haproxy", (80,), 200, user="haproxy"),
    _server("docker.io/library/wordpress", 240, "apache2-foreground", (80,), 1500),
    _server("docker.io/library/tomcat", 190, "catalina.sh run", (8080,), 4000, stop_ns=700_000_000),
    _server("docker.io/hashicorp/http-echo", 6, "", (5678,), 60, base="scratch", entrypoint=("/http-echo",)),
    _server("docker.io/grafana/grafana", 170, "grafana", (3000,), 3000, base="busybox", user="472"),
    ImageProfile("docker.io/kubernetesui/dashboard", 72 * MIB, entrypoint=("/dashboard",), ports=(8443, 9090),
                 ready_ns=500_000_000, base="scratch", user="1001"),
    *(ImageProfile(f"{where}/prometheus", 115 * MIB, entrypoint=("/bin/prometheus",),
                   cmd=("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"),
                   ports=(9090,), ready_ns=1_200_000_000, base="busybox", user="nobody", tools=("promtool",))
      for where in _OF_PROMETHEUS),
    *(ImageProfile(f"{where}/alertmanager", 32 * MIB, entrypoint=("/bin/alertmanager",),
                   cmd=("--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager"),
                   ports=(9093,), ready_ns=300_000_000, base="busybox", user="nobody", tools=("amtool",))
      for where in _OF_PROMETHEUS),
    ImageProfile("orrery.dev/pager", 6 * MIB, entrypoint=("/pager",), ports=(8080,), ready_ns=100_000_000,
                 base="scratch"),
    _server("docker.io/nginxinc/nginx-unprivileged", 72, "nginx -g daemon_off", (8080,), 350,
            user="101", root="/usr/share/nginx/html", page=_NGINX),
    *(_server(f"{where}/kubernetes-bootcamp", 75, "node server.js", (8080,), 700,
              log=("Kubernetes Bootcamp App Started At: {time} | Running On:  {pod}",))
      for where in ("gcr.io/google-samples", "gcr.io/k8s-minikube", "docker.io/jocatalin")),
    *(_server(f"{where}/hello-app", 12, "hello-app", (8080,), 100, base="busybox", logs_to_stderr=True,
              log=("{go} Server listening on port 8080",)) for where in _SAMPLES),
    _server("gcr.io/google-samples/node-hello", 180, "node server.js", (8080,), 600),
    _server("gcr.io/google-samples/hello-go-gke", 6, "hello-go-gke", (80,), 80, base="busybox"),
    _server("gcr.io/google-samples/hello-frontend", 50, "nginx -g daemon_off", (80,), 350, clients=("curl",)),
    *(_server(f"{where}/gb-redis-follower", 45, "redis-server --replicaof redis-leader 6379", (6379,), 300,
              tools=("redis-cli",), log=_REDIS_LOG) for where in _SAMPLES),
    _general("gcr.io/google-samples/xtrabackup", 90, "bash", "", tools=("xtrabackup", "xbstream", "ncat", "mysql")),
    _server("registry.k8s.io/kubernetes-zookeeper", 95, "java QuorumPeerMain", (2181, 2888, 3888), 900,
            tools=("ps", "nc", "pkill", "java", "zkCli.sh"), user="1000"),
    _server("gcr.io/google-samples/cassandra", 150, "java CassandraDaemon", (7000, 7199, 9042), 12_000,
            stop_ns=1_500_000_000, tools=("ps", "nc", "java"), log=(
                "INFO  {time} Hostname: {pod}", "INFO  {time} Loading persisted ring state",
                "INFO  {time} Starting Messaging Service on port 7000", "INFO  {time} JOINING: Finish joining ring",
                "INFO  {time} Starting listening for CQL clients on /0.0.0.0:9042 (unencrypted)...",
            )),
    *(_server(f"{where}/gb-frontend", 140, "apache2-foreground", (80,), 900) for where in _SAMPLES),
    _server("docker.io/bprashanth/nginxhttps", 60, "nginx -g daemon_off", (80, 443), 350, clients=("curl",),
            root="/usr/share/nginx/html", page=_NGINX),
    _server("registry.k8s.io/nginx-slim", 40, "nginx -g daemon_off", (80,), 350, paths=("/", "/index.html"),
            clients=("curl",), root="/usr/share/nginx/html", page=_NGINX),
    _server("registry.k8s.io/hpa-example", 185, "apache2-foreground", (80,), 600, root="/var/www/html", page="OK!"),
    _server("registry.k8s.io/serve_hostname", 8, "serve_hostname", (9376,), 60, base="scratch"),
    _server("registry.k8s.io/echoserver", 45, "nginx", (8080,), 350),
    *(_server(f"docker.io/orrery/{name}", 9, name, (8443,), 100, base="scratch")
      for name in ("admission-webhook", "access-webhook", "oidc-issuer", "extension-apiserver")),
    _server("registry.k8s.io/e2e-test-images/agnhost", 53, "agnhost pause", (80, 8080), 150, base="busybox"),
    *(ImageProfile(f"orrery.dev/{name}", 12 * MIB, entrypoint=(f"/{name}",), base="scratch")
      for name in ("gateway-controller", "pod-certificate-signer")),
    ImageProfile("registry.k8s.io/ingress-nginx/controller", 105 * MIB, cmd=("/nginx-ingress-controller",),
                 ready_ns=400_000_000, base="busybox", user="www-data"),
    ImageProfile("registry.k8s.io/ingress-nginx/kube-webhook-certgen", 23 * MIB,
                 entrypoint=("/kube-webhook-certgen",), ready_ns=50_000_000, base="scratch", user="65532"),
    ImageProfile("registry.k8s.io/sig-storage/csi-provisioner", 29 * MIB, entrypoint=("/csi-provisioner",),
                 ports=(8080,), ready_ns=200_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/sig-storage/csi-attacher", 28 * MIB, entrypoint=("/csi-attacher",),
                 ports=(8081,), ready_ns=200_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/sig-storage/csi-resizer", 28 * MIB, entrypoint=("/csi-resizer",),
                 ports=(8082,), ready_ns=200_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/sig-storage/csi-snapshotter", 28 * MIB, entrypoint=("/csi-snapshotter",),
                 ports=(8083,), ready_ns=200_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/sig-storage/snapshot-controller", 26 * MIB, entrypoint=("/snapshot-controller",),
                 ports=(8080,), ready_ns=200_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/sig-storage/csi-node-driver-registrar", 12 * MIB,
                 entrypoint=("/csi-node-driver-registrar",), ready_ns=100_000_000, base="scratch"),
    ImageProfile("orrery.dev/device-plugin", 18 * MIB, entrypoint=("/device-plugin",), ready_ns=100_000_000,
                 base="scratch"),
    ImageProfile("orrery.dev/dra-driver", 26 * MIB, entrypoint=("/dra-driver",), ready_ns=100_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/node-problem-detector/node-problem-detector", 58 * MIB,
                 entrypoint=("/node-problem-detector",), ready_ns=200_000_000),
    ImageProfile("orrery.dev/csi-driver", 24 * MIB, entrypoint=("/csi-driver",), ready_ns=100_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/coredns/coredns", 19 * MIB, entrypoint=("/coredns",), ready_ns=400_000_000,
                 stop_ns=5_000_000_000, base="scratch"),
    ImageProfile("registry.k8s.io/metrics-server/metrics-server", 22 * MIB, entrypoint=("/metrics-server",),
                 ports=(10250,), ready_ns=300_000_000, base="scratch", user="1000"),
    ImageProfile("docker.io/library/hello-world", 10 * 1024, cmd=("/hello",), server=False, ready_ns=0, base="scratch",
                 log=("", "Hello from Docker!",
                      "This message shows that your installation appears to be working correctly.")),
    _general("docker.io/library/busybox", 2, "sh", "wget nslookup", base="busybox"),
    _general("docker.io/library/alpine", 4, "sh", "wget nslookup", base="busybox"),
    _general("docker.io/library/debian", 49, "bash", ""),
    _general("registry.k8s.io/build-image/debian-base", 27, "sh", ""),
    _general("docker.io/library/ubuntu", 30, "bash", "",
             tools=("ps", "top", "free", "pgrep", "pkill", "pidof", "uptime", "watch")),
    _general("docker.io/library/fedora", 80, "bash", "curl"),
    _general("docker.io/library/perl", 340, "perl", "curl wget"),
    _general("docker.io/library/python", 360, "python3", "curl wget", tools=("python",)),
    _general("docker.io/library/node", 390, "node", "curl wget"),
    _general("docker.io/library/golang", 300, "bash", "curl wget"),
    _general("docker.io/radial/busyboxplus", 5, "sh", "curl wget nslookup", base="busybox"),
    _general("docker.io/library/bash", 6, "bash", "wget nslookup", base="busybox", tools=("bash",)),
    _general("docker.io/curlimages/curl", 9, "curl", "curl wget nslookup", base="busybox", user="curl_user"),
    _general("docker.io/nicolaka/netshoot", 200, "bash", "curl wget nslookup", base="busybox",
             tools=("bash", "ss", "jq", "vim", "tcpdump", "tshark", "mtr", "nmap", "iperf3", "socat")),
    _general("docker.io/polinux/stress", 4, "stress", "wget nslookup", base="busybox", tools=("stress",)),
    ImageProfile("docker.io/williamyeh/hey", 4 * MIB, entrypoint=("/hey",), server=False, shell=True, ready_ns=0,
                 base="scratch"),
    ImageProfile("docker.io/fortio/fortio", 6 * MIB, entrypoint=("/usr/bin/fortio",), cmd=("server",), ports=(8080,),
                 ready_ns=100_000_000, base="scratch"),
    ImageProfile("docker.io/vish/stress", 4 * MIB, entrypoint=("/stress",), server=False, shell=True, ready_ns=0,
                 base="scratch", tools=("stress",)),
)


def find(reference: Reference, catalogue: Sequence[ImageProfile] = CATALOGUE) -> ImageProfile | None:
    """What the catalogue says about the image; None if nothing."""
    for profile in catalogue:
        if profile.name == reference.name:
            return profile
    return None


def profile_of(reference: Reference, catalogue: Sequence[ImageProfile] = CATALOGUE) -> ImageProfile:
    """The profile of an image. An unknown image has the profile of the well-known image with the same name
    (``registry.k8s.io/busybox``), or is a server of 20 to 220 MiB."""
    known = find(reference, catalogue) or _namesake(reference, catalogue)
    if known is not None:
        return replace(known, base="busybox") if "alpine" in reference.tag else known
    draw = int.from_bytes(hashlib.sha256(reference.name.encode()).digest()[:4], "big")
    name = reference.repository.rpartition("/")[2]
    return ImageProfile(
        reference.name, 20 * MIB + draw % (200 * MIB), cmd=(name,), ready_ns=(300 + draw % 1500) * 1_000_000,
        user="1000", described=False,
    )


def _namesake(reference: Reference, catalogue: Sequence[ImageProfile]) -> ImageProfile | None:
    """The well-known image of the same name in another registry or namespace. Languages are excluded: elsewhere, an
    image called "python" is probably a program in Python."""
    official = f"docker.io/library/{reference.repository.rpartition('/')[2]}"
    found = next((profile for profile in catalogue if profile.name == official), None)
    language = found is not None and found.cmd[:1] in (("python3",), ("node",), ("perl",))
    mirrored = reference.repository.startswith(("library/", "docker/library/")) or "/" not in reference.repository
    if found is None or (language and not mirrored):
        return None
    user = "1001" if reference.repository.startswith("bitnami/") else found.user
    return replace(found, name=reference.name, user=user)


def fingerprint(login: str) -> str:
    """Stands for ``user:password`` in messages to a registry, so that the trace contains no password."""
    return hashlib.sha256(login.encode()).hexdigest()[:16]


def digest_of(reference: Reference) -> str:
    """The digest of the image's manifest: a function of its full reference."""
    return reference.digest or f"sha256:{hashlib.sha256(str(reference).encode()).hexdigest()}"


def layers_of(reference: Reference, size_bytes: int) -> tuple[tuple[str, int], ...]:
    """The image's layers as (digest, size): a base, installed packages, and the program."""
    shares = (55, 35, 10) if size_bytes >= 8 * MIB else (100,)
    return tuple(
        (f"sha256:{hashlib.sha256(f'{reference.name}:{reference.tag}/{index}'.encode()).hexdigest()}",
         max(1, size_bytes * share // 100))
        for index, share in enumerate(shares)
    )
