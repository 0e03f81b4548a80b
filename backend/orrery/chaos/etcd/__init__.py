"""Real etcd members on the kernel: `world`, `random_faults` and `clients`; the `checks` of what clients saw, with
`linearizable` for the history of a key; `profile` runs one seed."""
