import type { Logs } from './diagnose-logs.ts';
import { log4j } from './write-log.ts';

/** The start and end of the fault, in seconds. */
export const [FROM_S, TO_S] = [60, 100];

/** Deviations from a healthy pipeline. The fault affects the service or the instance `at`. */
export interface Pipeline {
  fault?: 'hangs' | 'dies' | 'slow' | 'drops' | 'rejects';
  at?: string;
  /** Orders a second while the fault lasts; otherwise there are eight. */
  rate?: number;
  /** Each instance has a queue of its own, as with the partitions of a topic. */
  partitioned?: boolean;
  /** The instance that restarts gracefully with a new version at `FROM_S` and at `TO_S`. */
  released?: string;
  /** `pricer` logs its processing time. */
  timed?: boolean;
  /** The second at which the logs end. */
  endS?: number;
  /** Extra lines by instance. `ID` stands for the first order that `at` received during the fault. */
  extraLines?: Record<string, string>;
  /** The name of the id field. */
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

const isDuringFault = (second: number): boolean => second >= FROM_S && second < TO_S;

/** Deterministic pseudorandom numbers between 0 and 1 (Park and Miller 1988). */
function seededRandom(): () => number {
  let state = 7;
  return () => {
    state = (state * 16_807) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

/** The logs of five services that pass orders through a broker, which has no log. */
export function pipeline(scenario: Pipeline): Logs {
  const { fault, at, endS = 160, field = 'eventId' } = scenario;
  const random = seededRandom();
  const queues = new Map<string, Message[]>([['intake', orders(scenario, random)]]);
  const lines = new Map<string, string[]>();
  let firstAffectedId = '';
  for (const { name, instances, takesS, next, done } of SERVICES) {
    const freeS = new Map(instances.map((instance) => [instance, 0]));
    for (const [n, { id, second }] of (queues.get(name) ?? [])
      .sort((a, b) => a.second - b.second)
      .entries()) {
      const startAt = (instance: string): number =>
        consumedAt(scenario, name, instance, Math.max(second + 0.003, freeS.get(instance) ?? 0));
      const roundRobin = instances[n % instances.length] ?? name;
      const instance = scenario.partitioned
        ? roundRobin
        : instances.reduce((a, b) => (startAt(b) < startAt(a) ? b : a), roundRobin);
      const isAffected =
        [name, instance].includes(at ?? '') && isDuringFault(Math.max(second, startAt(instance) - 1));
      const tookS = takesS * (0.5 + random()) + (isAffected && fault === 'slow' ? 0.5 : 0);
      const doneS = startAt(instance) + tookS;
      freeS.set(instance, doneS);
      if (isAffected) firstAffectedId ||= id;
      const isRejected = isAffected && fault === 'rejects' && n % 5 === 0;
      const took = scenario.timed && name === 'pricer' ? ` took=${Math.round(tookS * 1_000)}ms` : '';
      const text = isRejected
        ? `WARN not for this shop ${field}=${id}`
        : `INFO ${done} ${field}=${id}${took}`;
      if (doneS < endS) lines.set(instance, [...(lines.get(instance) ?? []), `${doneS.toFixed(3)} ${text}`]);
      if (isRejected || (isAffected && fault === 'drops')) continue;
      for (const receiver of next)
        queues.set(receiver, [...(queues.get(receiver) ?? []), { id, second: doneS }]);
    }
  }
  return Object.fromEntries(
    [...lines].map(([instance, own]) => [
      `${instance}.log`,
      log4j(
        ...own,
        ...lifecycleLines(scenario, instance),
        (scenario.extraLines?.[instance] ?? '').replaceAll('ID', firstAffectedId),
      ),
    ]),
  );
}

function orders({ rate = 8, endS = 160 }: Pipeline, random: () => number): Message[] {
  const all: Message[] = [];
  for (let second = 1; second < endS; second += (0.5 + random()) / (isDuringFault(second) ? rate : 8))
    all.push({
      id: `ev_${Math.floor(random() * 2 ** 31).toString(16)}7a`,
      second: Math.min(second, isDuringFault(all.at(-1)?.second ?? 0) ? TO_S : second),
    });
  return all;
}

/** The second at which an instance consumes a message that is available from `second`. */
function consumedAt(
  { fault, at, released }: Pipeline,
  service: string,
  instance: string,
  second: number,
): number {
  const isDown = (fault === 'hangs' || fault === 'dies') && [service, instance].includes(at ?? '');
  if (isDown && isDuringFault(second)) return TO_S + 0.1;
  const restartS = [FROM_S, TO_S].find((atS) => second > atS - 1.2 && second < atS);
  return released === instance && restartS !== undefined ? restartS : second;
}

function lifecycleLines({ fault, at, released, endS = 160 }: Pipeline, instance: string): string[] {
  const start = (second: number): string => `${second} INFO Starting ${instance} version 1.${second}.0`;
  const restarts = (released === instance ? [FROM_S, TO_S] : []).filter((second) => second < endS);
  return [
    ...restarts.map(
      (second) => `${second - 1} INFO SIGTERM received, shutting down\n${start(second - 0.25)}`,
    ),
    ...(fault === 'dies' && at === instance ? [start(TO_S)] : []),
  ];
}
