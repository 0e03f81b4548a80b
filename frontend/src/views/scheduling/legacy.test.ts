import { describe, expect, it } from 'vitest';
import '../../text/later';
import { en } from '../../text/en';
import { LEGACY, legacyNames } from './legacy';

describe('the names of the old Policy API', () => {
  it('are listed once each, with their replacement or a note', () => {
    expect(new Set(LEGACY.map((one) => one.name)).size).toBe(LEGACY.length);
    for (const one of LEGACY) expect(one.now.length > 0 || one.note !== undefined, one.name).toBe(true);
    for (const one of LEGACY) if (one.note) expect(Object.keys(en)).toContain(`legacy.note.${one.note}`);
  });

  it('are found by old and by new name', () => {
    expect(legacyNames('podfitsres').map((one) => one.now)).toEqual([['NodeResourcesFit']]);
    expect(legacyNames('TopologySpread').map((one) => one.name)).toEqual(['EvenPodsSpread', 'SelectorSpreadPriority', 'ServiceSpreadingPriority', 'EvenPodsSpreadPriority']);
    expect(legacyNames('').length).toBe(LEGACY.length);
  });
});
