import { describe, expect, it } from 'vitest';
import { Packer, unpack } from './packing';

const noise = (count: number) => Array.from({ length: count }, (_, at) => (Math.sin(at) * 1e12).toString(36));

describe('packing', () => {
  it('gives back every kind of value', async () => {
    const long = '</script> 한국어 and a text that is long';
    const blocks = [[0, 1, -1, -0.5, [1, 1], [0], [], {}, null, true, '', long, { a: long, b: [-1] }], JSON.parse('{"__proto__": {"x": 1}, "a": [1, 1]}'), [long, { a: long, b: [-1] }, [[-1]], -2]];
    const packer = new Packer();
    for (const block of blocks) await packer.add(block);
    expect(JSON.stringify(await unpack(packer.lines))).toBe(JSON.stringify(blocks));
    expect([...packer.characters].join('')).toBe('한국어');
  });

  it('writes a repeated part once', async () => {
    const packer = new Packer();
    expect(await packer.add({ records: noise(5000) })).toBeGreaterThan(30_000);
    expect(await packer.add({ records: noise(5000), more: 1 })).toBeLessThan(100);
  });

  it('forgets a block that does not fit', async () => {
    const packer = new Packer();
    expect(await packer.add([{ shared: [1] }, noise(500)], 200)).toBe(0);
    await packer.add([{ shared: [1] }, { shared: [1] }], 200);
    expect(await unpack(packer.lines)).toEqual([[{ shared: [1] }, { shared: [1] }]]);
  });
});
