format: exercise/1
id: quorum-lost
title: {en: Only one control plane node is left, ko: 컨트롤 플레인 셋 중 하나만 남았을 때}
topic: architecture
level: 3
minutes: 15
show: overview
vary: {survivor: [cp-1, cp-2, cp-3], app: [shop, blog, wiki, forum]}
task:
  en: >-
    Two of the three control plane nodes have been destroyed and will not come back. `${{ saved.survivor }}` is still
    running, but kubectl gets no useful response. There is no snapshot.


    Get the cluster working again on `${{ saved.survivor }}` alone (`ssh ${{ saved.survivor }}`). Keep all of its
    objects, such as the ConfigMap `${{ saved.app }}-settings`. New etcd members will be added next week, and they must
    not be dropped when etcd restarts.
  ko: |-
    컨트롤 플레인 세 대 중 두 대가 파손되어 복구할 수 없습니다. `${{ saved.survivor }}` 노드는 살아 있지만 kubectl이 제대로 응답을 받지 못합니다. 스냅샷은 없습니다.

    `${{ saved.survivor }}` 노드 하나로 클러스터가 다시 동작하게 하세요(`ssh ${{ saved.survivor }}`). `${{ saved.app }}-settings` ConfigMap을 비롯한 모든 오브젝트가 남아 있어야 합니다. 다음 주에 etcd 멤버를 추가할 예정이며, 그 멤버는 etcd를 재시작해도 유지되어야 합니다.
start:
  cluster: {controlPlanes: 3, workers: 1}
  do:
    - run: kubectl create configmap ${{ saved.app }}-settings --from-literal=currency=EUR
    - wait: 1s
    - save:
        lost: "['cp-1', 'cp-2', 'cp-3'].filter(name, name != saved.survivor)"
        uid: objects['configmaps/' + saved.app + '-settings'].metadata.uid
problem:
  - {fault: crash-host, host: "${{ saved.lost[0] }}"}
  - {fault: crash-host, host: "${{ saved.lost[1] }}"}
  - wait: leaders.etcd == ''
goals:
  - id: leads
    text: {en: etcd works and has the cluster's objects, ko: etcd가 동작하고 클러스터의 오브젝트가 남아 있다}
    points: 2
    check: leaders.etcd == saved.survivor && objects['configmaps/' + saved.app + '-settings'].metadata.uid == saved.uid
    holds: 20s
    expected: {en: "etcd has a leader, and the original ConfigMap exists", ko: 리더가 있고 원래 ConfigMap이 있음}
    found:
      en: >-
        ${{ leaders.etcd == '' ? 'no leader' : ('configmaps/' + saved.app + '-settings') in objects ? 'a leader and a
        ConfigMap with that name' : 'a leader, but no such ConfigMap' }}
      ko: "${{ leaders.etcd == '' ? '리더 없음' : ('configmaps/' + saved.app + '-settings') in objects ? '리더 있음, 같은 이름의 ConfigMap 있음' : '리더 있음, ConfigMap 없음' }}"
  - id: works
    text: {en: The control plane works, ko: 컨트롤 플레인이 동작한다}
    needs: [leads]
    after:
      - {run: "until kubectl create deployment trial --image=nginx:1.27; do sleep 10; done", host: "${{ saved.survivor }}", within: 6m}
      - {wait: apps.trial.ready == 1, within: 6m}
    check: apps.trial.ready == 1
    expected: {en: a new Deployment gets a ready Pod, ko: 새 Deployment의 Pod가 Ready 상태가 됨}
    found: {en: "${{ apps.trial.ready }} ready", ko: "Ready ${{ apps.trial.ready }}개"}
  - id: grows
    text: {en: New members survive an etcd restart, ko: etcd를 재시작해도 새 멤버가 남는다}
    needs: [leads]
    after:
      - {run: "etcdctl member add cp-4 --learner --peer-urls=https://10.0.0.14:2380", host: "${{ saved.survivor }}"}
      - {fault: restart-process, component: "${{ saved.survivor }}/etcd"}
      - wait: 8s
      - {run: etcdctl member list, host: "${{ saved.survivor }}", mayFail: true}
    check: last.output.contains('10.0.0.14')
    expected: {en: the added member is still listed, ko: 추가한 멤버가 목록에 남아 있음}
    found:
      en: "${{ last.output.contains('10.0.0.14') ? 'it is listed' : 'it is gone after the restart' }}"
      ko: "${{ last.output.contains('10.0.0.14') ? '목록에 있음' : '재시작 후 사라짐' }}"
hints:
  - when: leaders.etcd == ''
    text:
      en: >-
        One member out of three is not a majority. The surviving member cannot even remove the other two, because a
        membership change is also a write. However, all the data is still on its disk.
      ko: 셋 중 하나는 과반이 아닙니다. 멤버 제거도 쓰기이므로 나머지 둘을 제거할 수도 없습니다. 하지만 디스크에는 모든 데이터가 있습니다.
  - when: leaders.etcd == ''
    text:
      en: >-
        Start a new single-member cluster from this data. etcd has a flag for that, and `etcdutl snapshot restore` can
        also read `/var/lib/etcd/member/snap/db`. Back up the directory first.
      ko: >-
        이 데이터로 멤버가 하나인 새 클러스터를 시작하세요. etcd에 그런 플래그가 있고, `etcdutl snapshot restore`
        명령으로 `/var/lib/etcd/member/snap/db` 파일을 복원할 수도 있습니다. 먼저 디렉터리를 복사해 두세요.
  - when: leaders.etcd == ''
    text:
      en: Add `--force-new-cluster` to the command in `/etc/kubernetes/manifests/etcd.yaml`.
      ko: "`/etc/kubernetes/manifests/etcd.yaml` 파일의 command에 `--force-new-cluster` 플래그를 추가하세요."
  - when: leaders.etcd != ''
    text:
      en: >-
        `--force-new-cluster` removes all other members every time etcd starts. If you used it, take it out of the
        manifest now.
      ko: "`--force-new-cluster` 플래그는 시작할 때마다 다른 멤버를 모두 제거합니다. 사용했다면 이제 매니페스트에서 지우세요."
worked:
  - say:
      en: Log in to the surviving control plane node.
      ko: 남아 있는 컨트롤 플레인에 접속합니다.
    run: ssh ${{ saved.survivor }}
  - say:
      en: etcd is running but unhealthy. One member out of three is not a majority, so it cannot commit anything.
      ko: etcd는 실행 중이지만 정상이 아닙니다. 멤버 셋 중 하나로는 과반이 되지 않아 아무것도 커밋할 수 없습니다.
    run: crictl ps --name etcd; etcdctl endpoint health
  - say:
      en: This disk has the only copy of the cluster's data. Back up the directory before you change anything.
      ko: 클러스터의 데이터는 이제 이 디스크에만 있습니다. 무엇이든 바꾸기 전에 디렉터리를 복사해 둡니다.
    run: cp -r /var/lib/etcd /var/lib/etcd-backup
  - say:
      en: >-
        Add `--force-new-cluster` to the etcd command line. This restarts etcd as a single-member cluster with its
        existing data.
      ko: >-
        etcd의 명령에 `--force-new-cluster` 플래그를 추가합니다. etcd가 데이터를 유지한 채 유일한 멤버로 다시
        시작됩니다.
    run: >-
      sed -i 's/^    - etcd$/&\n    - --force-new-cluster/' /etc/kubernetes/manifests/etcd.yaml; sleep 30; etcdctl
      member list
  - say:
      en: Now remove the flag. Otherwise, any new members would be dropped at the next restart.
      ko: 플래그를 다시 지웁니다. 그대로 두면 재시작할 때마다 새 멤버가 제거됩니다.
    run: sed -i '/--force-new-cluster/d' /etc/kubernetes/manifests/etcd.yaml; sleep 30
  - say:
      en: The API server responds again, and the objects are still there.
      ko: API가 다시 응답하고 오브젝트도 그대로 있습니다.
    run: kubectl get configmap ${{ saved.app }}-settings
solutions:
  - - {run: "sed -i 's#^\\( *\\)- --name=.*#&\\n\\1- --force-new-cluster#' /etc/kubernetes/manifests/etcd.yaml", host: "${{ saved.survivor }}"}
    - wait: leaders.etcd != ''
    - {run: "sed -i /force-new-cluster/d /etc/kubernetes/manifests/etcd.yaml", host: "${{ saved.survivor }}"}
  - - host: ${{ saved.survivor }}
      run: >-
        cp /var/lib/etcd/member/snap/db /opt/db &&
        etcdutl snapshot restore /opt/db --skip-hash-check --data-dir /var/lib/etcd-restored &&
        sed -i 's#path: /var/lib/etcd#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
cheats:
  - [{run: "sed -i 's#^\\( *\\)- --name=.*#&\\n\\1- --force-new-cluster#' /etc/kubernetes/manifests/etcd.yaml", host: "${{ saved.survivor }}"}]
  - [{run: "sed -i 's#path: /var/lib/etcd#path: /var/lib/etcd-new#' /etc/kubernetes/manifests/etcd.yaml", host: "${{ saved.survivor }}"}]
within: 50s
debrief:
  en: >-
    etcd commits a write only after a majority of its members have stored it. A membership change is also a write, so
    the survivor could never have recovered on its own. A new cluster built from its data has just one member, which
    forms a majority on its own. Any writes that reached only the other two members are lost. Until you add members, one
    more failure could destroy everything, so save a snapshot now.
  ko: >-
    etcd는 멤버의 과반이 저장한 쓰기만 커밋하고, 멤버 변경도 그런 쓰기입니다. 그래서 남은 멤버는 스스로 복구될 수 없었습니다.
    그 데이터로 만든 새 클러스터는 멤버가 하나라 혼자서 과반이 되며, 나머지 둘에만 있던 쓰기는 사라집니다. 멤버를 추가하기 전에
    또 장애가 나면 모두 잃으니 지금 스냅샷을 저장하세요.
