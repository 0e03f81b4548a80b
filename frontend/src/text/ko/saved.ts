export const saved = {
  'saved.end': '끝으로',
} as const;
