format: exercise/1
id: keep-the-data
title:
  en: Keep the data
  ko: 데이터 지키기
topic: storage
level: 1
minutes: 8
allow: [why, pictures]
vary: {app: [notes, uploads, diary], folder: [/data, /srv/files, /var/lib/app]}
variants: {fault: [volume, mount]}
task:
  en: >-
    The Deployment `${{ saved.app }}` keeps its users' files in `${{ saved.folder }}`. The files survive a container
    restart, but when the Pod was replaced a moment ago, they were all lost.


    From now on, files in that directory must survive when the Pod is replaced, even if the new Pod runs on a different
    node. A 1Gi volume is enough. The Pod must keep its label `app=${{ saved.app }}`.
  ko: >-
    `${{ saved.app }}` Deployment는 사용자의 파일을 `${{ saved.folder }}` 디렉터리에 보관합니다. 컨테이너가 재시작될 때는 파일이 남아
    있었는데, 조금 전 Pod가 교체되자 모두 사라졌습니다.


    앞으로 그 디렉터리에 쓰는 파일은 Pod가 삭제되어도, 다음 Pod가 다른 노드에서 실행되어도 남아 있게 하세요. 크기는 1Gi면 충분합니다. Pod의
    `app=${{ saved.app }}` 레이블은 유지해야 합니다.
start:
  cluster: small
  do:
    - apply:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: "${{ saved.app }}"}
        spec:
          strategy: {type: Recreate}
          selector: {matchLabels: {app: "${{ saved.app }}"}}
          template:
            metadata: {labels: {app: "${{ saved.app }}"}}
            spec:
              volumes: [{name: files, emptyDir: {}}]
              containers: [{name: server, image: "nginx:1.27", volumeMounts: [{name: files, mountPath: "${{ saved.folder }}"}]}]
    - wait: apps[saved.app].ready == 1
    - run: >-
        ${{ saved.fault == 'volume' ? '' : (
        'echo "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: APP-data}, spec: {accessModes: ' +
        '[ReadWriteOnce], resources: {requests: {storage: 1Gi} } } }" | kubectl create -f - && ' +
        'kubectl patch deployment APP --type=json -p \'[{"op": "add", "path": "/spec/template/spec/volumes/-", ' +
        '"value": {"name": "storage", "persistentVolumeClaim": {"claimName": "APP-data"} } }]\' && ' +
        'kubectl rollout status deployment/APP && ').replace('APP', saved.app)
        }}kubectl exec deployment/${{ saved.app }} -- sh -c 'echo Buy milk > ${{ saved.folder }}/monday.txt'
problem:
  - run: kubectl delete pods -l app=${{ saved.app }}
  - wait: apps[saved.app].ready == 1
goals:
  - id: runs
    text:
      en: "`${{ saved.app }}` is running"
      ko: "`${{ saved.app }}` Pod가 실행된다"
    check: apps[saved.app].ready > 0 && apps[saved.app].ready == size(apps[saved.app].pods)
    holds: 5s
    points: 0
    expected:
      en: all its Pods are ready
      ko: 모든 Pod가 Ready 상태
    found:
      en: ${{ apps[saved.app].ready }} of ${{ size(apps[saved.app].pods) }} ready
      ko: ${{ size(apps[saved.app].pods) }}개 중 ${{ apps[saved.app].ready }}개 Ready
  - id: survives
    text:
      en: Files survive a move to another node (tested on a copy of your cluster)
      ko: 다른 노드에서 실행된 새 Pod에도 파일이 남아 있다(클러스터의 복사본에서 확인)
    needs: [runs]
    points: 3
    after:
      - save: {pod: "apps[saved.app].pods[0]", from: "apps[saved.app].nodes[0]"}
      - save: {text: "objects['pods/' + saved.pod].metadata.uid"}
      - run: kubectl exec ${{ saved.pod }} -- sh -c 'echo ${{ saved.text }} > ${{ saved.folder }}/check.txt'
      - run: kubectl cordon ${{ saved.from }} && kubectl delete pods -l app=${{ saved.app }}
      - {wait: "apps[saved.app].ready > 0", within: 1m}
    check: files[saved.app][saved.folder + '/check.txt'].trim() == saved.text && !(saved.from in apps[saved.app].nodes)
    expected:
      en: a file written by the old Pod is available to a new Pod on another node
      ko: 다른 노드의 새 Pod에 이전 Pod가 쓴 파일이 있음
    found:
      en: >-
        ready Pods: ${{ apps[saved.app].ready }}; nodes: ${{ apps[saved.app].nodes }}; test file found: ${{
        files[saved.app][saved.folder + '/check.txt'] != '' }}
      ko: >-
        Ready ${{ apps[saved.app].ready }}개, 노드: ${{ apps[saved.app].nodes }}, 파일 ${{
        files[saved.app][saved.folder + '/check.txt'] != '' ? '있음' : '없음' }}
hints:
  - text:
      en: >-
        What kind of volume is mounted at `${{ saved.folder }}`, and how long does it last? See `kubectl describe
        deployment ${{ saved.app }}`.
      ko: >-
        `${{ saved.folder }}` 디렉터리에는 어떤 종류의 볼륨이 마운트되어 있고, 그 볼륨은 언제까지 유지되나요? `kubectl describe
        deployment ${{ saved.app }}` 출력을 보세요.
  - when: "!objects.exists(k, k.startsWith('persistentvolumeclaims/'))"
    text:
      en: >-
        A PersistentVolumeClaim exists independently of any Pod. Create one with `accessModes: [ReadWriteOnce]` and
        `resources: {requests: {storage: 1Gi}}`; the default StorageClass will provision a volume for it.
      ko: >-
        PersistentVolumeClaim은 Pod와 별개로 유지됩니다. `accessModes: [ReadWriteOnce]`, `resources:
        {requests: {storage: 1Gi}}` 설정으로 하나 만드세요. 볼륨은 기본 StorageClass가 만들어 줍니다.
  - when: saved.fault == 'volume'
    text:
      en: "In the Deployment, replace `emptyDir: {}` with `persistentVolumeClaim: {claimName: NAME}`."
      ko: "Deployment에서 `emptyDir: {}` 부분을 `persistentVolumeClaim: {claimName: 이름}` 형태로 바꾸세요."
  - when: saved.fault == 'mount'
    text:
      en: >-
        The Pod already has a `storage` volume backed by a claim, but the container mounts the `emptyDir` instead.
        Change the name in `volumeMounts` with `kubectl edit deployment ${{ saved.app }}`.
      ko: >-
        Pod에는 클레임을 쓰는 `storage` 볼륨이 있지만 컨테이너는 `emptyDir` 볼륨을 마운트합니다. `kubectl edit
        deployment ${{ saved.app }}` 명령으로 `volumeMounts`의 이름을 바꾸세요.
worked:
  - when: saved.fault == 'volume'
    say:
      en: >-
        Look at `Mounts` and `Volumes`. `${{ saved.folder }}` is mounted from the `files` volume, an `EmptyDir` that is
        deleted along with its Pod.
      ko: >-
        `Mounts`와 `Volumes` 항목을 봅니다. `${{ saved.folder }}` 디렉터리는 `files` 볼륨이고, 이 볼륨은 Pod와 함께 삭제되는
        `EmptyDir`입니다.
    run: kubectl describe deployment ${{ saved.app }}
  - when: saved.fault == 'volume'
    say:
      en: Create a PersistentVolumeClaim. It asks the cluster for storage that exists independently of any Pod.
      ko: PersistentVolumeClaim을 만듭니다. Pod와 별개로 유지되는 스토리지를 클러스터에 요청하는 오브젝트입니다.
    run: |-
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: ${{ saved.app }}-data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      EOF
  - when: saved.fault == 'volume'
    say:
      en: In the Deployment, replace the `emptyDir` with the claim. You can make the same change with `kubectl edit`.
      ko: Deployment에서 `emptyDir` 대신 클레임을 쓰게 합니다. `kubectl edit` 명령으로 바꿔도 됩니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"volumes":[{"name":"files",
      "emptyDir":null,"persistentVolumeClaim":{"claimName":"${{ saved.app }}-data"}}]}}}}'
  - when: saved.fault == 'mount'
    say:
      en: >-
        Look at `Mounts` and `Volumes`. The `storage` volume uses a claim, but `${{ saved.folder }}` is mounted from
        `files`, an `EmptyDir` that is deleted along with its Pod.
      ko: >-
        `Mounts`와 `Volumes` 항목을 봅니다. 클레임은 `storage` 볼륨에 있는데, `${{ saved.folder }}` 디렉터리에는 Pod와 함께
        삭제되는 `EmptyDir`인 `files` 볼륨이 마운트되어 있습니다.
    run: kubectl describe deployment ${{ saved.app }}
  - when: saved.fault == 'mount'
    say:
      en: Mount `storage` at that path instead. You can make the same change with `kubectl edit`.
      ko: 그 디렉터리에 `storage` 볼륨을 마운트합니다. `kubectl edit` 명령으로 바꿔도 됩니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} --type=json -p
      '[{"op":"replace","path":"/spec/template/spec/containers/0/volumeMounts/0/name","value":"storage"}]'
  - say:
      en: Wait for the new Pod, then write a file.
      ko: 새 Pod를 기다린 뒤 파일을 하나 씁니다.
    run: >-
      kubectl rollout status deployment/${{ saved.app }}; kubectl exec deployment/${{ saved.app }} -- sh -c 'echo hello
      > ${{ saved.folder }}/test.txt'
  - say:
      en: Replace the Pod. The new Pod still has the file.
      ko: Pod를 교체합니다. 다음 Pod에도 파일이 남아 있습니다.
    run: >-
      kubectl rollout restart deployment/${{ saved.app }}; kubectl rollout status deployment/${{ saved.app }}; kubectl
      exec deployment/${{ saved.app }} -- cat ${{ saved.folder }}/test.txt
solutions:
  - - &claim
      apply:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: files}
        spec: &size {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - run: >-
        kubectl patch deployment ${{ saved.app }} --type=json -p
        '[{"op":"replace","path":"/spec/template/spec/volumes/0",
        "value":{"name":"files","persistentVolumeClaim":{"claimName":"files"}}}]'
  - - run: kubectl delete deployment ${{ saved.app }}
    - apply:
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: "${{ saved.app }}"}
        spec:
          selector: {matchLabels: {app: "${{ saved.app }}"}}
          template:
            metadata: {labels: {app: "${{ saved.app }}"}}
            spec:
              containers: [{name: server, image: "nginx:1.27", volumeMounts: [{name: files, mountPath: "${{ saved.folder }}"}]}]
          volumeClaimTemplates: [{metadata: {name: files}, spec: *size}]
cheats:
  - [*claim]
  - - run: >-
        kubectl patch deployment ${{ saved.app }} --type=json -p
        '[{"op":"replace","path":"/spec/template/spec/volumes/0",
        "value":{"name":"files","hostPath":{"path":"/mnt/files","type":"DirectoryOrCreate"}}}]'
  - - run: kubectl scale deployment ${{ saved.app }} --replicas=2
within: 30s
debrief:
  en: >-
    An `emptyDir` belongs to its Pod: it survives container restarts but is deleted along with the Pod. A `hostPath` is
    a directory on the node, so it outlives the Pod but cannot follow it to another node. A claim is a separate object,
    so the next Pod can mount the same volume on any node that can reach the storage.
  ko: >-
    `emptyDir` 볼륨은 Pod에 속하므로 컨테이너가 재시작되어도 남지만 Pod와 함께 삭제됩니다. 노드의 디렉터리를 쓰는 `hostPath` 볼륨은 Pod가 사라져도 남지만 그 노드에만
    있습니다. 클레임은 독립된 오브젝트이므로, 그 스토리지에 접근할 수 있는 곳이라면 어디서든 다음 Pod가 같은 볼륨을 마운트합니다.
