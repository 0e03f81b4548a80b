"""Output formats for etcd's responses: JSON as Go writes a message, and fields."""

from __future__ import annotations

from base64 import b64encode
from typing import Any

from google.protobuf.descriptor import FieldDescriptor

from orrery.etcd.requests.kv import printable
from orrery.terminal.etcdctl.context import EtcdctlContext
from orrery.terminal.etcdctl.printing import as_json


def go_json(message: Any) -> dict[str, Any]:
    """A message as Go's encoding/json writes its generated struct: zeros are left out."""
    document: dict[str, Any] = {}
    for field in message.DESCRIPTOR.fields:
        oneof = field.containing_oneof
        if field.is_repeated:
            values = [_value(field, item) for item in getattr(message, field.name)]
            if values:
                document[field.name] = values
        elif field.message_type is not None or oneof is not None:
            if not message.HasField(field.name):
                continue
            value = _value(field, getattr(message, field.name))
            if oneof is not None:
                document[oneof.name.title()] = {field.name: value}
            else:
                document[field.name] = value
        elif (value := getattr(message, field.name)):
            document[field.name] = _value(field, value)
    return document


def _value(field: FieldDescriptor, value: Any) -> Any:
    if field.message_type is not None:
        return go_json(value)
    return b64encode(value).decode() if isinstance(value, bytes) else value


def print_json(context: EtcdctlContext, message: Any) -> None:
    context.print(as_json(go_json(message)))


def print_header(context: EtcdctlContext, message: Any) -> None:
    """The header as fields."""
    header = message.header
    context.print(f'"ClusterID" : {header.cluster_id}\n"MemberID" : {header.member_id}')
    context.print(f'"Revision" : {header.revision}\n"RaftTerm" : {header.raft_term}')


def print_pair(context: EtcdctlContext, pair: Any, prefix: str = "") -> None:
    """A key and its value as fields."""
    for name, value in (
        ("Key", quoted(pair.key)), ("CreateRevision", pair.create_revision), ("ModRevision", pair.mod_revision),
        ("Version", pair.version), ("Value", quoted(pair.value)), ("Lease", pair.lease),
    ):
        context.print(f'"{prefix}{name}" : {value}')


def quoted(data: bytes) -> str:
    """As Go's %q writes it."""
    return as_json(printable(data))
