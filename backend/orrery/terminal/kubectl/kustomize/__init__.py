"""Builds a directory with a kustomization.yaml, for ``-k`` and ``kubectl kustomize``."""

from orrery.terminal.kubectl.kustomize.building import build

__all__ = ["build"]
