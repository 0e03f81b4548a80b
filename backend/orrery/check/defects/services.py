"""Services that never deliver some or all of their requests."""

from collections.abc import Iterator
from dataclasses import replace

from orrery.check.defects.defect import Defect, certain, doubt
from orrery.check.fields.workload_rules import asks_for_sidecar
from orrery.check.input.application import OwnApplication, service_key
from orrery.check.input.routes import port_of
from orrery.check.phrases import few, short_name
from orrery.check.report import OutageEffect
from orrery.kernel import localized
from orrery.machinery.objects import Object, dig, labels_of, namespace_of
from orrery.run.trials.layout import ClusterLayout
from orrery.run.trials.services import PlacedService

_SET_AT_RUN_TIME = ("role", "active", "leader", "master", "primary")  # words in labels that follow an election


def wrong_fields(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports port names that no container has, and selectors that miss the workload of the same name."""
    for name, service in layout.services.items():
        key = service_key(name)
        for found in service.blockages if key in application.given else ():
            sentence = replace(found, path=()).sentence()
            namespace = application.valid_objects("Namespace").get(f"/Namespace/{namespace_of(service.document)}", {})
            templates = [layout.workloads[each].template for each in service.workloads]
            if templates and any(map(asks_for_sidecar, (namespace, *templates))):
                yield doubt(application, key, found.field, localized(
                    "it {problem}, unless an injected sidecar adds it", problem=found.text,
                ))
            elif templates and service.spec.get("clusterIP") == "None" and not application.backends_at(name):
                yield doubt(application, key, found.field, localized(
                    "it {problem}; since it is headless, this affects only clients that look up the port",
                    problem=found.text,
                ))
            elif templates:
                port = dig(service.document, *found.path[:3])
                is_down = len(service.blockages) == len(service.spec["ports"]) or _is_used(application, service, port)
                finding = certain(application, "never-works", key, found.field, sentence, localized(
                    "Give a container port this name, or use the port's number.",
                ), down=[name] * is_down, aspect=port["targetPort"])
                yield finding if is_down else replace(finding, severity="warning")
            elif _misses_its_namesake(service, layout):
                yield certain(application, "never-works", key, found.field, sentence, localized(
                    "Make the selector match the Pods' labels."
                ), down=[name])


def _is_used(application: OwnApplication, service: PlacedService, port: Object) -> bool:
    """Tells whether a port is the Service's main one or is exposed, or a client or route asks for it."""
    offered = [each for each in service.spec["ports"] if "metrics" not in each.get("name", "")]
    main = offered[:1] if service.spec.get("type") == "ClusterIP" else offered
    routed = (port_of(each, service.document) for each in application.backends_at(service.key).values())
    return port in (*main, *routed) or any(each.need.port == port["port"] for each in service.clients)


def _misses_its_namesake(service: PlacedService, layout: ClusterLayout) -> bool:
    """Tells whether the workload of the same name has other values for the selector's labels, and no other Service."""
    selector = service.spec["selector"]
    return not any(word in label.lower() for label in selector for word in _SET_AT_RUN_TIME) and any(
        f"{namespace_of(each.document)}/{each.name}" == service.key and not layout.services_of(key)
        and selector.keys() <= labels_of(each.template).keys() for key, each in layout.workloads.items()
    )


def stranded_clients(application: OwnApplication, layout: ClusterLayout) -> Iterator[Defect]:
    """Reports Services that keep traffic on the node but have no Pod beside some client."""
    for name, service in layout.services.items():
        key, path = service_key(name), "spec.internalTrafficPolicy"
        if service.stranded and not service.problem:
            finding = certain(application, "local-traffic", key, path, localized(
                "{name} has internalTrafficPolicy: Local, but its clients also run on nodes where it has no Pod "
                "({nodes}). All their requests fail there.",
                name=short_name(name), nodes=few(service.stranded, 3),
            ), localized("Run a Pod on every node that may have a client, or remove the policy."), down=[name])
            yield replace(finding, effect=OutageEffect("partly", None))
        elif service.spec.get("internalTrafficPolicy") == "Local" and not service.clients:
            yield doubt(application, key, path, localized(
                "with internalTrafficPolicy: Local, requests fail on any node without a ready Pod, but the input has "
                "no client to test that with",
            ))
