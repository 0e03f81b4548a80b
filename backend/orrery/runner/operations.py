"""What a program around a run can ask of it: an operation for each name of a call (see `protocol`)."""

from collections.abc import Callable, Mapping

from orrery.records.time import BranchView
from orrery.run.documents import document_of
from orrery.run.frames import to_json
from orrery.runner.api import GENERAL_ROUTES, ROUTES
from orrery.runner.api.routes import Routes
from orrery.runner.clients.etcd_requests import etcd_call, etcd_http
from orrery.runner.clients.kubernetes_requests import KubernetesRequests
from orrery.runner.clients.kubernetes_streams import kubernetes_stream
from orrery.runner.clients.terminals import open_terminal
from orrery.runner.process.attempts import give_help, take_step, tell_failed_copy
from orrery.runner.process.calls import OpenCall, Operation
from orrery.runner.process.live_run import TIME_IS_UP, LiveRun
from orrery.runner.process.protocol import RunSettings
from orrery.runner.refusals import HttpReply
from orrery.runner.sharing.redaction import without_secrets
from orrery.teaching.scenes import SCENES, ScenePlayer, is_free


def operations_of(run: LiveRun) -> Mapping[str, Operation]:
    kubernetes = KubernetesRequests(run)
    return {
        "http": lambda call: _answer_http(ROUTES, run, call),
        "snapshot": lambda call: _send_snapshot(run, call),
        "viewers": lambda call: _count_viewers(run, call),
        "branches": lambda call: _announce(run, call),
        "scene": lambda call: _play_scene(run, call),
        "is-free": lambda call: _tell_whether_free(run, call),
        "kubernetes": kubernetes.serve,
        "kubernetes-stream": lambda call: _in_time(kubernetes_stream, run, call),
        "etcd": lambda call: _in_time(etcd_call, run, call),
        "etcd-http": lambda call: etcd_http(run, call),
        "terminal": lambda call: open_terminal(run, call),
        "help": lambda call: give_help(run, call),
        "step": lambda call: take_step(run, call),
        "shared-run": lambda call: _tell_shared_run(run, call),
        "failed-copy": lambda call: tell_failed_copy(run, call),
    }


def _in_time(operation: Callable[[LiveRun, OpenCall], object], run: LiveRun, call: OpenCall) -> None:
    if run.settings.is_time_up():
        call.fail(str(TIME_IS_UP))
    else:
        operation(run, call)


def answer_general(call: OpenCall) -> None:
    _answer_http(GENERAL_ROUTES, None, call)


def _answer_http(routes: Routes, run: LiveRun | None, call: OpenCall) -> None:
    def done(reply: HttpReply) -> None:
        call.end([reply.status, reply.kind, dict(reply.headers), reply.body])

    asked = call.arguments
    if run is not None and asked["method"] == "POST":
        run.audience.note_action()
    call.on_cancel = routes.answer(run, asked["method"], asked["path"], asked["query"], asked["body"], done)


def _send_snapshot(run: LiveRun, call: OpenCall) -> None:
    """Ends with the number of the last batch, and the current state for a page."""
    snapshot = run.snapshot()
    call.end([snapshot.seq, to_json(snapshot, run.store.guard)])


def _tell_shared_run(run: LiveRun, call: OpenCall) -> None:
    """Ends with the run's document with and without the values of its Secrets; with None if it has none."""
    whole = document_of(run.kernel, run.config)
    shared = without_secrets(run, whole)
    call.end([whole.model_dump_json(), shared.document.model_dump_json()] if shared.values else None)


def _count_viewers(run: LiveRun, call: OpenCall) -> None:
    run.audience.count_viewers(call.arguments["all"], call.arguments["hidden"], call.arguments.get("animating", 0))
    run.poke()
    call.end()


def _announce(run: LiveRun, call: OpenCall) -> None:
    """Takes the branches of the server, for the pages, and this branch's own settings."""
    run.configure(RunSettings(*call.arguments["settings"]))
    if run.settings.saves_memory:
        run.history.save_memory()
    run.batches.announce(tuple(BranchView.model_validate_json(view) for view in call.arguments["branches"]))
    run.poke()
    call.end()


def _tell_whether_free(run: LiveRun, call: OpenCall) -> None:
    """Whether a scene may play here: nobody has created or broken anything. The scene that plays is stopped first if
    `stop` is true."""
    player = run.player
    if player is not None and call.arguments["stop"]:
        player.stop()
    call.end(run.exercise.attempt is None and is_free(run, cleaning_up=player is not None and player.is_cleaning_up))


def _play_scene(run: LiveRun, call: OpenCall) -> None:
    run.audience.note_action()
    scene = SCENES[call.arguments["id"]]
    _play(run, call, ScenePlayer(scene, run, run.clock.now_s, presented=call.arguments["presented"]))


def _play(run: LiveRun, call: OpenCall, player: ScenePlayer) -> None:
    if run.exercise.attempt is not None:
        call.fail("scenes cannot be played during an exercise")
        return
    run.player = player
    run.pace.play()
    run.poke()
    call.end()
