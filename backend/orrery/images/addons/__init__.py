"""Add-ons: programs that serve a cluster, and run in it as ordinary workloads. ``manifests`` has their objects.

A program is a coroutine for a container's main process. It knows the API server, and whatever its Pod can reach over
the network. It has the permissions of its Pod's ServiceAccount.
"""

from orrery.images.addons.manifests import documents, published

__all__ = ["documents", "published"]
