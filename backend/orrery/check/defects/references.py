"""Names that lead nowhere in the input. Their targets may exist in the real cluster, so these are only doubts."""

import re
from collections.abc import Iterator

from orrery.check.defects.defect import Defect, doubt
from orrery.check.fields.context import is_built_in
from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.kinds import HELM_HOOK
from orrery.check.input.placeholders import NeededObject, account_of, placeholders_for, references_in
from orrery.check.input.pod_specs import containers_in, spec_path, template_of
from orrery.check.input.storage import claims_named_by
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, key_of, name_of, namespace_of, uid_of
from orrery.run.diagnosis.blockages.blockage import with_existing
from orrery.run.facts.traffic.named_services import (
    NamedAddress,
    addresses_in,
    expanded_settings,
    services_at,
    variable_texts,
    without_comments,
)
from orrery.run.trials.layout import ClusterLayout
from orrery.scheduler.causes.similar import meant
from orrery.userland.resolver import is_loopback

_NOT_CALLED = re.compile(r"(?i)[^=]*(origin|cors|redirect|public|external|no_proxy|allowed|advertise|issuer|audience)")
FORWARDS = re.compile(r"(?:_pass|\bserver) +(?:[a-z]{4,5}://)?([a-z][-a-z0-9.]{0,252}):(\d{1,5})[/; ]")
_PRINTS = re.compile(r"""(?<![^\s;&])(?:echo|printf) (?:"[^"`(]*"|'[^']*'|[^;&|>\n"'`(]){0,200}(?=;|&&|\n)""")
_DOMAIN = re.compile(r"[a-z]{2,3}|local|internal|cloud|example|test|home|corp|info|tech")
_IN_EVERY_CLUSTER = ("kubernetes", "kube-dns", "metadata")


def jobs_in(application: OwnApplication) -> dict[str, Object]:
    """Returns the Jobs and CronJobs that were not left out. Unlike workloads, they may lack required fields."""
    return {
        key: obj for key, obj in application.valid_objects("Job", "CronJob").items()
        if is_built_in(obj) and template_of(obj) and key not in application.left_out
    }


def pod_owners(application: OwnApplication, layout: ClusterLayout) -> dict[str, Object]:
    """Returns the workloads, followed by the Jobs and CronJobs."""
    return {key: each.document for key, each in layout.workloads.items()} | jobs_in(application)


def missing_objects(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the objects without which a Pod cannot start. Secrets are usually kept elsewhere, so one is listed only if
    its name or namespace looks like a mistake."""
    for key in pod_owners(application, layout):
        if not (workload := application.document_of(key)) or uid_of(workload):
            continue
        for missing in placeholders_for([workload], application.given):
            kind, name = missing["kind"], name_of(missing)
            if kind == "Namespace" or (kind, name) == ("ServiceAccount", "default"):
                continue
            known = {name_of(each): each for each in application.valid_objects(kind).values()}
            similar = f"{namespace_of(known[name])}/{name}" if name in known else meant(name, known)
            if similar or kind != "Secret":
                yield doubt(application, key, spec_path(workload), with_existing(localized(
                    "its Pods cannot start without the {kind} {name}, which is not in the input", kind=kind, name=name,
                ), filter(None, [similar])), f"{kind}/{name}")


def unstartable_jobs(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists the Jobs, including hooks, that need a missing key or have an empty image tag."""
    sources = {key: obj for key, obj in application.valid_objects("ConfigMap", "Secret").items() if is_built_in(obj)}
    for key, job in jobs_in(application).items():
        spec = (template_of(job) or {})["spec"]
        for each in (each for each in references_in(spec) if not each.is_optional):
            source = sources.get(f"{namespace_of(job)}/{each.kind}/{each.name}", {})
            known = {name for field in ("data", "binaryData", "stringData") for name in source.get(field) or ()}
            for name in (name for name in each.keys if known and name not in known):
                yield doubt(application, key, spec_path(job), localized(
                    "its Pods cannot start unless the key {key} is added to the {kind} {name}",
                    key=name, kind=each.kind, name=each.name,
                ), f"{each.kind}/{each.name} {name}")
        for image in (each["image"] for each in containers_in(spec) if each.get("image", "").endswith(":")):
            yield doubt(application, key, spec_path(job), localized(
                "its Pods cannot start, because the image {image} has an empty tag", image=image,
            ), "image")


def objects_of_hooks(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists hooks that a workload uses as if they were ordinary objects, although Helm deletes them."""
    for key, workload in layout.workloads.items():
        spec, namespace = workload.template["spec"], namespace_of(workload.document)
        claims = (NeededObject("PersistentVolumeClaim", name) for name in claims_named_by(workload.document))
        for kind, name, *_ in (account_of(spec), *references_in(spec), *claims):
            said = dig(application.document_of(f"{namespace}/{kind}/{name}"), "metadata", "annotations")
            is_recreated = "upgrade" in str(dig(said, HELM_HOOK)) and kind not in ("ConfigMap", "Secret")
            if is_recreated or "succeeded" in str(dig(said, f"{HELM_HOOK}-delete-policy")):
                yield doubt(application, key, spec_path(workload.document), localized(
                    "its {kind} {name} is a hook, so Helm deletes it during a release, which was not simulated",
                    kind=kind, name=name,
                ), f"{kind}/{name}")


def own_settings(application: OwnApplication, layout: ClusterLayout, workload: Object) -> Iterator[tuple[str, str]]:
    """Yields the variables and arguments that are meant for this workload, each with a field. A ConfigMap that several
    workloads share may list Services that this one never calls, and so may the comments in a file."""
    def is_shared(name: str) -> bool:
        specs = (each.template["spec"] for each in layout.workloads.values() if each.document is not workload)
        return any(each[:2] == ("ConfigMap", name) for spec in specs for each in references_in(spec))

    def data_of(source: Object) -> Object:
        return application.document_of(f"{namespace}/ConfigMap/{source.get('name')}").get("data") or {}

    namespace = namespace_of(workload)
    for index, container in enumerate(dig(template_of(workload), "spec", "containers", default=())):
        variables: dict[str, str] = {}
        for each in container.get("envFrom") or ():
            if (data := data_of(each.get("configMapRef") or {})) and not is_shared(each["configMapRef"]["name"]):
                variables |= {each.get("prefix", "") + name: value for name, value in data.items()}
        for each in (each for each in container.get("env") or () if each.get("name")):
            source = dig(each, "valueFrom", "configMapKeyRef")
            variables[each["name"]] = data_of(source).get(source.get("key"), "") if source else each.get("value", "")
        line, variables = expanded_settings(container, namespace, variables)
        texts = (*variable_texts(variables), *_PRINTS.sub("", line).replace(" -h ", " --host ").split(" --"))
        path = f"{spec_path(workload)}.containers[{index}]"
        yield from ((path, text) for text in texts if not _NOT_CALLED.match(text))


def own_addresses(
    application: OwnApplication, layout: ClusterLayout, workload: Object
) -> Iterator[tuple[str, NamedAddress]]:
    """Yields the addresses in a workload's own settings, each with a field."""
    return ((path, each) for path, text in own_settings(application, layout, workload) for each in addresses_in(text))


def unknown_addresses(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Lists addresses inside the cluster whose Service or port is not in the input."""
    for key, workload in pod_owners(application, layout).items():
        for path, address in (*own_addresses(application, layout, workload), *_upstreams(application, workload)):
            host, port = address.host, address.port
            names = services_at(host, namespace_of(workload))
            service = next(filter(None, (application.document_of(service_key(each)) for each in names)), None)
            is_short = "." not in host and port >= 80 and host[0].isalpha() and not is_loopback(host)
            is_internal = is_short or "svc" in host.split(".")[2:] or _is_misplaced(address, layout)
            if service is None and is_internal and host.partition(".")[0] not in _IN_EVERY_CLUSTER:
                yield doubt(application, key, path, localized(
                    "it uses the Service {name}, which is not in the input and was assumed to work", name=names[0],
                ), names[0])
            ports = [dig(each, "port") for each in dig(service, "spec", "ports", default=())]
            if service and dig(service, "spec", "clusterIP") == "None":
                ports = _ports_of_pods(layout, key_of(service), port)
            if port and ports and port not in ports and not dig(service, "spec", "externalName"):
                yield doubt(application, key, path, with_existing(localized(
                    "it is configured with {address}, but that Service does not answer on that port",
                    address=f"{host}:{port}",
                ), ports), f"{host}:{port}")


def _upstreams(application: OwnApplication, workload: Object) -> Iterator[tuple[str, NamedAddress]]:
    """Yields the hosts and ports to which a proxy's configuration files forward, each with a field."""
    names = {each.name: None for each in references_in((template_of(workload) or {})["spec"]) if each.kind != "Secret"}
    for data in (application.document_of(f"{namespace_of(workload)}/ConfigMap/{name}").get("data") for name in names):
        for text in data.values() if isinstance(data, dict) else ():
            for host, port in FORWARDS.findall(without_comments(str(text))):
                yield f"{spec_path(workload)}.volumes", NamedAddress(host, int(port))


def _is_misplaced(address: NamedAddress, layout: ClusterLayout) -> bool:
    """Tells whether an address such as api.staging:8080 has the name and port of a Service in the input."""
    name, *rest = address.host.split(".")
    return len(rest) == 1 and not _DOMAIN.fullmatch(rest[0]) and any(
        port["port"] == address.port
        for each in layout.services.values() if name_of(each.document) == name for port in each.spec.get("ports") or ()
    )


def _ports_of_pods(layout: ClusterLayout, key: str, asked: int) -> list[int]:
    """Returns the ports on which a headless Service can be reached, since it does not translate them. The list is empty
    if its Pods declare none, or if their settings mention the `asked` port."""
    if (service := layout.services.get(key)) is None:
        return []
    containers = [one for each in service.workloads for one in containers_in(layout.workloads[each].template["spec"])]
    declared = [port["containerPort"] for each in containers for port in each.get("ports") or ()]
    is_mentioned = re.search(rf"\b{asked}\b", str(containers))
    return [*dict.fromkeys((*declared, *service.ports))] if declared and not is_mentioned else []
