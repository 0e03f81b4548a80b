"""ImagePolicyWebhook: a server in the cluster decides about the images of each Pod, by answering an ImageReview.

Its answers are kept for a while. Source: ``plugin/pkg/admission/imagepolicy``.
"""

from __future__ import annotations

from typing import Any

import orjson

from orrery.apiserver.access_config import WebhookService
from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.extensions.remote import CallFailed, document_in
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, annotations_of, name_of
from orrery.machinery.resources import PODS
from orrery.machinery.wire import StatusError

NAME = "ImagePolicyWebhook"
FAILED_OPEN = "alpha.image-policy.k8s.io/failed-open"
MAX_KEPT = 1024
_KINDS = ("containers", "initContainers", "ephemeralContainers")


async def _validate(write: Write) -> None:
    settings = write.tools.config.of(NAME)
    pod, spec = write.obj, _reviewed(write)
    if write.old is not None and _images(pod) == _images(write.old):
        return
    kept: dict[bytes, tuple[int, Document]] = write.tools.state.setdefault(NAME, {})
    key, now_ns = orjson.dumps(spec), write.exchange.process.now_ns
    until_ns, status = kept.get(key, (0, {}))
    if now_ns >= until_ns:
        try:
            status = await _ask(write, settings["service"], spec)
        except CallFailed as error:
            if not settings.get("defaultAllow"):
                raise StatusError.forbidden(PODS, name_of(pod), str(error)) from None
            write.exchange.annotations[FAILED_OPEN] = "true"
            return
        if len(kept) >= MAX_KEPT:
            kept.clear()
        kept[key] = now_ns + settings["allowTTL" if status.get("allowed") else "denyTTL"] * SECOND, status
    if not status.get("allowed"):
        why, reason = "one or more images rejected by webhook backend", status.get("reason")
        if reason:
            why = f"image policy webhook backend denied one or more images: {reason}"
        raise StatusError.forbidden(PODS, name_of(pod), why)


def _images(pod: Document) -> list[str]:
    spec: dict[str, Any] = pod.get("spec") or {}
    return [container.get("image", "") for kind in _KINDS for container in spec.get(kind) or ()]


def _reviewed(write: Write) -> Document:
    notes = {key: text for key, text in annotations_of(write.obj).items() if ".image-policy.k8s.io/" in key}
    containers = [{"image": image} for image in _images(write.obj)]
    spec: Document = {"containers": containers, "namespace": write.exchange.info.namespace}
    return {**spec, "annotations": notes} if notes else spec


async def _ask(write: Write, service: WebhookService, spec: Document) -> Document:
    """The status of the answered review. Raises CallFailed."""
    review = {"apiVersion": "imagepolicy.k8s.io/v1alpha1", "kind": "ImageReview", "metadata": {}, "spec": spec}
    answer = await write.tools.caller.call_service(service.reference, "POST", service.path, review, direct=True)
    try:
        status = document_in(answer)["status"]
        if isinstance(status, dict):
            return status
    except (orjson.JSONDecodeError, KeyError, TypeError):
        pass
    raise CallFailed(f"the response is not an ImageReview (status {answer.code})")


def _handles(operation: str, what: str) -> bool:
    return operation in (CREATE, UPDATE) and what in ("pods", "pods/ephemeralcontainers")


PLUGIN = AdmissionPlugin(NAME, _handles, validate=_validate, default=False)
