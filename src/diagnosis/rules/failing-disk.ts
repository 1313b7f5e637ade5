import { isProblem } from '../../logs/is-problem.ts';
import { isAfter, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, listNames } from '../hypothesis.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';

/** The operating system's own word for it. */
const DEVICE_FAILS: StatedFault = {
  pattern: 'disk-failure',
  signals: ['device-failed'],
  atLeast: 1,
  strength: [0.6, 0.92],
  weakAsNews: true,
  always: true,
  travels: true,
  title: (who) => `the disk on ${who} is failing or read-only`,
  // Sockets fail with the same error, and so do the drives of a peer that is away, and some libraries on a full disk.
  unless: (seen, model) =>
    seen.subjects.length > 0 || saysMeanwhile(model, seen, 'no-space') || isSinceStart(seen, model),
};

/** A program that could not write or sync, and does not say why: disks are full more often than they fail. */
const WRITES_FAIL: StatedFault = {
  pattern: 'disk-full',
  signals: ['disk-error'],
  hasReasons: true,
  atLeast: 1,
  strength: [0.48, 0.58],
  title: (who) => `the disk on ${who} is full or failing`,
  unless: (seen, model) =>
    !isProblem(seen.level) || seen.subjects.length > 0 || saysMeanwhile(model, seen, 'device-failed'),
};

const MEANWHILE_MS = 60_000;
const STARTING_MS = 10_000;

function saysMeanwhile({ input }: ClusterModel, { observer, timeMs }: Observation, signal: string): boolean {
  const near = { observer, fromMs: timeMs - MEANWHILE_MS, toMs: timeMs + MEANWHILE_MS };
  return observationsOf(input, [signal], near).length > 0;
}

/** A node that has said so since its first start, or one after an orderly stop, finds its folder as somebody has mounted it. */
function isSinceStart({ observer, signal, timeMs }: Observation, { input, lives }: ClusterModel): boolean {
  const own = lives.get(observer) ?? [];
  const last = own.findLastIndex(({ ending, endMs }) => ending === 'orderly' && endMs <= timeMs);
  const [stop, next] = [own[last], own[last + 1]];
  if (stop === undefined && next?.startBy?.untimed !== false) return false;
  const start = {
    observer,
    fromMs: stop?.endMs ?? input.startMs,
    toMs: (next?.startMs ?? timeMs) + STARTING_MS,
  };
  const [first] = observationsOf(input, [signal], start);
  if (first === undefined || stop?.endBy === undefined) return first !== undefined;
  // In one second a node may fail, say goodbye and end; or find only as it stops that it cannot write.
  return first.untimed ? isAfter(first, stop.endBy) : first.timeMs > stop.endBy.timeMs;
}

/** A process that cannot write ends so soon, if it does. */
const DIES_WITHIN_MS = 15_000;
const SAME_MOMENT_MS = 1_000;
const FATAL = 0.9;

/**
 * A device that fails, or a file system that turns read-only, under a running node. One such error may be of a path that
 * was never meant to be written; not so where the node dies of it.
 */
export function failingDisk(model: ClusterModel): Hypothesis[] {
  const diesOf = ({ culprits, startMs }: Hypothesis): boolean =>
    model.crashes.some(
      ({ node, fromMs }) =>
        culprits.includes(node) && fromMs >= startMs - SAME_MOMENT_MS && fromMs <= startMs + DIES_WITHIN_MS,
    );
  return statedFaults(model, DEVICE_FAILS)
    .map((fault) => (diesOf(fault) ? { ...fault, strength: Math.max(fault.strength, FATAL) } : fault))
    .concat(statedFaults(model, WRITES_FAIL).map(withLookAtBoth));
}

/** The advice for a full disk comes second: freeing space mends no device. */
function withLookAtBoth(fault: Hypothesis): Hypothesis {
  if (fault.reason !== undefined || fault.culprits.length === 0) return fault;
  const move = `check whether the file system on ${listNames(fault.culprits)} is full or read-only, and check its kernel log for device errors`;
  return { ...fault, firstMove: { lasting: move, over: move } };
}
