/** Plays a lesson shot by shot for `orrery.cli.clips`, which controls this page's clock. Nothing here may wait for a timer. */
import { tick } from 'svelte';
import { teaching } from '../../actions/teaching.svelte';
import { keptOf } from '../../player/keptLesson';
import { newPosition, OwnPosition } from '../../player/ownPosition';
import { player } from '../../player/player.svelte';
import { stepAt } from '../../player/preparedSteps';
import { settings } from '../../settings/settings.svelte';
import { apiOf } from '../../state/api';
import type { LessonScript } from '../../wire';
import { resumeLesson } from '../opening';
import './filming.css';
import { type Shot, shotsOf } from './shots';

export class Filming {
  private readonly shots: Shot[] = [];

  constructor(private readonly script: LessonScript) {}

  /** Shows the start of the first step, paused. Steps are counted from 0. */
  async open(first: number, last: number): Promise<Shot[]> {
    const { script, shots } = this;
    const position = new OwnPosition(script, { ...newPosition(false), at: first });
    document.documentElement.dataset['filming'] = 'first';
    [teaching.collecting, player.starting] = [true, ''];
    await apiOf('main').control({ action: 'pause' });
    for (let at = first; at <= last; at += 1) {
      const { duration_ms } = await stepAt(position.addressOf(script.steps[at]!));
      shots.push(...shotsOf(script, at, duration_ms, settings.language));
    }
    await resumeLesson(JSON.stringify(keptOf(position)));
    await teaching.request({ action: 'seek', ms: 0, plays: false });
    return shots;
  }

  async play(shot: number): Promise<void> {
    const { step, row } = this.shots[shot]!;
    if (step !== this.shots[0]!.step) document.documentElement.dataset['filming'] = 'later';
    if (shot === 0) await teaching.request({ action: 'seek', ms: 0, plays: true });
    else await teaching.request(row === undefined ? { action: 'next' } : { action: 'try', number: row });
    await tick();
  }

  /** Throws unless the shot's step is on screen. */
  check(shot: number): void {
    const { step } = this.shots[shot]!;
    const { number, problem } = player.step ?? {};
    if (problem || number !== step) throw new Error(problem?.en ?? `step ${step + 1} did not appear`);
  }
}
