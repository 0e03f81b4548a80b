"""Settings for all tests: Hypothesis uses the same examples every time, and prints how to reproduce a failure."""

import gc
import logging
import os
import signal
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers

sys.path.insert(0, str(Path(__file__).parent / "support"))

import apart
import awaited_korean
import forked_orrery
import late_digests
import programs
import selection
import summary
from live_server import LiveServer

from orrery.machinery.workloads import pod_specs
from orrery.server.branches import first_process

pytest_plugins = ["pytester"]
CACHED = type(cache(len))
# Nearly all garbage is whole clusters, so earlier collections would find nothing, and take a third of the time.
GC_THRESHOLDS = (3_000_000, 1, 1)

settings.register_profile(
    "orrery",
    derandomize=True,
    deadline=None,
    print_blob=True,
    suppress_health_check=[HealthCheck.too_slow],
)
settings.load_profile("orrery")
# Hypothesis would take constants from all modules that have been imported, so earlier tests would change its examples.
providers._get_local_constants = lambda: providers._local_constants
gc.set_threshold(*GC_THRESHOLDS)
programs.extend_path()
if forked_orrery.HAS_FORKS:
    first_process.start_child = forked_orrery.start_first_process
# A job in the background ignores Ctrl-C, and so would the programs that tests stop with it.
if signal.getsignal(signal.SIGINT) == signal.SIG_IGN:
    signal.signal(signal.SIGINT, signal.default_int_handler)


def pytest_addoption(pluginmanager: pytest.PytestPluginManager) -> None:
    for plugin in (apart, awaited_korean, late_digests, selection, summary):
        pluginmanager.register(plugin)


def pytest_collection_finish() -> None:
    """Modules and tests stay until the end. Looking at them takes a second of each full garbage collection."""
    gc.freeze()


def pytest_sessionfinish() -> None:
    """pytest would collect all clusters, which takes longer than xdist waits before it interrupts a worker."""
    gc.freeze()


@pytest.fixture(scope="module", autouse=True)
def _cached_clusters_end_with_their_file(request: pytest.FixtureRequest) -> Iterator[None]:
    yield
    for each in list(vars(request.module).values()):
        if isinstance(each, CACHED) and each.__module__ == request.module.__name__:
            each.cache_clear()


@pytest.fixture(scope="module", autouse=True)
def _shared_specs_stay_unchanged() -> Iterator[None]:
    yield
    pod_specs.check()


@pytest.fixture(autouse=True)
def _settings_of_the_process_are_restored() -> Iterator[None]:
    """Commands set up the collector and the logs of their process; `caplog` would then miss lines in later tests."""
    yield
    gc.set_threshold(*GC_THRESHOLDS)
    for log in map(logging.getLogger, ("orrery.access", "orrery.run")):
        log.handlers, log.propagate, log.disabled = [], True, False


@pytest.fixture(scope="session", autouse=True)
def _the_users_data_folder_is_not_used(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """`orrery grade` would find the key of a class that the developer has taught."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_DATA_HOME", str(tmp_path_factory.mktemp("data-home")))
        yield


@pytest.fixture(scope="session", autouse=True)
def _all_test_processes_share_recordings(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    own = tmp_path_factory.getbasetemp()
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("ORRERY_TEST_RECORDINGS", str(own.parent if "PYTEST_XDIST_WORKER" in os.environ else own))
        yield


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LiveServer]:
    """A server for this test module, started with `orrery serve`."""
    live = LiveServer(tmp_path_factory.mktemp("server"))
    yield live
    live.close()
