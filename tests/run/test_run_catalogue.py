"""Every action of the menus has its effect on a cluster, replays, and keeps text from becoming a command."""

import re
import shlex

import pytest
import yaml
from action_cases import CART, FRONT, STORIES, TO_CART, WEB, address_in
from apart import booted
from hypothesis import given, settings
from hypothesis import strategies as st
from kube import container, service, thing, workload

from orrery.cluster import parse
from orrery.images.addons import documents
from orrery.kernel import SECOND, in_korean
from orrery.records.offers import ActionRequest
from orrery.run.menus.catalogue import ACTIONS, find_action, offers_for
from orrery.run.menus.catalogue.subject import ClusterView
from orrery.run.menus.clicks import Click, Clicks
from orrery.run.simulation import Simulation
from orrery.teaching.scenes.terminal import Screen
from orrery.terminal.terminal import MAX_SINGLE_USE

CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: 4}"
TYPED = {"logs": ("pod:cart", "", "GET /"), "all-logs": ("object/deployments/shop/api", "", r"\[pod/api-"),
         "shell": ("pod:cart", "hostname", r"cart-\w+-\w+\n"), "ssh": ("host/worker-2", "hostname", "worker-2\n")}


class Shop(Simulation):
    def __init__(self, *more):
        super().__init__(1, parse(CLUSTER))
        self.actions.apply([*documents("shop"), *more])
        self.kernel.run_for(12 * SECOND)

    def finish(self, command):
        for _ in range(900):
            if command.status is None:
                self.kernel.run_for(SECOND // 10)
        return command

    def start(self, action, of, **values):
        return Click(ClusterView(self), ActionRequest(action=action, of=address_in(self, of), values=values))

    def click(self, action, of, **values):
        click = self.start(action, of, **values)
        self.finish(click.command)
        return click.progress()

    def offers(self, of):
        return {each.id: each for each in next(offers_for(ClusterView(self), [address_in(self, of)])).offers}

    def shows(self, look, expected):
        return re.search(expected, self.finish(self.terminal.run_once(f"kubectl {look}")).output)

    def expect(self, look, expected):
        for _ in range(60):
            if self.shows(look, expected):
                return
            self.kernel.run_for(2 * SECOND)
        pytest.fail(f"kubectl {look} has not printed {expected}, but {self.shows(look, '(?s).*')[0]}")


@pytest.fixture(scope="module")
def shop():
    return Shop()


def test_every_action_has_a_test():
    in_stories = {case.action for story in STORIES.values() for case in story}
    assert {*in_stories, *TYPED, "force-delete", "add-worker", "remove-worker"} == {*ACTIONS}


@pytest.mark.integration
@pytest.mark.parametrize("story", STORIES)
def test_an_action_runs_the_line_that_it_shows_and_has_its_effect(story):
    shop = booted(Shop)
    for case in STORIES[story]:
        assert not case.look or not shop.shows(case.look, case.expected), f"{case} holds before the action"
        shown = shop.offers(case.of)[case.action].line
        done = shop.click(case.action, case.of, **case.values)
        assert done.status == 0, done
        assert case.values or done.line == shown
        if case.look:
            shop.expect(case.look, case.expected)
        else:
            assert re.search(case.expected, done.output)


@pytest.mark.parametrize("action", TYPED)
def test_an_interactive_line_works_in_a_terminal(shop, action):
    of, then, expected = TYPED[action]
    session = shop.terminal.open(screen := Screen("", ""))
    for line in (shop.offers(of)[action].line, then):
        shop.terminal.type(session, line, columns=120, language="en")
        shop.kernel.run_for(SECOND)
    shop.terminal.close(session)
    assert re.search(expected, screen.text), screen.text
    with pytest.raises(ValueError, match="interactive"):
        shop.start(action, of)


def test_workers_come_and_go_and_a_stuck_pod_can_be_forced_out_and_all_of_it_replays():
    shop = booted(Shop)
    shop.click("add-worker", "cluster")
    shop.expect("get node worker-5", " Ready")
    pod, node = address_in(shop, "pod:cart"), shop.shows("-n shop get pods -l app=cart -o wide", r"worker-\d")[0]
    shop.actions.fault("crash-host", host=node)
    assert "force-delete" not in shop.offers(pod)
    assert [shop.click(each, pod).status for each in ("delete", "force-delete")] == [0, 0]
    with pytest.raises(ValueError, match="no longer exists"):
        shop.start("describe", pod)
    assert [bool(each.offers) for each in offers_for(ClusterView(shop), [pod])] == [False, True]
    shop.click("remove-worker", f"host/{node}")
    shop.expect(f"get node {node}", "NotFound")
    again = Simulation(1, parse(CLUSTER))
    again.kernel.inbox.replay(shop.kernel.inbox.inputs, until_ns=shop.kernel.now_ns)
    assert again.kernel.trace.digest() == shop.kernel.trace.digest()


@pytest.mark.integration
def test_the_disk_of_the_stateful_set_stays_in_its_zone_and_has_to_be_detached():
    shop = booted(Shop)
    assert shop.click("run-stateful-set", "cluster").status == 0
    shop.expect("get statefulset db", "3/3")
    assert shop.shows("get storageclasses", r"\nstandard \(default\) .*\nzonal +csi")
    node = shop.shows("get pod db-0 -o wide", r"worker-\d")[0]
    zone = shop.shows(f"get node {node} --show-labels", r"topology.kubernetes.io/zone=[\w-]+")[0]
    neighbour = shop.shows(f"get nodes -l {zone} -o name", rf"(?!{node})worker-\d")[0]
    volume = shop.shows("get pvc data-db-0", r"pvc-\S+")[0]

    shop.click("cordon", f"host/{neighbour}")
    shop.actions.fault("crash-host", host=node)
    shop.expect(f"get node {node}", "NotReady")
    shop.shows("delete pod db-0 --force", "")
    shop.expect("describe pod db-0", r"FailedScheduling.* 2 node\(s\) didn't match PersistentVolume's node affinity")

    shop.click("uncordon", f"host/{neighbour}")
    shop.expect("describe pod db-0", "Multi-Attach error")
    shop.kernel.run_for(60 * SECOND)
    assert shop.shows("get pod db-0 -o wide", f"ContainerCreating .* {neighbour} ")
    assert shop.shows("get volumeattachments", f"{volume} +{node} +true")

    shop.shows(f"taint node {node} node.kubernetes.io/out-of-service:NoExecute", "")
    shop.expect("get pod db-0 -o wide", f"1/1 +Running .* {neighbour} ")
    assert shop.shows("get volumeattachments", f"{volume} +{neighbour} +true")


def test_the_stateful_set_leaves_an_installed_driver_and_its_class_alone():
    line = Shop(*documents("storage")).offers("cluster")["run-stateful-set"].line
    assert [each["kind"] for each in yaml.safe_load_all("\n".join(line.split("\n")[1:-1]))] == ["StatefulSet"]


def test_a_pod_offers_the_actions_of_its_deployment(shop):
    groups = [*offers_for(ClusterView(shop), [address_in(shop, "pod:cart"), CART, "host/nowhere", "nonsense"])]
    assert [each.kind for each in groups] == ["Pod", "Deployment"]


def test_every_object_has_a_menu_and_asking_changes_nothing(shop):
    before, everything = shop.kernel.trace.digest(), [each.id for each in shop.projections.objects.by_key.values()]
    groups = [*offers_for(ClusterView(shop), everything)]
    assert len(groups) == len(everything) and all(each.offers and not each.has_gpu for each in groups)
    assert shop.kernel.trace.digest() == before


def test_a_request_shows_its_path_up_to_where_it_was_dropped():
    shop = booted(Shop)
    path = shop.click("request", FRONT).path
    assert [(hop.service, hop.is_dns, hop.is_ok) for hop in path] == [
        ("frontend", True, True), ("frontend", False, True), ("api", False, True), ("cart", False, True),
    ]
    shop.click("block", TO_CART)
    last = shop.click("request", FRONT).path[-1]
    assert (last.service, last.result.en) == ("cart", "dropped: no rules")


def test_a_new_version_is_one_that_the_registry_has():
    images = {"a": "nginx:1.27-alpine", "b": "localhost:5000/own", "c": "own:v2", "d": "nginx", "e": "httpd:2.4"}
    shop = Shop(*(workload("Deployment", name, container(image=image), replicas=0) for name, image in images.items()))
    lines = [shop.offers(f"object/deployments/default/{name}")["new-version"].line for name in images]
    assert [line.partition("=")[2] for line in lines[:3]] == ["nginx:1.28-alpine", "localhost:5000/own:1.1", "own:v3"]
    for action in ("new-version", "broken-version"):
        shop.click(action, CART)
        shop.kernel.run_for(SECOND)
    assert shop.offers(CART)["new-version"].line.endswith(":1.2")


def test_lines_fit_a_headless_service_a_selector_with_expressions_and_a_defined_image():
    own = workload("Deployment", "web", container(image="example.com/own:1"), replicas=0)
    own["spec"]["selector"] = {"matchExpressions": [{"key": "app", "operator": "Exists"}]}
    image = thing("Image", "example.com/own", version="orrery.dev/v1", namespace="", spec={})
    shop = Shop(image, own, service("db", {"port": 8080, "targetPort": 81}, clusterIP="None"))
    assert shop.offers("object/services/default/db")["request"].line.endswith("http://db:81")
    assert shop.offers(WEB)["broken-version"].line.endswith("own-typo:broken")
    assert shop.click("expose", WEB).status == 0
    assert [each.kind for each in offers_for(ClusterView(shop), ["object/services/default/web"])][1:] == ["Deployment"]


@settings(max_examples=60, deadline=None, derandomize=True)
@given(st.lists(st.sampled_from([*"a-;'\"$`!|&<>()\\#*=, \n한", "EOF", "--all"]), min_size=1, max_size=6).map("".join))
def test_a_value_is_refused_or_stays_one_word(shop, text):
    def line(name, of, /, **values):
        action, subject = find_action(ClusterView(shop), name, of)
        return action.line(subject, action.read(subject, values))

    try:
        label, manifest = line("label", "host/worker-1", key=text), line("run-custom", "cluster", name=text)
    except ValueError as error:
        assert str(error).startswith("Key: enter a single word")
        return
    assert shlex.split(label) == ["kubectl", "label", "node/worker-1", f"{text.strip()}=ssd", "--overwrite"]
    assert not text.startswith("-") and manifest.split("\n").count("EOF") == 1
    assert yaml.safe_load("\n".join(manifest.split("\n")[1:-1]))["metadata"]["name"] == text.strip()


def test_the_shell_takes_odd_names_and_values_as_text(shop):
    name = "--all; echo $(hostname) 'x' !!"
    shop.actions.apply([thing("Role", name, version="rbac.authorization.k8s.io/v1")])
    shop.kernel.run_for(SECOND)
    done = shop.click("delete-object", f"object/roles/default/{name}")
    assert done.status == 0 and f'"{name}" deleted' in done.output
    for text in ("$(hostname)`id`", "!!", "a'b\"c"):
        done = shop.click("run-custom", "cluster", name=text)
        assert done.status == 1 and text[:3] in done.output, done


def test_commands_that_wait_are_limited_and_can_be_stopped(shop):
    waiting = [shop.start("describe", CART) for _ in range(MAX_SINGLE_USE)]
    with pytest.raises(ValueError, match="still running"):
        shop.start("describe", CART)
    shop.terminal.close(shop.terminal.open(Screen("", "")))
    waiting[0].stop()
    assert [shop.finish(each.command).status for each in waiting] == [130, *[0] * (MAX_SINGLE_USE - 1)]
    assert shop.click("describe", CART).status == 0


def test_a_subject_lists_its_actions_while_they_run(shop):
    clicks = Clicks(shop)
    click = clicks.start(ClusterView(shop), ActionRequest(action="describe", of=CART))
    assert [each.number for each in clicks.running_on(CART)] == [click.command.session]
    assert not clicks.running_on("cluster")
    shop.finish(click.command)
    assert not clicks.running_on(CART)


def form(shop, name, of, /, **values):
    """Returns the line and the remarks of a form, in both languages, or its refusal."""
    action, subject = find_action(ClusterView(shop), name, of)
    if "field" in values:
        values["field"] = next(each for each in action.offer(subject).form[0].choices if values["field"] in each)
    try:
        said = action.remarks(subject, values)
        return action.line(subject, action.read(subject, values)), [text for each in said for text in both(each)]
    except ValueError as error:
        return None, both(error.args[0])


def both(text):
    return [str(text), in_korean(text)]


@pytest.mark.parametrize(("typed", "hint"), [
    ("1 GB", "enter 1G or 1Gi"), ("512mb", "enter 512M or 512Mi"), ("1.5 GiB", "enter 1.5G or 1.5Gi"),
    ("64K", "enter 64k or 64Ki"), ("2기가", "enter 2G or 2Gi"), ("lots", "enter an amount such as 128Mi, 500M or 1Gi"),
])
def test_a_memory_amount_that_kubernetes_cannot_read_gets_the_spelling_that_it_can(shop, typed, hint):
    assert form(shop, "run-custom", "cluster", memory=typed)[1][0] == f"Memory request: {hint}"
    assert form(shop, "set-field", CART, field="requests.memory", value=typed)[1][0].endswith(f".memory: {hint}")


@pytest.mark.parametrize(("field", "typed", "english", "korean"), [
    ("limits-memory", "512", "512 means 512 bytes. If you meant more, add a unit, as in 512Mi.", "512바이트"),
    ("limits-memory", "512m", "512m means 0.512 bytes", "0.512바이트"),
    ("requests-memory", "2", "as in 2Gi", "2Gi"),
    ("limits-cpu", "500", "500 means 500 whole CPUs. For thousandths of a CPU, enter 500m.", "CPU 500개"),
    ("requests-cpu", "250M", "250,000,000 whole CPUs", "250m"),
])
def test_an_amount_that_is_easily_misread_is_accepted_and_explained(shop, field, typed, english, korean):
    line, said = form(shop, "resources", CART, **{field: typed})
    assert f"={typed}" in line and english in said[0] and korean in said[1]


def test_usual_amounts_get_no_remark(shop):
    for memory, cpu in (("512Mi", "500m"), ("134217728", "2"), ("0", "0.5"), ("", ""), ("1e9", "100u")):
        line, said = form(shop, "run-custom", "cluster", memory=memory, cpu=cpu)
        assert line and not said


def test_special_spaces_count_as_spaces_and_full_width_digits_as_digits(shop):
    assert "'A=a b c １'" in form(shop, "set-env", CART, key="\u3000A\u00a0", value="a\u00a0b\u3000c\u200b １")[0]
    assert form(shop, "scale", CART, replicas="\u00a0１２")[0].endswith("--replicas=12")
    assert form(shop, "label", CART, key="a\u00a0b") == form(shop, "label", CART, key="a b")


def test_a_value_that_is_too_long_or_of_the_wrong_type_is_refused_in_one_sentence_with_its_field(shop):
    assert form(shop, "set-env", CART, value="x" * 300)[0]
    assert form(shop, "set-env", CART, value="x" * 301) == (None, [
        "Value: enter at most 300 characters; this text has 301", "값: 300자 이하로 입력하세요. 지금은 301자입니다.",
    ])
    for field, typed in (("replicas", "many"), ("replicas", "2147483648"), ("maxSurge", "9" * 20), ("Seconds", "1.5")):
        line, said = form(shop, "set-field", CART, field=field, value=typed)
        assert line is None and re.match(rf"\S*{field}: enter a whole number from", said[0]) and "정수" in said[1]


def test_a_field_keeps_its_type(shop):
    def value(field, typed):
        return form(shop, "set-field", CART, field=field, value=typed)[0].rpartition('"value":')[2][:-3]

    assert [value("maxSurge", "2"), value("maxSurge", "true"), value("replicas", "-1")] == ["2", '"true"', "-1"]
    assert [value("requests.cpu", "1"), value("image", "7")] == ['"1"', '"7"']
