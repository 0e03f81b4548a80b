import { expect, test } from 'vitest';
import { settings } from '../../settings/settings.svelte';
import { aDecision } from './decision.fixture';
import { stepText } from './stepText';

test('the choice says whether it was restored from a stored run, or could not be', () => {
  settings.language = 'en';
  const said = (recorded: string) => stepText(aDecision({ selected: 'worker-1', recorded }), 'Select', null);
  expect(said('')).toContain('at random');
  expect(said('worker-1')).toContain('Restored');
  expect(said('worker-9')).toContain('worker-9, which is missing or rejected here');
});
