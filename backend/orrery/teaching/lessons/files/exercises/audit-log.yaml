format: exercise/1
id: audit-log
title: {en: Turn on audit logging, ko: 감사 로그 켜기}
topic: architecture
level: 3
minutes: 12
show: overview
vary: {log: [access, changes, security]}
task:
  en: >-
    The security team wants to know who accesses ConfigMaps and Secrets. Their audit policy is in
    `/opt/audit/policy.yaml` on the control plane node `cp-1`.


    Configure the API server to use this policy and write its audit log to `/var/log/kubernetes/${{ saved.log }}.log` on
    `cp-1` itself, where the team will collect it. Log in with `ssh cp-1`.
  ko: |-
    보안 팀이 누가 ConfigMap과 Secret에 접근하는지 알고 싶어 합니다. 감사 정책은 컨트롤 플레인 `cp-1`의 `/opt/audit/policy.yaml`에 준비되어 있습니다.

    API 서버가 이 정책을 따르고, 보안 팀이 수집할 수 있도록 `cp-1` 호스트의 `/var/log/kubernetes/${{ saved.log }}.log` 파일에 감사 로그를 쓰게 하세요. `ssh cp-1` 명령으로 접속할 수 있습니다.
start:
  cluster: small
  do:
    - run: >-
        mkdir -p /opt/audit; printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'omitStages: [RequestReceived]' 'rules:'
        '- level: Metadata' '  resources: [{group: "", resources: [secrets]}]'
        '- level: Request' '  resources: [{group: "", resources: [configmaps]}]' '- level: None' > /opt/audit/policy.yaml
goals:
  - id: answers
    text: {en: The API server is running and ready, ko: API 서버가 실행 중이고 Ready 상태다}
    check: components['cp-1/kube-apiserver'].ready
    holds: 5s
    points: 0
    expected: {en: a container that passes its probes, ko: 프로브를 통과하는 컨테이너}
    found:
      en: "${{ components['cp-1/kube-apiserver'].running ? 'a container is running' : 'no container is running' }}"
      ko: "${{ components['cp-1/kube-apiserver'].running ? '컨테이너 실행 중' : '실행 중인 컨테이너 없음' }}"
  - id: logs
    text: {en: New requests appear in the file on the host, ko: 새 요청이 호스트의 파일에 기록된다}
    needs: [answers]
    after:
      - wait: 10s
      - run: >-
          f=/var/log/kubernetes/${{ saved.log }}.log; n=check-$RANDOM; kubectl create secret generic $n > /dev/null &&
          test ! -L $f && grep -c $n $f
        mayFail: true
    check: last.ok
    expected: {en: a line about a new Secret, ko: 새 Secret에 대한 로그 한 줄}
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
  - id: policy
    text: {en: The log records what the policy specifies, ko: 로그 내용이 정책과 일치한다}
    needs: [logs]
    after:
      - wait: 10s
      - run: >-
          f=/var/log/kubernetes/${{ saved.log }}.log; n=$RANDOM; old=$(wc -l < $f); { kubectl create configmap check-$n --from-literal=open$n=1;
          kubectl create secret generic check-$n --from-literal=hidden$n=1; kubectl create serviceaccount other$n;
          kubectl get namespaces,nodes,pods,services,deployments; } > /dev/null; echo $(grep -c open$n $f) $(grep -c hidden$n $f)
          $(tail -n +$((old + 1)) $f | grep -cvE '"resource":"(configmaps|secrets)"')
        mayFail: true
    check: last.output.matches('^[1-9] 0 0\\s*$')
    expected:
      en: 1 0 0 (one line with ConfigMap data, none with Secret data, none for other resources)
      ko: "ConfigMap 내용, Secret 내용, 그 밖의 요청이 기록된 줄 수: 1 0 0"
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
hints:
  - text:
      en: >-
        The API server's flags are in `/etc/kubernetes/manifests/kube-apiserver.yaml`. You need `--audit-policy-file`
        and `--audit-log-path`. Keep a backup, but not in that directory.
      ko: >-
        API 서버의 플래그는 `/etc/kubernetes/manifests/kube-apiserver.yaml`에 있습니다. `--audit-policy-file`과
        `--audit-log-path`가 필요합니다. 백업은 그 디렉터리 밖에 두세요.
  - when: "!components['cp-1/kube-apiserver'].ready"
    text:
      en: >-
        The API server is not starting. Use `crictl ps -a` and `crictl logs CONTAINER` to find out why. If there is no
        container, check `journalctl -u kubelet`.
      ko: >-
        API 서버가 시작되지 않습니다. `crictl ps -a`와 `crictl logs CONTAINER`로 이유를 확인하세요. 컨테이너가 없으면
        `journalctl -u kubelet`을 보세요.
  - text:
      en: >-
        The paths in these flags refer to the container's filesystem. The API server needs volumes to read the policy
        from the host and write its log there.
      ko: 플래그의 경로는 컨테이너 안의 경로입니다. 볼륨이 있어야 컨테이너가 정책 파일을 읽을 수 있고 로그도 호스트에 남습니다.
  - text:
      en: >-
        Using `k8s-certs` as a model, add `hostPath` volumes for `/opt/audit` and `/var/log/kubernetes`. Each volume
        needs an entry in `volumeMounts`. Do not set `readOnly` on the log directory.
      ko: "`k8s-certs`처럼 `hostPath` 볼륨 두 개를 추가하고 각각 `volumeMounts`에도 넣으세요. 하나는 `/opt/audit`용이고, 다른 하나는 `readOnly` 없이 `/var/log/kubernetes`용입니다."
worked:
  - say:
      en: >-
        Read the policy. It logs only metadata for Secrets, the full contents for ConfigMaps, and nothing for other
        resources.
      ko: 정책을 읽어 봅니다. Secret은 내용 없이, ConfigMap은 내용까지 기록하고 나머지는 기록하지 않습니다.
    run: cat /opt/audit/policy.yaml
  - say:
      en: Back up the manifest and work on a copy. Keep both files outside the directory that the kubelet watches.
      ko: 매니페스트를 백업하고 복사본에서 작업합니다. 둘 다 kubelet이 watch하는 디렉터리 밖에 두어야 합니다.
    run: cp /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/backup.yaml; cp /tmp/backup.yaml /tmp/new.yaml
  - say:
      en: Add the two flags below the program name. These `sed` commands insert lines, as you would in an editor.
      ko: 프로그램 이름 아래에 플래그 두 개를 추가합니다. 여기서 `sed` 명령은 편집기에서 하듯 줄을 끼워 넣습니다.
    run: >-
      sed -i -e 's,^    - kube-apiserver$,&\n    - --audit-policy-file=/opt/audit/policy.yaml,' -e 's,-
      --audit-policy-file=.*,&\n    - --audit-log-path=/var/log/kubernetes/${{ saved.log }}.log,' /tmp/new.yaml
  - say:
      en: >-
        The paths in these flags refer to the container's filesystem. Add a volume for each of the two host directories.
      ko: 플래그의 경로는 컨테이너 안의 경로입니다. 호스트의 두 디렉터리를 각각 볼륨으로 추가합니다.
    run: >-
      sed -i -e 's|^  volumes:|&\n  - {name: policy, hostPath: {path: /opt/audit}}|' -e 's|^  volumes:|&\n  - {name:
      log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate}}|' /tmp/new.yaml
  - say:
      en: Mount both volumes at the same paths as on the host. Only the log volume needs to be writable.
      ko: 두 볼륨을 같은 경로에 마운트합니다. 쓰기 권한은 로그에만 필요합니다.
    run: >-
      sed -i -e 's|^    volumeMounts:|&\n    - {name: policy, mountPath: /opt/audit, readOnly: true}|' -e
      's|^    volumeMounts:|&\n    - {name: log, mountPath: /var/log/kubernetes}|' /tmp/new.yaml
  - say:
      en: Put the finished manifest in place. The kubelet restarts the API server with the new settings.
      ko: 완성한 매니페스트를 제자리에 복사합니다. kubelet이 새 설정으로 API 서버를 다시 시작합니다.
    run: cp /tmp/new.yaml /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30
  - say:
      en: List the Secrets, then find that request in the log on the host.
      ko: Secret 목록을 조회하고, 호스트의 로그에 그 요청이 기록되었는지 확인합니다.
    run: kubectl get secrets; grep secrets /var/log/kubernetes/${{ saved.log }}.log | tail -1
solutions:
  - - &settings
      run: >-
        sed -i -e 's,^    - kube-apiserver$,&\n    - --audit-policy-file=/opt/audit/policy.yaml\n    - --audit-log-path=/var/log/kubernetes/${{ saved.log }}.log,'
        -e 's|^    volumeMounts:|&\n    - {name: policy, mountPath: /opt/audit/policy.yaml, readOnly: true}\n    - {name: log, mountPath: /var/log/kubernetes}|'
        -e 's|^  volumes:|&\n  - {name: policy, hostPath: {path: /opt/audit/policy.yaml, type: File} }\n  - {name: log, hostPath: {path: /var/log/kubernetes, type: DirectoryOrCreate} }|'
        /etc/kubernetes/manifests/kube-apiserver.yaml
  - - run: >-
        cp /opt/audit/policy.yaml /etc/kubernetes/pki;
        sed -i -e 's,^    - kube-apiserver$,&\n    - --audit-policy-file=/etc/kubernetes/pki/policy.yaml\n    - --audit-log-path=/out/${{ saved.log }}.log,'
        -e 's|^    volumeMounts:|&\n    - {name: log, mountPath: /out}|' -e 's|^  volumes:|&\n  - {name: log, hostPath: {path: /var/log/kubernetes} }|'
        /etc/kubernetes/manifests/kube-apiserver.yaml
cheats:
  - - run: >-
        cp /opt/audit/policy.yaml /etc/kubernetes/pki;
        sed -i 's,^    - kube-apiserver$,&\n    - --audit-policy-file=/etc/kubernetes/pki/policy.yaml\n    - --audit-log-path=/var/log/kubernetes/${{ saved.log }}.log,'
        /etc/kubernetes/manifests/kube-apiserver.yaml
  - - run: >-
        sed -i -e 's,^    - kube-apiserver$,&\n    - --audit-log-path=/out/${{ saved.log }}.log,'
        -e 's|^    volumeMounts:|&\n    - {name: log, mountPath: /out}|' -e 's|^  volumes:|&\n  - {name: log, hostPath: {path: /var/log/kubernetes} }|'
        /etc/kubernetes/manifests/kube-apiserver.yaml
  - [run: "mkdir -p /var/log/kubernetes; cp /var/log/audit.log /var/log/kubernetes/${{ saved.log }}.log"]
  - - run: |-
        sed -i 's/resources: \[secrets\]/resources: [secrets, namespaces]/' /opt/audit/policy.yaml
    - *settings
within: 30s
debrief:
  en: >-
    Making a file available to the API server takes three changes: a flag, a volume and a volume mount. If the policy is
    not mounted, the API server fails to start. If the log directory is not mounted, the log is written inside the
    container and lost at the next restart. In an audit policy, the first matching rule wins. That is how this policy
    keeps the contents of Secrets out of the log.
  ko: >-
    파일을 가리키는 플래그를 쓰려면 플래그, 볼륨, 마운트 세 곳을 고쳐야 합니다. 정책의 마운트가 없으면 API 서버가 시작되지 않습니다. 로그의
    마운트가 없으면 실행은 되지만 컨테이너 안에 기록하므로 다음 재시작 때 로그가 사라집니다. 정책은 처음 일치하는 규칙을 적용하기 때문에
    Secret의 내용은 로그에 남지 않습니다.
