"""No tool accepts an option that it does not know."""

from dataclasses import replace

import pytest
from shell_lab import ShellLab

from orrery.images.catalogue import Catalogue
from orrery.kernel import SECOND
from orrery.userland.shell.builtins import PROGRAMS
from orrery.userland.shell.inputs import Io, LineInput
from orrery.userland.tools.table import TOOLBOX

pytestmark = pytest.mark.integration

EVERYTHING = replace(TOOLBOX, table={**TOOLBOX.table, **Catalogue().tools}, runs_in=lambda image, name: True)
TAKE_ANY_WORD = {"echo", "true", "false", "test", "[", "expr", "printf"}  # as the real ones do
STAND_INS = {"java", "node", "perl", "php", "python", "python3", "ruby"}  # for programs that are not simulated


@pytest.mark.parametrize("option", ["--no-such-option", "-%"])
def test_every_tool_refuses_an_option_that_no_program_has(option: str) -> None:
    """The refusal must be about the option, and not about a missing argument or file."""
    accepting: dict[str, str] = {}
    for name in sorted({*EVERYTHING.table, *PROGRAMS} - TAKE_ANY_WORD - STAND_INS):
        lab, out, err = ShellLab("myapp"), list[str](), list[str]()
        lab.context.tools = EVERYTHING
        work = lab.shell().execute([name, option], Io(out.append, err.append, LineInput()))
        task = lab.kernel.spawn(work, name=name)
        lab.kernel.run_for(SECOND)
        said = "".join(err)
        is_refused = ("simulat" in said or option.lstrip("-") in said) and "No such file" not in said
        if not (task.done and task.result and is_refused):
            accepting[name] = said or "".join(out)
        task.kill()
    assert not accepting, "\n".join(f"{name}: {said[:80]!r}" for name, said in accepting.items())
