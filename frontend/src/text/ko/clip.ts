export const clip = {
  'clip.hint':
    '슬라이드에 넣을 클립을 만들려면 Orrery, Chrome, ffmpeg가 설치된 컴퓨터에서 이 명령을 실행하세요. Windows에서는 WSL이 필요합니다.',
  'clip.example': '아래 명령은 예시입니다. 수업이나 장면을 열면 그에 맞는 명령이 표시됩니다.',
  'clip.detour': '클립에는 수업의 기본 단계만 들어갑니다. 곁가지나 클러스터를 직접 변경한 내용은 포함되지 않습니다.',
  'clip.file': '수업 파일 경로',
  'clip.first': '첫 단계',
  'clip.last': '마지막 단계',
  'clip.format': '형식',
} as const;
