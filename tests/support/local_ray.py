"""A Ray with two CPUs on 127.0.0.1, in processes of its own. As a program it prints its address and ends with its
stdin.

It contacts no other address. Ray's dashboard process asks cloud metadata servers, even when the dashboard and the usage
statistics are disabled, so that process is not started.
"""

import os
import secrets
import subprocess
import sys
import tempfile
from pathlib import Path

from waiting import HANG_S

AGENTS = ("dashboard/agent.py", "_private/runtime_env/agent/main.py")
SETTINGS = {
    "RAY_USAGE_STATS_ENABLED": "0",
    "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0",  # keeps 127.0.0.1 instead of looking for the machine's address
    "TPU_VISIBLE_CHIPS": "",  # a machine with TPUs asks a metadata server about them
    "RAY_AUTH_TOKEN": secrets.token_hex(32),
}
os.environ.update({name: os.environ.get(name, value) for name, value in SETTINGS.items()})  # before Ray is imported


class LocalRay:
    def __init__(self) -> None:
        self._process = subprocess.Popen(
            [sys.executable, __file__], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        assert self._process.stdout is not None
        self.address = self._process.stdout.readline().strip()
        assert self.address, "Ray has not started: see its standard error"

    def close(self) -> None:
        self._process.communicate(timeout=HANG_S)


def main() -> None:
    import ray
    from ray._private import services

    assert callable(services.start_api_server)
    services.start_api_server = lambda *_, **__: (None, None)
    for agent in AGENTS:  # Ray waits only seconds for them, which is too short to compile their modules
        subprocess.run([sys.executable, Path(ray.__file__).parent / agent, "--help"], capture_output=True, check=True)
    with tempfile.TemporaryDirectory(prefix="ray-", ignore_cleanup_errors=True) as folder:
        ray.init(
            num_cpus=2, object_store_memory=80 << 20, include_dashboard=False, log_to_driver=False,
            logging_level="ERROR", _node_ip_address="127.0.0.1", _temp_dir=folder,
        )
        print(ray.get_runtime_context().gcs_address, flush=True)
        sys.stdin.read()
        ray.shutdown()


if __name__ == "__main__":
    main()
