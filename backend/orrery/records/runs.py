"""Runs on the disk: those of now and earlier ones."""

from typing import Literal

from pydantic import Field

from orrery.records.base import DisplayText, Model


class StoredRun(Model):
    id: str
    name: str                   # "" for a main run that nobody has named
    named: bool = False         # by a person: its recording is the last to be removed
    created_s: int              # Unix seconds
    cluster: str                # name of the cluster
    seed: int
    now_ns: int                 # the virtual time that it has reached
    actions: int                # by people and clients
    bytes: int                  # on the disk
    version: str                # of Orrery
    branch: str | None = None   # the branch of this server that shows it
    busy: bool = False          # another server shows it
    message: DisplayText = ""   # what is missing, or why it may differ when it is continued
    damaged: bool = False       # a file of it: `message` says what is missing


class RunList(Model):
    """GET /api/runs, and the answer to POST /api/runs: the latest run first."""

    runs: tuple[StoredRun, ...]
    bytes: int                  # of all runs together
    most_bytes: int             # above this, recordings that can be rebuilt are removed


class RunsRequest(Model):
    """POST /api/runs: opens an earlier run as a branch, names it, or deletes it."""

    action: Literal["open", "rename", "delete"]
    id: str = Field(max_length=60)
    name: str = Field(default="", max_length=60)
