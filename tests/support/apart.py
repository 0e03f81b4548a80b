"""Runs work in a forked copy of this process. The copy can use everything prepared here, such as a booted cluster, and
its changes do not affect this process."""

import gc
import os
import sys
import traceback
import warnings
from collections.abc import Callable, Generator, Hashable
from typing import Any

import pytest

from orrery.machinery.workloads import pod_specs

MOST_KEPT = 10  # booted clusters, of about 60 MB each

_kept: dict[Hashable, Any] = {}
_place = ""  # "test" while a test's function runs here, "fork" while it runs in a fork
_patches: pytest.MonkeyPatch | None = None  # of the test that runs


class _NeedsFork(BaseException):
    pass


def booted[T](make: Callable[..., T], *arguments: Hashable) -> T:
    """The result of `make(*arguments)` for this test alone, but made only once: the test's function begins again in a
    fork. So call it before anything that cannot be done twice. After a `monkeypatch`, it is made anew."""
    global _place
    key = (make, arguments)
    if _patches is not None and (_patches._setattr or _patches._setitem):
        return make(*arguments)
    if _place == "fork" and key in _kept:
        return _kept.pop(key)
    if _place != "test" or sys.gettrace() is not None:  # coverage and debuggers do not follow a fork
        return make(*arguments)
    _place = ""
    _kept[key] = _kept.pop(key) if key in _kept else make(*arguments)
    if len(_kept) > MOST_KEPT:
        del _kept[next(iter(_kept))]
    raise _NeedsFork


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> Generator[None, object, object]:
    global _place, _patches
    _place, _patches = "test", pyfuncitem.funcargs.get("monkeypatch")
    try:
        return (yield)
    except _NeedsFork:
        pass
    finally:
        _place = ""
    apart(lambda: pyfuncitem.obj(**{name: pyfuncitem.funcargs[name] for name in pyfuncitem._fixtureinfo.argnames}))
    return True


def apart(work: Callable[[], object]) -> None:
    """Run `work` in a forked process. Raises AssertionError with the traceback if it fails."""
    global _place
    reading, writing = os.pipe()
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", DeprecationWarning)  # no other thread holds a lock
        child = os.fork()
    if child == 0:
        trouble, _place = "", "fork"
        try:
            gc.freeze()
            work()
            pod_specs.check()
        except BaseException:  # includes pytest's own exceptions
            trouble = traceback.format_exc()
        finally:
            with os.fdopen(writing, "w") as pipe:
                pipe.write(trouble)
            os._exit(0)
    os.close(writing)
    with os.fdopen(reading) as pipe:
        trouble = pipe.read()
    _, status = os.waitpid(child, 0)
    assert not trouble, trouble
    assert status == 0, f"the forked process ended with status {status}"
