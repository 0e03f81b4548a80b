"""The Access view says who may do what, and sends a request to show how it is judged."""

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration


def test_a_question_is_answered_and_the_request_is_watched(stage: Stage) -> None:
    stage.open()
    stage.go("access")
    stage.part("rights-search").fill("default/default")
    stage.part("subject-default").first.click()
    stage.part("rights-verb").select_option("list")
    stage.wait("it may not list Pods", lambda: stage.part("judgement").get_attribute("data-allowed") == "false")
    stage.expect(lambda: "ClusterRole view" in stage.text("judgement"))
    stage.part("rights-send").click()
    stage.wait("the API server refuses it", lambda: stage.part("composed-reply").get_attribute("data-code") == "403")
    stage.part("rights-watch").click()
    stage.wait("its stages are shown", lambda: "serviceaccount:default:default" in stage.page.inner_text("main"))
    stage.expect(lambda: "ClusterRole view" in stage.text("checked-rules"))
    stage.part("open-handshake").click()
    stage.wait("it has a token, no certificate", lambda: "certificate_list: []" in stage.text("handshake-message"))
    stage.part("handshake").get_by_role("button", name="ClientHello").click()
    stage.expect(lambda: "supported_versions: TLS 1.3" in stage.text("handshake-message"))
    stage.go("access")
    stage.expect(lambda: stage.part("rights-verb").input_value() == "list", "the question is still there")
    stage.expect(lambda: stage.part("rights-search").input_value() == "default/default")
    stage.part("rights-search").fill("system:masters")
    stage.part("subject-system:masters").click()
    stage.part("rights-verb").select_option("create")
    stage.wait("there is an example", lambda: "kind: Pod" in stage.part("rights-body").input_value())
    stage.part("rights-body").fill("kind: Mine")
    stage.go("stage")
    stage.go("access")
    stage.wait("the edited object is still there", lambda: stage.part("rights-body").input_value() == "kind: Mine")
    stage.part("rights-search").fill("jane")
    stage.part("subject-jane").click()
    stage.wait("a new user may not", lambda: stage.part("judgement").get_attribute("data-allowed") == "false")
    stage.part("rights-groups").fill("students, kubeadm:cluster-admins")
    stage.wait("but her group may", lambda: "kubeadm:cluster-admins" in stage.text("judgement"))
    stage.part("rights-groups").fill("")
    stage.part("rights-search").fill("system:node:worker-1")
    stage.part("subject-system:node:worker-1").click()
    stage.part("rights-verb").select_option("list")
    stage.wait("the Node authorizer says why not", lambda: "spec.nodeName" in stage.text("opinion-Node"))
    stage.part("rights-search").fill("system:masters")
    stage.part("subject-system:masters").click()
    stage.wait("an administrator may", lambda: stage.part("judgement").get_attribute("data-allowed") == "true")
