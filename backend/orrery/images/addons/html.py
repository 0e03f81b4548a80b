"""Simple pages for people who open an add-on in a browser, through ``kubectl port-forward`` or ``kubectl proxy``."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from html import escape
from typing import NamedTuple

_STYLE = """\
:root { color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif }
body { margin: 0 auto; max-width: 1200px; padding: 0 24px 48px }
nav { display: flex; flex-wrap: wrap; gap: 4px 20px; padding: 16px 0; border-bottom: 1px solid #8885 }
nav b { margin-right: 12px }
h1 { font-size: 22px; font-weight: 600 }
table { border-collapse: collapse; width: 100% }
th, td { padding: 6px 16px 6px 0; border-bottom: 1px solid #8883; text-align: left; vertical-align: top }
th { font-weight: 600 }
form { margin: 0 0 20px }
input, button { font: inherit; padding: 4px 8px }
input { width: min(100%, 560px) }
"""


class HtmlLink(NamedTuple):
    address: str
    text: str


Cell = str | HtmlLink


def document(program: str, links: Iterable[HtmlLink], title: str, *parts: str) -> str:
    """A whole page. The addresses of links are relative, because a proxy may stand in front."""
    menu = "".join(map(_cell, links))
    return (f'<!doctype html>\n<html lang="en">\n<meta charset="utf-8">\n<title>{escape(title)} - {program}</title>\n'
            f"<style>\n{_STYLE}</style>\n<nav><b>{program}</b>{menu}</nav>\n<h1>{escape(title)}</h1>\n"
            + "".join(f"{part}\n" for part in parts))


def table(head: Sequence[str], rows: Iterable[Sequence[Cell]]) -> str:
    lines = ["".join(f"<td>{_cell(cell)}</td>" for cell in row) for row in rows]
    if not lines:
        return paragraph("There is nothing to show.")
    titles = "".join(f"<th>{escape(title)}</th>" for title in head)
    return "\n".join(["<table>", f"<tr>{titles}</tr>", *(f"<tr>{line}</tr>" for line in lines), "</table>"])


def paragraph(text: str) -> str:
    return f"<p>{escape(text, quote=False)}</p>"


def preformatted(text: str) -> str:
    return f"<pre>{escape(text, quote=False)}</pre>"


def form(action: str, field: str, button: str, value: str = "") -> str:
    """One field to fill in; its content becomes part of the address."""
    return (f'<form action="{action}"><input name="{field}" aria-label="{field}" value="{escape(value)}"> '
            f"<button>{button}</button></form>")


def _cell(cell: Cell) -> str:
    if isinstance(cell, HtmlLink):
        return f'<a href="{escape(cell.address)}">{escape(cell.text, quote=False)}</a>'
    return escape(cell, quote=False)
