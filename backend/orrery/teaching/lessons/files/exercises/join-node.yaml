format: exercise/1
id: join-node
title: {en: Add a worker to the cluster, ko: 클러스터에 워커 추가하기}
topic: architecture
level: 2
minutes: 7
show: nodes
allow: [pictures]
vary: {app: [shop, blog, wiki, forum], node: [worker-1, worker-2]}
task:
  en: >-
    The Deployment `${{ saved.app }}` needs two workers, but the cluster has only one. The machine `${{ saved.node }}`
    is ready to join: it has a container runtime, the kubelet and kubeadm, and you can reach it with `ssh`. The control
    plane node is `cp-1`.


    A colleague left the script `/opt/join.sh` on `${{ saved.node }}`, but it hangs. Add the machine to the cluster so
    that `${{ saved.app }}` runs on both workers. Do not create credentials that never expire.
  ko: |-
    `${{ saved.app }}` Deployment에는 워커가 두 대 필요한데 클러스터에는 한 대뿐입니다. `${{ saved.node }}` 머신에는 컨테이너 런타임, kubelet, kubeadm이 설치되어 있고 `ssh`로 접속할 수 있습니다. 컨트롤 플레인은 `cp-1`입니다.

    동료가 `${{ saved.node }}` 머신에 `/opt/join.sh` 스크립트를 남겼지만, 실행하면 멈춘 채 끝나지 않습니다. 이 머신을 클러스터에 추가해서 `${{ saved.app }}` Pod가 두 워커 모두에서 실행되게 하세요. 만료되지 않는 자격 증명은 만들지 마세요.
start:
  cluster: small
  do:
    - run: |-
        kubectl drain ${{ saved.node }} --ignore-daemonsets --grace-period=1 &&
        ssh ${{ saved.node }} kubeadm reset -f && kubectl delete node ${{ saved.node }}
    - apply:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "${{ saved.app }}"}
        spec:
          replicas: 2
          selector: {matchLabels: {app: "${{ saved.app }}"}}
          template:
            metadata: {labels: {app: "${{ saved.app }}"}}
            spec:
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: "${{ saved.app }}"}}}
              containers: [{name: web, image: "nginx:1.27"}]
problem:
  - run: ssh cp-1 kubeadm token create --ttl 2s --print-join-command | ssh ${{ saved.node }} 'cat > /opt/join.sh; chmod +x /opt/join.sh'
  - wait: 3s
  - wait: apps[saved.app].ready == 1
goals:
  - id: joined
    text: {en: "`${{ saved.node }}` has joined the cluster and is Ready", ko: "`${{ saved.node }}` 머신이 클러스터의 Ready 노드다"}
    check: >-
      ('leases/kube-node-lease/' + saved.node) in objects
      && nodes[saved.node].ready && has(objects['leases/kube-node-lease/' + saved.node].spec.renewTime)
    holds: 5s
    expected: {en: a Node whose kubelet reports Ready, ko: kubelet이 Ready를 보고하는 노드}
    found:
      en: "ready nodes: ${{ nodes.filter(name, nodes[name].ready).join(', ') }}"
      ko: "Ready 노드: ${{ nodes.filter(name, nodes[name].ready).join(', ') }}"
  - id: runs
    text: {en: "`${{ saved.app }}` runs on both workers", ko: "`${{ saved.app }}` Pod가 두 워커 모두에서 실행된다"}
    needs: [joined]
    check: >-
      ['worker-1', 'worker-2'].all(name, name in apps[saved.app].nodes)
      && apps[saved.app].ready == size(apps[saved.app].nodes) && apps[saved.app].running == size(apps[saved.app].nodes)
    holds: 5s
    expected: {en: a ready Pod on each worker, ko: 워커마다 Ready Pod 하나}
    found:
      en: "${{ apps[saved.app].ready }} ready, ${{ apps[saved.app].pending }} without a node"
      ko: "Ready ${{ apps[saved.app].ready }}개, 노드를 배정받지 못한 Pod ${{ apps[saved.app].pending }}개"
never:
  - check: >-
      objects.exists(key, key.startsWith('secrets/') && (objects[key].type == 'kubernetes.io/service-account-token' ||
      (key.startsWith('secrets/kube-system/bootstrap-token-') && !has(objects[key].data.expiration))))
    text: {en: Do not create a token that never expires., ko: 만료되지 않는 토큰을 만들지 마세요.}
hints:
  - when: "!(saved.node in nodes)"
    text:
      en: Press Ctrl-C to stop the script. Run the same kubeadm command with `--v=2` to see what it is waiting for.
      ko: Ctrl-C로 스크립트를 중단할 수 있습니다. 스크립트의 명령에 `--v=2`를 붙여 실행하면 kubeadm이 무엇을 기다리는지 출력합니다.
  - when: "!(saved.node in nodes)"
    text:
      en: Does `kubeadm token list` on `cp-1` show the token that the script uses?
      ko: "`cp-1`에서 `kubeadm token list`를 실행해 보세요. 스크립트가 쓰는 토큰이 목록에 있나요?"
  - text:
      en: >-
        `kubeadm token create --print-join-command` on `cp-1` prints a command with a new token. Run that on
        `${{ saved.node }}`. If an earlier attempt left files there, run `kubeadm reset` first.
      ko: "`cp-1`에서 `kubeadm token create --print-join-command`를 실행하면 새 토큰이 든 명령이 나옵니다. 그 명령을 `${{ saved.node }}` 머신에서 실행하세요. 이전 시도에서 남은 파일이 있으면 먼저 `kubeadm reset`을 실행합니다."
worked:
  - say:
      en: The script uses the bootstrap token given after `--token`.
      ko: 스크립트는 `--token` 뒤에 적힌 부트스트랩 토큰으로 클러스터에 조인합니다.
    run: ssh ${{ saved.node }} cat /opt/join.sh
  - say:
      en: That token has expired, so the cluster no longer accepts it.
      ko: 클러스터의 유효한 토큰 중에 그 토큰이 없습니다. 이미 만료되었습니다.
    run: kubeadm token list
  - say:
      en: Create a token that is valid for one hour, and save the join command that kubeadm prints.
      ko: 한 시간 동안 유효한 토큰을 만들고, kubeadm이 출력하는 조인 명령을 변수에 저장합니다.
    run: join=$(kubeadm token create --ttl 1h --print-join-command); echo $join
  - say:
      en: Run that command on the new machine.
      ko: 새 머신에서 그 명령을 실행합니다.
    run: ssh ${{ saved.node }} $join
  - say:
      en: When the node is Ready, the waiting Pod starts there.
      ko: 노드가 Ready 상태가 되면 대기 중이던 Pod가 그곳에서 시작됩니다.
    run: kubectl rollout status deployment/${{ saved.app }} --timeout=120s; kubectl get pods -o wide
within: 1m
solutions:
  - [run: "ssh ${{ saved.node }} $(ssh cp-1 kubeadm token create --print-join-command)"]
  - - run: ssh cp-1 kubeadm token create --ttl 10m $(ssh ${{ saved.node }} cat /opt/join.sh | cut -d' ' -f5)
    - run: ssh ${{ saved.node }} bash /opt/join.sh
cheats:
  - [run: "ssh ${{ saved.node }} $(ssh cp-1 kubeadm token create --ttl 0 --print-join-command)"]
  - - apply:
        apiVersion: v1
        kind: Node
        metadata: {name: "${{ saved.node }}", labels: {kubernetes.io/hostname: "${{ saved.node }}"}}
        status: {conditions: [{type: Ready, status: "True"}], allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}
  - [run: "kubectl taint node cp-1 node-role.kubernetes.io/control-plane-"]
  - - apply:
        apiVersion: v1
        kind: Secret
        metadata: {name: forever, annotations: {kubernetes.io/service-account.name: default}}
        type: kubernetes.io/service-account-token
    - run: ssh ${{ saved.node }} $(ssh cp-1 kubeadm token create --print-join-command)
debrief:
  en: >-
    At first, a new machine and the cluster have no reason to trust each other. The machine verifies the cluster in two
    ways. First, it checks that the public ConfigMap `cluster-info` is signed with the bootstrap token. Second, it
    checks the cluster's certificate authority against the hash in the join command. The machine then uses the same
    token to request a certificate for its kubelet. The script's token had expired, so its signature had been removed
    from `cluster-info`. kubeadm waits five minutes for a signature before giving up.
  ko: >-
    새 머신과 클러스터는 서로를 모릅니다. 공개 ConfigMap `cluster-info`에는 부트스트랩 토큰으로 만든 서명이 있고 해시는 클러스터의
    CA를 가리키므로, 머신은 클러스터를 신뢰할 수 있습니다. 그다음 같은 토큰으로 kubelet의 인증서를 요청합니다. 스크립트의 토큰은
    만료되어 서명이 사라졌고, 이때 kubeadm은 5분 동안 서명을 기다린 뒤에야 실패합니다.
