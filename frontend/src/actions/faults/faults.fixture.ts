/** Definitions as the server sends them, for tests. */
import type { FaultArgument, FaultDefinition, Words } from '../../wire';

const words = (en: string): Words => ({ en, ko: en });
const name = (of: string): FaultArgument => ({ name: of, kind: 'name', required: true, least: null, most: null, steps: [] });

function define(of: string, target: FaultDefinition['target'], undo: string | null, more: Partial<FaultDefinition> = {}): FaultDefinition {
  const named = { process: ['component'], host: ['host'], clock: ['host'], disk: ['host'], link: ['host', 'peer'], network: [], container: ['pod', 'container'], zone: ['zone'] }[target].map(name);
  return {
    name: of, target, undo, action: words(of), title: words(`{subject}: ${of}`), sentence: words(`{subject}: ${of}.`), watch: undo ? { '': words(`watch ${of}`) } : {},
    icon: 'disk', needs: '', always: false, variants: [], ...more, arguments: [...named, ...(more.arguments ?? [])],
  };
}

const extra: FaultArgument = { name: 'extra_ms', kind: 'time', required: true, least: 0, most: 60_000, steps: [0, 5, 50] };
const groups: FaultArgument = { name: 'groups', kind: 'groups', required: true, least: null, most: null, steps: [] };

export const DEFINITIONS: FaultDefinition[] = [
  define('crash-process', 'process', 'restart-process', { watch: { '': words('watch who notices'), etcd: words('watch the election') } }),
  define('hang-process', 'process', 'resume-process'),
  define('crash-host', 'host', 'restart-host', { sentence: words('Host {subject} is down.') }),
  define('fill-disk', 'disk', 'heal-fill-disk'),
  define('tear-disk', 'disk', 'heal-tear-disk', { needs: 'etcd', variants: [{ action: words('tear the keys'), arguments: { path: 'db' } }] }),
  define('slow-disk', 'disk', 'heal-slow-disk', { arguments: [extra] }),
  define('cut-link', 'link', 'heal-cut-link', { action: words('cut {peer}'), watch: { '': words('watch a cut'), 'one-way': words('watch one side') } }),
  define('partition', 'network', 'heal-partition', { arguments: [groups] }),
  define('restart-process', 'process', null, { always: true }),
  define('resume-process', 'process', null),
  define('restart-host', 'host', null, { sentence: words('Host {subject} boots again.') }),
  define('heal-fill-disk', 'disk', null),
  define('heal-tear-disk', 'disk', null),
  define('heal-slow-disk', 'disk', null),
  define('heal-cut-link', 'link', null, { action: words('join {peer}') }),
  define('heal-partition', 'network', null, { arguments: [{ ...groups, required: false }] }),
];
