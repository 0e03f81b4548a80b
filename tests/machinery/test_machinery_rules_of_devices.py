"""Rules of ``resource.k8s.io``, each with a specimen that breaks it and the start of every error."""

from __future__ import annotations

from typing import Any

import pytest
import yaml

from orrery.machinery import resources as r
from orrery.machinery.validation import validate_create
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import apply_defaults

DEVICE = {"driver": "gpu.io", "pool": "a", "device": "gpu-0"}
SHARE = "0a0a0a0a-0000-4000-8000-00000000000b"
SHOWN = '{"Driver":"gpu.io","Pool":"a","Device":"gpu-0","ShareID":"%s"}'
SHARED = "allowMultipleAllocations: true, capacity: {memory: {value: '8', requestPolicy: %s}}"
RANGE = "capacity[memory].requestPolicy.validRange"
TAKEN = "nodeAllocatableResources"


def expect(causes: list[StatusCause], path: str, starts: list[str]) -> None:
    found = [str(cause).removeprefix(path).removeprefix(".") for cause in causes]
    assert len(found) == len(starts) and all(map(str.startswith, found, starts, strict=False)), found


def claim(**request: Any) -> dict[str, Any]:
    spec = {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu", **request}}]}}
    return apply_defaults(r.RESOURCECLAIMS, {"metadata": {"name": "a", "namespace": "demo"}, "spec": spec})


def of_status(result: dict[str, Any], *reports: dict[str, Any]) -> list[StatusCause]:
    allocation = {"devices": {"results": [{"request": "gpu", **DEVICE, **result}]}}
    new = {**claim(), "status": {"allocation": allocation, "devices": [DEVICE | one for one in reports]}}
    strategy = r.RESOURCECLAIMS.strategy(r.RESOURCECLAIMS)
    return strategy.check_status(strategy.prepare_for_status(new, claim()), claim())


def of_slice(device: str, **spec: Any) -> list[StatusCause]:
    whole = {"driver": "gpu.io", "pool": {"name": "a", "resourceSliceCount": 1}, **(spec or {"allNodes": True})}
    whole["devices"] = [yaml.safe_load(f"{{name: gpu-0, {device}}}")]
    return validate_create(r.RESOURCESLICES, {"metadata": {"name": "a"}, "spec": whole})


@pytest.mark.parametrize(("result", "errors"), [
    (f"{{shareID: {SHARE}, tolerations: [{{key: a, value: b}}]}}", []),
    ("{shareID: abc}", ['shareID: Invalid value: "abc": error validating uid: invalid UUID length: 3']),
    (f"{{shareID: {SHARE.upper()}}}", [f'shareID: Invalid value: "{SHARE.upper()}": uid must be in RFC 4122']),
    ("{tolerations: [{operator: Exists, value: a, effect: Soon}]}", [
        'tolerations[0].value: Invalid value: "a": must be empty', "tolerations[0].effect: Unsupported value",
    ]),
    ("{bindingConditions: [a]}", ["bindingFailureConditions: Invalid value"]),
    ("{skipNodeOperations: [NodePrepareResources, All]}", [
        "skipNodeOperations[1]: Unsupported value", "skipNodeOperations: Invalid value",
    ]),
])
def test_the_results_of_an_allocation(result: str, errors: list[str]) -> None:
    expect(of_status(yaml.safe_load(result)), "status.allocation.devices.results[0]", errors)


@pytest.mark.parametrize(("reports", "errors"), [
    ("[{data: {a: 1}, networkData: {ips: [10.0.0.5/24, '2001:db8::5/64']}}]", []),
    ("[{}, {}]", [f"[1]: Duplicate value: {SHOWN % ''}"]),
    (f"[{{shareID: {SHARE}}}]", [f"[0]: Invalid value: {SHOWN % SHARE}: must be an allocated device in the claim"]),
    ("[{data: [1]}]", ['[0].data: Invalid value: "<value omitted>": must be a valid JSON object']),
    ("[{conditions: [{type: Ready, status: 'True', reason: Up}]}]", ["[0].conditions[0].lastTransitionTime: Required"]),
    (f"[{{networkData: {{hardwareAddress: {'a' * 129}, ips: [10.0.0.5, 010.0.0.5/24]}}}}]", [
        "[0].networkData.hardwareAddress: Too long: may not be more than 128 bytes",
        '[0].networkData.ips[0]: Invalid value: "10.0.0.5": must be a valid address in CIDR form',
        '[0].networkData.ips[1]: Invalid value: "010.0.0.5/24": must be in canonical form ("10.0.0.5/24")',
    ]),
])
def test_what_drivers_report(reports: str, errors: list[str]) -> None:
    expect(of_status({}, *yaml.safe_load(reports)), "status.devices", errors)


@pytest.mark.parametrize(("device", "errors"), [
    (SHARED % "{default: '2', validRange: {min: '2', step: '6'}}", []),
    (SHARED % "{default: '2', validRange: {min: '2', step: '7'}}", [
        f'{RANGE}.step: Invalid value: "7": one step 9 is larger than capacity value: 8',
    ]),
    (SHARED % "{default: '2', validRange: {min: '-1', step: '2'}}", [f'{RANGE}.min: Invalid value: "-1": must be gre']),
    (f"attributes: {{a: {{string: {'가' * 22}}}}}", ["attributes[a].string: Too long"]),
    ("attributes: {a: {versions: [1.0.0, v1]}}", ['attributes[a].versions[1]: Invalid value: "v1"']),
    (f"attributes: {{a: {{ints: {[1] * 49}}}}}", [": Invalid value: 49: the total number of attribute values"]),
    (f"{TAKEN}: {{pods: {{}}}}", [f"{TAKEN}[pods]: Invalid value", f"{TAKEN}[pods]: Required value"]),
    (f"{TAKEN}: {{cpu: {{mapping: {{capacityKey: cores}}, overhead: {{perPod: '-1'}}}}}}", [
        f'{TAKEN}[cpu].mapping.capacityKey: Not found: "cores"', f"{TAKEN}[cpu].mapping.capacityMultiplier: Required",
        f'{TAKEN}[cpu].overhead.perPod: Invalid value: "-1": must be non-negative',
    ]),
])
def test_the_devices_of_a_slice(device: str, errors: list[str]) -> None:
    expect(of_slice(device), "spec.devices[0]", errors)


@pytest.mark.parametrize(("attributes", "errors"), [
    ("{size: {string: half}}", []), ("{}", [": Required value"]), ("{gpu.io/size: {int: 1}}", [": Invalid value"]),
])
def test_partitions_name_their_type(attributes: str, errors: list[str]) -> None:
    device = f"attributes: {attributes}, consumesCounters: [{{counterSet: a, counters: {{b: {{value: '1'}}}}}}]"
    causes = of_slice(device, allNodes=True, partitionTypeAttribute="gpu.io/size")
    expect(causes, "spec.devices[0].attributes[gpu.io/size]", errors)


def test_a_derived_attribute_is_used_by_a_constraint() -> None:
    wanted = claim(derivedAttributes=[{"name": "gpu.io/maker", "expression": "device.driver"}])
    path = "spec.devices.requests[0].exactly.derivedAttributes[0]"
    expect(validate_create(r.RESOURCECLAIMS, wanted), path, ['name: Invalid value: "gpu.io/maker": must be referenced'])
    wanted["spec"]["devices"]["constraints"] = [{"matchAttribute": "gpu.io/maker", "requests": ["gpu"]}]
    assert validate_create(r.RESOURCECLAIMS, wanted) == []
