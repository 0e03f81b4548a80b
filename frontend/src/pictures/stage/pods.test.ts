import { describe, expect, it } from 'vitest';
import { needsTwoLines } from './pods';

describe('the name on a chip', () => {
  const pod = (app: string) => ({ name: `${app}-7596765f5-4bl7m`, owner: `ReplicaSet/${app}-7596765f5` });

  it('takes two lines if one would cut it', () => {
    expect(needsTwoLines({ pod: pod('web'), size: 'large', w: 112, k: 1 })).toBe(false);
    expect(needsTwoLines({ pod: pod('web-2'), size: 'large', w: 112, k: 1 })).toBe(true);
    expect(needsTwoLines({ pod: pod('web'), size: 'medium', w: 72, k: 1 })).toBe(true);
  });

  it('keeps one line without a suffix', () => {
    expect(needsTwoLines({ pod: { name: 'a-long-name-of-a-pod', owner: null }, size: 'large', w: 112, k: 1 })).toBe(false);
  });
});
