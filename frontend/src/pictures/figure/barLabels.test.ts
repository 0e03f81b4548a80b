import { describe, expect, it } from 'vitest';
import { labelPlaces, widthOf } from './barLabels';

const ROOM = 30;
const spans = (...ends: [number, number][]) => ends.map(([start, end]) => ({ start, end }));

describe('the label of a stretch', () => {
  it('is wider in Korean than with as many Latin letters', () => {
    expect(widthOf('실행중')).toBeGreaterThan(widthOf('run'));
  });

  it('stands inside if it fits, else after it, else before it', () => {
    expect(labelPlaces(spans([0, 0.5]), ['running'], ROOM)).toEqual(['inside']);
    expect(labelPlaces(spans([0.4, 0.45]), ['running'], ROOM)).toEqual(['after']);
    expect(labelPlaces(spans([0.95, 1]), ['running'], ROOM)).toEqual(['before']);
  });

  it('goes below when its neighbours leave no room', () => {
    expect(labelPlaces(spans([0, 0.4], [0.4, 0.45], [0.45, 1]), ['', 'running', ''], ROOM)[1]).toBe('below');
  });

  it('does not take the place of another label', () => {
    expect(labelPlaces(spans([0.7, 0.72], [0.95, 1]), ['running', 'running'], ROOM)).toEqual(['after', 'below']);
  });

  it('leaves a stretch that a later one covers', () => {
    expect(labelPlaces(spans([0, 0.6], [0, 0.3]), ['limit', 'used'], ROOM)).toEqual(['after', 'inside']);
  });

  it('does not stand under a pin', () => {
    expect(labelPlaces(spans([0, 1]), ['running'], ROOM, [0.1, 1])).toEqual(['inside']);
    expect(labelPlaces(spans([0, 1]), ['running'], ROOM, [0.5])).toEqual(['below']);
    expect(labelPlaces(spans([0.4, 0.45]), ['running'], ROOM, [0.5])).toEqual(['before']);
  });
});
