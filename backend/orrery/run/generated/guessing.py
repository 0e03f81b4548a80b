"""What a word may have referred to in an input that was recorded without references."""

import re

from orrery.apiserver.config import ApiServerConfig
from orrery.machinery.digits import is_decimal
from orrery.machinery.generated_names import HASH, SUFFIX, UID, stem_of
from orrery.machinery.resources import PODS, SERVICES
from orrery.run.generated.index import GeneratedIndex, GeneratedObject

# Words that people put at the end of a name, and that look like a random suffix.
_REAL_WORDS = ("https", "httpd", "mssql", "pgsql", "smtps", "sshfs", "tmpfs")
_FIXED_SERVICES = ("kubernetes", "kube-dns")
_MOST_TYPOS = 1
_NODE_PORTS = range(ApiServerConfig().node_port_first, ApiServerConfig().node_port_last + 1)


def objects_for_name(index: GeneratedIndex, word: str, text: str) -> list[GeneratedObject] | None:
    """The objects with the prefix and owner of a name that does not exist here; `text` is all that was typed with it.
    None if the word was not a generated name, or was mistyped: then it stays as it is."""
    stem = stem_of(word)
    if stem in ("", word) or word.endswith(_REAL_WORDS) or index.has_had(word):
        return None
    typed = set(re.findall(r"[a-z0-9-]+", text.lower()))
    alike = [
        each for each in index
        if each.numbers and stem_of(name := each.values["name"]) == stem and name.count("-") == word.count("-")
    ]
    alike = [each for each in alike if _kind_names(each) & typed] or [
        each for each in alike if each.stored.resource is PODS
    ]
    if any(_is_typo(word, each.values["name"]) for each in index if each.numbers):
        return None
    for is_likely in (
        lambda each: each.stored.namespace in typed,
        lambda each: each.stored.namespace == "default",
        lambda each: each.values["name"][:-5] == word[:-5],
        lambda each: each.values["name"][-5:] == word[-5:],
        lambda each: each.state != "Terminating",
    ):
        alike = [each for each in alike if is_likely(each)] or alike
    return alike if alike or word.count("-") > stem.count("-") else None  # hash and suffix: certainly a Pod's


def services_for_address(index: GeneratedIndex, word: str, text: str) -> list[GeneratedObject] | None:
    """The Services that may have had an address of their range that none has here. None if it is not such an address,
    or is being given to a Service."""
    if not re.fullmatch(r"\d+(\.\d+){3}", word) or re.search(r"(?i)cluster-?(ip|dns)|cidr|range", text):
        return None
    services = [each for each in index if each.stored.resource is SERVICES and "clusterIP/0" in each.values]
    first = word.split(".")
    near = (each.values["clusterIP/0"].split(".") for each in services if each.stored.name in _FIXED_SERVICES)
    if not any(other[0] == first[0] and int(other[1]) >> 4 == int(first[1]) >> 4 for other in near if len(other) == 4):
        return None
    return [each for each in services if each.stored.name not in _FIXED_SERVICES]


def is_other_value(index: GeneratedIndex, word: str, text: str) -> bool:
    """Whether a word that nothing has here may have been a UID, a template's hash, a container's id, a node port, or a
    Pod's address or suffix. Such a word does not show which object it belonged to."""
    if re.fullmatch(UID, word):
        return True
    if not re.search(rf"(?<![\w+/]){re.escape(word)}(?![\w+]|/\d)", text):  # in base64, or a range of addresses
        return False
    if re.fullmatch(HASH, word) and re.search(rf"hash\W{{1,5}}{word}", text):
        return True
    if is_decimal(word):
        return int(word) in _NODE_PORTS and f":{word}" in text and not re.search(r"(?i)node-?port", text)
    if re.fullmatch(SUFFIX, word) and not word.isalpha():
        return not any(each.stored.name.endswith(word) for each in index)
    if re.fullmatch("[0-9a-f]+", word):
        return "crictl" in text
    return word.count(".") == 3 and any(
        each.values.get("podIP/0", "").split(".")[:2] == word.split(".")[:2] for each in index
    )


def _kind_names(known: GeneratedObject) -> set[str]:
    resource = known.stored.resource
    return {resource.plural, resource.kind.lower(), *resource.short_names}


def _is_typo(word: str, name: str) -> bool:
    """One wrong character, two that are swapped, or the right random end after a wrong beginning."""
    if word[-6:] == name[-6:] and stem_of(word) != stem_of(name) and word.endswith(name.removeprefix(stem_of(name))):
        return True
    wrong = [at for at, pair in enumerate(zip(word, name, strict=False)) if pair[0] != pair[1]]
    is_swap = len(wrong) == 2 and word[wrong[0] : wrong[1] + 1] == name[wrong[0] : wrong[1] + 1][::-1]
    return len(word) == len(name) and (len(wrong) <= _MOST_TYPOS or is_swap)
