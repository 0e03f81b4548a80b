"""The process of one check that a page has asked for: the request on standard input, the answer on standard output.

Its argument is the memory that it and each of its forks may have, in bytes.
"""

import logging
import os
import sys
import time

from orrery.check.copiers import LocalCopier
from orrery.check.page_requests import answer_check
from orrery.run.trials.forks import end_with_parent
from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters
from orrery.runner.process.cores import usable_cores
from orrery.system.limits import limit_memory
from orrery.system.processes import lower_priority

NICENESS = 5  # the runs that people watch come first


def _send(line: str) -> None:
    try:
        sys.stdout.buffer.write(line.encode())
        sys.stdout.buffer.flush()
    except BrokenPipeError:  # the server has ended
        os._exit(0)


if __name__ == "__main__":
    end_with_parent(os.getppid())
    lower_priority(NICENESS)
    logging.getLogger("orrery.run").disabled = True  # the page says that a copy has failed
    limit_memory(int(sys.argv[1]))
    collect_rarely()
    ignore_ended_clusters()
    answer_check(sys.stdin.buffer.read(), LocalCopier(usable_cores()), int(time.time()), _send)
    os._exit(0)  # freeing the clusters would take seconds
