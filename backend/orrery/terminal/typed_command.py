"""What a typed command has printed and changed. Exercises read it; it has no effect on the simulation."""

from collections.abc import Callable

from orrery.terminal.machine_files import MachineFiles

KEPT_OUTPUT = 64 << 10  # characters, from the end
MOST_FILES = 100  # a command that writes more counts as a change


class TypedCommand:
    """`status`: None while it runs. `is_of_person`: it was typed in a page. `succeeded`: the last program that has
    ended with 0, with its arguments. `on_change` is called when a program has ended so, and when the command has ended.
    `must_finish`: its session is not closed for lack of an observer. `is_change`: an exercise has seen it change
    something, so it can be undone."""

    def __init__(self, session: int, line: str, *, is_of_person: bool) -> None:
        self.session, self.line, self.is_of_person = session, line, is_of_person
        self.must_finish = self.is_change = False
        self.status: int | None = None
        self.succeeded = ""
        self.on_change: list[Callable[[], object]] = []
        self._output: list[str] = []
        self._size = 0
        self._before: dict[tuple[str, str], tuple[MachineFiles, object]] = {}  # by host and path

    @property
    def output(self) -> str:
        self._output = ["".join(self._output)[-KEPT_OUTPUT:]]
        return self._output[0]

    @property
    def has_changed_files(self) -> bool:
        changed = (_state_of(files, path) != before for (_, path), (files, before) in self._before.items())
        return len(self._before) >= MOST_FILES or any(changed)

    def note_output(self, text: str) -> None:
        self._output.append(text)
        self._size += len(text)
        if self._size > 2 * KEPT_OUTPUT:
            self._size = len(self.output)

    def note_writing(self, files: MachineFiles, path: str) -> None:
        """A file is about to be changed. A device, and the draft that a failed `kubectl edit` leaves, do not count."""
        changes_by_itself = path.startswith("/proc/") and not path.startswith("/proc/sys/")
        counts = not changes_by_itself and not path.startswith(("/dev/", "/tmp/kubectl-edit-"))
        if counts and (files.host.name, path) not in self._before and len(self._before) < MOST_FILES:
            self._before[files.host.name, path] = (files, _state_of(files, path))

    def note_success(self, program: str) -> None:
        self.succeeded = program
        self._tell()

    def end(self, status: int) -> None:
        self.status = status
        self._tell()
        self._before.clear()

    def _tell(self) -> None:
        for listener in self.on_change:
            listener()


def _state_of(files: MachineFiles, path: str) -> object:
    if not files.exists(path):
        return None
    return files.access(path), files.target(path), files.is_folder(path) or files.kept(path) or files.size(path)
