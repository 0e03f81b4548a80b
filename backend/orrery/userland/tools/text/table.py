"""The text tools by name."""

from collections.abc import Mapping

from orrery.userland.tools.text.awk.command import awk
from orrery.userland.tools.text.columns import COLUMN_TOOLS
from orrery.userland.tools.text.encodings import ENCODING_TOOLS
from orrery.userland.tools.text.grep import grep
from orrery.userland.tools.text.jq import jq
from orrery.userland.tools.text.making import MAKING_TOOLS
from orrery.userland.tools.text.sed import sed
from orrery.userland.tools.text.showing import SHOWING_TOOLS
from orrery.userland.tools.text.sorting import SORTING_TOOLS
from orrery.userland.tools.tool import Tool

TEXT_TOOLS: Mapping[str, Tool] = {
    **COLUMN_TOOLS, **ENCODING_TOOLS, **MAKING_TOOLS, **SHOWING_TOOLS, **SORTING_TOOLS, "awk": awk, "grep": grep,
    "egrep": grep, "fgrep": grep, "jq": jq, "sed": sed,
}
