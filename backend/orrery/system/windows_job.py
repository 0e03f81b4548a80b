"""Ties child processes to this one with a job object, whose members Windows kills when this process ends."""

import ctypes
import struct
import sys
from ctypes import wintypes
from functools import lru_cache

assert sys.platform == "win32"

EXTENDED_LIMITS = 9  # JobObjectExtendedLimitInformation
LIMITS_BYTES = 144 if sys.maxsize > 1 << 32 else 112
FLAGS_OFFSET = 16
KILL_ON_CLOSE, CHILDREN_BREAK_AWAY = 0x2000, 0x1000
SET_QUOTA_AND_TERMINATE = 0x0101

_kernel = ctypes.WinDLL("kernel32", use_last_error=True)
_kernel.CreateJobObjectW.restype = _kernel.OpenProcess.restype = wintypes.HANDLE


def add_to_job(process: int, *, with_children: bool = True) -> None:
    """Ties a process, and by default its future children, to this one. Does nothing if it has already exited."""
    handle = wintypes.HANDLE(_kernel.OpenProcess(SET_QUOTA_AND_TERMINATE, False, process))
    if handle.value:
        _kernel.AssignProcessToJobObject(_job(KILL_ON_CLOSE | (0 if with_children else CHILDREN_BREAK_AWAY)), handle)
        _kernel.CloseHandle(handle)


@lru_cache  # start.py imports this module, possibly on Python 3.8
def _job(flags: int) -> wintypes.HANDLE:
    """Creates a job. This process is not a member, because a browser that it opens must stay open."""
    job = wintypes.HANDLE(_kernel.CreateJobObjectW(None, None))
    limits = ctypes.create_string_buffer(LIMITS_BYTES)
    struct.pack_into("I", limits, FLAGS_OFFSET, flags)
    if not job.value or not _kernel.SetInformationJobObject(job, EXTENDED_LIMITS, limits, LIMITS_BYTES):
        raise ctypes.WinError(ctypes.get_last_error())
    return job
