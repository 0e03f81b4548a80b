"""Certificates: who signed whom, the way of a signing request, and validity against the clock."""

import base64
from collections.abc import Iterator, Mapping
from itertools import pairwise
from typing import Any

from orrery.cluster import pki, pki_files
from orrery.kernel import SECOND, localized
from orrery.machinery.kinds.certificatesigningrequests import has_condition, request_of
from orrery.machinery.objects import dig
from orrery.machinery.pki.handshake import readable
from orrery.machinery.pki.x509 import X509Certificate
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS
from orrery.node.events import ClientCertificateLoaded
from orrery.records.figures import Arrow, Bar, Bars, Border, Box, Figure, Graph, Pin, Stretch
from orrery.teaching.pictures import shared_words
from orrery.teaching.pictures.picture import Asked, NothingToDraw, Picture, PictureRun, figure
from orrery.teaching.pictures.security.signed import authority_box, authority_tone, subject_lines, time_left
from orrery.teaching.pictures.things import shortened

MOST_KUBELETS = 4
MOST_SUBJECTS = 12
_NOW = shared_words.NOW


def _draw(run: PictureRun, asked: Asked) -> Figure:
    """Subjects: "csr:NAME" for a signing request; "kubelet:NODE" or "host:NAME" for the validity of their
    certificates; otherwise who signed whom, for the subjects "authority:NAME" or for all."""
    if name := asked.one("csr"):
        stored = run.projections.objects.get(CERTIFICATESIGNINGREQUESTS, "", name)
        if stored is None:
            raise NothingToDraw(
                localized("There is no such signing request. Choose another one.")
            )
        return _signing(run, stored.document)
    if nodes := asked.all("kubelet"):
        return figure(_of_kubelets(run, nodes[:MOST_KUBELETS]))
    host = asked.one("host") or run.cluster.config.control_planes[0].name
    files = _files(run, host)
    if not files:
        raise NothingToDraw(localized("This host has no control plane certificates. Choose another host."))
    return figure(_validity(run, files) if asked.one("host") else _tree(run, files, asked.all("authority")))


def _run_ns(run: PictureRun, unix_s: int) -> int:
    return (unix_s - run.kernel.epoch_s) * SECOND


def _files(run: PictureRun, name: str) -> dict[str, X509Certificate]:
    """The certificates in a host's /etc/kubernetes/pki, without those of authorities."""
    host, config = run.kernel.hosts.get(name), run.cluster.config
    if host is None:
        return {}
    paths = pki_files.paths(config, host)
    found = {
        file.removesuffix(".crt"): readable(pki_files.current(config, host, file))
        for file in pki.FILES if f"{pki.DIRECTORY}/{file}" in paths
    }
    return {file: shown for file, shown in found.items() if shown and not shown.is_authority}


def _loaded(run: PictureRun) -> dict[str, list[ClientCertificateLoaded]]:
    """The certificates that each node's kubelet has used, the oldest first."""
    found: dict[str, dict[int, ClientCertificateLoaded]] = {}
    for event in run.projections.recent.of(ClientCertificateLoaded):
        found.setdefault(event.source.partition("/")[0], {}).setdefault(event.expires_ns // SECOND, event)
    return {node: list(events.values()) for node, events in found.items()}


def _tree(run: PictureRun, files: Mapping[str, X509Certificate], only: list[str]) -> Graph:
    now_ns = run.kernel.now_ns
    signed: dict[str, list[Box]] = {pki.KUBERNETES_CA: []}
    for file, shown in files.items():
        expired = _run_ns(run, shown.not_after_s) < now_ns
        signed.setdefault(shown.issuer, []).append(Box(
            id=file, title=file, symbol="certificate", tone="bad" if expired else authority_tone(shown.issuer),
            state=shared_words.EXPIRED if expired else "",
        ))
    if kubelets := _loaded(run):
        count = sum(events[-1].expires_ns < now_ns for events in kubelets.values())
        signed[pki.KUBERNETES_CA].append(Box(
            id="kubelets", title=f"kubelet ×{len(kubelets)}", symbol="certificate", stack=len(kubelets),
            tone="bad" if count else authority_tone(pki.KUBERNETES_CA),
            state=localized("{count} expired", count=count) if count else "",
        ))
    names = [name for name in signed if name in only] or list(signed)
    authorities = tuple(map(authority_box, names))
    groups = tuple(
        Border(id=f"signed by {name}", title="", items=tuple(signed[name]), per_row=2, tone=authority_tone(name))
        for name in names
    )
    return Graph(columns=(authorities, groups), arrows=tuple(
        Arrow(source=box.id, target=group.id, label=localized("signed"), tone=box.tone)
        for box, group in zip(authorities, groups, strict=True)
    ))


def _validity(run: PictureRun, files: Mapping[str, X509Certificate]) -> Bars:
    now_ns = run.kernel.now_ns
    spans = {file: (_run_ns(run, shown.not_before_s), _run_ns(run, shown.not_after_s)) for file, shown in files.items()}
    rows = tuple(
        Bar(title=file, result=time_left(now_ns, end_ns), stretches=(Stretch(
            start=start_ns / SECOND, end=end_ns / SECOND, label=localized("valid"),
            tone=authority_tone(files[file].issuer),
        ),))
        for file, (start_ns, end_ns) in spans.items()
    )
    instants = [now_ns, *(instant for span in spans.values() for instant in span)]
    return Bars(
        rows=rows, low=min(instants) / SECOND, high=max(instants) / SECOND,
        rules=(Pin(at=now_ns / SECOND, label=_NOW, symbol="clock"),),
    )


def _of_kubelets(run: PictureRun, nodes: list[str]) -> Bars:
    """The last two certificates of each, from when it began to use them. The axis ends soon after the first expires."""
    now_ns, loaded = run.kernel.now_ns, _loaded(run)
    events = [(node, event) for node in nodes for event in loaded.get(node, [])[-2:]]
    if not events:
        raise NothingToDraw(localized("This kubelet has no client certificate. Choose another kubelet."))
    low_ns = min(event.time_ns for _, event in events)
    high_ns = low_ns + (max(now_ns, min(event.expires_ns for _, event in events)) - low_ns) * 3 // 2
    rows = []
    for node, event in events:
        replaced, expires = event is not loaded[node][-1], event.expires_ns <= high_ns
        label = localized("new certificate") if event.renewed else shared_words.CERTIFICATE
        rows.append(
            Bar(
                title=shortened(node, 24),
                kind="kubelet",
                result=time_left(now_ns, event.expires_ns),
                address=f"component:{event.source}",
                stretches=(
                    Stretch(
                        start=event.time_ns / SECOND,
                        end=min(event.expires_ns, high_ns) / SECOND,
                        hollow=replaced,
                        label=shared_words.REPLACED if replaced else label,
                        tone="unknown" if replaced else "ok" if event.renewed else "blue",
                    ),
                ),
                pins=(Pin(at=event.expires_ns / SECOND, label=localized("expires"), tone="bad"),)
                if expires
                else (),
            )
        )
    now = Pin(at=now_ns / SECOND, label=_NOW, symbol="clock")
    return Bars(rows=tuple(rows), low=low_ns / SECOND, high=high_ns / SECOND, rules=(now,))


def _signing(run: PictureRun, request: Mapping[str, Any]) -> Figure:
    subject = request_of(request).subject
    names = subject_lines(subject.common_name, subject.organizations)
    issued = readable(base64.b64decode(dig(request, "status", "certificate") or "").decode("ascii", "replace"))
    asking = Box(
        id="request", title=localized("Signing request"), symbol="file", lines=names, tone="orange"
    )
    approval: dict[str, Any] = {"state": "Pending", "tone": "wait"}
    if has_condition(request, "Denied"):
        approval = {"state": "Denied", "tone": "bad"}
    elif has_condition(request, "Approved"):
        approval = {"state": "Approved", "tone": "ok"}
    approver = Box(id="approval", title=localized("Approval"), symbol="person", **approval)
    title = localized("Certificate")
    if issued is None:
        failed = has_condition(request, "Failed")
        signer = Box(
            id="signer", title=localized("Signature"), symbol="shield", faint=not failed,
            tone="bad" if failed else "plain", state="Failed" if failed else "",
        )
        certificate = Box(id="certificate", title=title, symbol="certificate", missing=True, tone="unknown")
    else:
        signer = authority_box(issued.issuer)
        certificate = Box(id="certificate", title=title, symbol="certificate", lines=names, tone="ok")
    boxes = (asking, approver, signer, certificate)
    graph = Graph(columns=tuple((box,) for box in boxes), arrows=tuple(
        Arrow(source=before.id, target=box.id, tone="blue", refused=box.tone == "bad",
              label=localized("signs") if box is certificate else "")
        for before, box in pairwise(boxes if issued else boxes[:2])
    ))
    if issued is None:
        return figure(graph)
    return figure(graph, _validity(run, {shortened(subject.common_name, 24): issued}))


def _subjects(run: PictureRun) -> Iterator[tuple[str, str]]:
    for name in (pki.KUBERNETES_CA, pki.ETCD_CA, pki.FRONT_PROXY_CA):
        yield f"authority:{name}", localized("Signed by {name}", name=name)
    for host in run.cluster.config.control_planes:
        yield f"host:{host.name}", localized("Validity on {host}", host=host.name)
    for node in list(_loaded(run))[:MOST_SUBJECTS]:
        yield f"kubelet:{node}", localized("kubelet on {node}", node=node)
    for stored in run.projections.objects.all_of(CERTIFICATESIGNINGREQUESTS)[-MOST_SUBJECTS:]:
        yield (
            f"csr:{stored.name}",
            localized("Signing request {name}", name=shortened(stored.name, 40)),
        )


PICTURE = Picture(
    localized("Certificates"),
    localized("See which authority signed each certificate. Choose a host to see how long its certificates are valid."),
    _draw, _subjects,
)
