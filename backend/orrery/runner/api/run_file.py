"""The run as a link or a file, and the marks on its timeline."""

from typing import Literal

from orrery.records.flows import Mark
from orrery.records.time import RunLink
from orrery.run.documents import MAX_LINK, RunDocument, document_of, to_code, to_text
from orrery.runner.api.routes import Routes
from orrery.runner.contents import returns
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import HttpReply
from orrery.runner.sharing.redaction import without_secrets

SecretsChoice = Literal["omit", "include"]

routes = Routes()


@routes.get("/marks")
def marks(live_run: LiveRun) -> tuple[Mark, ...]:
    """Lists the marks on the run's timeline."""
    return tuple(live_run.store.marks)


@routes.get("/run")
def link(live_run: LiveRun, secrets: SecretsChoice = "omit") -> RunLink:
    """Returns the run so far as the code for a link.

    `secrets`: Whether to include the values that people gave to Secrets. By default, placeholders replace them.
    403: Only the person whose branch it is can include them.
    """
    whole = document_of(live_run.kernel, live_run.config)
    shared = without_secrets(live_run, whole)
    document = whole if secrets == "include" else shared.document
    code = to_code(document)
    return RunLink(
        code=code if len(code) <= MAX_LINK else "", code_bytes=len(code), inputs=len(document.inputs),
        now_ns=document.until_ns, digest=document.digest, secret_values=shared.values, first_secret_ns=shared.first_ns,
    )


@routes.get("/run/file")
@returns(RunDocument)
def file(live_run: LiveRun, secrets: SecretsChoice = "omit") -> HttpReply:
    """Downloads the run so far as a run file.

    `secrets`: Whether to include the values that people gave to Secrets. By default, placeholders replace them.
    403: Only the person whose branch it is can include them.
    """
    name = f"orrery-seed-{live_run.seed}.json"
    whole = document_of(live_run.kernel, live_run.config, name=live_run.settings.name)
    text = to_text(whole if secrets == "include" else without_secrets(live_run, whole).document)
    return HttpReply(text.encode(), headers={"content-disposition": f'attachment; filename="{name}"'})
