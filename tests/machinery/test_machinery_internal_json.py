"""Objects as Kubernetes' own code sees them, in its messages."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.machinery.definitions import Schema, definitions, reference_of, reference_to, resolve
from orrery.machinery.encoding.go_json import ordered_json
from orrery.machinery.encoding.internal_json import difference, internal

CORE = "io.k8s.api.core.v1."


def types_within(schema: Schema, found: set[str]) -> Iterator[str]:
    name = reference_of(schema)
    if name:
        if name in found:
            return
        found.add(name)
        yield name
        schema = resolve(schema)
    parts = [*schema.get("properties", {}).values(), schema.get("items"), schema.get("additionalProperties")]
    for part in parts:
        if isinstance(part, dict):
            yield from types_within(part, found)


def test_every_field_of_a_pod_is_known() -> None:
    for name in types_within(reference_to(f"{CORE}PodTemplateSpec"), set()):
        if name.startswith(CORE):
            kind = name.removeprefix(CORE)
            shown = internal(dict.fromkeys(definitions()[name]["properties"]), kind)
            inlined = kind.endswith(("PodTemplateSpec", "PersistentVolumeClaimTemplate"))
            assert len(shown) == len(definitions()[name]["properties"]) - inlined, name


def test_absent_fields_have_the_value_that_go_gives_them() -> None:
    probe = internal({"httpGet": {"path": "/", "port": "web"}}, "Probe")
    assert ordered_json(probe) == (
        '{"Exec":null,"HTTPGet":{"Path":"/","Port":"web","Host":"","Scheme":"","HTTPHeaders":null,"Protocol":null},'
        '"TCPSocket":null,"GRPC":null,"InitialDelaySeconds":0,"TimeoutSeconds":0,"PeriodSeconds":0,'
        '"SuccessThreshold":0,"FailureThreshold":0,"TerminationGracePeriodSeconds":null}'
    )
    assert internal({"resource": "limits.cpu"}, "ResourceFieldSelector")["Divisor"] == "0"
    container = internal({"name": "a"}, "Container")
    assert container["Resources"] == {"Limits": None, "Requests": None, "Claims": None}


def test_types_of_the_api_itself_keep_their_form() -> None:
    term = {"labelSelector": {"matchLabels": {"b": "<", "a": "1"}}, "topologyKey": "zone"}
    assert ordered_json(internal(term, "PodAffinityTerm")).startswith(
        '{"LabelSelector":{"matchLabels":{"a":"1","b":"\\u003c"}},"Namespaces":null,"TopologyKey":"zone",'
    )
    template = {"spec": {"hostname": "a"}, "metadata": {"labels": {"app": "web"}}}
    assert ordered_json(internal(template, "PodTemplateSpec")).startswith('{"labels":{"app":"web"},"Spec":{"Volumes":')


def test_a_difference_has_three_lines_around_it() -> None:
    before = {"nodeName": "n1", "restartPolicy": "Always"}
    assert difference(before, {**before, "nodeName": "n2"}, "PodSpec").splitlines() == [
        "@@ -11,7 +11,7 @@",
        '  "ServiceAccountName": "",',
        '  "DeprecatedServiceAccount": "",',
        '  "AutomountServiceAccountToken": null,',
        '- "NodeName": "n1",',
        '+ "NodeName": "n2",',
        '  "HostNetwork": false,',
        '  "HostPID": false,',
        '  "HostIPC": false,',
    ]
    assert not difference(before, before, "PodSpec")
