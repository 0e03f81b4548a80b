/** Which Pod or workload the log viewer shows. The viewer floats over any view. */

export interface LogSubject {
  /** `pods`, or a workload such as `deployments`. */
  resource: string;
  namespace: string;
  name: string;
}

export const logs = $state<{ subject: LogSubject | null }>({ subject: null });

export function showLogs({ resource, namespace, name }: LogSubject): void {
  logs.subject = { resource, namespace, name };
}

export function closeLogs(): void {
  logs.subject = null;
}
