export const classPanel = {
  'class.list': 'Class list',
  'class.listHow':
    'Load a CSV file with IDs and names. Each student gets a personal code, which allows one vote per question and one attempt per exam.',
  'class.load': 'Load a list (CSV)',
  'class.codes': 'Save the codes (CSV)',
  'class.remove': 'Remove the list',
  'class.removeAsk':
    'Anyone will be able to vote and take exams without a code. The students’ work is kept. If you load the list again, their codes will be restored.',
  'class.count': '{count} {count|student|students} · {entered} signed in',
  'class.id': 'ID',
  'class.entered': 'signed in',
  'class.newCode': 'New code',
  'class.newCodeAsk':
    '{name} will be signed out on all devices, and the old code will stop working. Their work is kept.',
  'class.points': 'Save the points (CSV)',
  'class.exams': 'Exams',
  'class.isOpen': 'open',
  'class.isClosed': 'closed',
  'class.open': 'Open the exam',
  'class.close': 'Close the exam',
  'class.locked': 'While anybody is taking this exam, no student can follow a lesson or use anything else.',
  'class.closeAsk':
    '{count} {count|student is|students are} still working. Their exam will end now. They will not get the time back if you reopen the exam.',
  'class.sittings': '{count} started · {working} still working',
  'class.notFinal': '{count} not final',
  'class.mayRise': 'points may still rise',
  'class.dropped':
    'The new list leaves out {count} {count|student|students} from the previous list ({names}). Their work is kept, but their codes are disabled until you put these students back on the list.',
  'class.earlier': '(sitting {number}; previous best: {points})',
};
