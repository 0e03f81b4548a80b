format: exercise/1
id: api-server-down
title: {en: kubectl gets no response, ko: kubectl이 응답을 받지 못한다}
topic: troubleshooting
level: 3
minutes: 10
show: overview
vary: {data: [orders, prices, accounts], mistake: [flag, port, file, mount, yaml]}
task:
  en: >-
    A colleague tried to tidy up the settings on `cp-1`, the only control plane node. Since then, every kubectl command
    has failed. There is no backup of the files.


    Log in with `ssh cp-1`, find the mistake and fix it. The cluster must be able to start new Pods again without losing
    any of its data (such as the ConfigMap `${{ saved.data }}`).
  ko: |-
    동료가 하나뿐인 컨트롤 플레인 `cp-1`의 설정을 정리하려고 했습니다. 그 뒤로 모든 kubectl 명령이 실패합니다. 파일 백업은 없습니다.

    `ssh cp-1` 명령으로 접속해 잘못된 곳을 찾아 수정하세요. 클러스터에서 새 Pod가 다시 시작되어야 합니다. `${{ saved.data }}` ConfigMap을 비롯한 데이터를 잃으면 안 됩니다.
start:
  cluster: small
  do:
    - run: kubectl create configmap ${{ saved.data }} --from-literal=count=42
problem:
  - run: >-
      sed -i '${{ {
      'flag': 's,--etcd-servers,--etcd-server,',
      'port': 's,127.0.0.1:2379,127.0.0.1:2380,',
      'file': 's,pki/apiserver-etcd-client.crt,pki/etcd/apiserver-client.crt,',
      'mount': 's,path: /etc/kubernetes/pki,path: /etc/kubernetes/certs,',
      'yaml': 's,^    image:,     image:,'
      }[saved.mistake] }}' /etc/kubernetes/manifests/kube-apiserver.yaml
  - wait: 3s
goals:
  - id: answers
    text: {en: The API server is running and ready, ko: API 서버가 실행 중이고 Ready 상태다}
    check: components['cp-1/kube-apiserver'].ready
    holds: 10s
    expected: {en: a container that passes its probes, ko: 프로브를 통과하는 컨테이너}
    found:
      en: "${{ components['cp-1/kube-apiserver'].running ? 'a container is running' : 'no container is running' }}"
      ko: "${{ components['cp-1/kube-apiserver'].running ? '컨테이너 실행 중' : '실행 중인 컨테이너 없음' }}"
  - id: works
    text: {en: "The data is intact, and a new Deployment can start a Pod", ko: 데이터가 남아 있고 새 Deployment의 Pod가 시작된다}
    needs: [answers]
    after:
      - run: >-
          kubectl get configmap ${{ saved.data }} && kubectl create deployment api-check --image=nginx:1.27 &&
          kubectl rollout status deployment/api-check --timeout=120s
        mayFail: true
    check: last.ok && original['configmaps/' + saved.data]
    expected: {en: "the same ConfigMap as before, and a ready Pod", ko: 이전과 같은 ConfigMap과 Ready 상태인 Pod}
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
hints:
  - text:
      en: >-
        With the API server down, check the container runtime on `cp-1`. `crictl ps -a` lists all containers, including
        those that have exited.
      ko: "API 서버가 없을 때는 `cp-1`의 컨테이너 런타임에 물어보세요. `crictl ps -a`는 종료된 컨테이너도 보여 줍니다."
  - text:
      en: >-
        If there is a container, read its log with `crictl logs CONTAINER`, or look in `/var/log/pods`. If there is no
        container, the kubelet failed before creating one, so try `journalctl -u kubelet | grep manifest`.
      ko: >-
        컨테이너가 있으면 `crictl logs CONTAINER` 또는 `/var/log/pods`에 마지막 로그가 있습니다. 컨테이너가 아예 없다면
        kubelet이 그 전 단계에서 막힌 것입니다. `journalctl -u kubelet | grep manifest`를 실행해 보세요.
  - when: saved.mistake == 'flag'
    text:
      en: >-
        A flag in `/etc/kubernetes/manifests/kube-apiserver.yaml` is misspelled. The flag takes a list of servers, so
        its name is plural: `--etcd-servers`.
      ko: "`/etc/kubernetes/manifests/kube-apiserver.yaml`의 그 플래그는 서버 목록을 받으며, 이름은 `--etcd-servers`입니다."
  - when: saved.mistake == 'port'
    text:
      en: >-
        etcd has one port for its peers and another for clients. Compare `--etcd-servers` in `kube-apiserver.yaml` with
        `--listen-client-urls` in `etcd.yaml`.
      ko: etcd에는 멤버용 포트와 클라이언트용 포트가 따로 있습니다. `kube-apiserver.yaml`의 `--etcd-servers`를 `etcd.yaml`의 `--listen-client-urls`와 비교하세요.
  - when: saved.mistake == 'file'
    text:
      en: >-
        `--etcd-certfile` in `kube-apiserver.yaml` points to a file that does not exist. The correct certificate is next
        to the key file given in `--etcd-keyfile`.
      ko: "`kube-apiserver.yaml`의 `--etcd-certfile` 플래그가 없는 파일을 가리킵니다. 올바른 파일은 `--etcd-keyfile`이 가리키는 키 옆에 있습니다."
  - when: saved.mistake == 'mount'
    text:
      en: The file exists on the host, but not in the container. Look at the `hostPath` of the volume `k8s-certs` in `kube-apiserver.yaml`.
      ko: 파일이 호스트에는 있지만 컨테이너에는 없습니다. `kube-apiserver.yaml`에서 `k8s-certs` 볼륨의 `hostPath`를 확인하세요.
  - when: saved.mistake == 'yaml'
    text:
      en: "`kube-apiserver.yaml` is not valid YAML. The `image` key must line up with `imagePullPolicy`."
      ko: "`kube-apiserver.yaml`이 올바른 YAML이 아닙니다. `image` 키는 `imagePullPolicy`와 같은 열에서 시작해야 합니다."
worked:
  - say:
      en: kubectl is no help here, so check the container runtime on `cp-1`. No API server container stays running.
      ko: kubectl을 쓸 수 없으므로 `cp-1`의 컨테이너 런타임에서 확인합니다. 계속 실행되는 API 서버 컨테이너가 없습니다.
    run: sleep 25; crictl ps -a --name kube-apiserver
  - when: saved.mistake == 'flag'
    say:
      en: The newest container's log says that `--etcd-server` is an unknown flag.
      ko: 가장 최근 컨테이너의 로그에 `--etcd-server` 플래그를 알 수 없다고 나옵니다.
    run: crictl logs --tail 5 $(crictl ps -a -q --name kube-apiserver | head -1)
  - when: saved.mistake == 'flag'
    say:
      en: The flag is called `--etcd-servers`. Correct it in the manifest.
      ko: 올바른 이름은 `--etcd-servers`입니다. 매니페스트에서 수정합니다.
    run: sed -i 's/--etcd-server=/--etcd-servers=/' /etc/kubernetes/manifests/kube-apiserver.yaml
  - when: saved.mistake == 'port'
    say:
      en: The newest container's log shows that it cannot talk to etcd on port 2380.
      ko: 가장 최근 컨테이너의 로그를 보면 2380번 포트로 etcd와 통신하지 못하고 있습니다.
    run: crictl logs --tail 5 $(crictl ps -a -q --name kube-apiserver | head -1)
  - when: saved.mistake == 'port'
    say:
      en: Port 2380 is for traffic between etcd members. Clients use 2379, so put that port in `--etcd-servers`.
      ko: 2380번은 etcd 멤버끼리 쓰는 포트입니다. `--etcd-servers` 값을 클라이언트용인 2379번으로 바꿉니다.
    run: sed -i '/--etcd-servers/s/:2380/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml
  - when: saved.mistake == 'file'
    say:
      en: >-
        The newest container's log mentions a certificate that does not exist. The correct file is
        `apiserver-etcd-client.crt`.
      ko: 가장 최근 컨테이너의 로그에 없는 인증서 파일이 나옵니다. 실제 파일은 `apiserver-etcd-client.crt`입니다.
    run: crictl logs --tail 5 $(crictl ps -a -q --name kube-apiserver | head -1); ls /etc/kubernetes/pki/*etcd*.crt
  - when: saved.mistake == 'file'
    say:
      en: Correct the path in `--etcd-certfile`.
      ko: "`--etcd-certfile` 플래그의 경로를 수정합니다."
    run: sed -i 's,etcd/apiserver-client.crt,apiserver-etcd-client.crt,' /etc/kubernetes/manifests/kube-apiserver.yaml
  - when: saved.mistake == 'mount'
    say:
      en: >-
        The newest container's log says that a file in `/etc/kubernetes/pki` is missing, although the file exists on the
        host.
      ko: >-
        가장 최근 컨테이너의 로그에 `/etc/kubernetes/pki`의 파일이 없다고 나옵니다. 하지만 호스트에는 그 파일이
        있습니다.
    run: crictl logs --tail 5 $(crictl ps -a -q --name kube-apiserver | head -1)
  - when: saved.mistake == 'mount'
    say:
      en: >-
        The container sees only the host directories that are mounted into it. The `k8s-certs` volume points to
        `/etc/kubernetes/certs`.
      ko: >-
        컨테이너는 볼륨으로 마운트한 것만 볼 수 있습니다. `k8s-certs` 볼륨이 `/etc/kubernetes/certs` 디렉터리를 가리키고
        있습니다.
    run: grep -A3 hostPath /etc/kubernetes/manifests/kube-apiserver.yaml
  - when: saved.mistake == 'mount'
    say:
      en: Point the volume at the directory that contains the certificates.
      ko: 볼륨이 인증서가 있는 디렉터리를 가리키게 합니다.
    run: >-
      sed -i 's,path: /etc/kubernetes/certs,path: /etc/kubernetes/pki,' /etc/kubernetes/manifests/kube-apiserver.yaml
  - when: saved.mistake == 'yaml'
    say:
      en: Without a container there is no log. The kubelet's journal says that it cannot parse the manifest.
      ko: 컨테이너가 없으니 로그도 없습니다. kubelet의 저널에 매니페스트를 파싱할 수 없다고 나옵니다.
    run: journalctl -u kubelet | grep manifest | tail -2
  - when: saved.mistake == 'yaml'
    say:
      en: The `image` line is indented one space too far. Remove the extra space.
      ko: "`image` 줄의 들여쓰기가 한 칸 많습니다. 공백 하나를 지웁니다."
    run: sed -i 's/^ *image:/    image:/' /etc/kubernetes/manifests/kube-apiserver.yaml
  - say:
      en: >-
        The kubelet notices the changed file and starts the API server. kubectl now works again, and the data is still
        there.
      ko: kubelet이 파일 변경을 감지하고 API 서버를 시작합니다. kubectl이 다시 응답하고 데이터도 그대로 있습니다.
    run: sleep 30; kubectl get configmap ${{ saved.data }}
solutions:
  - - run: >-
        sed -i -e s,--etcd-server=,--etcd-servers=, -e s,:2380,:2379, -e s,etcd/apiserver-client,apiserver-etcd-client,
        -e s,kubernetes/certs,kubernetes/pki, -e 's,^ *image:,    image:,' /etc/kubernetes/manifests/kube-apiserver.yaml
  - - run: >-
        cd /etc/kubernetes; mv manifests/kube-apiserver.yaml /tmp; sleep 20; cp pki/apiserver-etcd-client.crt pki/etcd/apiserver-client.crt;
        mkdir -p certs; cp -r pki/* certs;
        sed -e 's,--etcd-server.*,--etcd-servers=https://10.0.0.11:2379,' -e 's,^ *image:,    image:,' /tmp/kube-apiserver.yaml > manifests/kube-apiserver.yaml
cheats:
  - [run: "systemctl restart kubelet; systemctl restart containerd"]
  - [run: "sed -i /--etcd-/d /etc/kubernetes/manifests/kube-apiserver.yaml"]
  - - run: >-
        cd /etc/kubernetes/manifests; sed -i 's,path: /var/lib/etcd,path: /var/lib/etcd-new,' etcd.yaml;
        sed -i -e s,--etcd-server=,--etcd-servers=, -e s,:2380,:2379, -e s,etcd/apiserver-client,apiserver-etcd-client,
        -e s,kubernetes/certs,kubernetes/pki, -e 's,^ *image:,    image:,' kube-apiserver.yaml
within: 40s
debrief:
  en: >-
    The kubelet runs the API server from a manifest file, without using the API. When the API server fails, look for the
    cause on the node. If the manifest is unreadable, the error appears in the kubelet's journal. If a flag, file or
    address is wrong, the error appears in the container's log. Paths in flags refer to the container's filesystem. A
    host directory is visible there only if it is mounted. The data was safe in etcd the whole time.
  ko: >-
    kubelet은 파일을 보고 API 서버를 실행하며, 이때 API는 필요하지 않습니다. 그래서 단서도 노드에 있습니다. 읽을 수 없는 매니페스트는
    kubelet의 저널에, 잘못된 플래그나 파일, 주소는 컨테이너 로그에 나타납니다. 플래그의 경로는 컨테이너 안의 경로이고, 컨테이너는 볼륨으로
    마운트한 것만 볼 수 있습니다. 데이터는 그동안 etcd에 그대로 있었습니다.
