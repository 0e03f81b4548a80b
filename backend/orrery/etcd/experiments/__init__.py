"""Experiments with etcd alone: a `group` of members, and `member_losses`, which the page shows for every size."""
