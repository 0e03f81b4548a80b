import { expect, test } from 'vitest';
import { serverUrl, socketUrl } from './backend';

const sources = import.meta.glob<string>(['../**/*.{svelte,ts}', '!../**/*.test.ts'], { query: '?raw', import: 'default', eager: true });

test('addresses stay below the path of the page', () => {
  expect(new URL(serverUrl('/api/run?a=1'), 'https://hub.example/user/kim/?lang=ko#/raft').href).toBe('https://hub.example/user/kim/api/run?a=1');
  expect(socketUrl('/ws', { protocol: 'https:', host: 'hub.example', pathname: '/user/kim/' })).toBe('wss://hub.example/user/kim/ws');
  expect(socketUrl('/ws?a=1', { protocol: 'http:', host: 'localhost:8000', pathname: '/' })).toBe('ws://localhost:8000/ws?a=1');
});

test('no other file makes an address from the root of the host', () => {
  const rooted = /(href|src)=\{?["'`]\/|((?<!\.)fetch|open|WebSocket)\(["'`]\/|location\.host\b/;
  expect(Object.keys(sources).length).toBeGreaterThan(100);
  expect(Object.keys(sources).filter((name) => rooted.test(sources[name]!))).toEqual([]);
});
