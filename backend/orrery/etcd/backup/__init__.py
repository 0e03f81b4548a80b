"""Snapshots as `etcdctl` saves them, archives of later revisions, and data directories made from both."""
