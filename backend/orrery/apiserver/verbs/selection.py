"""Label and field selectors of a request."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.apiserver.exchange import Exchange
from orrery.apiserver.storage.cacher import Cacher
from orrery.machinery.fields import FieldSelector, FieldTerm, parse_field_selector
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import Document, meta, name_of
from orrery.machinery.resources import PODS, Resource
from orrery.machinery.selectors import EVERYTHING, LabelSelector, parse_label_selector
from orrery.machinery.wire import StatusError, is_watch_path


class ListSelection:
    """A namespace (``""``: all of them) and two selectors."""

    __slots__ = ("_fields", "_labels", "everything", "name", "namespace", "prefix", "term")

    def __init__(self, resource: Resource, namespace: str, labels: LabelSelector, fields: FieldSelector) -> None:
        self.namespace = namespace if resource.namespaced else ""
        self.prefix = resource.key_prefix(self.namespace)
        self._labels = labels
        self._fields = fields
        self.everything = labels.is_empty and fields.is_empty
        self.name = fields.required("metadata.name") or ""
        self.term = next((term for term in fields.terms if term.equal), None)  # one that every selected object matches

    def cached(self, cacher: Cacher, resource: Resource) -> list[Document]:
        """The selected objects in the watch cache, ordered by key."""
        node = self._fields.required("spec.nodeName") if resource is PODS and not self.namespace else None
        found = cacher.listed(resource, self.namespace) if node is None else cacher.indexed(resource, by_node, node)
        return found if self.everything else [obj for obj in found if self.matches(obj)]

    def matches(self, obj: Mapping[str, Any]) -> bool:
        """Whether the selectors match an object of the right namespace."""
        if self.everything:
            return True
        return self._labels.matches(meta(obj).get("labels")) and self._fields.matches(obj)


def selection(exchange: Exchange) -> ListSelection:
    """The selectors of a list, a watch or the deletion of a collection. Raises StatusError 400."""
    resource = exchange.resource
    text = exchange.query("labelSelector")
    try:
        labels = parse_label_selector(text) if text else EVERYTHING
        fields = parse_field_selector(resource, exchange.query("fieldSelector"))
    except ValueError as error:
        raise StatusError.bad_request(str(error)) from error
    name = exchange.info.name
    if name and exchange.info.verb == "watch" and is_watch_path(exchange.info.path):
        if fields.is_empty:
            fields = FieldSelector((FieldTerm("metadata.name", name, True, name_of),))
        elif fields.required("metadata.name") != name:
            raise StatusError.bad_request("fieldSelector metadata.name doesn't match requested name")
    return ListSelection(resource, exchange.info.namespace, labels, fields)
