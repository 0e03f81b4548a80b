"""The history of an etcd store as one list."""

from collections.abc import Iterator
from itertools import chain

from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.watch import WatchEvent


def events_from(store: MvccStore, revision: int) -> Iterator[WatchEvent]:
    """All events from ``revision`` on, in order. Raises EtcdError if some of them are gone."""
    return chain.from_iterable(store.revisions_from(revision))
