format: exercise/1
id: broken-kube-proxy
title: {en: Ready Pods that no request reaches, ko: Ready인데 요청이 닿지 않는 Pod}
topic: networking
level: 2
minutes: 8
vary: {app: [shop, blog, wiki, forum], file: [configuration.conf, config.yaml, kube-proxy.conf]}
task:
  en: |-
    Since the Pods of the Deployment `${{ saved.app }}` were replaced, the Pod `visitor` gets no answer from the Service `${{ saved.app }}`. The new Pods are ready. Other teams report that new Services do not work either.

    Make Services work again on every node. Leave `visitor` as it is.
  ko: |-
    `${{ saved.app }}` Deployment의 Pod가 교체된 뒤로 `visitor` Pod가 `${{ saved.app }}` 서비스에서 응답을 받지 못합니다. 새 Pod는 Ready 상태입니다. 다른 팀에서도 새로 만든 서비스가 동작하지 않는다고 합니다.

    모든 노드에서 서비스가 다시 동작하게 하세요. `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - run: >-
        kubectl create deployment ${{ saved.app }} --image=nginx:1.27 &&
        kubectl expose deployment ${{ saved.app }} --port=80 &&
        kubectl run visitor --image=busybox:1.36 -- sh -c 'while true; do wget -qO /dev/null -T 2 ${{ saved.app }}; sleep 1; done'
    - wait: traffic.visitor.working
problem:
  - run: >-
      kubectl -n kube-system patch daemonset kube-proxy --type=json
      -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/1","value":"--config=/var/lib/kube-proxy/${{ saved.file }}"}]' &&
      kubectl -n kube-system delete pod -l k8s-app=kube-proxy
  - run: kubectl rollout restart deployment ${{ saved.app }} && kubectl rollout status deployment ${{ saved.app }}
  - wait: traffic.visitor.blocked
goals:
  - id: answers
    text: {en: "`visitor` gets answers from the Service", ko: "`visitor` Pod가 서비스에서 응답을 받는다"}
    check: traffic.visitor.working && traffic.visitor.server == saved.app
    holds: 15s
    expected: {en: every request succeeds for 15 s, ko: 15초 동안 모든 요청이 성공}
    found: {en: "the last request: ${{ traffic.visitor.outcome }}", ko: "마지막 요청: ${{ traffic.visitor.outcome }}"}
  - id: new-service
    text: {en: A new Service works on every node, ko: 새 서비스가 모든 노드에서 동작한다}
    needs: [answers]
    each: "['cp-1', 'worker-1', 'worker-2']"
    after:
      - run: kubectl expose deployment ${{ saved.app }} --name=trial-service --port=80
      - wait: 4s
      - {run: "curl -sS -m 2 ${{ objects['services/trial-service'].spec.clusterIP }}", host: "${{ saved.each }}", mayFail: true}
    check: last.ok
    expected: {en: its cluster IP answers on each node, ko: 각 노드에서 클러스터 IP가 응답}
    found: {en: "on ${{ saved.each }}: ${{ last.ok ? 'it answers' : 'no answer' }}", ko: "${{ saved.each }}: ${{ last.ok ? '응답함' : '응답 없음' }}"}
never:
  - check: "!original['pods/visitor']"
    text: {en: "Do not delete the Pod `visitor`", ko: "`visitor` Pod를 삭제하지 마세요"}
hints:
  - text:
      en: Compare a request to a Pod's address with one to the Service's. Which component turns a Service into rules on each node?
      ko: Pod 주소로 보낸 요청과 서비스 주소로 보낸 요청을 비교해 보세요. 노드마다 서비스를 규칙으로 바꾸는 컴포넌트는 무엇인가요?
  - when: apps['kube-proxy'].ready < 3
    text:
      en: "Look at `kubectl -n kube-system get pods`, then at `kubectl -n kube-system logs daemonset/kube-proxy`."
      ko: "`kubectl -n kube-system get pods` 결과를 본 다음 `kubectl -n kube-system logs daemonset/kube-proxy` 명령으로 로그를 읽어 보세요."
  - when: apps['kube-proxy'].ready < 3
    text:
      en: The keys of the ConfigMap `kube-proxy` become the files in `/var/lib/kube-proxy`. The flag `--config` in the DaemonSet must name one of them.
      ko: "`kube-proxy` ConfigMap의 키가 `/var/lib/kube-proxy` 폴더의 파일이 됩니다. DaemonSet의 `--config` 플래그는 그중 하나를 가리켜야 합니다."
solutions:
  - [run: kubectl -n kube-system rollout undo daemonset kube-proxy]
  - - run: >-
        kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/^  config.conf:/  ${{ saved.file }}:/' | kubectl replace -f - &&
        kubectl -n kube-system rollout restart daemonset kube-proxy
cheats:
  - [run: kubectl -n kube-system rollout restart daemonset kube-proxy]
  - [run: "kubectl delete service ${{ saved.app }} && kubectl expose deployment ${{ saved.app }} --port=80 --cluster-ip=None"]
  - [run: kubectl -n kube-system delete daemonset kube-proxy]
within: 70s
debrief:
  en: >-
    kube-proxy's DaemonSet named a configuration file that its ConfigMap does not have, so kube-proxy ended at each start.
    Nobody noticed at first, because the kernel keeps applying the rules that were written last. When the Pods got new
    addresses, these rules still led to the old ones.
  ko: >-
    kube-proxy DaemonSet이 ConfigMap에 없는 설정 파일을 가리켜서 kube-proxy가 시작할 때마다 종료됐습니다.
    커널은 마지막으로 작성된 규칙을 계속 적용하므로 처음에는 문제가 드러나지 않았습니다. Pod의 주소가 바뀐 뒤에도
    규칙은 예전 주소를 가리키고 있었습니다.
