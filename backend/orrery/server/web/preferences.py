"""A person's language and theme, for the HTML that the server sends."""

from starlette.requests import Request


def preferences(request: Request, language: str, theme: str) -> tuple[str, str]:
    """Language and theme, chosen as the page does: from its address, then the cookie, then the browser's language. An
    empty theme means the system's, which only the browser knows."""
    left = (request.cookies.get("__Host-orrery") or request.cookies.get("orrery", "")).split(".")
    korean = request.headers.get("accept-language", "").startswith("ko")
    languages = [language, *left, "ko" if korean else "en"]
    themes = [theme, *left]
    return (
        next(name for name in languages if name in {"ko", "en"}),
        next((name for name in themes if name in {"dark", "light"}), ""),
    )
