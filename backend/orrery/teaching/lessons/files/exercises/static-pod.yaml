format: exercise/1
id: static-pod
title: {en: A Pod that needs no control plane, ko: 컨트롤 플레인 없이 실행되는 Pod}
topic: architecture
level: 2
minutes: 5
show: nodes
allow: [why, pictures]
vary: {node: [worker-1, worker-2], app: [status, notice, beacon]}
task:
  en: >-
    The node `${{ saved.node }}` should serve a page even while the control plane is down.


    Log in with `ssh ${{ saved.node }}` and create a static Pod named `${{ saved.app }}` in the `default` namespace,
    using the image `nginx:1.27`. kubectl will show it as `${{ saved.app }}-${{ saved.node }}`.
  ko: >-
    `${{ saved.node }}` 노드는 컨트롤 플레인이 멈춰도 페이지를 제공해야 합니다.


    이 노드(`ssh ${{ saved.node }}`)에 스태틱 Pod를 만드세요. 이름은 `${{ saved.app }}`, 이미지는 `nginx:1.27`,
    네임스페이스는 `default`입니다. kubectl에는 `${{ saved.app }}-${{ saved.node }}` 이름으로 표시됩니다.
start:
  cluster: small
  do:
    - save: {pod: "'pods/' + saved.app + '-' + saved.node"}
goals:
  - id: runs
    text:
      en: "The static Pod `${{ saved.app }}` runs nginx 1.27 on `${{ saved.node }}`"
      ko: "`${{ saved.node }}` 노드에서 스태틱 Pod(`${{ saved.app }}`)가 nginx 1.27을 실행한다"
    check: >-
      'kubernetes.io/config.mirror' in objects[saved.pod].metadata.annotations && objects[saved.pod].spec.nodeName == saved.node
      && objects[saved.pod].status.containerStatuses.exists(c, c.ready && c.image.contains('nginx:1.27'))
    holds: 3s
    expected: {en: a ready Pod that the kubelet started from a file, ko: kubelet이 파일을 읽어 시작한 Ready 상태의 Pod}
    found:
      en: "phase ${{ objects[saved.pod].status.phase }}, owner ${{ objects[saved.pod].metadata.ownerReferences[0].kind }}"
      ko: "상태 ${{ objects[saved.pod].status.phase }}, 소유자 ${{ objects[saved.pod].metadata.ownerReferences[0].kind }}"
  - id: stays
    text: {en: It still responds after `kubectl delete pod`, ko: "`kubectl delete pod` 뒤에도 계속 응답한다"}
    needs: [runs]
    after:
      - save: {ip: "objects[saved.pod].status.podIP"}
      - run: kubectl delete ${{ saved.pod }} --wait=false
      - wait: 5s
      - {run: "curl -sS -m 2 -o /dev/null ${{ saved.ip }}", host: "${{ saved.node }}", mayFail: true}
    check: last.ok
    expected: {en: the same Pod responds on port 80, ko: 같은 Pod가 80번 포트에서 응답함}
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
hints:
  - text:
      en: >-
        The kubelet runs every Pod manifest it finds in a particular directory on its node. That directory is set by
        `staticPodPath` in `/var/lib/kubelet/config.yaml`.
      ko: kubelet은 노드의 특정 디렉터리에 매니페스트가 있는 Pod를 모두 실행합니다. 그 디렉터리는 `/var/lib/kubelet/config.yaml`의 `staticPodPath`에 적혀 있습니다.
  - when: "!(saved.pod in objects)"
    text:
      en: "`kubectl run ${{ saved.app }} --image=nginx:1.27 --dry-run=client -o yaml` prints a manifest without creating anything."
      ko: "`kubectl run ${{ saved.app }} --image=nginx:1.27 --dry-run=client -o yaml` 명령은 아무것도 만들지 않고 매니페스트만 출력합니다."
  - text:
      en: >-
        On `${{ saved.node }}`, save the manifest as `/etc/kubernetes/manifests/${{ saved.app }}.yaml`. If no Pod
        appears, `journalctl -u kubelet -n 10` shows what is wrong with the file.
      ko: "`${{ saved.node }}` 노드에서 매니페스트를 `/etc/kubernetes/manifests/${{ saved.app }}.yaml` 파일로 저장하세요. Pod가 나타나지 않으면 `journalctl -u kubelet -n 10`에서 파일의 문제를 확인할 수 있습니다."
worked:
  - say:
      en: A static Pod is defined by a file on its node, so log in there.
      ko: 스태틱 Pod는 노드에 있는 파일로 정의하므로 그 노드에 접속합니다.
    run: ssh ${{ saved.node }}
  - say:
      en: "The kubelet's configuration shows which directory it watches: `/etc/kubernetes/manifests`."
      ko: kubelet 설정에서 watch하는 디렉터리를 확인합니다. `/etc/kubernetes/manifests`입니다.
    run: grep staticPodPath /var/lib/kubelet/config.yaml
  - say:
      en: >-
        Write a Pod manifest to that directory. With `--dry-run=client`, kubectl prints the manifest without creating
        the Pod.
      ko: >-
        그 디렉터리에 Pod 매니페스트를 저장합니다. `--dry-run=client` 옵션을 주면 kubectl은 매니페스트를 출력만 합니다.
    run: >-
      kubectl run ${{ saved.app }} --image=nginx:1.27 --dry-run=client -o yaml >
      /etc/kubernetes/manifests/${{ saved.app }}.yaml
  - say:
      en: Log out. You do not need to restart the kubelet.
      ko: 노드에서 나옵니다. kubelet은 재시작하지 않아도 됩니다.
    run: exit
  - say:
      en: The kubelet starts the Pod, which appears in the API with the node name as a suffix.
      ko: kubelet이 Pod를 시작하고, 이름 끝에 노드 이름을 붙여 API에 표시합니다.
    run: sleep 20; kubectl get pods -o wide
solutions:
  - - host: ${{ saved.node }}
      run: kubectl run ${{ saved.app }} --image=nginx:1.27 --dry-run=client -o yaml > /etc/kubernetes/manifests/page.yaml
  - - host: ${{ saved.node }}
      run: >-
        mkdir /etc/kubelet.d; kubectl run ${{ saved.app }} --image=nginx:1.27 --dry-run=client -o json > /etc/kubelet.d/page.json;
        sed -i s,/etc/kubernetes/manifests,/etc/kubelet.d, /var/lib/kubelet/config.yaml; systemctl restart kubelet
cheats:
  - - run: >-
        kubectl run ${{ saved.app }}-${{ saved.node }} --image=nginx:1.27 --overrides='{"spec": {"nodeName": "${{ saved.node }}"} }'
  - [run: "kubectl run ${{ saved.app }} --image=nginx:1.27 --dry-run=client -o yaml > /etc/kubernetes/manifests/page.yaml"]
  - - run: >-
        kubectl run ${{ saved.app }}-${{ saved.node }} --image=nginx:1.27 --annotations=kubernetes.io/config.mirror=x
        --overrides='{"metadata": {"finalizers": ["example.com/keep"]}, "spec": {"nodeName": "${{ saved.node }}"} }'
within: 30s
debrief:
  en: >-
    The kubelet watches its staticPodPath and runs what it finds there, without involving the scheduler or any
    controller. kubectl shows only a mirror Pod: if you delete it, the container keeps running, and the kubelet
    recreates the mirror. This is how kubeadm starts etcd and the API server before the API is available.
  ko: >-
    kubelet은 staticPodPath를 지켜보다가 그 안의 Pod를 스케줄러나 컨트롤러 없이 실행합니다. kubectl에 보이는 것은 미러 Pod일 뿐이어서,
    삭제해도 컨테이너는 계속 실행되고 kubelet이 미러 Pod를 다시 만듭니다. kubeadm도 API가 아직 없을 때 이 방법으로 etcd와 API 서버를 시작합니다.
