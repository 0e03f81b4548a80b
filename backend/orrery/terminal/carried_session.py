"""What a session takes along when an undo moves it to another run."""

from typing import Annotated

from pydantic import BaseModel, Field

from orrery.userland.shell.interpreter import Shell

MAX_SHELLS = 16  # inside each other
MAX_HISTORY = 500
MAX_CARRIED = 200 << 10  # characters, as JSON

_Name = Annotated[str, Field(pattern=r"^[A-Za-z_]\w*$")]


class CarriedShell(BaseModel):
    host: str
    directory: str = Field(pattern="^/")
    variables: dict[_Name, str]
    exported: list[str]
    arrays: dict[_Name, dict[str, str]]
    aliases: dict[str, str]

    @classmethod
    def of(cls, shell: Shell) -> CarriedShell:
        return cls.model_construct(
            host=shell.context.hostname, directory=shell.directory, variables=shell.variables,
            exported=list(shell.exported), arrays=shell.arrays, aliases=shell.aliases,
        )

    def give_to(self, shell: Shell) -> None:
        shell.variables, shell.exported = dict(self.variables), dict.fromkeys(self.exported)
        shell.arrays, shell.aliases = {name: dict(each) for name, each in self.arrays.items()}, dict(self.aliases)
        shell.directory = self.directory


class CarriedSession(BaseModel):
    """`shells`: the first one, and those that ssh or bash have opened from it."""

    shells: list[CarriedShell] = Field(min_length=1, max_length=MAX_SHELLS)
    history: list[str] = Field(max_length=MAX_HISTORY)

    def as_text(self) -> str:
        """Leaves out the oldest lines of a history that does not fit. "" if the shells alone are too large."""
        history = self.history
        while len(text := self.model_copy(update={"history": history}).model_dump_json()) > MAX_CARRIED:
            if not history:
                return ""
            history = history[len(history) // 2 + 1 :]
        return text
