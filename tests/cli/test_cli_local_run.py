"""Commands ask their run by messages."""

import pytest

from orrery.cli.local_run import LocalRun
from orrery.cluster import default_config
from orrery.kernel import DEFAULT_EPOCH_S, SECOND
from orrery.run.documents import RunError, new_run, read_run, to_text

pytestmark = pytest.mark.integration


def begun() -> tuple[LocalRun, list[bytes]]:
    run, lines = LocalRun(), list[bytes]()
    run.listen("trace", lines.append)
    run.ask("begin", document=to_text(new_run(7, default_config(), DEFAULT_EPOCH_S)))
    return run, lines


def test_time_passes_only_while_a_command_asks_for_it() -> None:
    run, lines = begun()
    reached = run.ask("play", until_ns=SECOND)
    assert (reached["now_ns"], reached["left"]) == (SECOND, True)
    run.ask("digest")  # the trace keeps lines back until somebody needs them
    assert b"".join(lines).count(b"\n") == reached["events"] > 100
    run.ask("act", verb="fault", arguments={"name": "crash-host", "host": "worker-1"})
    run.ask("digest")
    assert b'"HostCrashed"' in b"".join(lines)


def test_an_error_of_the_run_is_raised_in_the_command() -> None:
    run, _ = begun()
    with pytest.raises(ValueError, match="there is no host 'moon'"):
        run.ask("act", verb="fault", arguments={"name": "crash-host", "host": "moon"})
    with pytest.raises(ValueError, match="there is no action 'forget_clients'"):
        LocalRun().ask("act", verb="forget_clients", arguments={})
    with pytest.raises(RunError, match="this is not a run file"):
        LocalRun().ask("repeat", document="{}")


def test_an_earlier_run_is_repeated_to_its_end() -> None:
    document = read_run(to_text(new_run(7, default_config(), DEFAULT_EPOCH_S)))
    run = LocalRun()
    end_ns = 8 * SECOND
    assert run.ask("repeat", document=to_text(document.model_copy(update={"until_ns": end_ns})))["until_ns"] == end_ns
    while (reached := run.ask("play"))["left"]:
        pass
    same = begun()[0]
    same.ask("play", until_ns=end_ns)
    assert reached["now_ns"] == end_ns
    assert run.ask("digest")["digest"] == same.ask("digest")["digest"]
