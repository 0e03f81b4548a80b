export const atlas = {
  'atlas.step': '요청 처리에서 보기: {step}',
};
