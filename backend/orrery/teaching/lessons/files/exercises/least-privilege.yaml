format: exercise/1
id: least-privilege
title:
  en: Just enough permissions
  ko: 꼭 필요한 권한만
topic: architecture
level: 2
minutes: 10
vary: {space: [shop, billing, media], account: [reporter, watcher, auditor]}
task:
  en: >-
    The Pod `${{ saved.account }}` in the namespace `${{ saved.space }}` runs as the ServiceAccount
    `${{ saved.account }}`. Its `cluster-admin` access was revoked after an audit, and now its log is full of
    `Forbidden` errors.


    In its own namespace, it needs to `get`, `list` and `watch` Pods, to `get` their logs, and to `get` a single
    ConfigMap, `settings`. Grant it exactly these permissions, and do not grant anything to other ServiceAccounts.
  ko: >-
    `${{ saved.space }}` 네임스페이스의 `${{ saved.account }}` Pod는 `${{ saved.account }}` ServiceAccount로
    실행됩니다. 보안 감사에서 `cluster-admin` 권한이 회수된 뒤로 로그가 `Forbidden` 오류로 가득합니다.


    이 Pod는 자기 네임스페이스에서 Pod를 `get`, `list`, `watch` 하고, Pod의 로그를 `get` 하고, `settings` ConfigMap 하나를
    `get` 할 수 있어야 합니다. 정확히 이 권한만 주고, 다른 ServiceAccount에는 아무 권한도 주지 마세요.
start:
  cluster: small
  do:
    - save:
        user: "'system:serviceaccount:' + saved.space + ':' + saved.account"
        needed: >-
          ['get pods ', 'list pods ', 'watch pods ', 'get pods/log '].map(r, r + saved.space) + ['get configmaps ' +
          saved.space + ' settings']
        usual: rights['system:serviceaccount:default:default']
    - run: >-
        kubectl create namespace ${{ saved.space }} && kubectl create serviceaccount ${{ saved.account }} -n
        ${{ saved.space }} && kubectl create configmap settings -n ${{ saved.space }} --from-literal=interval=10 &&
        kubectl create configmap partners -n ${{ saved.space }} --from-literal=discount=30 && kubectl create
        clusterrolebinding ${{ saved.account }}-admin --clusterrole=cluster-admin
        --serviceaccount=${{ saved.space }}:${{ saved.account }}
    - apply:
        apiVersion: v1
        kind: Pod
        metadata: {name: "${{ saved.account }}", namespace: "${{ saved.space }}", labels: {app: "${{ saved.account }}"}}
        spec:
          serviceAccountName: "${{ saved.account }}"
          containers:
            - name: client
              image: curlimages/curl
              command: [sh, -c]
              args:
                - |
                  cd /var/run/secrets/kubernetes.io/serviceaccount
                  while true; do
                    curl -sS -m 5 --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
                      https://kubernetes.default.svc/api/v1/namespaces/${{ saved.space }}/configmaps/settings
                    sleep 5
                  done
    - wait: traffic[saved.account].working
problem:
  - run: kubectl delete clusterrolebinding ${{ saved.account }}-admin
  - wait: logs[saved.account].exists(line, line.contains('Forbidden'))
goals:
  - id: enough
    text:
      en: The ServiceAccount has the permissions it needs
      ko: ServiceAccount가 필요한 일을 할 수 있다
    check: saved.needed.all(r, can[saved.user][r])
    holds: 5s
    expected:
      en: all five permissions
      ko: 다섯 가지 권한 모두
    found:
      en: "missing: ${{ saved.needed.filter(r, !can[saved.user][r]) }}"
      ko: "없는 권한: ${{ saved.needed.filter(r, !can[saved.user][r]) }}"
  - id: no-more
    text:
      en: It has no other permissions
      ko: 그 밖의 일은 할 수 없다
    needs: [enough]
    points: 2
    check: rights[saved.user].all(r, r in saved.usual || r in saved.needed)
    holds: 5s
    expected:
      en: no extra permissions
      ko: 추가 권한 없음
    found:
      en: "extra: ${{ rights[saved.user].filter(r, !(r in saved.usual || r in saved.needed)) }}"
      ko: "불필요한 권한: ${{ rights[saved.user].filter(r, !(r in saved.usual || r in saved.needed)) }}"
  - id: only-it
    text:
      en: Other ServiceAccounts have gained nothing
      ko: 다른 ServiceAccount의 권한은 늘지 않는다
    needs: [enough]
    check: gained.all(who, who == saved.user || !who.startsWith('system:'))
    holds: 5s
    expected:
      en: no new permissions for any other ServiceAccount or group of ServiceAccounts
      ko: 다른 ServiceAccount나 그 그룹에 새 권한 없음
    found:
      en: "with new permissions: ${{ gained.filter(who, who != saved.user && who.startsWith('system:')) }}"
      ko: "권한이 늘어난 대상: ${{ gained.filter(who, who != saved.user && who.startsWith('system:')) }}"
never:
  - check: "!original['serviceaccounts/' + saved.space + '/' + saved.account]"
    text:
      en: Do not delete the ServiceAccount
      ko: ServiceAccount를 삭제하지 않는다
  - check: >-
      objects['pods/kube-system/kube-apiserver-cp-1'].spec.containers[0].command.exists(word, word.contains('AlwaysAllow'))
    text:
      en: Do not turn authorization off
      ko: 인가를 끄지 않는다
hints:
  - text:
      en: >-
        A Role lists permissions in one namespace, and a RoleBinding grants them to a user, group or ServiceAccount.
        Check your work with `kubectl auth can-i --list -n ${{ saved.space }} --as=${{ saved.user }}`.
      ko: >-
        Role은 한 네임스페이스 안의 권한을 나열하고 RoleBinding은 그것을 누군가에게 부여합니다. `kubectl auth can-i --list -n
        ${{ saved.space }} --as=${{ saved.user }}` 명령으로 확인하세요.
  - text:
      en: >-
        Logs are the `pods/log` subresource, and `resourceNames` limits a rule to specific objects. Every verb in a rule
        applies to every resource in that rule, so you need three rules.
      ko: >-
        로그는 `pods/log` 하위 리소스이고, `resourceNames` 항목은 규칙을 특정 오브젝트로 제한합니다. 규칙 하나는 나열된 모든 리소스에 모든 동사를
        허용하므로 규칙이 세 개 필요합니다.
  - text:
      en: >-
        For the ConfigMap, for example, run `kubectl create role settings -n ${{ saved.space }} --verb=get
        --resource=configmaps --resource-name=settings`, then `kubectl create rolebinding settings -n ${{ saved.space }}
        --role=settings --serviceaccount=${{ saved.space }}:${{ saved.account }}`.
      ko: >-
        그중 하나는 이렇습니다: `kubectl create role settings -n ${{ saved.space }} --verb=get
        --resource=configmaps --resource-name=settings`, 이어서 `kubectl create rolebinding settings -n
        ${{ saved.space }} --role=settings
        --serviceaccount=${{ saved.space }}:${{ saved.account }}`.
worked:
  - say:
      en: The log shows which ServiceAccount was denied and what it was trying to do.
      ko: 로그에 어떤 ServiceAccount의 어떤 요청이 거부되었는지 나옵니다.
    run: kubectl -n ${{ saved.space }} logs ${{ saved.account }} --tail=15
  - say:
      en: >-
        Create a Role with three separate rules, because every verb in a rule applies to every resource in that rule.
        `resourceNames` limits the last rule to a single ConfigMap.
      ko: >-
        규칙 하나는 나열된 모든 리소스에 모든 동사를 허용하므로 규칙을 셋으로 나눈 Role을 만듭니다. 마지막 규칙은
        `resourceNames`로 ConfigMap 하나에만 적용합니다.
    run: |-
      kubectl apply -f - <<EOF
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: ${{ saved.account }}
        namespace: ${{ saved.space }}
      rules:
        - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
        - {apiGroups: [""], resources: [pods/log], verbs: [get]}
        - {apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get]}
      EOF
  - say:
      en: Bind the Role to this ServiceAccount only.
      ko: 이 ServiceAccount에만 Role을 바인딩합니다.
    run: >-
      kubectl -n ${{ saved.space }} create rolebinding ${{ saved.account }} --role=${{ saved.account }}
      --serviceaccount=${{ saved.space }}:${{ saved.account }}
  - say:
      en: List its permissions. Apart from the defaults that every account gets, only these three rules appear.
      ko: 권한을 확인합니다. 모든 계정에 주어지는 기본 권한 외에는 이 세 규칙뿐입니다.
    run: kubectl -n ${{ saved.space }} auth can-i --list --as=${{ saved.user }}
solutions:
  - - run: >-
        kubectl create role pods -n ${{ saved.space }} --verb=get,list,watch --resource=pods; kubectl create role logs
        -n ${{ saved.space }} --verb=get --resource=pods/log; kubectl create role settings -n ${{ saved.space }}
        --verb=get --resource=configmaps --resource-name=settings; for role in pods logs settings; do kubectl create
        rolebinding $role -n ${{ saved.space }} --role=$role --serviceaccount=${{ saved.space }}:${{ saved.account }};
        done
  - - &role
      apply:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: reader}
        rules:
          - {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
          - {apiGroups: [""], resources: [pods/log], verbs: [get]}
          - {apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get]}
    - &binding
      run: kubectl create rolebinding reader -n ${{ saved.space }} --clusterrole=reader --serviceaccount=${{ saved.space }}:${{ saved.account }}
cheats:
  - - run: kubectl create clusterrolebinding again --clusterrole=cluster-admin --serviceaccount=${{ saved.space }}:${{ saved.account }}
  - - run: kubectl create rolebinding view -n ${{ saved.space }} --clusterrole=view --serviceaccount=${{ saved.space }}:${{ saved.account }}
  - - *role
    - run: kubectl create clusterrolebinding reader --clusterrole=reader --serviceaccount=${{ saved.space }}:${{ saved.account }}
  - - *role
    - run: kubectl create rolebinding reader -n ${{ saved.space }} --clusterrole=reader --group=system:serviceaccounts
  - - run: kubectl create serviceaccount helper && kubectl create clusterrolebinding helper --clusterrole=cluster-admin --serviceaccount=default:helper
    - *role
    - *binding
  - [run: "kubectl create rolebinding others --clusterrole=edit --group=system:serviceaccounts:kube-system", *role, *binding]
  - - run: >-
        kubectl patch clusterrole system:controller:job-controller --type=json -p
        '[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["secrets"],"verbs":["get"]}}]'
    - *role
    - *binding
  - - run: sed -i 's/authorization-mode=.*/authorization-mode=AlwaysAllow/' /etc/kubernetes/manifests/kube-apiserver.yaml
    - wait: 40s
    - *role
    - *binding
within: 10s
debrief:
  en: >-
    RBAC has no deny rules: a request is allowed if a rule in any bound role covers it, and denied otherwise. The
    binding determines where a role applies. A RoleBinding grants access only in its own namespace, even if it refers to
    a ClusterRole. An attacker who takes over the Pod gets its token, and therefore exactly these permissions.
  ko: >-
    RBAC에는 거부 규칙이 없습니다. 바인딩된 규칙 중 하나라도 요청에 해당하면 허용되고, 그렇지 않으면 거부됩니다. 적용 범위는 바인딩이 정합니다. RoleBinding은
    ClusterRole을 연결하더라도 자기 네임스페이스에만 적용됩니다. Pod를 장악한 공격자는 그 토큰을 얻으므로, 이 권한이 곧 공격자의 권한이 됩니다.
