format: exercise/1
id: rescue-a-volume
title:
  en: Rescue a volume
  ko: 볼륨 되살리기
topic: storage
level: 2
minutes: 10
vary: {app: [ledger, archive, invoices, records]}
task:
  en: >-
    During a clean-up, someone deleted the PersistentVolumeClaim `${{ saved.app }}-data`. Now the Pod of the Deployment
    `${{ saved.app }}` is Pending. The only copy of `/data/accounts.txt` was on that claim's volume, and there is no
    backup.


    Get the Pod running again, with that file mounted through a claim. Look carefully before you delete anything.
  ko: >-
    정리 작업 중에 누군가 `${{ saved.app }}-data` PersistentVolumeClaim을 삭제했습니다. 이제 `${{ saved.app }}`
    Deployment의 Pod는 Pending 상태입니다. 하나뿐인 `/data/accounts.txt` 파일이 그곳에 있었고 백업은 없습니다.


    Pod가 다시 실행되고, 클레임을 통해 그 파일을 읽을 수 있게 하세요. 무엇이든 삭제하기 전에 먼저 살펴보세요.
start:
  cluster: small
  do:
    - apply:
        - apiVersion: storage.k8s.io/v1
          kind: StorageClass
          metadata: {name: durable}
          provisioner: kubernetes.io/host-path
          reclaimPolicy: Retain
        - &claim
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: {name: "${{ saved.app }}-data"}
          spec: {storageClassName: durable, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: "${{ saved.app }}"}
          spec:
            strategy: {type: Recreate}
            selector: {matchLabels: {app: "${{ saved.app }}"}}
            template:
              metadata: {labels: {app: "${{ saved.app }}"}}
              spec:
                volumes: [{name: data, persistentVolumeClaim: {claimName: "${{ saved.app }}-data"}}]
                containers: [{name: server, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
    - wait: apps[saved.app].ready == 1
    - save:
        volume: objects['persistentvolumeclaims/' + saved.app + '-data'].spec.volumeName
        text: "'account ' + objects['pods/' + apps[saved.app].pods[0]].metadata.uid"
    - run: kubectl exec deployment/${{ saved.app }} -- sh -c 'echo ${{ saved.text }} > /data/accounts.txt'
problem:
  - run: kubectl delete pvc ${{ saved.app }}-data --wait=false && kubectl delete pods -l app=${{ saved.app }}
  - wait: objects['persistentvolumes/' + saved.volume].status.phase == 'Released' && apps[saved.app].pending == 1
goals:
  - id: back
    text:
      en: "`${{ saved.app }}` runs with its old file"
      ko: "`${{ saved.app }}` Pod가 실행되고 원래 파일을 읽을 수 있다"
    check: apps[saved.app].ready > 0 && files[saved.app]['/data/accounts.txt'].contains(saved.text)
    holds: 10s
    points: 2
    expected:
      en: a ready Pod, with the old contents in `/data/accounts.txt`
      ko: Pod가 Ready 상태이고 `/data/accounts.txt` 파일에 원래 내용이 있음
    found:
      en: "${{ apps[saved.app].ready }} ready; file: ${{ files[saved.app]['/data/accounts.txt'] }}"
      ko: "Ready ${{ apps[saved.app].ready }}개, 파일: ${{ files[saved.app]['/data/accounts.txt'] }}"
  - id: lasts
    text:
      en: The next Pod gets the file from a claim
      ko: 다음 Pod도 클레임에서 그 파일을 읽는다
    needs: [back]
    after:
      - run: kubectl delete pods -l app=${{ saved.app }}
      - {wait: "apps[saved.app].ready > 0", within: 1m}
    check: >-
      files[saved.app]['/data/accounts.txt'].contains(saved.text) && apps[saved.app].pods.all(p, objects['pods/' +
      p].spec.volumes.exists(v, has(v.persistentVolumeClaim)))
    expected:
      en: after the Pod is deleted, its replacement uses a claim and has the file
      ko: Pod를 삭제한 뒤 새 Pod에 클레임과 파일이 있음
    found:
      en: "${{ apps[saved.app].ready }} ready; file: ${{ files[saved.app]['/data/accounts.txt'] }}"
      ko: "Ready ${{ apps[saved.app].ready }}개, 파일: ${{ files[saved.app]['/data/accounts.txt'] }}"
hints:
  - text:
      en: The claim is gone, but what about the volume? Look at the reclaim policy and the status in `kubectl get pv`.
      ko: 클레임은 사라졌지만 볼륨도 사라졌을까요? `kubectl get pv` 출력에서 반환 정책과 상태를 보세요.
  - when: objects['persistentvolumes/' + saved.volume].status.phase == 'Released'
    text:
      en: >-
        A Released volume still refers to its old claim by UID, so no new claim can bind to it. Remove `spec.claimRef`
        with `kubectl edit pv ${{ saved.volume }}`.
      ko: >-
        Released 상태의 볼륨은 이전 클레임을 uid로 가리키고 있어서 새 클레임이 쓸 수 없습니다. `kubectl edit pv
        ${{ saved.volume }}` 명령으로 `spec.claimRef` 필드를 지우세요.
  - text:
      en: >-
        Recreate the claim `${{ saved.app }}-data` with the volume's class, access mode and size, and set `volumeName:
        ${{ saved.volume }}`. You may already have created a claim and received an empty volume. If so, delete that
        claim and the Pod first.
      ko: >-
        볼륨과 같은 클래스, 접근 모드, 크기에 `volumeName: ${{ saved.volume }}` 설정을 넣어 `${{ saved.app }}-data` 클레임을
        다시 만드세요. 이미 빈 볼륨에 바인딩된 클레임을 만들었다면 그 클레임과 Pod를 먼저 삭제하세요.
worked:
  - say:
      en: >-
        The volume still exists because its reclaim policy is `Retain`. It is `Released` and still refers to the deleted
        claim.
      ko: 반환 정책이 `Retain`이어서 볼륨은 남아 있습니다. `Released` 상태이고 삭제된 클레임을 아직 가리킵니다.
    run: kubectl get pv
  - say:
      en: Remove that reference so that a new claim can bind to the volume. The data is not touched.
      ko: 새 클레임이 볼륨을 쓸 수 있도록 그 참조를 지웁니다. 데이터는 그대로 남습니다.
    run: kubectl patch pv ${{ saved.volume }} -p '{"spec":{"claimRef":null}}'
  - say:
      en: Recreate the claim. Setting `volumeName` binds the claim to this volume rather than to a new, empty one.
      ko: 클레임을 다시 만듭니다. `volumeName`을 지정하면 새로운 빈 볼륨이 아니라 바로 이 볼륨에 바인딩됩니다.
    run: |-
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: ${{ saved.app }}-data
      spec:
        volumeName: ${{ saved.volume }}
        storageClassName: durable
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      EOF
  - say:
      en: The Pod starts, and the file is there.
      ko: Pod가 시작되고 파일도 그대로 있습니다.
    run: >-
      kubectl rollout status deployment/${{ saved.app }}; kubectl exec deployment/${{ saved.app }} -- cat
      /data/accounts.txt
solutions:
  - - run: kubectl patch pv ${{ saved.volume }} --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
    - &named
      apply:
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: "${{ saved.app }}-data"}
        spec:
          volumeName: "${{ saved.volume }}"
          storageClassName: durable
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}
  - - run: kubectl patch pv ${{ saved.volume }} --type=json -p '[{"op":"remove","path":"/spec/claimRef/uid"}]'
    - apply: *claim
  - - run: >-
        kubectl get pv ${{ saved.volume }} -o json | jq 'del(.spec.claimRef, .status) | .metadata = {name: "rescued"}' >
        pv.json && kubectl delete pv ${{ saved.volume }} && kubectl create -f pv.json
    - apply: *claim
cheats:
  - - apply: *claim
  - [*named]
  - - apply: *claim
    - wait: apps[saved.app].ready == 1
    - run: kubectl exec deployment/${{ saved.app }} -- sh -c 'echo account > /data/accounts.txt'
within: 45s
debrief:
  en: >-
    With the `Retain` reclaim policy, a volume and its data outlive the claim. The volume becomes Released and keeps the
    old claim's UID so that nobody gets someone else's data by accident. Even a new claim with the same name gets a new,
    empty volume. An administrator makes the old volume available again by removing `claimRef`. With `Delete`, the usual
    policy, the file would have been lost.
  ko: >-
    반환 정책이 `Retain`이면 클레임이 삭제되어도 볼륨과 데이터는 남습니다. 볼륨은 Released 상태가 되고, 남의 데이터를
    우연히 받는 일이 없도록 이전 클레임의 UID를 유지합니다. 그래서 같은 이름으로 클레임을 만들어도 새로운 빈 볼륨을
    받습니다. 관리자가 `claimRef` 필드를 지워야 다시 쓸 수 있습니다. 흔히 쓰는 `Delete` 정책이었다면 파일은 사라졌을
    것입니다.
