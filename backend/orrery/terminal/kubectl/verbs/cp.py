"""``kubectl cp``: as the real one, it runs tar in the container."""

from __future__ import annotations

import posixpath
import tarfile
from dataclasses import replace
from io import BytesIO

from orrery.machinery.encoding import tar_files
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.objects import Document
from orrery.machinery.resources import PODS
from orrery.terminal.files import ReadableFiles
from orrery.terminal.kubectl import attaching
from orrery.terminal.kubectl.errors import Failure, error
from orrery.terminal.kubectl.flags import Flag, Flags
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.terminal.kubectl.verbs.logs import default_container
from orrery.userland.tools.files.archives import MAX_UNPACKED


class _Archive:
    """Standard input of tar."""

    def __init__(self, text: str) -> None:
        self._pieces = [text]

    async def piece(self) -> str | None:
        return self._pieces.pop() if self._pieces else None

    line = piece


async def run(kubectl: Kubectl) -> int:
    if len(kubectl.arguments) != 2:
        raise error("source and destination are required")
    (source, target), files = kubectl.arguments, kubectl.invocation.files
    if (":" in source) == (":" in target):
        raise error(f"one of src or dest must be a {'local' if ':' in source else 'remote'} file specification")
    if not isinstance(files, ReadableFiles):
        raise error("cp is not simulated without a terminal's file system")
    place, _, path = (source if ":" in source else target).partition(":")
    if not path or not source or not target:
        raise error("filepath can not be empty")
    namespace, _, name = place.rpartition("/")
    pod = await kubectl.api.get(PODS, name, namespace or kubectl.namespace)
    remote = _Container(kubectl, pod, kubectl.flags["container"] or default_container(kubectl, pod))
    try:
        if ":" in source:
            _unpack(kubectl, files, await remote.output(["tar", "cf", "-", path]), path, target)
        else:
            await _upload(remote, files, source, path)
    except (OSError, tarfile.TarError) as problem:
        raise error(f"cannot copy to {target}: {str(problem).lower()}") from None
    return 0


class _Container:
    def __init__(self, kubectl: Kubectl, pod: Document, name: str) -> None:
        self._kubectl, self._pod, self._name = kubectl, pod, name

    async def output(self, command: list[str], stdin: str = "") -> str:
        """Raises Failure if the command fails."""
        outer, printed, flags = self._kubectl, list[str](), Flags(attaching.FLAGS)
        flags.parse(["-i"] if stdin else [])
        invocation = replace(outer.invocation, stdout=printed.append, stdin=_Archive(stdin))
        inner = Kubectl(invocation, outer.verb, flags, outer.config, outer.api)
        if code := await attaching.converse(inner, self._pod, self._name, tty=False, command=command):
            raise Failure(f"command terminated with exit code {code}", code)
        return "".join(printed)


async def _upload(remote: _Container, files: ReadableFiles, source: str, path: str) -> None:
    if not (found := files.tree(source)):
        raise error(f"{source} doesn't exist in local filesystem")
    try:
        await remote.output(["test", "-d", path])
        folder, name = path, posixpath.basename(posixpath.normpath(source))
    except Failure:
        folder, name = posixpath.split(posixpath.normpath(path))
    packed = BytesIO()
    with tar_files.writing(packed) as archive:
        for rest, mode, is_folder in found:
            if (text := "" if is_folder else files.get(source + rest)) is None:
                raise error(f"open {source}{rest}: it cannot be read")
            member, data = tarfile.TarInfo(name + rest), bytes_of(text)
            member.type, member.mode, member.size = tarfile.DIRTYPE if is_folder else tarfile.REGTYPE, mode, len(data)
            tar_files.add(archive, member, data)
            if packed.tell() > MAX_UNPACKED:
                raise error(f"a simulated copy may hold at most {MAX_UNPACKED >> 20} MiB")
    await remote.output(["tar", "-xmf", "-", *(["-C", folder] if folder else [])], text_of(packed.getvalue()))


def _unpack(kubectl: Kubectl, files: ReadableFiles, text: str, path: str, target: str) -> None:
    top = posixpath.normpath(path).lstrip("/") or "."
    with tar_files.reading(bytes_of(text)) as archive:
        for member in tar_files.members(archive):
            rest = posixpath.relpath(f"/{member.name}", f"/{top}")
            local = posixpath.normpath(posixpath.join(target, rest))
            if rest.split("/")[0] == "..":
                raise error("tar contents corrupted")
            if member.isdir():
                files.make_folder(local)
            elif member.isfile() and (content := archive.extractfile(member)):
                files.make_folder(posixpath.dirname(local))
                files.write(local, text_of(content.read()))
            else:
                kubectl.err(f'warning: skipping symlink: "{local}" -> "{member.linkname}"\n')


VERB = Verb(
    "cp", "Copy files and directories to and from containers", "<file-spec-src> <file-spec-dest>", run,
    (Flag("container", "", "Container name.", short="c"),), writes=True, completes="file",
    examples="# Copy a file into a pod, and back\nkubectl cp a.txt web:/tmp/a.txt\nkubectl cp web:/tmp/a.txt b.txt",
)
