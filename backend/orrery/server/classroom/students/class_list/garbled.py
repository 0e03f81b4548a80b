"""Recognises names that were decoded in the wrong code page.

Any bytes are valid Windows-1252, and many are valid CP949, so only its names reveal a list in a third code page.
"""

import re

_WESTERN = "[ªºÀ-ÏÑ-ÖØ-Üß-ïñ-öø-üÿŒœŠšŽž]"  # without Ð, Ý and Þ, which are what Turkish letters turn into
_HANGUL = "[가-힣]"
_ANY_ENCODING = re.compile(r"[a-z][\u4e00-\u9fff\uf900-\ufaff]")  # "Größe" is valid CP949, with a Chinese character
_GUESSED_ENCODING = re.compile(rf"(?![ -~’·]|{_WESTERN}|{_HANGUL}).|[a-z][À-ÞŒŠŽ]|{_WESTERN}{{4}}")


def looks_garbled(name: str, *, is_unicode: bool) -> bool:
    """Tells whether a name is unlikely to be what was written. Without Unicode, only Western and common Korean names
    are trusted."""
    if is_unicode:
        return _ANY_ENCODING.search(name) is not None
    is_rare = any(len(each.encode("euc_kr")) > 2 for each in re.findall(_HANGUL, name))
    return is_rare or _GUESSED_ENCODING.search(name) is not None
