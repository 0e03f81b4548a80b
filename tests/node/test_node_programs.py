"""Programs in Python and Perl, nginx' configuration, and what the entrypoints of official images start."""

import pytest
from shell_lab import ShellLab

from orrery.images.apps.nginx.sites import site_at, sites_of
from orrery.images.catalogue import Catalogue
from orrery.node.behaviour import behaviour_of
from orrery.userland.files.container import ContainerFiles
from orrery.userland.image import parse_reference
from orrery.userland.tools.python import MAX_LENGTH


@pytest.mark.parametrize(
    ("code", "result"),
    [
        ("import os, sys\nif int(os.environ['N']) % 2: sys.exit(3)\nprint('even')", (3, "")),
        ("from time import sleep\nfor i in range(2):\n  sleep(5)\n  print(f'{i} done')", (0, "0 done\n1 done\n")),
        ("n = 0\nwhile True:\n  n += 1\n  if n > 4: break\nprint([n, 'a b'.split()], end='')", (0, "[5, ['a', 'b']]")),
        ("print(", (1, '  File "<string>", line 1\nSyntaxError: \'(\' was never closed\n')),
        ("x = 1\nprint(y)", (1, 'Traceback (most recent call last):\n  File "<string>", line 2, in <module>\n'
                                "NameError: name 'y' is not defined\n")),
        ("print(f'{3.14159:.2f}|{7:05d}|{\"a\"!r:>5}')", (0, "3.14|00007|  'a'\n")),
        (r"f'{7:5d\udfff}'", (1, 'Traceback (most recent call last):\n  File "<string>", line 1, in <module>\n'
                                 "ValueError: Invalid format specifier '5d\\udfff' for object of type 'int'\n")),
        (r"print('\ud800')", (1, 'Traceback (most recent call last):\n  File "<string>", line 1, in <module>\n'
                                 "UnicodeEncodeError: 'utf-8' codec can't encode character '\\ud800' in position 0: "
                                 "surrogates not allowed\n")),
        ("from time import sleep\nsleep(1e100)", (
            1, 'Traceback (most recent call last):\n  File "<string>", line 2, in <module>\n'
            "OverflowError: timestamp too large to convert to C _PyTime_t\n",
        )),
        ("print(" + "-" * 500 + "1)", (0, "python3: the simulation runs only simple programs, without deep nesting\n")),
        ("import json", (0, "python3: the simulation runs only simple programs, without import\n")),
        (f"print(len('ab' * {MAX_LENGTH}))", (0, "200000\n")),
    ],
)
def test_simple_python_programs_run(code: str, result: tuple[int, str]) -> None:
    lab = ShellLab("python")
    lab.files.write("/tmp/code.py", code)
    assert lab.run('python3 -c "$(cat /tmp/code.py)"', N="7") == result


@pytest.mark.parametrize(("image", "line"), [("python", "python3 -c 'import json'"), ("node", "node -e 'f()'")])
def test_a_program_that_cannot_run_fails_only_if_a_person_has_typed_it(image: str, line: str) -> None:
    assert [ShellLab(image, is_typed=is_typed).run(line)[0] for is_typed in (False, True)] == [0, 1]


def test_taskset_runs_a_command_on_the_chosen_cpus() -> None:
    script = "cd /tmp; taskset -c 0,1 taskset -cp 1; taskset 0x1 nproc; taskset 1 pwd; taskset -c 999 true"
    shown = "pid 1's current affinity list: 0-1\n1\n/tmp\ntaskset: failed to set affinity: Invalid argument\n"
    assert ShellLab("debian").run(script) == (1, shown)


def test_perl_computes_pi() -> None:
    assert ShellLab("perl").run("perl -Mbignum=bpi -wle 'print bpi(30)'") == (0, "3.14159265358979323846264338328\n")


CONF = """
server { listen 8080; return 200 "hi\\n"; location /api/ { proxy_pass http://shop:81; } }
server { listen [::]:443 ssl; server_name x; }  # }
"""


def test_nginx_follows_its_configuration() -> None:
    main = {"/etc/nginx/nginx.conf": "http { include conf.d/*; }"}
    sites = sites_of(ContainerFiles({"/etc/nginx/conf.d/own.conf": CONF}, own=main))
    assert [site.ports for site in sites] == [{8080: False}, {443: True}]
    site = site_at(sites, 8080)
    assert site is not None and site.location("/").answer == ("200", "hi\\n")
    assert site.location("/api/x").passes_to == "http://shop:81" and site_at(sites, 80) is None


@pytest.mark.parametrize(
    ("image", "arguments", "runs", "argv"),
    [
        ("mysql", ("mysql", "-h", "db"), True, ("mysql", "-h", "db")),
        ("redis", ("/etc/redis.conf",), False, ("redis-server", "/etc/redis.conf")),
        ("mongo", ("--bind_ip", "0.0.0.0"), False, ("mongod", "--bind_ip", "0.0.0.0")),
        ("postgres", ("postgres", "-N", "9"), False, ("postgres", "-N", "9")),
    ],
)
def test_an_official_image_starts_its_server_or_another_program(
    image: str, arguments: tuple[str, ...], runs: bool, argv: tuple[str, ...]
) -> None:
    started = behaviour_of(Catalogue().find(parse_reference(image)), (), arguments, (), {"POSTGRES_PASSWORD": "x"})
    assert (started.runs, started.argv) == (runs, argv)
