"""Reads volumes, claims and snapshots, for the scheduler, controllers and kubelets."""
