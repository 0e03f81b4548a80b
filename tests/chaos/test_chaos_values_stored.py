"""The cluster and its views keep working when etcd holds values that cannot be read as they are."""

import pytest

from orrery.chaos.values import views
from orrery.chaos.values.page import open_page
from orrery.cluster import parse
from orrery.machinery.resources import RESOURCES

pytestmark = pytest.mark.integration

SMALL = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 1, %s}"
SEALED = """encryptionConfiguration: {resources: [
    {resources: ['*.*'], providers: [{aesgcm: {keys: [{name: first, secret: YWFhYWFhYWFhYWFhYWFhYQ==}]}}]}
]}"""


def rows(page):
    return {row["id"]: row for row in page.get("/objects")["rows"] if row["namespace"] == "default"}


def test_a_cluster_that_encrypts_everything_boots_and_shows_its_pods_but_not_its_secrets():
    with open_page(1, parse(SMALL % SEALED)) as page:
        page.type("kubectl run web --image=nginx; kubectl create secret generic pin --from-literal=pin=1234")
        page.play(8)
        views.ask_why(page, rows(page).values())
        views.open_views(page, rows(page).values())
        pod, secret = (
            page.get("/object", resource=kind, namespace="default", name=name)["object"]
            for kind, name in (("pods", "web"), ("secrets", "pin"))
        )
    assert not page.broken
    assert pod["status"]["phase"] == "Running" and "data" not in secret


@pytest.mark.parametrize("value", [
    r"""$(printf '{"kind":"Pod","metadata":{"uid":"\260"}}')""", """'{"metadata":{"uid":"1"}}'""",
    "k8s:enc:aescbc:v1:first:hello",
], ids=["bytes", "no-kind", "encrypted"])
def test_a_value_that_is_not_an_object_causes_no_error_under_any_kinds_key(value):
    keys = " ".join(each.key("default", "web") for each in RESOURCES)
    with open_page(1, parse(SMALL % "")) as page:
        page.type("kubectl run web --image=nginx")
        before = rows(page)
        assert page.type(f"for key in {keys}; do printf %s {value} | ssh cp-1 etcdctl put $key; done") == 0
        page.play(5)
        after = rows(page)
        views.open_views(page, after.values())
    assert not page.broken
    assert "object/pods/default/web" in before.keys() - after.keys()
