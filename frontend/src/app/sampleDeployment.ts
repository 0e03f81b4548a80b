import { store } from '../state/store.svelte';

/** The example with which the dialog for YAML opens. */
export function sampleDeployment(name: string): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  namespace: default
spec:
  replicas: 3
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 250m
              memory: 128Mi
`;
}

/** A free name for a Deployment: `web`, `web-2`, `web-3` ... */
export function freshName(): string {
  const taken = new Set(
    [...store.table('object').values()].filter((o) => o.resource === 'deployments').map((o) => o.name),
  );
  for (let n = 1; ; n += 1) {
    const name = n === 1 ? 'web' : `web-${n}`;
    if (!taken.has(name)) return name;
  }
}
