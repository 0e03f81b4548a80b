"""etcd: a key-value store that a majority of its members agrees on.

A member is a simulated process. It restores its state from disk, drives Raft over datagrams to its peers (port 2380),
applies committed entries to its store, and serves clients (port 2379).

    member      the process: begin here; `options` and `startup` have etcd's flags
    client      the client
    requests/   the API; its errors are in `errors`
    server/     the parts of a running member: they drive Raft, apply entries, and answer clients and peers
    mvcc/       what the log decides: every key at every revision, transactions and leases
    auth/       users, roles and permissions
    disk/       a member's files: write-ahead log, snapshots and database
    backup/     snapshots as `etcdctl` saves them, archives of later revisions, and restoring from both
    experiments/  a group of members alone on a kernel
    invariants  checks Raft's safety properties on the trace, with the `raft_checkers`
    forgetting  removes earlier versions from memory and files, before an exercise begins

Rules
- A member answers a write after applying it; it applies only what a majority has on disk.
- The store changes only through the log, so all members go through the same revisions.
- A linearizable read waits for a read index; a serializable read returns what this member has.
- The cause of a write travels with its entry: applying, the answer and watch events belong to the same flow.
- Errors are etcd's own, word for word.

Nothing here knows Kubernetes: keys and values are bytes.
"""
