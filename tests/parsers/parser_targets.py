"""The parsers that are fuzzed, each with examples from the project's own files."""

import ast
import re
import sys
import tempfile
import time
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from textwrap import dedent

import orjson
from parser_harness import Target
from shell_lab import ShellLab
from web_lab import Web

from orrery.cluster import build
from orrery.images.addons.prometheus import evaluation, promql
from orrery.images.addons.prometheus.series import SeriesStore
from orrery.kernel import SECOND, Kernel
from orrery.machinery import fields, quantity, selectors
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.expressions.jsonpath import PathError, Template, relaxed
from orrery.machinery.kinds.pods import PODS
from orrery.node.traffic.pages import page
from orrery.run import documents, script
from orrery.terminal.kubectl.output.templates import GoTemplate, TemplateError
from orrery.userland.http import Request
from orrery.userland.shell.builtins import BUILTINS
from orrery.userland.shell.inputs import Io, LineInput
from orrery.userland.tools.table import TOOLBOX
from orrery.userland.tools.text.awk.grammar import FUNCTIONS as AWK_FUNCTIONS
from orrery.userland.tools.text.jq.functions import DEFINED, FUNCTIONS

ROOT = Path(__file__).parents[2]
SAMPLES = ROOT / "tests/userland/samples"
FILES = {f"/work/{path.relative_to(SAMPLES)}": path.read_text() for path in sorted(SAMPLES.rglob("*.*"))}
POD_LIST = orjson.loads(FILES["/work/pods.json"])
LINES = "tests/userland/lines/*.sh"
COMMAND_S = 0.1  # of CPU time
KEPT_WRITES = 200  # so that endless output does not fill the memory
TOOLS = ("jq", "envsubst", "column", "rev", "xxd", "hexdump")


def found(pattern: str, *globs: str) -> list[str]:
    """Returns each text that the pattern's group matches in these files."""
    texts = (path.read_text() for glob in globs for path in sorted(ROOT.glob(glob)))
    examples = sorted({each for text in texts for each in re.findall(pattern, text, re.MULTILINE) if each})
    assert examples, f"{globs} no longer contain examples that match {pattern}"
    return examples


def strings(*globs: str) -> list[str]:
    """Returns the string constants of these Python files."""
    trees = (ast.parse(path.read_text()) for glob in globs for path in sorted(ROOT.glob(glob)))
    constants = (node.value for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Constant))
    return sorted({each for each in constants if isinstance(each, str)})


def as_read(text: str) -> str:
    """Returns the text as a container reads it from a file, in which half of a surrogate pair is three bytes."""
    return text_of(text.encode(errors="surrogatepass"))


def run_command(image: str, words: Sequence[str]) -> str:
    """Returns what a command prints last, and raises any error of its jobs and pipes too. A command may run for ever
    as long as it lets virtual time pass, so it is stopped between two instants."""
    lab, printed, errors = ShellLab(image, FILES, directory="/work"), list[str](), list[BaseException]()
    lab.context.image = replace(lab.context.image, tools=(*lab.context.image.tools, *TOOLS))
    start_task, ends = lab.kernel.start_task, list[str]()

    def exhausted(reason: str) -> None:
        """The shell reports Python's full stack like its own limit, but only the limit is the same everywhere."""
        if isinstance(error := sys.exception(), RecursionError):
            errors.append(error)
        ends.append(reason)

    lab.kernel.start_task = lambda work, name, process, _: start_task(
        work, name, process, lambda task, error: errors.append(error)
    )
    lab.context.memory.on_exhausted = exhausted
    io = Io(printed.append, printed.append, LineInput())
    main = lab.kernel.start_task(lab.shell(HOME="/work").execute([*map(as_read, words)], io), "main", None, None)
    end_s = time.process_time() + COMMAND_S
    while not ends and time.process_time() < end_s and (next_ns := lab.kernel.next_time_ns()) is not None:
        lab.kernel.run_until(next_ns)
        del printed[:-KEPT_WRITES]
    for task in (main, *lab.context.tasks):
        task.kill()
    if errors:
        raise errors[0]
    return "".join(printed)


def shell_examples() -> list[str]:
    texts = strings("tests/node/test_node_shell*.py", "tests/userland/test_*.py")
    scripts = [text for text in texts if " " in text and text.split(" ")[0] in (*BUILTINS, *TOOLBOX.table)]
    return [*found(r"^(?:bash: |busybox: )?([^#\n].*)", LINES), *scripts]


def shell(text: str) -> str:
    image, name = (("debian", "bash"), ("busybox", "sh"))[len(text) % 3 == 0]
    return run_command(image, [name, "-c", text])


def jq_examples() -> list[str]:
    calls = []
    for name, _, count in (each.partition("/") for each in (*FUNCTIONS, *DEFINED, "limit/2", "range/2", "del/1")):
        for value, argument in (("1.5", "2"), ('"a1"', '"a"'), ("[1, [2]]", ".[0]")):
            calls.append(f"{value} | {name}" + (f"({'; '.join([argument] * int(count))})" if int(count) else ""))
    return [*found(r"\bjq [^'|]*'([^']+)'", LINES, "docs/**/*.md") * 4, *calls]


def awk_examples() -> list[str]:
    calls = [f"{{ print {name}({', '.join(['$2', 'a', '3'][:most])}) }}" for name, (_, most) in AWK_FUNCTIONS.items()]
    return [*found(r"\bawk [^'|]*'([^']+)'", LINES, "docs/**/*.md"), *calls]


def jsonpath(text: str) -> object:
    template = Template(text if "{" in text else relaxed(text), missing_ok=len(text) % 4 > 0)
    return template.render(POD_LIST), template.results(POD_LIST["items"][0])


@cache
def series() -> SeriesStore:
    """Has the series that the examples name, with values that grow, fall, and reach the ends of the range."""
    store, names = SeriesStore(), sorted({*re.findall(r"\b[a-z]+_\w+", " ".join(promql_examples())), "up", "hits"})
    for step in range(8):
        values = {"0.1": 30.0 * step, "1": 0.0, "10": -1e308 * (step % 2), "+Inf": 1e308 / (step + 1)}
        store.put("target", step * 15_000, [
            (store.series({"__name__": name, "pod": f"web-{le}-{'a' * 40}", "le": le}), value)
            for name in names for le, value in values.items()
        ])
    return store


def promql_examples() -> list[str]:
    return [
        *found(r"\bexpr: ['\"]?([^>|\n].*?)['\"]?$", "backend/orrery/images/addons/manifests/monitoring.yaml"),
        *found(r"""\("([^"]+)", [\dNm][\w.]*\)""", "tests/addons/test_addons_prometheus.py"),
        *(f"{name}(hits * 2)" for name in evaluation._FUNCTIONS),
        *(f"{name}(hits[1m] offset 1s)" for name in evaluation._OVER_TIME),
        *(f"{name} by (pod) ({first}hits ^ 2)" for name in promql.AGGREGATIONS for first in ("", "1, ")),
        'label_replace(label_join(up, "le", "-", "pod", "le"), "le", "$1$1", "pod", "(.*)-a+")',
        'clamp_max(vector(time() % 7), 1) or histogram_quantile(1, hits{pod=~"web.+"})',
    ]


def query(text: str) -> object:
    result = evaluation.evaluate(series(), as_read(text), 105_000)
    return [(each.labels, each.value) for each in result] if isinstance(result, list) else result


def label_selector(text: str) -> object:
    selector = selectors.parse_label_selector(text)
    return str(selector), selector.matches({"app": "web", "n": "7"}), selectors.to_object(selector)


def field_selector(text: str) -> object:
    selector = fields.parse_field_selector(PODS, text)
    return str(selector), selector.matches(POD_LIST["items"][0])


def amount(text: str) -> object:
    """Components read what was stored or added without expecting an error."""
    written = quantity.stored(text), quantity.rounded(text), quantity.add(text, text), quantity.subtract("1n", text)
    written += quantity.format_milli(quantity.milli(text)), quantity.format_bytes(quantity.units(text))
    assert all(map(quantity.is_valid, written))
    return written


def nginx_examples() -> list[str]:
    texts = strings("tests/images/*web_servers.py", "backend/orrery/images/apps/nginx/*.py")
    directives = [text for text in texts if re.fullmatch(r"(?s)\s*[a-z_]+ .*;[\s}]*", text) and "'" not in text]
    sites = [text if re.search(r"(server|http) \{", text) else f"server {{ {text} }}" for text in directives]
    return [site.replace("server hello;", "server 10.0.0.9:80;") for site in sites]  # the lab has no DNS server


def nginx(text: str) -> object:
    file = "/etc/nginx/nginx.conf" if "http {" in text else "/etc/nginx/conf.d/default.conf"
    web = Web("nginx", files={file: as_read(text), "/srv/app.html": "app"})
    for _, error in web.kernel.faults.bugs:
        raise error
    paths = ["/", "/a/", *re.findall(r"location\W+?(/[\w/]*)", text, re.ASCII)[:8]]
    requests = [Request(method="GET", path=path, host="web", source="10.244.1.9:4000") for path in paths]
    pages = [page(web.running, port, each) for port in web.running.behaviour.ports[:2] for each in requests]
    return [(each, each.reason) for each in pages if each], web.running.behaviour.ports


def run_file(text: str) -> object:
    """Also starts the cluster, which is the first to use the run's configuration and epoch."""
    document = documents.read_run(text)
    kernel = Kernel(document.seed, epoch_s=document.epoch_s)
    build(kernel, document.cluster())
    kernel.inbox.replay(document.until(SECOND).taken(), until_ns=SECOND)
    for _, error in kernel.faults.bugs:
        raise error
    return documents.to_text(document), kernel.trace.digest()


def run_examples() -> list[str]:
    texts = [path.read_text() for path in sorted(ROOT.glob("tests/compat/*/*run.json"))]
    short = [documents.read_run(text).model_copy(update={"config": None}).until(60 * SECOND) for text in texts]
    return [*texts, *map(documents.to_text, short), documents.to_code(short[0])]


def run_script(text: str) -> object:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder, "script.yaml")
        path.write_bytes(text.encode(errors="surrogatepass"))
        path.with_name("web.yaml").write_text(FILES["/work/deploy.yaml"])
        return [(step.at_ns, step.arguments) for step in script.read_script(path)]


def script_examples() -> list[str]:
    steps = found(r"^( *- at: .*\n(?: +\w.*\n)+)", "backend/orrery/run/script.py", "tests/run/test_run_script.py")
    return [*map(dedent, steps), '- {at: "1s", apply: {kind: "Namespace", metadata: {name: "a"}}}']


TARGETS = {
    "shell": Target(shell_examples, shell),
    "jq": Target(jq_examples, lambda text: run_command("debian", ["jq", "--", text, "pods.json"])),
    "awk": Target(awk_examples, lambda text: run_command("debian", ["awk", "--", text, "pods.txt"])),
    "python": Target(
        lambda: [each for each in strings("tests/node/test_node_programs.py") if "print(" in each],
        lambda text: len(run_command("python", ["python3", "-c", text]).encode()),  # Python's messages are right here
    ),
    "jsonpath": Target(
        lambda: found(r"jsonpath='([^'\n]+)'", "docs/**/*.md", "tests/terminal/*.py", "tests/clients/*.py"),
        jsonpath, (PathError,),
    ),
    "go-template": Target(
        lambda: found(r"template='([^'\n]+)'", "docs/**/*.md", "tests/clients/*.*")
        + found(r"'([{][{].+[}][}])',", "tests/terminal/test_terminal_go_templates.py"),
        lambda text: GoTemplate(text).render(POD_LIST), (TemplateError,),
    ),
    "promql": Target(promql_examples, query, (promql.QueryError,)),
    "labels": Target(
        lambda: found(r'"([\w!][\w./ ]*(?:[=<>]| in | notin )[^"\n]*)"', "tests/machinery/test_machinery_selectors.py"),
        label_selector, (ValueError,),
    ),
    "fields": Target(
        lambda: found(r"""\b((?:metadata|spec|status)\.\w+!?=[^"'\s]*)""", "tests/apiserver/*.py"),
        field_selector, (ValueError,),
    ),
    "quantity": Target(
        lambda: found(r'"([-+.\d][\w.+-]*)"', "tests/machinery/test_machinery_quantity.py"), amount, (ValueError,)
    ),
    "yaml": Target(
        lambda: [*found(r"(?s)(.+)", "backend/orrery/chaos/values/samples/*.yaml"), "a: [0x1_f, 0b1, 0o7, 1_0.5e3]"],
        lambda text: read_documents(as_read(text)), (DocumentError,),
    ),
    "nginx": Target(nginx_examples, nginx),
    "run": Target(run_examples, run_file, (documents.RunError,)),
    "script": Target(script_examples, run_script, (script.ScriptError,)),
}
