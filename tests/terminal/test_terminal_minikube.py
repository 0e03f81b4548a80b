"""What tutorials for minikube do to reach a Service."""

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration

WEB = "kubectl create deployment web --image=nginx:1.27; kubectl rollout status deployment/web"


def test_a_service_answers_at_the_address_that_minikube_gives():
    terminal = fresh()
    terminal.run(
        f"{WEB}; kubectl expose deploy web --port=80 --type=NodePort; kubectl expose deploy web --port=80 --name=in"
    )
    port = terminal.run("sleep 2; kubectl get service web -o jsonpath='{.spec.ports[0].nodePort}'")
    assert terminal.run("minikube ip; minikube service web --url") == f"10.0.0.21\nhttp://10.0.0.21:{port}\n"
    assert "Welcome to nginx" in terminal.run("curl -s $(minikube service web --url)")
    assert f"curl http://10.0.0.21:{port} --" in terminal.run("minikube service web")
    assert terminal.run("minikube service in --url") == "service default/in has no node port\n"
    assert "kube-dns" in terminal.run("minikube service list") and "NotFound" in terminal.run("minikube service no")
    assert "cloud: {} " in terminal.run("minikube tunnel") and terminal.run("echo $?") == "1\n"


def test_an_ingress_answers_at_a_name_in_the_hosts_file_of_one_node():
    terminal = fresh()
    assert terminal.run("minikube addons enable ingress", limit_s=90).endswith("addon is enabled\n")
    terminal.run(f"{WEB}; kubectl expose deploy web --port=80; kubectl create ingress web --rule=web.example/*=web:80")
    assert "Could not resolve host" in terminal.run("sleep 3; curl http://web.example")
    terminal.run('echo "$(minikube ip) web.example" | sudo tee -a /etc/hosts')
    assert "Welcome to nginx" in terminal.run("curl http://web.example")
    assert terminal.run("ssh web.example hostname; grep -c worker-2 /etc/hosts") == "worker-1\n1\n"
    assert "Could not resolve host" in terminal.run("ssh worker-2 curl http://web.example")
    assert "Could not resolve host" in terminal.run("sed -i /web.example/d /etc/hosts; curl http://web.example")


def test_a_new_pod_in_the_network_of_a_node_has_its_hosts_file():
    terminal = fresh()
    terminal.run("ssh worker-2 'echo 10.0.0.21 own.test >> /etc/hosts'")
    spec = """'{"spec": {"hostNetwork": true, "nodeName": "worker-2"}}'"""
    terminal.run(f"kubectl run near --image=busybox --overrides={spec} -- sleep 99; sleep 8")
    assert terminal.run("kubectl exec near -- tail -n 1 /etc/hosts") == "10.0.0.21 own.test\n"


def test_an_add_on_is_listed_until_it_is_disabled():
    terminal = fresh()
    listed = terminal.run("minikube addons enable metrics-server > /dev/null; minikube addons list")
    assert listed.split()[3:] == ["ingress", "disabled", "metrics-server", "enabled"]
    assert "enabled" not in terminal.run("minikube addons disable metrics-server; minikube addons list", limit_s=60)


def test_the_ingress_controller_has_the_published_labels_and_can_be_replaced():
    terminal = fresh()
    terminal.run("minikube start && minikube addons enable ingress; kubectl create ingress a --rule=/=a:80", limit_s=90)
    here, selector = "kubectl -n ingress-nginx", "-l app.kubernetes.io/component=controller"
    terminal.run(f"{here} rollout restart deployment {selector}; {here} rollout status deployment {selector}")
    assert "condition met" in terminal.run(f"{here} wait pod {selector} --for=condition=ready")
    assert "10.0.0.21" in terminal.run("kubectl get ingress")
