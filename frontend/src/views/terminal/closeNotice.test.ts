import { afterEach, expect, it, vi } from 'vitest';
import { CloseNotice } from './closeNotice';

const exercise = vi.hoisted(() => ({ moving: true }));
vi.mock('../../state/route.svelte', () => ({ route: { view: 'exercise' } }));
vi.mock('../../state/exercise.svelte', () => ({ exercise }));
afterEach(() => void vi.useRealTimers());

it('says a reason in an exercise only if it lasts, with its particles chosen', () => {
  vi.useFakeTimers();
  const written: string[] = [];
  const notice = new CloseNotice((text) => written.push(text));
  notice.sayReason('no branch');
  vi.advanceTimersByTime(20_000);
  notice.clear();
  exercise.moving = false;
  vi.advanceTimersByTime(20_000);
  notice.sayReason('b4(은/는) 없습니다.');
  expect(written).toEqual([]);
  vi.advanceTimersByTime(20_000);
  expect(written).toEqual(['b4는 없습니다.']);
});
