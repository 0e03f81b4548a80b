"""kubectl, for the terminal in the page: a client of the simulated cluster that prints what real kubectl prints.

    main.py        runs a command line                         registry.py    the list of commands
    verb.py        the parts that make up a command            verbs/         one file for each command
    flags.py       parses flags                                help.py        --help
    config.py      the kubeconfig on the machine's disk        api.py         requests and watches
    naming.py      TYPE/NAME and its other forms               manifests.py   reads the files of -f
    finding.py     the objects that a command works on         results.py     prints what was done to them
    output/        tables, YAML, JSON, JSONPath, templates     describe/      shared parts of ``kubectl describe``
    tabwriter.py   aligns columns                              errors.py      error messages and exit codes
    completion.py  suggestions for the Tab key                 dryrun.py      --dry-run
    absent.py      what is not simulated                       kustomize/     builds the directory of -k

Rules
- It knows the cluster only through the API server, and waits only in virtual time.
- Output, errors and exit codes are those of kubectl 1.37, byte for byte; ``tests/clients`` compares the two.
- A command reads every flag that it declares, unless the flag is `harmless` or `fixed`.
- Every request goes from the simulated process over the simulated network, through the load balancer.

To add a command: a file in ``verbs`` with its ``Verb``, and its line in ``registry.py``.
"""

from orrery.terminal.kubectl.completion import complete
from orrery.terminal.kubectl.main import kubectl

__all__ = ["complete", "kubectl"]
