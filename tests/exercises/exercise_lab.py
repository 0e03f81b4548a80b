"""A small exercise with a goal of each kind, and a student who types."""

from orrery.kernel import SECOND
from orrery.teaching.exercises.checking import play, play_ways, wrong_expressions
from orrery.teaching.lessons.format import LessonAction
from orrery.teaching.lessons.reading import read

TEXT = """
format: exercise/1
id: shop
title: Open the shop
task: Visitors of ${{ saved.app }} get no answer.
vary: {app: [shop, mall, store]}
start:
  cluster: small
  do:
    - run: >-
        kubectl create deployment ${{ saved.app }} --image=nginx:1.27;
        kubectl expose deployment ${{ saved.app }} --port=80
    - run: >-
        kubectl run visitor --image=busybox --overrides='{"spec":{"nodeName":"cp-1"}}'
        -- sh -c 'while true; do wget -qT 1 -O /dev/null ${{ saved.app }}; sleep 1; done'
    - wait: traffic.visitor.working
problem:
  - scale: {name: "${{ saved.app }}", replicas: 0}
  - wait: traffic.visitor.blocked
goals:
  - {id: serves, text: Requests succeed, check: traffic.visitor.working, holds: 5s, points: 2}
  - id: survives
    text: A worker may fail
    needs: [serves]
    each: "['worker-1', 'worker-2']"
    after: [{fault: crash-host, host: "${{ saved.each }}"}]
    check: apps[saved.app].running > 0
    found: "without ${{ saved.each }}: ${{ apps[saved.app].running }} Pods"
never:
  - {check: "!nodes['worker-2'].ready", text: worker-2 stays Ready}
hints:
  - {when: "apps[saved.app].ready == 0", text: Count the Pods.}
  - {when: "apps[saved.app].ready == 1", text: One is too few.}
solutions: [[run: "kubectl scale deployment ${{ saved.app }} --replicas=2"]]
cheats: [[run: "kubectl scale deployment ${{ saved.app }} --replicas=1"], [{fault: heal-all}]]
within: 30s
debrief: Replicas.
"""
SOLUTION = "kubectl scale deployment ${{ saved.app }} --replicas=2"


def exercise(*replacements):
    text = TEXT
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    return next(iter(read(text).lesson.exercises.values()))


def types(run, *lines, then_s=20):
    play(run, tuple(LessonAction(run=line) for line in lines), "typed", then_s * SECOND)


def mistakes_in(exercise, seed, only=""):
    """Names are checked only if all ways are tried."""
    played = play_ways(exercise, seed, only)
    return [*played.mistakes, *wrong_expressions(exercise, [] if only else [played])]


def states(run):
    return {goal.id: goal.state for goal in run.attempt.record().goals}
