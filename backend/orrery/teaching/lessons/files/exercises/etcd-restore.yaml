format: exercise/1
id: etcd-restore
title: {en: Restore a deleted namespace, ko: 삭제된 네임스페이스 되살리기}
topic: architecture
level: 2
minutes: 10
show: overview
vary: {space: [billing, orders, payroll, tickets], file: [nightly, snapshot-0300, etcd-backup]}
task:
  en: >-
    Someone deleted the namespace `${{ saved.space }}`, and the Pod `visitor` can no longer reach the Service that was
    in it. Nobody has a copy of the manifests or of the key stored in the namespace's Secret.


    `/opt/${{ saved.file }}.db` on `cp-1` is an etcd snapshot taken before the deletion. Restore the cluster from it.
    Recreating objects with the same names does not count.
  ko: >-
    누군가 `${{ saved.space }}` 네임스페이스를 삭제해서 `visitor` Pod가 그 안의 Service에 접속하지 못합니다.
    매니페스트도, Secret에 들어 있던 키도 남아 있지 않습니다.


    `cp-1`의 `/opt/${{ saved.file }}.db` 파일은 삭제 전에 만든 etcd 스냅샷입니다. 이 스냅샷으로 클러스터를 복원하세요.
    같은 이름으로 새로 만든 오브젝트는 인정되지 않습니다.
start:
  cluster: small
  do:
    - run: >-
        kubectl create namespace ${{ saved.space }} &&
        kubectl -n ${{ saved.space }} create secret generic signing --from-literal=key=k$RANDOM$RANDOM &&
        kubectl -n ${{ saved.space }} create deployment web --image=nginx:1.27 &&
        kubectl -n ${{ saved.space }} expose deployment web --port=80 &&
        kubectl run visitor --image=busybox:1.36 -- sh -c 'while true; do wget -qO /dev/null -T 2 web.${{ saved.space }}; sleep 1; done'
    - wait: traffic.visitor.working
    - save: {uid: "objects['secrets/' + saved.space + '/signing'].metadata.uid"}
    - run: etcdctl snapshot save /opt/${{ saved.file }}.db
problem:
  - run: kubectl delete namespace ${{ saved.space }}
  - wait: traffic.visitor.blocked
goals:
  - id: restored
    text: {en: The original objects are back, ko: 원래 오브젝트가 돌아온다}
    points: 2
    check: objects['secrets/' + saved.space + '/signing'].metadata.uid == saved.uid
    expected: {en: "the Secret `signing` from before the deletion", ko: "삭제 전의 `signing` Secret"}
    found:
      en: >-
        ${{ !(('secrets/' + saved.space + '/signing') in objects) ? 'no such Secret' : objects['secrets/' + saved.space
        + '/signing'].metadata.uid == saved.uid ? 'the original Secret' : 'a new Secret with that name' }}
      ko: "${{ !(('secrets/' + saved.space + '/signing') in objects) ? 'Secret 없음' : objects['secrets/' + saved.space + '/signing'].metadata.uid == saved.uid ? '원래 Secret' : '이름만 같은 새 Secret' }}"
  - id: answers
    text: {en: "`visitor` gets responses again", ko: "`visitor` Pod가 다시 응답을 받는다"}
    needs: [restored]
    check: traffic.visitor.working
    holds: 10s
    expected: {en: every request succeeds for 10 s, ko: 10초 동안 모든 요청이 성공}
    found: {en: "last request: ${{ traffic.visitor.outcome }}", ko: "마지막 요청: ${{ traffic.visitor.outcome }}"}
  - id: works
    text: {en: The control plane works, ko: 컨트롤 플레인이 동작한다}
    needs: [answers]
    after:
      - {run: "kubectl create deployment trial --image=nginx:1.27", within: 40s}
      - {wait: apps.trial.ready == 1, within: 90s}
    check: apps.trial.ready == 1
    expected: {en: a new Deployment gets a ready Pod, ko: 새 Deployment의 Pod가 Ready 상태가 됨}
    found: {en: "${{ apps.trial.ready }} ready", ko: "Ready ${{ apps.trial.ready }}개"}
hints:
  - when: "!(('secrets/' + saved.space + '/signing') in objects)"
    text:
      en: >-
        `etcdutl snapshot restore` does not talk to the running etcd member. It creates a new data directory at the path
        given by `--data-dir`.
      ko: >-
        `etcdutl snapshot restore` 명령은 실행 중인 etcd에 접속하지 않습니다. `--data-dir` 옵션으로 지정한 새 데이터
        디렉터리를 만들 뿐입니다.
  - text:
      en: >-
        etcd runs as a static Pod. Which host directory does `/etc/kubernetes/manifests/etcd.yaml` mount into the etcd
        container?
      ko: etcd는 스태틱 Pod입니다. `/etc/kubernetes/manifests/etcd.yaml` 파일은 호스트의 어느 디렉터리를 마운트하나요?
  - text:
      en: >-
        Restore to `/var/lib/etcd-restored` and set that as the `hostPath` of the `etcd-data` volume. `--data-dir` in
        the manifest is a path inside the container, so it does not need to change.
      ko: >-
        `/var/lib/etcd-restored` 디렉터리에 복원하고, `etcd-data` 볼륨의 `hostPath` 값을 그 디렉터리로 바꾸세요.
        매니페스트의 `--data-dir` 값은 컨테이너 안의 경로이므로 그대로 둡니다.
  - when: objects['secrets/' + saved.space + '/signing'].metadata.uid == saved.uid
    text:
      en: >-
        The data is back, but the components still have the old state in their caches. Wait two minutes, or restart the
        components with `crictl stop`. If you moved any manifests, put them back; `crictl ps` shows what is running.
      ko: 데이터는 돌아왔습니다. 컴포넌트의 캐시에는 아직 복원 전 상태가 남아 있습니다. 2분쯤 기다리거나 `crictl stop` 명령으로 컴포넌트를 재시작하세요. 매니페스트를 옮겼다면 되돌려 놓고, `crictl ps` 명령으로 무엇이 실행 중인지 확인하세요.
worked:
  - say:
      en: Check that the snapshot can be read before you change anything.
      ko: 무엇이든 바꾸기 전에 스냅샷을 읽을 수 있는지 확인합니다.
    run: etcdutl snapshot status /opt/${{ saved.file }}.db -w table
  - say:
      en: Restore it into a new directory. Bumping the revision tells every client that its cache is out of date.
      ko: 새 디렉터리에 복원합니다. 리비전을 높여 두면 모든 클라이언트가 자기 캐시가 낡았다는 것을 알게 됩니다.
    run: >-
      etcdutl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd-restored --bump-revision 1000000000
      --mark-compacted
  - say:
      en: >-
        Stop the control plane by moving its manifests elsewhere. This ensures that no component keeps the old state in
        memory.
      ko: >-
        매니페스트를 다른 곳으로 옮겨 컨트롤 플레인을 중지합니다. 이전 상태를 메모리에 가진 컴포넌트가 남지 않게 하기
        위해서입니다.
    run: mkdir -p /tmp/manifests; mv /etc/kubernetes/manifests/*.yaml /tmp/manifests; sleep 20
  - say:
      en: Point the `hostPath` of etcd's volume at the new directory. The path inside the container stays the same.
      ko: etcd 볼륨의 `hostPath`가 새 디렉터리를 가리키게 합니다. 컨테이너 안의 경로는 그대로 둡니다.
    run: "sed -i 's,path: /var/lib/etcd$,path: /var/lib/etcd-restored,' /tmp/manifests/etcd.yaml"
  - say:
      en: Put the manifests back. The kubelet starts the control plane with the restored data.
      ko: 매니페스트를 되돌려 놓으면 kubelet이 복원된 데이터로 컨트롤 플레인을 시작합니다.
    run: mv /tmp/manifests/*.yaml /etc/kubernetes/manifests; sleep 30
  - say:
      en: The namespace is back, with its Secret, Service and Deployment.
      ko: 네임스페이스가 Secret, Service, Deployment와 함께 돌아왔습니다.
    run: kubectl -n ${{ saved.space }} get secrets,services,deployments
solutions:
  - - run: >-
        etcdutl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd-restored &&
        sed -i 's#path: /var/lib/etcd#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
  - - run: >-
        mv /etc/kubernetes/manifests/*.yaml /tmp && sleep 10 && mv /var/lib/etcd /var/lib/etcd.old &&
        etcdctl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd && mv /tmp/*.yaml /etc/kubernetes/manifests
cheats:
  - - run: >-
        kubectl create namespace ${{ saved.space }} &&
        kubectl -n ${{ saved.space }} create secret generic signing --from-literal=key=k &&
        kubectl -n ${{ saved.space }} create deployment web --image=nginx:1.27 &&
        kubectl -n ${{ saved.space }} expose deployment web --port=80
  - [run: "etcdutl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd-restored"]
  - - run: >-
        etcdutl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd-restored &&
        sed -i 's#data-dir=/var/lib/etcd#data-dir=/var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml
within: 2m
debrief:
  en: >-
    Deleting a namespace removes all of its objects from etcd, and Kubernetes has no undo. A restore creates a new data
    directory from the snapshot, but etcd does not use that directory until you mount it in the etcd manifest. The whole
    cluster goes back in time, so every other change made since the snapshot is lost too.
  ko: >-
    네임스페이스를 삭제하면 그 안의 모든 오브젝트가 etcd에서 지워지고, 쿠버네티스에는 되돌리기가 없습니다. 복원은
    스냅샷으로 새 데이터 디렉터리를 만드는 일이고, 매니페스트가 그 디렉터리를 마운트해야 etcd가 사용합니다. 클러스터
    전체가 과거로 돌아가므로 스냅샷 이후의 변경도 모두 사라집니다.
