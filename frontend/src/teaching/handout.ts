/** Goes through a prepared lesson, and saves its frames, questions and explanations as one page to print. */
import { player } from '../player/player.svelte';
import { download } from '../actions/download';
import { drawingOf, svgOf, xml } from '../pictures/drawing';
import { pictureElement } from '../pictures/picture';
import { toasts } from '../state/toasts.svelte';
import { api } from '../state/api';
import { settings } from '../settings/settings.svelte';
import { localize, t } from '../text/index.svelte';
import type { LessonView, PlayingLesson, Words } from '../wire';
import { lessonSource } from './lessonSource.svelte';
import { openLesson } from './opening';
import { teaching } from '../actions/teaching.svelte';
import { letterOf } from './votes.svelte';

const LOOK_MS = 15;
/** A picture is complete when nothing in it has changed for this long. */
const [STILL_MS, LONGEST_MS] = [120, 3000];
const STYLE = `body { max-width: 48rem; margin: 2rem auto; padding: 0 1rem; font: 11pt/1.45 sans-serif; word-break: keep-all }
section { break-inside: avoid; margin: 1.2rem 0 } h2, h3 { break-after: avoid } h2:not(:first-of-type) { break-before: page }
img { display: block; max-width: 100%; max-height: 8.5cm; margin: auto } p { margin: 0.3rem 0 } ul { list-style: none; margin: 0.3rem 0 }`;

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));
const tag = (name: string, text: string) => (text ? `<${name}>${xml(text)}</${name}>` : '');

function frameOf({ caption, question, desk }: PlayingLesson, hasNotes: boolean): string {
  const picture = `<img alt="" src="data:image/svg+xml,${encodeURIComponent(svgOf(drawingOf(pictureElement())))}">`;
  const options = question?.options.map(({ text, right, why }, index) => tag('li', `${right === null ? '☐' : right ? '✓' : '✗'} ${letterOf(index)}. ${localize(text)}${why ? ` – ${localize(why)}` : ''}`));
  const cluster = lessonSource.switched === 'fresh' ? tag('i', t('teach.cluster.fresh')) : '';
  return `<section>${cluster}${picture}<p>${tag('b', localize(caption))}</p>${options ? `<ul>${options.join('')}</ul>` : ''}${hasNotes ? tag('p', localize(desk?.explanation ?? '')) : ''}</section>`;
}

/** Waits for the end of the step, with all rows of its table. Throws if the lesson fails, or is ended or moved meanwhile. */
async function finish(step: number, away: Words | null = null): Promise<PlayingLesson> {
  for (; ; await pause(LOOK_MS)) {
    const { playing } = teaching;
    const problem = playing?.problem ?? player.step?.problem;
    if (playing?.step !== step || playing.away?.en !== away?.en || problem) throw new Error(`${t('teach.handoutFailed')} ${localize(problem ?? '')}`);
    if (playing.is_preparing || lessonSource.isFetching || lessonSource.position?.playing.shown.move !== playing.shown.move) continue;
    const row = playing.table?.rows.findIndex(({ results }) => results.length === 0) ?? -1;
    if (!playing.waits) await teaching.request({ action: 'seek' });
    else if (row >= 0) await teaching.request({ action: 'try', number: row });
    else return playing;
  }
}

async function stillPicture(): Promise<void> {
  const beganMs = performance.now();
  let changedMs = beganMs;
  const changes = new MutationObserver(() => (changedMs = performance.now()));
  changes.observe(pictureElement(), { subtree: true, childList: true, attributes: true, characterData: true });
  for (; performance.now() < Math.min(changedMs + STILL_MS, beganMs + LONGEST_MS); await pause(LOOK_MS)) {
    await new Promise(requestAnimationFrame);
    if (lessonSource.requests > 0) changedMs = performance.now();
    for (const animation of document.getAnimations()) if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  }
  changes.disconnect();
}

/** The frames of the part's own detours. */
async function detourFrames({ step, desk }: PlayingLesson): Promise<string[]> {
  const frames: string[] = [];
  for (const [number, { title }] of desk!.detours.filter(({ scene }) => !scene).entries()) {
    frames.push(tag('h3', t('teach.detour', { title: localize(title) })));
    for (await teaching.request({ action: 'detour', number }); teaching.playing?.away; await teaching.request({ action: 'next' })) {
      const playing = await finish(step, title);
      await stillPicture();
      frames.push(frameOf({ ...playing, caption: lessonSource.playback!.step.say, question: null }, true));
    }
    await finish(step);
  }
  return frames;
}

/** An answer stands at the end, so that a reader can predict it first. */
async function collect({ id, parts, steps }: LessonView): Promise<string> {
  const [body, answers] = [[] as string[], [] as string[]];
  let notes = '';
  await Promise.all([api.prepare(id, 0), openLesson({ action: 'start', id }, () => false)]);
  for (let step = 0; step < steps; step += 1) {
    const playing = await finish(step);
    await stillPicture();
    const own = localize(playing.desk?.explanation ?? '');
    if (step === parts[playing.part]!.first) body.push(tag('h2', localize(parts[playing.part]!.title)));
    if (playing.question?.phase === 'answered') answers.push(tag('h3', localize(playing.question.ask)), frameOf(playing, true));
    else body.push(frameOf(playing, own !== notes && !playing.question));
    notes = own;
    if (step + 1 === (parts[playing.part + 1]?.first ?? steps)) body.push(...(await detourFrames(playing)));
    if (step + 1 < steps) await teaching.request({ action: 'next' });
  }
  return [...body, answers.length > 0 ? tag('h2', t('teach.answers')) : '', ...answers].join('\n');
}

/** Rejects with a sentence for the user. */
export async function makeHandout(lesson: LessonView): Promise<string> {
  if (teaching.playing) throw new Error(t('teach.handoutBusy'));
  const [isDark, title] = [settings.theme === 'dark', localize(lesson.title)];
  if (isDark) settings.switchTheme();
  [teaching.collecting, player.starting] = [true, title];
  toasts.watch(t('teach.collecting'));
  try {
    return `<!doctype html>\n<html lang="${settings.language}"><meta charset="utf-8">${tag('title', title)}<style>${STYLE}</style>\n${tag('h1', title)}\n${await collect(lesson)}</html>\n`;
  } finally {
    await teaching.own?.send({ action: 'end' });
    [teaching.collecting, player.starting] = [false, null];
    if (isDark) settings.switchTheme();
  }
}

export const saveHandout = async (lesson: LessonView): Promise<void> => download('handout.html', 'text/html', await makeHandout(lesson));
