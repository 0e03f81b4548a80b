"""Which expressions `orrery lesson check` reports, given the names that the runs had."""

import json

import pytest

from orrery.teaching.exercises.library import built_in_exercises
from orrery.teaching.lessons.expressions.mistakes import mistakes_of_exercise, mistakes_of_lesson
from orrery.teaching.lessons.expressions.run_names import DEFINITION, RunNames
from orrery.teaching.lessons.format import Exercise, Lesson
from orrery.teaching.lessons.library import BUILT_IN, built_in

SPEC = {"type": "object", "properties": {"size": {"type": "integer"}, "more": {"type": "object"}}}
WIDGETS = {
    "group": "example.com", "names": {"plural": "widgets"},
    "versions": [{"schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": SPEC}}}}],
}
OBJECTS = ("deployments/web", "pods/visitor", "widgets/a", "serviceaccounts/robot", "configmaps/kube-system/coredns")
NAMES = RunNames({
    ("app", "web"), ("app", "visitor"), ("Pod", "visitor"), ("host", "cp-1"), ("component", "cp-1/etcd"),
    ("key", "mode"), (DEFINITION, json.dumps(WIDGETS)), *(("object", key) for key in OBJECTS),
})
WEB, DNS = "objects['deployments/web']", "objects['configmaps/kube-system/coredns']"


def mistakes(**keys: object) -> list[tuple[str, str]]:
    saved = {"key": "'deployments/' + saved.app", "kept": WEB}
    exercise = Exercise.model_validate({
        "id": "a", "title": "a", "task": "a", "goals": [{"id": "a", "text": "a", "check": "true"}],
        "vary": {"app": ["shop", "web"]}, "start": {"do": [{"save": saved}]}, **keys,
    })
    return mistakes_of_exercise(exercise, NAMES)


def rule(check: str) -> list[dict[str, str]]:
    return [{"text": "a", "check": check}]


@pytest.mark.parametrize(("check", "said"), [
    (f"false && {WEB}.spec.pasued", "no field 'pasued'; did you mean 'paused'?"),
    (f"has({WEB}.spec.pasued)", "'pasued'"), (f"'pasued' in {WEB}.spec", "'pasued'"),
    (f"{WEB}.?spec.?pasued.orValue(false)", "'pasued'"), (f"{WEB}.spec['pasued']", "'pasued'"),
    (f"['paused', 'replica'].exists(f, {WEB}.spec[?f].hasValue())", "'replica'"),
    ("objects[saved.key].spec.nodeName == ''", "'nodeName'"), ("saved.kept.spec.pasued", "'pasued'"),
    ("initial['deployments/' + saved.app].spec.pasued", "'pasued'"),
    ("objects.exists(k, objects[k].spec.pasued)", "'pasued'"),
    ("apps.web.pods.map(p, objects['pods/' + p]).exists(p, p.spec.containers.exists(c, c.imge == ''))", "'imge'"),
    ("objects['pods/visitor'].spec.containers.image == ''", "is a list, and has no field 'image'"),
    ("objects['widgets/a'].spec.sise > 1", "did you mean 'size'?"),
    ("false && apps.web.restart > 0", "did you mean 'restarts'?"), ("false && app.web", "no variable 'app'"),
    ("false && last.output.contain('a')", "no function 'contain'"), ("false && saved.ap", "saved.ap;"),
    (f"{WEB}.spec.paused == 'true'", "compares true or false with a string"),
    ("saved.app == 'shpo'", "are never equal: one of them is shop, web"),
    ("apps.wbe.restarts > 0", "no run had the app 'wbe'; did you mean 'web'?"), ("apps.wbe.ready > 3", "'wbe'"),
    ("traffic.visitr.failed > 0", "'visitr'"), ("traffic.visitor.server == 'wbe'", "'wbe'"),
    ("logs.wbe != []", "'wbe'"), ("size(logs.wbe) > 0", "'wbe'"), ("files['wbe']['/a'] != ''", "'wbe'"),
    ("'cp1' in apps.web.nodes", "the host 'cp1'"), ("leaders.etcd == 'cp-2'", "the host 'cp-2'"),
    ("!components['cp-1/etdc'].ready", "'cp-1/etdc'"), ("apps.visitor.pods.exists(p, p == 'visitr')", "'visitr'"),
    ("['pods/visitor', 'pods/scaner'].exists(k, original[k])", "'pods/scaner'"),
    ("objects['configmaps/coredns'].data.a == ''", "did you mean 'configmaps/kube-system/coredns'?"),
    ("objects['services/' + saved.app].spec.type == ''", "'services/shop'"),
    ("'pod/debug' in objects", "did you mean 'pods'?"), ("objects.exists(k, k.startsWith('pod/'))", "'pods'?"),
    ("can['system:serviceaccount:default:robt']['get pods']", "'serviceaccounts/robt'"),
    ("gained.exists(u, gained[u].exists(r, r.startsWith('delete secerts')))", "did you mean 'secrets'?"),
    ("'gte pods default' in rights.jane", "did you mean 'get'?"),
    ("can.jane['list deployments default']", "did you mean 'deployments.apps'?"),
    ("can.jane['gte secrets default']", "did you mean 'get'?"), ("apps.wbe.running > 0", "did you mean 'web'?"),
    ("'pods/visitr' in objects", "did you mean 'pods/visitor'?"), (f"{DNS}.data.mdoe == 'a'", "did you mean 'mode'?"),
    (f"{DNS}.?data[?'mdoe'].hasValue()", "'mdoe'"), (f"'mdoe' in {DNS}.data", "'mdoe'"),
])
def test_a_rule_that_cannot_work_is_reported(check: str, said: str) -> None:
    [(place, text)] = mistakes(never=rule(check))
    assert place == "never[0].check" and said in text


@pytest.mark.parametrize("check", [
    f"{WEB}.spec.paused && {WEB}.metadata.labels.anything == 'a' && {WEB}.metadata.namespace != 'a'",
    f"{WEB}.spec.strategy.rollingUpdate.maxSurge in [1, '25%'] && {WEB}.status.replicas > 0.5",
    "objects['widgets/a'].spec.more.anything == objects['widgets/a'].metadata.name",
    "objects[saved.key].spec.replicas == 0 && apps[saved.app].restarts > 0 && saved.app != 'shop'",
    "'pods/debug' in objects && objects['pods/debug'].spec.hostNetwork", "objects[?'pods/debug'].hasValue()",
    "apps.debug.running > 0", "size(apps.debug.pods) >= 1", "apps.debug.pods != []", "has(apps.debug)",
    "objects.exists(k, k.startsWith('secrets/'))", "objects.exists(k, k.startsWith('pods/debug-'))",
    "leaders.etcd in ['', 'cp-1'] && type(seconds) == int && sets.contains([1], [1])",
    "can.jane['get pods/log default'] || can['system:serviceaccount:default:robot']['* widgets.example.com']",
    f"{DNS}.data.mode == {DNS}.data.other || apps.web2.running > 0 || 'cp-2' in nodes",
    "rights.jane.exists(r, r.startsWith('get pod') || r.startsWith('lis') || r in ['get /healthz', '* *.* *'])",
    "can.jane['escalate secrets'] || can.jane['own-verb pods']",
    "cel.bind(web, apps.web, {'a': web.ready}.all(key, value, value > 0))",
])
def test_a_rule_that_can_work_is_accepted(check: str) -> None:
    assert mistakes(never=rule(check)) == []


def test_only_a_rule_makes_a_name_known_by_forbidding_it() -> None:
    hints = [{"text": "a", "when": "'pods/debug' in objects"}]
    assert [place for place, _ in mistakes(hints=hints)] == ["hints[0].when"]
    assert mistakes(hints=hints, never=rule("'pods/debug' in objects")) == []


def test_every_key_with_an_expression_is_checked() -> None:
    wrong = "apps.wbe.ready"
    inserted = f"${{{{ {wrong} }}}}"
    actions = [{"wait": wrong}, {"expect": wrong}, {"save": {"a": wrong}}, {"run": inserted}]
    goal = {"id": "a", "text": "a", "check": wrong, "each": wrong, "found": {"ko": inserted}, "after": actions[:1]}
    assert {place for place, _ in mistakes(goals=[goal], cheats=[actions], debrief=inserted)} == {
        "debrief", "goals[0].check", "goals[0].each", "goals[0].found", "goals[0].after[0].wait", "cheats[0][0].wait",
        "cheats[0][1].expect", "cheats[0][2].save", "cheats[0][3]",
    }


def test_a_lesson_may_ask_for_an_object_that_was_refused() -> None:
    def lesson(may_fail: bool) -> Lesson:
        do = [{"run": "kubectl run root --image=a", "mayFail": may_fail}, {"expect": "!('pods/root' in objects)"}]
        part = {"title": "a", "minutes": 1, "steps": [{"say": "a", "do": do}]}
        return Lesson.model_validate({"format": "lesson/1", "title": "a", "parts": [part]})

    assert mistakes_of_lesson(lesson(True), NAMES) == []
    assert [place for place, _ in mistakes_of_lesson(lesson(False), NAMES)] == ["parts[0].steps[0].do[1].expect"]


def test_the_built_in_files_use_only_fields_that_exist() -> None:
    assert [each for exercise in built_in_exercises() for each in mistakes_of_exercise(exercise, None)] == []
    assert [each for name in BUILT_IN for each in mistakes_of_lesson(built_in(name).lesson, None)] == []
