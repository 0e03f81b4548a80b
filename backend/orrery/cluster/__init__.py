"""Builds a running cluster from a configuration.

    config     the configuration of a cluster, and ``default_config``
    load       reads it from a file: a kubeadm ``ClusterConfiguration``, Orrery's ``Cluster`` (see ``keys``), or both
    stored     checks the one in a run file
    build      creates hosts and processes, connected as kubeadm does
    cluster    the running cluster, and how it boots
    forgetting removes its history when an exercise begins
    cloud/     a simulated cloud, with its cloud-controller-manager
    examples/  example files

Most other modules read one document or one group of flags (``kubeadm``, ``*_flags``), or make what kubeadm leaves on
the machines and in the cluster (``pki_files``, ``static_pods``, ``uploads``). ``components`` makes the control plane of
what its manifests say.

    kernel = Kernel(seed=1)
    cluster = build(kernel, default_config())
    cluster.boot()

This package only starts components, and gives each its process, disk and peers' addresses.
"""

from orrery.cluster.build import build
from orrery.cluster.cluster import BootFailure, Cluster
from orrery.cluster.config import ClusterConfig, default_config
from orrery.cluster.document import ConfigError
from orrery.cluster.load import EXAMPLES, load, parse
from orrery.cluster.scheduling import with_plugins

__all__ = [
    "EXAMPLES", "BootFailure", "Cluster", "ClusterConfig", "ConfigError", "build", "default_config", "load", "parse",
    "with_plugins",
]
