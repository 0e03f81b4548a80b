export const saved = {
  'saved.end': 'To the end',
} as const;
