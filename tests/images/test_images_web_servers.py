"""Web servers answer with the files that are in their container."""


import pytest
from shell_lab import ShellLab
from web_lab import Web

from orrery.kernel import SECOND
from orrery.node.containerd.log import MAX_LINES

NGINX, APACHE, SITE = "/usr/share/nginx/html", "/usr/local/apache2/htdocs", "/etc/nginx/conf.d/default.conf"


@pytest.mark.parametrize(("image", "command", "root", "missing", "no_index", "moved"), [
    ("nginx", "", NGINX, "<center>nginx/1.29.3</center>", 403, (301, "http://web/docs/?a=1")),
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
    files = {"/own.conf": "events {} http { server { listen 81; return 200 own; } }"}
    assert Web("nginx", "sh", "-c", "nginx -c /own.conf -g 'daemon off;'", files=files).get("/", 81).text == "own"


@pytest.mark.parametrize(("site", "problem"), [
    ("server {\n listen 80\n root /a;\n}", f'invalid parameter "root" in {SITE}:3'),
    ("server {\n root /a\n index b;\n}", f'invalid number of arguments in "root" directive in {SITE}:3'),
    ("server {\n root /a\n}", f'unexpected "}}" in {SITE}:3'),
    ("server {\n", f'unexpected end of file, expecting "}}" in {SITE}:2'),
    ("server { server_name a location / { } }", f'directive "server_name" is not terminated by ";" in {SITE}:1'),
    ("server { lisen 80; }", f'unknown directive "lisen" in {SITE}:1'),
    ("server { listen 99999; }", f'invalid port in "99999" of the "listen" directive in {SITE}:1'),
    ("events {}", f'"events" directive is not allowed here in {SITE}:1'),
    ("include /none;", f'open() "/none" failed (2: No such file or directory) in {SITE}:1'),
    (f"include {SITE};", f"this many nested blocks or included files are not simulated in {SITE}:1"),
])
def test_nginx_refuses_a_broken_configuration(site: str, problem: str) -> None:
    line, log = f"nginx: [emerg] {problem}\n", (web := Web("nginx", files={SITE: site})).running.log
    assert log.tail().endswith(line) and web.machine.exit_of("id").code == 1
    failed = "nginx: configuration file /etc/nginx/nginx.conf test failed\n"
    assert ShellLab("nginx", {SITE: site}).run("nginx -t") == (1, line + failed)


def test_nginx_guards_its_files_and_says_what_it_ignores() -> None:
    site = """server { listen 80; server_name *.shop; return 200 shop; }
    server {
        listen 80 default_server; root /srv; add_header X-A b; error_page 404 /a; rewrite a b; rewrite c d;
        location /inner { allow 10.0.0.0/24; allow 127.0.0.1; deny all; stub_status; }
        location /secret { auth_basic staff; }
    }"""
    web = Web("nginx", files={SITE: site, "/srv/a": "abcdef", "/srv/own": "x"})
    assert web.running.log.tail().endswith("misspelt): error_page, rewrite, auth_basic\n")
    assert web.get("/a", host="my.shop:80").text == "shop" and web.get("/a").headers == (("x-a", "b"),)
    assert web.get("/inner", source="11.0.0.1:5").code == 403
    assert "\n 4 4 4 \n" in web.get("/inner", source="10.0.0.1:5").text
    assert web.get("/inner", source="10.244.1.2:5").code == 200
    web.files.set_access("/srv/own", web.files.access("/srv/own")._replace(mode=0o600))
    assert web.get("/own").code == 403
    assert [web.get("/a", method=method).code for method in ("POST", "DELETE")] == [405, 405]
    assert web.get("/a", headers=(("range", "bytes=1-2"),)).code == 501


@pytest.mark.parametrize(("image", "command", "said"), [
    ("redis", ("redis-server", "--requirepass", "secret"), "misspelt): requirepass\n"),
    ("python", ("python", "-m", "http.server", "--bind", "127.0.0.1"), "only on 127.0.0.1 is not simulated"),
    ("python", ("python", "--bogus", "-V"), "unknown option --bogus"),
    ("a.io/shop", ("sh", "-c", "[ -f /opt/done ] || echo first"), "first"),
    ("a.io/shop", ("sh", "-c", "ls /opt/done || { touch /opt/done; echo first; }"), "first"),
    ("a.io/shop", ("sh", "-c", ". /opt/lib.sh 2>/dev/null"), "/opt/lib.sh is assumed to exist"),
])
def test_the_log_tells_what_is_ignored_or_assumed(image: str, command: tuple[str, ...], said: str) -> None:
    assert Web(image, *command).running.log.tail().count(said) == 1


def test_a_log_says_that_older_lines_are_gone() -> None:
    log = Web("nginx").running.log
    log.write("x\n" * MAX_LINES)
    (_, first), *rest = log.lines()
    assert "Older lines are gone" in first and len(rest) == MAX_LINES and not log.lines(after_ns=rest[-1][0])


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
