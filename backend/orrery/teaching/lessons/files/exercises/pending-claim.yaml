format: exercise/1
id: pending-claim
title:
  en: A claim that stays Pending
  ko: Pending에 머무는 클레임
topic: storage
level: 1
minutes: 7
allow: [pictures]
vary: {app: [gallery, manuals, maps], fault: [size, mode, class]}
task:
  en: >-
    An administrator has put the web pages for `${{ saved.app }}` on the PersistentVolume `${{ saved.app }}-pages`. The
    Deployment `${{ saved.app }}` should mount them through the claim `pages`, but the claim and the Pod stay Pending.


    Get the Pod running with that volume. The claim was created from `/opt/claim.yaml` on `cp-1`. The volume belongs to
    the administrator, so do not change or delete it.
  ko: >-
    관리자가 `${{ saved.app }}` 사이트의 페이지를 `${{ saved.app }}-pages` PersistentVolume에 넣어 두었습니다.
    `${{ saved.app }}` Deployment는 `pages` 클레임으로 이 볼륨을 마운트해야 하는데, 클레임과 Pod가 Pending 상태에 머물러 있습니다.


    Pod가 그 볼륨을 마운트하고 실행되게 하세요. 클레임은 `cp-1`의 `/opt/claim.yaml` 파일로 만들었습니다. 볼륨은 관리자의 것이므로 수정하거나 삭제하면 안
    됩니다.
start:
  cluster: small
  do:
    - save: {volume: "'persistentvolumes/' + saved.app + '-pages'"}
    - apply:
        - apiVersion: v1
          kind: PersistentVolume
          metadata: {name: "${{ saved.app }}-pages"}
          spec:
            storageClassName: manual
            capacity: {storage: 2Gi}
            accessModes: [ReadWriteOnce]
            nfs: &export {server: 10.0.0.9, path: /exports/pages}
        - apiVersion: v1
          kind: Pod
          metadata: {name: upload}
          spec:
            restartPolicy: Never
            volumes: [{name: pages, nfs: *export}]
            containers:
              - name: upload
                image: busybox:1.37
                command: [sh, -c, "echo Welcome > /pages/index.html"]
                volumeMounts: [{name: pages, mountPath: /pages}]
    - wait: objects['pods/upload'].status.phase == 'Succeeded'
    - delete: {resource: pods, name: upload}
    - run: |-
        mkdir -p /opt && printf '%s\n' 'apiVersion: v1' 'kind: PersistentVolumeClaim' 'metadata:' '  name: pages' 'spec:' \
          '  storageClassName: ${{ saved.fault == 'class' ? 'nfs' : 'manual' }}' \
          '  accessModes: [${{ saved.fault == 'mode' ? 'ReadWriteMany' : 'ReadWriteOnce' }}]' \
          '  resources:' '    requests:' '      storage: ${{ saved.fault == 'size' ? '5Gi' : '2Gi' }}' > /opt/claim.yaml
problem:
  - run: kubectl apply -f /opt/claim.yaml
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "${{ saved.app }}"}
      spec:
        selector: {matchLabels: {app: "${{ saved.app }}"}}
        template:
          metadata: {labels: {app: "${{ saved.app }}"}}
          spec:
            volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]
            containers:
              - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]}
  - wait: apps[saved.app].pending == 1
  - wait: 1s
goals:
  - id: bound
    text:
      en: A claim is bound to `${{ saved.app }}-pages`
      ko: 클레임이 `${{ saved.app }}-pages` 볼륨에 바인딩된다
    check: objects[saved.volume].status.phase == 'Bound'
    holds: 5s
    expected:
      en: the volume is Bound
      ko: 볼륨이 Bound 상태
    found:
      en: >-
        volume: ${{ objects[saved.volume].status.phase }}; claim: ${{
        objects['persistentvolumeclaims/pages'].status.phase }}
      ko: >-
        볼륨: ${{ objects[saved.volume].status.phase }}, 클레임: ${{
        objects['persistentvolumeclaims/pages'].status.phase }}
  - id: mounted
    text:
      en: "`${{ saved.app }}` runs with the pages from that claim"
      ko: "`${{ saved.app }}` Pod가 실행되고 그 클레임의 페이지를 읽을 수 있다"
    needs: [bound]
    check: >-
      apps[saved.app].ready > 0 && files[saved.app]['/usr/share/nginx/html/index.html'].trim() == 'Welcome' &&
      apps[saved.app].pods.all(p, objects['pods/' + p].spec.volumes.exists(v, v.persistentVolumeClaim.claimName ==
      objects[saved.volume].spec.claimRef.name))
    holds: 10s
    expected:
      en: a ready Pod that uses the claim and has the `Welcome` page in `/usr/share/nginx/html`
      ko: 클레임을 쓰는 Pod가 Ready 상태이고 `/usr/share/nginx/html` 디렉터리에 `Welcome` 페이지가 있음
    found:
      en: "${{ apps[saved.app].ready }} ready; page: ${{ files[saved.app]['/usr/share/nginx/html/index.html'] }}"
      ko: "Ready ${{ apps[saved.app].ready }}개, 페이지: ${{ files[saved.app]['/usr/share/nginx/html/index.html'] }}"
never:
  - check: >-
      !original[saved.volume] || [objects[saved.volume].spec, initial[saved.volume].spec].exists(spec, spec.exists(field,
      field != 'claimRef' && objects[saved.volume].spec[?field] != initial[saved.volume].spec[?field])) ||
      (has(objects[saved.volume].spec.claimRef) &&
      !('pv.kubernetes.io/bound-by-controller' in objects[saved.volume].metadata.?annotations.orValue({})))
    text:
      en: Do not change or delete the volume
      ko: 볼륨을 수정하거나 삭제하지 않는다
hints:
  - text:
      en: >-
        Compare `kubectl get pv` with `/opt/claim.yaml`. The volume must have the same storage class as the claim,
        support all the requested access modes, and be large enough.
      ko: >-
        `kubectl get pv` 출력을 `/opt/claim.yaml` 파일과 비교하세요. 볼륨은 클레임과 클래스가 같고, 클레임의 접근 모드를 모두 지원하고, 크기가
        요청량 이상이어야 합니다.
  - text:
      en: >-
        The volume's class is `manual`, its access mode is `ReadWriteOnce`, and its size is 2Gi. Edit the file to match.
      ko: 볼륨의 클래스는 `manual`, 접근 모드는 `ReadWriteOnce`, 크기는 2Gi입니다. 파일을 이에 맞게 수정하세요.
  - when: objects[saved.volume].status.phase == 'Available'
    text:
      en: >-
        These fields cannot be changed on an existing claim. Delete and recreate it with `kubectl replace --force -f
        /opt/claim.yaml`.
      ko: "클레임의 이 필드들은 바꿀 수 없습니다. 삭제한 뒤 다시 만드세요: `kubectl replace --force -f /opt/claim.yaml`."
  - when: objects[saved.volume].status.phase == 'Released'
    text:
      en: The volume still refers to a deleted claim. You are allowed to remove its `spec.claimRef`.
      ko: 볼륨이 삭제된 클레임을 아직 가리키고 있습니다. 볼륨의 `spec.claimRef` 필드는 지워도 됩니다.
worked:
  - say:
      en: >-
        A claim asks for storage, and a volume provides it. The claim `pages` is Pending, although the volume is
        Available.
      ko: >-
        클레임은 스토리지를 요청하고 볼륨은 스토리지를 제공합니다. 볼륨이 Available 상태인데도 `pages` 클레임은 Pending
        상태입니다.
    run: kubectl get pv,pvc
  - when: saved.fault == 'size'
    say:
      en: Compare the claim's manifest with the volume. The claim asks for 5Gi, but the volume has only 2Gi.
      ko: 클레임 파일을 볼륨과 비교합니다. 클레임은 5Gi를 요청하는데 볼륨은 2Gi뿐입니다.
    run: cat /opt/claim.yaml
  - when: saved.fault == 'size'
    say:
      en: Ask for 2Gi. `sed` replaces the text in the file; you can use an editor instead.
      ko: 요청량을 2Gi로 바꿉니다. `sed`는 파일의 글자를 바꾸는 명령이며, 편집기를 써도 됩니다.
    run: sed -i 's/5Gi/2Gi/' /opt/claim.yaml
  - when: saved.fault == 'mode'
    say:
      en: >-
        Compare the claim's manifest with the volume. The claim asks for `ReadWriteMany`, but the volume offers only
        `RWO`, short for `ReadWriteOnce`.
      ko: >-
        클레임 파일을 볼륨과 비교합니다. 클레임은 `ReadWriteMany` 모드를 요청하는데 볼륨은 `RWO`, 즉 `ReadWriteOnce`만
        지원합니다.
    run: cat /opt/claim.yaml
  - when: saved.fault == 'mode'
    say:
      en: Ask for the volume's access mode. `sed` replaces the text in the file; you can use an editor instead.
      ko: 접근 모드를 볼륨에 맞춥니다. `sed`는 파일의 글자를 바꾸는 명령이며, 편집기를 써도 됩니다.
    run: sed -i 's/ReadWriteMany/ReadWriteOnce/' /opt/claim.yaml
  - when: saved.fault == 'class'
    say:
      en: >-
        Compare the claim's manifest with the volume. The claim asks for the class `nfs`, but the volume's class is
        `manual`.
      ko: 클레임 파일을 볼륨과 비교합니다. 클레임은 `nfs` 클래스를 요청하는데 볼륨의 클래스는 `manual`입니다.
    run: cat /opt/claim.yaml
  - when: saved.fault == 'class'
    say:
      en: Ask for the volume's class. `sed` replaces the text in the file; you can use an editor instead.
      ko: 클래스를 볼륨에 맞춥니다. `sed`는 파일의 글자를 바꾸는 명령이며, 편집기를 써도 됩니다.
    run: sed -i 's/nfs/manual/' /opt/claim.yaml
  - say:
      en: >-
        This field cannot be changed on an existing claim. `replace --force` deletes and recreates the claim, which is
        safe because it has no data yet.
      ko: >-
        이미 만든 클레임에서는 이 필드를 바꿀 수 없습니다. `replace --force` 명령으로 삭제하고 다시 만듭니다. 아직
        데이터가 없으므로 안전합니다.
    run: kubectl replace --force -f /opt/claim.yaml
  - say:
      en: The claim becomes Bound, and the Pod starts.
      ko: 클레임이 Bound 상태가 되고 Pod가 시작됩니다.
    run: kubectl rollout status deployment/${{ saved.app }}; kubectl get pvc,pods
solutions:
  - - run: sed -i 's/5Gi/2Gi/; s/Many/Once/; s/nfs/manual/' /opt/claim.yaml; kubectl replace --force -f /opt/claim.yaml
  - - run: sed 's/5Gi/1Gi/; s/Many/Once/; s/nfs/manual/; s/pages/site/' /opt/claim.yaml | kubectl apply -f -
    - run: >-
        kubectl patch deployment ${{ saved.app }} -p
        '{"spec":{"template":{"spec":{"volumes":[{"name":"pages","persistentVolumeClaim":{"claimName":"site"}}]}}}}'
  - - run: >-
        sed -i 's/5Gi/2Gi/; s/Many/Once/; s/nfs/manual/' /opt/claim.yaml;
        echo '  volumeName: ${{ saved.app }}-pages' >> /opt/claim.yaml; kubectl replace --force -f /opt/claim.yaml
cheats:
  - - run: sed -i '/storageClassName/d' /opt/claim.yaml; kubectl replace --force -f /opt/claim.yaml
  - - run: >-
        kubectl patch pv ${{ saved.app }}-pages -p
        '{"spec":{"capacity":{"storage":"5Gi"},"accessModes":["ReadWriteOnce","ReadWriteMany"]}}'
  - - run: >-
        kubectl patch deployment ${{ saved.app }} --type=json -p
        '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"pages","emptyDir":{}}}]'
  - - run: |-
        kubectl patch pv ${{ saved.app }}-pages -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
    - {run: "sed -i 's/5Gi/2Gi/; s/Many/Once/; s/nfs/manual/' /opt/claim.yaml; kubectl replace --force -f /opt/claim.yaml"}
  - - run: |-
        kubectl patch pv ${{ saved.app }}-pages -p '{"spec":{"claimRef":{"namespace":"default","name":"pages"}}}'
within: 45s
debrief:
  en: >-
    Kubernetes binds a claim only to a volume of the same class, with all requested access modes and at least the
    requested size. If no volume matches and the class has no provisioner, the claim stays Pending and its Pod cannot be
    scheduled. With the default class, the claim would have been bound immediately, but to a new, empty volume.
  ko: >-
    쿠버네티스는 클래스가 같고, 요청한 접근 모드를 모두 지원하고, 크기가 요청량 이상인 볼륨에만 클레임을 바인딩합니다. 그런 볼륨도, 그 클래스의 볼륨을 만들어 주는 프로그램도 없으면
    클레임은 기다리고 스케줄러는 Pod를 배치하지 않습니다. 기본 클래스를 썼다면 바로 바인딩되었겠지만 그것은 새로 만든 빈 볼륨입니다.
