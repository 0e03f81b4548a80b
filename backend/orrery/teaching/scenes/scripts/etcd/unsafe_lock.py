"""A lock with a lease is not enough: its holder may hang and continue after the lease. A fencing token helps."""

import re

from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, localized
from orrery.teaching.scenes import focus, state, terminal, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Step, Wait, say
from orrery.teaching.scenes.terminal import finished, output
from orrery.terminal.context import SHELL

TTL_S = 5
A, B = "worker-1", "worker-2"
LOCK, DATA = "/lecture/lock", "/lecture/data"
CLOCK = focus.picture("etcd-leases", f"key:{LOCK}", f"key:{DATA}", whole=True)


def _type(run: SceneRun, note: str, words: str, *, host: str, script: str = "") -> None:
    hosts = ",".join(f"https://{host.name}:2379" for host in run.cluster.config.etcd_hosts)
    line = f"etcdctl --endpoints={hosts} {words}"
    terminal.type_line(run, note, f"echo -e '{script}' | {line}" if script else line, host=host)


def _types(who: str, note: str, words: str, script: str = "") -> Do:
    """`who` is a worker; {x} in the words is what the scene has noted as x."""
    def act(run: SceneRun) -> None:
        facts = {name: value for name, value in run.notes.items() if isinstance(value, str)}
        _type(run, note, words.format_map(facts), host=who, script=script.format_map(facts))

    return Do(f"{who} types {note}", act)


def _answered(note: str) -> Wait:
    return Wait(f"{note} is answered", lambda run: finished(run, note), 30 * SECOND)


def _works(seconds: int) -> tuple[Step, ...]:
    return (
        Do("note the time", lambda run: run.notes.update(until_ns=run.kernel.now_ns + seconds * SECOND)),
        Wait(f"{seconds} seconds pass", lambda run: run.kernel.now_ns >= run.notes["until_ns"]),
    )


def _locks(who: str) -> tuple[Step, ...]:
    """Grants a lease, and creates the lock's key with it if the key does not exist."""
    def note_lease(run: SceneRun) -> None:
        found = re.search(r"lease ([0-9a-f]+) granted", output(run, f"{who} grant"))
        assert found is not None, output(run, f"{who} grant")
        run.notes[f"lease{who}"] = found[1]

    def note_token(run: SceneRun) -> None:
        found = re.search(r'"ModRevision" : (\d+)', output(run, f"{who} token"))
        assert found is not None, output(run, f"{who} token")
        run.notes[f"token{who}"] = found[1]

    take = f'create("{LOCK}") = "0"\\n\\nput {LOCK} {who} --lease={{lease{who}}}\\n\\n\\n'
    return (
        _types(who, f"{who} grant", f"lease grant {TTL_S}"), _answered(f"{who} grant"),
        Do("note the lease", note_lease),
        _types(who, f"{who} keep", f"lease keep-alive {{lease{who}}}"),
        _types(who, f"{who} lock", "txn", take), _answered(f"{who} lock"),
        Expect(f"{who} has the lock", lambda run: output(run, f"{who} lock").startswith("SUCCESS")),
        _types(who, f"{who} token", f"get {LOCK} -w fields"), _answered(f"{who} token"),
        Do("note the lock's revision", note_token),
    )


def _writes(who: str, note: str, *, fenced: bool) -> tuple[Step, ...]:
    if not fenced:
        return (_types(who, note, f"put {DATA} {who}"), _answered(note))
    guarded = f'mod("{LOCK}") = "{{token{who}}}"\\n\\nput {DATA} {who}\\n\\n\\n'
    return (_types(who, note, "txn", guarded), _answered(note))


def _story(run: SceneRun, wanted: str) -> list[str]:
    """The history of a key on the first member: its values, and "gone" for a deletion."""
    story: list[str] = []
    for event in trace.events(run, EtcdApplied, member=state.components(run, "etcd")[0]):
        story += [value for key, value, *_ in event.puts if key == wanted]
        story += ["gone" for key in event.deletes if key == wanted]
    return story


def _stand_still(run: SceneRun) -> None:
    run.actions.fault("hang-process", component=f"{A}/{SHELL}")


def _resume(run: SceneRun) -> None:
    run.actions.fault("resume-process", component=f"{A}/{SHELL}")


def _leave(run: SceneRun) -> None:
    notes = [note for note, value in run.notes.items() if isinstance(value, terminal.Screen)]
    terminal.interrupt(run, f"{A} keep", f"{B} keep")
    terminal.close(run, *notes)


SCENE = Scene(
    id="unsafe-lock",
    title=localized("A lock alone is not safe"),
    text=localized(
        "If a client hangs while holding a lock, its lease expires and another client can take the lock. Both then "
        "believe they hold it. A fencing token blocks the first client's late write.",
    ),
    steps=(
        Do("listen", lambda run: trace.listen(run, EtcdApplied)),
        START,
        *_locks(A),
        *_writes(A, "A first", fenced=False),
        *_works(4),
        say("worker-1 holds the lock and writes the data. It keeps renewing the lock's 5-second lease.", CLOCK),
        Do("pause A", _stand_still),
        Wait("its lease runs out and the lock's key goes",
             lambda run: _story(run, LOCK) == [A, "gone"], 30 * SECOND),
        *_works(1),
        say("worker-1 hangs, as it might during a long garbage collection. Its lease expires, releasing the lock.",
            CLOCK),
        *_locks(B),
        *_writes(B, "B first", fenced=False),
        *_works(5),
        say("worker-2 acquires the lock and writes its own data.", CLOCK),
        Do("resume A", _resume),
        *_writes(A, "A late", fenced=False),
        Expect("B holds the lock", lambda run: _story(run, LOCK) == [A, "gone", B]),
        Expect("A has overwritten B's value", lambda run: _story(run, DATA) == [A, B, A]),
        *_works(5),
        say("worker-1 wakes up, still believing it holds the lock, and overwrites worker-2's data.", CLOCK),
        *_writes(A, "A fenced", fenced=True),
        *_writes(B, "B fenced", fenced=True),
        say("A fencing token prevents this: a write succeeds only if the lock's revision has not changed.",
            focus.picture("transactions", f"key:{DATA}")),
        Expect("the old token is rejected", lambda run: output(run, "A fenced").startswith("FAILURE")),
        Expect("the current token is accepted", lambda run: output(run, "B fenced").startswith("SUCCESS")),
        Expect("the value is B's", lambda run: _story(run, DATA) == [A, B, A, B]),
        Do("leave", _leave),
        Wait("the lock is free again", lambda run: _story(run, LOCK)[-1] == "gone", 30 * SECOND, aside=True),
    ),
)
