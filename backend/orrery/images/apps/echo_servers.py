"""Small servers of tutorials: they say who they are, or repeat the request."""

from __future__ import annotations

from dataclasses import replace

from orrery.images.building import SAMPLES, anywhere, server_image, text_page
from orrery.images.software import launched_version
from orrery.node.containerd.log import go_log_time
from orrery.userland.container_image import ServerContainer, StartConditions
from orrery.userland.http import Request

_IN_USE = StartConditions(port_in_use="listen tcp :{port}: bind: address already in use")


def _hello_app(container: ServerContainer, request: Request) -> str:
    path = request.path.partition("?")[0]
    container.log.write_error(f"{go_log_time(container.host.wall_ns())} Serving request: {path}\n")
    version = launched_version(container.launch, "hello-app")
    return f"Hello, world!\nVersion: {version}\nHostname: {container.launch.pod}\n"


def _bootcamp(container: ServerContainer, request: Request) -> str:
    version = launched_version(container.launch, "kubernetes-bootcamp")
    return f"Hello Kubernetes bootcamp! | Running on: {container.launch.pod} | v={version}\n"


def _http_echo(container: ServerContainer, request: Request) -> str:
    for place, word in enumerate(container.behaviour.argv):
        flag, equals, text = word.lstrip("-").partition("=")
        if flag == "text":
            return f"{text if equals else ' '.join(container.behaviour.argv[place + 1:place + 2])}\n"
    return "hello-world\n"


def _whoami(container: ServerContainer, request: Request) -> str:
    return (
        f"Hostname: {container.launch.pod}\nIP: 127.0.0.1\nIP: {container.ip}\n"
        + f"IP: {container.ip6}\n" * bool(container.ip6) + f"RemoteAddr: {request.source}\n"
        f"{request.method} {request.path} HTTP/1.1\n"
        + "".join(f"{name.title()}: {value}\n" for name, value in request.all_headers.items())
    )


def _echoserver(container: ServerContainer, request: Request) -> str:
    return (
        f"CLIENT VALUES:\nclient_address={request.source.rpartition(':')[0]}\ncommand={request.method}\n"
        f"real path={request.path}\n\nHEADERS RECEIVED:\n"
        + "".join(f"{name}={value}\n" for name, value in sorted(request.all_headers.items()))
        + f"BODY:\n{request.body or '-no body in request-'}"
    )


_BOOTCAMP_SOURCE = """\
// [orrery] This is not the image's real file. Like the real server, the imitation listens at port 8080,
// and answers each request with the name of its Pod and its version.
"""

IMAGES = (
    *(server_image(
        f"{where}/hello-app", 12, "hello-app", (8080,), 100, base="busybox", logs_to_stderr=True, tags=tags,
        log=("{go} Server listening on port 8080",), conditions=_IN_USE,
        imitation=text_page(_hello_app, port_variable="PORT"),
    ) for where, tags in zip(SAMPLES, ("1.0 2.0", ""), strict=True)),
    *(server_image(
        f"{where}/kubernetes-bootcamp", 75, "node server.js", (8080,), 700, tags="v1 v2",
        log=("Kubernetes Bootcamp App Started At: {time} | Running On:  {pod}",),
        imitation=text_page(_bootcamp, configure=lambda behaviour, files: replace(behaviour, handles_sigterm=False)),
        own_files={"/server.js": _BOOTCAMP_SOURCE},
    ) for where in ("gcr.io/google-samples", "gcr.io/k8s-minikube", "docker.io/jocatalin")),
    server_image(
        "gcr.io/google-samples/node-hello", 180, "node server.js", (8080,), 600,
        imitation=text_page(lambda container, request: "Hello Kubernetes!"),
    ),
    server_image(
        "gcr.io/google-samples/hello-go-gke", 6, "hello-go-gke", (80,), 80, base="busybox",
        imitation=text_page(lambda container, request: '{"message":"Hello"}\n'),
    ),
    server_image(
        "docker.io/hashicorp/http-echo", 6, "", (5678,), 60, base="scratch", entrypoint=("/http-echo",),
        imitation=text_page(_http_echo, options=("-text", "--text"), unread_variables="ECHO_TEXT"), conditions=_IN_USE,
    ),
    server_image(
        "registry.k8s.io/serve_hostname", 8, "serve_hostname", (9376,), 60, base="scratch",
        imitation=text_page(lambda container, request: f"{container.launch.pod}\n"),
    ),
    server_image("registry.k8s.io/echoserver", 45, "nginx", (8080,), 350, imitation=text_page(_echoserver)),
    anywhere("whoami", imitation=text_page(_whoami)),
)
