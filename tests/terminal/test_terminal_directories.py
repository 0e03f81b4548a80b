"""``kubectl -f DIRECTORY``."""

from terminal_client import fresh


def test_the_manifests_of_a_directory_are_read_in_order() -> None:
    terminal = fresh()
    terminal.run("mkdir -p app/more empty; echo hello > app/README.md")
    for name, path in (("b", "app/b.yml"), ("a", "app/a.yaml"), ("c", "app/more/c.yaml")):
        terminal.run(f"kubectl create configmap {name} --dry-run=client -o yaml > {path}")
    assert terminal.run("kubectl create -f ./app") == "configmap/a created\nconfigmap/b created\n"
    assert terminal.run("kubectl apply -R -f app/").endswith("configmap/c created\n")
    assert terminal.run("kubectl get -f app --recursive -o name").split() == [f"configmap/{name}" for name in "abc"]
    assert terminal.run("kubectl delete -f app").count("deleted") == 2
    assert terminal.run("kubectl apply -f empty") == (
        "error: error reading [empty]: recognized file extensions are [.json .yaml .yml]\n"
    )
    keys = "--dry-run=client -o json | jq -c '.data | keys'"
    assert terminal.run(f"kubectl create configmap all --from-file=app/ {keys}") == '["README.md","a.yaml","b.yml"]\n'
    assert "cannot give a key name for a directory" in terminal.run("kubectl create secret generic s --from-file=k=app")
    terminal.run("kubectl create configmap far -n kube-public --dry-run=client -o yaml > far; kubectl create -f far")
    assert terminal.run("kubectl get -f far -o name") == "configmap/far\n"
    assert "\nfar " in terminal.run("kubectl get -f far")
    assert "does not match the namespace" in terminal.run("kubectl get -f far -n default")
    for verb in ("apply", "delete"):
        assert "unable to find one of 'kustomization.yaml'" in terminal.run(f"kubectl {verb} -k app")
