"""openssl: keys, requests for certificates, and what is in a certificate. All keys are of the curve P-256."""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Awaitable, Callable

from orrery.kernel import SECOND
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.pki import der, p256, x509
from orrery.machinery.pki.authority import subject_for
from orrery.machinery.portable import utc_time
from orrery.terminal.command import Invocation
from orrery.terminal.context import InputError, ShellState
from orrery.terminal.tools.openssl_config import (
    DEFAULT_SECTION,
    CertificateExtensions,
    OpensslSections,
    extensions_in,
    read_sections,
    section_of,
)
from orrery.userland.options import OptionSyntax, ParsedOptions, UsageError

VERBS = {
    "genrsa": OptionSyntax("-out=", diagnostics="-verbose"),
    "genpkey": OptionSyntax("-out= -algorithm= -pkeyopt=", harmless="-quiet", diagnostics="-verbose"),
    "ecparam": OptionSyntax("-out= -name= -genkey", harmless="-noout"),
    "req": OptionSyntax("-in= -out= -noout -subject -text -verify"),
    "req -new": OptionSyntax(
        "-new -newkey= -x509 -key= -keyout= -out= -subj= -addext= -days= -config=",
        harmless="-nodes -noenc -sha256 -batch -utf8", diagnostics="-verbose -text",
    ),
    "x509": OptionSyntax(
        "-in= -out= -noout -text -serial -issuer -subject -dates -startdate -enddate -ext= -pubkey -fingerprint "
        "-sha256 -checkend="
    ),
    "x509 -req": OptionSyntax(
        "-req -in= -out= -CA= -CAkey= -signkey= -days= -extfile= -extensions=", harmless="-CAcreateserial -sha256"
    ),
    "rand": OptionSyntax("-hex -base64 -out="),
    "verify": OptionSyntax("-CAfile=", harmless="-verbose"), "dgst": OptionSyntax(harmless="-sha256 -hex"),
    **dict.fromkeys(("pkey", "rsa", "ec"), OptionSyntax("-in= -out= -pubin -pubout -outform=")),
}
_MODES = {"-new": " -new", "-newkey": " -new", "-x509": " -new", "-req": " -req"}
_DAY_S = 24 * 3600
_PURPOSES = {x509.SERVER_AUTH: "TLS Web Server Authentication", x509.CLIENT_AUTH: "TLS Web Client Authentication"}
_ASKED = {  # the fields of a subject
    "C": "Country Name (2 letter code)", "ST": "State or Province Name (full name)", "L": "Locality Name (eg, city)",
    "O": "Organization Name (eg, company)", "OU": "Organizational Unit Name (eg, section)",
    "CN": "Common Name (e.g. server FQDN or YOUR name)", "emailAddress": "Email Address",
}
_HOST = re.compile(r"(?:DNS|IP):\s*([\w.*:-]{1,253})", re.ASCII)  # in subjectAltName=...


async def _genkey(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
    if options.command == "ecparam" and "genkey" not in options:
        raise UsageError("ecparam without -genkey is not simulated")
    _new_key(shell, invocation, options, options.last("out"))


def _new_key(shell: ShellState, invocation: Invocation, options: ParsedOptions, path: str) -> p256.PrivateKey:
    asked = " ".join(value for name in ("algorithm", "pkeyopt", "name", "newkey") for value in options.all(name))
    if not re.search("prime256v1|secp256r1|P-256", asked):
        invocation.stderr("-- this kind of key is not simulated: the new key uses the P-256 curve --\n")
    key = p256.key_from("openssl", invocation.process.random.hex(64))
    _put(shell, invocation, path, x509.pem(x509.PRIVATE_KEY, x509.private_key_der(key)))
    return key


async def _req(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
    if any(name in options for name in ("new", "newkey", "x509")):
        _put(shell, invocation, options.last("out"), await _new_request(shell, invocation, options))
        return
    text = await _input(shell, invocation, options)
    asked = x509.read_request(x509.from_pem(x509.REQUEST, text))
    if "verify" in options and not asked.is_valid:
        raise InputError("Certificate request self-signature verify failure")
    lines = "Certificate request self-signature verify OK\n" * ("verify" in options)
    if "text" in options:
        lines += "Certificate Request:\n    Data:\n        Version: 1 (0x0)\n"
        lines += f"        Subject: {_shown(asked.subject)}\n"
    lines += f"subject={_shown(asked.subject)}\n" * ("subject" in options)
    _put(shell, invocation, options.last("out"), lines + ("" if "noout" in options else text))


async def _new_request(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> str:
    """A request; with ``-x509``, a certificate that is signed with its own key."""
    if "key" not in options and "keyout" not in options:
        raise UsageError("specify the key: openssl req -new -key FILE -subj /CN=USER/O=GROUP")
    if not all(extension.startswith("subjectAltName") for extension in options.all("addext")):
        raise UsageError("extensions other than subjectAltName are not simulated")
    sections = read_sections(_text(shell, options.last("config")) if "config" in options else "")
    written = options.last("subj") or _configured_subject(sections)
    named = _subject(invocation, written or await _asked_subject(invocation, "x509" not in options))
    section = sections.get("req", {}).get("x509_extensions" if "x509" in options else "req_extensions")
    wanted = _wanted(invocation, sections, section) if section else CertificateExtensions()
    hosts = [*wanted.hosts, *_HOST.findall(",".join(options.all("addext")))]
    subject = subject_for(named.common_name, hosts, named.organizations)
    if "key" in options:
        key = x509.read_private_key(_text(shell, options.last("key")))
    else:
        key = _new_key(shell, invocation, options, options.last("keyout"))
    if "x509" not in options:
        if wanted.purposes or wanted.is_authority:
            invocation.stderr("-- subjectAltName is the only request extension that is simulated --\n")
        return x509.pem(x509.REQUEST, x509.request(subject, key))
    begin_s, end_s = _validity(shell, options)
    return x509.pem(x509.CERTIFICATE, x509.issue(
        subject, key.public.der, subject.common_name, key, not_before_s=begin_s, not_after_s=end_s,
        purposes=wanted.purposes, is_authority=wanted.is_authority or not section,
    ))


def _configured_subject(sections: OpensslSections) -> str:
    """The subject of a configuration with ``prompt = no``, as ``-subj`` has it."""
    settings = sections.get("req", {})
    if settings.get("prompt") != "no":
        return ""
    fields = section_of(sections, settings.get("distinguished_name", "distinguished_name"))
    return "".join(f"/{name.rpartition('.')[2]}={value}" for name, value in fields.items())


def _wanted(invocation: Invocation, sections: OpensslSections, section: str) -> CertificateExtensions:
    wanted = extensions_in(sections, section)
    if wanted.left_out:
        invocation.stderr(f"-- {', '.join(wanted.left_out)}: not simulated, ignored --\n")
    return wanted


async def _asked_subject(invocation: Invocation, is_request: bool) -> str:
    """Asks for each field, and gives them as ``-subj`` has them."""
    if invocation.stdin is None and invocation.keyboard is None:
        return ""
    answers = []
    extras = {"password": "A challenge password", "company": "An optional company name"} if is_request else {}
    for name, question in {**_ASKED, **extras}.items():
        invocation.stderr(f"{question} []:")
        keyboard = invocation.keyboard if invocation.stdin is None else None
        line = await keyboard.next_typed() if keyboard else invocation.stdin and await invocation.stdin.line()
        if not isinstance(line, str):
            raise InputError(
                "\nError making certificate request: the input has ended; use -subj /CN=jane to skip the prompts"
            )
        if line.strip() not in ("", ".") and name in extras:
            raise UsageError("extra attributes are not simulated: leave them empty")
        answers += [f"/{name}={line.strip()}"] * (line.strip() not in ("", "."))
    return "".join(answers)


def _validity(shell: ShellState, options: ParsedOptions) -> tuple[int, int]:
    """From now until the end of ``-days``, in Unix seconds."""
    days, now_s = options.last("days", "30"), shell.host.wall_ns() // SECOND
    if not is_decimal(days) or len(days) > 5:
        raise UsageError("specify the number of days, up to 99999: -days 30")
    return now_s, now_s + int(days) * _DAY_S


async def _x509(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> int:
    text = await _input(shell, invocation, options)
    if "req" in options:
        _put(shell, invocation, options.last("out"), _signed(shell, invocation, text, options))
        return 0
    found = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, text))
    shown = {
        "serial": f"serial={found.serial:X}", "issuer": f"issuer=CN={found.issuer}",
        "startdate": f"notBefore={_date(found.not_before_s)}", "enddate": f"notAfter={_date(found.not_after_s)}",
        "subject": f"subject={_shown(found.subject)}",
    }
    lines = [line for name, line in shown.items() if name in options or (name.endswith("date") and "dates" in options)]
    algorithm = "sha256" if "sha256" in options else "SHA1"
    if "fingerprint" in options:
        lines.append(f"{algorithm} Fingerprint={hashlib.new(algorithm.lower(), found.data).digest().hex(':').upper()}")
    if "pubkey" in options:
        lines += x509.pem(x509.PUBLIC_KEY, found.key).splitlines()
    if "checkend" in options:
        expires = found.not_after_s <= shell.host.wall_ns() // SECOND + options.number("checkend", 0)
        lines.append(f"Certificate will {'' if expires else 'not '}expire")
        _put(shell, invocation, options.last("out"), "".join(f"{line}\n" for line in lines))
        return int(expires)
    extensions = _extensions(found)
    lines += [line for name in options.last("ext").split(",") for line in extensions.get(name, ())]
    if "text" in options:
        lines += [*_described(found), *(f"            {line}" for each in extensions.values() for line in each)]
    printed = "".join(f"{line}\n" for line in lines) + ("" if "noout" in options else text)
    _put(shell, invocation, options.last("out"), printed)
    return 0


async def _verify(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> int:
    if "CAfile" not in options or not options.rest:
        raise UsageError("specify the CA and the certificate: openssl verify -CAfile ca.crt FILE")
    blocks = x509.pem_blocks(_text(shell, options.last("CAfile")))
    keys = [x509.read_certificate(each.data).key for each in blocks if each.kind == x509.CERTIFICATE]
    path, now_s = options.rest[0], shell.host.wall_ns() // SECOND
    found = x509.certificate_in(_text(shell, path))
    problems = (
        (20, "unable to get local issuer certificate", not any(x509.is_issued_with(found.data, key) for key in keys)),
        (9, "certificate is not yet valid", now_s < found.not_before_s),
        (10, "certificate has expired", now_s > found.not_after_s),
    )
    for number, text, is_true in problems:
        if is_true:
            invocation.stderr(f"{_shown(found.subject)}\nerror {number} at 0 depth lookup: {text}\n"
                              f"error {path}: verification failed\n")
            return 2
    invocation.stdout(f"{path}: OK\n")
    return 0


async def _public_key(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
    form = options.last("outform", "pem").lower()
    if ("pubin" not in options and "pubout" not in options) or form not in ("pem", "der"):
        raise UsageError("only public keys are simulated: -pubin or -pubout, with -outform PEM or DER")
    text = await _input(shell, invocation, options)
    key = x509.from_pem(x509.PUBLIC_KEY, text) if "pubin" in options else x509.read_private_key(text).public.der
    _put(shell, invocation, options.last("out"), text_of(key) if form == "der" else x509.pem(x509.PUBLIC_KEY, key))


async def _dgst(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
    path = "".join(options.rest)
    text = _text(shell, path) if path else await _input(shell, invocation, options)
    invocation.stdout(f"SHA2-256({path or 'stdin'})= {hashlib.sha256(bytes_of(text)).hexdigest()}\n")


def _signed(shell: ShellState, invocation: Invocation, text: str, options: ParsedOptions) -> str:
    """The certificate for a request; with ``-signkey``, one for that key, signed with itself."""
    if "signkey" in options and "CA" in options:
        raise InputError("Cannot use both -key/-signkey and -CA option")
    if "signkey" not in options and ("CA" not in options or "CAkey" not in options):
        raise UsageError("specify the CA: openssl x509 -req -in FILE -CA FILE -CAkey FILE -days 30")
    asked = x509.read_request(x509.from_pem(x509.REQUEST, text))
    subject, wanted = asked.subject, CertificateExtensions()
    if "extfile" in options:
        sections = read_sections(_text(shell, options.last("extfile")))
        section = options.last("extensions") or sections[DEFAULT_SECTION].get("extensions", DEFAULT_SECTION)
        wanted = _wanted(invocation, sections, section)
        subject = subject_for(subject.common_name, wanted.hosts, subject.organizations)
    elif "extensions" in options:
        invocation.stderr("Warning: ignoring -extensions option without -extfile\n")
    key = x509.read_private_key(_text(shell, options.last("signkey") or options.last("CAkey")))
    public, issuer = key.public.der, subject.common_name
    if "CA" in options:
        authority = x509.certificate_in(_text(shell, options.last("CA")))
        if key.public.der != authority.key:
            raise InputError("CA certificate and CA private key do not match")
        public, issuer = asked.key, authority.subject.common_name
    begin_s, end_s = _validity(shell, options)
    return x509.pem(x509.CERTIFICATE, x509.issue(
        subject, public, issuer, key, not_before_s=begin_s, not_after_s=end_s, purposes=wanted.purposes,
        is_authority=wanted.is_authority,
    ))


def _described(found: x509.X509Certificate) -> list[str]:
    return [
        "Certificate:", "    Data:", "        Version: 3 (0x2)",
        f"        Serial Number: {found.serial} (0x{found.serial:x})", "        Signature Algorithm: ecdsa-with-SHA256",
        f"        Issuer: CN={found.issuer}", "        Validity",
        f"            Not Before: {_date(found.not_before_s)}", f"            Not After : {_date(found.not_after_s)}",
        f"        Subject: {_shown(found.subject)}", "        X509v3 extensions:",
    ]


def _extensions(found: x509.X509Certificate) -> dict[str, tuple[str, str]]:
    """The lines of each, by its name for ``-ext``."""
    subject = found.subject
    names = [*(f"DNS:{name}" for name in subject.dns_names), *(f"IP Address:{ip}" for ip in subject.addresses)]
    signs = ["Certificate Sign"] if found.is_authority and found.key_uses else []
    known = {
        "keyUsage": ("Key Usage: critical", [*map(str.title, found.key_uses), *signs]),
        "extendedKeyUsage": ("Extended Key Usage:", [_PURPOSES[purpose] for purpose in found.purposes]),
        "basicConstraints": ("Basic Constraints: critical", [f"CA:{str(found.is_authority).upper()}"]),
        "subjectAltName": ("Subject Alternative Name:", names),
    }
    return {name: (f"X509v3 {title}", f"    {', '.join(items)}") for name, (title, items) in known.items() if items}


async def _rand(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> None:
    size = "".join(options.rest)
    if ("hex" in options) == ("base64" in options):
        raise UsageError("raw bytes are not simulated: use -hex or -base64")
    if not is_decimal(size) or len(size) > 4 or not 0 < int(size) <= 4096:
        raise UsageError("specify the number of bytes, up to 4096: openssl rand -hex 16")
    data = bytes.fromhex(invocation.process.random.hex(2 * int(size)))
    text = base64.b64encode(data).decode() if "base64" in options else data.hex()
    _put(shell, invocation, options.last("out"), f"{text}\n")


async def _input(shell: ShellState, invocation: Invocation, options: ParsedOptions) -> str:
    """The file of ``-in``, or what is piped in."""
    if "in" in options or invocation.stdin is None:
        return _text(shell, options.last("in"))
    pieces = []
    while (piece := await invocation.stdin.piece()) is not None:
        pieces.append(piece)
    return "".join(pieces)


def _text(shell: ShellState, path: str) -> str:
    text = shell.files.text(path) if path else None
    if text is None:
        raise InputError(f"Can't open \"{path}\" for reading, No such file or directory")
    return text


def _put(shell: ShellState, invocation: Invocation, path: str, text: str) -> None:
    if path in ("", "-", "/dev/stdout"):
        invocation.stdout(text)
        return
    try:
        shell.files.write(path, text)
    except OSError as error:
        raise InputError(f"Can't open \"{path}\" for writing, {error}") from None


def _subject(invocation: Invocation, text: str) -> x509.CertificateSubject:
    """Parses a subject such as ``/CN=jane/O=developers``."""
    pairs = [part.partition("=") for part in text.split("/") if part]
    if not pairs or any(name not in _ASKED for name, _, _ in pairs):
        raise UsageError("specify the user and any groups: -subj /CN=jane/O=developers")
    if others := [name for name, _, _ in pairs if name not in ("CN", "O")]:
        invocation.stderr(f"-- {', '.join(others)}: not simulated, left out; Kubernetes reads only CN and O --\n")
    names = [value for name, _, value in pairs if name == "CN"]
    return x509.CertificateSubject("".join(names[:1]), tuple(value for name, _, value in pairs if name == "O"))


def _shown(subject: x509.CertificateSubject) -> str:
    return ", ".join([*(f"O={name}" for name in subject.organizations), f"CN={subject.common_name}"])


def _date(unix_s: int) -> str:
    moment = utc_time(unix_s)
    return f"{moment:%b} {moment.day:2} {moment:%H:%M:%S %Y} GMT"


_COMMANDS: dict[str, Callable[[ShellState, Invocation, ParsedOptions], Awaitable[int | None]]] = {
    "genrsa": _genkey, "genpkey": _genkey, "ecparam": _genkey, "req": _req, "x509": _x509, "rand": _rand,
    "verify": _verify, "dgst": _dgst, "pkey": _public_key, "rsa": _public_key, "ec": _public_key,
}


async def openssl(shell: ShellState, invocation: Invocation) -> int:
    work = _COMMANDS.get("".join(invocation.arguments[:1]))
    if work is None:
        raise UsageError(f"this command is unknown or not simulated; this openssl supports {', '.join(_COMMANDS)}")
    words = [word[1:] if re.match(r"--[a-zA-Z]", word) else word for word in invocation.arguments]
    mode = next((_MODES[word] for word in words if word in _MODES), "")
    options = VERBS.get(words[0] + mode, VERBS[words[0]]).read(words)
    options.report_diagnostics(invocation.stderr, "openssl")
    options.at_most(int(words[0] in ("genrsa", "rand", "verify", "dgst")))
    try:
        return await work(shell, invocation, options) or 0
    except der.Malformed as error:
        raise InputError(f"openssl: {error}") from None
