/** One sentence for a mark of the timeline. */
import { definitions } from '../../state/definitions.svelte';
import { subjectName } from '../../parts/names';
import { store } from '../../state/store.svelte';
import { fillWords, localize, t, tryText, type TextKey } from '../../text/index.svelte';
import type { Mark } from '../../wire';

export function markSentence(mark: Mark): string {
  const name = subjectName(mark.subject);
  const args = { ...mark.args, subject: name, pod: name };
  const has = (key: string) => mark.args[key] !== undefined && mark.args[key] !== '';
  switch (mark.kind) {
    case 'deploy':
    case 'scale':
      return t(has('replicas') ? `say.${mark.kind}.replicas` : `say.${mark.kind}`, args);
    case 'election':
    case 'leader':
      return t(has('term') ? `say.${mark.kind}.term` : `say.${mark.kind}`, args);
    case 'scheduled':
      if (mark.args['restored']) return t('say.scheduled.restored', args);
      if (Number(mark.args['ties']) > 1) return t('say.scheduled.tie', args);
      return t(has('score') && has('nodes') ? 'say.scheduled.score' : has('node') ? 'say.scheduled.node' : 'say.scheduled', args);
    case 'pod-running':
      return t(has('node') ? 'say.pod-running.node' : 'say.pod-running', args);
    case 'eviction':
      if (mark.args['shutdown']) return t('say.eviction.shutdown', args);
      return t(has('node') ? 'say.eviction.pod' : 'say.eviction', args);
    case 'node-not-ready':
      return t(mark.args['status'] === 'False' ? 'say.node-not-ready.itself' : 'say.node-not-ready', args);
    case 'fault':
    case 'heal': {
      if (mark.args['ended'] === 'memory') return t('say.outOfMemory', args);
      const name = String(mark.args['fault'] ?? '');
      const definition = definitions.get(name);
      const otherwise = t(mark.kind === 'fault' ? 'say.fault.other' : 'say.heal', args);
      return definition ? fillWords(definition.sentence, args) : tryText(`say.${mark.kind}.${name}`, otherwise, args);
    }
    case 'budget':
      return t(mark.subject === 'pods' || mark.subject === 'bytes' ? `say.budget.${mark.subject}` : 'say.budget.objects', args);
    case 'component-crash': {
      if (mark.args['reason'] !== 'exited') return t('say.component-crash', args);
      const { leader, blocked } = store.table('component').get(mark.subject) ?? {};
      return blocked && leader === false && !mark.subject.endsWith('/etcd') ? t('say.lost-lease', { ...args, why: localize(blocked) }) : t('say.component-exit', args);
    }
    default:
      return t(`say.${mark.kind}` as TextKey, args);
  }
}
