"""A TLS handshake: what both sides agree on, the certificates that they present, and where it fails."""

from collections.abc import Iterator, Sequence

from orrery.client.events import TlsHandshake
from orrery.etcd.events import EtcdHandshake
from orrery.kernel import SECOND, localized
from orrery.machinery.pki import tls
from orrery.machinery.pki.handshake import CLIENT, NO_CERTIFICATE, SERVER
from orrery.machinery.time import parse_time
from orrery.records.figures import Arrow, Border, Box, Figure, Graph, Line
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.security.judged import user_box
from orrery.teaching.pictures.security.signed import authority_tone, time_left
from orrery.teaching.pictures.things import component_box, shortened

HandshakeEvent = TlsHandshake | EtcdHandshake
MOST_CLIENTS = 4
MOST_SUITES = 3
MOST_SUBJECTS = 30
_OWNERS = {
    CLIENT: localized("Client certificate"),
    SERVER: localized("Server certificate"),
}
_REASONS = {
    "unknown authority": localized("unknown authority"),
    "has expired": localized("not valid now"),
    NO_CERTIFICATE: localized("certificate required"),
    "is valid for": shared_words.WRONG_NAME,
    "does not match": shared_words.WRONG_NAME,
    "no cipher suite": localized("no common suite"),
    "unsupported versions": localized("no common version"),
    "does not look like a TLS": localized("not TLS"),
}


def _recent(run: PictureRun, since_ns: int = 0) -> list[HandshakeEvent]:
    recent = run.projections.recent
    events: list[HandshakeEvent] = [*recent.of(TlsHandshake, since_ns), *recent.of(EtcdHandshake, since_ns)]
    return sorted(events, key=lambda event: event.id)


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "handshake:EVENT" for the certificates of both sides, or several for those of several clients of one
    kind of server; "hello:EVENT" for the version and the cipher suite."""
    known = {str(event.id): event for event in _recent(run)}
    wanted = asked.all("hello") or asked.all("handshake")
    events = [known[name] for name in wanted if name in known] if wanted else _recent(run, asked.since_ns)[-1:]
    if not events:
        raise NothingToDraw(localized("There is no such handshake. Restart a component or type a kubectl command."))
    first = events[0]
    if isinstance(first, TlsHandshake) and (asked.all("hello") or not first.version):
        return figure(_agreement(run, first))
    return figure(_presented(run, events[:MOST_CLIENTS]))


def _fields(event: HandshakeEvent, sender: str, name: str) -> dict[str, str]:
    """The content of a message; empty if it was not sent."""
    content = next((each.content for each in event.messages if (each.sender, each.name) == (sender, name)), ())
    return {key: value for key, _, value in (line.partition(": ") for line in content)}


def _reason(event: HandshakeEvent) -> str:
    return next((text for words, text in _REASONS.items() if words in event.refused), shortened(event.refused, 48))


def _process(run: PictureRun, component: str, box_id: str) -> Box:
    host, _, name = component.partition("/")
    if name in ("etcd", "kubelet") or name.startswith("kube-"):
        return component_box(run, component, id=box_id, kind=shortened(host, 24))
    return Box(id=box_id, kind=shortened(host, 24), title=shared_words.CLIENT, symbol="person")


def _client(run: PictureRun, event: HandshakeEvent, box_id: str) -> Box:
    if isinstance(event, EtcdHandshake):
        return _process(run, event.peer, box_id)
    if event.server:
        return _process(run, event.source, box_id)
    if event.client:
        return user_box(event.client, id=box_id)
    return Box(id=box_id, title=shared_words.CLIENT, symbol="person")


def _server(run: PictureRun, event: HandshakeEvent) -> Box:
    if isinstance(event, TlsHandshake) and event.server:
        return Box(id="server", title=shortened(event.server, 28), symbol="globe")
    return _process(run, event.source, "server")


def _certificate(run: PictureRun, event: HandshakeEvent, sender: str, box_id: str, *, alone: bool) -> Box | None:
    """None if the handshake ended before this side's turn."""
    fields = _fields(event, sender, "Certificate")
    if not fields:
        return None
    if "subject" not in fields:
        title = localized("no certificate")
        return Box(
            id=box_id, title=title, symbol="certificate", missing=True, tone="bad" if event.refused else "unknown"
        )
    issuer, subject = fields["issuer"].removeprefix("CN="), fields["subject"]
    signer = localized("signed by {name}", name=shortened(issuer, 26))
    lines: tuple[Line, ...] = ()
    if alone and sender == CLIENT and "valid until" in fields:
        left = time_left(run.kernel.epoch_s * SECOND + event.time_ns, parse_time(fields["valid until"]))
        lines = (left if left.tone == "bad" else Line(text=left.text),)
    return Box(
        id=box_id, title=shortened(subject.rpartition("CN=")[2] or subject.removesuffix(", CN="), 30),
        symbol="certificate", tone=authority_tone(issuer), lines=lines, kind=_OWNERS[sender] if alone else "",
        chips=(Line(text=signer, tone=authority_tone(issuer)),),
    )


def _presented(run: PictureRun, events: Sequence[HandshakeEvent]) -> Graph:
    """Each certificate lies between the side that presents it and the side that checks it."""
    alone, server = len(events) == 1, _server(run, events[0])
    clients = tuple(_client(run, event, f"client {row}") for row, event in enumerate(events))
    certificates: list[Box] = []
    arrows: list[Arrow] = []
    for row, (event, client) in enumerate(zip(events, clients, strict=True)):
        alerts = [each.sender for each in event.messages if each.name == "Alert"]
        refuser = (alerts[0] if alerts else SERVER) if event.refused else ""
        turns = ((SERVER, server, client), (CLIENT, client, server))
        for number, (sender, owner, checker) in enumerate(turns if alone else turns[1:], 1):
            box = _certificate(run, event, sender, f"{sender} certificate {row}", alone=alone)
            if box is None:
                continue
            refused = refuser not in ("", sender)
            certificates.append(box)
            accepted = "" if box.missing else localized("accepted")
            arrows += [
                Arrow(source=owner.id, target=box.id, number=number if alone else 0, dashed=box.missing, tone="blue"),
                Arrow(source=box.id, target=checker.id, refused=refused, dashed=box.missing,
                      tone="bad" if refused else "ok", label=_reason(event) if refused else accepted),
            ]
        if not event.messages:
            arrows.append(Arrow(source=client.id, target=server.id, label=_reason(event), tone="bad", refused=True))
    trusted = _fields(events[0], SERVER, "CertificateRequest").get("certificate_authorities", "").removeprefix("CN=")
    text = localized("trusts {name}", name=shortened(trusted, 26))
    same = len({event.source for event in events}) == 1
    server = server.model_copy(
        update={
            "chips": (Line(text=text, tone=authority_tone(trusted)),) if trusted else (),
            "kind": server.kind if same else "",
        }
    )
    return Graph(columns=(clients, tuple(certificates), (server,)), arrows=tuple(arrows))


def _agreement(run: PictureRun, event: TlsHandshake) -> Graph:
    """What the client offers, what the server accepts, and what they have in common."""
    hello = _fields(event, CLIENT, "ClientHello")
    versions, suites = hello["supported_versions"].split(", "), hello["cipher_suites"].split(", ")
    is_new = tls.VERSIONS[-1] == event.version
    offered = [suite for suite in suites if (suite in tls.NEW_SUITES) == is_new]
    client = _offer(event, CLIENT, localized("Client offers"), versions, offered)
    if event.version:
        result = Box(
            id="agreed", title=event.version, symbol="lock", tone="ok", state=localized("agreed"), round=True,
        )
    else:
        result = Box(
            id="agreed", title=localized("No connection"), state=_reason(event), tone="bad", round=True
        )
    sides = [client]
    if not event.server and event.source.endswith("/kube-apiserver"):
        policy = run.cluster.config.tls
        known = tls.VERSIONS[tls.VERSIONS.index(policy.least) :][::-1]
        title = localized("API server accepts")
        sides.append(_offer(event, SERVER, title, known, tls.NEW_SUITES if is_new else policy.suites))
    arrows = tuple(
        Arrow(source=side.id, target=result.id, tone=result.tone, refused=not event.version) for side in sides
    )
    return Graph(columns=((client,), (result,), tuple(sides[1:])), arrows=arrows)


def _offer(event: TlsHandshake, side: str, title: str, versions: Sequence[str], suites: Sequence[str]) -> Border:
    shown = list(suites[:MOST_SUITES])
    if event.cipher in suites and event.cipher not in shown:
        shown[-1] = event.cipher
    lines = [
        Line(
            text=shortened(suite.removeprefix("TLS_").removeprefix("ECDHE_").replace("_WITH_", " "), 30),
            mono=True,
            tone="ok"
            if suite == event.cipher
            else "bad"
            if "cipher suite" in event.refused and side == CLIENT
            else "plain",
        )
        for suite in shown
    ]
    if len(suites) > len(shown):
        lines.append(Line(text=shared_words.AND_COUNT_MORE.filled({"count": len(suites) - len(shown)})))
    chips = tuple(Line(text=version, tone="ok" if version == event.version else "plain") for version in versions)
    return Border(id=side, title=title, tone="blue", items=(
        Box(id=f"{side} versions", title=localized("Versions"), chips=chips),
        Box(id=f"{side} suites", title=localized("Cipher suites"), chips=tuple(lines)),
    ))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for event in _recent(run)[: -MOST_SUBJECTS - 1 : -1]:
        if isinstance(event, EtcdHandshake):
            client, server = event.peer, event.source
        else:
            client, server = (event.source, event.server) if event.server else (event.client, event.source)
        is_hello = isinstance(event, TlsHandshake) and not client
        title = f"{shortened(client, 40) or '?'} → {shortened(server, 40)}"
        yield f"{'hello' if is_hello else 'handshake'}:{event.id}", f"{title} ✗" if event.refused else title


PICTURE = Picture(
    localized("TLS handshake"),
    localized("See which certificate each side of a connection presents, and where a handshake fails."),
    _draw, _subjects,
)
