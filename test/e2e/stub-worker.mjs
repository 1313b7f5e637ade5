// A worker with the real message loop and a service that misbehaves on request: the URI says how.
import { writeFileSync } from 'node:fs';
import { parentPort, threadId } from 'node:worker_threads';
import { answerCalls } from '../../dist/app/service/answer-calls.js';
import { replaceFile } from '../../dist/common/safety/output-file.js';
import { UserError } from '../../dist/common/user-error.js';

let warmUps = 0;

const BEHAVIORS = {
  warmUps: () => String(warmUps),
  thread: () => String(threadId),
  remaining: ({ deadlineMs }) => String(deadlineMs - performance.now()),
  refuse() {
    throw new UserError('refused');
  },
  checkpoints({ signal, onProgress }) {
    onProgress(1, 2);
    for (;;) signal.throwIfAborted();
  },
  wait({ signal, onProgress }) {
    onProgress(1, 2);
    return new Promise((resolve) => signal.addEventListener('abort', resolve));
  },
  spin({ onProgress }) {
    onProgress(1, 2);
    for (;;);
  },
  offer(control) {
    control.offer({ data: { verdict: 'so far' } });
    BEHAVIORS.spin(control);
  },
  write: (control, path) =>
    replaceFile(path, async (fd) => {
      writeFileSync(fd, 'half');
      BEHAVIORS.spin(control);
    }),
  allocate() {
    for (const kept = []; ;) kept.push(new Array(100_000).fill(kept.length));
  },
};

answerCalls(
  parentPort,
  {
    async run(_name, { uri }, control) {
      const [behavior, argument] = uri.split('|');
      return BEHAVIORS[behavior](control, argument);
    },
  },
  async (signal) => {
    warmUps++;
    parentPort.postMessage({ type: 'progress', id: 0 });
    for (;;) signal.throwIfAborted();
  },
);
