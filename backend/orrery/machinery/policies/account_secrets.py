"""Tokens of ServiceAccounts in Secrets: they never expire, and end when the Secret is deleted."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, annotations_of, name_of, namespace_of, uid_of
from orrery.machinery.pki import tokens
from orrery.machinery.pki.p256 import PrivateKey, key_from

TYPE = "kubernetes.io/service-account-token"
ISSUER = "kubernetes/serviceaccount"
ACCOUNT, ACCOUNT_UID = "kubernetes.io/service-account.name", "kubernetes.io/service-account.uid"
_CLAIM = "kubernetes.io/serviceaccount"


def signing_key(seed: int) -> PrivateKey:
    """The key for all tokens of a run's ServiceAccounts: ``sa.key`` on the control planes."""
    return key_from(seed, "sa.key")


def filled(secret: Mapping[str, Any], account: Mapping[str, Any], key: PrivateKey, authority: str) -> Document:
    """The Secret with the account's token, the cluster's authority and the namespace."""
    claims = {
        "iss": ISSUER, "sub": f"system:serviceaccount:{namespace_of(account)}:{name_of(account)}",
        f"{_CLAIM}/namespace": namespace_of(account), f"{_CLAIM}/secret.name": name_of(secret),
        f"{_CLAIM}/service-account.name": name_of(account), f"{_CLAIM}/service-account.uid": uid_of(account),
    }
    values = {"ca.crt": authority, "namespace": namespace_of(secret), "token": tokens.signed(claims, key)}
    data = {name: base64.b64encode(text.encode()).decode() for name, text in values.items()}
    annotations = {**annotations_of(secret), ACCOUNT_UID: uid_of(account)}
    return {
        **secret, "metadata": {**secret["metadata"], "annotations": annotations},
        "data": {**(secret.get("data") or {}), **data},
    }


def references(claims: Mapping[str, Any]) -> tuple[str, Document, str]:
    """(namespace, account, secret) that such a token names."""
    account = {part: claims.get(f"{_CLAIM}/service-account.{part}") for part in ("name", "uid")}
    return str(claims.get(f"{_CLAIM}/namespace")), account, str(claims.get(f"{_CLAIM}/secret.name"))
