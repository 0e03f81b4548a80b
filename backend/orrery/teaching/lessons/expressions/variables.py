"""The JSON Schemas of the variables in `observations`, with three more keywords."""

from orrery.machinery.definitions import Schema

NAME_OF = "x-name-of"  # of a text: it names an object, app, Pod, host or component, or is a user or a request
KEYS = "x-keys"  # of a map: the schema of its keys
COUNTS_PODS = "x-counts-pods"  # of a field: it is 0 or empty while the app does not exist
OBJECT: Schema = {"title": "the object that its key names"}

TEXT: Schema = {"type": "string"}
NUMBER: Schema = {"type": "integer"}
BOOL: Schema = {"type": "boolean"}


def _name(of: str) -> Schema:
    return {**TEXT, NAME_OF: of}


def _list(items: Schema) -> Schema:
    return {"type": "array", "items": items}


def _map(keys: Schema, values: Schema) -> Schema:
    return {"type": "object", KEYS: keys, "additionalProperties": values}


def _fields(**properties: Schema) -> Schema:
    return {"type": "object", "properties": properties}


_APP, _HOST, _KEY, _USER = _name("app"), _name("host"), _name("object"), _name("user")
_REQUEST = _name("request")
_PODS = {**NUMBER, COUNTS_PODS: True}
_ALLOWED = _map(_APP, _list(_fields(namespace=TEXT, labels=_map(TEXT, TEXT), port=TEXT)))
_ROLES = ("kube-apiserver", "etcd", "kube-scheduler", "kube-controller-manager", "kubelet")
SCHEMAS: dict[str, Schema] = {
    "apps": _map(_APP, _fields(
        pods={**_list(_name("Pod")), COUNTS_PODS: True}, nodes=_list(_HOST), pending=NUMBER, ready=_PODS,
        running=_PODS, restarts=NUMBER, placedByHand=NUMBER,
    )),
    "objects": _map(_KEY, OBJECT), "initial": _map(_KEY, OBJECT), "original": _map(_KEY, BOOL),
    "traffic": _map(_APP, _fields(
        ok=NUMBER, failed=NUMBER, working=BOOL, blocked=BOOL, outcome=TEXT, milliseconds=NUMBER, host=TEXT, server=_APP,
        image=TEXT, text=TEXT, dnsQueries=NUMBER,
    )),
    "logs": _map(_APP, _list(TEXT)), "files": _map(_APP, _map(TEXT, TEXT)),
    "can": _map(_USER, _map(_REQUEST, BOOL)), "rights": _map(_USER, _list(_REQUEST)),
    "gained": _map(_USER, _list(_REQUEST)), "ingress": _ALLOWED, "egress": _ALLOWED,
    "nodes": _map(_HOST, _fields(ready=BOOL, zone=TEXT)),
    "kubeadm": _map(_HOST, _fields(version=TEXT, upgradedTo=TEXT, kubeletUpgradedAt=TEXT)),
    "components": _map(_name("component"), _fields(running=BOOL, ready=BOOL)),
    "leaders": _fields(etcd=_HOST, scheduler=_HOST, controllerManager=_HOST),
    "etcd": _fields(term=NUMBER, members=_list(_HOST), followers=_list(_HOST)),
    "last": _fields(ok=BOOL, output=TEXT, line=TEXT, changed=BOOL), "printed": TEXT, "home": _map(TEXT, TEXT),
    "seconds": NUMBER, "requests": _fields(ok=NUMBER, failed=NUMBER),
    "work": _fields(**dict.fromkeys(_ROLES, _fields(busy=NUMBER, share={"type": "number"}))),
}
