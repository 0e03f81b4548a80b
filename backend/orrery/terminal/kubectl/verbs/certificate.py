"""``kubectl certificate approve`` and ``deny``."""

from __future__ import annotations

from orrery.machinery.kinds.certificatesigningrequests import APPROVED, DENIED, has_condition
from orrery.machinery.objects import conditions_of, put
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS
from orrery.terminal.kubectl import finding, manifests
from orrery.terminal.kubectl.errors import ErrorList, error
from orrery.terminal.kubectl.flags import Flag
from orrery.terminal.kubectl.output import formats
from orrery.terminal.kubectl.results import ResultPrinter
from orrery.terminal.kubectl.verb import Kubectl, Run, Verb


def _runner(kind: str, word: str) -> Run:
    async def run(kubectl: Kubectl) -> int:
        flags, words = kubectl.flags, kubectl.arguments
        if not words and not flags["filename"]:
            raise error("one or more CSRs must be specified as <name> or -f <filename>")
        names = [text if "/" in text else f"csr/{text}" for text in words]
        found, errors = await finding.find(kubectl, names or None)
        teller = ResultPrinter(kubectl)
        for one in found:
            obj = one.object
            if not has_condition(obj, kind) or flags["force"]:
                now = kubectl.process.timestamp()
                condition = {
                    "type": kind, "status": "True", "reason": f"Kubectl{word.title()}",
                    "message": f"This CSR was {kind.lower()} by kubectl certificate {word}.", "lastUpdateTime": now,
                }
                others = [each for each in conditions_of(obj) if each["type"] != kind]
                changed = put(obj, "status", "conditions", value=[*others, condition])
                obj = await kubectl.api.update(CERTIFICATESIGNINGREQUESTS, changed, "approval")
            teller.tell(one.printed, kind.lower(), obj)
        if errors:
            raise ErrorList(errors)
        return 0

    return run


_FLAGS = (
    *manifests.FILES, formats.OUTPUT,
    Flag("force", False, "Update the CSR even if it is already decided.", "bool"),
)

VERB = Verb(
    "certificate", "Modify certificate resources.", "SUBCOMMAND",
    verbs=(
        Verb("certificate approve", "Approve a certificate signing request", "(-f FILENAME | NAME)",
             _runner(APPROVED, "approve"), _FLAGS, writes=True),
        Verb("certificate deny", "Deny a certificate signing request", "(-f FILENAME | NAME)",
             _runner(DENIED, "deny"), _FLAGS, writes=True),
    ),
)
