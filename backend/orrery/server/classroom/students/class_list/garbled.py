"""Recognises names that were decoded in the wrong code page.

Any bytes are valid Windows-1252, and many are valid CP949, so only its names reveal a list in a third code page.
"""

import re
from collections.abc import Sequence

_WESTERN = "[ªºÀ-ÏÑ-ÖØ-Üß-ïñ-öø-üÿŒœŠšŽž]"  # without Ð, Ý and Þ, which are what Turkish letters turn into
_HANGUL = "[가-힣]"
# Windows-1250 has č, ć, ř, ě, ň, ů, ń, ă, ő, ű and ę at these letters' bytes, in places where Western names lack them.
_MISPLACED = re.compile(
    r"[aeoáéíóú][èæø]|[èæø][aouáéíóú]|è[ei]|[èæ]\b|[ìòù]\B|ñ(?![aeiouáéíóú])|[ãõ](?![eo])|(?<![ao])û|[ij]ê",
    re.IGNORECASE,
)
# The first syllables of Korean family names. Chinese or Japanese bytes give arbitrary syllables.
_FAMILY_NAME = re.compile(
    r"(?<![가-힣])[김이박최정강조윤장임한오서신권황안송전홍유류고문양손배백허남심노하곽성차주우구민진나라지엄채원천방공현함변염여추도소석"
    r"선설마길연위표명기반왕금옥육인맹제모탁국어은편용예경봉사부가복태목형피두감음빈동온호범좌팽승간상시갈단견당화독림리]"
)
# "Größe" is valid CP949, with a Chinese character. Excel writes ? for what a code page lacks, and #N/A for an error.
_ANY_ENCODING = re.compile(r"[a-z][\u4e00-\u9fff\uf900-\ufaff]|\?|^#[A-Z]")
_GUESSED_ENCODING = re.compile(rf"(?![ -~’·]|{_WESTERN}|{_HANGUL}).|[a-z][À-ÞŒŠŽ]|{_WESTERN}{{4}}")


def garbled_names(names: Sequence[str], *, is_unicode: bool) -> set[str]:
    """Returns the names that are unlikely to be what was written. Without Unicode, only Western and common Korean names
    are trusted. Foreign names in Hangul are too, unless they are most of those in Hangul."""
    if is_unicode:
        return set(filter(_ANY_ENCODING.search, names))
    in_hangul = [name for name in names if re.search(_HANGUL, name)]
    foreign = [name for name in in_hangul if not _FAMILY_NAME.search(name)]
    return {*filter(_is_unusual, names), *(foreign if 2 * len(foreign) > len(in_hangul) else ())}


def _is_unusual(name: str) -> bool:
    is_rare = any(len(each.encode("euc_kr")) > 2 for each in re.findall(_HANGUL, name))
    return is_rare or any(each.search(name) for each in (_ANY_ENCODING, _GUESSED_ENCODING, _MISPLACED))
