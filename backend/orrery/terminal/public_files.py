"""Which addresses name a file on the internet, and where a browser may read that file. Pure functions.

A page can read from another site only if that allows it. raw.githubusercontent.com, gists and jsDelivr do. The
redirects of k8s.io and of GitHub's `/raw/` links do not, nor do the files of releases.
"""

import re
from urllib.parse import urlsplit

from orrery.userland.resolver import is_address

MAX_ADDRESS = 2000
_RAW = "https://raw.githubusercontent.com"
_CONTROLS = re.compile(r"[\x00-\x20\x7f-\x9f]")
_HOST = re.compile(r"([a-z0-9-]+\.)+[a-z][a-z0-9-]+")
_PRIVATE = (
    "local", "localhost", "localdomain", "internal", "lan", "home", "arpa", "svc", "example", "test", "invalid",
    "example.com", "example.org", "example.net",
)
_EXAMPLE = re.compile(
    r"(?:www\.|v(?P<major>\d+)-(?P<minor>\d+)\.docs\.)?(?:k8s|kubernetes)\.io/"
    r"(?:(?P<language>[a-z]{2}(?:-[a-z]{2})?)/)?examples/(?P<path>.+)"
)
_ON_GITHUB = re.compile(r"(?:www\.)?github\.com/([^/]+/[^/]+)/(?:raw/([^?]+).*|blob/([^?]+)\?raw=true)")
_GIST = re.compile(r"gist\.github\.com/([^/]+/\w+/raw(?:/.*)?)")
_REFUSES = re.compile(r"(?:www\.)?github\.com/.*")  # releases, archives, and pages that only show a file


def is_public(url: str) -> bool:
    """Not for an IP address, a name within a network, a port of its own, or an address with a password."""
    try:
        parts = urlsplit(url)
        host, is_plain = parts.hostname or "", parts.port is None and "@" not in parts.netloc
    except ValueError:
        return False
    is_private = is_address(host) or not _HOST.fullmatch(host) or any(f".{host}".endswith(f".{x}") for x in _PRIVATE)
    is_readable = len(url) <= MAX_ADDRESS and not _CONTROLS.search(url)
    return parts.scheme in ("http", "https") and is_plain and is_readable and not is_private


def redirect_of(url: str) -> str:
    """Where the real server sends a client, which curl follows only with -L; "" if it answers itself."""
    place = _place(url)
    if place.startswith("k8s.io/"):
        return f"https://kubernetes.io{place.removeprefix('k8s.io')}"
    if found := _ON_GITHUB.fullmatch(place):
        return f"{_RAW}/{found[1]}/{found[2] or found[3]}"
    return f"https://gist.githubusercontent.com/{found[1]}" if (found := _GIST.fullmatch(place)) else ""


def sources_of(url: str) -> tuple[str, ...]:
    """The addresses that a browser asks in turn; none if it is known that it would be refused."""
    place = _place(url)
    if found := _EXAMPLE.fullmatch(place.partition("?")[0]):
        branch = f"release-{found['major']}.{found['minor']}" if found["major"] else "main"
        languages = dict.fromkeys((found["language"] or "en", "en"))
        return tuple(f"{_RAW}/kubernetes/website/{branch}/content/{one}/examples/{found['path']}" for one in languages)
    if moved := redirect_of(url):
        return (moved,)
    return () if _REFUSES.fullmatch(place) else (f"https://{place}",)


def _place(url: str) -> str:
    """Without scheme and fragment."""
    parts = urlsplit(url)
    return f"{parts.hostname}{parts.path}{'?' * bool(parts.query)}{parts.query}"
