export const atlas = {
  'atlas.step': 'In the request pipeline: {step}',
} as const;
