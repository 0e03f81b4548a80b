"""The definitions of faults as the page gets them: what `orrery.kernel.faults` says, with the texts."""

from functools import cache

from orrery.kernel import MILLISECOND
from orrery.kernel.faults import FAULTS, Argument, Fault, Operation, Share, Time
from orrery.records.actions import FaultArgument, FaultDefinition, FaultVariant
from orrery.records.texts import words
from orrery.run.words.fault_texts import FAULT_TEXTS


@cache
def fault_definitions() -> tuple[FaultDefinition, ...]:
    """Every fault, then every repair."""
    return tuple(_definition(operation) for operation in FAULTS.values())


def _definition(operation: Operation) -> FaultDefinition:
    texts = FAULT_TEXTS[operation.name]
    watch = {"": texts.watch, **texts.watch_at} if texts.watch else {}
    return FaultDefinition(
        name=operation.name,
        target=operation.target,
        arguments=tuple(_argument(argument) for argument in operation.parameters),
        undo=operation.undo if isinstance(operation, Fault) else None,
        action=words(texts.action),
        title=words(texts.title),
        sentence=words(texts.sentence),
        watch={place: words(text) for place, text in watch.items()},
        icon=texts.icon,
        needs=texts.needs,
        always=texts.always,
        variants=tuple(FaultVariant(action=words(text), arguments=given) for text, given in texts.variants),
    )


def _argument(argument: Argument) -> FaultArgument:
    least = most = None
    if isinstance(argument, Time):
        least, most = argument.least / MILLISECOND, argument.most / MILLISECOND
    elif isinstance(argument, Share):
        least, most = 0, 1
    return FaultArgument(
        name=argument.request_name, kind=argument.kind, required=argument.required, least=least, most=most,
        steps=argument.steps,
    )
