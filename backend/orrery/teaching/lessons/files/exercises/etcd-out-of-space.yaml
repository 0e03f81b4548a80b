format: exercise/1
id: etcd-out-of-space
title: {en: A read-only cluster, ko: 읽기만 되는 클러스터}
topic: troubleshooting
level: 2
minutes: 10
show: overview
vary: {app: [shop, blog, wiki, forum], tool: [inventory, scanner, reporter]}
task:
  en: >-
    `kubectl get` works, but nobody can create or change anything: try `kubectl create configmap test`. The control
    plane node is `cp-1`.


    Make the cluster accept writes again, with room for at least 1 MB of new objects. Do not lose any existing objects,
    such as the ConfigMap `${{ saved.app }}-settings`.
  ko: |-
    `kubectl get` 명령은 되는데 아무것도 만들거나 바꿀 수 없습니다. `kubectl create configmap test` 명령으로 확인해 보세요. 컨트롤 플레인은 `cp-1`입니다.

    클러스터가 다시 쓰기 요청을 처리하고, 새 오브젝트를 1 MB 이상 저장할 수 있게 하세요. `${{ saved.app }}-settings` ConfigMap을 비롯한 기존 오브젝트를 잃으면 안 됩니다.
start:
  cluster: small
  do:
    - run: >-
        kubectl create configmap ${{ saved.app }}-settings --from-literal=currency=EUR &&
        sed -i 's#^\( *\)- --name=.*#&\n\1- --quota-backend-bytes=4194304#' /etc/kubernetes/manifests/etcd.yaml
    - wait: 5s
    - wait: leaders.etcd != ''
problem:
  - run: >-
      for i in $(seq 20); do head -c 250000 /dev/zero | tr '\0' x | etcdctl put /${{ saved.tool }}/report || break; done;
      etcdctl alarm list | grep NOSPACE
goals:
  - id: writes
    text: {en: The cluster accepts writes, ko: 클러스터에 다시 쓸 수 있다}
    after:
      - {run: "kubectl create deployment trial --image=nginx:1.27", within: 40s}
      - {wait: apps.trial.ready == 1, within: 6m}
    check: apps.trial.ready == 1
    expected: {en: a new Deployment gets a ready Pod, ko: 새 Deployment의 Pod가 Ready 상태가 됨}
    found:
      en: >-
        ${{ 'deployments/trial' in objects ? 'created; ready Pods: ' + string(apps.trial.ready) : 'it cannot be created'
        }}
      ko: "${{ 'deployments/trial' in objects ? '생성됨, Ready인 Pod: ' + string(apps.trial.ready) : '생성할 수 없음' }}"
  - id: room
    text: {en: There is room for another 1 MB, ko: 1 MB를 더 저장할 수 있다}
    needs: [writes]
    points: 2
    after:
      - run: >-
          head -c 250000 /dev/zero | tr '\0' x > /tmp/trial;
          kubectl delete configmap trial-1 trial-2 trial-3 trial-4 --ignore-not-found;
          for i in 1 2 3; do kubectl create configmap trial-$i --from-file=/tmp/trial; done;
          kubectl create configmap trial-4 --from-file=/tmp/trial
        mayFail: true
        within: 2m
    check: last.ok
    expected: {en: four 250 kB ConfigMaps can be created, ko: 250 kB ConfigMap 네 개가 생성됨}
    found:
      en: ${{ size(objects.filter(name, name.startsWith('configmaps/trial-'))) }} created
      ko: "${{ size(objects.filter(name, name.startsWith('configmaps/trial-'))) }}개 생성됨"
never:
  - check: >-
      initial.exists(k, !original[k] &&
      k.matches('^(namespaces|configmaps|services|serviceaccounts|deployments|daemonsets|(cluster)?role(binding)?s)/'))
    text: {en: Do not lose the cluster's objects, ko: 클러스터의 오브젝트를 잃지 마세요}
hints:
  - text:
      en: The error comes from the store behind the API server. On `cp-1`, look at `etcdctl endpoint status -w table` and `etcdctl alarm list`.
      ko: 오류는 API 서버 뒤의 저장소에서 옵니다. `cp-1`에서 `etcdctl endpoint status -w table`, `etcdctl alarm list` 결과를 확인하세요.
  - text:
      en: >-
        etcd keeps old versions of every key until they are compacted. Compaction alone does not shrink the database
        file.
      ko: etcd는 컴팩션 전까지 모든 키의 예전 버전을 보관합니다. 컴팩션을 해도 파일 크기는 그대로입니다.
  - text:
      en: >-
        Find the current revision with `etcdctl endpoint status -w json` and pass it to `etcdctl compact NUMBER`, then
        run `etcdctl defrag`. The alarm stays active until you run `etcdctl alarm disarm`.
      ko: >-
        `etcdctl endpoint status -w json` 결과의 리비전으로 `etcdctl compact NUMBER` 명령을 실행하고, 이어서 `etcdctl
        defrag` 명령을 실행하세요. 알람은 `etcdctl alarm disarm` 명령으로 직접 해제해야 합니다.
worked:
  - say:
      en: Try a write. The error `database space exceeded` comes from etcd.
      ko: 쓰기를 시도해 봅니다. `database space exceeded` 오류는 etcd가 보낸 것입니다.
    run: kubectl create configmap test
  - say:
      en: etcd's database has reached its quota, and the `NOSPACE` alarm is active.
      ko: etcd의 파일이 쿼터에 도달해 `NOSPACE` 알람이 켜져 있습니다.
    run: etcdctl endpoint status -w table; etcdctl alarm list
  - say:
      en: Compact up to the current revision. This discards all but the latest version of each key.
      ko: 현재 리비전까지 컴팩션합니다. 모든 키의 예전 버전은 버리고 최신 버전만 남깁니다.
    run: etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
  - say:
      en: The file is still as large as before. Defragmenting shrinks it.
      ko: 파일 크기는 아직 그대로입니다. 조각 모음을 해야 줄어듭니다.
    run: etcdctl defrag; etcdctl endpoint status -w table
  - say:
      en: The alarm does not clear automatically. Once you disarm it, writes work again.
      ko: 알람은 저절로 꺼지지 않습니다. 해제하면 다시 쓸 수 있습니다.
    run: etcdctl alarm disarm; kubectl create configmap test
solutions:
  - - run: >-
        etcdctl compact $(etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2) &&
        etcdctl defrag && etcdctl alarm disarm
  - - run: sed -i 's/quota-backend-bytes=.*/quota-backend-bytes=2147483648/' /etc/kubernetes/manifests/etcd.yaml
    - wait: 10s
    - run: etcdctl alarm disarm
cheats:
  - [run: etcdctl alarm disarm]
  - [run: etcdctl defrag && etcdctl alarm disarm]
  - [run: "sed -i 's#path: /var/lib/etcd#path: /var/lib/etcd-new#' /etc/kubernetes/manifests/etcd.yaml"]
  - [run: "etcdctl defrag && etcdctl alarm disarm && kubectl create configmap trial-4"]
  - - run: >-
        etcdctl del /registry/deployments --prefix &&
        etcdctl compact $(etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | cut -d: -f2) &&
        etcdctl defrag && etcdctl alarm disarm
within: 30s
debrief:
  en: >-
    A tool kept rewriting one large key, and etcd stored every version until the database reached its quota (only 4 MiB
    here). etcd then raised the NOSPACE alarm and rejected all writes that needed space. Compaction discards old
    versions, and defragmentation shrinks the file. You always have to disarm the alarm by hand, even if you raise the
    quota.
  ko: >-
    어떤 도구가 큰 키 하나를 계속 덮어썼고, etcd는 모든 버전을 보관하다가 파일이 쿼터(여기서는 4 MiB)에 도달했습니다.
    그러자 NOSPACE 알람이 켜져 공간이 필요한 쓰기가 모두 거부됐습니다. 컴팩션은 예전 버전을 버리고 조각 모음은 파일을 줄입니다.
    알람은 쿼터를 늘린 경우에도 직접 해제해야 합니다.
