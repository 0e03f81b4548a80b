/** The colour and the sign of each tone. States have both, so that they do not depend on colour. */
import type { IconName } from '../../parts/icons';
import type { Box } from '../../wire';

export type Tone = Box['tone'];

const STATES: Partial<Record<Tone, { colour: string; sign?: IconName }>> = {
  plain: { colour: 'muted' },
  ok: { colour: 'ok', sign: 'tick' },
  wait: { colour: 'amber', sign: 'dots' },
  bad: { colour: 'red-ink', sign: 'cross' },
  unknown: { colour: 'muted', sign: 'minus' },
  leader: { colour: 'brass', sign: 'star' },
};

export const hueOf = (tone: Tone): string => `var(--${STATES[tone]?.colour ?? tone})`;
export const signOf = (tone: Tone): IconName | undefined => STATES[tone]?.sign;
