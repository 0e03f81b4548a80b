format: exercise/1
id: etcd-backup
title: {en: Back up etcd, ko: etcd 백업하기}
topic: architecture
level: 2
minutes: 5
show: overview
allow: [why, pictures]
vary: {file: [before-upgrade, cluster-state, etcd-today], app: [shop, blog, wiki, forum]}
task:
  en: >-
    The cluster will be upgraded tonight. Its only backup, `/opt/last-month.db` on `cp-1`, is older than the ConfigMap
    `${{ saved.app }}-settings`.


    Save a snapshot of etcd as `/opt/${{ saved.file }}.db` on `cp-1`. Orrery will test your snapshot on a copy of your
    cluster. The test deletes the ConfigMap, verifies the snapshot's checksum and restores etcd from the snapshot.
  ko: |-
    오늘 밤 클러스터를 업그레이드합니다. 하나뿐인 백업인 `cp-1`의 `/opt/last-month.db` 파일은 `${{ saved.app }}-settings` ConfigMap보다 오래됐습니다.

    etcd 스냅샷을 `cp-1`의 `/opt/${{ saved.file }}.db` 경로에 저장하세요. 클러스터 복사본에서 ConfigMap을 삭제한 뒤, 이 파일의 체크섬을 확인하고 etcd를 복원해 검사합니다.
start:
  cluster: small
  do:
    - run: etcdctl snapshot save /opt/last-month.db
problem:
  - run: kubectl create configmap ${{ saved.app }}-settings --from-literal=currency=EUR
goals:
  - id: saved
    text: {en: The file is an etcd snapshot, ko: 파일이 etcd 스냅샷이다}
    after:
      - {run: "etcdutl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd-trial", mayFail: true}
    check: last.ok
    expected: {en: "`etcdutl snapshot restore` accepts it", ko: "`etcdutl snapshot restore` 명령이 성공"}
    found:
      en: >-
        ${{ last.ok ? 'it is accepted' : last.output.contains('no such file') ? 'there is no such file' :
        last.output.contains('missing hash') ? 'it has no checksum' : 'it is rejected' }}
      ko: "${{ last.ok ? '성공' : last.output.contains('no such file') ? '파일 없음' : last.output.contains('missing hash') ? '체크섬 없음' : '거부됨' }}"
  - id: restores
    text: {en: A restore brings the deleted ConfigMap back, ko: 복원하면 삭제된 ConfigMap이 돌아온다}
    needs: [saved]
    points: 2
    after:
      - {run: "kubectl delete configmap ${{ saved.app }}-settings --ignore-not-found", within: 40s}
      - run: >-
          etcdutl snapshot restore /opt/${{ saved.file }}.db --data-dir /var/lib/etcd-trial &&
          sed -i 's#path: /var/lib/.*#path: /var/lib/etcd-trial#' /etc/kubernetes/manifests/etcd.yaml
      - {wait: "('configmaps/' + saved.app + '-settings') in objects", within: 30s}
    check: objects['configmaps/' + saved.app + '-settings'].data.currency == 'EUR'
    expected: {en: the restored cluster has the ConfigMap, ko: 복원된 클러스터에 ConfigMap이 있음}
    found:
      en: "${{ ('configmaps/' + saved.app + '-settings') in objects ? 'the ConfigMap is there' : 'the ConfigMap is missing' }}"
      ko: "${{ ('configmaps/' + saved.app + '-settings') in objects ? 'ConfigMap 있음' : 'ConfigMap 없음' }}"
hints:
  - text:
      en: kubectl cannot make this backup. Use `etcdctl` on `cp-1` to ask the running etcd member for a consistent copy.
      ko: 이 백업은 kubectl로 만들 수 없습니다. `cp-1`에서 `etcdctl` 명령으로 실행 중인 멤버에게 일관된 복사본을 요청하세요.
  - text:
      en: >-
        `/etc/kubernetes/manifests/etcd.yaml` lists etcd's address and the files to pass to `--cacert`, `--cert` and
        `--key`.
      ko: "`/etc/kubernetes/manifests/etcd.yaml` 파일에 etcd의 주소와 `--cacert`, `--cert`, `--key` 옵션에 쓸 인증서가 나옵니다."
  - text:
      en: Run `etcdctl snapshot save /opt/${{ saved.file }}.db`, then check the result with `etcdutl snapshot status`.
      ko: "`etcdctl snapshot save /opt/${{ saved.file }}.db` 명령을 실행하고 `etcdutl snapshot status` 명령으로 결과를 확인하세요."
worked:
  - say:
      en: etcd's manifest lists its client address and the certificates you need to connect.
      ko: etcd 매니페스트에서 클라이언트용 주소와 접속에 필요한 인증서를 확인합니다.
    run: grep -E -- '--(listen-client-urls|trusted-ca-file|cert-file|key-file)' /etc/kubernetes/manifests/etcd.yaml
  - say:
      en: >-
        Use them to request a snapshot from etcd. Unlike a copy of etcd's data file, a snapshot is consistent and has a
        checksum.
      ko: >-
        이 값으로 실행 중인 etcd에 스냅샷을 요청합니다. 데이터 파일을 복사한 것과 달리 스냅샷은 일관성이 보장되고
        체크섬도 있습니다.
    run: >-
      etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt
      --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save
      /opt/${{ saved.file }}.db
  - say:
      en: Check the file. The table shows the snapshot's hash, revision and number of keys.
      ko: 파일을 검사합니다. 표에 해시, 리비전, 키 개수가 나옵니다.
    run: etcdutl snapshot status /opt/${{ saved.file }}.db -w table
solutions:
  - - run: >-
        ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt
        --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/${{ saved.file }}.db
  - [run: "etcdctl snapshot save /tmp/a.db && cp /tmp/a.db /opt/${{ saved.file }}.db"]
cheats:
  - [run: "cp /opt/last-month.db /opt/${{ saved.file }}.db"]
  - [run: "cp /var/lib/etcd/member/snap/db /opt/${{ saved.file }}.db"]
  - [run: "kubectl get configmaps -A -o yaml > /opt/${{ saved.file }}.db"]
within: 20s
debrief:
  en: >-
    Every Kubernetes object is stored under a key in etcd, so a snapshot captures all of them at a single revision. It
    does not include the data in volumes or the certificates on the nodes. A snapshot does include every Secret, so
    store it securely on a different machine.
  ko: >-
    쿠버네티스 오브젝트는 모두 etcd의 키이므로 스냅샷 하나에 한 리비전 시점의 모든 오브젝트가 담깁니다. 볼륨의 데이터와
    노드의 인증서는 담기지 않습니다. Secret은 모두 들어 있으니 다른 머신에 안전하게 보관하세요.
