"""Answers the page's request for a check, on a server or in a browser. Each request brings all its files."""

from collections.abc import Callable

from pydantic import ValidationError

from orrery.check.copiers import Copier
from orrery.check.formats.page import as_view
from orrery.check.input.documents import SourceText, UnusableInput
from orrery.check.input.loader import prepare
from orrery.check.pipeline import check
from orrery.check.plan import CheckOptions, failure_named
from orrery.check.playback_run import run_of
from orrery.check.settled_cluster import settle_placement
from orrery.cluster import BootFailure
from orrery.images.addons.manifests import manifest_text
from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.records.base import Model
from orrery.records.checks import CheckNews, CheckRequest
from orrery.records.texts import localize
from orrery.run.documents import first_error, to_text
from orrery.run.trials.forks import CopyLost

_TOO_LARGE = localized(
    "This check needs more memory than is available here. Check fewer files, or run orrery check in a terminal.",
)


def answer_check(body: str | bytes, copier: Copier, epoch_s: int, send: Callable[[str], object]) -> None:
    """Answers a request by passing each line of the answer to `send`. `epoch_s` is the start time of a playback run.
    Errors are reported in the answer."""
    def tell(news: Model) -> None:
        send(f"{news.model_dump_json()}\n")

    try:
        request = CheckRequest.model_validate_json(body)
    except ValidationError as error:
        tell(CheckNews(type="error", text=f"This is not a valid check request: {first_error(error)}."))
        return
    try:
        _answer(request, copier, epoch_s, tell)
    except (UnusableInput, BootFailure, CopyLost) as error:
        problem = localized("{problem}.", problem=error_message(error))
    except MemoryError:
        problem = _TOO_LARGE
    except Exception as error:
        problem = localized(
            "The check failed with an internal error ({error}). Please report it.", error=repr(error)[:300],
        )
    else:
        return
    tell(CheckNews(type="error", text=localize(problem)))


def _answer(request: CheckRequest, copier: Copier, epoch_s: int, tell: Callable[[Model], None]) -> None:
    """Runs the check, or builds the run that plays one failure, and passes the results to `tell`."""
    texts = [SourceText(each.name, each.text, each.is_found) for each in request.files]
    texts += [SourceText("shop.yaml", manifest_text("shop"))] if request.is_example else []
    application = prepare(request.name, texts, applied=request.applied)
    if request.watch is not None:
        settled = settle_placement(application, request.watch.placement)
        run = run_of(settled, epoch_s, failure_named(settled.layout, request.watch.failure), request.watch.skip_s)
        tell(CheckNews(type="run", text=to_text(run)))
        return
    report = check(
        application, CheckOptions(), copier, say=lambda text: tell(CheckNews(type="progress", text=localize(text))),
        on_placement=lambda so_far: tell(as_view(so_far, is_final=False)),
    )
    tell(as_view(report, is_final=True))
