"""Raft alone in a light simulation: `world` with its `faults`, the `invariants` that are checked, `random_faults` from
a seed, `profile` for one seed, `manual_group` and `schedules` for scripts that drive exactly one interleaving."""
