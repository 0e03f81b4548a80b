/** The Pods of a node that have no worker in its kubelet: mirrors of static Pods, which the Node owns, and Pods that wait for one. */
export function withoutWorker<Pod extends { uid: string; owner: string | null }>(pods: Pod[], workers: { uid: string }[]): { mirrors: Pod[]; waiting: Pod[] } {
  const others = pods.filter((pod) => !workers.some((worker) => worker.uid === pod.uid));
  const isMirror = (pod: Pod) => pod.owner?.startsWith('Node/') === true;
  return { mirrors: others.filter(isMirror), waiting: others.filter((pod) => !isMirror(pod)) };
}
