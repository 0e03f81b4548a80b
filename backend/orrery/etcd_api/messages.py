"""etcd's protobuf messages, from the package aetcd.

They are loaded without that package's client, which would load gRPC: a run only computes, and its process must be able
to fork. Messages that the package lacks, or that etcd has extended since, are described here.
"""

import sys
from collections.abc import Mapping
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType
from typing import Any

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

_PACKAGE = "orrery_etcd_messages"


def _load(name: str) -> Any:
    if _PACKAGE not in sys.modules:
        found = find_spec("aetcd")
        if found is None or found.origin is None:
            raise ImportError("the package aetcd is missing: install Orrery again")
        package = ModuleType(_PACKAGE)
        package.__path__ = [str(Path(found.origin).parent / "rpc")]
        sys.modules[_PACKAGE] = package
    return import_module(f"{_PACKAGE}.{name}")


auth_pb2, kv_pb2, rpc_pb2 = _load("auth_pb2"), _load("kv_pb2"), _load("rpc_pb2")

_FIELD = descriptor_pb2.FieldDescriptorProto


def described(package: str, messages: Mapping[str, Mapping[str, str]]) -> dict[str, Any]:
    """The classes of a package's messages, whose fields are numbered in order. A type is a scalar such as "int64",
    "string*" for a list, or a message such as ".mvccpb.KeyValue"."""
    file = descriptor_pb2.FileDescriptorProto(
        name=f"orrery/{package}.proto", package=package, syntax="proto3",
        dependency=[rpc_pb2.DESCRIPTOR.name, kv_pb2.DESCRIPTOR.name],
    )
    for name, fields in messages.items():
        message = file.message_type.add(name=name)
        for number, (field, kind) in enumerate(fields.items(), start=1):
            label = _FIELD.LABEL_REPEATED if kind.endswith("*") else _FIELD.LABEL_OPTIONAL
            added = message.field.add(name=field, number=number, label=label)
            if kind.startswith("."):
                added.type, added.type_name = _FIELD.TYPE_MESSAGE, kind
            else:
                added.type = _FIELD.Type.Value(f"TYPE_{kind.rstrip('*').upper()}")
    pool = descriptor_pool.Default()
    pool.Add(file) if hasattr(pool, "Add") else pool.AddSerializedFile(file.SerializeToString())
    return {
        name: message_factory.GetMessageClass(pool.FindMessageTypeByName(f"{package}.{name}")) for name in messages
    }


_HEADER = ".etcdserverpb.ResponseHeader"
MAINTENANCE = described("orrery.maintenance", {  # as of etcd 3.6
    "DowngradeInfo": {"enabled": "bool", "targetVersion": "string"},
    "StatusResponse": {
        "header": _HEADER, "version": "string", "dbSize": "int64", "leader": "uint64", "raftIndex": "uint64",
        "raftTerm": "uint64", "raftAppliedIndex": "uint64", "errors": "string*", "dbSizeInUse": "int64",
        "isLearner": "bool", "storageVersion": "string", "dbSizeQuota": "int64",
        "downgradeInfo": ".orrery.maintenance.DowngradeInfo",
    },
    "HashKVResponse": {"header": _HEADER, "hash": "uint32", "compact_revision": "int64", "hash_revision": "int64"},
})
