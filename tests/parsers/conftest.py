"""The targets use the laboratories of the tests for nodes and images. The harness needs Linux's limits."""

import sys
from pathlib import Path

sys.path[:0] = [str(Path(__file__).parents[1] / folder) for folder in ("node", "images")]
collect_ignore_glob = [] if sys.platform == "linux" else ["*.py"]
