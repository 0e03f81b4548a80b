export const sharing = {
  'sharing.leftOut': '링크와 파일에는 Secret 값 {count}개 대신 자리 표시자가 들어갑니다.',
  'sharing.included': '링크와 파일에 Secret 값 {count}개가 들어 있어 받는 사람은 누구나 읽을 수 있습니다.',
  'sharing.include': '내 Secret 값 포함',
  'sharing.checking': '결과가 달라지는지 다시 실행해 확인하는 중 …',
  'sharing.same': '다시 실행해 보니 결과는 같습니다.',
  'sharing.changed': '결과가 달라집니다. 다시 실행해 보니 일부 Pod, 오브젝트 또는 명령의 결과가 다릅니다.',
  'sharing.unknown': '다시 실행을 끝내지 못해 결과가 달라지는지 알 수 없습니다.',
};
