/** Fetches the files of prepared steps, and keeps the latest ones. */
import { serverFile } from '../state/api';
import type { PreparedStep, StepAddress } from '../wire';
import { Answers, type Entry } from './answers';

const MOST_KEPT = 40;
const kept = new Map<string, Promise<unknown>>();

async function read(path: string): Promise<unknown> {
  const { body } = await serverFile(`./api/prepared/${path}`);
  return new Response(body!.pipeThrough(new DecompressionStream('gzip'))).json();
}

function fileOf<T>(key: string, name: string): Promise<T> {
  const path = `${key}/${name}`;
  const file = kept.get(path) ?? read(path);
  kept.delete(path);
  kept.set(path, file);
  file.catch(() => kept.delete(path));
  if (kept.size > MOST_KEPT) kept.delete(kept.keys().next().value!);
  return file as Promise<T>;
}

const upTo = <T>({ key, step }: StepAddress, ending: string) =>
  Promise.all(Array.from({ length: step + 1 }, (_, at) => fileOf<T>(key, `${at}${ending}`)));

export const stepAt = ({ key, step }: StepAddress): Promise<PreparedStep> => fileOf(key, `${step}`);
/** A step with all of its section before it. */
export const stepsUpTo = (address: StepAddress): Promise<PreparedStep[]> => upTo(address, '');
/** What the page may ask about them. */
export const detailsUpTo = async (address: StepAddress): Promise<Answers> =>
  new Answers((await upTo<Entry[]>(address, '-details')).flat());
