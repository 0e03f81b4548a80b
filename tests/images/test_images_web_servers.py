"""Web servers answer with the files that are in their container."""

import pytest
from shell_lab import ShellLab

from orrery.images.catalogue import Catalogue
from orrery.kernel import SECOND, Kernel
from orrery.node.behaviour import behaviour_of
from orrery.node.containerd.contents import ContainerContents
from orrery.node.containerd.machine import Machine
from orrery.node.traffic.pages import page
from orrery.userland.files.container import ContainerFiles
from orrery.userland.http import HttpPage, Request
from orrery.userland.program import Launch

NGINX, APACHE, SITE = "/usr/share/nginx/html", "/usr/local/apache2/htdocs", "/etc/nginx/conf.d/default.conf"


class Web:
    """One container on a machine."""

    def __init__(self, image: str, *command: str, files: dict[str, str] | None = None) -> None:
        self.kernel = Kernel(1)
        machine = Machine(self.kernel.add_host("worker-1", ip="10.0.0.21", role="worker"), Catalogue())
        found = machine.image(image)
        self.files = ContainerFiles(None, None, {**found.files, **(files or {})})
        behaviour, launch = behaviour_of(found, command, (), files=self.files), Launch((), "default", "web", "main")
        machine.start("id", "uid", "10.244.1.2", behaviour, launch, ContainerContents(found, files=self.files))
        self.kernel.run_for(2 * SECOND)
        (self.running,) = machine.every()

    def get(self, path: str, port: int = 80) -> HttpPage:
        answer = page(self.running, port, Request(method="GET", path=path, host="web"))
        assert answer is not None
        return answer


@pytest.mark.parametrize(("image", "command", "root", "missing", "no_index", "moved"), [
    ("nginx", "", NGINX, "<center>nginx</center>", 403, (301, "http://web/docs/?a=1")),
    ("httpd", "", APACHE, "not found on this server", 200, (301, "http://web/docs/?a=1")),
    ("busybox", "httpd -f -h /www", "/www", "<H1>404 Not Found</H1>", 404, (302, "/docs/?a=1")),
    ("python", "python3 -u -m http.server 80 -d /www", "/www", "File not found", 200, (301, "/docs/?a=1")),
])
def test_a_server_follows_its_files(
    image: str, command: str, root: str, missing: str, no_index: int, moved: tuple[int, str]
) -> None:
    web = Web(image, *command.split(), files={f"{root}/index.html": "home"})
    assert web.get("/").text == "home"
    assert web.get("/docs/a b").code == 404 and missing in web.get("/docs/a%20b").text
    assert not web.files.make_folder(f"{root}/docs") and not web.files.write(f"{root}/docs/a b", "later")
    assert web.get("/docs/a%20b?x=1").text == "later"
    assert web.get("/docs/").code == no_index
    assert ('href="a%20b"' in web.get("/docs/").text) == (no_index == 200)
    assert (web.get("/docs?a=1").code, web.get("/docs?a=1").location) == moved
    assert web.get("/../../../../../etc/passwd").code == web.get("/index.html/").code == 404
    web.files.remove(f"{root}/index.html")
    assert (web.get("/index.html").code, web.get("/").code) == (404, no_index)


def test_nginx_finds_files_as_its_configuration_says() -> None:
    site = """server {
        listen 8080; root /srv;
        location / { try_files $uri $uri/ /app.html; }
        location /files/ { alias /data/; autoindex on; }
        location /strict { try_files $uri =410; }
        location /loop { try_files $uri /loop; }
        location = /ok { return 200 "fine"; }
    }"""
    web = Web("nginx", files={SITE: site, "/srv/app.html": "app", "/srv/a.js": "js", "/data/x": "x"})
    paths = ("/a.js", "/some/route", "/files/x", "/ok", "/okay")
    assert [web.get(path, 8080).text for path in paths] == ["js", "app", "x", "fine", "app"]
    assert [web.get(path, 8080).code for path in ("/", "/files/", "/strict/x", "/loop")] == [403, 200, 410, 500]
    assert not web.running.accepts(80)


def test_nginx_that_a_script_starts_reads_the_file_that_it_is_given() -> None:
    files = {"/own.conf": "http { server { listen 81; return 200 own; } }"}
    assert Web("nginx", "sh", "-c", "nginx -c /own.conf -g 'daemon off;'", files=files).get("/", 81).text == "own"


def test_a_script_can_run_two_servers_and_stop_one() -> None:
    web = Web("busybox", "sh", "-c", "httpd -p 81; httpd -p 81; timeout 5 httpd -f -p 82; sleep 100")
    assert "Address already in use" in web.running.log.tail()
    assert web.running.accepts(81) and web.running.accepts(82)
    web.kernel.run_for(10 * SECOND)
    assert web.running.accepts(81) and not web.running.accepts(82)


@pytest.mark.parametrize(("image", "line"), [
    ("busybox", "httpd -c /etc/httpd.conf"), ("python", "python3 -m http.server --cgi"), ("nginx", "nginx -p /srv"),
    ("redis", "redis-cli --scan"), ("redis", "redis-cli -n 1 get a"), ("postgres", "psql --csv"),
    ("postgres", "pg_dump -Fc"), ("mysql", "mysql --xml"), ("mysql", "mysqladmin shutdown"),
    ("mongo", "mongosh --file a.js"), ("job-wq-1", "amqp-consume --declare cat"),
])
def test_what_a_tool_does_not_simulate_is_refused(image: str, line: str) -> None:
    code, printed = ShellLab(image).run(line)
    assert code != 0 and "simulated" in printed
