"""The groups of source files that get random mutants, each with the tests that should find them."""

from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "backend" / "orrery"
CACHE = ROOT / "build" / "mutation"


class Group(NamedTuple):
    """`seed`: that of the figure in docs/contributing/find-bugs.md. `chaos`: by a mutant's folder, a profile of
    `orrery chaos` and the number of its seeds."""

    targets: tuple[Path, ...]
    tests: tuple[Path, ...]
    seed: int
    chaos: dict[str, tuple[str, int]]


def _files(folder: Path, *patterns: str) -> tuple[Path, ...]:
    found = {pattern: sorted(folder.glob(f"{pattern}.py")) for pattern in patterns}
    if unmatched := [pattern for pattern, paths in found.items() if not paths]:
        raise FileNotFoundError(f"{folder} has no {', '.join(unmatched)}: correct {__file__}")
    return tuple(path for paths in found.values() for path in paths)


STORE_AND_LEASES = (
    "mvcc/keys", "mvcc/lease", "server/lease_service", "mvcc/store", "mvcc/ranges", "mvcc/state_machine", "mvcc/txn",
)
ETCD_TESTS = ("cluster", "cluster_watch", "lease", "lease_time", "model", "mvcc", "store")
CLUSTER_TESTS = (
    "account_tokens", "certificates", "component_ports", "control_plane_nodes", "csi", "csi_migration", "joining",
    "manifests", "metrics", "storage", "storage_servers", "volume_sources", "volume_use",
)

GROUPS = {
    "etcd": Group(
        _files(PACKAGE, "raft/*", *(f"etcd/{name}" for name in STORE_AND_LEASES), "client/*"),
        _files(
            ROOT / "tests", "raft/test_*", "client/test_*", "apiserver/test_apiserver_elections",
            *(f"etcd/test_etcd_{name}" for name in ETCD_TESTS),
        ),
        seed=2,
        chaos={"raft": ("raft", 30), "mvcc": ("etcd", 2), "server": ("etcd", 2), "client": ("api", 1)},
    ),
    "controllers": Group(
        _files(PACKAGE, "controllers/**/*", "node/kubelet/**/*"),
        _files(
            ROOT / "tests", "controllers/test_*", "node/test_*",
            *(f"cluster/test_cluster_{name}" for name in CLUSTER_TESTS),
        ),
        seed=3,
        chaos={},
    ),
}
