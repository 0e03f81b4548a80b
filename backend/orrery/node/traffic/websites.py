"""A few well-known websites, so that examples which get a front page work. Their addresses are reserved for
documentation. How packets travel outside the cluster is not simulated: an answer takes a fixed time."""

from __future__ import annotations

from orrery.kernel import MILLISECOND
from orrery.userland.http import HttpPage

ANSWER_NS = 40 * MILLISECOND
NO_SUCH_PAGE = "orrery"  # the server of an answer that is not simulated
ANY_SITE = "203.0.113.99"  # what tools show for the others

_NAMES = (
    "info.cern.ch", "example.com", "www.example.com", "example.org", "example.net", "google.com", "www.google.com",
    "kubernetes.io", "k8s.io", "github.com", "raw.githubusercontent.com", "deb.debian.org", "archive.ubuntu.com",
    "security.ubuntu.com", "dl-cdn.alpinelinux.org", "mirrors.fedoraproject.org", "pypi.org", "registry.npmjs.org",
    "www.wikipedia.org", "ifconfig.me",
)
_HEADINGS = {"info.cern.ch": "http://info.cern.ch - home of the first website"}
_ADDRESSES = {name: (f"203.0.113.{at}", f"2001:db8:113::{at}") for at, name in enumerate(_NAMES, start=100)}
_BY_ADDRESS = {address: name for name, addresses in _ADDRESSES.items() for address in addresses}


def addresses_of_site(name: str) -> tuple[str, ...]:
    """The IPv4 and the IPv6 address of a website; none if it does not exist."""
    return _ADDRESSES.get(name.rstrip(".").lower(), ())


def is_site(ip: str) -> bool:
    """Whether an address belongs to a website."""
    return ip in _BY_ADDRESS


def page_at(ip: str, method: str, path: str) -> HttpPage:
    """The answer of the website at an address; only its front page is simulated."""
    title = _HEADINGS.get(_BY_ADDRESS[ip], url := f"http://{_BY_ADDRESS[ip]}")
    if method not in ("GET", "HEAD") or path not in ("", "/", "/index.html"):
        return HttpPage(
            code=501, text=f"{url}{path} is not simulated; only GET {url}/ is supported\n", server=NO_SUCH_PAGE
        )
    return HttpPage(code=200, text=f"<html><head><title>{url}</title></head>\n<body><h1>{title}</h1></body></html>\n")
