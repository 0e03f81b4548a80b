"""Builds a running cluster from a configuration.

config        the configuration of a cluster, and ``default_config``
load          reads it from a file: a kubeadm ``ClusterConfiguration``, Orrery's ``Cluster``, or both
kubeadm       reads kubeadm's document; ``etcd_flags`` has the flags of etcd
scheduling    the schedulers' configuration, and plugins from users' files
document      YAML values that know their line, for error messages
build         creates hosts and processes, connected as kubeadm does
cluster       the running cluster, and how it boots; ``readiness``: whether it has booted
loadbalancer  the layer-4 proxy in front of the API servers; ``events``: its trace events
extender      an example of a scheduler extender
examples/     example files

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
