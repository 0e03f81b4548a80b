import { expect, it } from 'vitest';
import { situationOf } from './situation';

const AT_HOME = {
  kind: 'ready',
  machine: 'cp-1',
  firstMachine: 'cp-1',
  isAtHome: true,
  command: '',
};

it.each([
  [{ command: 'kubectl exec -it shop -- bash' }, null],
  [{ kind: 'reading', command: 'k -n test exec shop --stdin --tty -- sh' }, 'container'],
  [{ kind: 'reading', command: 'kubectl run x -it --image busybox', machine: 'worker-1' }, 'container'],
  [{ kind: 'reading', command: 'kubectl apply -f -' }, 'input'],
  [{ kind: 'more' }, 'unfinished'],
  [{ kind: 'busy' }, 'running'],
  [{ machine: 'worker-1' }, 'host'],
  [{ isAtHome: false }, 'directory'],
])('%o is the situation %s', (state, situation) => {
  expect(situationOf({ ...AT_HOME, ...state })).toBe(situation);
});
