"""Add-ons: programs that serve a cluster, and run in it as ordinary workloads.

coredns/        the cluster's name server
metrics_server  collects the usage of containers from the kubelets, for ``kubectl top`` and the autoscaler
exposition      reads and writes metrics in Prometheus' text format
dashboard       a page for the browser, with what the API server answers
html            such pages
proportional_autoscaler  scales CoreDNS with the cluster
pod_certificate_signer   issues certificates to Pods
konnectivity/   tunnels from the API servers into the cluster
prometheus/     collects metrics, and raises alerts
alertmanager/   notifies people about them
settings        reads the configuration files of both
http_errors     errors of their requests
events          trace events
usage_metrics   what metrics-server counts about itself
usage_store     what metrics-server remembers: usage between two measurements
programs        which program an executable's name starts
manifests/      their objects, with the names that a real cluster has; ``documents`` reads them

A program is a coroutine for a container's main process (``node.programs``). It knows the API server, and whatever its
Pod can reach over the network. It has the permissions of its Pod's ServiceAccount.
"""

from orrery.images.addons.alertmanager import amtool
from orrery.images.addons.konnectivity import konnectivity_programs
from orrery.images.addons.manifests import documents, published
from orrery.images.addons.programs import addon_programs
from orrery.images.addons.prometheus import promtool

__all__ = ["addon_programs", "amtool", "documents", "konnectivity_programs", "promtool", "published"]
