format: exercise/1
id: expired-certificates
title: {en: One year after installation, ko: 설치한 지 1년 되는 날}
topic: troubleshooting
level: 2
minutes: 10
show: overview
vary: {app: [shop, blog, wiki, forum]}
task:
  en: >-
    This cluster was installed with kubeadm a year ago and has never been upgraded. Since this morning, every kubectl
    command has failed, although nobody has changed anything. The control plane node is `cp-1`.


    Get kubectl and the whole control plane working again, and make sure the fix survives a restart. Keep the cluster's
    objects, such as the ConfigMap `${{ saved.app }}-settings`.
  ko: |-
    이 클러스터는 1년 전에 kubeadm으로 설치했고 한 번도 업그레이드하지 않았습니다. 아무도 바꾼 것이 없는데 오늘 아침부터 kubectl 명령이 모두 실패합니다. 컨트롤 플레인은 `cp-1`입니다.

    kubectl과 컨트롤 플레인 전체가 다시 동작하고, 재시작한 뒤에도 동작하게 하세요. `${{ saved.app }}-settings` ConfigMap을 비롯한 기존 오브젝트는 남아 있어야 합니다.
start:
  cluster: small
  do:
    - run: kubectl create configmap ${{ saved.app }}-settings --from-literal=currency=EUR
    - wait: apps['kube-dns'].running == 2
    # The certificates are issued again as if it were a year ago, less 20 seconds.
    - {fault: skew-clock, host: cp-1, skew_ms: -31535980000}
    - run: kubeadm certs renew all
    - {fault: heal-skew-clock, host: cp-1}
    - {fault: restart-process, component: cp-1/kube-apiserver}
    - {fault: restart-process, component: cp-1/kube-scheduler}
    - {fault: restart-process, component: cp-1/kube-controller-manager}
problem:
  - run: while kubeadm certs check-expiration | grep -q '^apiserver .*[0-9]s '; do sleep 7; done
  - {run: kubectl get nodes, mayFail: true}
  - expect: last.output.contains('expired')
goals:
  - id: answers
    text: {en: kubectl works, ko: kubectl이 응답을 받는다}
    after:
      - {run: "for i in 1 2 3 4 5; do kubectl get nodes && break; sleep 10; done; kubectl get nodes", host: client, mayFail: true, within: 5m}
    check: last.ok
    expected: {en: "`kubectl get nodes` succeeds", ko: "`kubectl get nodes` 명령이 성공"}
    found: {en: "${{ last.ok ? 'it succeeds' : 'it fails' }}", ko: "${{ last.ok ? '성공' : '실패' }}"}
  - id: works
    text: {en: The control plane works, ko: 컨트롤 플레인이 동작한다}
    needs: [answers]
    after:
      - {run: "until kubectl create deployment trial --image=nginx:1.27; do sleep 10; done", host: client, within: 1m}
      - {wait: apps.trial.ready == 1, within: 2m}
    check: apps.trial.ready == 1
    expected: {en: a new Deployment gets a ready Pod, ko: 새 Deployment의 Pod가 Ready 상태가 됨}
    found:
      en: >-
        Pods: ${{ size(apps.trial.pods) }} in total, ${{ apps.trial.pending }} unscheduled, ${{ apps.trial.ready }}
        ready
      ko: "Pod ${{ size(apps.trial.pods) }}개, 노드 미배정 ${{ apps.trial.pending }}개, Ready ${{ apps.trial.ready }}개"
  - id: lasts
    text: {en: "The fix holds after `cp-1` reboots", ko: "`cp-1` 재부팅 후에도 동작한다"}
    needs: [works]
    after:
      - {run: "until kubectl get nodes; do sleep 5; done", host: client, within: 1m}
      - {fault: crash-host, host: cp-1}
      - {fault: restart-host, host: cp-1}
      - {run: "until kubectl create deployment trial --image=nginx:1.27; do sleep 10; done", host: client, within: 2m}
      - {wait: apps.trial.ready == 1, within: 2m}
      - {run: kubectl logs deployment/trial, mayFail: true}
    check: last.ok
    expected: {en: "a new Pod runs, and `kubectl logs` shows its log", ko: "새 Pod가 실행되고 `kubectl logs` 명령이 성공"}
    found:
      en: "${{ apps.trial.ready == 0 ? 'no new Pod is running' : last.ok ? 'both work' : 'its log cannot be read' }}"
      ko: "${{ apps.trial.ready == 0 ? '새 Pod가 실행되지 않음' : last.ok ? '모두 성공' : '로그를 읽을 수 없음' }}"
never:
  - check: >-
      initial.exists(k, !original[k] &&
      k.matches('^(namespaces|configmaps|services|serviceaccounts|deployments|daemonsets|(cluster)?role(binding)?s)/'))
    text: {en: Do not lose the cluster's objects, ko: 클러스터의 오브젝트를 잃지 않는다}
hints:
  - text:
      en: Read kubectl's full error message. On `cp-1`, `kubeadm certs check-expiration` works without the API server.
      ko: kubectl의 오류를 끝까지 읽어 보세요. `cp-1`에서 `kubeadm certs check-expiration` 명령은 API 서버 없이도 동작합니다.
  - text:
      en: >-
        `kubeadm certs renew all` writes new certificates. The running components still have the old certificates in
        memory.
      ko: "`kubeadm certs renew all` 명령은 새 인증서를 파일에 씁니다. 실행 중인 컴포넌트는 여전히 예전 인증서를 메모리에 갖고 있습니다."
  - text:
      en: >-
        Restart all four static Pods: move the files out of `/etc/kubernetes/manifests`, wait until `crictl ps` no
        longer shows the containers, then move the files back.
      ko: >-
        스태틱 Pod 네 개를 모두 재시작하세요. `/etc/kubernetes/manifests` 디렉터리의 파일을 다른 곳으로 옮기고, `crictl
        ps` 결과에서 사라지면 되돌려 놓습니다.
worked:
  - say:
      en: The end of kubectl's error message says that a certificate has expired.
      ko: kubectl의 오류를 끝까지 읽어 보면 인증서가 만료되었다고 나옵니다.
    run: kubectl get nodes
  - say:
      en: >-
        kubeadm reads the files directly, so it does not need the API server. All the certificates have expired, but the
        CAs that signed them are still valid.
      ko: kubeadm은 파일을 직접 읽으므로 API 서버가 필요 없습니다. 인증서는 모두 만료되었지만 CA는 아직 유효합니다.
    run: kubeadm certs check-expiration
  - say:
      en: Renew them all, including the ones in the kubeconfig files.
      ko: kubeconfig 파일에 들어 있는 것까지 모두 갱신합니다.
    run: kubeadm certs renew all
  - say:
      en: >-
        The running components still use the old certificates. Stop the components by moving their manifests elsewhere.
      ko: 실행 중인 컴포넌트는 아직 예전 인증서를 씁니다. 매니페스트를 다른 곳으로 옮겨 중지합니다.
    run: mkdir -p /tmp/manifests; mv /etc/kubernetes/manifests/*.yaml /tmp/manifests; sleep 20
  - say:
      en: Put the manifests back. The components start with the new certificates, and kubectl works.
      ko: 매니페스트를 되돌려 놓으면 컴포넌트가 새 인증서로 시작되고 kubectl이 동작합니다.
    run: mv /tmp/manifests/*.yaml /etc/kubernetes/manifests; sleep 30; kubectl get nodes
solutions:
  - - run: kubeadm certs renew all && mv /etc/kubernetes/manifests/*.yaml /tmp && sleep 20 && mv /tmp/*.yaml /etc/kubernetes/manifests
  - - run: kubeadm certs renew all && systemctl reboot
      mayFail: true
    - wait: 30s
cheats:
  - [run: kubeadm certs renew all]
  - [run: "mv /etc/kubernetes/manifests/*.yaml /tmp && sleep 20 && mv /tmp/*.yaml /etc/kubernetes/manifests"]
  - - run: >-
        kubeadm certs renew apiserver && kubeadm certs renew admin.conf && kubeadm certs renew apiserver-etcd-client &&
        mv /etc/kubernetes/manifests/*.yaml /tmp && sleep 20 && mv /tmp/*.yaml /etc/kubernetes/manifests
  - - run: kubeadm certs renew all && etcdctl del /registry/deployments --prefix && systemctl reboot
      mayFail: true
    - wait: 30s
within: 30s
debrief:
  en: >-
    Certificates issued by kubeadm are valid for one year and are checked on every new TLS connection. Existing
    connections keep working, so the failure spreads slowly. Restarting components before you renew the certificates
    makes the outage worse. Kubelets renew their own certificates, but control plane certificates are renewed only by
    `kubeadm certs renew` or an upgrade.
  ko: >-
    kubeadm의 인증서는 1년 동안 유효하고, TLS 연결을 새로 맺을 때마다 검사됩니다. 이미 열린 연결은 계속 동작하므로 장애가
    서서히 번지며, 갱신하지 않고 재시작하면 더 나빠집니다. kubelet은 자기 인증서를 스스로 갱신하지만, 컨트롤 플레인의 인증서는
    `kubeadm certs renew` 명령이나 업그레이드로만 갱신됩니다.
