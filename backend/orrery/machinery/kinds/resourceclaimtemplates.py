"""ResourceClaimTemplates: each Pod that names one gets a ResourceClaim of its own."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.resourceclaims import fill_claim_spec
from orrery.machinery.objects import Document, dig
from orrery.machinery.resource import Resource
from orrery.machinery.validation.causes import same_spec
from orrery.machinery.validation.devices import claim_spec
from orrery.machinery.validation.metadata import of_template
from orrery.machinery.wire import StatusCause


def _fill_defaults(template: Document) -> None:
    fill_claim_spec(dig(template, "spec", "spec", default={}))


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes = of_template(dig(obj, "spec", "metadata", default={}), "spec.metadata")
    return causes + claim_spec(dig(obj, "spec", "spec", default={}), "spec.spec")


RESOURCECLAIMTEMPLATES = Resource(
    group="resource.k8s.io",
    version="v1",
    plural="resourceclaimtemplates",
    singular="resourceclaimtemplate",
    kind="ResourceClaimTemplate",
    namespaced=True,
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=same_spec,
)
