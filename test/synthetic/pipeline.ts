import type { Logs } from './diagnose-logs.ts';
import { log4j } from './write-log.ts';

/** A fault lasts from the first second to the second. */
export const [FROM_S, TO_S] = [60, 100];

/** What is other than in a pipeline that is well. Faults befall the service or the instance `at`. */
export interface Pipeline {
  fault?: 'hangs' | 'dies' | 'slow' | 'drops' | 'rejects';
  at?: string;
  /** Orders a second while the fault lasts; otherwise there are eight. */
  rate?: number;
  /** Each instance has a queue of its own, as with the partitions of a topic. */
  partitioned?: boolean;
  /** It is stopped in order and started as the fault begins, and as it ends. */
  released?: string;
  /** `pricer` tells how long it takes. */
  timed?: boolean;
  /** When the logs were fetched. */
  endS?: number;
  /** Further lines, by instance; `ID` stands for the first order that `at` got in the fault. */
  says?: Record<string, string>;
  /** What the id is called. */
  field?: string;
}

/** intake → checker (two) → pricer → ledger and mailer. */
const SERVICES = [
  { name: 'intake', instances: ['intake'], takesS: 0, next: ['checker'], done: 'order accepted' },
  {
    name: 'checker',
    instances: ['checker-1', 'checker-2'],
    takesS: 0.02,
    next: ['pricer'],
    done: 'address is known',
  },
  {
    name: 'pricer',
    instances: ['pricer'],
    takesS: 0.03,
    next: ['ledger', 'mailer'],
    done: 'total worked out',
  },
  { name: 'ledger', instances: ['ledger'], takesS: 0.02, next: [], done: 'entry booked' },
  { name: 'mailer', instances: ['mailer'], takesS: 0.08, next: [], done: 'confirmation went out' },
];

interface Message {
  id: string;
  second: number;
}

const isThen = (second: number): boolean => second >= FROM_S && second < TO_S;

/** The same numbers in each run, between 0 and 1 (Park and Miller 1988). */
function chance(): () => number {
  let state = 7;
  return () => {
    state = (state * 16_807) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** The logs of five services that hand orders on through a broker, which has no log. */
export function pipeline(story: Pipeline): Logs {
  const { fault, at, endS = 160, field = 'eventId' } = story;
  const random = chance();
  const queues = new Map<string, Message[]>([['intake', orders(story, random)]]);
  const lines = new Map<string, string[]>();
  let firstHit = '';
  for (const { name, instances, takesS, next, done } of SERVICES) {
    const freeS = new Map(instances.map((instance) => [instance, 0]));
    for (const [n, { id, second }] of (queues.get(name) ?? [])
      .sort((a, b) => a.second - b.second)
      .entries()) {
      const takes = (instance: string): number =>
        takenAt(story, name, instance, Math.max(second + 0.003, freeS.get(instance) ?? 0));
      const inTurn = instances[n % instances.length] ?? name;
      const instance = story.partitioned
        ? inTurn
        : instances.reduce((a, b) => (takes(b) < takes(a) ? b : a), inTurn);
      const isHit = [name, instance].includes(at ?? '') && isThen(Math.max(second, takes(instance) - 1));
      const tookS = takesS * (0.5 + random()) + (isHit && fault === 'slow' ? 0.5 : 0);
      const doneS = takes(instance) + tookS;
      freeS.set(instance, doneS);
      if (isHit) firstHit ||= id;
      const isRejected = isHit && fault === 'rejects' && n % 5 === 0;
      const took = story.timed && name === 'pricer' ? ` took=${Math.round(tookS * 1_000)}ms` : '';
      const text = isRejected
        ? `WARN not for this shop ${field}=${id}`
        : `INFO ${done} ${field}=${id}${took}`;
      if (doneS < endS) lines.set(instance, [...(lines.get(instance) ?? []), `${doneS.toFixed(3)} ${text}`]);
      if (isRejected || (isHit && fault === 'drops')) continue;
      for (const receiver of next)
        queues.set(receiver, [...(queues.get(receiver) ?? []), { id, second: doneS }]);
    }
  }
  return Object.fromEntries(
    [...lines].map(([instance, own]) => [
      `${instance}.log`,
      log4j(...own, ...livesOf(story, instance), (story.says?.[instance] ?? '').replaceAll('ID', firstHit)),
    ]),
  );
}

function orders({ rate = 8, endS = 160 }: Pipeline, random: () => number): Message[] {
  const all: Message[] = [];
  for (let second = 1; second < endS; second += (0.5 + random()) / (isThen(second) ? rate : 8))
    all.push({
      id: `ev_${Math.floor(random() * 2 ** 31).toString(16)}7a`,
      second: Math.min(second, isThen(all.at(-1)?.second ?? 0) ? TO_S : second),
    });
  return all;
}

/** When an instance takes a message that it could have at a time. */
function takenAt(
  { fault, at, released }: Pipeline,
  service: string,
  instance: string,
  second: number,
): number {
  const isAway = (fault === 'hangs' || fault === 'dies') && [service, instance].includes(at ?? '');
  if (isAway && isThen(second)) return TO_S + 0.1;
  const restartS = [FROM_S, TO_S].find((atS) => second > atS - 1.2 && second < atS);
  return released === instance && restartS !== undefined ? restartS : second;
}

function livesOf({ fault, at, released, endS = 160 }: Pipeline, instance: string): string[] {
  const start = (second: number): string => `${second} INFO Starting ${instance} version 1.${second}.0`;
  const restarts = (released === instance ? [FROM_S, TO_S] : []).filter((second) => second < endS);
  return [
    ...restarts.map(
      (second) => `${second - 1} INFO SIGTERM received, shutting down\n${start(second - 0.25)}`,
    ),
    ...(fault === 'dies' && at === instance ? [start(TO_S)] : []),
  ];
}
