"""ServiceAccounts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, name_of
from orrery.machinery.resource import Resource, Subresource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.writing.strategy import Strategy


def _cells(account: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(account), len(account.get("secrets") or ()), age(account, now_s)]


_COLUMNS = (NAME, Column("Secrets", "The number of secrets that it lists."), AGE)


class ServiceAccountStrategy(Strategy):
    """A deletion returns the deleted object. Of its Secrets only the names are stored."""

    returns_deleted = True

    def prepare_for_create(self, obj: Document) -> Document:
        return _only_names(super().prepare_for_create(obj))

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        return _only_names(super().prepare_for_update(new, old))


def _only_names(account: Document) -> Document:
    secrets = [{"name": each["name"]} if each.get("name") else {} for each in account.get("secrets") or ()]
    return {**account, "secrets": secrets} if secrets else account


SERVICEACCOUNTS = Resource(
    group="",
    version="v1",
    plural="serviceaccounts",
    singular="serviceaccount",
    kind="ServiceAccount",
    namespaced=True,
    short_names=("sa",),
    subresources=(Subresource("token", "TokenRequest", ("create",), "authentication.k8s.io", "v1"),),
    columns=_COLUMNS,
    cells=_cells,
    strategy=ServiceAccountStrategy,
)
