"""Decides which files in a folder are read, and gives the verdicts that need no parsing.

The page picks the files that it sends with the same constants, in `views/check/files.ts`."""

import re

from orrery.check.input.files.sources import INTO_CHECK, FileVerdict, SourceText, shell_path
from orrery.kernel import localized

MOST_FILES = 20_000  # that are read in full
MOST_PATHS = 500_000
HEAD_BYTES = 1 << 20
TOOL_FOLDER = re.compile(r"^(\.(git|hg|svn|venv|tox|terraform|\w+_cache)|node_modules|site-packages|__pycache__)$")
ALWAYS_READ = re.compile(r"(^|\/)(kustomization\.ya?ml|Kustomization|Chart\.yaml|requirements\.yaml)$")
# These files are read in full if their first HEAD_BYTES contain a KUBERNETES_HINT.
MAYBE_READ = re.compile(r"\.((ya?ml|json)(\.\w+)?|j2|jinja2?|tpl|tmpl|gotmpl|tftpl|template|tf)$", re.IGNORECASE)
KUBERNETES_HINT = re.compile(r'apiVersion|\bkind\W{1,9}[A-Z]|\bspec"?:|resource "(kubernetes|kubectl|helm)_')

NO_OBJECTS = FileVerdict("irrelevant", localized("it contains no Kubernetes objects"))
_OTHER_TYPE = FileVerdict("irrelevant", localized("it is not a YAML or JSON file"))
_HELMFILE = re.compile(r"(^|/)helmfile(\.d/[^/]+)?\.ya?ml(\.gotmpl)?$")
_PACKAGED_CHART = re.compile(r"-v?\d+\.\d+\.\d+[^/]*\.tgz$")
_TERRAFORM = re.compile(r'^resource "(kubernetes|kubectl|helm)_', re.MULTILINE)
_TYPE_FIELD = r"""["']?(apiVersion["']?[ \t:]+["']?([\w.-]+/)?v\d|kind["']?[ \t:]+["']?[A-Z])"""
_ANY_TYPE_FIELD = re.compile(_TYPE_FIELD)
_TOP_TYPE_FIELD = re.compile(rf"(^(- |[ \t{{])?|(\A|^---)\s*){_TYPE_FIELD}", re.MULTILINE)


def has_manifest_suffix(name: str) -> bool:
    """Returns whether kubectl would read a file of this name from a folder."""
    return name.lower().endswith((".yaml", ".yml", ".json"))


def looks_like_manifest(text: str) -> bool:
    """Returns whether a text has an apiVersion or a kind at its top level. The text does not have to be valid."""
    first = _ANY_TYPE_FIELD.search(text)
    if first is None:
        return False
    text_before = re.sub(r"(?m)^[ \t]*(#|//).*", "", text[: first.start()]).strip()
    if text_before[:1] in ("{", "[") and text_before.count("{") - text_before.count("}") == 1:
        return True
    return not text_before or _TOP_TYPE_FIELD.search(text) is not None


def verdict_by_type(source: SourceText) -> FileVerdict | None:
    """Returns the verdict on a file, or None if the file has to be parsed."""
    name = source.name
    if name.endswith("/"):
        return FileVerdict("irrelevant", localized("it holds a tool's own data or installed packages"))
    if _HELMFILE.search(name):
        return _needs_rendering(name, "Helmfile", f"helmfile --file {shell_path(name)} template {INTO_CHECK}")
    if _PACKAGED_CHART.search(name):
        return _needs_rendering(name, "Helm", f"helm template {shell_path(name)} {INTO_CHECK}")
    if name.endswith((".jsonnet", ".cue")):
        return _needs_rendering(name, "CUE" if name.endswith(".cue") else "Jsonnet")
    if name.endswith(".libsonnet") and source.is_found:
        return _needs_rendering("", "Jsonnet")  # the report lists the files that import it
    if name.endswith(".tf") and _TERRAFORM.search(source.text):
        return FileVerdict("not-checked", localized(
            "it creates Kubernetes objects through Terraform; check an export of the cluster instead",
        ), name)
    if not source.is_found or has_manifest_suffix(name):
        return None
    if looks_like_manifest(source.text):
        return FileVerdict("not-checked", localized(
            "its suffix suggests a template or a copy of a manifest; render it, or pass the file by name",
        ), name)
    return NO_OBJECTS if MAYBE_READ.search(name) else _OTHER_TYPE


def _needs_rendering(listed_as: str, tool: str, command: str = "") -> FileVerdict:
    """Returns the verdict on a file that another tool has to turn into manifests first."""
    reason = localized("it has to be rendered with {tool} first", tool=tool)
    return FileVerdict("not-checked", reason, listed_as, command)
