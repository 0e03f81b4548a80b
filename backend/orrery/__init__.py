"""Orrery: a Kubernetes cluster simulator in your browser.

Every component of the cluster runs its real algorithm, in virtual time, on simulated machines and a simulated network.
ARCHITECTURE.md lists the packages and the order in which they may import each other.
"""

__version__ = "2.0.0"
