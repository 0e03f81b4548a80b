"""Rules for how containers start, are probed and stop."""

import re
from collections.abc import Sequence

from orrery.check.fields.context import (
    LOOPBACK,
    Remark,
    RoutineRemark,
    UsedField,
    command_of,
    handler_command,
    program_of,
    settings_of,
)
from orrery.check.input.pod_specs import patience_s
from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.machinery.workloads.commands import hook_sleep_s
from orrery.machinery.workloads.own_data import names_a_database
from orrery.run.facts.traffic.named_services import MOST_TEXT, addresses_in
from orrery.userland.shell.lookup import SHELLS

SHORTEST_GRACE_S, DEFAULT_GRACE_S, LONGEST_GRACE_S = 5, 30, 900
SHORTEST_PATIENCE_S = 5  # of a probe that restarts its container
_HARMLESS = re.compile(
    r"cp|mv|ln|rm|mkdir|touch|chown|chmod|chgrp|sleep|echo|printf|cat|sed|tar|envsubst|sysctl|ulimit|set|export|cd|ls|"
    r"find|tail|id|true|test|fi|done|for|\[\[?|:|\w+=.*"
)
_KEYWORDS = ("if", "then", "else", "elif", "do", "while", "!", "exec")
WAITS = re.compile(r"(?i)(?<![a-z])(?:until|while|a?wait|curl|wget|nc|nslookup|kubectl|git|pg_isready)(?![a-z])")
_SIMULATED_IMAGES = ("busybox", "alpine", "curl")
_BEFORE_HOST = re.compile(r"(?: -h ?|\b(?:nc|nslookup|ping|curl|wget)(?: -\S{1,20}(?: \d{1,4}(?= ))?){0,6} )(?=[a-z])")
_DEEP_HEALTH = re.compile(r"(?i)[-/_=?](?:db|database|deep|deps|dependencies|upstreams?)\b|/_cluster/health(?!.*local)")
_MINIMAL_IMAGE = re.compile(r"(?!.*(?:debug|-dev\b)).*(?:distroless|chisell?ed|chainguard/|[-:]scratch\b)")
_PROXY = re.compile(r"sql-?proxy|gce-proxy|alloydb|pgbouncer|proxysql|envoy|haproxy")


def _script_in(command: Sequence[str]) -> str:
    """Returns the script that a command passes to a shell with -c, or "" for any other command."""
    if not command or command[0].rpartition("/")[2] not in SHELLS:
        return ""
    has_option = any(word[:1] == "-" and "c" in word for word in command[1:-1])
    return max(command[2:], key=lambda word: (word[:1] != "-", len(word)))[:MOST_TEXT] if has_option else ""


def _programs_in(command: Sequence[str]) -> list[str]:
    """Returns the names of the programs that a command runs. Shell syntax is only approximated."""
    script = re.sub(r"""(?m)\\\n|^ *#.*|"(?:[^"$`]|\$(?!\())*"|'[^']*'|>&\d""", " ", _script_in(command))
    steps = [step.split() for step in re.split(r"[;&|\n`]|\$\(", script)] if script else [[*command[:1]]]
    first_words = (next((word for word in step if word not in _KEYWORDS), "") for step in steps)
    return [word if "=" in word else word.rpartition("/")[2] for word in first_words if word]


def _is_harmless(command: Sequence[str]) -> bool:
    """Returns whether a command does nothing but prepare files or sleep."""
    programs = _programs_in(command)
    return bool(programs) and all(map(_HARMLESS.fullmatch, programs)) and not WAITS.search(_script_in(command))


def _called_service(field: UsedField, command: str) -> str:
    """Returns the first of the input's Services that a command line connects to, or ""."""
    return next(field.input.services_named_in(_BEFORE_HOST.sub(" host=", command), field.owner.namespace), "")


def init_container(field: UsedField) -> Remark:
    """Notes an init container that waits for something, or whose success is only assumed."""
    container, name = field.container, field.container_name
    if container.get("restartPolicy") == "Always" or _is_harmless(command_of(container)):
        return None
    line = " ".join(command_of(container))[:MOST_TEXT]
    waits = WAITS.search(f"{name} {program_of(container)} {line}")
    is_simulated = program_of(container) in _SIMULATED_IMAGES and _called_service(field, settings_of(container))
    is_proven = not waits if field.owner.is_exported else is_simulated  # in a dump, it has succeeded before
    if is_proven:
        return RoutineRemark(localized(
            "Init containers are assumed to finish as quickly and reliably as they do in the simulation.",
        ))
    if waits:
        return localized(
            "init container {name} waits for or fetches something that was assumed to be available; no new Pod can "
            "start without it",
            name=name,
        )
    return localized(
        "init container {name} was assumed to succeed; if it fails or hangs, no new Pod can start", name=name,
    )


def post_start(field: UsedField) -> Remark:
    """Notes a postStart hook that can fail or hang."""
    if "sleep" in field.value or _is_harmless(dig(field.value, "exec", "command", default=())):
        return None
    return localized(
        "the postStart hook of container {name} was not tried with the real program; if it fails or hangs, the "
        "container never becomes ready",
        name=field.container_name,
    )


def missing_program(field: UsedField) -> Remark:
    """Notes a hook or probe that runs a command, and singles out a basic tool that a minimal image leaves out."""
    program = handler_command(field.value).partition(" ")[0].rpartition("/")[2]
    is_basic = program in (*SHELLS, "curl", "wget") or _HARMLESS.fullmatch(program)
    image = field.container.get("image", "")
    # The Alpine images of databases add bash for their own scripts.
    lacks_bash = re.search("alpine|busybox", image) and not names_a_database(image)
    if (is_basic and _MINIMAL_IMAGE.match(image)) or (program == "bash" and lacks_bash):
        return localized(
            "the {field} of container {name} runs {program}, which a minimal image such as {image} usually lacks, so "
            "it may always fail",
            field=field.name, name=field.container_name, program=program, image=image,
        )
    return RoutineRemark(localized(
        "Images are assumed to contain the programs that their hooks and probes run.",
    )) if program else None


def startup_allowance(field: UsedField) -> Remark:
    """Notes a probe that limits how long a container may take to start, unless the start-up time is declared."""
    if field.has_declared_startup or (field.name == "livenessProbe" and "startupProbe" in field.container):
        return None
    allowed_s = field.value.get("initialDelaySeconds", 0) + patience_s(field.value)
    expected_s = dig(field.container, "readinessProbe", "initialDelaySeconds", default=0)
    if allowed_s > SHORTEST_PATIENCE_S and (allowed_s >= expected_s or field.name == "startupProbe"):
        return RoutineRemark(localized(
            "Programs are assumed to start before their liveness or startup probe gives up (see the startup setting).",
        ))
    return localized(
        "the {field} restarts container {name} unless it starts within {seconds} s; declare its real start-up time "
        "with the startup setting",
        field=field.name, name=field.container_name, seconds=allowed_s,
    )


def impatient_liveness(field: UsedField) -> Remark:
    """Notes a liveness probe that restarts a container after a brief stall."""
    seconds = patience_s(field.value) + (field.value.get("timeoutSeconds") or 1)
    if seconds > SHORTEST_PATIENCE_S or isinstance(startup_allowance(field), str):
        return None
    return localized(
        "the livenessProbe can restart container {name} after a stall of only {seconds} s, so a load peak may restart "
        "every replica",
        name=field.container_name, seconds=seconds,
    )


def probe_with_dependency(field: UsedField) -> Remark:
    """Notes a probe that seems to test something other than its own container."""
    command, path = handler_command(field.value), dig(field.value, "httpGet", "path", default="")[:200]
    hosts = [dig(field.value, action, "host") for action in ("httpGet", "tcpSocket")]
    hosts += (each.host for each in addresses_in(command) if each.is_http)
    is_deep = _DEEP_HEALTH.search(path) or (field.name == "livenessProbe" and path.endswith("/actuator/health"))
    targets = (_called_service(field, command), *hosts, path if is_deep else "")
    if not (target := next((each for each in targets if each and each not in (*LOOPBACK, "0.0.0.0")), "")):
        return None
    return localized(
        "the {field} of container {name} calls {target}, so an outage elsewhere may make it fail in all Pods at once",
        field=field.name, name=field.container_name, target=target,
    )


def long_pre_stop(field: UsedField) -> Remark:
    """Notes a preStop hook that sleeps for the whole grace period."""
    seconds = int(hook_sleep_s(field.container, "preStop"))
    grace_s = field.owner.pod.get("terminationGracePeriodSeconds", DEFAULT_GRACE_S)
    if not seconds or seconds < grace_s:
        return None
    return localized(
        "the preStop hook of container {name} sleeps for {seconds} s but the grace period is {grace} s, so the "
        "program may be killed before it has shut down",
        name=field.container_name, seconds=seconds, grace=grace_s,
    )


def unusual_grace_period(field: UsedField) -> Remark:
    """Notes a grace period that cuts off requests, or that can outlast a node upgrade."""
    if field.value > LONGEST_GRACE_S:
        return localized(
            "terminationGracePeriodSeconds is {seconds}; if the program takes that long to stop, a node upgrade may "
            "time out or kill it",
            seconds=field.value,
        )
    has_claims = dig(field.owner.document, "spec", "volumeClaimTemplates")
    if field.value < SHORTEST_GRACE_S and (has_claims or field.input.services_of(field.owner)):
        return localized(
            "terminationGracePeriodSeconds is only {seconds}, so requests and writes in progress may be cut off",
            seconds=field.value,
        )
    return None


def shell_as_first_process(field: UsedField) -> Remark:
    """Notes a server that a script starts without exec. Most shells do use exec for a single command."""
    command = command_of(field.container)
    programs = _programs_in(command)
    if len(programs) < 2 or all(map(_HARMLESS.fullmatch, programs)):
        return None
    is_served = any("ports" in each["spec"] for each in field.input.services_of(field.owner))
    is_server = is_served and ("ports" in field.container or len(field.owner.running) == 1)
    hook = dig(field.container, "lifecycle", "preStop", "exec", "command")
    if not is_server or re.search(r"\b(?:exec|trap) ", _script_in(command)) or (hook and not _is_harmless(hook)):
        return None
    return localized(
        "the command of container {name} is a shell script without exec, so the program may never receive SIGTERM "
        "and be killed with its connections open",
        name=field.container_name,
    )


def sidecar_stops_first(field: UsedField) -> Remark:
    """Notes a container without a preStop hook beside one that has a hook, and singles out one that is needed."""
    delayed = [each for each in field.parent["containers"] if dig(each, "lifecycle", "preStop")]
    if not delayed or dig(field.container, "lifecycle", "preStop"):
        return None
    own_ports = [each.get("containerPort") for each in field.container.get("ports", ())]
    for server in delayed:
        called = (each.port for each in addresses_in(settings_of(server)) if each.host in LOOPBACK)
        if _PROXY.search(program_of(field.container)) or any(port in own_ports for port in called):
            return localized(
                "container {name} has no preStop hook, so it may stop while container {server} still needs it",
                name=field.container_name, server=server.get("name", ""),
            )
    return RoutineRemark(localized(
        "During its preStop hook, a server is assumed not to need the sidecars that have already stopped.",
    ))


def active_deadline(field: UsedField) -> Remark:
    """Notes a deadline, which may expire after the simulation has ended."""
    return localized(
        "activeDeadlineSeconds stops the Pod for good after {seconds} s, even if nothing fails", seconds=field.value,
    )
