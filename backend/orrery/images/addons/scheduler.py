"""kube-scheduler as a program in a container, with the permissions of its Pod's ServiceAccount."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple
from urllib.parse import parse_qsl

from orrery.client.component_server import SCHEDULER_PORT
from orrery.images.building import anywhere
from orrery.kernel import Fatal, Process
from orrery.machinery.encoding.documents import DocumentError, read_document
from orrery.machinery.wire import ApiRequest
from orrery.node.traffic.http_text import text_of
from orrery.scheduler.component import Scheduler
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.configuration import ConfigurationError, parse_configuration
from orrery.scheduler.custom.loading import PluginFile, plugins_of
from orrery.scheduler.release import release_of
from orrery.userland.container_image import EVERY_PORT, Executable
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

Files = Sequence[PluginFile]


class SchedulerBuild(NamedTuple):
    """What the cluster's own schedulers are, too. ``gates_in`` reads ``--feature-gates``, and raises ValueError.
    ``flags_in`` reads a command line, and raises Fatal."""

    version: str
    plugin_files: Files
    gates_in: Callable[[str | None], frozenset[str]]
    flags_in: Callable[[Sequence[str]], Mapping[str, str]]


async def _main(process: Process, launch: Launch) -> int:
    version, files, gates_in, flags_in = launch.parts[SchedulerBuild]
    if "/kube-scheduler:v1." in launch.image and release_of(launch.tag):
        version = launch.tag
    flags = flags_in(launch.arguments)
    config, written = SchedulerConfig(), flags.get("config")
    if written is not None:
        config = _mounted(launch, written, files)
    try:
        gates = gates_in(flags.get("feature-gates"))
    except ValueError as error:
        raise Fatal(str(error).removeprefix("line 0, ")) from None
    config = replace(config, version=version, release=release_of(version), feature_gates=gates)
    elects = flags.get("leader-elect")
    if elects is not None:
        config = replace(config, leader_elect=elects != "false")
    if launch.flag("kubeconfig"):
        process.log("--kubeconfig is not simulated here: this scheduler uses its Pod's ServiceAccount", "warning")
    api = launch.client(process, "kube-scheduler")
    names = ", ".join(framework.profile for framework in config.frameworks())
    process.log(f'"Starting Kubernetes Scheduler" profiles="{names}" serviceAccount="{api.user}"')
    part = Scheduler(process, api, config)

    async def answer(request: Request) -> HttpPage:
        path, _, query = request.path.partition("?")
        headers, parameters = request.all_headers, parse_qsl(query, keep_blank_values=True)
        found = await part.server.answer(ApiRequest(request.method, path, dict(parameters), headers))
        return HttpPage(code=found.code, text=text_of(found))

    launch.serve(int(flags.get("secure-port") or SCHEDULER_PORT), answer)
    await part.run()
    return 1  # its lease was lost


def _mounted(launch: Launch, path: str, files: Files) -> SchedulerConfig:
    text = launch.files.get(path)
    if text is None:
        raise Fatal(f'"command failed" err="open {path}: no such file or directory"')
    try:
        document = read_document(text)
        return parse_configuration(document if isinstance(document, Mapping) else {}, plugins=plugins_of(files))
    except (DocumentError, ConfigurationError) as error:
        raise Fatal(f'"command failed" err="{path}: {" ".join(str(error).split())}"') from None


IMAGES = (anywhere("kube-scheduler", executable=Executable(
    "kube-scheduler", _main, (SCHEDULER_PORT,), EVERY_PORT, flags="config feature-gates leader-elect secure-port",
)),)
