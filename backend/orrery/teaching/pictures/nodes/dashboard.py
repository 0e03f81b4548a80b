"""A page of the dashboard: who asked for it, and what the API server answered."""

from collections.abc import Iterator

from orrery.images.addons.events import DashboardPageServed
from orrery.kernel import localized
from orrery.machinery.portable import http_phrase
from orrery.records.figures import Arrow, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.nodes.pods_on_nodes import pod_of_process
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.things import pod_box, role_name, shortened

MOST_NAMES = 3


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "page:EVENT"."""
    pages = [each for each in run.projections.recent.of(DashboardPageServed, asked.since_ns)
             if asked.one("page") in ("", str(each.id))]
    if not pages:
        raise NothingToDraw(localized(
            "No dashboard page has been opened. Play the dashboard scene to install the dashboard.",
        ))
    page, title = pages[-1], shared_words.DASHBOARD
    pod, is_ok = pod_of_process(run, page.source), 0 < page.code < 400
    dashboard = pod_box(pod, kind="Pod", title=title) if pod else Box(id="dashboard", title=title, missing=True)
    answer = f"{page.code} {http_phrase(page.code)}" if page.code else shared_words.NO_ANSWER
    at = page.columns.index("Name") if "Name" in page.columns else 0
    user = Box(
        id="user", kind=localized("Page"), title=shortened(page.path, 24), symbol="person",
        tone="ok" if is_ok else "bad", state="" if is_ok else shared_words.ERROR,
        lines=tuple(Line(text=shortened(row[at], 24), mono=True) for row in page.rows[:MOST_NAMES]),
    )
    server = Box(id="server", title=role_name("kube-apiserver"), symbol="kube-apiserver")
    rights = localized("as ServiceAccount")
    if page.user == "token":
        rights = localized("with a token")
    return figure(Graph(columns=((user,), (dashboard,), (server,)), arrows=(
        Arrow(source=user.id, target=dashboard.id, number=1, tone="pink"),
        Arrow(source=dashboard.id, target=server.id, number=2, tone="blue", label=rights),
        Arrow(source=server.id, target=dashboard.id, number=3, tone="ok" if is_ok else "bad", label=answer),
        Arrow(source=dashboard.id, target=user.id, number=4, tone="pink"),
    )))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for page in reversed(run.projections.recent.of(DashboardPageServed)):
        yield f"page:{page.id}", f"{shortened(page.path, 32)} ({page.code})"


PICTURE = Picture(
    shared_words.DASHBOARD,
    localized("See how the dashboard built a page from an API server response."),
    _draw, _subjects,
)
