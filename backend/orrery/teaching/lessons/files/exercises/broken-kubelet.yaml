format: exercise/1
id: broken-kubelet
title: {en: A node is NotReady, ko: NotReady가 된 노드}
topic: troubleshooting
level: 2
minutes: 8
show: overview
vary: {node: [worker-1, worker-2], mistake: [program, port, authority, flag, socket]}
task:
  en: >-
    A colleague did some maintenance on the node `${{ saved.node }}` and went home. The node has been NotReady ever
    since, although the machine is up.


    Log in with `ssh ${{ saved.node }}`, find the mistake and fix it. The node must be able to run new Pods again, and
    `kubectl logs` must work for them.
  ko: |-
    동료가 `${{ saved.node }}` 노드를 점검하고 퇴근했습니다. 그 뒤로 머신은 켜져 있는데 노드가 NotReady 상태입니다.

    `ssh ${{ saved.node }}` 명령으로 접속해 잘못된 곳을 찾아 수정하세요. 이 노드에서 새 Pod가 다시 실행되고, 그 Pod에 `kubectl logs`도 동작해야 합니다.
start: {cluster: small}
problem:
  - host: ${{ saved.node }}
    run: >-
      ${{ {
      'program': 'sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf',
      'port': 'sed -i s/:6443/:6553/ /etc/kubernetes/kubelet.conf',
      'authority': 'sed -i s,pki/ca.crt,pki/kubelet-ca.crt, /var/lib/kubelet/config.yaml',
      'flag': 'echo KUBELET_EXTRA_ARGS=--network-plugin=cni > /etc/default/kubelet',
      'socket': 'sed -i s,containerd/containerd.sock,dockershim.sock, /var/lib/kubelet/config.yaml'
      }[saved.mistake] }}; systemctl daemon-reload; systemctl restart kubelet
  - wait: "!nodes[saved.node].ready"
goals:
  - id: ready
    text: {en: "`${{ saved.node }}` is Ready", ko: "`${{ saved.node }}` 노드가 Ready 상태다"}
    check: nodes[saved.node].ready
    holds: 5s
    expected: {en: the kubelet reports that the node is ready, ko: kubelet이 노드가 준비되었다고 보고함}
    found:
      en: "${{ objects['nodes/' + saved.node].status.conditions.filter(c, c.type == 'Ready')[0].message }}"
      ko: "${{ objects['nodes/' + saved.node].status.conditions.filter(c, c.type == 'Ready')[0].message }}"
  - id: runs-pods
    text: {en: "A new Pod starts there, and its log can be read", ko: 그 노드에서 새 Pod가 시작되고 로그를 읽을 수 있다}
    needs: [ready]
    after:
      - run: >-
          pod=node-check-$RANDOM;
          kubectl run $pod --image=busybox --overrides='{"spec": {"nodeName": "${{ saved.node }}"} }' -- sh -c 'echo started; sleep 600' > /dev/null &&
          kubectl wait --for=condition=Ready pod/$pod --timeout=30s && kubectl logs $pod
        mayFail: true
    check: last.ok
    expected: {en: kubectl logs prints the Pod's output, ko: kubectl logs가 Pod의 로그를 출력함}
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
hints:
  - when: "!nodes[saved.node].ready"
    text:
      en: The kubelet reports a node's status. What does `systemctl status kubelet` say on the node?
      ko: 노드 상태는 kubelet이 보고합니다. 노드에서 `systemctl status kubelet`을 실행하면 무엇이 나오나요?
  - when: "!nodes[saved.node].ready"
    text:
      en: >-
        `journalctl -u kubelet -n 20` shows the cause. `systemctl cat kubelet` shows the kubelet's command line and all
        the files it reads. Compare these files with the ones on the other worker.
      ko: "`journalctl -u kubelet -n 20`에 원인이 나옵니다. `systemctl cat kubelet`은 실행 명령과 kubelet이 읽는 파일을 보여 줍니다. 다른 워커의 파일과 비교해 보세요."
  - when: "!nodes[saved.node].ready && saved.mistake == 'program'"
    text:
      en: "203/EXEC means that systemd cannot run the program. Compare `ExecStart` in `10-kubeadm.conf` with `which kubelet`. After the change, run `systemctl daemon-reload`."
      ko: "203/EXEC는 systemd가 프로그램을 실행하지 못했다는 뜻입니다. `10-kubeadm.conf`의 `ExecStart`를 `which kubelet` 결과와 비교하세요. 수정한 뒤에는 `systemctl daemon-reload`가 필요합니다."
  - when: "!nodes[saved.node].ready && saved.mistake == 'port'"
    text:
      en: >-
        The kubelet is running, but its connections are refused. The API server listens on port 6443. Correct `server`
        in `/etc/kubernetes/kubelet.conf` and restart the kubelet.
      ko: kubelet은 실행 중이지만 연결이 거부됩니다. API 포트는 6443입니다. `/etc/kubernetes/kubelet.conf`의 `server`를 수정하고 kubelet을 재시작하세요.
  - when: saved.mistake == 'authority'
    text:
      en: >-
        `clientCAFile` in `/var/lib/kubelet/config.yaml` must point to the cluster's CA certificate, which is in
        `/etc/kubernetes/pki`. Without that certificate, the kubelet rejects the API server's requests for logs.
      ko: "`/var/lib/kubelet/config.yaml`의 `clientCAFile`은 `/etc/kubernetes/pki`에 있는 클러스터 CA 파일을 가리켜야 합니다. 이 설정이 없으면 kubelet이 API 서버의 로그 요청을 받지 않습니다."
  - when: "!nodes[saved.node].ready && saved.mistake == 'flag'"
    text:
      en: The `--network-plugin` flag was removed in Kubernetes 1.24. Delete it from `/etc/default/kubelet`.
      ko: >-
        `--network-plugin` 플래그는 쿠버네티스 1.24에서 제거되었습니다. `/etc/default/kubelet`에서 이 플래그를 지우세요.
  - when: "!nodes[saved.node].ready && saved.mistake == 'socket'"
    text:
      en: >-
        This node runs containerd, which listens on `unix:///run/containerd/containerd.sock`. Correct
        `containerRuntimeEndpoint` in `/var/lib/kubelet/config.yaml`.
      ko: 이 노드의 런타임은 containerd이고 소켓은 `unix:///run/containerd/containerd.sock`입니다. `/var/lib/kubelet/config.yaml`의 `containerRuntimeEndpoint`를 수정하세요.
worked:
  - say:
      en: All the API can tell you is that the kubelet has stopped reporting. Log in to the node to find out why.
      ko: API로는 kubelet의 보고가 끊겼다는 것만 알 수 있습니다. 원인은 노드에 있으므로 접속합니다.
    run: ssh ${{ saved.node }}
  - when: saved.mistake == 'program'
    say:
      en: >-
        The status `203/EXEC` means that systemd cannot run the program. systemd looks for the program in
        `/usr/local/bin`, but the kubelet is in `/usr/bin`.
      ko: >-
        `203/EXEC` 상태는 systemd가 프로그램을 실행하지 못했다는 뜻입니다. `/usr/local/bin`에서 찾고 있지만 kubelet은
        `/usr/bin`에 있습니다.
    run: systemctl status kubelet; which kubelet
  - when: saved.mistake == 'program'
    say:
      en: Correct `ExecStart` in the unit's drop-in file, then reload systemd.
      ko: 유닛 드롭인의 `ExecStart` 경로를 수정하고 systemd가 다시 읽게 합니다.
    run: >-
      sed -i 's,/usr/local/bin/kubelet,/usr/bin/kubelet,' /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf;
      systemctl daemon-reload
  - when: saved.mistake == 'port'
    say:
      en: >-
        The kubelet is running, but its journal shows refused connections to port 6553. The API server listens on 6443.
      ko: kubelet은 실행 중이지만 저널을 보면 6553번 포트로의 연결이 거부되고 있습니다. API 서버의 포트는 6443번입니다.
    run: journalctl -u kubelet -n 5
  - when: saved.mistake == 'port'
    say:
      en: Correct `server` in the kubelet's kubeconfig.
      ko: kubelet의 kubeconfig에서 `server` 값을 수정합니다.
    run: sed -i 's/:6553/:6443/' /etc/kubernetes/kubelet.conf
  - when: saved.mistake == 'authority'
    say:
      en: The journal says that the kubelet cannot load `kubelet-ca.crt`. The cluster's CA certificate is `ca.crt`.
      ko: 저널에 `kubelet-ca.crt` 파일을 읽을 수 없다고 나옵니다. 클러스터의 CA 인증서는 `ca.crt`입니다.
    run: journalctl -u kubelet -n 5; ls /etc/kubernetes/pki
  - when: saved.mistake == 'authority'
    say:
      en: Correct `clientCAFile` in the kubelet's configuration.
      ko: kubelet 설정 파일의 `clientCAFile` 값을 수정합니다.
    run: sed -i 's,pki/kubelet-ca.crt,pki/ca.crt,' /var/lib/kubelet/config.yaml
  - when: saved.mistake == 'flag'
    say:
      en: The journal says that `--network-plugin` is an unknown flag. It is set in `/etc/default/kubelet`.
      ko: 저널에 `--network-plugin` 플래그를 알 수 없다고 나옵니다. 이 플래그는 `/etc/default/kubelet` 파일에 있습니다.
    run: journalctl -u kubelet -n 5; cat /etc/default/kubelet
  - when: saved.mistake == 'flag'
    say:
      en: Kubernetes 1.24 removed this flag. Delete it.
      ko: 쿠버네티스 1.24에서 없어진 플래그이므로 지웁니다.
    run: sed -i 's/--network-plugin=cni//' /etc/default/kubelet
  - when: saved.mistake == 'socket'
    say:
      en: >-
        The journal says that the kubelet cannot reach a container runtime at `dockershim.sock`. This node runs
        containerd.
      ko: >-
        저널에 `dockershim.sock` 소켓으로 컨테이너 런타임에 연결할 수 없다고 나옵니다. 이 노드의 런타임은
        containerd입니다.
    run: journalctl -u kubelet -n 5
  - when: saved.mistake == 'socket'
    say:
      en: Set `containerRuntimeEndpoint` to containerd's socket.
      ko: "`containerRuntimeEndpoint` 값을 containerd의 소켓으로 바꿉니다."
    run: sed -i 's,dockershim.sock,containerd/containerd.sock,' /var/lib/kubelet/config.yaml
  - say:
      en: The kubelet reads its settings only at startup. Restart it, then log out.
      ko: kubelet은 시작할 때만 설정을 읽습니다. 재시작하고 노드에서 나옵니다.
    run: systemctl restart kubelet; exit
  - say:
      en: The kubelet starts reporting again, and the node becomes Ready.
      ko: kubelet이 다시 상태를 보고하고 노드가 Ready 상태가 됩니다.
    run: kubectl wait --for=condition=Ready node/${{ saved.node }} --timeout=60s
solutions:
  - - host: ${{ saved.node }}
      run: >-
        sed -i s,/usr/local/bin,/usr/bin, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf;
        sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet;
        sed -i -e s,kubelet-ca.crt,ca.crt, -e s,dockershim.sock,containerd/containerd.sock, /var/lib/kubelet/config.yaml;
        systemctl daemon-reload; systemctl restart kubelet
  - - host: ${{ saved.node }}
      run: >-
        ln -s /usr/bin/kubelet /usr/local/bin/kubelet; scp cp-1:/etc/kubernetes/kubelet.conf /etc/kubernetes/kubelet.conf;
        echo KUBELET_EXTRA_ARGS=--client-ca-file=/etc/kubernetes/pki/ca.crt --container-runtime-endpoint=unix:///run/containerd/containerd.sock
        > /etc/default/kubelet; systemctl restart kubelet
  - - host: ${{ saved.node }}
      run: >-
        ln -s /usr/bin/kubelet /usr/local/bin/kubelet; ln -s ca.crt /etc/kubernetes/pki/kubelet-ca.crt;
        ln -s /run/containerd/containerd.sock /var/run/dockershim.sock;
        sed -i s/:6553/:6443/ /etc/kubernetes/kubelet.conf; rm /etc/default/kubelet; systemctl restart kubelet
cheats:
  - [run: "ssh ${{ saved.node }} systemctl restart kubelet"]
  - [run: "kubectl delete node ${{ saved.node }}"]
  - - run: >-
        kubectl patch node ${{ saved.node }} --subresource=status -p '{"status": {"conditions": [{"type": "Ready", "status": "True"}]} }'
within: 30s
debrief:
  en: >-
    The kubelet is not a Pod. It is a systemd service, and its command line comes from a unit file and drop-in files.
    The kubelet reads kubelet.conf and config.yaml only at startup. If any of these files is wrong, the kubelet exits or
    cannot reach the API server, so the node's Lease is not renewed. The API shows only that the kubelet has stopped
    reporting; to learn why, you need the node's journal.
  ko: >-
    kubelet은 Pod가 아닙니다. systemd가 유닛과 드롭인에 적힌 명령으로 실행하고, kubelet은 시작할 때만 kubelet.conf와
    config.yaml을 읽습니다. 이 중 하나라도 잘못되면 kubelet이 종료되거나 API에 접속하지 못해 노드의 Lease가 갱신되지
    않습니다. API로는 kubelet의 보고가 끊겼다는 것만 알 수 있고, 이유는 노드의 저널에 있습니다.
