export const classPanel = {
  'class.list': '수강생 명단',
  'class.listHow':
    '학번과 이름이 있는 CSV 파일을 불러오세요. 학생마다 개인 코드가 발급되고, 투표와 시험 응시는 코드당 한 번만 할 수 있습니다.',
  'class.load': '명단 불러오기(CSV)',
  'class.codes': '코드 저장(CSV)',
  'class.remove': '명단 삭제',
  'class.removeAsk':
    '누구나 코드 없이 투표하고 응시할 수 있게 됩니다. 학생의 기록은 유지되고, 명단을 다시 불러오면 같은 코드를 쓸 수 있습니다.',
  'class.count': '{count}명 · {entered}명 로그인',
  'class.id': '학번',
  'class.entered': '로그인됨',
  'class.newCode': '코드 재발급',
  'class.newCodeAsk': '{name}: 기존 코드는 쓸 수 없게 되고 모든 기기에서 로그아웃됩니다. 기록은 유지됩니다.',
  'class.points': '점수 저장(CSV)',
  'class.exams': '시험',
  'class.isOpen': '응시 가능',
  'class.isClosed': '응시 불가',
  'class.open': '시험 열기',
  'class.close': '시험 닫기',
  'class.locked': '응시 중인 학생이 있는 동안에는 모든 학생이 수업 따라가기 등 다른 기능을 쓸 수 없습니다.',
  'class.closeAsk':
    '{count}명이 아직 응시 중입니다. 지금 시험 시간이 끝나며, 시험을 다시 열어도 이어서 풀 수 없습니다.',
  'class.sittings': '{count}명 시작 · {working}명 응시 중',
  'class.notFinal': '{count}명 점수 미확정',
  'class.mayRise': '더 오를 수 있음',
  'class.dropped':
    '이전 명단의 {count}명({names})이 새 명단에 없습니다. 기록은 유지되지만, 코드는 이 학생이 있는 명단을 불러와야 다시 쓸 수 있습니다.',
  'class.earlier': '({number}번째 응시, 이전 최고 {points}점)',
};
