"""The run as a link or a file, and the marks on its timeline."""

from orrery.records.flows import Mark
from orrery.records.time import RunLink
from orrery.run.documents import MAX_LINK, RunDocument, document_of, to_code, to_text
from orrery.runner.contents import returns
from orrery.runner.live_run import LiveRun
from orrery.runner.refusals import HttpReply
from orrery.runner.routes import Routes

routes = Routes()


@routes.get("/marks")
def marks(live_run: LiveRun) -> tuple[Mark, ...]:
    """Lists the marks on the run's timeline."""
    return tuple(live_run.store.marks)


@routes.get("/run")
def link(live_run: LiveRun) -> RunLink:
    """Returns the run so far as the code for a link."""
    document = document_of(live_run.kernel, live_run.config)
    code = to_code(document)
    return RunLink(
        code=code if len(code) <= MAX_LINK else "", code_bytes=len(code), inputs=len(document.inputs),
        now_ns=document.until_ns, digest=document.digest,
    )


@routes.get("/run/file")
@returns(RunDocument)
def file(live_run: LiveRun) -> HttpReply:
    """Downloads the run so far as a run file."""
    name = f"orrery-seed-{live_run.seed}.json"
    text = to_text(document_of(live_run.kernel, live_run.config, name=live_run.settings.name))
    return HttpReply(text.encode(), headers={"content-disposition": f'attachment; filename="{name}"'})
