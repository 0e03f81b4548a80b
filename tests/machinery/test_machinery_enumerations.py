"""The published schemas list the values of fields with a fixed choice."""

from __future__ import annotations

from orrery.machinery.definitions import definitions
from orrery.machinery.serving import openapi, openapi_v2
from orrery.machinery.serving.enumerations import CHOICES, with_choices


def test_each_listed_field_exists() -> None:
    known = definitions()
    for package, kinds in CHOICES.items():
        for kind, fields in kinds.items():
            missing = fields.keys() - known[f"io.k8s.api.{package}.{kind}"]["properties"].keys()
            assert missing <= {"reinvocationPolicy"}, (kind, missing)


def test_both_documents_list_the_values() -> None:
    name = "io.k8s.api.apps.v1.DeploymentStrategy"
    for schemas in (
        openapi.document("apps", "v1")["components"]["schemas"], openapi_v2.document()["definitions"]
    ):
        assert schemas[name]["properties"]["type"]["enum"] == ["Recreate", "RollingUpdate"]
        assert "enum" not in schemas["io.k8s.api.apps.v1.Deployment"]["properties"]["kind"]


def test_the_definitions_themselves_stay_unchanged() -> None:
    name = "io.k8s.api.core.v1.PodSpec"
    before = definitions()[name]
    assert with_choices(name, before) is not before and "enum" not in before["properties"]["restartPolicy"]
