"""The patch that an apply computes gives the wanted object, for random edits of a Pod's spec."""

from collections.abc import Callable, Sequence
from random import Random
from typing import Any

from orrery.machinery.apply.strategic import strategic_merge_patch
from orrery.machinery.apply.strategic_diff import three_way
from orrery.machinery.definitions import schema_for

SCHEMA = schema_for("v1", "Pod")
SEEDS = range(400)
MERGE_KEYS = {
    "containers": "name", "env": "name", "ports": "containerPort", "volumeMounts": "mountPath", "volumes": "name",
    "hostAliases": "ip",
}
Object = dict[str, Any]


def some(chance: Random, values: Sequence[Any]) -> list[Any]:
    return chance.sample(values, chance.randint(1, len(values)))


def fields(chance: Random, **makers: Callable[[], Any]) -> Object:
    return {key: make() for key, make in makers.items() if chance.random() < 0.6}


def container(chance: Random, name: str) -> Object:
    """Ports and mounts have names, by which they are not merged."""
    def word() -> str:
        return chance.choice("xy")

    return {"name": name, "image": word(), **fields(
        chance,
        args=lambda: some(chance, "abc"),
        env=lambda: [{"name": key, **fields(chance, value=word)} for key in some(chance, "ABC")],
        ports=lambda: [
            {"containerPort": port, **fields(chance, name=word, hostIP=word)} for port in some(chance, (1, 2, 3))
        ],
        volumeMounts=lambda: [
            {"name": word(), "mountPath": path, **fields(chance, subPath=word)} for path in some(chance, "abc")
        ],
        resources=lambda: {"limits": {key: word() for key in some(chance, ("cpu", "memory"))}},
    )}


def pod(chance: Random) -> Object:
    sources = ({"emptyDir": {}}, {"emptyDir": {"medium": "Memory"}}, {"hostPath": {"path": "/a"}})
    return {
        "metadata": {"name": "a", **fields(chance, finalizers=lambda: some(chance, "abc"))},
        "spec": {"containers": [container(chance, name) for name in some(chance, "abc")], **fields(
            chance,
            volumes=lambda: [{"name": name, **chance.choice(sources)} for name in some(chance, "abc")],
            hostAliases=lambda: [
                {"ip": ip, **fields(chance, hostnames=lambda: some(chance, "ab"))} for ip in some(chance, "123")
            ],
        )},
    }


def applied(last: Object, wanted: Object, live: Object) -> Object:
    return strategic_merge_patch(live, three_way(last, wanted, live, SCHEMA), SCHEMA)


def check(found: Any, wanted: Any, last: Any, key: str = "") -> None:
    """All that is wanted is there in its order, and nothing that only the last document had."""
    if isinstance(wanted, dict):
        assert not [name for name in last or {} if name not in wanted and name in found]
        for name, value in wanted.items():
            check(found[name], value, (last or {}).get(name), name)
    elif key in MERGE_KEYS or key == "finalizers":
        found, wanted, last = (
            {item[MERGE_KEYS[key]] if key in MERGE_KEYS else item: item for item in items or ()}
            for items in (found, wanted, last)
        )
        assert [name for name in found if name in wanted] == list(wanted)
        check(found, wanted, last)
    else:
        assert found == wanted


def test_one_container_loses_its_arguments_and_a_later_one_gets_another_image() -> None:
    last = {"spec": {"containers": [{"name": "a", "args": ["x"]}, {"name": "b", "image": "old"}]}}
    wanted = {"spec": {"containers": [{"name": "a"}, {"name": "b", "image": "new"}]}}
    assert applied(last, wanted, last) == wanted


def test_an_object_that_nobody_else_changed_becomes_the_wanted_one() -> None:
    for seed in SEEDS:
        chance = Random(seed)
        last, wanted = pod(chance), pod(chance)
        assert applied(last, wanted, last) == wanted, seed
        assert three_way(wanted, wanted, wanted, SCHEMA) == {}, seed


def test_an_object_that_others_changed_gets_what_is_wanted_and_loses_what_was_removed() -> None:
    for seed in SEEDS:
        chance = Random(seed)
        last, wanted, live = pod(chance), pod(chance), pod(chance)
        live["spec"]["nodeName"] = "chosen"
        found = applied(last, wanted, live)
        check(found, wanted, last)
        assert found["spec"]["nodeName"] == "chosen", seed
