/** One sentence for a mark of the timeline, or for a message at an instant. */
import { definitions } from '../../state/definitions.svelte';
import { fullName, subjectName } from '../../parts/names';
import { shortLabel } from '../stage/words';
import { store } from '../../state/store.svelte';
import { settings } from '../../settings/settings.svelte';
import { fillWords, localize, t, tryText, type TextKey } from '../../text/index.svelte';
import type { Mark, MessageView, MessageOutcome, StoryLine } from '../../wire';
import { type Hop, hopOf } from './hops';
import { problemsAt } from './problems';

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

/** For the instant on the screen: after a repair, it adds what is still broken. */
export function newsSentence(mark: Mark): string {
  const said = markSentence(mark);
  const left = mark.args['fault'] === 'heal-all' && problemsAt((type) => store.table(type)).find((each) => each.needsEdit);
  return left ? t('say.heal.left', { said, left: (left.story && left.text) || left.title }) : said;
}

export function storySentence({ actor, text, setting }: StoryLine): string {
  return t(setting ? 'story.sentence.setting' : 'story.sentence', { actor: localize(actor), text: localize(text), setting: localize(setting) });
}

const role = (component: string) => store.table('component').get(component)?.name ?? '';

function endName(component: string): string {
  const name = role(component);
  if (name === 'load-balancer') return t('hop.name.lb');
  return name === 'kube-apiserver' ? t('hop.name.api', { host: component.split('/')[0]! }) : fullName(component);
}

function objectName({ object, resource }: Hop): string {
  const name = shortLabel(object);
  if (!resource) return name;
  return t(name ? 'hop.kind.one' : 'hop.kind.all', { kind: store.run?.kinds?.[resource] ?? resource, name });
}

/** Words for a sender start a sentence with a capital: "The load balancer". Names of Pods and programs keep their spelling. */
function capital(text: string, sender: string): string {
  const name = role(sender) || (sender.endsWith('/shell') ? 'shell' : sender);
  const isWord = name === 'kube-apiserver' || ['shell', 'outside'].includes(name) || tryText(`name.${name}`, name) !== name;
  return settings.language === 'en' && isWord && text.startsWith(endName(sender)) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

/** `outcome`: why the message was lost or delayed; null if it was not. */
export function hopSentence(message: MessageView, outcome: MessageOutcome | null = null): string {
  const target = endName(message.target);
  if (outcome) {
    const object = message.protocol === 'watch' ? t('hop.watchEvent', { name: shortLabel(message.label.replace(/^\S+ /, '')) }) : shortLabel(message.label);
    return t(outcome.state === 'dropped' ? 'hop.lost' : 'hop.held', { object, target, reason: localize(outcome.reason) });
  }
  const found = hopOf(message, { source: role(message.source), target: role(message.target) });
  return capital(
    t(found.key, {
      source: endName(message.source),
      target,
      host: message.source.split('/')[0] ?? '',
      there: message.target.split('/')[0] ?? '',
      label: shortLabel(message.label),
      object: objectName(found),
      answer: found.answer ? t(found.answer) : '',
    }),
    message.source,
  );
}
