/** Chooses the words of an object that fit its place. Lengths are in em. Pure functions. */
import { signOf } from '../../pictures/figure/tones';
import { firstFitting, fitted, textWidth } from '../overview/layout/rects';
import type { Placed } from './columnLayout';

export interface Wording {
  kind: string;
  name: string;
  state: string;
}

const [SIGN, SPACE, SHORTEST_NAME] = [1.35, 0.3, 3.6];
/** Regular type is narrower than the bold type of the estimate. */
const REGULAR = 0.93;
const PADDING = { entry: 1.6, head: 1.1, attachment: 1.1, pod: 1.2 };

const widthOf = (text: string) => (text ? textWidth(text) * REGULAR + SPACE : 0);

/** In a single line the state matters most, then the name, then the kind. An attachment is known only by its kind. */
export function wordingOf({ item, rect, form, role }: Placed): Wording {
  if (form === 'dot') return { kind: '', name: '', state: '' };
  const room = rect.w - PADDING[role];
  const afterSign = room - (signOf(item.tone) ? SIGN : 0);
  const besides = form === 'full' ? [0] : [SHORTEST_NAME + widthOf(item.kind), SHORTEST_NAME, 0];
  const states = besides.map((taken) => firstFitting(item.states, (afterSign - SPACE - taken) / REGULAR));
  const hasState = form === 'full' || (form === 'row' && role !== 'attachment');
  const state = hasState ? (states.find(Boolean) ?? fitted(item.states.at(-1) ?? '', afterSign)) : '';
  const left = form === 'full' ? room : afterSign - widthOf(state);
  if (state && left < Math.min(SHORTEST_NAME, textWidth(item.name)))
    return { kind: widthOf(item.kind) <= left ? item.kind : '', name: '', state };
  const hasKind = role === 'attachment' || (form !== 'name' && widthOf(item.kind) + textWidth(item.name) <= left);
  const kind = hasKind ? item.kind : '';
  return { kind, name: fitted(item.name, left - widthOf(kind)), state };
}
