"""Renders the manual: its index, and every file that a chain of links leads to from there."""

import posixpath
import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from jinja2 import Environment, FileSystemLoader
from markdown_it import MarkdownIt
from markdown_it.token import Token

from orrery import __version__
from orrery.server.web.manual.sources import HOME_PAGE, INDEX, address_of, anchor_of, source_folder

TEMPLATES = Path(__file__).parent / "templates"
PLAIN_FILES = ("manual.css", "manual.js")
LINK_ATTRIBUTES = {"link_open": "href", "image": "src"}
COMMENT = re.compile(r"(?m)^<!--.*-->$")

_MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table")
_TEMPLATES = Environment(loader=FileSystemLoader(TEMPLATES), autoescape=True)


class ManualPage(NamedTuple):
    """A rendered Markdown file. `links` has the sources that it refers to, by the section that does so."""

    title: str
    html: str
    links: dict[str, list[str]]


def manual_files() -> dict[str, bytes]:
    """Returns the contents of all files by their addresses. Links are relative, so they work below any path."""
    folder = source_folder()
    files = {name: (TEMPLATES / name).read_bytes() for name in PLAIN_FILES}
    pages: dict[str, ManualPage] = {}
    found = [INDEX]
    for source in found:  # the list grows meanwhile
        if source.endswith(".md"):
            page = pages[source] = _page(source, (folder / source).read_text("utf-8"))
            linked = (each for section in page.links.values() for each in section)
            found += [each for each in dict.fromkeys(linked) if each not in found]
        else:
            files[address_of(source)] = (folder / source).read_bytes()
    contents = {
        heading: {address_of(source): pages[source].title for source in sources}
        for heading, sources in pages[INDEX].links.items() if sources
    }
    return files | {address_of(source): _document(page, address_of(source), contents) for source, page in pages.items()}


def missing_page(address: str) -> bytes:
    """Returns the page for an address that the manual does not have."""
    home = "../" * address.count("/") + HOME_PAGE
    html = f'<h1>No such page</h1><p>The manual has no page at this address. Try its <a href="{home}">contents</a>.</p>'
    return _document(ManualPage("No such page", html, {}), address, {})


def _document(page: ManualPage, address: str, contents: dict[str, dict[str, str]]) -> bytes:
    top = "../" * address.count("/")
    template = _TEMPLATES.get_template("manual.html")
    return template.render(page=page, address=address, top=top, contents=contents, version=__version__).encode()


def _page(source: str, text: str) -> ManualPage:
    tokens = _MARKDOWN.parse(COMMENT.sub("", text))
    links: dict[str, list[str]] = {}
    section: list[str] = []
    for at, token in enumerate(tokens):
        if token.type == "heading_open":
            heading = tokens[at + 1].content
            token.attrSet("id", anchor_of(heading))
            section = links.setdefault(heading.replace("`", ""), [])
        elif token.type in ("fence", "table_open"):
            token.attrSet("tabindex", "0")  # the keyboard can then scroll it
        section += _point_links_to_addresses(source, token)
    return ManualPage(next(iter(links)), _MARKDOWN.renderer.render(tokens, _MARKDOWN.options, {}), links)


def _point_links_to_addresses(source: str, token: Token) -> Iterator[str]:
    """Rewrites the links to other files of the repository, and yields the source of each."""
    for child in token.children or ():
        attribute = LINK_ATTRIBUTES.get(child.type, "")
        path, mark, anchor = str(child.attrs.get(attribute, "")).partition("#")
        if path and "://" not in path:
            target = posixpath.normpath(posixpath.join(posixpath.dirname(source), path))
            top = "../" * address_of(source).count("/")
            child.attrSet(attribute, f"{top}{address_of(target)}{mark}{anchor}")
            yield target
