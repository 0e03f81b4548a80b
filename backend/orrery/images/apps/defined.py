"""The images that people define: in the cluster's configuration, or by a document of the kind Image."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from functools import partial
from http import HTTPStatus
from typing import Any

from orrery.images.apps.admission import review_or_name
from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery import quantity
from orrery.machinery.encoding.config_values import ConfigValue
from orrery.machinery.ip_families import without_port
from orrery.machinery.objects import Object
from orrery.machinery.time import format_time
from orrery.userland.container_image import ContainerImage, Imitation, ServerContainer, ServerUsage
from orrery.userland.files.container import ContainerFiles
from orrery.userland.http import CALLS, HttpPage, Request
from orrery.userland.http_client import parse
from orrery.userland.image import MIB, Reference, parse_reference
from orrery.userland.program import Behaviour

IMAGE_TYPE = ("orrery.dev/v1", "Image")
MAX_DEFINITIONS = 1000  # of a run; each tag is one
MAX_ITEMS, MAX_TEXT = 100, 4096  # of a definition's lists, and of their texts
_SHORTEST_NS = 400 * MILLISECOND  # of a program that runs once
_AS_USUAL = 0  # as the status of a path: it keeps the answer that it would have without `paths`
_MAX_LOGGED = 200  # characters of a path, and of the reason for an error
_OF_ANY_IMAGE = ("size", "user", "command")  # the other keys describe a server


@dataclass(frozen=True, slots=True)
class ImageDefinition:
    """``name``: a repository in full; ``tag`` "": all its tags. ``ends``: it is no server, unless it serves for
    ``lifetime_ns`` first. ``paths``: each with its status and text. ``keys``: those that were written.
    IMAGE_KEYS explains the rest."""

    name: str
    size_bytes: int = 50 * MIB
    command: tuple[str, ...] = ()
    ports: tuple[int, ...] = ()
    ends: bool = False
    ready_ns: int = 500 * MILLISECOND
    stop_ns: int = 100 * MILLISECOND
    latency_ns: int = 0
    error_percent: int = 0
    tag: str = ""
    paths: tuple[tuple[str, int, str], ...] = ()
    user: str = ""
    memory_bytes: int = 0
    lifetime_ns: int = 0
    exit_code: int = 0
    log: tuple[str, ...] = ()
    calls: tuple[str, ...] = ()
    keys: tuple[str, ...] = ()
    health_path: str = ""
    request_cpu_ns: int = 0
    logs_requests: bool = False
    has_only_versions: bool = False

    def lacks(self, tag: str) -> bool:
        return self.has_only_versions and tag not in (self.tag, "latest", "") and not re.match(r"v?[0-9]", tag)

    def image(self, known: ContainerImage | None = None, tag: str = "") -> ContainerImage:
        """``known``: Orrery's own imitation of the image, which stays wherever the definition says nothing.
        ``tag``: the one that the container runs."""
        if known is None or not (_has_server(known) or {*self.keys} <= {*_OF_ANY_IMAGE}):
            known = ContainerImage(
                self.name, self.size_bytes, cmd=(self.name.rpartition("/")[2],), ready_ns=self.ready_ns,
                stop_ns=self.stop_ns, imitation=Imitation(answer=review_or_name), described=False,
            )
        old, mib = known.imitation, -(-self.memory_bytes // MIB)
        imitation = replace(
            old, answer=partial(self._answer, known), configure=partial(self._configure, known),
            usage=ServerUsage(mib, mib, 1, 1000) if mib else old.usage,
            hangs_up=() if self.paths else self.ports if self.ports and old.hangs_up else old.hangs_up,
            speaks_first=old.speaks_first and not self.paths,
            on_answer=self._log_request if self.logs_requests else old.on_answer,
        )
        log = tuple(line.replace("{tag}", tag) for line in self.log)
        return replace(
            known, imitation=imitation, is_defined=True, cmd=self.command or known.cmd, user=self.user or known.user,
            ports=self.ports or known.ports, paths=() if self.paths else known.paths,
            size_bytes=self.size_bytes if "size" in self.keys else known.size_bytes,
            ready_ns=self.ready_ns if "startup" in self.keys else known.ready_ns,
            stop_ns=self.stop_ns if "shutdown" in self.keys else known.stop_ns,
            log=log if log or "log" in self.keys else known.log,
            latency_ns=self.latency_ns or known.latency_ns, error_percent=self.error_percent or known.error_percent,
        )

    def _answer(
        self, known: ContainerImage, container: ServerContainer, port: int, request: Request
    ) -> HttpPage | None:
        if self._is_health_check(request):
            return HttpPage(code=HTTPStatus.OK.value, text="ok\n")
        if self.request_cpu_ns:
            container.meter.work(container.host.kernel.now_ns, self.request_cpu_ns)
        page = self._own_answer(known, container, port, request)
        if page is None or page.asks or not self.calls:
            return page
        return replace(page, asks=(CALLS, *self.calls))

    def _is_health_check(self, request: Request) -> bool:
        return bool(self.health_path) and request.path.partition("?")[0] == self.health_path

    def _log_request(self, container: ServerContainer, request: Request, page: HttpPage) -> None:
        if self._is_health_check(request):
            return
        time = format_time(container.host.wall_ns())
        line = f"{without_port(request.source) or '-'} {request.method} {request.path[:_MAX_LOGGED]} {page.code}"
        if page.code >= HTTPStatus.INTERNAL_SERVER_ERROR:
            reason = " ".join(page.text[:_MAX_LOGGED].split()) or page.reason
            container.log.write_error(f"{time} ERROR {line} ({reason})\n")
        else:
            container.log.write(f"{time} INFO {line}\n")

    def _own_answer(
        self, known: ContainerImage, container: ServerContainer, port: int, request: Request
    ) -> HttpPage | None:
        asked = request.path.partition("?")[0]
        if not self.paths or (asked, _AS_USUAL, "") in self.paths:
            is_moved = port in self.ports and known.ports and port not in known.ports
            return known.imitation.answer(container, known.ports[0] if is_moved else port, request)
        found = (HttpPage(code=code, text=text) for path, code, text in self.paths if path == asked)
        return next(found, HttpPage(code=404, text="404 page not found\n"))

    def _configure(self, known: ContainerImage, usual: Behaviour, files: ContainerFiles) -> Behaviour:
        if known.imitation.configure is not None:
            usual = known.imitation.configure(usual, files)
            if usual.exit_code:
                return usual
            usual = replace(usual, ports=self.ports or usual.ports, paths=() if self.paths else usual.paths)
        if self.lifetime_ns:
            return replace(usual, run_ns=self.lifetime_ns, exit_code=self.exit_code)
        if self.ends or self.exit_code:
            return replace(usual, run_ns=max(usual.ready_ns, _SHORTEST_NS), exit_code=self.exit_code, ports=())
        return usual


def _has_server(image: ContainerImage) -> bool:
    """Whether its program is an imitated server, and neither a command nor a simulated process."""
    return image.server and image.executable is None


class DefinedImages:
    """Those of one cluster. ``built_in``: the images that Orrery knows, by name."""

    def __init__(self, definitions: Iterable[ImageDefinition] = ()) -> None:
        self._definitions = [*definitions]
        self.built_in: Mapping[str, ContainerImage] = {}

    @property
    def definitions(self) -> tuple[ImageDefinition, ...]:
        return (*self._definitions,)

    def find(self, reference: Reference) -> ImageDefinition | None:
        """The definition of the image's tag, or else the one for all tags."""
        own = [each for each in self._definitions if each.name == reference.name]
        return next((each for tag in (reference.tag, "") for each in own if each.tag == tag), None)

    def apply(self, document: Object) -> bool:
        """Replaces the definitions that a document of the kind Image names, for the containers that start from now on.
        Returns whether there were any. Raises ValueError."""
        root = ConfigValue.of({"spec": {}, **document})
        root.ignore("apiVersion", "kind")
        name, spec = root.need("metadata", "{name: shop}").need("name", "shop"), root.need("spec", "{ports: [8080]}")
        root.done()
        new = read_image(name, spec, self.built_in)
        kept = [each for each in self._definitions if each.name != new[0].name or new[0].tag not in ("", each.tag)]
        if len(kept) + len(new) > MAX_DEFINITIONS:
            raise ValueError(
                f"a run can define at most {MAX_DEFINITIONS} images and tags; change an existing definition instead"
            )
        existed, self._definitions = len(kept) < len(self._definitions), [*kept, *new]
        return existed


def _items(value: ConfigValue, items: list[Any]) -> list[Any]:
    if len(items) > MAX_ITEMS:
        raise value.error(f"has {len(items)} items; keep at most {MAX_ITEMS}")
    return items


def _text(value: ConfigValue) -> str:
    if len(value.text()) > MAX_TEXT:
        raise value.error(f"is too long; shorten it to {MAX_TEXT} characters")
    return value.text()


def _texts(value: ConfigValue) -> tuple[str, ...]:
    return tuple(map(_text, _items(value, value.list())))


def _bytes(value: ConfigValue) -> int:
    amount = value.value
    if type(amount) not in (str, int, float) or not quantity.is_valid(amount) or quantity.nano(amount) <= 0:
        raise value.error("must be a positive quantity such as 120Mi")
    return quantity.units(amount)


def _runs(value: ConfigValue) -> dict[str, Any]:
    if value.value in ("forever", "once"):
        return {"ends": value.value == "once", "lifetime_ns": 0, "exit_code": 0}
    if not isinstance(value.value, str) or not value.value[:1].isdigit():
        raise value.error("must be forever, once, or a duration such as 30s")
    return {"ends": False, "lifetime_ns": value.span_ns(1, None)}


def _checked_path(path: object, value: ConfigValue) -> str:
    if not isinstance(path, str) or not path.startswith("/") or len(path) > MAX_TEXT:
        raise value.error("a path must start with /, such as /healthz")
    return path


def _path(key: object, value: ConfigValue) -> tuple[str, int, str]:
    path = _checked_path(key, value)
    if value.value is True:
        return path, _AS_USUAL, ""
    status, text = (value, None) if isinstance(value.value, int) else (None, value)
    if isinstance(value.value, dict):
        status, text = value.get("status"), value.get("text")
        value.done()
    body = _text(text) if text is not None else ""
    return path, 200 if status is None else status.integer(200, 599), body.removesuffix("\n") + "\n" if body else ""


def _address(value: ConfigValue) -> str:
    try:
        url = parse(_text(value))
    except ValueError:
        raise value.error("must name a Service, such as cart, cart:8080 or http://cart.shop/items") from None
    return url.geturl()


# By key, in the order of reading: its meaning in Markdown, and the fields that its value sets.
IMAGE_KEYS: dict[str, tuple[str, Callable[[ConfigValue], dict[str, Any]]]] = {
    "ports": ("the ports to listen on, which default to the ports that the Pod declares", lambda value: {
        "ports": tuple(port.integer(1, 65535) for port in _items(value, value.list()))}),
    "paths": ("responses by path: `{/: hello, /healthz: 503, /old: {status: 410, text: gone}}`. Other paths return "
              "404. If `paths` is omitted or a path is set to `true`, the response identifies the Pod", lambda value: {
        "paths": tuple(_path(*item) for item in _items(value, value.items()))}),
    "calls": ("the Services to call on each request or HTTP probe: `[cart, api:8080/items]`. The response is "
              "500 if any call returns 500, is refused, or takes 2 s to connect", lambda value: {
        "calls": tuple(map(_address, _items(value, value.list())))}),
    "healthPath": ("a path for probes, such as `/healthz`. It returns 200 and skips `calls`, `cpuPerRequest` and "
                   "`logRequests`", lambda value: {"health_path": _checked_path(value.value, value)}),
    "cpuPerRequest": ("the extra CPU time spent before responding to each request, such as `50ms` (at most `10s`)",
                      lambda value: {"request_cpu_ns": value.span_ns(0, 10 * SECOND)}),
    "logRequests": ("if `true`, logs each request's client and status, plus the reason for any 5xx status",
                    lambda value: {"logs_requests": value.flag()}),
    "onlyVersions": ("if `true`, only `latest`, versions such as `1.2` or `v2`, and the listed `tags` can be pulled",
                     lambda value: {"has_only_versions": value.flag()}),
    "errorPercent": ("the percentage of requests and probes that fail with status 500", lambda value: {
        "error_percent": value.integer(0, 100)}),
    "latency": ("the delay before each response", lambda value: {"latency_ns": value.span_ns()}),
    "startup": ("how long the program takes to start listening", lambda value: {"ready_ns": value.span_ns()}),
    "shutdown": ("how long the program takes to exit after SIGTERM", lambda value: {"stop_ns": value.span_ns()}),
    "runs": ("`forever`, `once` (exits after `startup`), or how long to serve before exiting, such as `30s`", _runs),
    "exitCode": ("the exit code. A non-zero code makes the program exit at startup unless `runs` is "
                 "a duration", lambda value: {
        "exit_code": value.integer(0, 255)}),
    "log": ("the lines to print at startup, with `{time}`, `{pod}` and `{tag}` filled in", lambda value: {
        "log": _texts(value)}),
    "user": ("the numeric user ID (root by default)", lambda value: {"user": str(value.integer(0))}),
    "memory": ("the memory needed; a lower limit causes `OOMKilled`", lambda value: {"memory_bytes": _bytes(value)}),
    "size": ("the image's download size", lambda value: {"size_bytes": _bytes(value)}),
    "command": ("the default command", lambda value: {"command": _texts(value)}),
}


def read_image(name: ConfigValue, spec: ConfigValue, built_in: Mapping[str, ContainerImage]) -> list[ImageDefinition]:
    """The definition, then those of its `tags`, which change some of its keys. Raises the error of the wrong value."""
    def changed(definition: ImageDefinition, values: ConfigValue) -> ImageDefinition:
        known = built_in.get(definition.name)
        for key, (_, read) in IMAGE_KEYS.items():
            if (value := values.get(key)) is None:
                continue
            if known is not None and not _has_server(known) and key not in _OF_ANY_IMAGE:
                raise value.error(
                    f"cannot be changed in the built-in image {known.short_name}, which has no imitated server; define "
                    f"an image with a different name"
                )
            definition = replace(definition, keys=(*definition.keys, key), **read(value))
            if key == "exitCode" and definition.exit_code and (runs := values.get("runs")) and runs.value == "forever":
                raise value.error(
                    "a program that runs forever has no exit code; remove runs, or set it to once or a duration"
                )
        values.done()
        return definition

    def reference_of(value: ConfigValue, text: str) -> Reference:
        try:
            return parse_reference(text)
        except ValueError as error:
            raise value.error(f"{error}; write a name such as example.com/shop or shop:v2") from None

    reference, tags = reference_of(name, name.text()), spec.get("tags")
    tag = reference.tag if ":" in name.text().partition("@")[0].rpartition("/")[2] else ""
    found = [changed(ImageDefinition(reference.name, tag=tag), spec)]
    if tags is not None and tag:
        raise tags.error(f"the name already includes the tag {tag}; remove it from the name")
    for key, values in _items(tags, tags.items()) if tags is not None else ():
        usual = replace(found[0], tag=reference_of(values, f"{reference.name}:{key}").tag)
        found.append(usual if values.value is None else changed(usual, values))
    return found
