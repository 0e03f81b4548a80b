"""The terminal in the page: CMD-01 prints, CMD-09 streams while the stage is visible, and Ctrl-C ends it."""

from __future__ import annotations

import pytest
from browser_stage import Stage

pytestmark = pytest.mark.integration

# While `isBusy`, the browser has no frames and no idle time, and does not report that an element has become visible.
BUSY = """() => {
  const late = [];
  const held = (work) => (...given) => (window.isBusy ? void late.push(() => work(...given)) : work(...given));
  window.catchUp = () => { window.isBusy = false; late.splice(0).forEach((work) => work()) };
  for (const name of ['requestIdleCallback', 'requestAnimationFrame']) {
    const request = window[name];
    window[name] = (work) => request(held(work));
  }
  window.IntersectionObserver = class extends IntersectionObserver {
    constructor(report, options) {
      super(held((entries) => { window.isHidden = !entries.at(-1).isIntersecting; report(entries) }), options);
    }
  };
}"""


def printed(stage: Stage) -> str:
    """The text in the terminal, row by row."""
    rows: list[str] = stage.page.locator(".xterm-rows > div").all_inner_texts()
    return "\n".join(row.replace("\xa0", " ").rstrip() for row in rows)


def type_line(stage: Stage, text: str) -> None:
    stage.page.keyboard.type(text)
    stage.page.keyboard.press("Enter")


def test_the_lectures_commands_run_while_the_stage_is_visible(stage: Stage) -> None:
    stage.open()
    stage.go("terminal")
    stage.wait("the prompt is shown", lambda: "root@cp-1:~#" in printed(stage))
    stage.part("view-terminal").click()  # the terminal is already open and gets the focus
    type_line(stage, "kubectl get nodes -o wide")
    stage.wait("the nodes are printed", lambda: printed(stage).count(" Ready ") >= 7)
    told = printed(stage).replace("\n", "")  # long lines are wrapped
    assert "CONTAINER-RUNTIME" in told and "10.0.0.21" in told and "control-plane" in told
    stage.page.keyboard.type("etcdctl endp")
    stage.page.keyboard.press("Tab")
    stage.wait("the word is completed", lambda: "etcdctl endpoint" in printed(stage))
    stage.page.keyboard.press("Control+u")
    stage.save_screenshots("terminal")

    stage.part("terminal-below").click()
    stage.wait("the stage is visible above the terminal", lambda: stage.part("component-cp-1/etcd").count() == 1)
    stage.page.locator(".xterm-helper-textarea").focus()
    type_line(stage, "clear")
    type_line(stage, "etcdctl watch --prefix /registry/pods/")
    stage.wait(lambda: f"the line is taken: {printed(stage)}", lambda: "etcdctl watch" in printed(stage))
    stage.control(action="mode", mode="real-time")
    stage.part("run-deployment").click()
    stage.wait(
        lambda: f"etcdctl prints written Pods: {printed(stage)}",
        lambda: '"podIP":"10.244.' in printed(stage).replace("\n", ""),
    )
    stage.save_screenshots("terminal-drawer")
    stage.page.locator(".xterm-helper-textarea").focus()
    stage.page.keyboard.press("Control+c")
    stage.wait("the prompt is shown again", lambda: printed(stage).rstrip().endswith("root@cp-1:~#"))
    stage.part("terminal-hide").click()
    stage.expect(lambda: stage.part("terminal-drawer").count() == 0)


def test_a_terminal_that_is_moved_in_a_busy_browser_still_follows_its_output(stage: Stage) -> None:
    stage.page.add_init_script(f"({BUSY})()")
    stage.open()
    stage.go("terminal")
    stage.wait("the prompt is shown", lambda: "root@cp-1:~#" in printed(stage))
    type_line(stage, "seq 20")
    stage.wait("the numbers are printed", lambda: "\n20\n" in printed(stage))
    stage.go("stage")
    stage.wait("xterm has stopped drawing", lambda: stage.page.evaluate("window.isHidden"))
    stage.page.evaluate("window.isBusy = true")
    stage.part("terminal-toggle").dispatch_event("click")
    stage.page.locator(".xterm-helper-textarea").focus()
    type_line(stage, "seq 130")
    stage.wait("the command has ended", lambda: stage.page.locator("[role=tab] .dot.ready").count())
    stage.page.evaluate("catchUp()")
    stage.wait(lambda: f"the last number is shown: {printed(stage)}", lambda: "\n130\n" in printed(stage))


def open_terminal_in_the_past(stage: Stage) -> None:
    stage.open()
    stage.run_deployment()
    stage.pause()
    stage.part("time-bar").focus()
    stage.page.keyboard.press("Home")
    stage.wait("the Pods do not exist yet", lambda: stage.pods("web-") == [])
    stage.go("terminal")
    stage.wait("a note announces the branch", lambda: "starts a new branch" in stage.text("terminal-past"))
    stage.wait("the prompt is shown", lambda: "root@cp-1:~#" in printed(stage))
    stage.page.locator(".xterm-helper-textarea").focus()


def test_a_line_typed_while_the_branch_is_being_made_runs_there_too(stage: Stage) -> None:
    open_terminal_in_the_past(stage)
    forks = []
    stage.page.route("**/api/fork*", lambda route: forks.append(route))
    type_line(stage, "kubectl get deployments")
    stage.wait("the page asks for a branch", lambda: forks)
    type_line(stage, "echo typed $((1 + 1))nd")
    forks[0].fallback()
    stage.wait("the second line has run", lambda: "typed 2nd" in printed(stage))
    stage.expect(lambda: "No resources found in default namespace." in printed(stage).partition("typed 2nd")[0])


def test_a_command_typed_in_the_past_branches_the_run_and_acts_there(stage: Stage) -> None:
    open_terminal_in_the_past(stage)
    type_line(stage, "kubectl get deployments")
    stage.wait("the terminal says that the run is replayed", lambda: "Replaying the run" in printed(stage))
    stage.wait("kubectl finds no Deployments", lambda: "No resources found in default namespace." in printed(stage))
    _, branches = stage.server.get("/api/branches")
    stage.expect(lambda: len(branches) == 2 and f"branch={branches[1]['id']}" in stage.page.url)
    _, live = stage.server.get("/api/object?resource=deployments&namespace=default&name=web")
    assert live["object"]["spec"]["replicas"] == 3, "the live run has not changed"


def test_vi_saves_a_file_and_keeps_its_keys_from_the_page(stage: Stage) -> None:
    stage.open()
    stage.go("terminal")
    stage.wait("the prompt is shown", lambda: "root@cp-1:~#" in printed(stage))
    type_line(stage, "vi note.yaml")
    stage.wait("the editor has the focus", lambda: stage.page.locator(".file-editor .cm-focused").count())
    stage.page.keyboard.type("ilist:\n")
    stage.page.keyboard.press("Tab")
    stage.page.keyboard.type("- 한글")
    stage.page.keyboard.press("Escape")
    stage.page.keyboard.press("Escape")
    type_line(stage, ":q")
    stage.wait("it refuses to quit", lambda: "No write since last change" in stage.text("editor-status"))
    type_line(stage, ":wq")
    stage.expect(lambda: stage.part("file-editor").count() == 0)
    type_line(stage, "cat note.yaml")
    stage.wait("the file has the text", lambda: "list:\n  - 한글\n" in printed(stage))


def test_hangul_is_composed_from_the_events_that_safari_sends(stage: Stage) -> None:
    stage.open()
    stage.go("terminal")
    stage.wait("the prompt is shown", lambda: "root@cp-1:~#" in printed(stage))
    stage.page.keyboard.type("echo ")
    for text in ("ㅎ", "하", "한", "ㄱ", "그", "글", "그리"):
        stage.page.locator(".xterm-helper-textarea").evaluate(
            "(area, fields) => area.dispatchEvent(new InputEvent('input', fields))",
            {"data": text, "inputType": "insertText" if text in "ㅎㄱ" else "insertReplacementText"},
        )
    stage.page.keyboard.press("Enter")
    stage.wait("the syllables are printed", lambda: "\n한그리\n" in printed(stage))
