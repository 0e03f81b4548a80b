"""Runs as files and links: the seed, configuration, epoch and inputs, on which alone a run depends, and the digest of
its trace. The same release gives the same digest again.

Other releases can open it too. The same actions happen at the same virtual times, and Pods go to the same nodes, but
the result may differ; then `difference` says so.

A file is JSON; a link contains the same JSON, compressed and encoded for an address.
"""

import base64
import binascii
import zlib
from collections.abc import Mapping
from itertools import takewhile
from typing import Any, Literal, Self

import orjson
from pydantic import Field, TypeAdapter, ValidationError

from orrery.cluster import ClusterConfig, ConfigError, default_config
from orrery.cluster.stored import check_stored
from orrery.images.apps.defined import IMAGE_KEYS
from orrery.kernel import Input, Kernel, localized
from orrery.kernel.choices import Choice
from orrery.machinery.encoding.documents import DocumentError, read_json
from orrery.machinery.objects import dig
from orrery.records.base import Model
from orrery.run.placements import RunPlacements, restoring_result
from orrery.run.release import release
from orrery.scheduler.custom.loading import missing

MAX_LINK = 24_000  # characters that browsers, mail and chat accept
MAX_TEXT = 64 << 20  # bytes of a document from a link
MAX_DEPTH = 200  # objects in it may be as deep as the API server allows

_CONFIG: TypeAdapter[ClusterConfig] = TypeAdapter(ClusterConfig)


class RunError(ValueError):
    """A run's link or file cannot be opened; the message is one sentence."""


class InputDocument(Model):
    steps: int = Field(ge=0, lt=2**63)
    time_ns: int = Field(ge=0, lt=2**63)
    kind: str
    payload: Any


class RunDocument(Model):
    """A run up to the virtual time `until_ns` and the step `until_steps`. `version`: the release that saved it."""

    orrery: Literal["run/1"] = "run/1"
    version: str = Field(default_factory=release)
    name: str = ""
    seed: int = Field(ge=0, lt=2**53)
    epoch_s: int = Field(ge=0, lt=2**33)  # from 1970 to 2242
    config: Mapping[str, Any] | None = None  # None: the default cluster
    inputs: tuple[InputDocument, ...] = ()
    until_ns: int = Field(ge=0, lt=2**63)
    until_steps: int = Field(ge=0, lt=2**63)
    digest: str = ""
    placements: RunPlacements = RunPlacements()

    def cluster(self) -> ClusterConfig:
        """The run's validated cluster configuration, or the default one. Raises RunError."""
        if self.config is None:
            return default_config()
        try:
            config = _CONFIG.validate_python(_with_own_images(self.config))
            check_stored(config, _CONFIG.dump_python(config, mode="json", exclude={"objects"}))
        except (ValidationError, ConfigError) as error:
            raise RunError(localized(
                "the run's configuration is not valid: {error}",
                error=first_error(error) if isinstance(error, ValidationError) else str(error),
            )) from None
        for file in missing(config.scheduler_plugins):
            raise RunError(localized(
                "this run uses a scheduler plugin from {file} (sha256 {sha}…). Run files do not include plugins, so "
                "start orrery with --scheduler-plugin and the plugin's path",
                file=file.name, sha=file.sha256[:12],
            ))
        return config

    def until(self, t_ns: int | None) -> RunDocument:
        """The run up to an earlier instant; None: all of it."""
        if t_ns is None or t_ns >= self.until_ns:
            return self
        inputs = tuple(each for each in self.inputs if each.time_ns <= t_ns)
        return self.model_copy(update={"inputs": inputs, "until_ns": t_ns, "until_steps": 0, "digest": ""})

    def to_restore(self) -> RunPlacements:
        """Returns the placements that a replay in this release follows."""
        return self.placements.to_restore(self.until_ns, is_other_release=self.version != release())

    def taken(self) -> list[Input]:
        """The inputs for the kernel's inbox."""
        return [
            Input(number, item.steps, item.time_ns, item.kind, item.payload)
            for number, item in enumerate(self.inputs, start=1)
        ]


def _with_own_images(config: Mapping[str, Any]) -> Mapping[str, Any]:
    """Earlier releases stored their whole catalogue, in another form: the user's images, then the built-in ones, of
    which the first has an entry point. A definition without `keys` replaces all of a built-in image."""
    stored = dig(config, "images", "catalogue")
    if not isinstance(stored, list) or not all(isinstance(each, dict) for each in stored):
        return config
    if all("entrypoint" in each for each in stored):
        own = takewhile(lambda each: not each["entrypoint"], stored)
        stored = [each | {"command": each.get("cmd", ()), "ends": not each.get("server", True)} for each in own]
    defined = [{"keys": [*IMAGE_KEYS], **each} for each in stored]
    return {**config, "images": {**config["images"], "catalogue": defined}}


class ReplayResult(Model):
    """The digest of a replay, the number of placements that it had to restore, and those that it could not."""

    digest: str
    recorded: int
    not_restored: tuple[Choice, ...]

    @classmethod
    def of(cls, kernel: Kernel) -> Self:
        recorded, missed = kernel.choices.recorded, kernel.choices.not_restored()
        return cls(digest=kernel.trace.digest(), recorded=len(recorded), not_restored=tuple(missed))


def difference(document: RunDocument, replayed: ReplayResult) -> str:
    """Why an opened run differs from the saved one; "" if it does not."""
    if not document.digest or replayed.digest == document.digest:
        return ""
    if document.version != release():
        return localized(
            "this run was saved by another release of Orrery ({version}): the same actions happen at the same times, "
            "but the result may differ. {placements}",
            version=document.version, placements=restoring_result(replayed.recorded, replayed.not_restored),
        )
    return localized("replaying this run no longer produces the saved digest: the run file may have been changed")


def new_run(seed: int, config: ClusterConfig, epoch_s: int, name: str = "") -> RunDocument:
    """A run that has not begun."""
    known = None if config == default_config() else _CONFIG.dump_python(config, mode="json")
    return RunDocument(name=name, seed=seed, epoch_s=epoch_s, config=known, until_ns=0, until_steps=0)


def document_of(kernel: Kernel, config: ClusterConfig, name: str = "") -> RunDocument:
    """The run of a kernel so far."""
    inputs = tuple(
        InputDocument(steps=i.steps, time_ns=i.time_ns, kind=i.kind, payload=i.payload) for i in kernel.inbox.inputs
    )
    return new_run(kernel.seed, config, kernel.epoch_s, name).model_copy(update={
        "inputs": inputs, "until_ns": kernel.now_ns, "until_steps": kernel.steps, "digest": kernel.trace.digest(),
        "placements": RunPlacements.of(kernel),
    })


def to_text(document: Model) -> str:
    """The text of a file."""
    return orjson.dumps(document.model_dump(mode="json"), option=orjson.OPT_INDENT_2).decode() + "\n"


def to_code(document: Model) -> str:
    """The code of a link."""
    packed = zlib.compress(orjson.dumps(document.model_dump(mode="json")), 9)
    return base64.urlsafe_b64encode(packed).rstrip(b"=").decode()


def read_run(text: str) -> RunDocument:
    """Reads a run from the text of a file or the code of a link. Raises RunError."""
    data = text if "{" in text else inflated(text.strip())
    try:
        loaded = read_json(data, max_depth=MAX_DEPTH)
    except DocumentError as error:
        raise _not_a_run(error.args[0]) from None
    try:
        return RunDocument.model_validate(loaded)
    except ValidationError as error:
        raise _not_a_run(first_error(error)) from None


def _not_a_run(error: str) -> RunError:
    return RunError(localized("this is not a run file: {error}", error=error))


def inflated(code: str) -> bytes:
    try:
        packed = base64.b64decode(code + "=" * (-len(code) % 4), altchars=b"-_", validate=True)
        inflater = zlib.decompressobj()
        data = inflater.decompress(packed, MAX_TEXT)
    except (binascii.Error, ValueError, zlib.error):
        raise RunError(localized("this is not a valid run link: it may have been cut short")) from None
    if not inflater.eof:
        raise RunError(localized("this is not a valid run link: it may have been cut short, or it may be too large"))
    return data


def first_error(error: ValidationError) -> str:
    first = error.errors()[0]
    place = ".".join(str(part) for part in first["loc"])
    return f"{place}: {first['msg']}" if place else str(first["msg"])
