"""CEL's variable ``authorizer``, which asks the server's authorizers in their configured order.

An expression cannot wait, but a webhook takes time. So a new question interrupts the expression; ``evaluate`` gets the
answer and starts the expression again.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes, AuthorizationDecision
from orrery.apiserver.authorization.selectors import of_review
from orrery.apiserver.identity import ACCOUNT_PREFIX, User, account_groups
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.cel import CelError, program

Answers = dict[Attributes, AuthorizationDecision]

_SELECTORS = ("fieldSelector", "labelSelector")


class _Unanswered(Exception):
    """An expression needs a decision that has not been made yet."""

    def __init__(self, authorizer: Authorizer, question: Attributes, answers: Answers) -> None:
        self._authorizer, self._question, self._answers = authorizer, question, answers

    async def ask(self) -> None:
        self._answers[self._question] = await self._authorizer.decide(self._question)


async def evaluate(expression: object, names: Mapping[str, Any]) -> Any:
    """The value of an expression that may use ``authorizer``. Raises CelError."""
    compiled = program(str(expression))
    while True:  # the cost limit allows only two questions
        try:
            return compiled.evaluate(names)
        except _Unanswered as missing:
            await missing.ask()


class CelAuthorizer:
    """A question that is being built, as in ``authorizer.group('apps').resource('deployments').check('create')``."""

    cel_type = "kubernetes.authorization.Authorizer"

    def __init__(self, authorizer: Authorizer, info: RequestInfo, user: User, answers: Answers, **asked: str) -> None:
        self._authorizer = authorizer
        self._info = info
        self._user = user
        self._answers = answers
        self._asked = asked

    def select(self, name: str) -> CelAuthorizer:
        """``authorizer.requestResource``."""
        if name != "requestResource":
            raise CelError(f"no such key: {name}")
        info = self._info
        return self.asking(group=info.group, resource=info.plural, subresource=info.subresource,
                           namespace=info.namespace, name=info.name)

    def asking(self, **more: str) -> CelAuthorizer:
        """The same question with more details."""
        if not all(isinstance(text, str) for text in more.values()):
            raise CelError("no such overload")
        for part in ("path", "resource"):
            if part in more and not more[part].strip():
                raise CelError(f"{part} must not be empty")
        return CelAuthorizer(self._authorizer, self._info, self._user, self._answers, **{**self._asked, **more})

    def check(self, verb: str) -> Check:
        """What the authorizers say."""
        asked = self._asked
        if "path" in asked:
            info = RequestInfo(verb, asked["path"])
        else:
            subresource, namespace, name = (asked.get(part, "") for part in ("subresource", "namespace", "name"))
            kind = asked.get("group", ""), asked.get("resource", "")
            info = RequestInfo(verb, "", None, subresource, namespace, name, unserved=kind)
        selectors, _ = of_review({part: {"rawSelector": asked.get(part)} for part in _SELECTORS})
        question = Attributes(self._user, info, selectors)
        if question not in self._answers:
            raise _Unanswered(self._authorizer, question, self._answers)
        return Check(self._answers[question])

    def account(self, namespace: str, name: str) -> CelAuthorizer:
        """The same questions about a ServiceAccount."""
        user = User(f"{ACCOUNT_PREFIX}{namespace}:{name}", account_groups(namespace))
        return CelAuthorizer(self._authorizer, self._info, user, self._answers, **self._asked)

    cel_methods: ClassVar = {
        "group": lambda self, text: self.asking(group=text),
        "resource": lambda self, text: self.asking(resource=text),
        "subresource": lambda self, text: self.asking(subresource=text),
        "namespace": lambda self, text: self.asking(namespace=text),
        "name": lambda self, text: self.asking(name=text),
        "fieldSelector": lambda self, text: self.asking(fieldSelector=text),
        "labelSelector": lambda self, text: self.asking(labelSelector=text),
        "path": lambda self, text: self.asking(path=text),
        "serviceAccount": lambda self, namespace, name: self.account(namespace, name),
        "check": lambda self, verb: self.check(verb),
    }


class Check:
    """The authorizers' answer."""

    cel_type = "kubernetes.authorization.Decision"

    def __init__(self, decision: AuthorizationDecision) -> None:
        self.decision = decision

    cel_methods: ClassVar = {
        "allowed": lambda self: bool(self.decision.allowed),
        "reason": lambda self: self.decision.reason,
        "errored": lambda self: bool(self.decision.error),
        "error": lambda self: self.decision.error,
    }
