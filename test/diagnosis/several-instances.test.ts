// Services that run several times and share their work, with the failures of every day beside the one that is sought.
import { describeRule } from './describe-rule.ts';
import type { Logs } from './diagnose-logs.ts';
import { every, log4j, service } from './write-log.ts';

const ticket = (n: number): string => `"ticket":"T${1_000 + n}"`;

/** One ticket a second is drafted by whichever of three writers is next and reviewed, in as many rounds as `roundsOf` says. */
function editorial(roundsOf: (n: number) => number, writerAlsoSays = ''): Logs {
  const drafts: string[][] = [[writerAlsoSays], [], []];
  const reviews: string[] = [];
  for (let n = 1; n < 100; n++)
    for (let round = 0; round < roundsOf(n); round++) {
      drafts[(n + round) % 3]?.push(`${n + round + 0.2} info "draft written" ${ticket(n)}`);
      reviews.push(`${n + round + 0.6} info "draft read" ${ticket(n)}`);
    }
  return {
    'desk.log': service('desk')(every(1, 1, 100, (n) => `info "ticket taken in" ${ticket(n)}`)),
    'reviewer.log': service('reviewer')(...reviews),
    ...Object.fromEntries(
      drafts.map((own, i) => [`writer-${i + 1}.log`, service(`writer-${i + 1}`)(...own)]),
    ),
  };
}

const circles = (n: number): number => (n >= 50 && n < 60 ? 12 : 1);

describeRule('work that goes round between services', {
  patterns: ['livelock'],
  fires: ['', '55 warn "model is busy, retrying in 1s"'].map((says) => ({
    name: `each round comes to another instance${says && ', beside a call that is tried again'}`,
    pattern: 'livelock',
    culprits: ['reviewer', 'writer-1', 'writer-2', 'writer-3'],
    startS: 50,
    logs: editorial(circles, says),
  })),
  quiet: [
    { name: 'some pieces take three rounds', logs: editorial((n) => (n % 7 === 0 ? 3 : 1)) },
    { name: 'every piece takes many rounds, from the first on', logs: editorial(() => 12) },
  ],
});

const worked = (stepS: number, fromS: number, toS: number): string =>
  every(stepS, fromS, toS, 'INFO picture scaled');
const bus = log4j('0 INFO Starting relayd version 2.1', '0.1 INFO Server is ready');
const stats = every(10, 5, 140, 'INFO heap is fine');
const dropped = (second: number): string => `${second} WARN link event 7 at bus:4222`;

/** From 60 to 100 the first of two does nothing. */
function scalers(firstSays: string, second = [worked(0.5, 1, 60), worked(0.25, 60, 100)]): Logs {
  return {
    'bus.log': bus,
    'scaler-1.log': log4j(worked(0.5, 1, 60), worked(0.5, 100, 140), stats, firstSays),
    'scaler-2.log': log4j(...second, worked(0.5, 100, 140), stats),
  };
}

describeRule('an instance that stalls', {
  patterns: ['network-partition', 'process-pause'],
  fires: [
    {
      name: 'it warns of a server once and in unknown words, while the other does its part',
      pattern: 'network-partition',
      culprits: ['scaler-1'],
      startS: 60,
      logs: scalers(dropped(72)),
    },
    {
      name: 'it writes nothing but the lines of a timer',
      pattern: 'byzantine-silent-failure',
      culprits: ['scaler-1'],
      startS: 60,
      logs: scalers(''),
    },
  ],
  quiet: [
    { name: 'it warns of nobody', logs: scalers('') },
    { name: 'it also warned so while it worked', logs: scalers(`${dropped(20)}\n${dropped(72)}`) },
    { name: 'the other has nothing to do either', logs: scalers(dropped(72), [worked(0.5, 1, 60)]) },
  ],
});

/** A server that writes only when it starts does so again at 100. */
function restartedBus(...says: string[]): Logs {
  return {
    'bus.log': bus + log4j('100 INFO Starting relayd version 2.1', '100.1 INFO Server is ready'),
    ...Object.fromEntries(says.map((own, i) => [`scaler-${i + 1}.log`, log4j(worked(0.5, 1, 140), own)])),
  };
}

describeRule('a quiet server that starts anew', {
  patterns: ['node-crash'],
  fires: [
    {
      name: 'it died when several warned of it, in unknown words',
      pattern: 'node-crash',
      culprits: ['bus'],
      startS: 60,
      withinS: 1,
      logs: restartedBus(dropped(60), dropped(60.01)),
    },
  ],
  quiet: [
    { name: 'it is back at once', logs: restartedBus(dropped(99), dropped(99.01)), healthy: true },
    {
      name: 'they warn so of it at other times too',
      logs: restartedBus(every(30, 30, 140, dropped(0).slice(2)), every(30, 31, 140, dropped(0).slice(2))),
      healthy: true,
    },
  ],
});

const timedOut = (stepS: number, fromS: number, toS: number): string =>
  every(stepS, fromS, toS, 'WARN tool call failed: timeout of 5000ms exceeded');

/** `tools` is silent from 60 to 100, two others time out meanwhile, and `mailer` is silent as it is told. */
function toolUsers([fromS, toS]: [number, number], also = ''): Logs {
  const user = (...more: string[]): string =>
    log4j(worked(0.5, 1, 60), timedOut(2, 65, 100), worked(0.5, 100.2, 140), ...more);
  return {
    'tools.log': log4j(every(0.1, 1, 60, 'INFO tool ran'), every(0.1, 100, 140, 'INFO tool ran')),
    'planner.log': user(also),
    'searcher.log': user(),
    'mailer.log': log4j(
      every(0.2, 1, fromS, 'INFO mail went out'),
      every(0.2, toS, 140, 'INFO mail went out'),
    ),
  };
}

describeRule('timeouts that name nobody while two are silent', {
  patterns: ['process-pause'],
  fires: ['', timedOut(1, 20, 21)].map((also) => ({
    name: `the one that is silent first and speaks first${also && ', beside a timeout of every day'}`,
    pattern: 'process-pause',
    culprits: ['tools'],
    startS: 60,
    logs: toolUsers([61, 101.5], also),
  })),
  quiet: [
    { name: 'both fall silent and speak again together', logs: toolUsers([60.1, 100.05]) },
    { name: 'calls time out as often at other times', logs: toolUsers([61, 101.5], timedOut(2, 3, 60)) },
  ],
});

const again = (fromS: number, toS: number, why: string): string =>
  every(1.5, fromS, toS, `WARN Job failed, will be redelivered error="${why}"`);
const worker = (says: string): Logs => ({
  'scaler.log': log4j(worked(0.5, 1, 140), says),
  'store.log': log4j(every(1, 1, 100, 'INFO stored'), '100 ERROR write failed: No space left on device'),
});

describeRule('messages that will come again', {
  patterns: ['message-duplication'],
  fires: [
    {
      name: 'suddenly, and for no failure',
      pattern: 'message-duplication',
      startS: 30,
      first: false,
      logs: worker(every(1.5, 30, 60, 'WARN not acked in time, message will be redelivered')),
    },
  ],
  quiet: [
    {
      name: 'for failures that go on all the time',
      logs: worker(again(2, 140, 'AxiosError: Request failed with status code 502')),
    },
  ],
});
