"""Clients of etcd can store valid Kubernetes objects and other values, but no invalid objects."""

import orjson
import pytest

from orrery.etcd.errors import EtcdError
from orrery.etcd_api.stored_objects import check_put

KEY = b"/registry/services/specs/default/web"
METADATA = {"name": "web", "namespace": "default", "uid": "1"}
SPEC = {"type": "ExternalName", "externalName": "example.com", "sessionAffinity": "None"}
SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": METADATA, "spec": SPEC}


def test_a_valid_object_and_values_that_the_api_server_does_not_read_pass():
    invalid = orjson.dumps({**SERVICE, "spec": 1})
    for key, value in ((KEY, orjson.dumps(SERVICE)), (KEY, b"hello"), (KEY, b"[1]"), (b"/mine", invalid)):
        assert check_put(key, value) is None


@pytest.mark.parametrize(("change", "problem"), [
    ({"spec": {**SPEC, "ports": "many"}}, "cannot unmarshal string"),
    ({"spec": {**SPEC, "externalName": "한글"}}, "spec.externalName"),
    ({"spec": {**SPEC, "ports": [{"port": 80}]}}, "defaults"),
    ({"spec": {**SPEC, "ports": None}}, "defaults"),
    ({"status": {"conditions": [{}]}}, "defaults"),
    ({"spec": {**SPEC, "clusterIP": ""}}, "store it differently"),
    ({"metadata": {**METADATA, "labels": 5}}, "metadata"),
    ({"kind": "Pod"}, "does not match the key"),
])
def test_an_invalid_object_is_refused(change, problem):
    with pytest.raises(EtcdError, match=f"not simulated.*{problem}"):
        check_put(KEY, orjson.dumps(SERVICE | change))
