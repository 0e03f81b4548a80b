"""Admission webhooks: calls of Services that may change or refuse a write.

A webhook that changes the object lets the other plugins run again, and the webhooks before it that have
``reinvocationPolicy: IfNeeded``. Validating webhooks are called all at the same time.
Source: ``apiserver/pkg/admission/plugin/webhook``.
"""

from __future__ import annotations

import base64
import binascii
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

import orjson

from orrery.apiserver.admission import conditions
from orrery.apiserver.admission.plugin import AdmissionPlugin, Write
from orrery.apiserver.admission.versions import seen_as, take_changes
from orrery.apiserver.extensions.remote import CallFailed, RemoteCaller, http_problem
from orrery.kernel import TaskGroup
from orrery.machinery.cel import CelError
from orrery.machinery.kinds.webhookconfigurations import REVIEW_VERSIONS
from orrery.machinery.objects import Document, name_of
from orrery.machinery.patch import PatchError, json_patch
from orrery.machinery.policies.admission_rules import GROUP, matched
from orrery.machinery.resources import MUTATINGWEBHOOKCONFIGURATIONS, VALIDATINGWEBHOOKCONFIGURATIONS, Resource
from orrery.machinery.wire import ApiResponse, StatusError

Webhook = Mapping[str, Any]

_NOT_DRY = ("None", "NoneOnDryRun")


class Selected(NamedTuple):
    """A webhook for a write. ``place`` counts the webhooks of all configurations; ``version`` is that of the kind."""

    webhook: Webhook
    configuration: str
    place: int
    version: Resource


def _configured(write: Write, kind: Resource) -> Iterator[Selected]:
    """The webhooks whose rules and selectors match, in the order of their configurations' names. Those from files
    come first, and only they see writes of policies and webhook configurations."""
    target = conditions.target_of(write)
    listed = [*write.tools.static.objects.get(kind.plural, {}).values()]
    if write.exchange.resource.group != GROUP:
        listed += write.cacher.listed(kind)
    webhooks = ((name_of(each), webhook) for each in listed for webhook in each.get("webhooks") or ())
    for place, (configuration, webhook) in enumerate(webhooks):
        version = matched(webhook, target._replace(new=write.new), "rules")  # the one before may have changed it
        if version is not None:
            yield Selected(webhook, configuration, place, version)


async def _admit(write: Write) -> None:
    exchange = write.exchange
    for webhook, configuration, place, version in _configured(write, MUTATINGWEBHOOKCONFIGURATIONS):
        name = str(webhook["name"])
        if not write.is_due((configuration, name)):
            continue
        begin_ns, before, seen = exchange.process.now_ns, write.new, await seen_as(write, version)
        try:
            response = await _ask(seen, webhook)
        finally:
            exchange.webhooks_ns += exchange.process.now_ns - begin_ns
        if response is None:
            continue
        if response.get("patch") and seen.new is not None:
            await _patch(write, seen, response["patch"], name)
        write.note_asked((configuration, name), webhook)
        noted = {"configuration": configuration, "webhook": name, "mutated": write.new is not before}
        key = f"mutation.webhook.admission.k8s.io/round_{int(write.again)}_index_{place}"
        exchange.annotations[key] = orjson.dumps(noted).decode()


async def _patch(write: Write, seen: Write, patch: str, name: str) -> None:
    try:
        await take_changes(write, seen, json_patch(seen.new, orjson.loads(base64.b64decode(patch))))
    except (PatchError, ValueError, binascii.Error) as error:
        raise StatusError.internal_error(f'admission webhook "{name}" returned an invalid patch: {error}') from None


async def _validate(write: Write) -> None:
    """Waits for all answers. The refusal that arrives first counts."""
    process, refusals = write.exchange.process, list[StatusError]()

    async def ask(selected: Selected) -> None:
        try:
            await _ask(await seen_as(write, selected.version), selected.webhook)
        except StatusError as error:
            refusals.append(error)

    begin_ns, found = process.now_ns, list(_configured(write, VALIDATINGWEBHOOKCONFIGURATIONS))
    if not found:
        return
    async with TaskGroup(process.kernel) as group:
        for selected in found[1:]:
            group.spawn(ask(selected), name="webhook")
        await ask(found[0])
    write.exchange.webhooks_ns += process.now_ns - begin_ns
    if refusals:
        raise refusals[0]


def failed_call(name: str) -> str:
    """How a refusal says that a webhook has not answered."""
    return f'failed calling webhook "{name}"'


async def _ask(write: Write, webhook: Webhook) -> Document | None:
    """The webhook's answer if it allows the write; None if it was skipped, or failed with policy Ignore. Raises
    StatusError."""
    exchange, name = write.exchange, str(webhook["name"])
    ignored = webhook.get("failurePolicy") == "Ignore"
    try:
        if not await conditions.all_hold(write, webhook.get("matchConditions") or (), ignored=ignored):
            return None
    except CelError as error:
        raise StatusError.forbidden(exchange.resource, exchange.info.name, str(error)) from None
    if exchange.dry_run and webhook.get("sideEffects") not in _NOT_DRY:
        raise StatusError.bad_request(f'admission webhook "{name}" does not support dry run')
    uid = exchange.process.random.uuid()
    version = next(each for each in webhook["admissionReviewVersions"] if each in REVIEW_VERSIONS)
    review = {"kind": "AdmissionReview", "apiVersion": f"admission.k8s.io/{version}"}
    try:
        asked = {**review, "request": conditions.request_of(write, uid)}
        response = await _response(write.tools.caller, webhook, asked)
    except CallFailed as error:
        if ignored:
            exchange.process.log(f"failed calling webhook, failing open {name}: {error}", "warning")
            return None
        raise StatusError.internal_error(f"{failed_call(name)}: {error}") from None
    exchange.warnings += [str(text) for text in response.get("warnings") or ()]
    for key, value in (response.get("auditAnnotations") or {}).items():
        exchange.annotations[f"{name}/{key}"] = str(value)
    if not response.get("allowed"):
        raise _denied(name, response.get("status") or {})
    return response


async def _response(caller: RemoteCaller, webhook: Webhook, review: Document) -> Document:
    """The ``response`` of the answered AdmissionReview. Raises CallFailed."""
    client, timeout_s = webhook["clientConfig"], int(webhook.get("timeoutSeconds") or 10)
    service, query, trusted = client.get("service"), f"?timeout={timeout_s}s", client.get("caBundle") or ""
    try:
        if service is None:
            reply = await caller.call_url(client["url"] + query, review, timeout_s=timeout_s, ca_bundle=trusted)
        else:
            path = (service.get("path") or "/") + query
            reply = await caller.call_service(service, "POST", path, review, timeout_s=timeout_s, ca_bundle=trusted)
    except CallFailed as error:
        raise CallFailed(f"failed to call webhook: {error}") from None
    return _answered(reply, review)


def _answered(reply: ApiResponse, review: Document) -> Document:
    problem = http_problem(reply)
    if problem:
        raise CallFailed(f"failed to call webhook: {problem}")
    try:
        answer = orjson.loads(str(reply.body))
    except orjson.JSONDecodeError:
        raise CallFailed("couldn't get version/kind; json parse error") from None
    if not isinstance(answer, dict) or not isinstance(answer.get("response"), dict):
        raise CallFailed("webhook response was absent")
    response: Document = answer["response"]
    if response.get("uid") != review["request"]["uid"]:
        raise CallFailed(f'expected response.uid="{review["request"]["uid"]}", got "{response.get("uid", "")}"')
    return response


def _denied(name: str, status: Mapping[str, Any]) -> StatusError:
    message, code = status.get("message") or status.get("reason") or "", int(status.get("code") or 400)
    why = f"denied the request: {message}" if message else "denied the request without explanation"
    reason, details = str(status.get("reason") or ""), status.get("details")
    return StatusError.of(code if 400 <= code < 600 else 400, reason, f'admission webhook "{name}" {why}', details)


MUTATING = AdmissionPlugin(
    "MutatingAdmissionWebhook", lambda operation, what: True, admit=_admit, needs=MUTATINGWEBHOOKCONFIGURATIONS.plural
)
VALIDATING = AdmissionPlugin(
    "ValidatingAdmissionWebhook", lambda operation, what: True, validate=_validate,
    needs=VALIDATINGWEBHOOKCONFIGURATIONS.plural,
)
