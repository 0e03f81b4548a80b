/**
 * The details of each kind of component, by process name. To add one, create a file here and add a line below; its data comes from a
 * file in backend/orrery/run/facts/interiors. All of them are loaded when a card is first opened.
 */
import { RUNTIMES } from '../../../parts/runtimes';
import type { Component } from 'svelte';
import ApiServerInside from './ApiServerInside.svelte';
import BalancerInside from './BalancerInside.svelte';
import CloudInside from './CloudInside.svelte';
import ContainerdInside from './ContainerdInside.svelte';
import ControllersInside from './ControllersInside.svelte';
import EtcdInside from './EtcdInside.svelte';
import KubeletInside from './KubeletInside.svelte';
import PlainInside from './PlainInside.svelte';
import ProxyInside from './ProxyInside.svelte';
import SchedulerInside from './SchedulerInside.svelte';

const INSIDES: Record<string, Component<{ id: string }>> = {
  'kube-apiserver': ApiServerInside,
  etcd: EtcdInside,
  'kube-scheduler': SchedulerInside,
  'kube-controller-manager': ControllersInside,
  'cloud-controller-manager': ControllersInside,
  kubelet: KubeletInside,
  'kube-proxy': ProxyInside,
  ...Object.fromEntries(RUNTIMES.map((name) => [name, ContainerdInside])),
  'cloud-api': CloudInside,
  'load-balancer': BalancerInside,
};

export function insideOf(process: string): Component<{ id: string }> {
  return INSIDES[process] ?? PlainInside;
}
