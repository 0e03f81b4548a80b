"""ValidatingWebhookConfigurations and MutatingWebhookConfigurations."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from urllib.parse import urlsplit

from orrery.machinery.objects import Document, Object, name_of
from orrery.machinery.policies.admission_rules import fill_match_defaults, match_conditions, rules
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, not_supported, required
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy

_SIDE_EFFECTS = ("None", "NoneOnDryRun")
REVIEW_VERSIONS, _AGAIN = ("v1", "v1beta1"), ("IfNeeded", "Never")
CHOICES = {
    "failurePolicy": ("Fail", "Ignore"), "matchPolicy": ("Equivalent", "Exact"), "sideEffects": _SIDE_EFFECTS,
}
_LONGEST_S = 30


def _fill_defaults(configuration: Document) -> None:
    mutating = configuration.get("kind") == "MutatingWebhookConfiguration"
    for webhook in configuration.get("webhooks") or ():
        set_defaults(webhook, failurePolicy="Fail", timeoutSeconds=10)
        fill_match_defaults(webhook, "rules")
        if mutating:
            set_defaults(webhook, reinvocationPolicy="Never")
        service = (webhook.get("clientConfig") or {}).get("service")
        if service is not None:
            set_defaults(service, port=443)


def _validate(obj: Object) -> list[StatusCause]:
    causes: list[StatusCause] = []
    seen: list[str] = []
    for index, webhook in enumerate(obj.get("webhooks") or ()):
        path, name = f"webhooks[{index}]", webhook.get("name") or ""
        causes += _webhook(webhook, name, path)
        causes += review_versions(webhook.get("admissionReviewVersions") or (), f"{path}.admissionReviewVersions")
        causes += [duplicate(f"{path}.name", name)] if name and name in seen else []
        seen.append(name)
    return causes


def _webhook(webhook: Object, name: str, path: str) -> list[StatusCause]:
    problems = names.subdomain(name) if name else []
    if name and not problems and name.count(".") < 2:
        problems = ["should be a domain with at least three segments separated by dots"]
    causes = [invalid(f"{path}.name", name, ",".join(problems))] if problems else []
    causes += [] if name else [required(f"{path}.name")]
    causes += rules(webhook.get("rules") or (), f"{path}.rules")
    for field, allowed in CHOICES.items():
        value = webhook.get(field)
        if value is not None and value not in allowed:
            causes.append(not_supported(f"{path}.{field}", value, allowed))
        elif value is None and field == "sideEffects":
            causes.append(required(f"{path}.{field}", "must specify one of None, NoneOnDryRun"))
    timeout = webhook.get("timeoutSeconds", 10)
    if not 1 <= timeout <= _LONGEST_S:
        detail = f"the timeout value must be between 1 and {_LONGEST_S} seconds"
        causes.append(invalid(f"{path}.timeoutSeconds", timeout, detail))
    for field in ("namespaceSelector", "objectSelector"):
        causes += label_selector(webhook.get(field), f"{path}.{field}")
    again = webhook.get("reinvocationPolicy")
    if again not in (None, *_AGAIN):
        causes.append(not_supported(f"{path}.reinvocationPolicy", again, _AGAIN))
    causes += client(webhook.get("clientConfig") or {}, f"{path}.clientConfig")
    return causes + match_conditions(webhook.get("matchConditions") or (), f"{path}.matchConditions")


def review_versions(versions: Sequence[str], path: str) -> list[StatusCause]:
    """The versions of AdmissionReview that a webhook understands."""
    if not versions:
        return [required(path, "must specify one of v1, v1beta1")]
    causes: list[StatusCause] = []
    for index, version in enumerate(versions):
        if version in versions[:index]:
            causes.append(invalid(f"{path}[{index}]", version, "duplicate version"))
        else:
            causes += by_rule(f"{path}[{index}]", version, names.dns_1035)
    if not any(version in REVIEW_VERSIONS for version in versions):
        causes.append(invalid(path, versions, f"must include at least one of {', '.join(REVIEW_VERSIONS)}"))
    return causes


def client(config: Object, path: str) -> list[StatusCause]:
    """Where a webhook is called."""
    url, service = config.get("url"), config.get("service")
    if (url is None) == (service is None):
        return [required(path, "exactly one of url or service is required")]
    if url is not None:
        return list(_address(url, f"{path}.url"))
    assert service is not None  # one of the two is given
    causes = [required(f"{path}.service.{field}", f"service {field} is required")
              for field in ("name", "namespace") if not service.get(field)]
    causes += _service_path(service.get("path") or "", f"{path}.service.path")
    port = service.get("port", 443)
    return causes + [invalid(f"{path}.service.port", port, f"port is not valid: {each}")
                     for each in names.port_number(port)]


def _address(url: str, path: str) -> Iterator[StatusCause]:
    form = "; desired format: https://host[/path]"
    try:
        parts = urlsplit(url)
    except ValueError:  # a bracket without its partner
        yield required(path, f"url must be a valid URL: parse \"{url}\": missing ']' in host{form}")
        return
    if parts.scheme != "https":
        yield invalid(path, parts.scheme, f"'https' is the only allowed URL scheme{form}")
    if not parts.netloc:
        yield invalid(path, "", f"host must be specified{form}")
    for value, what in (
        (parts.netloc.rpartition("@")[0], "user information is"), (parts.fragment, "fragments are"),
        (parts.query, "query parameters are"),
    ):
        if value:
            yield invalid(path, value, f"{what} not permitted in the URL")


def _service_path(given: str, path: str) -> Iterator[StatusCause]:
    if given in ("", "/"):
        return
    if not given.startswith("/"):
        yield invalid(path, given, "must start with a '/'")
    for index, step in enumerate(given[1:].removesuffix("/").split("/")):
        problems = [f": {problem}" for problem in names.subdomain(step)] if step else [" may not be empty"]
        for problem in problems:
            yield invalid(path, given, f"segment[{index}]{problem}")


def _cells(configuration: Object, now_s: int) -> Cells:
    return [name_of(configuration), len(configuration.get("webhooks") or ()), age(configuration, now_s)]


class WebhookStrategy(Strategy):
    """For mutating and validating webhooks: a change of them raises the generation; updates need a resourceVersion."""

    generation_of = ("webhooks",)
    unconditional_update = False


def _resource(word: str) -> Resource:
    return Resource(
        group="admissionregistration.k8s.io",
        version="v1",
        plural=f"{word.lower()}webhookconfigurations",
        singular=f"{word.lower()}webhookconfiguration",
        kind=f"{word}WebhookConfiguration",
        namespaced=False,
        categories=("api-extensions",),
        defaults=_fill_defaults,
        validate=_validate,
        columns=(NAME, Column("Webhooks", "How many webhooks there are.", "integer"), AGE),
        cells=_cells,
        strategy=WebhookStrategy,
    )


MUTATINGWEBHOOKCONFIGURATIONS = _resource("Mutating")
VALIDATINGWEBHOOKCONFIGURATIONS = _resource("Validating")
