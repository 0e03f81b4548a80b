/** Chooses Korean particles by the sound of the word before them: `web-5(을/를)` becomes `web-5를`. */

/** The last syllable of some Latin words in Korean pronunciation. */
const SPOKEN = new Map(Object.entries({ kubelet: '릿', kubectl: '틀', web: '웹', etcd: '디', nginx: '스', db: '비', dns: '스' }));
const DIGITS = '영일이삼사오육칠팔구';
const LETTERS: Record<string, string> = {
  a: '이', b: '비', c: '시', d: '디', e: '이', f: '프', g: '지', h: '치', i: '이', j: '이', k: '이', l: '엘', m: '엠',
  n: '엔', o: '오', p: '피', q: '큐', r: '알', s: '스', t: '티', u: '유', v: '이', w: '유', x: '스', y: '이', z: '트',
};

/** The final consonant of a word as Hangul numbers it. 0: none, it ends in a vowel; 8: ㄹ. */
export function finalSound(word: string): number {
  const spoken = SPOKEN.get(word.toLowerCase().split(/[^a-z]+/).at(-1) ?? '');
  const last = (spoken ?? word.replace(/[^\p{L}\p{N}]+$/u, '')).at(-1) ?? '';
  const syllable = /\d/.test(last) ? DIGITS[Number(last)]! : wordEnd(word, last);
  const code = syllable.charCodeAt(0) - 0xac00;
  return code >= 0 && code < 11172 ? code % 28 : 0;
}

function wordEnd(word: string, last: string): string {
  const lower = last.toLowerCase();
  // In Korean pronunciation, worker, scheduler and visitor end in a vowel.
  if (lower === 'r' && /[a-z]{3,}[eo]r$/i.test(word)) return '어';
  // Shop and backup end in ㅂ, billing in ㅇ.
  if (/[aeou]pp?$/i.test(word)) return '압';
  if (/ing$/i.test(word)) return '잉';
  return LETTERS[lower] ?? last;
}

const PAIRS: Record<string, [closed: string, open: string]> = {
  '이/가': ['이', '가'],
  '을/를': ['을', '를'],
  '은/는': ['은', '는'],
  '와/과': ['과', '와'],
  '으로/로': ['으로', '로'],
};

export function withParticle(word: string, pair: string): string {
  const choice = PAIRS[pair];
  if (!choice) return word;
  const sound = finalSound(word);
  const open = sound === 0 || (pair === '으로/로' && sound === 8);
  return word + (open ? choice[1] : choice[0]);
}

const PLACES = new RegExp(`([^\\s]*)\\((${Object.keys(PAIRS).join('|')})\\)`, 'g');

/** Chooses all particles in a text: `web-5(을/를) 삭제` becomes `web-5를 삭제`. */
export function withParticles(text: string): string {
  return text.replace(PLACES, (_, word: string, pair: string) => withParticle(word, pair));
}
