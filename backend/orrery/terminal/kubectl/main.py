"""Finds and runs the command, and prints its errors."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.kernel import RpcError
from orrery.machinery.pki.authority import cluster_authority
from orrery.terminal.command import Invocation
from orrery.terminal.kubectl import absent, config, recording
from orrery.terminal.kubectl.api import Api
from orrery.terminal.kubectl.errors import WORDED, ConnectionFailure, Exit, Failure, code_of, error, error_lines, usage
from orrery.terminal.kubectl.flags import GLOBAL, Flags
from orrery.terminal.kubectl.help import group_help, root_help, suggestions, verb_help
from orrery.terminal.kubectl.registry import VERBS
from orrery.terminal.kubectl.verb import Kubectl, Verb
from orrery.userland.options import UsageError, missing_output

AGENT = "kubectl/v1.37.0 (linux/amd64) kubernetes"
_ROOT = Verb("", "", verbs=VERBS)


async def kubectl(invocation: Invocation) -> int:
    """Runs kubectl; gives its exit code."""
    try:
        return await _run(invocation)
    except Exit as end:
        return end.code
    except WORDED as problem:
        for line in error_lines(problem):
            invocation.stderr(line if line.endswith("\n") else f"{line}\n")
        return code_of(problem)


async def _run(invocation: Invocation) -> int:
    verb, words = _find(list(invocation.arguments))
    flags = _flags(verb)
    try:
        wants_help = not flags.parse(words)
    except UsageError as problem:
        raise error(f"{problem}\nSee '{f'kubectl {verb.name}'.strip()} --help' for usage.") from None
    if verb is _ROOT:
        invocation.stdout(root_help())
        return 0
    if wants_help:
        invocation.stdout(verb_help(verb) if verb.run else group_help(verb))
        return 0
    if verb.run is None:
        if flags.arguments:
            raise usage(verb.name, f'unknown command "{" ".join(flags.arguments)}"')
        invocation.stderr(group_help(verb))
        return 1
    if verb.takes is not None and len(flags.arguments) > verb.takes:
        raise usage(verb.name, f"Unexpected args: [{' '.join(flags.arguments[verb.takes:])}]")
    for spelling in flags.diagnostics():
        invocation.stderr(missing_output("kubectl", spelling))
    if flags.given("record"):
        invocation.stderr(recording.DEPRECATED)
    if directory := flags.get("kustomize"):
        if flags["filename"] or flags["recursive"]:
            raise error("only one of -f or -k can be specified, and -k not with -R")
        flags.imply("filename", directory)
    return await _carry_out(invocation, verb, flags)


async def _carry_out(invocation: Invocation, verb: Verb, flags: Flags) -> int:
    is_local = verb.name.startswith(("config ", "kustomize", "completion"))  # they also work with a broken context
    document = config.load(invocation, flags, may_be_new=verb.name.startswith("config set"))
    access = config.access({}, Flags(GLOBAL), {}) if is_local else config.access(document, flags, invocation.files)
    kernel = invocation.process.kernel
    if access.authority and cluster_authority(kernel.seed, kernel.epoch_s).pem.strip() not in access.authority:
        raise Failure("Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by "
                      "unknown authority")
    is_strict, warnings = flags["warnings-as-errors"], list[str]()

    def warn(text: str) -> None:
        warnings.append(text)
        invocation.stderr(f"Warning: {text}\n")

    api = Api(invocation.process, access, AGENT, warn)
    title = " ".join(("kubectl", *invocation.arguments))
    subject = " ".join(flags.arguments[:2])
    invocation.process.start_flow(kind="request" if verb.writes else "other", title=title[:120], subject=subject[:80])
    run = verb.run
    assert run is not None
    this = Kubectl(invocation, verb, flags, document, api)
    try:
        if flags.given("server") and access.server_name and not is_local:  # it may be no API server
            await api.verify_server(access.server_name)
        if verb.completes == "type":
            await this.kinds.learn_names(word.partition(".")[0] for word in flags.arguments[:1])
        elif verb.completes == "resource":
            several = any("/" in word for word in flags.arguments)
            await this.kinds.learn_names(flags.arguments if several else flags.arguments[:1])
        code = await run(this) or 0
        if is_strict and warnings and not code:
            raise error(f"{len(warnings)} warning{'s' * (len(warnings) > 1)} received")
        return code
    except RpcError as problem:
        raise ConnectionFailure(access.server, problem) from None
    finally:
        api.close()


def _flags(verb: Verb) -> Flags:
    return Flags((*GLOBAL, *verb.flags), absent.flags_of(verb.name))


def _find(words: list[str]) -> tuple[Verb, list[str]]:
    """The command, and its flags and arguments. Failure if it is unknown."""
    verb = _ROOT
    while True:
        word, rest = _flags(verb).syntax.command(words)
        if (name := f"{verb.name} {word}".strip()) in absent.COMMANDS:
            raise error(f"kubectl {name} is not simulated: use a real kubectl and connect it with 'orrery kubeconfig'")
        if name == "help":
            words = [*rest, "--help"]
        elif inner := by_word(verb.verbs, word):
            verb, words = inner, rest
        elif verb is _ROOT and word:
            close = "".join(f"\n\t{one}" for one in suggestions(word))
            raise error(f'unknown command "{word}" for "kubectl"' + (f"\n\nDid you mean this?{close}" if close else ""))
        else:
            return verb, words


def by_word(verbs: Sequence[Verb], word: str) -> Verb | None:
    """The command of this name or alias."""
    return next((verb for verb in verbs if word == verb.word or word in verb.aliases), None)
