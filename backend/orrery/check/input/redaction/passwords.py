"""Finds the passwords inside a text that is read. `words` removes those that are unknown words, so these patterns are
for the rest: common words, names, numbers, and passwords with punctuation."""

import re
from collections.abc import Callable

_NAME = (
    r"(?i:pass(?:word|wd|phrase)?|pwd?|secret|token|credentials?|authorization|auth|cookie|salt|signature|sig|"
    r"(?<![a-z])pin|(?:api|access|private|secret|licen[cs]e|encryption|signing|master|account|auth|app|shared|user)"
    r"[-_.]?key)s?|_KEY"
)
_ENDS_LIKE_A_PASSWORD = re.compile(rf"(?:{_NAME})$")
_MENTIONS_A_PASSWORD = re.compile(r"(?i)pass|pwd|secret|token|credential|key(?![a-z])")
_SWITCH_OR_PATH = re.compile(r"|(?i:true|false|yes|no|on|off|none|null|[01])|(?:/[a-z][-\w.]*){2,}/?")
_FILLED_IN_LATER = re.compile(r"[$`<]|\{\{|%[({]")
_VALUE = r'''"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s"',;&]+'''
# In each, the group "it" is the password.
_PATTERNS = tuple(map(re.compile, (
    r"(?s)(?P<it>-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----.*?(?:-----END [A-Z ]*-----|\Z))",
    r"://[^\s/:@]{0,200}:(?P<it>[^\s\"']{1,300})@(?=[-\w.$\[({])",
    r"(?<![-\w/:.])[-\w.]{1,64}:(?P<it>[^\s/\"'][^\s\"']{0,200})@(?:tcp\(|unix\(|(?!sha\d)[-\w.]{1,200}[:/])",
    r"\b(?:Bearer|Basic) (?P<it>[-\w.+/=]{6,})",
    rf"(?m)^[ \t]*(?:- )?[-\w.]{{0,80}}(?:{_NAME})(?:: +| += +)(?P<it>[^\s|>{{\[#].*?)[,;]?[ \t]*$",
    rf"(?:{_NAME})\\?[\"']?[ \t]?[=:][ \t]?(?![=|>{{\[])(?P<it>{_VALUE})",
    rf"(?:(?<![-\w])--?[-\w.]{{0,80}}(?:{_NAME})|requirepass|masterauth|(?i:identified by|with password))"
    rf" +(?!-)(?P<it>{_VALUE})",
    rf"\b(?:mysql\w*|mariadb[-\w]*)\b[^\n;|&]{{0,300}}? -p(?P<it>{_VALUE})",
    rf"\b(?:redis-cli\b[^\n;|&]{{0,300}}? -a|(?:mongo\w*|sshpass|login)\b[^\n;|&]{{0,300}}? -p) +(?P<it>{_VALUE})",
    r"(?<![-\w])(?:-u|--user)[ =][\"']?[-\w.@]*[a-z][-\w.@]*:(?P<it>[^\s\"']+)",
)))
_LONG_WORD = re.compile(r"[A-Za-z0-9+/]{24,}={0,2}")
_OPTION = re.compile(rf"--?[-\w.]*(?:{_NAME})")
_SHORT_OPTIONS = {"-a": "redis", "-p": "mongo"}


def holds_a_password(name: str, value: str) -> bool:
    """Tells whether the name of a setting says that its whole value is a password."""
    return bool(_ENDS_LIKE_A_PASSWORD.search(name)) and "://" not in value and not _SWITCH_OR_PATH.fullmatch(value)


def may_hold_a_password(name: str, value: str) -> bool:
    """Tells whether the name of a setting mentions a password anywhere, as in DB_PASSWORD_PROD."""
    return bool(_MENTIONS_A_PASSWORD.search(name)) and "://" not in value and not _SWITCH_OR_PATH.fullmatch(value)


def without_passwords(text: str, placeholder: Callable[[str], str]) -> str:
    """Replaces the passwords in a text, and random words such as keys in base64."""
    def replaced(found: re.Match[str]) -> str:
        quoted, (begin, end) = found["it"], (each - found.start() for each in found.span("it"))
        quote = quoted[0] if len(quoted) > 1 and quoted[0] in "\"'" and quoted[-1] == quoted[0] else ""
        password = quoted.removeprefix(quote).removesuffix(quote)
        if not _is_literal(password) or password.startswith("//"):
            return found[0]
        return f"{found[0][:begin]}{quote}{placeholder(password)}{quote}{found[0][end:]}"

    for pattern in _PATTERNS:
        text = pattern.sub(replaced, text)
    return _LONG_WORD.sub(lambda word: placeholder(word[0]) if _is_random(word[0]) else word[0], text)


def command_without_passwords(words: list[str], placeholder: Callable[[str], str]) -> list[str]:
    """Replaces the passwords in a command line, in which an option and its value may be separate words."""
    line, clean = " ".join(words), []
    for before, word in zip(("", *words), words, strict=False):
        is_after_option = _OPTION.fullmatch(before) or (before in _SHORT_OPTIONS and _SHORT_OPTIONS[before] in line)
        if is_after_option and not word.startswith("-") and _is_literal(word):
            clean.append(placeholder(word))
        else:  # some patterns need the program or the option before the word
            start = f"{words[0]} " if word.startswith("-p") else "-u " if before in ("-u", "--user") else ""
            replaced = without_passwords(start + word, placeholder)
            clean.append(replaced[len(start) :] if replaced.startswith(start) else without_passwords(word, placeholder))
    return clean


def _is_literal(value: str) -> bool:
    """Tells whether the value of a password option is the password itself. If what looks like a variable is really a
    password, `words` replaces it as an unknown word."""
    return not _SWITCH_OR_PATH.fullmatch(value) and not _FILLED_IN_LATER.match(value)


def _is_random(word: str) -> bool:
    """Tells random text from paths and names by how often it switches between digits, upper case and lower case."""
    kinds = [0 if each.isdigit() else 1 if each.isupper() else 2 for each in word if each.isalnum()]
    changes = sum(one != other for one, other in zip(kinds, kinds[1:], strict=False))
    return 0 in kinds and 1 in kinds and changes * 5 >= len(kinds) * 2
