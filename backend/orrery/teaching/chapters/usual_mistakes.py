"""What a failed command has done, in a beginner's words. A step's own `mistakes` come first."""

import re

from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.texts import words
from orrery.teaching.chapters import placeholders

INTERRUPTED = 130
_NO_DASHES = localized(
    "kubectl needs `--` between the Pod's name and the command that should run in the container.",
    "Pod 이름과 컨테이너에서 실행할 명령 사이에는 `--`가 필요합니다.",
)
_OF_EXEC = {
    r"kubectl: (?:command )?not found": localized(
        "There is no kubectl inside the container. Run kubectl commands at the terminal's own prompt.",
        "컨테이너 안에는 kubectl이 없습니다. kubectl 명령은 터미널의 원래 프롬프트에서 실행하세요.",
    ),
    r"([^\s']+)'?: No such file": localized(
        "The container has no file `{word}`.", "컨테이너에 `{word}` 파일이 없습니다.", word="{word}"
    ),
}
_OF_LINE = {
    r"^(docker|podman)\b": localized(
        "This course does not use `{word}`. In Kubernetes you start containers with kubectl.",
        "이 코스에서는 `{word}` 명령을 쓰지 않습니다. 쿠버네티스에서는 kubectl로 컨테이너를 시작합니다.", word="{word}",
    ),
    r"\bcreate +(?:po|pods?)\b": localized(
        "`kubectl create` cannot create a Pod from options, so nothing happened. Use `kubectl run` instead.",
        "`kubectl create`로는 옵션만으로 Pod를 만들 수 없어서 실행되지 않았습니다. Pod에는 `run` 동사를 씁니다.",
    ),
    r"^(?:(?! -- ).)* -([a-z][a-z-]{3,})=": localized(
        "The command failed because long options start with two dashes. Write `--{word}`.",
        "긴 옵션은 대시 두 개로 시작해야 해서 실행되지 않았습니다. `--{word}`처럼 쓰세요.", word="{word}",
    ),
}
_ANSWERS = {
    r"error: stat \S+: no such file": localized(
        "kubectl cannot find its configuration. If you changed `KUBECONFIG`, run `unset KUBECONFIG`.",
        "kubectl이 설정을 찾지 못했습니다. `KUBECONFIG`를 바꿨다면 `unset KUBECONFIG`를 실행하세요.",
    ),
    r"lowercase RFC 1123|DNS-1035 label": localized(
        "Nothing was created: a name can contain only lowercase letters, digits and dashes.",
        "만들어지지 않았습니다. 이름에는 영문 소문자, 숫자, 대시만 쓸 수 있습니다.",
    ),
    r"(\S+): (?:command )?not found": localized(
        "The shell has no program called `{word}`. Check the spelling.",
        "셸에 `{word}` 프로그램이 없습니다. 철자를 확인하세요.", word="{word}",
    ),
    r'unknown command "([^"]+)"': localized(
        "kubectl has no `{word}` command, so nothing changed. The verb comes first, as in `kubectl get pods`.",
        "kubectl에는 `{word}` 명령이 없어서 아무것도 바뀌지 않았습니다. `kubectl get pods`처럼 동사를 먼저 씁니다.",
        word="{word}",
    ),
    r"unknown (?:shorthand )?flag: (?:'.' in )?(\S+)": localized(
        "This command has no option `{word}`, so it did not run. Check the spelling.",
        "이 명령에는 `{word}` 옵션이 없어서 실행되지 않았습니다. 철자를 확인하세요.", word="{word}",
    ),
    r'resource type ""': localized(
        "kubectl found an empty entry in the list of kinds. Remove the space after the comma.",
        "종류 목록에 빈 단어가 있습니다. 쉼표 뒤에 공백을 쓰지 마세요.",
    ),
    r"no need to specify a resource type": localized(
        "kubectl mistook an argument for a second object, so nothing changed. Write an image as `CONTAINER=IMAGE`, "
        "and an object either as `pod shop` or as `pod/shop`.",
        "kubectl이 한 단어를 또 다른 오브젝트로 읽어 실행하지 않았습니다. 이미지는 `컨테이너=이미지`로, 오브젝트는 "
        "`pod shop`이나 `pod/shop` 중 한 가지로 씁니다.",
    ),
    r"already set in map": localized(
        "A key appears twice at the same level, so nothing was sent. The lines you added may need more indentation.",
        "파일의 같은 수준에 키가 두 번 나와서 전달되지 않았습니다. 새로 넣은 줄을 더 들여 써 보세요.",
    ),
    r"doesn't have a resource type \"([^\"]+)\"": localized(
        "kubectl read `{word}` as a kind of object, but there is no such kind. Write the kind first and then the "
        "name, as in `pod shop`.",
        "kubectl이 `{word}` 부분을 종류로 읽었는데 그런 종류는 없습니다. "
        "`pod shop`처럼 종류를 먼저, 이름을 나중에 쓰세요.",
        word="{word}",
    ),
    r"is waiting to start": localized(
        "The container had not started yet. Try again in a moment; `kubectl get pods` shows why it is waiting.",
        "컨테이너가 아직 시작되지 않았습니다. 잠시 뒤 다시 해 보세요. 기다리는 이유는 `kubectl get pods`에 나옵니다.",
    ),
    r"container not found|does not have a host assigned": localized(
        "The container was not running at that moment. Check its status with `kubectl get pods` and try again.",
        "그 순간에는 컨테이너가 실행 중이 아니었습니다. `kubectl get pods`로 상태를 보고 다시 해 보세요.",
    ),
    r'\(NotFound\): \S+ "([^"]+)" not found': localized(
        "kubectl could not find `{word}`. Check the full name by listing the objects, as in `kubectl get pods`.",
        "이름이 `{word}`인 오브젝트가 여기에는 없습니다. `kubectl get` 뒤에 종류를 쓰면 전체 이름이 나옵니다.",
        word="{word}",
    ),
    r'"([^"]+)" already exists': localized(
        "`{word}` already exists and was left unchanged. Change it, or delete it and create it again.",
        "`{word}` 이름이 이미 있어서 그대로 두었습니다. 기존 것을 수정하거나, 삭제한 뒤 다시 만드세요.", word="{word}",
    ),
    r'the path "([^"]+)" does not exist|(\S+): No such file': localized(
        "There is no file `{word}` here. `ls` lists the files, and `cd` takes you back to your home directory.",
        "여기에는 `{word}` 파일이 없습니다. `ls`로 파일을 보고, `cd`로 홈 디렉터리에 돌아갈 수 있습니다.",
        word="{word}",
    ),
    r"must specify one of -f|Unexpected args": localized(
        "kubectl was not given a file, so nothing changed. Put `-f` before the file name.",
        "kubectl이 파일을 받지 못해 아무것도 바뀌지 않았습니다. 파일 이름 앞에 `-f`를 쓰세요.",
    ),
    r"error (?:parsing|converting YAML)": localized(
        "The file is not valid YAML, so nothing was sent. Check the line given in the error. Indent with spaces, "
        "and put a space after each colon.",
        "파일이 올바른 YAML이 아니어서 아무것도 전달되지 않았습니다. 오류에 나온 줄을 보세요. 들여쓰기는 공백으로 하고 "
        "콜론 뒤에는 공백을 둡니다.",
    ),
    r'unknown field "([^"]+)"': localized(
        "The cluster rejected the change because `{word}` is not a known field. Check the spelling and indentation.",
        "클러스터가 `{word}` 필드를 알지 못해 변경을 거부했습니다. 철자와 들여쓰기를 확인하세요.", word="{word}",
    ),
    r"no name was spec|name may not be empty|NAME is req|expected '(?:logs|exec)|must be spec|needs an arg": localized(
        "Part of this command is missing, so it did not run. Add the name or value and try again.",
        "명령의 일부가 빠져서 실행되지 않았습니다. 이름이나 값을 채워 다시 실행하세요.",
    ),
    r'required flag\(s\) "([^"]+)"': localized(
        "This command did not run because it requires the `--{word}` option.",
        "이 명령에는 `--{word}` 옵션이 필요해서 실행되지 않았습니다.", word="{word}",
    ),
}


def answer_to(line: str, status: int | None, output: str, *, is_change: bool = False) -> Words | None:
    """None if the command has not failed, or in a way that is not known here."""
    if not status or status == INTERRUPTED:
        return None
    if left := placeholders.left_in_line(line, placeholders.WORDS.split("|"), is_change):
        return left
    for pattern, answer in _OF_LINE.items():
        if found := re.search(pattern, line.strip()[:2000]):
            return _with_word(answer, next(iter(found.groups()), ""))
    is_exec = "exec" in line.split()
    if is_exec and "--" not in line.split():
        return words(_NO_DASHES)
    for pattern, answer in (_OF_EXEC | _ANSWERS if is_exec else _ANSWERS).items():
        if found := re.search(pattern, output[-2000:]):
            return _with_word(answer, next(filter(None, found.groups()), ""))
    return None


def _with_word(answer: str, word: str) -> Words:
    both, word = words(answer), word.replace("`", "'")[:80]
    return Words(en=both.en.replace("{word}", word), ko=both.ko.replace("{word}", word))
