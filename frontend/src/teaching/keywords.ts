/** The lecture's keywords. They are fetched before the step that shows them. */
import { api } from '../state/api';
import type { KeywordView } from '../wire';

export let keywords: readonly KeywordView[] = [];

export async function loadKeywords(): Promise<void> {
  if (keywords.length === 0) keywords = await api.keywords();
}
