import { vi } from 'vitest';

/** Waits until `check` no longer throws. Only the test's own time limit ends the wait. */
export const until = <T>(check: () => T): Promise<T> => vi.waitFor(check, { timeout: 2 ** 30 });
