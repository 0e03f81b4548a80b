"""The scenes themselves: one file each, named like its id. `orrery.teaching.scenes.CHAPTERS` lists them in order.

There is one folder for each chapter: `whole/` (the whole cluster), `api/`, `etcd/`, `scheduler/`, `nodes/` (with the
controllers), `network/`, `security/`, `failure/` (with recovery) and `lecture/` (the cluster of a Kubernetes lecture).
"""
