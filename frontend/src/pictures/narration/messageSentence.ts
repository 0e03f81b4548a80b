/** One sentence for a message. */
import { fullName } from '../../parts/names';
import { settings } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';
import { localize, t, tryText } from '../../text/index.svelte';
import type { MessageOutcome, MessageView } from '../../wire';
import { shortLabel } from '../stage/words';
import { type Hop, hopOf } from './hops';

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
  const isWord =
    name === 'kube-apiserver' || ['shell', 'outside'].includes(name) || tryText(`name.${name}`, name) !== name;
  return settings.language === 'en' && isWord && text.startsWith(endName(sender))
    ? text.charAt(0).toUpperCase() + text.slice(1)
    : text;
}

/** `outcome`: why the message was lost or delayed; null if it was not. */
export function hopSentence(message: MessageView, outcome: MessageOutcome | null = null): string {
  const target = endName(message.target);
  if (outcome) {
    const object =
      message.protocol === 'watch'
        ? t('hop.watchEvent', { name: shortLabel(message.label.replace(/^\S+ /, '')) })
        : shortLabel(message.label);
    return t(outcome.state === 'dropped' ? 'hop.lost' : 'hop.held', {
      object,
      target,
      reason: localize(outcome.reason),
    });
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
