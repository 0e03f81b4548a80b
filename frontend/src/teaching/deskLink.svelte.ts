/** Joins the presenter's window with a lesson that its opener plays by itself. They use messages, because files have no common origin. */
import type { LessonRequest, PlayingLesson } from '../wire';
import { teaching } from '../actions/teaching.svelte';

const ASK_MS = 1000;
const origin = () => (location.protocol === 'file:' ? '*' : location.origin);

let desk = $state.raw<Window | null>(null);

/** In the lesson's window, while a component is mounted. */
export function serveDesk(): void {
  $effect(() => {
    const take = ({ source, data }: MessageEvent<{ asked?: LessonRequest } | null>) => {
      if ((source as Window | null)?.opener !== window) return;
      desk = source as Window;
      if (data?.asked && teaching.own) void teaching.send(data.asked.action, data.asked);
    };
    addEventListener('message', take);
    return () => {
      removeEventListener('message', take);
      desk?.postMessage({ playing: null }, origin());
    };
  });
  $effect(() => desk?.postMessage({ playing: teaching.own?.playing ?? null }, origin()));
}

/** In the presenter's window. It keeps calling, because the other window may be reloaded. Returns a function that stops. */
export function watchOpener(): () => void {
  const tell = (asked?: LessonRequest) => (opener as Window | null)?.postMessage({ asked }, origin());
  const take = ({ source, origin: from, data }: MessageEvent<{ playing: PlayingLesson | null }>) => {
    if (source === opener && ['*', from].includes(origin()))
      teaching.own = data.playing && { playing: data.playing, send: async (asked) => tell(asked as LessonRequest) };
  };
  const timer = setInterval(
    () => ((opener as Window | null)?.closed === false ? tell() : (teaching.own = null)),
    ASK_MS,
  );
  addEventListener('message', take);
  tell();
  return () => {
    clearInterval(timer);
    removeEventListener('message', take);
  };
}
