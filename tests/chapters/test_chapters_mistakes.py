"""The answers to mistakes that any step may get."""

import pytest

from orrery.teaching.chapters.usual_mistakes import answer_to


@pytest.mark.parametrize(("line", "output", "said"), [
    ("kubectl create pod a --image=nginx", "error: unknown flag: --image", "Use `kubectl run`"),
    ("kubectl run a -image=nginx", "error: unknown shorthand flag: 'm' in -mage=nginx", "Write `--image`"),
    ("kubectl run a --imgae=nginx", "error: unknown flag: --imgae", "no option `--imgae`"),
    ("kubectl exec a -- java -jar=x", "sh: java: not found", "no program called `java`"),
    ("kubectl get pods", "error: stat oops: no such file or directory", "unset KUBECONFIG"),
    ("docker run nginx", "docker: command not found", "does not use `docker`"),
    ("kubectl run A --image=nginx", 'Invalid value: "A": a lowercase RFC 1123 subdomain', "lowercase letters"),
    ("kubectl logs a", 'container "a" in pod "a" is waiting to start: ContainerCreating', "had not started yet"),
    ("kubectl create cronjob", "error: exactly one NAME is required, got 0", "is missing"),
])
def test_a_failed_command_is_answered_by_its_cause(line, output, said):
    assert said in answer_to(line, 1, output).en
    assert answer_to(line, 0, output) is None
